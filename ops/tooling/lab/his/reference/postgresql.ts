/** Runs Debian's PostgreSQL on a new, disposable cluster. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFile, chown, mkdtemp, readdir, rm } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { promisify } from 'node:util';
import pg from 'pg';

const VERSIONS = '/usr/lib/postgresql';
const NOBODY = 65_534;

export interface Postgresql {
  /** Connects as the owner, through a socket in a private folder. Over TCP, only a role with a password can log in. */
  readonly owner: pg.Pool;
  readonly stop: () => Promise<void>;
}

async function getPrograms(): Promise<string> {
  const versions = await readdir(VERSIONS).catch(() => []);
  const found = versions.map((one) => `${VERSIONS}/${one}/bin`).find((bin) => existsSync(`${bin}/initdb`));
  if (found === undefined) throw new Error('PostgreSQL is missing: install the Debian package "postgresql"');
  return found;
}

/** @param parent A folder that every user can enter, because PostgreSQL refuses to run as root. */
export async function startPostgresql(parent: string, host: string, port: number): Promise<Postgresql> {
  const bin = await getPrograms();
  const folder = await mkdtemp(`${parent}/his-`);
  const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : undefined;
  if (user) await chown(folder, user.uid, user.gid);
  const options = { ...user, cwd: folder };
  const cluster = [
    '--username=owner',
    '--encoding=UTF8',
    '--locale=C',
    '--auth-local=trust',
    '--auth-host=scram-sha-256',
  ];
  await promisify(execFile)(`${bin}/initdb`, [...cluster, '--no-sync', folder], options);
  await appendFile(`${folder}/pg_hba.conf`, 'host all all all scram-sha-256\n');
  const settings = ['--fsync=off', '--jit=off', '--shared-buffers=32MB', '--dynamic-shared-memory-type=mmap'];
  const server = [`${bin}/postgres`, '-D', folder, '-k', folder, '-h', host, '-p', String(port), ...settings];
  // Unlike SIGKILL, SIGQUIT also ends the server's children and frees its shared memory.
  const child = spawn('setpriv', ['--pdeathsig', 'QUIT', ...server], {
    ...options,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const exited = once(child, 'close');
  let log = '';
  await new Promise<void>((resolve, reject) => {
    child.stderr.on('data', (chunk: Buffer) => {
      log = log.slice(-2000) + chunk.toString();
      if (log.includes('ready to accept connections')) resolve();
    });
    exited.then(() => {
      reject(new Error(`PostgreSQL has ended: ${log}`));
    }, reject);
  });
  const owner = new pg.Pool({ host: folder, port, user: 'owner', database: 'postgres' });
  owner.on('error', () => undefined);
  return {
    owner,
    stop: async () => {
      await owner.end();
      child.kill('SIGQUIT');
      await exited;
      await rm(folder, { recursive: true, force: true });
    },
  };
}
