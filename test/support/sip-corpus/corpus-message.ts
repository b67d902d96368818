/** A message from a third-party corpus for testing SIP implementations. */
export interface CorpusMessage {
  /** The name used in the corpus. */
  readonly name: string;
  readonly section: string;
  readonly title: string;
  /** A summary of the behaviour that the corpus prescribes. */
  readonly prescribed: string;
  readonly bytes: Buffer;
}

/** Joins lines with CRLF and encodes them as UTF-8. An empty last line terminates the previous one. */
export function ofLines(...lines: readonly string[]): Buffer {
  return Buffer.from(lines.join('\r\n'), 'utf8');
}

export function ofHex(...digits: readonly string[]): Buffer {
  return Buffer.from(digits.join(''), 'hex');
}
