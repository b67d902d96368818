/** Runs the mixer without a site's configuration: `node mixer-main.js <socket> <RTP port>`. */
import { Mixer } from '#appliance/mixer/mixer.js';
import { RealClock } from '#cluster/base/clock.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';

const [socket = '', port] = process.argv.slice(2);
const log = openLog({ name: 'mixer', level: 'silent' });
const mixer = await Mixer.open({ port: Number(port), clock: new RealClock(), rng: systemRng(), log });
await serveRpc(socket, mixer.methods);
