/**
 * Runs the user agents of one network namespace. Reads one JSON command per line, replies with a line that has the same
 * ID, and writes events on lines in between. Exits when its input ends.
 */
import { createInterface } from 'node:readline';
import process from 'node:process';
import { systemRng } from '#cluster/base/rng.js';
import { RealClock, type Timer } from '#cluster/base/clock.js';
import { HostedAgents } from '../../softphone/hosted-agents.js';
import type { UaCommand } from '../../softphone/ua-commands.js';

/**
 * Raw CLOCK_MONOTONIC, which is comparable between processes on one host; performance.now() counts from process start.
 */
class SharedClock extends RealClock {
  override monotonicMs(): number {
    const [seconds, nanoseconds] = process.hrtime();
    return seconds * 1000 + nanoseconds / 1e6;
  }
}

/** Output is batched, because each write wakes the reader on a core that the nodes need. */
const GATHER_MS = 50;

const clock = new SharedClock();
let unsent = '';
let gathering: Timer | undefined;

function flush(): void {
  gathering?.cancel();
  gathering = undefined;
  process.stdout.write(unsent);
  unsent = '';
}

function write(line: object): void {
  unsent += `${JSON.stringify(line)}\n`;
  gathering ??= clock.schedule(GATHER_MS, flush);
}

const agents = new HostedAgents({ clock, rng: systemRng(), onEvent: write });

async function answer(line: string): Promise<void> {
  let id: unknown = null;
  try {
    const command = JSON.parse(line) as UaCommand & { readonly id: number };
    id = command.id;
    const result = await agents.execute(command);
    write({ id, result: result ?? null });
  } catch (error) {
    write({ id, error: error instanceof Error ? error.message : String(error) });
  }
  flush();
}

const input = createInterface({ input: process.stdin });
input.on('line', (line) => void answer(line));
input.on('close', () => {
  agents.close();
  process.exit(0);
});
process.stdout.write('ready\n');
