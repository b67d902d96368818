/** A node's unpacked speech packs. The panel writes them, and the host service tests them and links the one in use. */
import { appendFile, chmod, mkdir, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { ifMissing, replaceFile, syncPath } from '#cluster/base/durable-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { hashFile } from '#cluster/base/sha256.js';
import { writeSetting } from '#firmware-config/load/recogniser-setting.js';
import { packFiles } from '#firmware-config/paths/speech-files.js';
import { readReleaseKeys } from '../release/signature.js';
import { speechSetupErrors } from './errors.js';
import { requireSpace } from './model-folder.js';
import {
  isPackSigned,
  openPackFile,
  PACK_BYTES_MAX,
  readChunk,
  type EntryReader,
  type Pack,
  type PackEntry,
  type PackFile,
} from './pack-file.js';

export interface PackPaths {
  readonly folder: string;
  /** The pack that came with the machine's image, if it exists. Root has put it there, so it needs no signature. */
  readonly bundled: string;
  /** The folders of the release keys. */
  readonly config: string;
  readonly wardline: string;
}

export interface OfferedPack extends PackFile {
  readonly origin: 'uploaded' | 'bundled';
}

async function sizeOf(path: string): Promise<number> {
  return (await stat(path).catch(ifMissing))?.size ?? 0;
}

function refuseAs(code: keyof typeof speechSetupErrors): (error: unknown) => never {
  return (error) => {
    throw speechSetupErrors[code]({ problem: describeErrorChain(error) });
  };
}

export class PackFolder {
  readonly #paths: PackPaths;
  readonly #upload: string;

  constructor(paths: PackPaths) {
    this.#paths = paths;
    this.#upload = `${paths.folder}/upload`;
  }

  /** Offset 0 starts again. @throws Error with the reason. */
  async appendUpload(offset: number, chunk: Buffer): Promise<void> {
    if (offset === 0) await this.removeUpload();
    const size = await sizeOf(this.#upload);
    if (offset !== size) throw new Error(`"offset" must be ${String(size)}`);
    if (size > PACK_BYTES_MAX)
      throw speechSetupErrors.SPEECH_PACK_UNSUPPORTED({ problem: 'it is larger than 4 GB' });
    await requireSpace(this.#paths.folder, chunk.length).catch(refuseAs('SPEECH_PACK_NO_SPACE'));
    await appendFile(this.#upload, chunk);
  }

  /** The only way to an upload, so that nothing is unpacked from one without a signature. @throws Error with the reason. */
  async openUpload(): Promise<PackFile> {
    const file = await openPackFile(this.#upload);
    if (!(await this.isSigned(file.pack))) throw speechSetupErrors.SPEECH_PACK_UNSIGNED();
    return file;
  }

  async isSigned(pack: Pack): Promise<boolean> {
    return isPackSigned(pack, await readReleaseKeys(this.#paths));
  }

  removeUpload(): Promise<void> {
    return rm(this.#upload, { force: true });
  }

  /** Lists the complete pack files on this machine. */
  async listOffers(): Promise<readonly OfferedPack[]> {
    const open = (origin: OfferedPack['origin'], opening: Promise<PackFile>): Promise<OfferedPack[]> =>
      opening.then(
        (file) => [{ ...file, origin }],
        () => [],
      );
    return [
      ...(await open('uploaded', this.openUpload())),
      ...(await open('bundled', openPackFile(this.#paths.bundled))),
    ];
  }

  read(id: string, path: string, offset: number): Promise<Buffer> {
    return readChunk(this.#pathOf(id, path), offset);
  }

  /** Lists the files that are missing or damaged. */
  async listMissing({ id, files }: Pack): Promise<readonly PackEntry[]> {
    const missing = [];
    for (const entry of files)
      if ((await hashFile(this.#pathOf(id, entry.path)).catch(() => '')) !== entry.sha256)
        missing.push(entry);
    return missing;
  }

  /**
   * Copies a file, continuing an interrupted copy, because the link to the DR site may be slow.
   * @returns False if the source cannot supply it intact.
   * @throws If this node cannot store it.
   */
  async copy({ id }: Pack, entry: PackEntry, read: EntryReader): Promise<boolean> {
    const path = this.#pathOf(id, entry.path);
    const partial = `${path}~`;
    await mkdir(dirname(path), { recursive: true });
    for (const folder of [dirname(path), dirname(dirname(path))]) await chmod(folder, 0o755);
    let offset = await sizeOf(partial);
    await requireSpace(dirname(path), entry.bytes - offset).catch(refuseAs('SPEECH_PACK_NO_SPACE'));
    while (offset < entry.bytes) {
      const chunk = await read(entry, offset).catch(() => undefined);
      if (chunk === undefined || chunk.length === 0) return false;
      await appendFile(partial, chunk);
      offset += chunk.length;
    }
    if ((await hashFile(partial)) !== entry.sha256) {
      await rm(partial);
      return false;
    }
    await chmod(partial, 0o644);
    await syncPath(partial);
    await rename(partial, path);
    await syncPath(dirname(path));
    return true;
  }

  /** Writes the settings of the recogniser and the encoder. */
  async writeSettings({ id, models, files }: Pack): Promise<void> {
    const { folder } = this.#paths;
    const { recogniser, encoder } = packFiles(folder, id);
    const checksumsOf = (part: string): Record<string, string> =>
      Object.fromEntries(
        files
          .filter(({ path }) => dirname(path) === part)
          .map(({ path, sha256 }) => [basename(path), sha256]),
      );
    const checksums = checksumsOf('recogniser');
    await writeSetting(recogniser, {
      engine: 'local',
      kind: 'decoder.onnx' in checksums ? 'whisper' : 'senseVoice',
      name: models[0]?.name ?? '',
      folder: this.#pathOf(id, 'recogniser'),
      checksums,
    });
    // The path is relative, and must also hold from the link in the neighbouring folder.
    const setting = { folder: `../${basename(folder)}/${id}/encoder`, checksums: checksumsOf('encoder') };
    await replaceFile(encoder, JSON.stringify(setting), { mode: 0o644 });
  }

  async keepOnly(ids: readonly (string | null | undefined)[]): Promise<void> {
    const { folder } = this.#paths;
    for (const name of await readdir(folder)) {
      const id = /^[\da-f]{64}/.exec(name)?.[0];
      if (id !== undefined && !ids.includes(id)) await rm(`${folder}/${name}`, { recursive: true });
    }
  }

  #pathOf(id: string, path: string): string {
    return `${this.#paths.folder}/${id}/${path}`;
  }
}
