/** The files of the setup service. Only root can read them, and the end of the setup deletes them. */
import { chmod, mkdir } from 'node:fs/promises';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';

const folder = dataPath(DEFAULTS.paths, 'setup');

export const SETUP_FILES = {
  folder,
  /** The wizard's code and certificate. */
  access: `${folder}/access.json`,
  /** Written by the installer or by cloud-init. */
  answers: `${folder}/answers.json`,
  progress: `${folder}/progress.json`,
  /** The site's release, while a joining machine downloads and installs it. */
  package: `${folder}/package.deb`,
  /** The CA and the data key of an earlier site. */
  recovered: `${folder}/recovered.json`,
  socket: '/run/wardline-setup/setup.sock',
};

export async function ensureSetupFolder(): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await chmod(folder, 0o700);
  // The services must be able to pass through the folder above it.
  await chmod(DEFAULTS.paths.data, 0o755);
}
