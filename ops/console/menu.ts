/** The menu behind the console's login. Most entries only ask for the arguments of a `wardline` command. */
import { existsSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { Dialog } from './dialog.js';
import { saveBundle } from './files.js';
import { openDiskMachine } from '../disks/machine.js';
import { listDiskEntries } from './disk-menu.js';
import { changePassword, type LoginParts } from './login.js';
import { listMaintenanceMenu } from './maintenance-menu.js';
import { changeNetwork } from './network-dialog.js';
import { repairLoader } from './repair-loader.js';
import { listRecoveryMenu } from './recovery-menu.js';
import { SYSTEM_ARRAY } from './root-account.js';
import type { MenuEntry } from './session.js';
import { listTangEntries } from './tang-menu.js';
import { listVaultMenu } from './vault-menu.js';

/** The check of the recordings may take hours. The command does not wait long for its confirmation. */
const RESET_LIMIT_MS = DAY_MS;

export function listMenu(parts: LoginParts & { readonly clock: Clock }): readonly MenuEntry[] {
  const { terminal, clock } = parts;
  const dialog = new Dialog(terminal, clock);
  const wardline = (...args: readonly string[]): boolean => dialog.wardline(...args);
  const ask = (label: string): Promise<string> => dialog.ask(label);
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
  const ifConfirmed = (warning: string, action: () => boolean) => () => dialog.confirm(warning).then(action);
  const power = (verb: string) =>
    ifConfirmed('Calls that no partner takes over are dropped.', () => terminal.run(['systemctl', verb]));

  const accounts: readonly MenuEntry[] = [
    { title: "Founders' codes", run: () => wardline('account', 'founders') },
    { title: 'Reset an account', run: async () => wardline('account', 'reset', '--', await ask('Username')) },
    { title: 'Confirm an account', run: confirmAccount },
    { title: 'New join key', run: ifConfirmed('The present key stops working.', () => wardline('join-key')) },
  ];
  const disks: readonly MenuEntry[] = [
    ...listDiskEntries({ ...parts, machine: openDiskMachine(clock) }),
    {
      title: 'Unlock with a new TPM',
      run: () => terminal.run(['wardline-enrol-tpm']) && wardline('start-check'),
    },
    {
      title: 'Repair a boot loader',
      run: () => repairLoader(terminal, clock).then(() => wardline('start-check')),
    },
    ...listTangEntries(dialog),
  ];
  return [
    { title: 'Network settings', run: () => changeNetwork(terminal, clock) },
    { title: 'Support bundle', run: () => saveBundle(dialog) },
    { title: 'Key vault', entries: listVaultMenu(dialog) },
    { title: 'Accounts and join key', entries: accounts },
    { title: 'Change the console password', run: () => changePassword(parts) },
    { title: 'Restart', run: power('reboot') },
    { title: 'Shut down', run: power('poweroff') },
    { title: 'Reset this machine', run: () => terminal.run(['wardline', 'reset'], RESET_LIMIT_MS) },
    { title: 'Recovery', entries: listRecoveryMenu(dialog) },
    { title: 'Maintenance', entries: listMaintenanceMenu(dialog) },
    // Last, so that the other entries have the same numbers on every machine.
    ...(existsSync(SYSTEM_ARRAY) ? [{ title: 'Disks', entries: disks }] : []),
  ];
}
