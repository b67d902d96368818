/** The entries that make the disks need a Tang server as well as the TPM, and that undo it. */
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { findMember } from '../network/linux-network.js';
import { machineProbes, succeeds } from '../start-check/probes.js';
import { enrolTang, findThumbprint, removeTang, type TangServer } from '../tang/enrolment.js';
import { readHeader, type Pipe } from '../tang/header.js';
import { DRIVERS_FILE, hostOf } from '../tang/route.js';
import { refusal, type Dialog } from './dialog.js';
import { openRootAccount, SYSTEM_ARRAY } from './root-account.js';
import type { MenuEntry } from './session.js';

/** Without leading zeros, which curl reads as octal. */
const SERVER = String.raw`[1-9]\d{0,2}(\.(0|[1-9]\d{0,2})){3}(:\d{1,5})?`;

async function assertPossible(pipe: Pipe): Promise<void> {
  if (!(await succeeds(pipe('', 'cryptsetup', 'isLuks', SYSTEM_ARRAY))))
    throw refusal("This machine's disks are not encrypted.");
  if (!existsSync('/dev/tpmrm0')) throw refusal('This machine has no TPM 2.0. Enable it in the firmware.');
  if (!existsSync(DRIVERS_FILE)) throw refusal('Tang needs a machine that was installed from a newer ISO.');
}

/** Asking for the key also proves that the hospital has it, before a dead server makes it the only way in. */
async function withRecoveryKey(
  dialog: Dialog,
  event: string,
  change: (keyFile: string) => Promise<void>,
): Promise<void> {
  const account = openRootAccount(dialog.clock);
  const key = await dialog.terminal.ask('Recovery key of the disks: ', { isSecret: true });
  if (!(await account.isRecoveryKey(key))) throw refusal('That is not the recovery key.');
  const keyFile = `/run/wardline-disk-key-${String(process.pid)}`;
  try {
    await writeFile(keyFile, key, { mode: 0o600 });
    await change(keyFile);
  } finally {
    await rm(keyFile, { force: true });
  }
  await account.record(event);
  dialog.wardline('start-check');
}

async function confirmServer(dialog: Dialog, pipe: Pipe, address: string): Promise<TangServer> {
  const nodes = (await findMember(DEFAULTS.paths))?.site.nodes ?? [];
  if (nodes.some((node) => [node.address, node.serviceAddress].includes(hostOf(address))))
    throw refusal(`${address} is a node of this site. Tang must run elsewhere.`);
  const thumbprint = await findThumbprint(pipe, address);
  if (thumbprint === undefined)
    throw refusal(`No Tang server answers at ${address}. Check the address, the port and any firewall.`);
  dialog.terminal.print(`The thumbprint of ${address} is ${thumbprint}`);
  await dialog.confirm("Compare it with the one from the server's administrator.");
  return { address, thumbprint };
}

async function startUsingTang(dialog: Dialog, pipe: Pipe): Promise<void> {
  await assertPossible(pipe);
  dialog.terminal.print(
    'The disks will open only with this TPM and a Tang server, or the recovery key.',
    'WHILE NO TANG SERVER ANSWERS, THIS MACHINE DOES NOT START BY ITSELF.',
  );
  const first = await dialog.ask('Tang server (IP or IP:PORT)', new RegExp(`^${SERVER}$`));
  const second = await dialog.ask('Second server (Enter for none)', new RegExp(`^(${SERVER})?$`));
  const addresses = [...new Set([first, second || first])];
  const servers: TangServer[] = [];
  for (const address of addresses) servers.push(await confirmServer(dialog, pipe, address));
  await withRecoveryKey(dialog, `the disks now need Tang at ${addresses.join(' or ')}`, (keyFile) =>
    enrolTang(pipe, servers, keyFile),
  );
}

async function stopUsingTang(dialog: Dialog, pipe: Pipe): Promise<void> {
  await assertPossible(pipe);
  const { tang } = await readHeader(pipe);
  if (tang === undefined) throw refusal('This machine does not use Tang.');
  await dialog.confirm('The TPM alone will unlock the disks, also for a thief.');
  await withRecoveryKey(dialog, 'the disks no longer need Tang', (keyFile) =>
    removeTang(pipe, tang, keyFile),
  );
}

export function listTangEntries(dialog: Dialog): readonly MenuEntry[] {
  const { pipe } = machineProbes(dialog.clock);
  return [
    { title: 'Unlock with TPM and Tang', run: () => startUsingTang(dialog, pipe) },
    { title: 'Stop using Tang', run: () => stopUsingTang(dialog, pipe) },
  ];
}
