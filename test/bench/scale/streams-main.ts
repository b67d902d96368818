/**
 * Reads a workspace's event stream for each session token in the JSON list on standard input. The argument is the panel's
 * origin. Prints a line once all are open, and exits when one ends.
 */
import { json } from 'node:stream/consumers';
import { RealClock } from '#cluster/base/clock.js';
import { Samples } from '../hospital/samples.js';
import { WebClient } from '../hospital/web-client.js';

const STEP_MS = 40;

const [origin = ''] = process.argv.slice(2);
const clock = new RealClock();
for (const token of (await json(process.stdin)) as string[]) {
  const headers = { cookie: `__Host-wardline=${token}`, 'x-wardline': '1' };
  const client = new WebClient(origin, headers, new Samples(clock), clock);
  const stream = await client.open('GET', '/api/stream?format=compact&view=seat');
  if (stream.statusCode !== 200) throw new Error(`a stream was refused with ${String(stream.statusCode)}`);
  stream.on('close', () => process.exit(1)).resume();
  await clock.sleep(STEP_MS);
}
process.stdout.write('open\n');
