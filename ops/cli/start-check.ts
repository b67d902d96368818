/** `wardline start-check`, which a timer and the console run. */
import type { Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { saveStartReport } from '../hardware/start-report.js';
import { formatStartChecks } from '../start-check/report.js';
import { runStartChecks } from '../start-check/run-checks.js';

export function addStartCheckCommand(program: Command): void {
  program
    .command('start-check')
    .description('check whether this machine would come back from a restart by itself')
    .action(async () => {
      const report = await runStartChecks(new RealClock());
      await saveStartReport(report);
      process.stdout.write(`${formatStartChecks(report.checks).join('\n')}\n`);
    });
}
