/**
 * A minimal DNS server, as a function from query to response. Only A records exist. Other types of a known name, and
 * the SRV names below it (RFC 2782), get an empty answer, so that a client falls back from NAPTR and SRV to A (RFC 3263
 * section 4).
 */
import { isIPv4 } from 'node:net';

const HEADER_BYTES = 12;
const TYPE_A = 1;
const CLASS_IN = 1;
/** QR and AA; RD is copied from the query. */
const FLAGS_ANSWER = 0x8400;
const FLAG_RECURSION_DESIRED = 0x0100;
const CODE_NO_SUCH_NAME = 3;

interface Question {
  readonly name: string;
  readonly type: number;
  /** The question section, without the header. */
  readonly bytes: Buffer;
}

/** Returns undefined unless the query has one uncompressed name. */
function readQuestion(query: Buffer): Question | undefined {
  const labels: string[] = [];
  let at = HEADER_BYTES;
  for (let length = query[at]; length !== 0; length = query[at]) {
    if (length === undefined || length > 63) return undefined;
    labels.push(query.toString('latin1', at + 1, at + 1 + length));
    at += 1 + length;
  }
  const end = at + 5;
  if (end > query.length) return undefined;
  const bytes = query.subarray(HEADER_BYTES, end);
  return { name: labels.join('.').toLowerCase(), type: query.readUInt16BE(at + 1), bytes };
}

/** Builds an A record whose name points to the question. The TTL is 0, because the names exist for one test only. */
function addressRecord(address: string): Buffer {
  const record = Buffer.from([0xc0, HEADER_BYTES, 0, TYPE_A, 0, CLASS_IN, 0, 0, 0, 0, 0, 4]);
  return Buffer.concat([record, Buffer.from(address.split('.').map(Number))]);
}

function isServiceOf(name: string, addresses: ReadonlyMap<string, string>): boolean {
  const owner = /^_[a-z]+\._[a-z]+\.(.+)$/.exec(name)?.[1];
  return owner !== undefined && addresses.has(owner);
}

/**
 * Builds the response to a query, or returns undefined if the query is malformed.
 * @param addresses IPv4 addresses by name.
 */
export function answerDnsQuery(query: Buffer, addresses: ReadonlyMap<string, string>): Buffer | undefined {
  const question = query.length < HEADER_BYTES ? undefined : readQuestion(query);
  if (question === undefined) return undefined;
  const address = addresses.get(question.name);
  const isKnown = address !== undefined || isServiceOf(question.name, addresses);
  const records =
    question.type === TYPE_A && address !== undefined && isIPv4(address) ? [addressRecord(address)] : [];
  const header = Buffer.alloc(HEADER_BYTES);
  query.copy(header, 0, 0, 2);
  const recursion = query.readUInt16BE(2) & FLAG_RECURSION_DESIRED;
  header.writeUInt16BE(FLAGS_ANSWER | recursion | (isKnown ? 0 : CODE_NO_SUCH_NAME), 2);
  header.writeUInt16BE(1, 4);
  header.writeUInt16BE(records.length, 6);
  return Buffer.concat([header, question.bytes, ...records]);
}
