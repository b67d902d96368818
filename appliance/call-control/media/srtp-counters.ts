/**
 * Reads the SRTP packet indexes in the call records that rtpengine 10.5.3 writes for its partner. A packet carries only
 * the low 16 bits of its index; both sides track the rollover counter (RFC 3711 3.3.1), and a receiver with the wrong
 * value cannot decrypt.
 *
 * rtpengine writes the indexes as `ssrc_table-0`, `ssrc_table-1` and so on, one per party, but reads them from
 * `ssrc_table`, which it never writes. The partner would therefore restart from zero, so this module builds
 * `ssrc_table` from the others. Pure.
 *
 * Only the tables of parties that currently use SRTP are meaningful. A replica copies the indexes that it read to every
 * party, where they stay unchanged, and a party that has left keeps its last values (docs/developer/media-relay.md, trap O).
 */

/** One stream as rtpengine writes it, with numbers as strings. */
type Stream = Readonly<Record<string, string>>;

/**
 * The result of comparing counters.
 *
 * - `kept`: packets have passed in both directions and the counters are continuous.
 * - `noRtp`: no mismatch so far, but some stream has had no packets yet.
 * - `lost`: the counters may be wrong.
 */
export type CounterStatus = 'kept' | 'noRtp' | 'lost';

const PARTIES = /"tag-(\d+)":\{[^}]*"tag":"([^"]*)"/g;
const TABLES = /"ssrc_table-(\d+)":(\[[^\]]*\])/g;
const KNOWN = '"ssrc_table":';
const NO_PAYLOAD_TYPE = '255';
/** The packet index fields. */
const INDEXES = ['in_srtp_index', 'in_srtcp_index', 'out_srtp_index', 'out_srtcp_index'] as const;
/** The two RTP directions: from a party and to it. */
const DIRECTIONS = ['in_srtp_index', 'out_srtp_index'] as const;
/** The packet index cannot be estimated at this distance or more from the last known one (RFC 3711 appendix A). */
const INDEX_DISTANCE_MAX = 32_768;
/**
 * An SRTCP index must never be reused but may be skipped. This margin exceeds the packets sent before the next record.
 */
const RTCP_AHEAD = 1000;
/** One packet every 10 ms, the highest rate used for speech. */
const PACKETS_PER_SECOND_MAX = 100;
/** Margin for timestamps, which are whole seconds from the clocks of two nodes. */
const CLOCK_MARGIN_SECONDS = 3;
/** A call's counters are first saved 2 s after its negotiation. The rest is for the takeover and the clock margin. */
const UNSAVED_PACKETS_MAX = 10 * PACKETS_PER_SECOND_MAX;

function readTable(record: string, legTag: string): readonly Stream[] {
  const [, partyIndex] = [...record.matchAll(PARTIES)].find(([, , tag]) => tag === legTag) ?? [];
  const [, , table = '[]'] = [...record.matchAll(TABLES)].find(([, one]) => one === partyIndex) ?? [];
  return JSON.parse(table) as readonly Stream[];
}

/** Returns one entry per stream, combining the sender's inbound index with the receiver's outbound index. */
function readStreams(record: string, legTags: readonly string[]): ReadonlyMap<string, Stream> {
  const streams = new Map<string, Stream>();
  for (const stream of legTags.flatMap((legTag) => readTable(record, legTag))) {
    const { ssrc = '' } = stream;
    const known = streams.get(ssrc);
    streams.set(ssrc, known === undefined ? stream : mergeStreams(known, stream));
  }
  return new Map([...streams].filter(([, stream]) => INDEXES.some((name) => indexOf(stream, name) > 0)));
}

/**
 * Merges a stream's entries from two SRTP parties. The sender has the higher inbound index; its outbound index comes
 * from an old replica and may belong to a party that has left.
 */
