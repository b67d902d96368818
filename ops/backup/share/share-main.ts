/**
 * Mounts one share where no other process sees it, gives up root, and serves its files to the panel (ADR 115).
 *
 *     share.js SOCKET < the ShareMount as JSON
 */
import { readFileSync } from 'node:fs';
import { getSystemErrorName } from 'node:util';
import koffi from 'koffi';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import type { ShareMount } from '#cluster/contracts/share.js';
import { serveFolder } from '../target/folder-files.js';
import { planMount, SHARE_USER_ID } from './share-location.js';

const FOLDER = '/mnt';
/** MS_NOSUID, MS_NODEV, MS_NOEXEC and MS_NOSYMFOLLOW: a link on the share must not lead to this node's files. */
const FLAGS = 2 | 4 | 8 | 256;
const IDLE_MS = 15 * 60_000;
const LAST_ANSWER_MS = 200;

/** The system call needs no package that an older appliance lacks, and keeps the password off any command line. */
function mountShare({ source, type, attempts }: ReturnType<typeof planMount>): void {
  const mount = koffi
    .load(null)
    .func('int mount(const char *, const char *, const char *, unsigned long, const char *)');
  const codes = new Set<string>();
  for (const options of attempts) {
    if (mount(source, FOLDER, type, FLAGS, options) === 0) return;
    codes.add(getSystemErrorName(-koffi.errno()));
  }
  throw new Error(`cannot mount ${source} (${[...codes].join(', ')})`);
}

async function main(): Promise<void> {
  const plan = planMount(JSON.parse(readFileSync(0, 'utf8')) as ShareMount);
  // process.exit would wait for a thread that hangs on the share.
  const end = (): void => void process.kill(process.pid, 'SIGTERM');
  const idle = setTimeout(end, IDLE_MS);
  let mounted: Promise<void> | undefined;
  // The first request mounts the share, so that it learns why that has failed.
  const listening: Promise<unknown> = serveFolder(process.argv[2] ?? '', FOLDER, async (name, work) => {
    idle.refresh();
    try {
      await (mounted ??= listening.then(() => {
        mountShare(plan);
        process.setgroups?.([]);
        process.setgid?.(SHARE_USER_ID);
        process.setuid?.(SHARE_USER_ID);
      }));
      return await work();
    } catch (error) {
      // A new process mounts again, which also cures a stale handle.
      if (name === 'probe') setTimeout(end, LAST_ANSWER_MS);
      throw error;
    }
  });
  await listening;
}

main().catch(exitOnError);
