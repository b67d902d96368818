/** `wardline store`: read-only access to the store for root on a node. */
import { Option, type Command } from 'commander';
import { RealClock } from '../../cluster/base/clock.js';
import { openStoreNode } from '../../cluster/store/open-store.js';
import type { ReadLevel } from '../../cluster/store/store-port.js';
import { DEFAULTS } from '../../firmware-config/defaults/defaults.js';
import { readConfigs } from '../../firmware-config/load/read-config.js';
import { storeLogin } from '../../firmware-config/paths/store-files.js';

const DEADLINE_MS = 30_000;

interface QueryOptions {
  readonly config: string;
  readonly level: ReadLevel;
}

async function query(sql: string, { config, level }: QueryOptions): Promise<void> {
  const paths = ['--site', `${config}/site.json`, '--node', `${config}/node.json`];
  const { site, node, own } = await readConfigs(paths);
  // The HTTP library would send the password to a proxy that root's shell names.
  process.env['no_proxy'] = '*';
  const store = openStoreNode(own, { site, login: storeLogin(node, 'operator'), clock: new RealClock() });
  const rows = await store.query([sql], level, DEADLINE_MS);
  for (const row of rows) process.stdout.write(`${JSON.stringify(row)}\n`);
}

export function addStoreCommands(program: Command): void {
  program
    .command('store')
    .description('the replicated database')
    .command('query <sql>')
    .description('run a read-only SQL statement, and print each row as one line of JSON')
    .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config)
    .addOption(
      new Option('--level <level>', '"none" reads this node\'s replica, even without a quorum')
        .choices(['none', 'weak', 'strong'])
        .default('weak'),
    )
    .action(query);
}
