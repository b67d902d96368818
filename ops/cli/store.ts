/** `wardline store`: read-only access to the store for root on a node, and the qualification of an rqlited. */
import { resolve } from 'node:path';
import { Option, type Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { replaceFile } from '#cluster/base/durable-file.js';
import { openStoreNode } from '#cluster/store/open-store.js';
import type { ReadLevel, Row } from '#cluster/store/store-port.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { dataKeyFile, storeLogin } from '#firmware-config/paths/store-files.js';
import { DataKey } from '#cluster/store/data-key.js';
import { queryRows } from '#cluster/store/result-rows.js';
import { repairSnapshot } from '../membership/repair-snapshot.js';
import { describeCheck, qualifyStore } from '../qualify/qualify-store.js';
import { hasPassed, listVersionProblems, QUALIFICATION_FILE } from '../release/qualification.js';
import { LATEST_NUMBERS, withPlainNumbers } from './plain-numbers.js';
import { opensOtherFile } from './read-only-sql.js';
import { RELEASE_FOLDER } from './release-folder.js';

const DEADLINE_MS = 30_000;

interface QueryOptions {
  readonly config: string;
  readonly level: ReadLevel;
  readonly decrypt?: true;
}

function prepare(config: string): ReturnType<typeof readConfigs> {
  // The HTTP library would send the password to a proxy that root's shell names.
  // oxlint-disable-next-line no-restricted-properties -- This sets a variable and reads none.
  process.env['no_proxy'] = '*';
  return readConfigs(['--site', `${config}/site.json`, '--node', `${config}/node.json`]);
}

async function repair({ config }: { readonly config: string }): Promise<void> {
  const { site, node } = await prepare(config);
  const isSaved = await repairSnapshot(site, node, new RealClock());
  process.stdout.write(isSaved ? 'A full snapshot was saved.\n' : 'No affected rqlited is running.\n');
}

async function query(sql: string, { config, level, decrypt }: QueryOptions, command: Command): Promise<void> {
  if (opensOtherFile(sql)) command.error('This command only reads, so it takes no ATTACH or VACUUM.');
  const { site, node, own } = await prepare(config);
  const store = openStoreNode(own, { site, login: storeLogin(node, 'operator'), clock: new RealClock() });
  const queryDecrypted = async (): Promise<readonly Row[]> => {
    const dataKey = await DataKey.read(dataKeyFile(node, 'admin'));
    const statement = withPlainNumbers(
      sql,
      await queryRows(store, [LATEST_NUMBERS], level, DEADLINE_MS),
      dataKey,
    );
    return store.query(statement, level === 'none' ? 'none' : 'weak', DEADLINE_MS);
  };
  const rows = await (decrypt === true ? queryDecrypted() : store.query([sql], level, DEADLINE_MS));
  for (const row of rows) process.stdout.write(`${JSON.stringify(row)}\n`);
}

async function qualify(binary: string, { save }: { readonly save?: true }): Promise<void> {
  const print = (line: string): void => void process.stdout.write(`${line}\n`);
  const qualification = await qualifyStore(resolve(binary), {
    release: RELEASE_FOLDER,
    onCheck: (check) => {
      print(describeCheck(check));
    },
    clock: new RealClock(),
  });
  const { version, sha256 } = qualification;
  print(`\n${hasPassed(qualification) ? 'Passed' : 'FAILED'}: ${version}\nSHA-256: ${sha256}`);
  for (const problem of listVersionProblems(version)) print(`Not for production: ${problem}.`);
  if (!hasPassed(qualification)) process.exitCode = 1;
  else if (save === true)
    await replaceFile(`${RELEASE_FOLDER}${QUALIFICATION_FILE}`, JSON.stringify(qualification), {
      mode: 0o644,
    });
}

export function addStoreCommands(program: Command): void {
  const store = program.command('store').description('the replicated database');
  store
    .command('repair-snapshot')
    .description('make an rqlited older than 8.30.5 safe to stop')
    .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config)
    .action(repair);
  store
    .command('qualify <binary>')
    .description(
      "test an rqlited in temporary clusters, apart from this node's store; exits with 1 if it fails",
    )
    .option(
      '--save',
      'if it passes, replace the result that the go-live check reads (for a manual installation)',
    )
    .action(qualify);
  store
    .command('query <sql>')
    .description('run a read-only SQL statement, and print each row as one line of JSON')
    .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config)
    .option('--decrypt', 'limit the table "calls" to the latest 20,000, with readable "caller" and "dialled"')
    .addOption(
      new Option('--level <level>', '"none" reads this node\'s replica, even without a quorum')
        .choices(['none', 'weak', 'strong'])
        .default('weak'),
    )
    .action(query);
}
