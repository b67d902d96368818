/** A console whose user gives prepared answers. */
import { hostname } from 'node:os';
import { FakeClock } from '#cluster/base/clock.js';
import { Dialog } from '#ops/console/dialog.js';

export const NAME = hostname();

/** @returns `steps` has the commands, and the warnings in capitals. `finish` adds the error that ends the work. */
export function openDialog(answers: readonly string[]) {
  const [left, clock] = [[...answers], new FakeClock()];
  const steps: string[] = [];
  const terminal = {
    ask: async () => left.shift() ?? Promise.reject(new Error('no answer')),
    print: (...lines: string[]) =>
      steps.push(...(lines.join(' ').match(/(?:[A-Z]{2,} )+[A-Z]{2,}|ALL/g) ?? [])),
    run: (command: readonly string[]) =>
      steps.push(command.filter((word) => !word.includes('custodian')).join(' ')) > 0,
  };
  const dialog = new Dialog(terminal as never, clock);
  dialog.run = async (program, verb = '') =>
    String(verb === 'reset-failed' || steps.push(program === 'systemctl' ? verb : program));
  const finish = async (work: unknown): Promise<string> => {
    const state = { hasEnded: false };
    const ended = Promise.resolve(work)
      .catch((error: unknown) => steps.push((error as Error).message.replace(/\..*/, '')))
      .finally(() => (state.hasEnded = true));
    while (!state.hasEnded) await clock.advance(1000);
    await ended;
    return steps.join(', ');
  };
  return { dialog, steps, finish };
}
