/** The questions and commands that the menu's entries share. */
import { hostname } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { membershipErrors } from '../membership/errors.js';
import { stateFile } from '../membership/state-files.js';
import { findThisNode } from '../membership/this-node.js';
import type { Terminal } from './terminal.js';

const COMMAND_DEADLINE_MS = 240_000;

export interface Member {
  readonly site: Site;
  readonly node: NodeConfig;
}

/** @throws SITE_NOT_MANAGED */
export async function readMember(): Promise<Member> {
  const node = await findThisNode();
  if (node === undefined) throw membershipErrors.SITE_NOT_MANAGED();
  return { node, site: (await stateFile(node).get()).site };
}

/** A file's name or a log line must not control the terminal. */
export const printable = (text: string): string => text.replaceAll(/\p{C}/gu, '?');

/** Ends an entry before it has changed anything. The menu shows the reason. */
export const refusal = (reason: string): Error => new Error(`${reason} Nothing was changed.`);

export class Dialog {
  readonly terminal: Terminal;
  readonly clock: Clock;

  constructor(terminal: Terminal, clock: Clock) {
    this.terminal = terminal;
    this.clock = clock;
  }

  /** The present time, for the name of a file. */
  get timestamp(): string {
    return new Date(this.clock.wallMs()).toISOString().slice(0, 19).replaceAll(/\D/g, '');
  }

  /** Repeats the question until the answer has the form. */
  async ask(label: string, form = /^/): Promise<string> {
    for (;;) {
      const answer = (await this.terminal.ask(`${label}: `)).trim();
      if (form.test(answer)) return answer;
      this.terminal.print('That is not valid. Try again, or cancel with Ctrl-C.');
    }
  }

  async askYes(question: string): Promise<boolean> {
    return /^y/i.test(await this.ask(`${question} (yes/no)`));
  }

  /** @throws Unless the user agrees. */
  async confirm(warning: string): Promise<void> {
    if (!(await this.askYes(`${warning} Continue?`))) throw refusal('Cancelled.');
  }

  /** For what is hard to undo, or must not be done on the wrong machine. @throws Unless the user types its name. */
  async confirmByName(...warning: readonly string[]): Promise<void> {
    this.terminal.print(...warning);
    if ((await this.ask(`To continue, type the name of this machine (${hostname()})`)) !== hostname())
      throw refusal('That is not its name.');
  }

  async choose<T>(label: string, choices: readonly T[], titleOf: (choice: T) => string): Promise<T> {
    this.terminal.print(
      `${label}:`,
      ...choices.map((choice, index) => ` ${String(index + 1)}  ${printable(titleOf(choice))}`),
    );
    for (;;) {
      const choice = choices[Number(await this.ask('Number')) - 1];
      if (choice !== undefined) return choice;
    }
  }

  async askCustodians(): Promise<readonly string[]> {
    return [
      await this.ask('Name of the first key custodian', /./),
      await this.ask('Name of the second key custodian', /./),
    ];
  }

  async askCustodianOptions(): Promise<readonly string[]> {
    return (await this.askCustodians()).map((name) => `--custodian=${name}`);
  }

  /** Hands the terminal to a `wardline` command, and returns whether that succeeded. */
  wardline(...args: readonly string[]): boolean {
    return this.terminal.run(['wardline', ...args]);
  }

  /** Returns a command's output. @throws COMMAND_FAILED */
  run(...command: [string, ...string[]]): Promise<string> {
    return runCommand(command, { clock: this.clock, deadlineMs: COMMAND_DEADLINE_MS });
  }

  /** Also works for a unit that has reached its start limit. */
  async restart(...units: readonly string[]): Promise<void> {
    await this.run('systemctl', 'reset-failed', ...units);
    await this.run('systemctl', 'restart', ...units);
  }
}
