/** `wardline doctor`: runs the go-live check through the panel on this node. */
import type { Command } from 'commander';
import type { GoLiveContract, GoLiveLine, GoLiveResult } from '../drill/go-live-contract.js';
import { isFinished } from '../runner/plan.js';
import {
  addPanelCommand,
  consoleUser,
  panelClient,
  pollOperation,
  printResult,
  type PanelOptions,
} from './panel.js';
import { RELEASE_FOLDER } from './release-folder.js';

const MARKS: Readonly<Partial<Record<GoLiveLine['state'], string>>> = {
  passed: 'ok',
  failed: 'FAILED',
  untested: 'NOT TESTED',
};
const MARK_WIDTH = 12;

function formatLine({ state, title, findings, problems, guide }: GoLiveLine, panelUrl: string): string {
  const pages = [...new Set(problems.map(({ page }) => `Panel: ${panelUrl}/#/${page}`))];
  const details =
    problems.length === 0
      ? [findings.join('; ')].filter(Boolean)
      : [
          ...problems.map(({ text, code }) => `${text} (${code})`),
          ...pages,
          `Guide: ${RELEASE_FOLDER}${guide}`,
        ];
  const indented = details.map((detail) => `${' '.repeat(MARK_WIDTH)}${detail}`);
  return [`${(MARKS[state] ?? '').padEnd(MARK_WIDTH)}${title}`, ...indented].join('\n');
}

function formatSummary({ state, lines, panelUrl }: GoLiveResult): readonly string[] {
  const count = (wanted: GoLiveLine['state']): string =>
    String(lines.filter((line) => line.state === wanted).length);
  const verdict =
    state === 'passed' ? 'Ready to go live' : `Not ready${state === 'aborted' ? ' (aborted)' : ''}`;
  return [
    '',
    `${verdict}: ${count('passed')} passed, ${count('failed')} failed, ${count('untested')} not tested.`,
    `Signed report: ${panelUrl}/#/go-live`,
  ];
}

async function doctor(options: PanelOptions): Promise<void> {
  const panel = panelClient<GoLiveContract>(options);
  const { operationId } = await panel('startGoLive', { by: consoleUser() });
  let shown = 0;
  for await (const { operation } of pollOperation(operationId, options)) {
    const ended = operation.steps.filter(({ state }) => state === 'done' || state === 'failed').length;
    if (ended === shown && !isFinished(operation)) continue;
    const result = await panel('goLiveResult', { operationId });
    if (options.json !== true)
      for (const line of result.lines.slice(shown, ended))
        process.stdout.write(`${formatLine(line, result.panelUrl)}\n`);
    shown = ended;
    if (isFinished(operation)) printResult(options, result, formatSummary(result));
  }
}

export function addDoctorCommand(program: Command): void {
  addPanelCommand(program, 'doctor', 'run the go-live check; exits with 1 unless every line passes')
    .addHelpText(
      'after',
      '\nRun it on a node that has a panel. It places test calls that ring no seat, and sends a test alert through every channel.',
    )
    .action(doctor);
}
