/**
 * Makes the data of a site that is a month or a year old (docs/developer/aged-benchmark.md). It is kept in
 * `artefacts/aged/<calls a day>` until the date or the store's schema changes:
 *
 *     secrets.json   the CA and the data key
 *     archive/       the archive's folder of the year
 *     30/, 365/      the Raft folder of each age
 */
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { findFileText } from '#cluster/base/durable-file.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { WORKING_DAYS } from '#cluster/store/archive/series.js';
import { MIGRATIONS } from '#cluster/store/migrations.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import type { SiteSecrets } from '#ops/tooling/lab/box.js';
import { run } from '#ops/tooling/lab/shell.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { projectRoot } from '#test/support/project-files.js';
import type { TestContext } from '#test/support/spec.js';
import { raftTimers, Rqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';
import { withCleanUp } from '../frame.js';
import { Past } from './past.js';

export const MONTH_DAYS = 30;
export const YEAR_DAYS = 365;
export const CALLS_PER_DAY = 10_000;
export const QUICK_CALLS_PER_DAY = 200;

export interface Size {
  readonly days: typeof MONTH_DAYS | typeof YEAR_DAYS;
  readonly callsPerDay: number;
}

export interface Seed {
  readonly folder: string;
  readonly secrets: SiteSecrets;
}

const clock = new RealClock();
const SITE = parseSite(labSite('pair+dr'));
const SLOW = { clock, deadlineMs: 30 * 60_000 };

export function createSecrets(): SiteSecrets {
  return { ca: createClusterCa(SITE.siteId), dataKey: createDataKeyFile() };
}

/** Starts a lone rqlited with the content of a store file. */
export async function loadStore(t: Pick<TestContext, 'defer'>, path: string): Promise<Rqlited> {
  const rqlited = new Rqlited(t, 'seed', await findFreePortRange(2), raftTimers('100ms'));
  rqlited.start();
  await rqlited.whenReady();
  const url = `http://127.0.0.1:${String(rqlited.port)}/boot`;
  await run(['curl', '-fsS', '--noproxy', '*', '-X', 'POST', '--upload-file', path, url], SLOW);
  return rqlited;
}

/** Uses rqlite's recovery with `peers.json` to make a snapshot whose members are the nodes of the lab site. */
function writeRaftFolder(storePath: string, folder: string): Promise<void> {
  return withCleanUp(async (defer) => {
    const rqlited = await loadStore({ defer }, storePath);
    await rqlited.kill();
    const peers = SITE.nodes.map(({ id, address }) => ({
      id,
      address: `${address}:${String(SITE.ports.rqliteRaft)}`,
    }));
    const peersFile = `${rqlited.folder}/raft/peers.json`;
    await mkdir(`${rqlited.folder}/raft`, { recursive: true });
    await writeFile(peersFile, JSON.stringify(peers));
    rqlited.start();
    await waitFor('rqlited has recovered', () => !existsSync(peersFile), { deadlineMs: SLOW.deadlineMs });
    await rqlited.kill();
    await mkdir(`${folder}.part`);
    await run(['mv', `${rqlited.folder}/raft.db`, `${rqlited.folder}/rsnapshots`, `${folder}.part`], SLOW);
    await rename(`${folder}.part`, folder);
  });
}

/** The year is the month with the earlier days added. The archive is written while the store is being filled. */
async function writeSeed(folder: string, size: Size, log: (line: string) => void): Promise<void> {
  const secrets = createSecrets();
  await writeFile(`${folder}/secrets.json`, JSON.stringify(secrets));
  await mkdir(`${folder}/work`);
  const past = await Past.create(`${folder}/work`, secrets, size.callsPerDay);
  const month = { oldest: MONTH_DAYS, newest: 1 };
  await past.prepare(month);
  log('seeding: the template day and the callers are ready');
  const isYear = size.days === YEAR_DAYS;
  const fillStore = async (): Promise<void> => {
    await past.addToStore(month);
    await past.addRollUps(month);
    await writeRaftFolder(past.storePath, `${folder}/${String(MONTH_DAYS)}`);
    log('seeding: the month is ready');
    if (!isYear) return;
    await past.addToStore({ oldest: WORKING_DAYS, newest: MONTH_DAYS + 1 });
    await past.addRollUps({ oldest: YEAR_DAYS, newest: MONTH_DAYS + 1 });
  };
  const archived = { oldest: YEAR_DAYS, newest: WORKING_DAYS + 1 };
  const [register] = await Promise.all([
    isYear ? past.writeArchive(`${folder}/archive`, archived) : undefined,
    fillStore(),
  ]);
  if (register !== undefined) {
    log('seeding: the archive is ready');
    await past.register(register);
    await writeRaftFolder(past.storePath, `${folder}/${String(YEAR_DAYS)}`);
  }
  await rm(`${folder}/work`, { recursive: true });
}

/** Returns today's seed, and makes it first if there is none. */
export async function getSeed(size: Size, log: (line: string) => void): Promise<Seed> {
  const folder = `${projectRoot}/artefacts/aged/${String(size.callsPerDay)}`;
  const stamp = sha256Of(JSON.stringify([Math.floor(clock.wallMs() / DAY_MS), MIGRATIONS]));
  if ((await findFileText(`${folder}/stamp`)) !== stamp || !existsSync(`${folder}/${String(size.days)}`)) {
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    await writeFile(`${folder}/stamp`, stamp);
    await writeSeed(folder, size, log);
  }
  return { folder, secrets: JSON.parse(await readFile(`${folder}/secrets.json`, 'utf8')) as SiteSecrets };
}

/** Fills a node's data folder. The archive's files are immutable, so all nodes have hard links to those of the seed. */
export async function installSeed({ folder }: Seed, { days }: Size, dataFolder: string): Promise<void> {
  await mkdir(dataFolder, { recursive: true });
  await run(['cp', '--recursive', `${folder}/${String(days)}`, `${dataFolder}/rqlite`], SLOW);
  if (days > WORKING_DAYS) await run(['cp', '--recursive', '--link', `${folder}/archive`, dataFolder], SLOW);
  // The services' users exist only inside the machine.
  await run(['chmod', '--recursive', 'a+rwX', dataFolder], SLOW);
}
