/** A fake runner that records commands and returns scripted results. */
import type { Run } from '#ops/tooling/setup/runner.mjs';

export interface FakeRun {
  readonly run: Run;
  readonly commands: string[];
  /** The commands that Ctrl-C would not interrupt. */
  readonly uncut: string[];
}

export interface FakeResult {
  readonly code?: number;
  readonly output?: string;
}

export function createFakeRun(answer: (command: string) => FakeResult = () => ({})): FakeRun {
  const commands: string[] = [];
  const uncut: string[] = [];
  return {
    commands,
    uncut,
    run: (command, args, options) => {
      const line = [command, ...args].join(' ');
      commands.push(line);
      if (options?.finishFirst === true) uncut.push(line);
      const { code = 0, output = '' } = answer(line);
      return Promise.resolve({ code, output });
    },
  };
}
