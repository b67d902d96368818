/**
 * How far the SRTP streams of a call are, in what rtpengine 10.5.3 writes down of it for its partner. A packet carries the
 * last 16 bits of its number; the rest is counted by both sides (RFC 3711 3.3.1), and whoever counts wrongly hears nothing.
 *
 * rtpengine writes the numbers as `ssrc_table-0`, `ssrc_table-1` and so on, one for each party, and reads them from
 * `ssrc_table`, which it never writes: its partner would begin to count anew. So the one is made out of the others. Pure.
 */

/** One stream, as rtpengine writes it: numbers in quotation marks. */
type Stream = Readonly<Record<string, string>>;

const TABLES = /"ssrc_table-\d+":(\[[^\]]*\])/g;
const KNOWN = '"ssrc_table":';
/** Numbers of packets; of a payload type 255 means none. */
const INDEXES = ['in_srtp_index', 'in_srtcp_index', 'out_srtp_index', 'out_srtcp_index'] as const;
/** Further from what was seen last nobody can tell which number is meant (RFC 3711 appendix A). */
const APART_MAX = 32_768;
/** A number of RTCP is never used again, and may be skipped: more than are sent until the next record. */
const RTCP_AHEAD = 1000;
/** One packet each 10 ms; nobody sends speech more often. */
const PACKETS_PER_SECOND_MAX = 100;
/** Times are whole seconds, by the clocks of two nodes. */
const UNSURE_SECONDS = 3;

/** Each stream once: the party that sends it has its way in, the one that hears it its way out. */
function readStreams(record: string): readonly Stream[] {
  const streams = new Map<string, Stream>();
  for (const [, table = '[]'] of record.matchAll(TABLES))
    for (const stream of JSON.parse(table) as readonly Stream[]) {
      const { ssrc = '' } = stream;
      const known = streams.get(ssrc);
      streams.set(ssrc, known === undefined ? stream : joined(known, stream));
    }
  return [...streams.values()].filter((stream) => INDEXES.some((name) => indexOf(stream, name) > 0));
}

/** What one party's table does not know of a stream, the other's does. */
function joined(one: Stream, other: Stream): Stream {
  const values = Object.keys(one).map((name) => {
    const pick = name.endsWith('_payload_type') ? Math.min : Math.max;
    return [name, String(pick(Number(one[name]), Number(other[name])))] as const;
  });
  return Object.fromEntries(values);
}

function indexOf(stream: Stream | undefined, name: (typeof INDEXES)[number]): number {
  return Number(stream?.[name] ?? 0);
}

/** @returns what has to stand in front of the last brace; undefined: nothing is encrypted yet, or it is there */
export function missingCounters(record: string): string | undefined {
  if (record.includes(KNOWN)) return undefined;
  const streams = readStreams(record).map((stream) => ({
    ...stream,
    out_srtcp_index: String(indexOf(stream, 'out_srtcp_index') + RTCP_AHEAD),
  }));
  return streams.length === 0 ? undefined : `,${KNOWN}${JSON.stringify(streams)}`;
}

/** Of each port of the call. */
function readNumbers(record: string, name: 'last_packet' | 'stats-errors'): readonly number[] {
  return [...record.matchAll(new RegExp(`"${name}":"(\\d+)"`, 'g'))].map(([, value]) => Number(value));
}

/** How many packets a party can have sent between two records. */
function packetsBetween(before: string, now: string): number {
  const secondOf = (record: string): number => Math.max(0, ...readNumbers(record, 'last_packet'));
  return (Math.abs(secondOf(now) - secondOf(before)) + UNSURE_SECONDS) * PACKETS_PER_SECOND_MAX;
}

/** It counts as an error each packet that it cannot decrypt. */
function hasNewErrors(before: string, now: string): boolean {
  const known = readNumbers(before, 'stats-errors');
  return readNumbers(now, 'stats-errors').some((errors, port) => errors > (known[port] ?? 0));
}

/**
 * A copy guesses the number that is nearest to the one it knows. That is right for a stream that went on steadily, and not for
 * too long. A sender may also leap, as a carrier's does when it switches to another source: then nobody knows how often its numbers
 * have begun anew.
 * @param before what the relay that had the call has written down last
 * @param now what the one that has it now has written down since; empty: nothing
 * @returns whether it goes on counting where the other was; false also when one of them has written nothing of it yet
 */
export function goesOnCounting(before: string, now: string): boolean {
  const streams = new Map(readStreams(now).map((stream) => [stream['ssrc'], stream]));
  const known = readStreams(before);
  const aheadMax = packetsBetween(before, now);
  const isKept = (stream: Stream, name: (typeof INDEXES)[number]): boolean => {
    const [was, is] = [indexOf(stream, name), indexOf(streams.get(stream['ssrc']), name)];
    // Who begins to count is right until the numbers begin anew for the first time.
    if (was === 0 || is === 0) return was < APART_MAX;
    // Up to a whole turn a wrong guess lies behind the copy.
    return aheadMax < 2 * APART_MAX && is >= was && is - was <= aheadMax;
  };
  return (
    known.length > 0 &&
    now !== '' &&
    !hasNewErrors(before, now) &&
    known.every((stream) => isKept(stream, 'in_srtp_index') && isKept(stream, 'out_srtp_index'))
  );
}
