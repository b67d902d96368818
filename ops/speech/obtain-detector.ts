/** Obtains Silero VAD, the voice detector (MIT), from its makers' Python package. Nothing in the package is run. */
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import { sha256Of } from '#cluster/base/sha256.js';
import { DETECTOR_FILE } from '#firmware-config/load/recogniser-setting.js';
import { speechSetupErrors } from './errors.js';

const REQUIREMENT = 'silero-vad==6.3';
const MEMBER = 'silero_vad/data/silero_vad.onnx';
const MEMBER_SHA256 = 'f6f4407b41e05e277e7f5cfd9b9ae957b1dfe763c6076a934734c0b448e09b31';
const DOWNLOAD_DEADLINE_MS = 300_000;

/** Looks for the model itself, as in an installed model's folder, and then for the package. */
async function findIn(folder: string): Promise<Uint8Array | undefined> {
  const names = await readdir(folder);
  if (names.includes(DETECTOR_FILE)) return readFile(join(folder, DETECTOR_FILE));
  const wheel = names.find((name) => /^silero_vad-.*\.whl$/.test(name));
  if (wheel === undefined) return undefined;
  return unzipSync(await readFile(join(folder, wheel)), { filter: ({ name }) => name === MEMBER })[MEMBER];
}

/** pip knows the mirror and the proxy of the computer that it runs on. */
async function download(target: string): Promise<Uint8Array | undefined> {
  const folder = await mkdtemp(join(target, 'detector-'));
  const args = ['-m', 'pip', 'download', '--no-deps', '--only-binary=:all:', `--dest=${folder}`, REQUIREMENT];
  try {
    await promisify(execFile)('python3', args, { timeout: DOWNLOAD_DEADLINE_MS });
    return await findIn(folder);
  } catch (error) {
    const problem = String(error).trim().split('\n').at(-1);
    throw speechSetupErrors.SPEECH_NO_DETECTOR({ requirement: REQUIREMENT, problem });
  } finally {
    await rm(folder, { recursive: true });
  }
}

/**
 * Writes the detector into a model's new folder.
 * @param source The folder that the model comes from. The package is downloaded only if it is not there.
 * @throws SPEECH_NO_DETECTOR
 */
export async function obtainDetector(
  source: string,
  target: string,
  print: (line: string) => void,
): Promise<void> {
  let model = await findIn(source);
  if (model === undefined) {
    print(`downloading the voice detector, ${REQUIREMENT}, with pip`);
    model = await download(target);
  }
  if (model === undefined || sha256Of(model) !== MEMBER_SHA256) {
    const problem = 'the file is damaged, or belongs to another version';
    throw speechSetupErrors.SPEECH_NO_DETECTOR({ requirement: REQUIREMENT, problem });
  }
  await writeFile(join(target, DETECTOR_FILE), model);
}
