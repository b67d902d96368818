/** Makes it safe to stop an rqlited whose snapshot may lack rows (cluster/base/snapshot-fault.ts). */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import { runCommand } from '#cluster/base/run-command.js';
import { downloadDatabase } from '#cluster/store/database-file.js';
import { openStoreNode, readStoreEndpoint } from '#cluster/store/open-store.js';
import { FAULTY_RQLITED, FULL_SNAPSHOT_FLAG } from '#cluster/base/snapshot-fault.js';
import { getHost, type Site } from '#firmware-config/derive/site-nodes.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { epochFiles } from '#firmware-config/paths/epoch-files.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { membershipErrors } from './errors.js';

const DEADLINE_MS = 300_000;
const QUERY_DEADLINE_MS = 5000;
const ATTEMPTS = 30;
const RETRY_MS = 2000;

/**
 * Has this machine's rqlited replace its snapshot with a copy of its live database.
 * @returns False if rqlited does not have the fault, or is not running and so has no live database.
 * @throws UPGRADE_SNAPSHOT_FAILED
 */
export async function repairSnapshot(site: Site, node: NodeConfig, clock: Clock): Promise<boolean> {
  const files = epochFiles(node);
  if (!existsSync(files.launched)) return false;
  const launched = await runAsOwner(files.runFolder, ['cat', files.launched], { clock });
  const version = await runCommand(['sh', '-c', '"$0" -version 2>&1', node.paths.rqlited], { clock });
  if (!FAULTY_RQLITED.test(version)) return false;

  const own = getHost(site, node.nodeId);
  const options = { site, login: storeLogin(node, 'operator'), clock };
  const store = openStoreNode(own, options);
  const flag = join(dataPath(node.paths, 'rqlite'), launched.split(' ')[0] ?? '', FULL_SNAPSHOT_FLAG);
  const signal = AbortSignal.timeout(DEADLINE_MS);
  let problem = 'rqlited took no snapshot';
  for (let attempt = 0; attempt < ATTEMPTS && !signal.aborted; attempt += 1) {
    try {
      // A snapshot needs a new log entry. A strong read adds one, and a witness has no user that may write.
      await store.query(['SELECT 1'], 'strong', QUERY_DEADLINE_MS);
      if (!existsSync(flag)) await runAsOwner(files.runFolder, ['touch', flag], { clock });
      // rqlited takes a snapshot before it sends the first byte of a backup.
      (await downloadDatabase(await readStoreEndpoint(own, options), signal)).destroy();
      if (!existsSync(flag)) return true;
    } catch (error) {
      problem = describeErrorChain(error);
      if (problem.includes('ECONNREFUSED')) return false;
    }
    await clock.sleep(RETRY_MS);
  }
  throw membershipErrors.UPGRADE_SNAPSHOT_FAILED({ problem });
}