function mergeStreams(one: Stream, other: Stream): Stream {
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
 * Builds the `ssrc_table` field that a record lacks.
 * @param legTags The tags of the SRTP parties.
 * @returns The text to insert before the closing brace; undefined if nothing has been encrypted yet or the field
 *   exists.
 */
export function missingCounters(record: string, legTags: readonly string[]): string | undefined {
  if (record.includes(KNOWN)) return undefined;
  const streams = [...readStreams(record, legTags).values()].map((stream) => ({
    ...stream,
    out_srtcp_index: String(indexOf(stream, 'out_srtcp_index') + RTCP_AHEAD),
  }));
  return streams.length === 0 ? undefined : `,${KNOWN}${JSON.stringify(streams)}`;
}

/** Returns the second of the call's last offer or answer. */
export function findLastSignal(record: string): string | undefined {
  return /"last_signal":"(\d+)"/.exec(record)?.[1];
}

/** Returns the field's value for each port of the call. */
function readNumbers(record: string, name: 'last_packet' | 'stats-errors'): readonly number[] {
  return [...record.matchAll(new RegExp(`"${name}":"(\\d+)"`, 'g'))].map(([, value]) => Number(value));
}

/** Returns the maximum number of packets that a party can have sent between two records. */
function packetsBetween(before: string, now: string): number {
  const secondOf = (record: string): number => Math.max(0, ...readNumbers(record, 'last_packet'));
  return (Math.abs(secondOf(now) - secondOf(before)) + CLOCK_MARGIN_SECONDS) * PACKETS_PER_SECOND_MAX;
}

/** rtpengine counts each packet that it cannot decrypt as an error. */
function hasNewErrors(before: string, now: string): boolean {
  const known = readNumbers(before, 'stats-errors');
  return readNumbers(now, 'stats-errors').some((errors, port) => errors > (known[port] ?? 0));
}

/**
 * Returns the SSRCs received from a party. All others (music, transcoded audio) are generated by rtpengine and differ
 * between instances.
 */
function readReceived(record: string): ReadonlySet<string | undefined> {
  const streams = [...record.matchAll(TABLES)].flatMap(([, , table = '[]']) => JSON.parse(table) as Stream[]);
  return new Set(streams.filter((one) => one['in_payload_type'] !== NO_PAYLOAD_TYPE).map(({ ssrc }) => ssrc));
}

/**
 * Checks one stream in one direction.
 * @param previousIndex The index in the replica; 0 if unknown.
 * @param currentIndex The current index; 0 if no packet has arrived either.
 * @param isForwarded Whether rtpengine encrypts a stream that comes from a party, and so may have started before the takeover.
 *   The index of a stream that it decrypts is proved by the packet's authentication.
 */
function checkStream(
  previousIndex: number,
  currentIndex: number,
  aheadMax: number,
  isForwarded: boolean,
): CounterStatus {
  // Counting from zero is correct until the sequence number first wraps.
  if (currentIndex === 0) return previousIndex < INDEX_DISTANCE_MAX ? 'noRtp' : 'lost';
  if (currentIndex === previousIndex) return 'noRtp';
  // The stream started after the replica was written, and such a low index may mean that it has wrapped since.
  if (previousIndex === 0) return isForwarded && currentIndex <= aheadMax ? 'lost' : 'kept';
  // For gaps of less than one full wrap, a wrong estimate is lower than the replica's index.
  return aheadMax < 2 * INDEX_DISTANCE_MAX &&
    currentIndex > previousIndex &&
    currentIndex - previousIndex <= aheadMax
    ? 'kept'
    : 'lost';
}

/**
 * Checks whether the counters survived a takeover. A replica estimates the index closest to the last one it knows,
 * which is correct for a steady stream and a short gap. A sender may also jump, as a carrier does when it switches
 * source, and the number of wraps is then unknown.
 * @param before The last record of the rtpengine that had the call.
 * @param now The record that the new owner has written since; empty if there is none.
 * @param legTags The tags of the SRTP parties.
 * @returns Whether the counters are continuous; also `lost` if a record is missing, or an old one has no counters.
 */
export function checkCounterContinuity(
  before: string,
  now: string,
  legTags: readonly string[],
): CounterStatus {
  const [copied, counted] = [readStreams(before, legTags), readStreams(now, legTags)];
  if (before === '' || now === '' || hasNewErrors(before, now)) return 'lost';
  const [aheadMax, received] = [packetsBetween(before, now), readReceived(now)];
  if (copied.size === 0 && aheadMax > UNSAVED_PACKETS_MAX) return 'lost';
  const ssrcs = [...new Set([...copied.keys(), ...counted.keys()])];
  const ways = DIRECTIONS.map((way) =>
    ssrcs.map((ssrc) => {
      const [previousIndex, currentIndex] = [indexOf(copied.get(ssrc), way), indexOf(counted.get(ssrc), way)];
      return checkStream(
        previousIndex,
        currentIndex,
        aheadMax,
        way === 'out_srtp_index' && received.has(ssrc),
      );
    }),
  );
  if (ways.flat().includes('lost')) return 'lost';
  const isHeard = (way: readonly CounterStatus[]): boolean =>
    way.filter((one) => one === 'kept').length >= legTags.length;
  return ways.every(isHeard) ? 'kept' : 'noRtp';
}
