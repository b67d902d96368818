/** The console's login. It needs none of Wardline's services (ADR 116). */
import type { Clock } from '#cluster/base/clock.js';
import type { Terminal } from './terminal.js';

export interface ConsoleAccount {
  hasPassword(): Promise<boolean>;
  /** Whether the machine has no data, no key and no answers file, so that a stranger could take nothing from it. */
  isBlank(): boolean;
  isPassword(text: string): Promise<boolean>;
  isRecoveryKey(text: string): Promise<boolean>;
  setPassword(password: string): Promise<void>;
  /** Writes to the system's authentication log. */
  record(event: string): Promise<void>;
}

export interface LoginParts {
  readonly terminal: Terminal;
  readonly account: ConsoleAccount;
  readonly clock: Pick<Clock, 'sleep'>;
}

const PASSWORD_LENGTH_MIN = 12;
const FAILURE_DELAY_MS = 3000;
const SECRET = { isSecret: true };

async function askNewPassword(terminal: Terminal): Promise<string> {
  for (;;) {
    const password = await terminal.ask('New console password: ', SECRET);
    if (password.length < PASSWORD_LENGTH_MIN || new Set(password).size < 5)
      terminal.print(`Use at least ${String(PASSWORD_LENGTH_MIN)} characters, of which 5 differ.`);
    else if ((await terminal.ask('Repeat it: ', SECRET)) === password) return password;
    else terminal.print('The two passwords differ.');
  }
}

export async function changePassword({ terminal, account }: LoginParts): Promise<void> {
  await account.setPassword(await askNewPassword(terminal));
  await account.record('console password changed');
  terminal.print('The password is set.');
}

async function isUnclaimed(account: ConsoleAccount): Promise<boolean> {
  return account.isBlank() && !(await account.hasPassword());
}

/** Returns whether the user may see the menu. */
export async function logIn(parts: LoginParts): Promise<boolean> {
  const { terminal, account, clock } = parts;
  if (await isUnclaimed(account)) {
    terminal.print('Choose the password for this console, and keep it safe. It is the password of root.');
    const password = await askNewPassword(terminal);
    // The machine may have been set up, or claimed at its other console, while the prompt was waiting.
    if (!(await isUnclaimed(account))) return false;
    await account.setPassword(password);
    await account.record('first console password set');
    return true;
  }
  if (!(await account.hasPassword()))
    terminal.print('This machine has no console password. Use the recovery key, or run "passwd" over SSH.');
  const text = await terminal.ask("Console password, or the disks' recovery key: ", SECRET);
  if (text === '') return false;
  if (await account.isPassword(text)) {
    await account.record('console login with the password');
    return true;
  }
  if (await account.isRecoveryKey(text)) {
    await account.record('console login with the recovery key');
    return true;
  }
  await account.record('console login failed');
  terminal.print('Login incorrect.');
  await clock.sleep(FAILURE_DELAY_MS);
  return false;
}
