/** Previews and applies the starting configuration, on a site that lacks a part of it. */
import { isDeepStrictEqual } from 'node:util';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import {
  CONCERNS,
  readConcerns,
  STARTING_MENU_ID,
  suggestConcerns,
} from '#cluster/rules/flows/model/starting-menu.js';
import { configHints } from '#cluster/schema/hints.js';
import {
  findMainNumber,
  planStartingFlows,
  planStartingKeys,
  planStartingQueues,
  planStartingRouting,
} from '#firmware-config/defaults/starting-config.js';
import type { Session } from '#web-admin/auth/identity.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { audited } from '../../platform/config-versions/commands.js';
import type { Parts } from './feature.js';
import { readRouting } from './model/edit-routing.js';
import type { StartingPreview, StartingRequest } from './schemas.js';

export async function previewStartingConfig({ commands }: Parts): Promise<StartingPreview> {
  const { version, config } = await commands.ask('calls', 'routing');
  const routing = readRouting(config) ?? config;
  const main = findMainNumber(routing);
  const isMenuUsed = routing.numbers.some(({ flowId }) => flowId === STARTING_MENU_ID);
  const flows = isMenuUsed ? (await commands.ask('calls', 'flows')).config.flows : [];
  const menu = flows.find(({ id }) => id === STARTING_MENU_ID);
  const suggested = suggestConcerns(routing.departments);
  const assigned = menu === undefined ? {} : readConcerns(menu);
  const { added, moved } = planStartingKeys(routing, false);
  return {
    version,
    lacksKeys: added.length + moved.length > 0,
    hasNewDepartment: CONCERNS.some(
      ({ id }) => id in suggested && !(id in assigned) && menu?.steps.some((step) => step.id === id) === true,
    ),
    addedKeys: added.map(({ action }) => action.kind),
    movedKeys: planStartingKeys(routing, true).moved.map(({ from, to }) => ({ from, to: to ?? null })),
    menuNumber: main?.flowId === undefined ? (main?.number ?? null) : null,
    isMenuUsed,
    departments: { ...suggested, ...assigned },
  };
}

/**
 * Activates the routing last. Callers notice nothing before that, so an attempt that was interrupted can be repeated.
 * @throws PANEL_CONFLICT if the routing has changed since the preview.
 */
export async function applyStartingConfig(
  parts: Parts,
  session: Session,
  request: StartingRequest,
): Promise<void> {
  const { commands } = parts;
  const by = session.account.name;
  const [routing, flows, settings] = await Promise.all([
    commands.ask('calls', 'routing'),
    commands.ask('calls', 'flows'),
    commands.ask('calls', 'settings'),
  ]);
  if (routing.version !== request.version) throw requestErrors.PANEL_CONFLICT({ what: 'the active version' });
  for (const [concern, id] of Object.entries(request.departments))
    if (routing.config.departments.every((department) => department.id !== id))
      throw badField(
        `departments.${concern}`,
        'there is no such department',
        configHints.unknownDepartment.en,
      );
  const addsCallback = planStartingKeys(routing.config, false).added.some(
    ({ action }) => action.kind === 'callback',
  );
  const { queues } = settings.config;
  const changes = [
    [
      'Settings',
      settings,
      { ...settings.config, queues: addsCallback ? planStartingQueues(queues, routing.config) : queues },
    ],
    ['Flows', flows, planStartingFlows(flows.config, request.departments)],
    ['Routing', routing, planStartingRouting(routing.config, request)],
  ] as const;
  for (const [kind, active, config] of changes) {
    if (isDeepStrictEqual(config, active.config)) continue;
    const { version } = await commands.ask('calls', `propose${kind}`, { config, by });
    const activation = withWeakeningApproval(parts, session.account, (approved) =>
      commands.ask('calls', `activate${kind}`, { version, by, insteadOf: active.version, approved }),
    );
    await audited(parts, session, `${kind.toLowerCase()}Activated`, activation);
  }
}
