/** `wardline speech`: makes a speech pack, and selects a FunASR server (docs/administrator/speech.md). */
import { existsSync, lstatSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { Option, type Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { socketClient } from '#cluster/base/contract.js';
import type { HostContract } from '#cluster/contracts/host.js';
import { SPEECH_PRIORITIES, type SpeechContract, type SpeechStatus } from '#cluster/contracts/speech.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { readSetting } from '#firmware-config/load/recogniser-setting.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { speechFiles } from '#firmware-config/paths/speech-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { readSigningKey } from '../release/signing-key.js';
import { HUB_MODELS } from '../speech/download-model.js';
import { speechSetupErrors } from '../speech/errors.js';
import { selectFunAsr } from '../speech/install-recogniser.js';
import { describePack, signPackFile } from '../speech/pack-file.js';
import { buildPack, type PackSources } from '../triage/build-pack.js';
import { RELEASE_FOLDER } from './release-folder.js';

interface Options {
  readonly config: string;
  readonly ca?: string;
}

const DEADLINE_MS = 10_000;
const START_DEADLINE_MS = 120_000;
const POLL_INTERVAL_MS = 500;
const clock = new RealClock();

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

async function readNode({ config }: Options): Promise<NodeConfig> {
  return (await readConfigs(['--site', `${config}/site.json`, '--node', `${config}/node.json`])).node;
}

async function controlService(node: NodeConfig, action: 'restart' | 'stop'): Promise<void> {
  const host = socketClient<HostContract>({ path: hostFiles(node).socket, deadlineMs: DEADLINE_MS, clock });
  await host('controlService', { service: 'speech', action });
}

async function readStatus(node: NodeConfig): Promise<SpeechStatus> {
  const speech = socketClient<SpeechContract>({
    path: speechFiles(node).socket,
    deadlineMs: DEADLINE_MS,
    clock,
  });
  return (await speech('listen')).status;
}

/** Selects the server, restarts the service and waits until it works. */
async function useFunAsr(url: string, options: Options): Promise<void> {
  const node = await readNode(options);
  const trust = options.ca === undefined ? {} : { ca: await readFile(options.ca, 'utf8') };
  await selectFunAsr(
    { engine: 'funasr', url, ...trust },
    { settingFile: speechFiles(node).setting, wardline: node.paths.wardline, hub: undefined, print, clock },
  );
  const restartedWallMs = clock.wallMs();
  await controlService(node, 'restart');
  while (clock.wallMs() - restartedWallMs < START_DEADLINE_MS) {
    await clock.sleep(POLL_INTERVAL_MS);
    const status = await readStatus(node).catch(() => undefined);
    if (status === undefined || status.startedWallMs < restartedWallMs || status.state === 'loading')
      continue;
    if (status.state === 'failed') throw speechSetupErrors.SPEECH_NOT_WORKING({ problem: status.problem });
    print(`Speech recognition is working with ${status.model}. Repeat this command on the other nodes.`);
    return;
  }
  throw speechSetupErrors.SPEECH_NOT_WORKING({ problem: 'the service has not become ready' });
}

async function printStatus(options: Options): Promise<void> {
  const node = await readNode(options);
  if (!existsSync(speechFiles(node).setting)) {
    print('Speech recognition is not enabled on this node. See Settings → Speech in the panel.');
    return;
  }
  const { model, state, problem, load, backlog, streams, counts } = await readStatus(node).catch(
    (error: unknown) => {
      throw speechSetupErrors.SPEECH_NOT_WORKING({ problem: describeErrorChain(error) });
    },
  );
  if (state === 'failed') throw speechSetupErrors.SPEECH_NOT_WORKING({ problem });
  print(`${model}: ${state}, load ${(100 * load).toFixed(0)}%, backlog ${String(backlog)}`);
  for (const priority of SPEECH_PRIORITIES) {
    const { recognised, skipped, failed } = counts[priority];
    const figures = Object.entries({ streams: streams[priority], recognised, skipped, failed });
    print(`${priority.padEnd(8)} ${figures.map(([name, count]) => `${name} ${String(count)}`).join(', ')}`);
  }
}

async function stopFunAsr(options: Options): Promise<void> {
  const node = await readNode(options);
  const { setting } = speechFiles(node);
  // Root does not follow the link to a pack.
  if (
    lstatSync(setting, { throwIfNoEntry: false })?.isFile() === true &&
    (await readSetting(setting)).engine === 'funasr'
  ) {
    await controlService(node, 'stop');
    await rm(setting);
  }
  print("This node uses no FunASR server. The site's speech pack, if any, applies within a minute.");
}

async function makePack(file: string, options: PackSources & { readonly hub?: string }): Promise<void> {
  const pack = await buildPack(file, options, { wardline: RELEASE_FOLDER, hub: options.hub, print, clock });
  print(`Wrote ${file}: ${describePack(pack)}. It needs "wardline speech sign" before it can be uploaded.`);
}

async function signPack(file: string, options: { readonly sign: string }): Promise<void> {
  const pack = await signPackFile(file, await readSigningKey(options.sign));
  print(`Signed ${file}: ${describePack(pack)}. Upload it in the panel under Settings → Speech.`);
}

export function addSpeechCommands(program: Command): void {
  const speech = program.command('speech').description('speech recognition');
  const add = (usage: string, description: string): Command =>
    speech
      .command(usage)
      .description(description)
      .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config);
  speech
    .command('pack <file>')
    .description('make a speech pack for the panel or an image; needs neither root nor a node')
    .option(
      '--recogniser <model>',
      `${[...HUB_MODELS.keys()].join(', ')}, or a folder; default: the first that downloads`,
    )
    .option('--encoder <model>', 'minilm, or a folder')
    .option('--training <file>', 'a TSV file with further training sentences for triage')
    .addOption(new Option('--hub <url>', 'a mirror of Hugging Face').env('HF_ENDPOINT'))
    .action(makePack);
  speech
    .command('sign <file>')
    .description('sign a speech pack with the release key; needs neither root nor a node')
    .requiredOption('--sign <key>', 'the Ed25519 private key, in PEM')
    .action(signPack);
  add('use-funasr <url>', "prove the hospital's FunASR server on a known clip and use it")
    .option('--ca <file>', "the server's certificate or its CA, in PEM")
    .action(useFunAsr);
  add('status', 'show the model, the load and what was skipped').action(printStatus);
  add('stop-funasr', 'stop using the FunASR server').action(stopFunAsr);
}
