/**
 * Entry point of `npm run image` (docs/developer/images.md).
 *
 *     npm run image -- [--package DEB] [--sign KEY] [--speech-pack FILE|none] [iso] [qcow2] [bundle]
 */
import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { buildPackage } from '../package/build-package.js';
import { readSigningKey } from '../../release/signing-key.js';
import { IMAGE_KINDS, ImageBuilder, type ImageKind } from './build-image.js';
import { imageErrors } from './errors.js';
import { obtainImagePack } from './image-pack.js';

const project = resolve(import.meta.dirname, '../../../..');
const clock = new RealClock();

function report(line: string): void {
  process.stdout.write(`${line}\n`);
}

function parseKind(word: string): ImageKind {
  const kind = IMAGE_KINDS.find((known) => known === word);
  if (kind !== undefined) return kind;
  throw imageErrors.IMAGE_BAD_OPTION({ option: word, problem: `it is not one of ${IMAGE_KINDS.join(', ')}` });
}

async function getPackage(option: string | undefined): Promise<string> {
  if (option === undefined)
    return (await buildPackage({ project, outputFolder: `${project}/artefacts/package`, clock })).path;
  // npm runs the script in the root of the repository.
  const path = resolve(process.env['INIT_CWD'] ?? '.', option);
  if (existsSync(path)) return path;
  throw imageErrors.IMAGE_BAD_OPTION({ option: '--package', problem: `${path} does not exist` });
}

try {
  const { values, positionals } = parseArgs({
    options: { package: { type: 'string' }, sign: { type: 'string' }, 'speech-pack': { type: 'string' } },
    allowPositionals: true,
  });
  const kinds = positionals.length === 0 ? IMAGE_KINDS : positionals.map(parseKind);
  const signingKey =
    values.sign === undefined
      ? undefined
      : await readSigningKey(resolve(process.env['INIT_CWD'] ?? '.', values.sign));
  const packageFile = await getPackage(values.package);
  const folder = `${project}/artefacts/image/${basename(packageFile, '.deb')}`;
  const given = values['speech-pack'];
  const { file: speechPack, summary } = await obtainImagePack(
    given === undefined || given === 'none' ? given : resolve(process.env['INIT_CWD'] ?? '.', given),
    { wardline: project, hub: process.env['HF_ENDPOINT'], print: report, clock },
    signingKey,
  );
  const images = await new ImageBuilder({
    project,
    packageFile,
    speechPack,
    signingKey,
    clock,
    report,
  }).build(kinds, folder);
  for (const path of images) report(`${path} (${((await stat(path)).size / 1e6).toFixed(0)} MB)`);
  if (images.some((path) => basename(path).includes('.lab')))
    report('lab only: give a production package with --package (docs/developer/packaging.md)');
  if (signingKey === undefined) report('not signed: give the release key with --sign');
  report(summary);
} catch (error) {
  process.stderr.write(`${describeErrorChain(error)}${isOperatingError(error) ? `\n${error.action}` : ''}\n`);
  process.exitCode = 1;
}
