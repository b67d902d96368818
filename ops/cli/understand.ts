/** `wardline understand`: scores labelled requests with the shipped defaults (docs/developer/assistant.md). */
import { existsSync } from 'node:fs';
import { InvalidArgumentError, type Command } from 'commander';
import { isDay } from '#cluster/base/calendar.js';
import { readReadings } from '#firmware-config/load/read-readings.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { readRequests, SAMPLE_TODAY } from '../assistant/request-file.js';
import { MEASURES, shareOf, type Check } from '../assistant/measures.js';
import { openTriageModel } from '../triage/open-model.js';
import { RELEASE_FOLDER } from './release-folder.js';
import { locateSetting } from './triage.js';

interface Options {
  readonly config: string;
  readonly today: string;
  readonly json?: boolean;
  readonly rulesOnly?: boolean;
}

function parseDay(text: string): string {
  if (!isDay(text)) throw new InvalidArgumentError(`Write a date such as ${SAMPLE_TODAY}.`);
  return text;
}

function describeChecks(checks: readonly Check[], hasModel: boolean): readonly string[] {
  const faults = checks
    .filter(({ isRight }) => !isRight)
    .map(({ measure, text, found, expected }) => `${measure}: ${text} (${found}, expected ${expected})`);
  const figures = MEASURES.map((measure) => {
    const lines = checks.filter((check) => check.measure === measure).length;
    return `${measure.padEnd(20)}${shareOf(checks, measure)?.toFixed(3) ?? '-'} of ${String(lines)} lines`;
  });
  const source = hasModel
    ? 'Scored with the rules and the encoder.'
    : 'Scored with the rules alone. The speech pack adds the encoder; in a checkout, "wardline triage install" does.';
  return [...faults, ...figures, source];
}

async function score(file: string, options: Options): Promise<void> {
  const requests = await readRequests(file);
  // Loaded only now, because the word lists would slow down every other command.
  const { checkRequest } = await import('../assistant/check-request.js');
  const settingFile = options.rulesOnly === true ? undefined : await locateSetting(options);
  const model =
    settingFile !== undefined && existsSync(settingFile) ? await openTriageModel(settingFile) : undefined;
  const policy = { readings: await readReadings(RELEASE_FOLDER) };
  const checks: Check[] = [];
  let hasModel = false;
  for (const request of requests) {
    const opinion = (await model?.(request.text))?.intents;
    hasModel ||= opinion !== undefined;
    checks.push(...checkRequest(request, options.today, policy, opinion));
  }
  const shares = Object.fromEntries(MEASURES.map((measure) => [measure, shareOf(checks, measure)]));
  const lines =
    options.json === true
      ? [JSON.stringify({ ...shares, hasModel, requests: requests.length })]
      : describeChecks(checks, hasModel);
  process.stdout.write(`${lines.join('\n')}\n`);
}

export function addUnderstandCommand(program: Command): void {
  program
    .command('understand <file>')
    .description("score the assistant's understanding on a TSV file of intent, department, day and text")
    .option('--today <date>', 'the day on which the requests are made', parseDay, SAMPLE_TODAY)
    .option('--json', 'print the figures as one line of JSON')
    .option('--rules-only', 'do not use the installed encoder')
    .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config)
    .action(score);
}
