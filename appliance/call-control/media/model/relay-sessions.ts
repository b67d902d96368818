/** What rtpengine 10.5.3 says to `list sessions all`: one line for each call that it has. Pure. */

export interface RelaySessions {
  /** Calls that this relay serves. */
  readonly own: readonly string[];
  /** Copies of the partner's, which it would serve if the partner died. */
  readonly copies: readonly string[];
}

const LINE = /^callid:\s*(\S+)\s*\|.*\|\s*foreign:(yes|no)\s*$/;

export function readSessions(text: string): RelaySessions {
  const [own, copies]: [string[], string[]] = [[], []];
  for (const line of text.split('\n')) {
    const [, mediaCallId = '', isForeign] = LINE.exec(line) ?? [];
    if (isForeign !== undefined) (isForeign === 'yes' ? copies : own).push(mediaCallId);
  }
  return { own, copies };
}
