/**
 * The setup service, which makes a new machine the first node of a site or has it join one (docs/adr/0116). It takes
 * its answers from the wizard, from the `wardline` command or from a file, and ends when the result has been collected.
 */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { implement, type Handlers } from '#cluster/base/contract.js';
import { findFileText, findJsonFile, replaceFile } from '#cluster/base/durable-file.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { every } from '#cluster/base/every.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { findJson } from '#cluster/base/json.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import type { InvalidParam } from '#cluster/base/params.js';
import { runCommand } from '#cluster/base/run-command.js';
import { configErrors } from '#cluster/schema/errors.js';
import { SETUP_PORT } from '#firmware-config/derive/network.js';
import { SETUP_SET } from '#firmware-config/render/nftables.js';
import { membershipErrors } from '../membership/errors.js';
import { checkMachine, isMember } from '../membership/this-machine.js';
import { ACTIVE_RELEASE } from '../release/release.js';
import { parseAnswers, parseCredentials, parseFirstNodeAnswers, type Answers } from './answers.js';
import { SETUP_CONTRACT, WIZARD_CONTRACT, type SetupContract } from './contract.js';
import { checkAnswers, readSetupDefaults, reuseCa } from './first-node.js';
import { packagedMachine } from './packaged-machine.js';
import { ensureSetupFolder, SETUP_FILES } from './setup-files.js';
import { Setup, toProblem, type Progress } from './setup.js';
import { createAccess, createWizardServer, type WizardAccess } from './wizard-server.js';

const TICK_MS = 3000;
const ANSWERS_RETRY_MS = 15_000;
/** The founders' codes last as long. A result that is not collected must not stay within reach for ever. */
const RESULT_KEPT_MS = 3 * DAY_MS;
/** A partner has nothing to collect, but its browser should still see the end. */
const EMPTY_RESULT_KEPT_MS = 10 * MINUTE_MS;
/** Lets the response to `finish` leave. */
const EXIT_DELAY_MS = 1000;

const clock = new RealClock();
const log = openLog({ name: 'setup', node: 'new' });

async function ensureAccess(): Promise<WizardAccess> {
  const saved = (await findJsonFile(SETUP_FILES.access)) as WizardAccess | undefined;
  if (saved !== undefined) return saved;
  const access = createAccess(clock.wallMs());
  await replaceFile(SETUP_FILES.access, JSON.stringify(access));
  return access;
}

/** @throws CONFIG_UNREADABLE, CONFIG_INVALID */
async function findAnswersFile(): Promise<Answers | undefined> {
  const path = SETUP_FILES.answers;
  const text = await findFileText(path);
  if (text === undefined) return undefined;
  // The parser's own message would quote the file, and the console screen shows this error to anyone.
  const input = findJson(text);
  if (input === undefined)
    throw configErrors.CONFIG_UNREADABLE({ config: 'answers', path, problem: 'it is not JSON' });
  return parseAnswers(input);
}

async function deleteFiles(): Promise<void> {
  // Without this file, the next start deletes the others.
  await rm(SETUP_FILES.progress, { force: true });
  await rm(SETUP_FILES.folder, { recursive: true, force: true });
}

async function finish(): Promise<null> {
  await deleteFiles();
  log.info('setup finished');
  clock.schedule(EXIT_DELAY_MS, () => process.exit(0));
  return null;
}

