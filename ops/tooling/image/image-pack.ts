/** Decides which speech pack goes into the images. */
import { createHash, type KeyObject } from 'node:crypto';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { InstallOptions } from '../../speech/install-recogniser.js';
import { describePack, openPackFile, signPackFile, type Pack } from '../../speech/pack-file.js';
import { buildPack } from '../../triage/build-pack.js';
import { imageErrors } from './errors.js';

export interface ImagePack {
  readonly file?: string;
  /** The last lines of the build's output. */
  readonly summary: string;
}

async function verify(file: string): Promise<Pack> {
  const { pack, read } = await openPackFile(file);
  for (const entry of pack.files) {
    const hash = createHash('sha256');
    for (let offset = 0; offset < entry.bytes;) {
      const chunk = await read(entry, offset);
      if (chunk.length === 0) break;
      hash.update(chunk);
      offset += chunk.length;
    }
    if (hash.digest('hex') !== entry.sha256) throw new Error(`${entry.path} is damaged`);
  }
  return pack;
}

function without(reason: string): ImagePack {
  return {
    summary:
      `NO SPEECH PACK in these images: ${reason}\n` +
      'A site installed from them hears no spoken emergency until a pack is uploaded in its panel.\n' +
      'To include one, use --speech-pack FILE or a mirror in HF_ENDPOINT (docs/administrator/speech.md).',
  };
}

/**
 * @param given A pack file, or `none`. Without it a pack is made from the hub, and a failure does not stop the build.
 * @param signingKey Signs a pack that is made here, so that it can also be uploaded.
 * @throws IMAGE_BAD_OPTION
 */
export async function obtainImagePack(
  given: string | undefined,
  options: Omit<InstallOptions, 'settingFile'>,
  signingKey?: KeyObject,
): Promise<ImagePack> {
  if (given === 'none') return without('it was left out on request');
  const file = given ?? `${options.wardline}/artefacts/image/speech.pack`;
  try {
    const pack = await (given === undefined ? buildPack(file, {}, options) : verify(file));
    if (given === undefined && signingKey !== undefined) await signPackFile(file, signingKey);
    return { file, summary: `speech pack included: ${describePack(pack)}, from ${file}` };
  } catch (error) {
    const problem = describeErrorChain(error);
    if (given !== undefined) throw imageErrors.IMAGE_BAD_OPTION({ option: '--speech-pack', problem });
    return without(problem);
  }
}
