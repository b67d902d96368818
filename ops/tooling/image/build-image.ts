/** Runs the scripts of firmware-config/image/build, which turn Wardline's package into the images. */
import type { KeyObject } from 'node:crypto';
import { copyFile, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { hashFile } from '#cluster/base/sha256.js';
import { openPackFile } from '../../speech/pack-file.js';
import { DEBIAN_DEPENDENCIES } from '../package/dependencies.js';
import { writeChecksums } from './checksums.js';
import { PACKAGE_FORMAT, parseDebianPackages, renderImageSbom, type DebianPackage } from './image-sbom.js';
import { IMAGE_PACKAGES, IMAGE_RELEASE } from './packages.js';
import { CACHE, ensureStage } from './stage-cache.js';

export const IMAGE_KINDS = ['iso', 'qcow2', 'bundle'] as const;
export type ImageKind = (typeof IMAGE_KINDS)[number];

export interface ImageOptions {
  /** The root of the repository. */
  readonly project: string;
  /** The path of Wardline's Debian package. */
  readonly packageFile: string;
  /** The path of the speech pack, if the images get one. */
  readonly speechPack?: string | undefined;
  /** The release key, which signs SHA256SUMS. */
  readonly signingKey?: KeyObject | undefined;
  readonly clock: Clock;
  /** Shows a line of progress. */
  readonly report: (line: string) => void;
}

const DOWNLOADS = `${CACHE}/debs`;
const STEP_DEADLINE_MS = 3_600_000;
/** Hashes the names, modes, link targets and contents of files. */
const HASH_FILES =
  'cd "$0" && tar --sort=name --mtime=@0 --owner=0 --group=0 --mode=go=u -c "$@" | sha256sum';

export class ImageBuilder {
  readonly #options: ImageOptions;
  readonly #definition: string;

  constructor(options: ImageOptions) {
    this.#options = options;
    this.#definition = `${options.project}/firmware-config/image`;
  }

  /**
   * Returns the folder with the root file system. It is shared, so do not change it.
   * @throws COMMAND_FAILED
   */
  async ensureRoot(): Promise<string> {
    const { packageFile, speechPack = '', clock } = this.#options;
    const packages = [...DEBIAN_DEPENDENCIES, ...IMAGE_PACKAGES].join(',');
    // The date is an input, so that an image never lacks more than a day of Debian's security updates.
    const today = new Date(clock.wallMs()).toISOString().slice(0, 10);
    const baseInputs = [
      IMAGE_RELEASE,
      packages,
      today,
      await this.#hashDefinition('build/base.sh', 'dracut.conf', 'live-tmpfiles.conf', 'tang'),
    ];
    const base = await ensureStage('base', baseInputs, clock, (target) =>
      this.#runScript('base', target, IMAGE_RELEASE, packages, DOWNLOADS),
    );
    const rootInputs = [
      base,
      await hashFile(packageFile),
      speechPack === '' ? '' : await hashFile(speechPack),
      await this.#hashDefinition('build/root.sh', 'root'),
    ];
    return ensureStage('root', rootInputs, clock, (target) =>
      this.#runScript('root', target, base, packageFile, speechPack),
    );
  }

  /**
   * Writes the images, their bill of materials and SHA256SUMS to a folder.
   * @returns The path of each image, in the order of `kinds`.
   * @throws COMMAND_FAILED
   */
  async build(kinds: readonly ImageKind[], folder: string): Promise<string[]> {
    const root = await this.ensureRoot();
    const name = `wardline-${(await this.#run('dpkg-deb', '--field', this.#options.packageFile, 'Version')).trim()}`;
    await mkdir(folder, { recursive: true });
    const sbom = `${folder}/${name}.cdx.json`;
    await this.#writeSbom(sbom, root, await this.#listPackages(root));
    // A later release needs this file to find the security updates that the image lacks.
    const status = `${folder}/${name}.dpkg-status`;
    await copyFile(`${root}/var/lib/dpkg/status`, status);
    const images: string[] = [];
    for (const kind of kinds) {
      const image = `${folder}/${name}${kind === 'bundle' ? '-offline.tar' : `.${kind}`}`;
      // An interrupted build must not leave a file that looks finished.
      const partial = `${folder}/${kind}.partial`;
      if (kind === 'iso') await this.#buildIso(partial, root, sbom);
      else if (kind === 'qcow2') await this.#runScript('qcow2', partial, root);
      else await this.#buildBundle(partial, root, `${name}-offline`);
      await rename(partial, image);
      images.push(image);
    }
    await writeChecksums(folder, [...images, sbom, status], this.#options.signingKey);
    return images;
  }

  async #buildIso(target: string, root: string, sbom: string): Promise<void> {
    const { project, clock } = this.#options;
    const inputs = [root, await this.#hashDefinition('build/squashfs.sh')];
    const squashfs = await ensureStage('squashfs', inputs, clock, (file) =>
      this.#runScript('squashfs', file, root),
    );
    await this.#runScript('iso', target, root, squashfs, `${project}/artefacts/installer/installer.js`, sbom);
  }

  async #buildBundle(target: string, root: string, name: string): Promise<void> {
    const query = [
      'apt-cache',
      '-o',
      'Dir::Cache=',
      'depends',
      '--recurse',
      '--installed',
      '--important',
      'wardline',
    ];
    const needed = new Set((await this.#run('chroot', root, ...query)).split('\n'));
    const packages = (await this.#listPackages(root)).filter((debian) => needed.has(debian.name));
    const files = packages.map(
      (debian) =>
        `${DOWNLOADS}/${debian.name}_${debian.version.replace(':', '%3a')}_${debian.architecture}.deb`,
    );
    const sbom = `${target}.cdx.json`;
    await this.#writeSbom(sbom, root, packages);
    const { packageFile, speechPack = '' } = this.#options;
    await this.#runScript('bundle', target, name, sbom, speechPack, packageFile, ...files);
    await rm(sbom);
  }

  async #listPackages(root: string): Promise<DebianPackage[]> {
    return parseDebianPackages(await this.#run('dpkg-query', `--root=${root}`, '-W', '-f', PACKAGE_FORMAT));
  }

  async #writeSbom(path: string, root: string, packages: readonly DebianPackage[]): Promise<void> {
    const { speechPack } = this.#options;
    const models = speechPack === undefined ? [] : (await openPackFile(speechPack)).pack.models;
    await writeFile(
      path,
      renderImageSbom(await readFile(`${root}/usr/lib/wardline/sbom.cdx.json`, 'utf8'), packages, models),
    );
  }

  #hashDefinition(...paths: string[]): Promise<string> {
    return this.#run('sh', '-c', HASH_FILES, this.#definition, ...paths);
  }

  async #runScript(name: string, ...args: string[]): Promise<void> {
    const { clock, report } = this.#options;
    const startMs = clock.monotonicMs();
    await this.#run(`${this.#definition}/build/${name}.sh`, ...args);
    report(`${((clock.monotonicMs() - startMs) / 1000).toFixed(1).padStart(6)} s  image: ${name}`);
  }

  #run(...command: [string, ...string[]]): Promise<string> {
    return runCommand(command, { clock: this.#options.clock, deadlineMs: STEP_DEADLINE_MS });
  }
}
