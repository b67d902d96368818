/** `wardline ca`: creates the cluster CA and the site data key, and issues the certificates of a host. */
import { X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import type { Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { readSite } from '#firmware-config/load/read-config.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { opsErrors } from '../errors.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';

interface CaOptions {
  readonly site: string;
  readonly ca: string;
}

async function init({ site, ca: folder }: CaOptions): Promise<void> {
  const [hasCa, hasDataKey] = [existsSync(`${folder}/ca-key.pem`), existsSync(`${folder}/data-key`)];
  if (hasCa && hasDataKey) throw opsErrors.CA_EXISTS({ folder });
  if (!hasCa) await createCa(site, folder);
  if (hasDataKey) return;
  await writeRendered([{ path: `${folder}/data-key`, content: createDataKeyFile(), isSecret: true }], '');
  process.stdout.write(
    `Created the site data key ${folder}/data-key. Without it, stored numbers and 2FA secrets cannot be read.\n` +
      'If the nodes already have a data key, replace this file with their pki/admin-data-key.\n',
  );
}

async function createCa(site: string, folder: string): Promise<void> {
  const { certificate, key } = createClusterCa((await readSite(site)).siteId);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await writeRendered(
    [
      { path: `${folder}/ca.pem`, content: certificate },
      { path: `${folder}/ca-key.pem`, content: key, isSecret: true },
    ],
    '',
  );
  process.stdout.write(
    `Created the cluster CA in ${folder}. Keep ca-key.pem off the nodes once the certificates are issued.\n` +
      `Auditors need its SHA-256 fingerprint: ${new X509Certificate(certificate).fingerprint256}\n`,
  );
}

async function issue(hostId: string, options: CaOptions & { readonly out?: string }): Promise<void> {
  const { ca: caFolder, out: folder = `pki-${hostId}` } = options;
  const site = await readSite(options.site);
  const read = (name: string): Promise<string> =>
    readFile(`${caFolder}/${name}`, 'utf8').catch((error: unknown) => {
      throw opsErrors.CA_UNREADABLE({ path: `${caFolder}/${name}` }, error);
    });
  const ca = { certificate: await read('ca.pem'), key: await read('ca-key.pem') };
  const files = renderPki({
    site,
    hostId,
    ca,
    dataKey: await read('data-key'),
    folder,
    nowWallMs: new RealClock().wallMs(),
  });
  // Root's umask could make the certificates unreadable for the services. Keys are written with an explicit mode.
  process.umask(0o022);
  await writeRendered(files, '');
  process.stdout.write(
    `${files.map(({ path }) => path).join('\n')}\n` +
      `These files belong in /etc/wardline/pki on ${hostId}. Restart its services afterwards.\n`,
  );
}

export function addCaCommands(program: Command): void {
  const group = program.command('ca').description('the cluster CA, for mTLS between the hosts of the site');
  const add = (name: string, description: string): Command =>
    group
      .command(name)
      .description(description)
      .option('--site <file>', 'the site config', 'site.json')
      .option('--ca <folder>', "the folder of the CA's certificate and key", 'ca');
  add('init', 'create the CA and the site data key, once for the site').action(init);
  add('issue <host>', 'issue or renew the certificates of a node, witness or vault host, valid for 825 days')
    .option('--out <folder>', 'where to write them (default: pki-<host>)')
    .action(issue);
}
