/** Stands in for `wardline apply` on a managed lab machine. It covers the pki folder and the site's settings, but for SNMP. */
import { RealClock } from '#cluster/base/clock.js';
import { findFileText } from '#cluster/base/durable-file.js';
import { runCommand } from '#cluster/base/run-command.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { renderPkiFolder, replaceRendered } from '../../../membership/apply.js';
import { applySettings } from '../../../membership/apply-settings.js';
import { planRestarts } from '../../../membership/plan-restarts.js';
import { readSettings } from '../../../membership/settings-files.js';
import {
  keysFile,
  outcomeFile,
  stateFile,
  type HostKeys,
  type SiteState,
} from '../../../membership/state-files.js';
import { SETTING_KINDS } from '../../../settings/kinds.js';

export interface LabMember {
  readonly state: SiteState;
  readonly keys: HostKeys;
}

/** @param restart Gets the names of the services whose files have changed. */
export async function applyInLab(
  node: NodeConfig,
  nowWallMs: number,
  restart?: (services: readonly string[]) => Promise<void>,
): Promise<void> {
  const state = await stateFile(node).get();
  const changed: string[] = [];
  for (const file of await renderPkiFolder(state, node, nowWallMs)) {
    if ((await findFileText(file.path)) === file.content) continue;
    await replaceRendered(file);
    changed.push(file.path);
  }
  const services = planServices(state.site, node);
  const units = planRestarts(services, changed);
  await restart?.(services.map(({ name }) => name).filter((name) => units.includes(unitName(name))));
  await outcomeFile(node).write({ revision: state.revision });
  // The agent's unit would be written outside the machine.
  const kinds = new Map([...SETTING_KINDS].filter(([name]) => name !== 'snmp'));
  await applySettings(await readSettings(node), kinds, node, async (program, ...args) => {
    if (program === 'chgrp') return runCommand([program, ...args], { clock: new RealClock() });
    const service = services.find(({ name }) => unitName(name) === args.at(-1));
    if (service !== undefined && ['restart', 'kill'].includes(args[0] ?? '')) await restart?.([service.name]);
    return '';
  });
}

/** Makes a new disk a member, and renders the pki folder, which does not survive a power cut in the lab. */
export async function bootMember(
  node: NodeConfig,
  { state, keys }: LabMember,
  nowWallMs: number,
): Promise<void> {
  if ((await stateFile(node).find()) === undefined) {
    await keysFile(node).write(keys);
    await stateFile(node).write(state);
  }
  await applyInLab(node, nowWallMs);
}
