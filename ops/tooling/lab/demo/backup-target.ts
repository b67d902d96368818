/** Gives the demo a backup target. The host's disk stands for the file server, and the nodes copy to it in the background. */
import { chmod, mkdir, stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Keyring } from '../../../backup/keyring.js';
import { findSetting, saveLocation } from '../../../backup/target/target-setting.js';
import type { DemoContext } from './context.js';

export async function addDemoBackupTarget(context: DemoContext): Promise<void> {
  const { host, labFolder, store } = context;
  if (labFolder === undefined) return;
  const services = { ...context, tables: store };
  const [own, lab] = await Promise.all([stat(dirname(host.folder)), stat(labFolder)]);
  if ((await findSetting(services, 'latest')) !== undefined) return;
  // The first backup needs the backup key, and a key without a recovery kit raises an alarm.
  const keyring = new Keyring({ host, seals: context.seals });
  const kit = await keyring.readKitFiles();
  await writeFile(`${labFolder}/recovery-kit.json`, JSON.stringify(kit), { mode: 0o600 });
  await keyring.markKitSaved([...Object.keys(kit), 'ca/ca-key.pem']);
  // In single mode the node has no disk of its own, and a target on the same disk is refused.
  if (own.dev === lab.dev) return;
  const folder = `${labFolder}/backup-target`;
  // This program runs as root, and the panels must be able to write beside its marker.
  await mkdir(`${folder}/${host.siteId}`, { recursive: true });
  await chmod(`${folder}/${host.siteId}`, 0o1777);
  await saveLocation(services, { kind: 'folder', folder });
}
