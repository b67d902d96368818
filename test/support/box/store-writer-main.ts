/**
 * Writes a row through one rqlited every 20 ms and prints "ack N" for each acknowledged write. Writes do not wait for
 * each other, so one that hangs on a failed leader does not hide later ones. Runs as root on a lab node.
 */
import { RealClock } from '#cluster/base/clock.js';
import { openStoreNode } from '#cluster/store/open-store.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';

const ATTEMPT_MS_MAX = 1000;
const INTERVAL_MS = 20;

const clock = new RealClock();
const { site, node, own } = await readConfigs([
  '--site',
  '/etc/wardline/site.json',
  '--node',
  '/etc/wardline/node.json',
]);
const store = openStoreNode(own, { site, login: storeLogin(node, 'calls'), clock });
const writer = `${own.address}:${String(process.pid)}`;
const TABLE =
  'CREATE TABLE IF NOT EXISTS bench_row (writer TEXT, number INTEGER, PRIMARY KEY (writer, number))';

async function write(number: number): Promise<void> {
  try {
    await store.execute([['INSERT OR IGNORE INTO bench_row VALUES (?, ?)', writer, number]], ATTEMPT_MS_MAX);
    process.stdout.write(`ack ${String(number)}\n`);
  } catch {
    // The write failed or its outcome is unknown. It is not counted, and the next write uses a new number.
  }
}

await store.execute([[TABLE]], 5000);
for (let number = 0; ; number += 1) {
  void write(number);
  await clock.sleep(INTERVAL_MS);
}
