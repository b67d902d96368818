/** A CMPP gateway on a socket, written with the offsets of the specifications. interop/sms.test.ts has Wireshark check those of 3.0. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import type { TestContext } from '../spec.js';

export const CMPP_LOGIN = { account: '901234', secret: '888888', sender: '10657000', serviceId: 'MBJ001' };
/** The offsets in the bodies of CMPP_SUBMIT and CMPP_DELIVER, and the widths that differ. */
const LAYOUTS = {
  2: { udhi: 45, sender: 95, to: 117, content: 139, isReport: 63, tail: 8, result: 1, report: 60 },
  3: { udhi: 57, sender: 107, to: 129, content: 163, isReport: 75, tail: 20, result: 4, report: 71 },
};
const read = (body: Buffer, at: number): string => body.toString('latin1', at, body.indexOf(0, at));

export class CmppCentre {
  /** The number and the text of each accepted part. */
  readonly parts: [string, string][] = [];
  /** The last byte of each response of the client. */
  readonly results: number[] = [];
  /** Everything that was exchanged. */
  readonly pdus: Buffer[] = [];
  submitResult = 0;
  readonly #version: 2 | 3;
  #socket: Socket | undefined;

  constructor(version: 2 | 3) {
    this.#version = version;
  }

  async listen(t: TestContext): Promise<number> {
    const server = createServer((socket) => {
      let unread = Buffer.alloc(0);
      socket.unref().on('error', () => undefined);
      socket.on('data', (chunk: Buffer) => {
        unread = Buffer.concat([unread, chunk]);
        while (unread.length >= 12 && unread.length >= unread.readUInt32BE()) {
          this.#socket = socket;
          this.pdus.push(unread.subarray(0, unread.readUInt32BE()));
          this.#answer(
            unread.readUInt32BE(4),
            unread.readUInt32BE(8),
            unread.subarray(12, unread.readUInt32BE()),
          );
          unread = unread.subarray(unread.readUInt32BE());
        }
      });
    });
    t.defer(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }

  send(command: number, body: Buffer, sequence = 1): void {
    const header = Buffer.from(Uint32Array.of(12 + body.length, command, sequence).buffer).swap32();
    const pdu = Buffer.concat([header, body]);
    this.pdus.push(pdu);
    this.#socket!.write(pdu);
  }

  deliver(from: string, content: Buffer, { id = 1, format = 8, udhi = 0, isReport = 0 } = {}): void {
    const layout = LAYOUTS[this.#version];
    const head = Buffer.alloc(layout.isReport);
    head.writeUInt32BE(id, 4);
    head.set([udhi, format], 40);
    head.write(from, 42);
    this.send(
      5,
      Buffer.concat([head, Buffer.of(isReport, content.length), content, Buffer.alloc(layout.tail)]),
    );
  }

  #answer(command: number, sequence: number, body: Buffer): void {
    const layout = LAYOUTS[this.#version];
    const resultOf = (value: number): Buffer => Buffer.of(0, 0, 0, value).subarray(-layout.result);
    const respond = (...fields: Buffer[]): void => {
      this.send(2 ** 31 + command, Buffer.concat(fields), sequence);
    };
    if (command > 2 ** 31) this.results.push(body.at(-1) ?? 0);
    if (command === 8) respond(Buffer.of(0));
    if (command === 1) {
      const time = String(body.readUInt32BE(23)).padStart(10, '0');
      const proof = createHash('md5').update(CMPP_LOGIN.account + '\0'.repeat(9) + CMPP_LOGIN.secret + time);
      respond(resultOf(proof.digest().equals(body.subarray(6, 22)) ? 0 : 3), Buffer.alloc(17));
    }
    if (command !== 4) return;
    const content = body.subarray(layout.content, -layout.tail);
    const isValid =
      content.length === body[layout.content - 1] &&
      content.length <= 140 &&
      read(body, layout.sender) === CMPP_LOGIN.sender;
    const result = isValid ? this.submitResult : 1;
    // Such an ID does not fit a double.
    const id = Buffer.of(0xc1, 2, 3, 4, 5, 6, 7, this.parts.length);
    respond(id, resultOf(result));
    if (result !== 0) return;
    const to = read(body, layout.to);
    this.parts.push([
      to,
      Buffer.from(content.subarray(body[layout.udhi] === 1 ? 6 : 0))
        .swap16()
        .toString('utf16le'),
    ]);
    const report = Buffer.from(`${to.endsWith('0404') ? 'MK:0001' : 'DELIVRD'}27010110002701011001${to}`);
    if (body[10] === 1)
      this.deliver(to, Buffer.concat([id, report], layout.report), { isReport: 1, format: 0 });
  }
}
