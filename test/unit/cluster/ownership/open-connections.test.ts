import {
  parseConnections,
  readConnections,
  writeConnections,
  writeProbe,
} from '#cluster/ownership/open-connections.js';
import { assert, spec } from '#test/support/spec.js';

const ADDRESS = '10.77.0.11';
const PHONE = { localPort: 5060, remoteAddress: '10.77.0.105', remotePort: 40_001 };
/** Sample kernel output: a listener, a phone, a browser, another address and a closing connection. */
const LISTED = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0B004D0A:13C4 00000000:0000 0A 00000000:00000000 00:00000000 00000000 64009        0 1 1 0 100 0 0 10 0
   1: 0B004D0A:13C4 69004D0A:9C41 01 00000000:00000000 02:00000000 00000000 64009        0 2 2 0 20 4 30 10 -1
   2: 0B004D0A:01BB 1E004D0A:C350 01 00000000:00000000 00:0 0 0 0 3
   3: 01004D0A:0FA1 02004D0A:9C42 01 00000000:00000000 02:00000000 00000000 64001        0 4 2 0 20 4 30 10 -1
   4: 0B004D0A:13C4 6A004D0A:9C43 08 00000000:00000000 02:00000000 00000000 64009        0 5 2 0 20 4 30 10 -1
`;

spec('open connections of a service address', (it) => {
  it("are parsed from the kernel's list", () => {
    const browser = { localPort: 443, remoteAddress: '10.77.0.30', remotePort: 50_000 };
    assert.equal(readConnections(LISTED, ADDRESS), [PHONE, browser]);
    assert.equal(readConnections('', ADDRESS), []);
  });

  it('survive serialisation for the partner, ignoring unknown text', () => {
    const text = writeConnections([PHONE, { ...PHONE, remotePort: 7 }]);
    assert.equal(parseConnections(text), [PHONE, { ...PHONE, remotePort: 7 }]);
    assert.equal(parseConnections(`${text} {"v":2}`).length, 2);
    assert.equal(parseConnections(undefined), []);
  });

  it('are probed with an ACK that has a correct checksum', () => {
    const segment = writeProbe(ADDRESS, PHONE);
    assert.equal([segment.readUInt16BE(0), segment.readUInt16BE(2), segment[13]], [5060, 40_001, 0x10]);
    // RFC 9293 3.1: the words of the pseudo-header and the segment sum to all ones.
    const whole = Buffer.concat([Buffer.from([10, 77, 0, 11, 10, 77, 0, 105, 0, 6, 0, 20]), segment]);
    let sum = 0;
    for (let at = 0; at < whole.length; at += 2) sum += whole.readUInt16BE(at);
    assert.is((sum & 0xffff) + (sum >>> 16), 0xffff);
  });
});
