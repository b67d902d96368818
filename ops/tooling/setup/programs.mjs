/** Bundles the programs of a node from the compiler output whenever that has changed (rolldown.config.mjs). */
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { SetupProblem } from './problem.mjs';

const STAMP = 'artefacts/programs/.made';
const CONFIG = 'rolldown.config.mjs';
/** The chat widget is browser code, so it is bundled from its sources and is not part of `built`. */
const WIDGET = 'web-admin/features/channels/chat/ui/widget';
/** The bundler also compiles this C file. */
const ADDON = 'appliance/recorder/capture/udp-batch.c';

/** @typedef {import('./runner.mjs').Run} Run */

/**
 * @param {object} setup
 * @param {Run} setup.run
 * @param {string} setup.folder
 * @param {string} setup.built fingerprint of the sources (build.mjs)
 * @param {string} setup.logPath
 * @returns {Promise<boolean>} whether the programs were bundled again
 * @throws {SetupProblem}
 */
export async function makePrograms({ run, folder, built, logPath }) {
  const widget = fs.existsSync(join(folder, WIDGET)) ? fs.readdirSync(join(folder, WIDGET)) : [];
  const addon = fs.existsSync(join(folder, ADDON)) ? [ADDON] : [];
  const inputs = [CONFIG, ...addon, ...widget.map((name) => join(WIDGET, name))];
  const stamp = [built, ...inputs.map((path) => fs.readFileSync(join(folder, path), 'utf8'))].join('\n');
  const stampPath = join(folder, STAMP);
  if (fs.existsSync(stampPath) && fs.readFileSync(stampPath, 'utf8') === stamp) return false;
  // A file that the bundler no longer writes must not reach a package.
  fs.rmSync(dirname(stampPath), { recursive: true, force: true });
  fs.mkdirSync(dirname(stampPath), { recursive: true });
  const args = ['node_modules/rolldown/bin/cli.mjs', '--config', CONFIG];
  const { code } = await run(process.execPath, args, { logPath });
  if (code !== 0)
    throw new SetupProblem(
      `The node programs could not be bundled: fix the error at the end of the log and start again (log: ${logPath}).`,
    );
  fs.writeFileSync(stampPath, stamp);
  return true;
}
