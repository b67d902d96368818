/**
 * Downloads Asterisk and its libraries from Debian sid and unpacks them into a cache. Debian 12 and 13 have no Asterisk
 * package. apt runs with its own state, so the host's packages and package lists do not change.
 */
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { run } from '#ops/lab/shell.js';
import { clock } from '#test/support/box/test-box.js';
import { projectRoot } from '#test/support/project-files.js';

const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';
const OPTIONS = { clock, deadlineMs: 15 * 60_000 };

/** Returns the Debian mirror that the host's apt uses. */
async function getMirror(): Promise<string> {
  const targets = await run(['apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Label: Debian'], OPTIONS);
  const [mirror = ''] = targets.split('\n');
  if (mirror === '') throw new Error('apt knows no Debian mirror; run "apt-get update" first');
  return mirror;
}

/** Downloads the packages into `folder`. An empty status file makes apt fetch every dependency, including libc. */
async function download(folder: string): Promise<void> {
  for (const name of ['partial', 'lists/partial', 'empty'])
    await mkdir(`${folder}/${name}`, { recursive: true });
  await writeFile(`${folder}/status`, '');
  await writeFile(`${folder}/sources.list`, `deb [signed-by=${KEYRING}] ${await getMirror()} sid main\n`);
  await writeFile(
    `${folder}/apt.conf`,
    `Dir::Etc::SourceList "${folder}/sources.list";
     Dir::Etc::SourceParts "${folder}/empty";
     Dir::State::Lists "${folder}/lists";
     Dir::State::status "${folder}/status";
     Dir::State::extended_states "${folder}/extended_states";
     Dir::Cache "${folder}";
     Dir::Cache::Archives "${folder}";
     #clear APT::Update;
     #clear DPkg;`,
  );
  const apt = ['apt-get', '--config-file', `${folder}/apt.conf`, '--yes'] as const;
  await run([...apt, '--error-on=any', 'update'], OPTIONS);
  await run([...apt, '--download-only', '--no-install-recommends', 'install', 'asterisk'], OPTIONS);
}

/**
 * Returns the folder of the unpacked packages: `WARDLINE_ASTERISK_CACHE`, or `artefacts/asterisk`. The first call
 * downloads about 100 MB. An interrupted download resumes. Delete the folder to get a newer version.
 */
export async function ensureAsterisk(log: (line: string) => void): Promise<string> {
  const cache = resolve(process.env['WARDLINE_ASTERISK_CACHE'] ?? `${projectRoot}/artefacts/asterisk`);
  const [root, downloads] = [`${cache}/root`, `${cache}/downloads`];
  if (existsSync(root)) return root;
  log(`downloading Asterisk from Debian sid into ${cache}`);
  await download(downloads);
  for (const name of await readdir(downloads))
    if (name.endsWith('.deb'))
      await run(['dpkg-deb', '--extract', `${downloads}/${name}`, `${downloads}/root`], OPTIONS);
  await rename(`${downloads}/root`, root);
  await rm(downloads, { recursive: true });
  return root;
}
