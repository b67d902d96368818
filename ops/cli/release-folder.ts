import { fileURLToPath } from 'node:url';

/** The folder that contains `artefacts` and `docs`, seen from the bundled program or from this file in `dist`. Ends with a slash. */
export const RELEASE_FOLDER = fileURLToPath(
  new URL(import.meta.url.endsWith('/cli/release-folder.js') ? '../../..' : '../..', import.meta.url),
);
