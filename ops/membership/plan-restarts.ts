/** Decides which services must restart for changed files. Pure. */
import { MEMBERS_FILE } from '#cluster/pki/credentials.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import type { ServiceSpec } from '#firmware-config/services/service-spec.js';

/** The other services follow the pinned keys by themselves, or restart because their store password changes too. */
const RESTART_FOR_MEMBERS = ['admin', 'host'];

/**
 * A service restarts if its unit has changed, or a file that its commands name. Only rqlited and its guard name their
 * certificates; the other services load a renewed one, and a new data key, while they run. The panel restarts for a new CA.
 * @returns Unit names.
 */
export function planRestarts(services: readonly ServiceSpec[], changedPaths: readonly string[]): string[] {
  return services
    .filter(({ name, command, prepare }) => {
      const named = new Set([...command, ...prepare.flat()]);
      return changedPaths.some(
        (path) =>
          (named.has(path) && !path.endsWith('-data-key')) ||
          (path.endsWith('/ca.pem') && name === 'admin') ||
          path.endsWith(`/${unitName(name)}`) ||
          (path.endsWith(`/${MEMBERS_FILE}`) && RESTART_FOR_MEMBERS.includes(name)),
      );
    })
    .map(({ name }) => unitName(name));
}
