/**
 * Tests the compiled addon against the kernel, with node:dgram as the sender.
 * @needs programs
 */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { RtpReceiver } from '#appliance/recorder/capture/rtp-receiver.js';
import { FakeClock } from '#cluster/base/clock.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { projectRoot } from '#test/support/project-files.js';
import { rtpDatagram } from '#test/support/recording/rtp-datagram.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const ADDRESS = '127.0.0.131';

async function openReceiver(t: TestContext) {
  const port = await findFreePortRange(1);
  /** Keyed by source. */
  const heard = new Map<string, Uint8Array[]>();
  const dropped = { packets: 0 };
  const open = () =>
    new RtpReceiver({
      addresses: [ADDRESS],
      port,
      release: projectRoot,
      onAudio: ({ samples }, sender) => {
        const source = `${sender.address}:${String(sender.port)}`;
        heard.set(source, [...(heard.get(source) ?? []), samples]);
      },
      onDropped: (packets) => (dropped.packets += packets),
      clock: new FakeClock(),
    });
  const receiver = open();
  t.defer(() => {
    receiver.close();
  });
  const openSource = async (address: string) => {
    const socket: Socket = createSocket('udp4');
    await once(socket.bind(0, address), 'listening');
    t.defer(() => socket.close());
    const source = `${address}:${String(socket.address().port)}`;
    return {
      send: (datagram: Buffer) =>
        new Promise((resolve) => {
          socket.send(datagram, port, ADDRESS, resolve);
        }),
      heard: () => Buffer.concat(heard.get(source) ?? []),
    };
  };
  return { receiver, dropped, open, openSource };
}

spec("the recorder's RTP sockets", (it) => {
  it("deliver each source's audio in order, and skip empty, short and oversized datagrams", async (t) => {
    const { receiver, openSource } = await openReceiver(t);
    const sources = await Promise.all(
      Array.from({ length: 12 }, (_, index) => openSource(`127.0.0.${String(200 + (index % 2))}`)),
    );
    for (const source of sources) {
      const audio = Buffer.from(t.rng.bytes(100 * 160));
      for (const bytes of [0, 5, 2049, 60_000]) await source.send(Buffer.alloc(bytes, Buffer.of(0x80, 8)));
      for (let at = 0; at < audio.length; at += 160) {
        await source.send(rtpDatagram({ ssrc: 1, timestamp: at }, audio.subarray(at, at + 160)));
        // The second read reuses the memory of the first.
        if (at === 80 * 160) receiver.read();
      }
      await waitFor('the audio has arrived', () => {
        receiver.read();
        return source.heard().equals(audio);
      });
    }
  });

  it('count every packet that does not fit into the buffer', async (t) => {
    const { receiver, dropped, openSource } = await openReceiver(t);
    const source = await openSource('127.0.0.200');
    const [packets, samples] = [6000, Buffer.alloc(1600)];
    for (let index = 0; index < packets; index += 1)
      await source.send(rtpDatagram({ ssrc: 1, timestamp: index * samples.length }, samples));
    await waitFor('each packet is heard or counted', () => {
      receiver.read();
      return source.heard().length / samples.length + dropped.packets === packets;
    });
    assert.ok(dropped.packets > 0);
  });

  it('are not shared with a second recorder', async (t) => {
    const { open } = await openReceiver(t);
    assert.throws(open, /cannot bind 127.0.0.131:\d+: EADDRINUSE/);
  });
});
