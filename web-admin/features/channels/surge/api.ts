/** API contract for surge handling. */
import Type from 'typebox';
import { editedSettings, nullable, strict } from '#appliance/business/base/schemas.js';
import { count } from '#cluster/schema/fields.js';
import { SurgePlanSchema } from '#cluster/schema/surge.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import type { SurgeStatus } from '#appliance/business/channels/surge/schemas.js';
import { CONFIG_BYTES_MAX, Done, type Endpoint } from '#web-admin/http/endpoint.js';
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

export const SURGE_API = {
  'GET /api/surge': {
    summary: "Get the load, the runs of the surge plan, and the reserve agents' answers",
    access: SURGE_MANAGERS,
    priority: 'essential',
    response: Type.Unsafe<SurgeStatus>(Status),
  },
  'GET /api/surge/plan': {
    summary: "Get the surge plan; only operators get the reserve agents' numbers unmasked",
    access: SURGE_MANAGERS,
    response: Type.Object({ version: Type.Integer(), plan: SurgePlanSchema }),
  },
  'POST /api/surge/plan': {
    summary: 'Replace the surge plan',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(SurgePlanSchema),
    response: Done,
  },
  'POST /api/surge/start': {
    summary: 'Start or extend the surge plan; after these minutes it ends as soon as the load is low',
    access: SURGE_MANAGERS,
    priority: 'essential',
    body: Type.Object({ minutes: count(1, 1440) }, strict),
    response: Done,
  },
  'POST /api/surge/end': {
    summary: 'End the surge plan, and keep it from starting by itself for 30 minutes',
    access: SURGE_MANAGERS,
    priority: 'essential',
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SURGE_API> {}
}
