/** API contract for the versioned routing configuration. */
import Type, { type Static } from 'typebox';
import { RoutingConfigSchema } from '../../../firmware-config/schema/routing.js';
import { OPERATOR_ROLES } from '../../auth/model/roles.js';
import { DOCUMENT_BYTES_MAX, frozen, nullable, strict, type Endpoint } from '../../http/endpoint.js';
import { insteadOf, version, versionsOf, VersionView } from '../config-versions/api.js';

/** A routing configuration. Call control validates its content and reports the path and fix of each problem. */
const document = Type.Unsafe<object>({ type: 'object', description: 'Give a routing document.' });

const RoutingResponse = versionsOf(RoutingConfigSchema);
export type RoutingResponse = Static<typeof RoutingResponse>;

const RouteView = Type.Object({
  kind: Type.String({ description: 'queue, closed or unknown' }),
  departmentId: Type.Optional(Type.String()),
  priority: Type.Optional(Type.Number()),
  skills: Type.Optional(Type.Array(Type.String())),
  isEmergency: Type.Optional(Type.Boolean()),
  reason: Type.Object({
    key: Type.String(),
    ruleId: Type.Optional(Type.String()),
    values: Type.Record(Type.String(), Type.String()),
  }),
});
const move = { from: Type.String(), to: Type.String(), calls: Type.Integer() };
const emergenciesLost = Type.Array(Type.String(), {
  description: 'Calls that are emergencies now and would be none: to be looked at by a person.',
});

const DryRunView = frozen(
  Type.Object({
    version: Type.Integer(),
    by: Type.String(),
    startedWallMs: Type.Number(),
    state: Type.Enum(['running', 'done', 'failed']),
    share: Type.Number({ description: 'How much has been looked at, from 0 to 1.' }),
    problem: nullable(Type.String({ description: 'Of `failed`: why.' })),
    report: Type.Object({
      calls: Type.Integer(),
      same: Type.Integer(),
      changed: Type.Array(Type.Object({ callId: Type.String(), before: RouteView, after: RouteView }), {
        description: 'Examples, the latest first.',
      }),
      moves: Type.Array(Type.Object(move), { description: 'Most first.' }),
      emergenciesLost,
    }),
    triggers: Type.Object(
      {
        triggers: Type.Integer(),
        same: Type.Integer(),
        moves: Type.Array(Type.Object({ ...move, input: Type.String(), word: Type.String() })),
        emergenciesLost,
      },
      { description: 'Keys and words that moved calls.' },
    ),
  }),
);

export const ROUTING_API = {
  'GET /api/routing': {
    summary: 'The routing that is active, and all versions',
    access: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    response: RoutingResponse,
    isPassThrough: true,
  },
  'POST /api/routing/versions': {
    summary: 'Propose a routing document',
    access: OPERATOR_ROLES,
    bodyBytesMax: DOCUMENT_BYTES_MAX,
    body: Type.Object({ document }, strict),
    response: VersionView,
    isPassThrough: true,
  },
  'POST /api/routing/versions/:version/dry-run': {
    summary: 'Begin to look what a version would have changed for the calls of the last 30 days',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    response: DryRunView,
    isPassThrough: true,
  },
  'GET /api/routing/dry-run': {
    summary: 'How far the last dry run of this node is, and what it has found; null when there was none',
    access: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    response: Type.Object({ dryRun: nullable(DryRunView) }),
    isPassThrough: true,
  },
  'POST /api/routing/versions/:version/activate': {
    summary: 'Activate a version; refused when somebody else has activated another one meanwhile',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
  'POST /api/routing/roll-back': {
    summary: 'Back to the version before; refused when somebody else has activated another one meanwhile',
    access: OPERATOR_ROLES,
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
} as const satisfies Record<string, Endpoint>;
