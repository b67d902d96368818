/**
 * The only error that network input can cause in this folder. It results in a 400 response and needs no operator
 * action, so it has no code in the error catalogue.
 */
export class SipSyntaxError extends Error {
  override readonly name = 'SipSyntaxError';
}

/** Maximum number of input characters quoted in an error message. */
const QUOTED_MAX = 40;

/** Quotes untrusted text for an error message: truncated, and printable ASCII only. */
export function quoteForError(text: string): string {
  let shown = '';
  for (let index = 0; index < text.length && index < QUOTED_MAX; index += 1) {
    const code = text.charCodeAt(index);
    shown += code >= 0x20 && code < 0x7f ? text.charAt(index) : '.';
  }
  return text.length > QUOTED_MAX ? `"${shown}"...` : `"${shown}"`;
}

/** Returns the result of `read`, or undefined if it throws `SipSyntaxError`. */
export function ignoringSyntax<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof SipSyntaxError) return undefined;
    throw error;
  }
}
