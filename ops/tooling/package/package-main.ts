/**
 * Entry point of `npm run package` (docs/developer/packaging.md).
 *
 *     npm run package -- --production --sign KEY
 *     npm run package -- [--node ARCHIVE --node-sha256 HEX] [--rqlited ARCHIVE --rqlited-sha256 HEX] [--sign KEY]
 *                        [--debian-updates STATUS]
 */
import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { describeCheck } from '../../qualify/qualify-store.js';
import { buildPackage } from './build-package.js';
import { packageErrors } from './errors.js';
import { downloadNode, downloadRqlite } from './makers.js';
import type { PinnedArchive } from './runtimes.js';
import { readSigningKey } from '../../release/signing-key.js';

function findArchive(
  option: string,
  path: string | undefined,
  sha256: string | undefined,
): PinnedArchive | undefined {
  if (path === undefined && sha256 === undefined) return undefined;
  if (path === undefined || sha256 === undefined)
    throw packageErrors.PACKAGE_BAD_INPUT({
      option,
      problem: `it must be given together with ${option}-sha256`,
    });
  // npm runs the script in the root of the repository.
  return { path: resolve(process.env['INIT_CWD'] ?? '.', path), sha256 };
}

function findStatusFile(option: string | undefined): string | undefined {
  if (option === undefined) return undefined;
  const path = resolve(process.env['INIT_CWD'] ?? '.', option);
  if (existsSync(path)) return path;
  throw packageErrors.PACKAGE_NO_STATUS({ path });
}

try {
  const text = { type: 'string' } as const;
  const { values } = parseArgs({
    options: {
      production: { type: 'boolean' },
      node: text,
      'node-sha256': text,
      rqlited: text,
      'rqlited-sha256': text,
      sign: text,
      'debian-updates': text,
    },
  });
  const project = resolve(import.meta.dirname, '../../../..');
  const isProduction = values.production === true;
  if (isProduction && values.sign === undefined) throw packageErrors.PACKAGE_NEEDS_KEY();
  const signingKey =
    values.sign === undefined
      ? undefined
      : await readSigningKey(resolve(process.env['INIT_CWD'] ?? '.', values.sign));
  const node = findArchive('--node', values.node, values['node-sha256']);
  const rqlited = findArchive('--rqlited', values.rqlited, values['rqlited-sha256']);
  const downloads = `${project}/artefacts/downloads`;
  const { path, labOnlyReasons } = await buildPackage({
    project,
    outputFolder: `${project}/artefacts/package`,
    node: node ?? (isProduction ? await downloadNode(downloads) : undefined),
    rqlited: rqlited ?? (isProduction ? await downloadRqlite(downloads) : undefined),
    signingKey,
    isProduction,
    onCheck: (check) => void process.stdout.write(`store: ${describeCheck(check)}\n`),
    debianStatusFile: findStatusFile(values['debian-updates']),
    clock: new RealClock(),
  });
  const { size } = await stat(path);
  process.stdout.write(`${path} (${(size / 2 ** 20).toFixed(1)} MiB)\n`);
  if (values.sign === undefined)
    process.stdout.write('not signed: the panel will not accept it as an upgrade\n');
  for (const reason of labOnlyReasons) process.stdout.write(`lab only: ${reason}\n`);
} catch (error) {
  process.stderr.write(`${describeErrorChain(error)}${isOperatingError(error) ? `\n${error.action}` : ''}\n`);
  process.exitCode = 1;
}
