/** `wardline speech`: enables speech recognition on this node (docs/administrator/speech.md). */
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { Option, type Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { socketClient } from '#cluster/base/contract.js';
import type { HostContract } from '#cluster/contracts/host.js';
import { SPEECH_PRIORITIES, type SpeechContract, type SpeechStatus } from '#cluster/contracts/speech.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { speechFiles } from '#firmware-config/paths/speech-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { DEFAULT_MODEL, HUB_MODELS } from '../speech/download-model.js';
import { speechSetupErrors } from '../speech/errors.js';
import { installModel, selectFunAsr, type InstallOptions } from '../speech/install-recogniser.js';
import { removeOtherModels } from '../speech/model-folder.js';

interface Options {
  readonly config: string;
  readonly hub?: string;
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

/** Changes the setting, restarts the service and waits until it works. */
async function enable(
  options: Options,
  change: (options: InstallOptions) => Promise<unknown>,
): Promise<void> {
  const node = await readNode(options);
  const settingFile = speechFiles(node).setting;
  await change({ settingFile, wardline: node.paths.wardline, hub: options.hub, print, clock });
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
    print('Speech recognition is not enabled on this node. Enable it with "wardline speech install".');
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

async function disable(options: Options): Promise<void> {
  const node = await readNode(options);
  const { setting, folder } = speechFiles(node);
  await rm(setting, { force: true });
  await controlService(node, 'stop');
  if (existsSync(folder)) await removeOtherModels(setting);
  print('Speech recognition is disabled on this node.');
}

export function addSpeechCommands(program: Command): void {
  const speech = program.command('speech').description('speech recognition on this node');
  const add = (usage: string, description: string): Command =>
    speech
      .command(usage)
      .description(description)
      .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config);
  add('install', 'install a model, prove it on a known clip and use it')
    .argument('[model]', `${[...HUB_MODELS.keys()].join(', ')}, or a folder`, DEFAULT_MODEL)
    .addOption(new Option('--hub <url>', 'a mirror of Hugging Face').env('HF_ENDPOINT'))
    .action((model: string, options: Options) => enable(options, (install) => installModel(model, install)));
  add('use-funasr <url>', "prove the hospital's FunASR server on a known clip and use it")
    .option('--ca <file>', "the server's certificate or its CA, in PEM")
    .action(async (url: string, options: Options) => {
      const trust = options.ca === undefined ? {} : { ca: await readFile(options.ca, 'utf8') };
      await enable(options, (install) => selectFunAsr({ engine: 'funasr', url, ...trust }, install));
    });
  add('status', 'show the model, the load and what was skipped').action(printStatus);
  add('disable', 'stop speech recognition and delete the model').action(disable);
}
