/** The console's steps that can give up the last copy of a vault's keys. */
import type { Client } from '#cluster/base/contract.js';
import type { ConsoleStatus, VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { refusal, type Dialog } from './dialog.js';

export interface LocalVault {
  readonly node: NodeConfig;
  readonly vault: Client<VaultConsoleContract>;
  /** Runs a shell script in the vault's folder, as the vault's user. */
  readonly inFolder: (script: string, ...args: readonly string[]) => Promise<string>;
}

/**
 * Whether the vault must give up its keys to change to a token.
 * @param status Undefined if the vault does not respond. A faulty driver may keep it from starting, and must still be replaceable.
 */
export function needsNewKeys(
  tokenLabels: readonly string[],
  status: ConsoleStatus | undefined,
): status is ConsoleStatus {
  return status?.primaryKeyLabels.some((label) => !tokenLabels.includes(label)) === true;
}

export async function confirmNewKeys(
  dialog: Dialog,
  { state, peerFingerprint }: ConsoleStatus,
): Promise<void> {
  if (state === 'unsealed' && peerFingerprint === null)
    throw refusal(
      'The present token works, and only it can decrypt the recordings. Add and pin the DR vault first.',
    );
  await dialog.confirmByName(
    'The vault will give up its present keys, and generate new ones.',
    peerFingerprint === null
      ? 'It has pinned no other vault. Without one, NO EARLIER RECORDING CAN BE PLAYED AGAIN.'
      : 'First check on the Keys page that the other vault can decrypt ALL recordings.',
  );
}

export async function restoreKeys(dialog: Dialog, { vault }: LocalVault): Promise<boolean> {
  const { state } = await vault('status');
  // As after a key ceremony that was held by mistake on a new machine.
  const givesUp =
    state !== 'uninitialised' &&
    (await dialog.askYes('This vault has keys. Give up any that the backup lacks?'));
  if (givesUp) await dialog.confirmByName('Recordings that only those keys can decrypt are lost.');
  const options = [...(await dialog.askCustodianOptions()), ...(givesUp ? ['--give-up-keys'] : [])];
  return (
    dialog.wardline('vault', 'restore', ...options) &&
    dialog.wardline('vault', 'approvers', 'list') &&
    dialog.wardline('vault', 'unlock')
  );
}

/** A destroyed key is gone only once these copies are. The vault refuses while a recording may need one. */
export async function deleteReplacedTokens(dialog: Dialog, { vault }: LocalVault): Promise<void> {
  const { state, replacedTokens } = await vault('status');
  if (state !== 'unsealed') throw refusal('Unlock the vault first, to show that its token works.');
  if (replacedTokens === undefined) throw refusal('No replaced token is on this machine.');
  if (replacedTokens === 'needed')
    throw refusal('Recordings may still need a replaced token. The Keys page says when it can be deleted.');
  await dialog.confirmByName('This deletes the replaced tokens for good.');
  await vault('deleteReplacedTokens', { custodians: await dialog.askCustodians() });
  dialog.terminal.print('Deleted.');
}
