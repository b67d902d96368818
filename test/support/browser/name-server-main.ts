/**
 * A minimal DNS server (RFC 1035) for one host name. Each response lists all addresses in the given order, as a
 * hospital's DNS server does for the panel. Any other name gets NXDOMAIN.
 *
 *     node name-server-main.js wardline.hospital.example 10.77.0.11 10.77.0.12 10.78.0.11
 */
import { createSocket } from 'node:dgram';

const HEADER_BYTES = 12;
const TYPE_A = 1;
/** Header flags: response with recursion available, and the same with NXDOMAIN. */
const [FOUND, NO_SUCH_NAME] = [0x8180, 0x8183];
/**
 * Start of an answer record: a pointer to the question name (section 4.1.4), type A, class IN, TTL 1 s, 4 data bytes.
 */
const ANSWER_HEAD = [0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 1, 0, 4];

const [name = '', ...addresses] = process.argv.slice(2);

function answer(query: Buffer): Buffer {
  const labels: string[] = [];
  let at = HEADER_BYTES;
  for (let length = query[at] ?? 0; length > 0; length = query[at] ?? 0) {
    labels.push(query.toString('latin1', at + 1, at + 1 + length));
    at += 1 + length;
  }
  const end = at + 5;
  const isKnown = labels.join('.').toLowerCase() === name;
  // Queries for AAAA or any other record type get an empty answer.
  const found = isKnown && query.readUInt16BE(at + 1) === TYPE_A ? addresses : [];
  const header = Buffer.alloc(HEADER_BYTES);
  query.copy(header, 0, 0, 2);
  header.writeUInt16BE(isKnown ? FOUND : NO_SUCH_NAME, 2);
  header.writeUInt16BE(1, 4);
  header.writeUInt16BE(found.length, 6);
  const records = found.map((address) => Buffer.from([...ANSWER_HEAD, ...address.split('.').map(Number)]));
  return Buffer.concat([header, query.subarray(HEADER_BYTES, end), ...records]);
}

const socket = createSocket('udp4');
socket.on('message', (query, { address, port }) => {
  socket.send(answer(query), port, address);
});
socket.bind(53, '127.0.0.1', () => {
  process.stdout.write('ready\n');
});
