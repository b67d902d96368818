/**
 * Parses the kernel's list of TCP connections of a service address, and builds the probe segment that shows a peer that
 * the local end of its connection is gone. Pure.
 */

/** One TCP connection of a service address. IPv4 only, like service addresses. */
export interface OpenConnection {
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
}

const ESTABLISHED = '01';
const ACK = 0x10;
const HEADER_WORDS = 5;
const TCP = 6;

/** @param hex An IPv4 address in the kernel's in-memory byte order on a little-endian machine. */
function addressOf(hex: string): string | undefined {
  return hex.length === 8 ? Buffer.from(hex, 'hex').reverse().join('.') : undefined;
}

/**
 * Returns the established connections of one local address.
 * @param listed The contents of /proc/net/tcp (proc(5)).
 */
export function readConnections(listed: string, address: string): readonly OpenConnection[] {
  const found: OpenConnection[] = [];
  const hex = Buffer.from(address.split('.').map(Number)).reverse().toString('hex').toUpperCase();
  // Most lines belong to other addresses, and are not worth splitting.
  for (const line of listed.split('\n').filter((one) => one.includes(hex))) {
    const [, local = '', remote = '', state] = line.trim().split(/\s+/);
    const [localHex = '', localPort = ''] = local.split(':');
    if (state !== ESTABLISHED || addressOf(localHex) !== address) continue;
    const [remoteHex = '', remotePort = ''] = remote.split(':');
    const remoteAddress = addressOf(remoteHex);
    if (remoteAddress === undefined) continue;
    found.push({ localPort: parseInt(localPort, 16), remoteAddress, remotePort: parseInt(remotePort, 16) });
  }
  return found;
}

/**
 * Returns a text that changes when a connection with another machine opens or closes, unless other connections happen to
 * make up for it. A connection within this machine counts as both an active and a passive open, so a health probe leaves
 * no trace.
 * @param snmp The contents of /proc/net/snmp (RFC 1213 section 6.8).
 * @returns Undefined if the counters are missing.
 */
export function findConnectionStamp(snmp: string): string | undefined {
  const [names = [], values = []] = snmp.match(/^Tcp: .*/gm)?.map((line) => line.split(' ')) ?? [];
  const read = (name: string): number => Number(values[names.indexOf(name)]);
  const figures = [read('PassiveOpens') - read('ActiveOpens'), read('CurrEstab')];
  return figures.some(Number.isNaN) ? undefined : figures.join();
}

export function writeConnections(connections: readonly OpenConnection[]): string {
  return connections
    .map(
      ({ localPort, remoteAddress, remotePort }) =>
        `${String(localPort)}-${remoteAddress}:${String(remotePort)}`,
    )
    .join(' ');
}

/** Parses leniently, because the partner may run a different release. */
export function parseConnections(text: string | undefined): readonly OpenConnection[] {
  return [...(text ?? '').matchAll(/(\d{1,5})-(\d{1,3}(?:\.\d{1,3}){3}):(\d{1,5})/g)].map(
    ([, localPort, remoteAddress = '', remotePort]) => ({
      localPort: Number(localPort),
      remoteAddress,
      remotePort: Number(remotePort),
    }),
  );
}

function sumOfWords(bytes: Buffer): number {
  let sum = 0;
  for (let at = 0; at < bytes.length; at += 2) sum += bytes.readUInt16BE(at);
  return sum;
}

/**
 * Builds an ACK with unacceptable sequence numbers. A peer that still has the connection replies with its own ACK
 * (RFC 9293 3.10.7.4). That reply matches no connection here, so the kernel resets it.
 * @param address The local service address.
 * @returns A TCP header with its checksum and no data (RFC 9293 3.1).
 */
export function writeProbe(
  address: string,
  { localPort, remoteAddress, remotePort }: OpenConnection,
): Buffer {
  const segment = Buffer.alloc(HEADER_WORDS * 4);
  segment.writeUInt16BE(localPort, 0);
  segment.writeUInt16BE(remotePort, 2);
  segment[12] = HEADER_WORDS << 4;
  segment[13] = ACK;
  const pseudoHeader = Buffer.from([
    ...`${address}.${remoteAddress}`.split('.').map(Number),
    0,
    TCP,
    0,
    segment.length,
  ]);
  const sum = sumOfWords(pseudoHeader) + sumOfWords(segment);
  segment.writeUInt16BE(~((sum & 0xffff) + (sum >>> 16)) & 0xffff, 16);
  return segment;
}
