/** Parses the output of rtpengine's `list sessions all`, which has one line per call. Pure. */

export interface RelaySessions {
  /** Calls that this rtpengine owns. */
  readonly own: readonly string[];
  /** Replicas of the partner's calls, which this rtpengine would serve if the partner failed. */
  readonly replicas: readonly string[];
}

/** rtpengine 10.5 writes `callid:` and `foreign:yes`; 12.5 writes `ID:` and `frgn:y`. */
const LINE = /^(?:callid|ID):\s*(\S+)\s*\|.*\|\s*(?:foreign|frgn):([yn])/;

export function readSessions(text: string): RelaySessions {
  const [own, replicas]: [string[], string[]] = [[], []];
  for (const line of text.split('\n')) {
    const [, mediaCallId = '', isForeign] = LINE.exec(line) ?? [];
    if (isForeign !== undefined) (isForeign === 'y' ? replicas : own).push(mediaCallId);
  }
  return { own, replicas };
}