function createHandlers(setup: Setup, { code, certificate }: WizardAccess): Handlers<SetupContract> {
  const assertNew = (): void => {
    if (setup.view.phase !== 'new') throw membershipErrors.SETUP_IN_PROGRESS();
  };
  return {
    view: () => setup.view,
    defaults: () => readSetupDefaults(clock),
    check: async ({ answers, includesMachine }) => {
      const { site, nodeId } = await checkAnswers(parseFirstNodeAnswers(answers), clock);
      if (includesMachine) await checkMachine(site, nodeId, clock);
      return null;
    },
    setClock: async ({ wallMs }) => {
      assertNew();
      await runCommand(['date', '--set', new Date(wallMs).toISOString()], { clock });
      // A virtual machine may have no hardware clock.
      await runCommand(['hwclock', '--systohc'], { clock }).catch(() => undefined);
      return null;
    },
    install: async ({ answers }) => {
      const parsed = parseAnswers(answers);
      // These answers replace a file that was refused, whose PIN must not be used after a restart.
      if (setup.view.phase === 'new') await rm(SETUP_FILES.answers, { force: true });
      await setup.install(parsed);
      return null;
    },
    retry: ({ credentials }) => {
      setup.retry(parseCredentials(credentials));
      return null;
    },
    finish: () => {
      if (!setup.view.mayFinish) throw membershipErrors.SETUP_IN_PROGRESS();
      return finish();
    },
    notice: async () => {
      const { address = 'localhost' } = await readSetupDefaults(clock);
      const { phase, release, waiting, problem, steps } = setup.view;
      return {
        url: `https://${address}:${String(SETUP_PORT)}/`,
        code,
        fingerprint: new X509Certificate(certificate).fingerprint256,
        phase,
        release,
        words: waiting?.words,
        problem: (problem ?? steps.find((step) => step.problem !== undefined)?.problem)?.message,
      };
    },
    reuseCa: ({ folder }) => {
      assertNew();
      return reuseCa(folder).then(() => null);
    },
  };
}

/** Tries the file until it is accepted, because the network or the site that is to be joined may come up later. */
function followAnswersFile(setup: Setup): void {
  every(ANSWERS_RETRY_MS, { clock, startsNow: true }, async () => {
    try {
      const answers = setup.view.phase === 'new' ? await findAnswersFile() : undefined;
      if (answers !== undefined) await setup.install(answers);
      await setup.settle();
      // It has a password and a PIN, and was kept only so that a power cut needs no one to enter them again.
      if (setup.view.phase === 'done') await rm(SETUP_FILES.answers, { force: true });
    } catch (error) {
      if (setup.view.phase !== 'new') return;
      if (setup.view.problem?.message !== toProblem(error).message)
        log.warn({ err: error }, 'cannot use the answers file; retrying');
      setup.refuse(error);
    }
  });
}

function finishWhenAbandoned(setup: Setup): void {
  let busyMs = clock.monotonicMs();
  every(TICK_MS, { clock }, async () => {
    const { result, offersCeremony, steps } = setup.view;
    const isEmpty =
      Object.keys(result).length === 0 && !offersCeremony && steps.every(({ state }) => state === 'done');
    if (!setup.view.mayFinish) busyMs = clock.monotonicMs();
    else if (clock.monotonicMs() - busyMs > (isEmpty ? EMPTY_RESULT_KEPT_MS : RESULT_KEPT_MS)) await finish();
  });
}

/** The node's packet filter is loaded during the setup, and each load empties the set. The unit closes the port. */
function keepPortOpen(setup: Setup): void {
  const command = ['nft', `add element inet wardline ${SETUP_SET} { ${String(SETUP_PORT)} }`] as const;
  every(TICK_MS, { clock, startsNow: true }, async () => {
    if (setup.view.phase !== 'new') await runCommand(command, { clock }).catch(() => undefined);
  });
}

async function main(): Promise<void> {
  const saved = (await findJsonFile(SETUP_FILES.progress)) as Progress | undefined;
  if (saved === undefined && (await isMember())) return deleteFiles();
  await ensureSetupFolder();
  const setup = new Setup({
    machine: packagedMachine(clock),
    saved,
    save: (progress) =>
      progress === undefined
        ? rm(SETUP_FILES.progress, { force: true })
        : replaceFile(SETUP_FILES.progress, JSON.stringify(progress)),
    clock,
    log,
  });
  setup.resume((await findAnswersFile().catch(() => undefined)) ?? {});

  const access = await ensureAccess();
  const handlers = createHandlers(setup, access);
  const invalid = ({ field, expected }: InvalidParam): Error =>
    membershipErrors.SETUP_BAD_REQUEST({ field, expected });
  const pages = `${ACTIVE_RELEASE}/artefacts/panel`;
  const server = createWizardServer(access, pages, implement(WIZARD_CONTRACT, handlers, invalid));
  await once(server.listen(SETUP_PORT, '0.0.0.0'), 'listening');
  await serveRpc(SETUP_FILES.socket, implement(SETUP_CONTRACT, handlers, invalid));
  log.info({ port: SETUP_PORT, phase: setup.view.phase }, 'setup wizard is listening');
  followAnswersFile(setup);
  keepPortOpen(setup);
  finishWhenAbandoned(setup);
}

main().catch(exitOnError);
