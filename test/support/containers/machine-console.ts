/** The console of an appliance in a container, on a pseudo-terminal. It offers the menu, and no shell. */
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import type { ConsoleCommand, Container } from './container.js';
import { SLOW } from './operator.js';

/** What agetty runs. */
const START = '/usr/share/wardline-appliance/start-console';
const PASSWORD = 'a console password 9';

export class MachineConsole {
  readonly #terminal: ConsoleCommand;
  /** The length of the output that `read` has passed. */
  #seen = 0;

  constructor(t: Pick<TestContext, 'defer'>, machine: Container, command = START) {
    // A container has no virtual terminal, so `script` provides one.
    this.#terminal = machine.start(`exec script -qfc '${command}' /dev/null`, null);
    t.defer(() => this.#terminal.kill());
  }

  /** Logs in to the same menu on a machine that has only the package. */
  static async openOnDebian(t: Pick<TestContext, 'defer'>, machine: Container): Promise<MachineConsole> {
    await machine.run('chpasswd', `root:${PASSWORD}\n`);
    const terminal = new MachineConsole(t, machine, 'wardline console');
    await terminal.logIn();
    return terminal;
  }

  /** Waits for new output, and returns the pattern's first group. */
  async read(pattern: RegExp): Promise<string> {
    const probe = () => {
      const unread = this.#terminal.output().slice(this.#seen);
      return pattern.exec(unread) ?? notYet(unread.slice(-1500));
    };
    const match = await waitFor(`the console shows ${String(pattern)}`, probe, { ...SLOW, intervalMs: 200 });
    this.#seen += match.index + match[0].length;
    return match[1] ?? '';
  }

  async answer(prompt: RegExp, line = ''): Promise<void> {
    await this.read(prompt);
    this.#terminal.type(`${line}\r`);
  }

  /** Logs in to a new machine, and returns the wizard's address and code from above the menu. */
  async claim(): Promise<Readonly<Record<'url' | 'code', string>>> {
    const url = await this.read(/Setup +(https:\S+)/);
    await this.answer(/Press Enter to log in/);
    await this.answer(/New console password/, PASSWORD);
    await this.answer(/Repeat it/, PASSWORD);
    return { url, code: await this.read(/setup code (\S+)\s/) };
  }

  /** Logs in to a machine that has its password. */
  async logIn(): Promise<void> {
    await this.answer(/Press Enter to log in/);
    await this.answer(/Console password/, PASSWORD);
  }

  /** Chooses an entry of the menu that is shown, by its title. */
  async choose(title: string): Promise<void> {
    await this.answer(/Number: /, await this.read(new RegExp(`(\\d+) {2}${title}\\r`)));
  }
}
