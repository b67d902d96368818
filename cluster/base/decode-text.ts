/** Decodes uploaded text files. Pure. */

/**
 * Tries UTF-8, then GB18030, which includes the GBK that Chinese versions of Windows and Excel save.
 * @throws TypeError if `fatal` is set and the bytes are neither.
 */
export function decodeText(bytes: Uint8Array | ArrayBuffer, { fatal = false } = {}): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('gb18030', { fatal }).decode(bytes);
  }
}
