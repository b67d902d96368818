/** `wardline init`, `join`, `join-key` and `apply`: setting up a machine that was installed from the package. */
import { readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { Option, type Command } from 'commander';
import { findFileText } from '#cluster/base/durable-file.js';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { hostsOf } from '#firmware-config/derive/site-nodes.js';
import { configErrors } from '#cluster/schema/errors.js';
import { readSite } from '#firmware-config/load/read-config.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { findRtpengineWarning } from '#firmware-config/preflight/rtpengine-version.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import type { SetupResult } from '../init/answers.js';
import { membershipErrors } from '../membership/errors.js';
import { readVersions } from '../membership/installed.js';
import { requestAdmission } from '../membership/join-client.js';
import { createJoinKey } from '../membership/join-key.js';
import { getFullState, stateFile } from '../membership/state-files.js';
import { parseToken } from '../membership/token.js';
import { ACTIVE_RELEASE } from '../release/release.js';
import { formatFounderCodes } from './account.js';

const clock = new RealClock();

/** The schema validator takes half a second to load, which the other commands must not pay. */
const loadMachine = () => import('../membership/this-machine.js');

const STEP_TITLES = {
  services: 'Start the services',
  keys: 'Key ceremony',
  administrator: 'Create the first administrator',
  testCall: 'Test call through this node',
  trunkCall: 'Test call through the carrier',
};

function print(...lines: readonly string[]): void {
  process.stdout.write(`${lines.join('\n')}\n`);
}

async function warnOfRtpengine(): Promise<void> {
  const warning = await findRtpengineWarning(clock);
  if (warning !== undefined) print(`Warning: ${warning}`);
}

/** @throws SITE_NOT_MANAGED */
async function readNode(): Promise<NodeConfig> {
  const content = await findFileText(`${DEFAULTS.paths.config}/node.json`);
  if (content === undefined) throw membershipErrors.SITE_NOT_MANAGED();
  const { parseNode } = await import('#firmware-config/load/parse-node.js');
  return parseNode(openChecksummed('node', JSON.parse(content)).config);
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

function printResult({ steps, ceremony, joinKey, panelUrl, firstCode, founderCodes }: SetupResult): void {
  print(
    ...steps.map(
      ({ id, problem }) => `${STEP_TITLES[id]}: ${problem === undefined ? 'ok' : `FAILED: ${problem}`}`,
    ),
    ...(ceremony === undefined ? [] : ['', ceremony]),
    '',
    `Join key: ${joinKey}`,
    'Keep it safe. Every machine that joins the site asks for it.',
    `Panel: ${panelUrl}`,
    ...(firstCode === undefined
      ? []
      : [`Create the first account there with the one-time code ${firstCode}`]),
    ...(founderCodes === undefined
      ? ['Then run "wardline account founders" for the codes of the second and third founder.']
      : formatFounderCodes(founderCodes)),
  );
  // The carrier may not route calls to this site yet.
  if (steps.some(({ id, problem }) => problem !== undefined && id !== 'trunkCall')) process.exitCode = 1;
}

async function init(options: { readonly answers?: string; readonly ca?: string }): Promise<void> {
  process.umask(0o022);
  await (await loadMachine()).assertUnused();
  const { prepareFirstNode, readRecoveredSecrets, readSetupDefaults } = await import('../init/first-node.js');
  const defaults = await readSetupDefaults(clock);
  for (const reason of defaults.labOnlyReasons) print(`Warning: this package is for a lab only: ${reason}.`);
  await warnOfRtpengine();
  const recovered = options.ca === undefined ? undefined : await readRecoveredSecrets(options.ca);
  const prepare = (answers: unknown) => prepareFirstNode(answers, recovered, clock);
  if (options.answers !== undefined) {
    const install = await prepare(await readAnswers(options.answers));
    printResult(await install());
    return;
  }
  const { runWizard } = await import('../init/wizard-server.js');
  const port = DEFAULTS.ports.panel;
  const onListening = (path: string, fingerprint: string): void => {
    const url = `https://${defaults.address ?? 'localhost'}:${String(port)}${path}`;
    print(`Open ${url} in a browser.`, `The certificate's SHA-256 fingerprint is ${fingerprint}.`);
  };
  const pages = `${ACTIVE_RELEASE}/artefacts/panel`;
  printResult(await runWizard({ port, pages, defaults, prepare, onListening, clock }));
}

/** A key in an argument would stay in the shell's history. */
async function askJoinKey(): Promise<string> {
  if (process.stdin.isTTY) process.stderr.write("The site's join key: ");
  const reader = createInterface({ input: process.stdin, terminal: false });
  const line = await reader[Symbol.asyncIterator]().next();
  reader.close();
  if (line.done === true || line.value === '') throw membershipErrors.JOIN_KEY_WRONG();
  return line.value;
}

async function join(token: string): Promise<void> {
  process.umask(0o022);
  parseToken(token);
  const { assertUnused, checkMachine, ensureKeys, packagedNode, runApply, saveAdmission } =
    await loadMachine();
  await assertUnused();
  await warnOfRtpengine();
  const { admission, checked: node } = await requestAdmission({
    token,
    joinKey: await askJoinKey(),
    publicKeys: await ensureKeys(packagedNode()),
    versions: await readVersions(clock),
    check: (site, hostId) => checkMachine(site, hostId, clock),
    onWaiting: (hostId, words) => {
      print(
        `This machine will be "${hostId}". Verification words: ${words}`,
        'Click Admit in the panel if it shows the same words. Waiting...',
      );
    },
    clock,
  });
  print('Admitted. Starting the services...');
  await saveAdmission(node, admission);
  await runApply(node, clock);
  print('The services are running. The panel shows the remaining steps.');
}

async function replaceJoinKey(): Promise<void> {
  const node = await readNode();
  const state = await getFullState(node);
  const { joinKey, joinVerifier } = createJoinKey();
  const secrets = { ...state.secrets, joinVerifier };
  await stateFile(node).write({ ...state, revision: state.revision + 1, secrets });
  print(`Join key: ${joinKey}`, 'The previous key is no longer valid.');
}

async function apply(options: { readonly site?: string; readonly check?: true }): Promise<void> {
  const node = await readNode();
  if (options.check === true) {
    await (await import('../membership/apply.js')).checkSite(node, clock);
    print("This release accepts the machine's configuration.");
    return;
  }
  if (options.site !== undefined) {
    const [state, site] = [await getFullState(node), await readSite(options.site)];
    const [before, after] = [state.site, site].map((one) =>
      JSON.stringify([
        one.ports.host,
        hostsOf(one).map(({ id, location, address }) => [id, location, address]),
      ]),
    );
    if (before !== after) {
      const fix =
        'Add and replace machines in the panel. Their addresses and "ports.host" cannot be changed.';
      throw invalidConfig('site', [{ path: 'nodes', problem: "differs from the site's hosts", fix }]);
    }
    await stateFile(node).write({ ...state, revision: state.revision + 1, site });
  }
  await stateFile(node).get();
  await (await loadMachine()).runApply(node, clock);
  print(options.site === undefined ? 'Applied.' : 'Applied. The other hosts follow within a few seconds.');
}

export function addMembershipCommands(program: Command): void {
  program
    .command('init')
    .description('set up this machine as the first node of a new site, with a wizard in the browser')
    .option('--answers <file>', 'take the answers from a JSON file instead, or from standard input with "-"')
    .option('--ca <folder>', 'reuse the CA and the data key of an earlier site')
    .action(init);
  program
    .command('join <token>')
    .description(
      'add this machine to a site, with a token from the panel (reads the join key from standard input)',
    )
    .action(join);
  program
    .command('join-key')
    .description("replace the site's join key, and print the new one")
    .action(replaceJoinKey);
  program
    .command('apply')
    .description("render this machine's configuration again, and restart the services that it changes")
    .option('--site <file>', 'first replace the site config on all hosts')
    .addOption(
      new Option('--check', 'only check the configuration, and make the store safe to restart').conflicts(
        'site',
      ),
    )
    .action(apply);
  program.command('apply-locked', { hidden: true }).action(async () => {
    await (await import('../membership/apply.js')).applySite(await readNode(), clock);
  });
  program.command('upgrade-job', { hidden: true }).action(async () => {
    // The node config may be in a newer release's format. The job needs only the fields that all releases have.
    const content = await readFile(`${DEFAULTS.paths.config}/node.json`, 'utf8');
    const node = openChecksummed('node', JSON.parse(content)).config as NodeConfig;
    await (await import('../upgrade/run-job.js')).runUpgradeJob(node, clock);
  });
}
