/** `wardline triage`: scores labelled sentences, and installs the learned layer (docs/developer/triage.md). */
import { existsSync, lstatSync } from 'node:fs';
import { Option, type Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { scoreTriage } from '#cluster/rules/triage/model/score-triage.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { readReadings } from '#firmware-config/load/read-readings.js';
import { triageSettingFile } from '#firmware-config/paths/triage-files.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { speechSetupErrors } from '../speech/errors.js';
import { DEFAULT_ENCODER, installTriageModel } from '../triage/install-model.js';
import { checkoutSettingFile, openTriageModel } from '../triage/open-model.js';
import { readSentences } from '../triage/sentence-file.js';
import { RELEASE_FOLDER } from './release-folder.js';

interface Options {
  readonly config: string;
  readonly json?: boolean;
  readonly rulesOnly?: boolean;
  readonly hub?: string;
  readonly training?: string;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

/**
 * Returns the path of model.json: this node's, or the checkout's on a machine that is no node. If it is a speech pack's,
 * the process gives up root, because the panel's user can write the model.
 */
export async function locateSetting({ config }: Pick<Options, 'config'>): Promise<string> {
  if (!existsSync(`${config}/node.json`)) return checkoutSettingFile(RELEASE_FOLDER);
  const { node } = await readConfigs(['--site', `${config}/site.json`, '--node', `${config}/node.json`]);
  const settingFile = triageSettingFile(node);
  if (
    process.getuid?.() === 0 &&
    lstatSync(settingFile, { throwIfNoEntry: false })?.isSymbolicLink() === true
  ) {
    process.setgroups?.([]);
    process.setgid?.('nogroup');
    process.setuid?.('nobody');
  }
  return settingFile;
}

async function score(file: string, options: Options): Promise<void> {
  const sentences = await readSentences(file);
  const settingFile = await locateSetting(options);
  const hasModel = options.rulesOnly !== true && existsSync(settingFile);
  const model = hasModel ? await openTriageModel(settingFile) : undefined;
  const policy = {
    rules: parseRouting(exampleRouting).keywords,
    readings: await readReadings(RELEASE_FOLDER),
  };
  const judged = [];
  for (const sentence of sentences) {
    const { verdict, words } = triage(policy, sentence.text, await model?.(sentence.text));
    judged.push({ ...sentence, verdict, words });
  }
  const { categories, ...shares } = scoreTriage(judged);
  if (options.json === true) {
    print(JSON.stringify({ ...shares, hasModel, sentences: sentences.length, categories }));
    return;
  }
  for (const { label, verdict, text, words } of judged) {
    if (label === 'emergency' && verdict === 'routine') print(`missed: ${text}`);
    if (label !== 'emergency' && verdict === 'emergency') print(`false alarm: ${text} (${words.join(', ')})`);
  }
  for (const { category, found, total } of categories)
    print(`${category.padEnd(18)}${String(found)} of ${String(total)}`);
  for (const [name, share] of Object.entries(shares)) print(`${name.padEnd(18)}${share.toFixed(3)}`);
  print(
    hasModel
      ? 'Scored with the rules and the model.'
      : 'Scored with the rules alone. The speech pack adds the model; in a checkout, "wardline triage install" does.',
  );
}

async function install(model: string, options: Options): Promise<void> {
  const sentences = options.training === undefined ? [] : await readSentences(options.training);
  const settingFile = await locateSetting(options);
  if (settingFile !== checkoutSettingFile(RELEASE_FOLDER))
    throw speechSetupErrors.SPEECH_BAD_ARGUMENT({
      argument: 'install',
      problem: "a node takes the encoder from the site's speech pack",
      fix: 'Make one with "wardline speech pack", have it signed, and upload it in the panel under Settings → Speech.',
    });
  await installTriageModel(model, {
    settingFile,
    sentences,
    hub: options.hub,
    print,
    clock: new RealClock(),
  });
  print(`Installed ${settingFile}.`);
}

export function addTriageCommands(program: Command): void {
  const group = program.command('triage').description("recognition of emergencies in a caller's words");
  const add = (usage: string, description: string, isDefault = false): Command =>
    group
      .command(usage, { isDefault })
      .description(description)
      .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config);
  add('score <file>', 'score a TSV file of label, category and text; the word "score" is optional', true)
    .option('--json', 'print the figures as one line of JSON')
    .option('--rules-only', 'do not use the installed model')
    .action(score);
  add('install', 'in a checkout: install a sentence encoder and train the classifier, for scoring')
    .argument('[model]', `${DEFAULT_ENCODER}, or a folder`, DEFAULT_ENCODER)
    .addOption(new Option('--hub <url>', 'a mirror of Hugging Face').env('HF_ENDPOINT'))
    .option('--training <file>', 'a TSV file with further training sentences')
    .action(install);
}
