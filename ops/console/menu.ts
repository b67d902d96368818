/** The menu behind the console's login. Most entries only ask for the arguments of a `wardline` command. */
import { existsSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { changePassword, type LoginParts } from './login.js';
import { changeNetwork } from './network-dialog.js';
import { repairLoader } from './repair-loader.js';
import { SYSTEM_ARRAY } from './root-account.js';
import { saveBundle, saveKit } from './save-files.js';
import type { MenuEntry } from './session.js';

/** The check of the recordings may take hours. The command does not wait long for its confirmation. */
const RESET_LIMIT_MS = DAY_MS;

export function listMenu(parts: LoginParts & { readonly clock: Clock }): readonly MenuEntry[] {
  const { terminal, clock } = parts;
  const wardline = (...args: readonly string[]): boolean => terminal.run(['wardline', ...args]);
  const ask = async (label: string): Promise<string> => (await terminal.ask(`${label}: `)).trim();
  const askCustodians = async (): Promise<readonly string[]> => [
    `--custodian=${await ask('Name of the first key custodian')}`,
    `--custodian=${await ask('Name of the second key custodian')}`,
  ];
  const withCustodians = (command: string) => async () =>
    wardline('vault', command, ...(await askCustodians()));
  const pin = async (command: readonly string[], label: string): Promise<boolean> =>
    wardline('vault', ...command, ...(await askCustodians()), '--', await ask(label));
  const confirmAccount = async (): Promise<boolean> => {
    const name = await ask('Username');
    const code = await ask('Check code that its owner sees after logging in');
    return wardline(
      'account',
      'confirm',
      `--check-code=${code}`,
      `--by=${await ask('Your name')}`,
      '--',
      name,
    );
  };
  const ifConfirmed = (warning: string, action: () => boolean) => async () =>
    /^y/i.test(await ask(`${warning} Continue? (yes/no)`)) && action();
  const restoreKeys = async (): Promise<boolean> =>
    (await withCustodians('restore')()) &&
    wardline('vault', 'approvers', 'list') &&
    wardline('vault', 'unlock');
  const power = (verb: string) =>
    ifConfirmed('Calls that no partner takes over are dropped.', () => terminal.run(['systemctl', verb]));

  const vault: readonly MenuEntry[] = [
    { title: 'Status', run: () => wardline('vault', 'status') },
    { title: 'Key ceremony', run: withCustodians('init') },
    { title: 'Unlock', run: () => wardline('vault', 'unlock') },
    {
      title: "Pin an approver's key",
      run: () =>
        wardline('vault', 'approvers', 'list') &&
        pin(['approvers', 'pin'], 'Fingerprint that its owner sees in the panel'),
    },
    { title: 'Pin the other vault', run: () => pin(['pin-peer'], 'Fingerprint in its ceremony record') },
    { title: 'Show the recovery code', run: withCustodians('recovery-code') },
    { title: 'Restore the keys', run: restoreKeys },
    { title: 'Save the recovery kit', run: () => saveKit(terminal, clock) },
    {
      title: 'Store the PIN',
      run: ifConfirmed(
        'The vault then unlocks itself, but a copy of this disk can decrypt every recording.',
        () => wardline('vault', 'store-pin'),
      ),
    },
    { title: 'Change the PIN', run: withCustodians('change-pin') },
    { title: 'Confirm the clock', run: () => pin(['confirm-clock'], "Today's date as YYYY-MM-DD") },
  ];
  const accounts: readonly MenuEntry[] = [
    { title: "Founders' codes", run: () => wardline('account', 'founders') },
    { title: 'Reset an account', run: async () => wardline('account', 'reset', '--', await ask('Username')) },
    { title: 'Confirm an account', run: confirmAccount },
    { title: 'New join key', run: ifConfirmed('The present key stops working.', () => wardline('join-key')) },
  ];
  const disks: readonly MenuEntry[] = [
    { title: 'Add a disk to the mirror', run: () => terminal.run(['wardline-mirror-disk']) },
    {
      title: 'Unlock with a new TPM',
      run: () => terminal.run(['wardline-enrol-tpm']) && wardline('start-check'),
    },
    {
      title: 'Repair a boot loader',
      run: () => repairLoader(terminal, clock).then(() => wardline('start-check')),
    },
  ];
  return [
    { title: 'Network settings', run: () => changeNetwork(terminal, clock) },
    { title: 'Support bundle', run: () => saveBundle(terminal, clock) },
    { title: 'Key vault', entries: vault },
    { title: 'Accounts and join key', entries: accounts },
    { title: 'Change the console password', run: () => changePassword(parts) },
    { title: 'Restart', run: power('reboot') },
    { title: 'Shut down', run: power('poweroff') },
    { title: 'Reset this machine', run: () => terminal.run(['wardline', 'reset'], RESET_LIMIT_MS) },
    // Last, so that the other entries have the same numbers on every machine.
    ...(existsSync(SYSTEM_ARRAY) ? [{ title: 'Disks', entries: disks }] : []),
  ];
}
