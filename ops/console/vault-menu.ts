/** The console's entries for the key custodians. */
import type { Dialog } from './dialog.js';
import { saveFile, saveKit } from './files.js';
import type { MenuEntry } from './session.js';
import { deleteReplacedTokens, restoreKeys } from './vault-keys.js';
import { connectToken, createSoftwareToken, installDriver, openVault } from './vault-token.js';

function saveCertificates(dialog: Dialog): Promise<void> {
  return saveFile(dialog, 'vault-certificates', 'txt', async () => {
    const { signing, destruction } = await (await openVault(dialog)).vault('certificates');
    return `${signing}\n${destruction}`;
  });
}

export function listVaultMenu(dialog: Dialog): readonly MenuEntry[] {
  const vault = (...args: readonly string[]): boolean => dialog.wardline('vault', ...args);
  const withCustodians = (command: string) => async () =>
    vault(command, ...(await dialog.askCustodianOptions()));
  const withAnswer = async (command: readonly string[], label: string): Promise<boolean> =>
    vault(...command, ...(await dialog.askCustodianOptions()), '--', await dialog.ask(label));
  const ifConfirmed = (warning: string, command: string) => () =>
    dialog.confirm(warning).then(() => vault(command));
  const token: readonly MenuEntry[] = [
    { title: 'Install a driver', run: () => installDriver(dialog) },
    { title: 'Connect a hardware token', run: () => connectToken(dialog) },
    { title: 'New software token', run: () => createSoftwareToken(dialog) },
    {
      title: 'Delete replaced tokens',
      run: async () => deleteReplacedTokens(dialog, await openVault(dialog)),
    },
  ];
  const more: readonly MenuEntry[] = [
    { title: 'Lock', run: ifConfirmed('Nothing plays through this vault until the PIN is entered.', 'lock') },
    {
      title: "Revoke an approver's key",
      run: async () =>
        vault('approvers', 'list') &&
        vault('approvers', 'revoke', '--', await dialog.ask('Fingerprint to revoke for good', /./)),
    },
    { title: 'Rotate the keys', run: ifConfirmed('New recordings get new keys.', 'rotate') },
    { title: 'Verify the journal', run: () => vault('journal') },
    { title: 'Save the certificates', run: () => saveCertificates(dialog) },
    {
      title: 'Break-glass limit',
      run: () => withAnswer(['break-glass-limit'], 'Unreviewed accesses for one person'),
    },
  ];
  return [
    { title: 'Status', run: () => vault('status') },
    { title: 'Key ceremony', run: withCustodians('init') },
    { title: 'Unlock', run: () => vault('unlock') },
    {
      title: "Pin an approver's key",
      run: () =>
        vault('approvers', 'list') &&
        withAnswer(['approvers', 'pin'], 'Fingerprint that its owner sees in the panel'),
    },
    {
      title: 'Pin the other vault',
      run: () => withAnswer(['pin-peer'], 'Fingerprint in its ceremony record'),
    },
    { title: 'Show the recovery code', run: withCustodians('recovery-code') },
    { title: 'Restore the keys', run: async () => restoreKeys(dialog, await openVault(dialog)) },
    { title: 'Save the recovery kit', run: () => saveKit(dialog) },
    {
      title: 'Store the PIN',
      run: ifConfirmed(
        'The vault then unlocks itself, but a copy of this disk can decrypt every recording.',
        'store-pin',
      ),
    },
    { title: 'Change the PIN', run: withCustodians('change-pin') },
    { title: 'Confirm the clock', run: () => withAnswer(['confirm-clock'], "Today's date as YYYY-MM-DD") },
    { title: 'Token', entries: token },
    { title: 'More', entries: more },
  ];
}
