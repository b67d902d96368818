/** What the checks need from the machine, and the helpers that they share. */
import { existsSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { findFileText } from '#cluster/base/durable-file.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { StartFinding, StartOutcome } from '#cluster/schema/start-check.js';
import type { Run } from '../membership/read-links.js';
import type { Pipe } from '../tang/header.js';

export interface Probes {
  readonly run: Run;
  readonly pipe: Pipe;
  /** Returns undefined for a missing file. */
  readonly findText: (path: string) => Promise<string | undefined>;
  readonly exists: (path: string) => boolean;
}

const DEADLINE_MS = 120_000;

export function machineProbes(clock: Clock): Probes {
  return {
    run: (...command) => runCommand(command, { clock, deadlineMs: DEADLINE_MS }),
    pipe: (input, ...command) => runCommand(command, { clock, input, deadlineMs: DEADLINE_MS }),
    findText: findFileText,
    exists: existsSync,
  };
}

export function found(finding: StartFinding, subjects: readonly string[] = []): StartOutcome {
  return { finding, detail: subjects.join(', ') };
}

export function succeeds(attempt: Promise<unknown>): Promise<boolean> {
  return attempt.then(
    () => true,
    () => false,
  );
}

export async function listFailing<Item>(
  items: readonly Item[],
  attempt: (item: Item) => Promise<unknown>,
): Promise<Item[]> {
  const failing: Item[] = [];
  for (const item of items) if (!(await succeeds(attempt(item)))) failing.push(item);
  return failing;
}
