/** Routes for the surge plan. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { editedSettings, nullable, SavedVersion, strict } from '#appliance/business/base/schemas.js';
import { readSurgePlan, readSurgeStatus, saveSurgePlan } from '#appliance/business/channels/surge/index.js';
import type { SurgeStatus } from '#appliance/business/channels/surge/schemas.js';
import { maskNumber } from '#cluster/base/masks.js';
import { badField } from '#cluster/base/request-errors.js';
import { count } from '#cluster/schema/fields.js';
import { configHints } from '#cluster/schema/hints.js';
import { SurgePlanSchema, type SurgePlan } from '#cluster/schema/surge.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import { CONFIG_BYTES_MAX } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { SURGE_MANAGERS } from './model/roles.js';

const LOAD = {
  waitSeconds: Type.Integer({
    description: 'The longest predicted wait of a department with enough callers.',
  }),
  trunkPercent: Type.Integer(),
};

const Status = Type.Object({
  load: nullable(Type.Object(LOAD)),
  surges: Type.Array(
    Type.Object({
      ...LOAD,
      id: Type.String(),
      cause: Type.Enum(['wait', 'trunks', 'manual']),
      startedWallMs: Type.Number(),
      untilWallMs: Type.Number(),
      endedWallMs: nullable(Type.Number()),
      startedBy: nullable(Type.String()),
      endedBy: nullable(Type.String()),
    }),
    { description: 'The last 20 runs, newest first.' },
  ),
  agents: Type.Array(
    Type.Object({
      name: Type.String(),
      sms: nullable(Type.String()),
      call: nullable(Type.String()),
      isComing: nullable(Type.Boolean()),
    }),
  ),
});

/** Any number can be listed as a reserve agent's. Returns undefined unless a number would get a message that is new to it. */
function describeNewMessage({ dataKey }: Parts, saved: SurgePlan, next: SurgePlan): string | undefined {
  const known = saved.message === next.message ? saved.agents.map(({ number }) => number) : [];
  const added = next.agents.map(({ number }) => number).filter((number) => !known.includes(number));
  if (added.length === 0) return undefined;
  // The keyed hash binds the approval to the whole numbers.
  return `“${next.message}” → ${added.map(maskNumber).join(', ')} #${dataKey.hashes(added.join())[0] ?? ''}`;
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/surge': route({
    summary: "Get the load, the runs of the surge plan, and the reserve agents' answers",
    access: SURGE_MANAGERS,
    priority: 'essential',
    response: Type.Unsafe<SurgeStatus>(Status),
    handle: ({ context }) => readSurgeStatus(context),
  }),
  'GET /api/surge/plan': route({
    summary: "Get the surge plan; only operators get the reserve agents' numbers unmasked",
    access: SURGE_MANAGERS,
    response: Type.Object({ version: Type.Integer(), plan: SurgePlanSchema }),
    async handle({ context, account }) {
      const { version, settings: plan } = await readSurgePlan(context);
      if (OPERATOR_ROLES.some((role) => account.roles.includes(role))) return { version, plan };
      const agents = plan.agents.map((agent) => ({ ...agent, number: maskNumber(agent.number) }));
      return { version, plan: { ...plan, agents } };
    },
  }),
  'POST /api/surge/plan': route({
    summary: 'Replace the surge plan',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(SurgePlanSchema),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...plan }, audit }) {
      const backups = context.directory().trunks.filter(({ backupFor }) => backupFor !== undefined);
      if (!plan.trunkIds.every((trunkId) => backups.some(({ id }) => id === trunkId))) {
        const [problem, fix] = ['a trunk is not a backup', configHints.backupTrunks.en];
        throw badField('trunkIds', problem, fix);
      }
      const next = describeNewMessage(parts, (await readSurgePlan(context)).settings, plan);
      const saved = await withWordingApproval(parts, account, { saved: undefined, next }, () =>
        saveSurgePlan(context, { settings: plan, version, by: account.name }),
      );
      audit('surgePlanSaved', saved, { state: plan.isAutomatic ? 'enabled' : 'disabled' });
      return { version: saved };
    },
  }),
  'POST /api/surge/start': route({
    summary: 'Start or extend the surge plan; after these minutes it ends as soon as the load is low',
    access: SURGE_MANAGERS,
    priority: 'essential',
    body: Type.Object({ minutes: count(1, 1440) }, strict),
    async handle({ context, account, body: { minutes }, audit }) {
      await context.business('startSurge', { minutes, by: account.name });
      audit('surgeStarted', '', { surgeMinutes: String(minutes) });
    },
  }),
  'POST /api/surge/end': route({
    summary: 'End the surge plan, and keep it from starting by itself for 30 minutes',
    access: SURGE_MANAGERS,
    priority: 'essential',
    async handle({ context, account, audit }) {
      await context.business('endSurge', { by: account.name });
      audit('surgeEnded');
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
