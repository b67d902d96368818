/** Generates the prompts with espeak-ng if they are missing or their texts have changed. */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { SetupProblem } from './problem.mjs';

const OUTPUT = 'artefacts/prompts';
const PROGRAM = 'dist/ops/prompts/make-prompts-main.js';
const STAMP = `${OUTPUT}/.made`;
/** The files that affect the generated prompts. */
const SOURCES = [
  'firmware-config/speech/model/prompt-catalogue.ts',
  'ops/prompts/melody.ts',
  'ops/prompts/make-prompts-main.ts',
  'ops/prompts/wav.ts',
  'cluster/base/tone.ts',
];

/** @typedef {import('./runner.mjs').Run} Run */

/**
 * @param {object} setup
 * @param {Run} setup.run
 * @param {string} setup.folder
 * @param {string} setup.logPath
 * @returns {Promise<boolean>} whether the prompts were regenerated
 */
export async function makePrompts({ run, folder, logPath }) {
  const hash = createHash('sha256');
  for (const path of SOURCES) hash.update(fs.readFileSync(join(folder, path)));
  const stamp = hash.digest('hex');
  const stampPath = join(folder, STAMP);
  if (fs.existsSync(stampPath) && fs.readFileSync(stampPath, 'utf8') === stamp) return false;
  fs.rmSync(join(folder, OUTPUT), { recursive: true, force: true });
  const { code } = await run(process.execPath, [PROGRAM, join(folder, OUTPUT)], { logPath });
  if (code !== 0)
    throw new SetupProblem(
      `The prompts could not be generated: fix the error at the end of the log and start again (log: ${logPath}).`,
    );
  fs.writeFileSync(stampPath, stamp);
  return true;
}
