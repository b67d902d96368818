/**
 * How far the SRTP streams of a call are, in what rtpengine 10.5.3 writes down of it for its partner. A packet carries the
 * last 16 bits of its number; the rest is counted by both sides (RFC 3711 3.3.1), and whoever counts wrongly hears nothing.
 *
 * rtpengine writes the numbers as `ssrc_table-0`, `ssrc_table-1` and so on, one for each party, and reads them from
 * `ssrc_table`, which it never writes: its partner would begin to count anew. So the one is made out of the others. Pure.
 *
 * Only the tables of those who encrypt now say anything. A copy gives the numbers that it has read to every party, where they
 * stay as they are, and a party that has left keeps its last ones (docs/media-relay.md, trap O).
 */

/** One stream, as rtpengine writes it: numbers in quotation marks. */
type Stream = Readonly<Record<string, string>>;

/** - `kept`: packets have passed both ways, counted as before. - `unheard`: nothing is wrong so far, but not all have come. */
export type Counting = 'kept' | 'unheard' | 'lost';

const PARTIES = /"tag-(\d+)":\{[^}]*"tag":"([^"]*)"/g;
const TABLES = /"ssrc_table-(\d+)":(\[[^\]]*\])/g;
const KNOWN = '"ssrc_table":';
const NO_PAYLOAD_TYPE = '255';
/** Numbers of packets. */
const INDEXES = ['in_srtp_index', 'in_srtcp_index', 'out_srtp_index', 'out_srtcp_index'] as const;
/** What a party says, and what it hears. */
const WAYS = ['in_srtp_index', 'out_srtp_index'] as const;
/** Further from what was seen last nobody can tell which number is meant (RFC 3711 appendix A). */
const APART_MAX = 32_768;
/** A number of RTCP is never used again, and may be skipped: more than are sent until the next record. */
const RTCP_AHEAD = 1000;
/** One packet each 10 ms; nobody sends speech more often. */
const PACKETS_PER_SECOND_MAX = 100;
/** Times are whole seconds, by the clocks of two nodes. */
const UNSURE_SECONDS = 3;

function readTable(record: string, legTag: string): readonly Stream[] {
  const [, place] = [...record.matchAll(PARTIES)].find(([, , tag]) => tag === legTag) ?? [];
  const [, , table = '[]'] = [...record.matchAll(TABLES)].find(([, one]) => one === place) ?? [];
  return JSON.parse(table) as readonly Stream[];
}

/** Each stream once: the party that sends it has its way in, the one that hears it its way out. */
function readStreams(record: string, legTags: readonly string[]): ReadonlyMap<string, Stream> {
  const streams = new Map<string, Stream>();
  for (const stream of legTags.flatMap((legTag) => readTable(record, legTag))) {
    const { ssrc = '' } = stream;
    const known = streams.get(ssrc);
    streams.set(ssrc, known === undefined ? stream : joined(known, stream));
  }
  return new Map([...streams].filter(([, stream]) => INDEXES.some((name) => indexOf(stream, name) > 0)));
}

/**
 * Of two parties that encrypt. He who sends the stream has counted further on its way in; what he has of its way out is of an
 * old copy, and may be of a party that has left.
 */
function joined(one: Stream, other: Stream): Stream {
  const ahead = indexOf(one, 'in_srtp_index') - indexOf(other, 'in_srtp_index');
  const values = Object.keys(one).map((name) => {
    if (name === 'out_srtp_index' && ahead !== 0)
      return [name, String((ahead > 0 ? other : one)[name])] as const;
    const pick = name.endsWith('_payload_type') ? Math.min : Math.max;
    return [name, String(pick(Number(one[name]), Number(other[name])))] as const;
  });
  return Object.fromEntries(values);
}

function indexOf(stream: Stream | undefined, name: (typeof INDEXES)[number]): number {
  return Number(stream?.[name] ?? 0);
}

/**
 * @param legTags of the parties that encrypt
 * @returns what has to stand in front of the last brace; undefined: nothing is encrypted yet, or it is there
 */
export function missingCounters(record: string, legTags: readonly string[]): string | undefined {
  if (record.includes(KNOWN)) return undefined;
  const streams = [...readStreams(record, legTags).values()].map((stream) => ({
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

/** Streams that have come from a party. All others the relay makes itself, and each relay under other names: music, translations. */
function readReceived(record: string): ReadonlySet<string | undefined> {
  const streams = [...record.matchAll(TABLES)].flatMap(([, , table = '[]']) => JSON.parse(table) as Stream[]);
  return new Set(streams.filter((one) => one['in_payload_type'] !== NO_PAYLOAD_TYPE).map(({ ssrc }) => ssrc));
}

/**
 * Of one stream in one way.
 * @param was 0: the copy knows nothing of it @param is 0: nor has a packet come
 * @param isReceived it may have begun before the takeover
 */
function judgeStream(was: number, is: number, aheadMax: number, isReceived: boolean): Counting {
  // Who begins to count is right until the numbers begin anew for the first time.
  if (is === 0) return was < APART_MAX ? 'unheard' : 'lost';
  if (is === was) return 'unheard';
  // It has begun after the copy was made, and with so low a number it may have passed their end since.
  if (was === 0) return isReceived && is <= aheadMax ? 'lost' : 'kept';
  // Up to a whole turn a wrong guess lies behind the copy.
  return aheadMax < 2 * APART_MAX && is > was && is - was <= aheadMax ? 'kept' : 'lost';
}

/**
 * A copy guesses the number that is nearest to the one it knows. That is right for a stream that went on steadily, and not for
 * too long. A sender may also leap, as a carrier's does when it switches to another source: then nobody knows how often its numbers
 * have begun anew.
 * @param before what the relay that had the call has written down last
 * @param now what the one that has it now has written down since; empty: nothing
 * @param legTags of the parties that encrypt
 * @returns whether it goes on counting where the other was; `lost` also when one of them has written nothing of it yet
 */
export function judgeCounting(before: string, now: string, legTags: readonly string[]): Counting {
  const [copied, counted] = [readStreams(before, legTags), readStreams(now, legTags)];
  if (copied.size === 0 || now === '' || hasNewErrors(before, now)) return 'lost';
  const [aheadMax, received] = [packetsBetween(before, now), readReceived(now)];
  const ssrcs = [...new Set([...copied.keys(), ...counted.keys()])];
  const ways = WAYS.map((way) =>
    ssrcs.map((ssrc) => {
      const [was, is] = [indexOf(copied.get(ssrc), way), indexOf(counted.get(ssrc), way)];
      return judgeStream(was, is, aheadMax, received.has(ssrc));
    }),
  );
  if (ways.flat().includes('lost')) return 'lost';
  const isHeard = (way: readonly Counting[]): boolean =>
    way.filter((one) => one === 'kept').length >= legTags.length;
  return ways.every(isHeard) ? 'kept' : 'unheard';
}
