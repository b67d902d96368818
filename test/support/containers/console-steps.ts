/** One entry of a console's menu from login to logout, and the answers that many entries ask for. */
import type { TestContext } from '../spec.js';
import type { Container } from './container.js';
import { MachineConsole } from './machine-console.js';
import { ANSWERS } from './operator.js';

export type Answer = readonly [prompt: RegExp, line: string];

const { administrator, keys } = ANSWERS;
export const YES: Answer = [/\(yes\/no\): /, 'yes'];
export const INSERT: Answer = [/and press Enter\./, ''];
export const FILE: readonly Answer[] = [INSERT, [/Number: /, '1']];
export const PASSPHRASE: Answer = [/the passphrase: /, 'a passphrase for the kit 42'];
/** `use` answers with the name that the prompt shows. */
export const NAME: Answer = [/name of this machine \((\S+)\): /, ''];
export const ALONE: readonly Answer[] = [[/or your name: /, administrator.name], NAME];
export const CUSTODIANS = keys.custodians.map((name): Answer => [/key custodian: /, name]);

/** Logs in, chooses an entry, answers its questions and returns what follows. A prompt's group overrides its answer. */
export async function use(
  t: TestContext,
  machine: Container,
  path: string,
  ...answers: readonly Answer[]
): Promise<string> {
  const terminal = await MachineConsole.openOnDebian(t, machine);
  const titles = path.split(' > ');
  for (const title of titles) await terminal.choose(title);
  for (const [prompt, line] of answers) await terminal.answer(/^/, (await terminal.read(prompt)) || line);
  const output = await terminal.read(/^([^]*)Press Enter to continue/);
  // Ctrl-C logs out.
  await terminal.answer(/^/, '\u0003');
  return output;
}
