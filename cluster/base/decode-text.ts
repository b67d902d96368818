/** Decodes uploaded text files. Pure. */

/**
 * Tries UTF-8, then GB18030, which includes the GBK that Chinese versions of Windows and Excel save. UTF-16 needs its
 * byte order mark.
 * @throws TypeError if `fatal` is set and the bytes are none of them.
 */
export function decodeText(bytes: Uint8Array | ArrayBuffer, { fatal = false } = {}): string {
  const [first, second] = new Uint8Array(bytes.slice(0, 2));
  if (first === 0xff && second === 0xfe) return new TextDecoder('utf-16le', { fatal }).decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('gb18030', { fatal }).decode(bytes);
  }
}
