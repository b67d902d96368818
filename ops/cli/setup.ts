/**
 * `wardline init` and `wardline join`. The setup service does the work, so it continues if the terminal is lost, and
 * repeating the command returns to it.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import type { Client } from '#cluster/base/contract.js';
import { describeErrorChain, OperatingError } from '#cluster/base/errors.js';
import { configErrors } from '#cluster/schema/errors.js';
import { findRtpengineWarning } from '#firmware-config/preflight/rtpengine-version.js';
import type { SetupContract, SetupResult, SetupView, StepId } from '../init/contract.js';
import { formatReleaseProgress } from '../init/release-text.js';
import { openSetup } from '../init/setup-client.js';
import { SETUP_FILES } from '../init/setup-files.js';
import { membershipErrors } from '../membership/errors.js';
import { parseToken } from '../membership/token.js';
import { formatFounderCodes } from './account.js';
import { readSecret } from './read-secret.js';

type SetupClient = Client<SetupContract>;

const POLL_INTERVAL_MS = 500;
const RESTART_MS_MAX = 120_000;

const STEP_TITLES: Readonly<Record<StepId, string>> = {
  admission: 'Admission',
  configuration: 'Save the configuration',
  services: 'Start the services',
  keys: 'Key ceremony',
  administrator: 'Create the first administrator',
  testCall: 'Test call through this node',
  trunkCall: 'Test call through the carrier',
};

const clock = new RealClock();

function print(...lines: readonly string[]): Promise<void> {
  return new Promise((done, fail) => {
    process.stdout.write(lines.map((line) => `${line}\n`).join(''), (error) => {
      if (error) fail(error);
      else done();
    });
  });
}

/** @throws SITE_ALREADY_MEMBER */
async function open(): Promise<SetupClient> {
  // The schema validator takes half a second to load, which the other commands must not pay.
  if (!existsSync(SETUP_FILES.progress)) await (await import('../membership/this-machine.js')).assertUnused();
  const setup = await openSetup(clock);
  const { labOnlyReasons } = await setup('defaults');
  const warning = await findRtpengineWarning(clock);
  await print(
    ...labOnlyReasons.map((reason) => `Warning: this package is for a lab only: ${reason}.`),
    ...(warning === undefined ? [] : [`Warning: ${warning}`]),
  );
  return setup;
}

async function readAnswers(path: string): Promise<unknown> {
  try {
    return JSON.parse(path === '-' ? await text(process.stdin) : await readFile(path, 'utf8'));
  } catch (error) {
    throw configErrors.CONFIG_UNREADABLE(
      { config: 'answers', path, problem: describeErrorChain(error) },
      error,
    );
  }
}

function formatResult(result: SetupResult): string[] {
  const { ceremony, recoveryCode = '', joinKey, panelUrl = '', firstCode = '', founderCodes } = result;
  const keys = [
    '',
    ceremony ?? '',
    '',
    `Recovery code: ${recoveryCode}`,
    'Store it apart from the PIN and the record.',
  ];
  const accounts =
    founderCodes === undefined
      ? [
          `Create the first account there with the one-time code ${firstCode}`,
          'Then run "wardline account founders" for the codes of the second and third founder.',
        ]
      : formatFounderCodes(founderCodes);
  const site =
    joinKey === undefined
      ? ['The panel shows the remaining steps.']
      : [
          '',
          `Join key: ${joinKey}`,
          'Keep it safe. Every machine that joins the site asks for it.',
          `Panel: ${panelUrl}`,
          ...accounts,
        ];
  return [...(ceremony === undefined ? [] : keys), ...site];
}

/** Waits for the service if it is restarting, as it does with the site's release. */
async function readView(setup: SetupClient): Promise<SetupView> {
  const endMs = clock.monotonicMs() + RESTART_MS_MAX;
  for (;;) {
    try {
      return await setup('view');
    } catch (error) {
      if (clock.monotonicMs() > endMs) throw error;
      await clock.sleep(POLL_INTERVAL_MS);
    }
  }
}

function findStatus({ waiting, release }: SetupView): string | undefined {
  if (waiting === undefined) return release && formatReleaseProgress(release);
  return [
    `This machine will be "${waiting.hostId}". Verification words: ${waiting.words}`,
    'Click Admit in the panel if it shows the same words. Waiting...',
  ].join('\n');
}

/** Waits until no step is running. @throws The reason for which the machine was not admitted. */
async function follow(setup: SetupClient, answers: unknown): Promise<SetupView> {
  for (let last: SetupView | undefined; ;) {
    const view = await (last?.release === undefined ? setup('view') : readView(setup));
    const { phase, problem, release } = view;
    if (problem !== undefined) throw new OperatingError({ ...problem, details: {} });
    if (phase === 'done') return view;
    // The service kept the PIN only in memory, and has lost it with its restart.
    if (last?.release !== undefined && release === undefined) await setup('install', { answers });
    const status = findStatus(view);
    if (status !== undefined && status !== (last && findStatus(last))) await print(status);
    last = view;
    await clock.sleep(POLL_INTERVAL_MS);
  }
}

async function install(setup: SetupClient, answers: unknown): Promise<void> {
  if ((await setup('view')).phase !== 'new')
    await print('Continuing the setup that was started earlier, with its answers.');
  await setup('install', { answers });
  const { steps, result } = await follow(setup, answers);
  const outcomes = steps.map(({ id, state, problem }) => {
    const failure = problem === undefined ? 'not run' : `FAILED: ${problem.message}`;
    return `${STEP_TITLES[id]}: ${state === 'done' ? 'ok' : failure}`;
  });
  // The result is deleted only after it has been written.
  await print(...outcomes, ...formatResult(result));
  // The carrier may not route calls to this site yet.
  if (steps.every(({ id, state }) => state === 'done' || id === 'trunkCall')) await setup('finish');
  else {
    await print('Repeat this command to try again, or run "wardline init" to continue in a browser.');
    process.exitCode = 1;
  }
}

async function init(options: { readonly answers?: string; readonly ca?: string }): Promise<void> {
  const setup = await open();
  const { url, code, fingerprint, phase } = await setup('notice');
  if (options.ca !== undefined && phase === 'new') await setup('reuseCa', { folder: resolve(options.ca) });
  if (options.answers !== undefined) return install(setup, await readAnswers(options.answers));
  await print(
    `Open ${url} in a browser, and enter the setup code ${code}`,
    `The certificate's SHA-256 fingerprint is ${fingerprint}.`,
    'The wizard runs as a service, so you can close this terminal.',
  );
}

async function join(token: string): Promise<void> {
  parseToken(token);
  const setup = await open();
  const joinKey = await readSecret("site's join key", false, () => membershipErrors.JOIN_KEY_WRONG());
  await install(setup, { join: { token, joinKey } });
}

export function addSetupCommands(program: Command): void {
  program
    .command('init')
    .description(
      'start the setup wizard, which makes this machine the first node of a site or joins it to one',
    )
    .option('--answers <file>', 'take the answers from a JSON file instead, or from standard input with "-"')
    .option('--ca <folder>', 'reuse the CA and the data key of an earlier site')
    .action(init);
  program
    .command('join <token>')
    .description(
      'add this machine to a site, with a token from the panel (reads the join key from standard input)',
    )
    .action(join);
}
