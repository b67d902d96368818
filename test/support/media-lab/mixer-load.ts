/** Measures the mixer process under load, without a lab site. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { RealClock } from '#cluster/base/clock.js';
import { SAMPLES, toneFrame } from '#cluster/base/tone.js';
import { MediaTicker } from '#ops/softphone/media-ticker.js';
import { rtpDatagram } from '../recording/rtp-datagram.js';
import type { TestContext } from '../spec.js';
import { describeTones } from './heard-tones.js';
import { LocalMixer } from './local-mixer.js';

const TONES = [450, 700, 1100];
const WARM_UP_MS = 3000;
/** As call control does. */
const HEARTBEAT_MS = 200;

/** Opens what rtpengine or the recorder is to the mixer. With `hz` 0 it only receives. */
async function openPeer(t: Pick<TestContext, 'defer'>, mixer: LocalMixer, ticker: MediaTicker, hz: number) {
  const socket = createSocket('udp4');
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  const received: Buffer[] = [];
  socket.on('message', (packet) => received.push(packet));
  const [frame, header] = [toneFrame(hz, 'PCMA'), { ssrc: hz, timestamp: 0 }];
  const { address, port } = mixer.access.endpoint;
  const sender = {
    tick: () => {
      header.timestamp += SAMPLES;
      socket.send(rtpDatagram(header, frame), port, address);
    },
  };
  if (hz > 0) ticker.add(sender);
  t.defer(() => {
    ticker.remove(sender);
    socket.close();
  });
  return { id: String(hz), address, port: socket.address().port, received };
}

/**
 * Runs recorded three-party conferences in which everyone talks all the time.
 * @returns The CPU cores that the mixer process used.
 * @throws If a party or the recorder did not get its mix, because a mixer that skips work would look cheap.
 */
export async function measureMixerCores(
  t: Pick<TestContext, 'defer'>,
  count = 10,
  durationMs = 10_000,
): Promise<number> {
  const mixer = await LocalMixer.start(t);
  const ticker = new MediaTicker(new RealClock());
  const open = async (hz: number) => ({
    ...(await openPeer(t, mixer, ticker, hz)),
    hears: (hz === 0 ? TONES.slice(-1) : TONES.filter((one) => one !== hz)).map(String),
  });
  const peers = await Promise.all(Array.from({ length: count }, () => Promise.all([0, ...TONES].map(open))));
  const conferences = peers.map((all, index) => {
    const [recording, ...members] = all.map(({ id, address, port, hears }) => ({ id, address, port, hears }));
    return { id: String(index), members, ...(recording && { recording }) };
  });
  const run = async (forMs: number): Promise<number> => {
    const [startMs, startCpuMs] = [performance.now(), mixer.cpuMs];
    for (const { received } of peers.flat()) received.length = 0;
    while (performance.now() - startMs < forMs)
      await Promise.all([mixer.access.client('sync', { conferences }), sleep(HEARTBEAT_MS)]);
    return (mixer.cpuMs - startCpuMs) / (performance.now() - startMs);
  };
  await run(WARM_UP_MS);
  const cores = await run(durationMs);
  await mixer.kill();
  for (const { received, hears } of peers.flat()) {
    const heard = describeTones(received.slice(-100));
    if (received.length < (0.9 * durationMs) / 20 || heard !== hears.join('+'))
      throw new Error(`expected ${hears.join('+')}, got ${heard} in ${String(received.length)} packets`);
  }
  return cores;
}
