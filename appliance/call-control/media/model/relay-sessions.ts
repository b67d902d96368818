/** Parses the output of `list sessions all` in rtpengine 10.5.3, which has one line per call. Pure. */

export interface RelaySessions {
  /** Calls that this rtpengine owns. */
  readonly own: readonly string[];
  /** Replicas of the partner's calls, which this rtpengine would serve if the partner failed. */
  readonly replicas: readonly string[];
}

const LINE = /^callid:\s*(\S+)\s*\|.*\|\s*foreign:(yes|no)\s*$/;

export function readSessions(text: string): RelaySessions {
  const [own, replicas]: [string[], string[]] = [[], []];
  for (const line of text.split('\n')) {
    const [, mediaCallId = '', isForeign] = LINE.exec(line) ?? [];
    if (isForeign !== undefined) (isForeign === 'yes' ? replicas : own).push(mediaCallId);
  }
  return { own, replicas };
}
