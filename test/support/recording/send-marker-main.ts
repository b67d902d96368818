/**
 * Plays call control and rtpengine for one call of node a, whose audio is a repeated marker.
 *
 *     node send-marker-main.js <recorder socket> <call ID> <marker> <packets>
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { RealClock } from '../../../cluster/base/clock.js';
import { socketClient } from '../../../cluster/contracts/contract.js';
import type { RecorderContract } from '../../../cluster/contracts/recorder.js';
import { rtpDatagram } from './rtp-datagram.js';

const ADDRESS = '127.0.0.21';
const [path = '', callId = '', marker = '', packets = ''] = process.argv.slice(2);
const clock = new RealClock();
const socket = createSocket('udp4');
await once(socket.bind(0, ADDRESS), 'listening');
const recorder = socketClient<RecorderContract>({ path, deadlineMs: 20_000, clock });
const streams = [{ channel: 'caller', address: ADDRESS, port: socket.address().port }] as const;
const call = { callId, generation: 1, retentionClass: 'outpatient', state: 'recording', streams } as const;

await recorder('sync', { calls: [call], ended: [] });
const startMs = clock.monotonicMs();
for (let index = 0; index < Number(packets); index += 1) {
  socket.send(
    rtpDatagram({ ssrc: 1, timestamp: index * 160 }, Buffer.alloc(160, marker)),
    7000,
    '127.0.0.31',
  );
  await clock.sleep(startMs + (index + 1) * 20 - clock.monotonicMs());
}
await clock.sleep(200);
await recorder('sync', { calls: [call], ended: [] });
socket.close();
