/** Runs a job in the signer program (docs/adr/0068-consent-signing-key.md). */
import { fileURLToPath } from 'node:url';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { Failure, Results, SignJob, VerifyJob } from './jobs.js';

const PROGRAM = fileURLToPath(new URL('./signer-main.js', import.meta.url));
const FLAGS = ['--max-old-space-size=256', '--v8-pool-size=1'];

/** Never rejects. The program is killed at the deadline. */
export async function runSigner<Job extends SignJob | VerifyJob>(
  job: Job,
  clock: Clock,
  deadlineMs: number,
): Promise<Results[Job['job']] | Failure> {
  try {
    const input = JSON.stringify(job);
    const output = await runCommand([process.execPath, ...FLAGS, PROGRAM], { clock, input, deadlineMs });
    // A PKCS#11 module may print lines of its own.
    const line = output.split('\n').findLast((one) => one.startsWith('{"')) ?? '';
    return JSON.parse(line) as Results[Job['job']] | Failure;
  } catch (error) {
    // The parser's message would quote the output.
    const problem = error instanceof SyntaxError ? 'the signer gave no result' : describeErrorChain(error);
    return { problem, isDenied: false };
  }
}
