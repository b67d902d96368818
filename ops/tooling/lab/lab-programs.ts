/** Locates the checkout and the lab's own programs, both from `dist` and from the lab's bundles (rolldown.config.mjs). */
import { fileURLToPath } from 'node:url';

/** Ends with a slash. */
export const CHECKOUT = fileURLToPath(
  new URL(import.meta.dirname.endsWith('/artefacts/lab') ? '../..' : '../../../..', import.meta.url),
);

/** The small programs run from `dist`, so that their tests need no bundles. */
export const LAB_PROGRAMS = {
  agents: `${CHECKOUT}artefacts/lab/agents-main.js`,
  his: `${CHECKOUT}artefacts/lab/his-main.js`,
  machine: `${CHECKOUT}artefacts/lab/machine-main.js`,
  seed: `${CHECKOUT}artefacts/lab/seed-main.js`,
  panelHub: `${CHECKOUT}dist/ops/tooling/lab/panel/panel-hub-main.js`,
  shuttle: `${CHECKOUT}dist/ops/tooling/lab/wan/shuttle-main.js`,
  userAgents: `${CHECKOUT}dist/ops/tooling/lab/ua-main.js`,
};
