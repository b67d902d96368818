/** API contract for the versioned routing configuration. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict } from '#appliance/business/base/schemas.js';
import { RoutingConfigSchema } from '#cluster/schema/routing.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { CONFIG_BYTES_MAX, type Endpoint } from '#web-admin/http/endpoint.js';
import { insteadOf, version, versionsOf, VersionView } from '../../platform/config-versions/api.js';
import { hints } from './messages.js';

/** A routing configuration. Call control validates its content and reports the path and fix of each problem. */
const config = Type.Unsafe<object>({ type: 'object', description: hints.routingConfig.en });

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
  description: 'Emergency calls that would lose their priority; review them before activating.',
});

const DryRunView = frozen(
  Type.Object({
    version: Type.Integer(),
    by: Type.String(),
    startedWallMs: Type.Number(),
    state: Type.Enum(['running', 'done', 'failed']),
    share: Type.Number({ description: 'Progress, from 0 to 1.' }),
    problem: nullable(Type.String({ description: 'Reason for the failure if the state is `failed`.' })),
    report: Type.Object({
      calls: Type.Integer(),
      same: Type.Integer(),
      changed: Type.Array(Type.Object({ callId: Type.String(), before: RouteView, after: RouteView }), {
        description: 'Sample of changed calls, newest first.',
      }),
      moves: Type.Array(Type.Object(move), { description: 'Sorted by count, highest first.' }),
      emergenciesLost,
    }),
    triggers: Type.Object(
      {
        triggers: Type.Integer(),
        same: Type.Integer(),
        moves: Type.Array(Type.Object({ ...move, input: Type.String(), word: Type.String() })),
        emergenciesLost,
      },
      { description: 'DTMF digits and keywords that rerouted calls.' },
    ),
  }),
);
export type DryRunView = Static<typeof DryRunView>;

export const ROUTING_API = {
  'GET /api/routing': {
    summary: 'Get the active routing config and its version history',
    access: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    response: RoutingResponse,
    isPassThrough: true,
  },
  'GET /api/routing/premium-numbers': {
    summary:
      'List examples of the IP-call prefixes and premium-rate services that a catch-all rule lets seats dial',
    access: OPERATOR_ROLES,
    response: Type.Object({ numbers: Type.Array(Type.String()) }),
  },
  'POST /api/routing/versions': {
    summary: 'Propose a routing config',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object({ config }, strict),
    response: VersionView,
    isPassThrough: true,
  },
  'POST /api/routing/versions/:version/dry-run': {
    summary: 'Start a dry run of a version against the calls of the last 30 days',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    response: DryRunView,
    isPassThrough: true,
  },
  'GET /api/routing/dry-run': {
    summary: "Get the progress and result of this node's last dry run; null if there was none",
    access: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    response: Type.Object({ dryRun: nullable(DryRunView) }),
    isPassThrough: true,
  },
  'POST /api/routing/versions/:version/activate': {
    summary: 'Activate a version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
  'POST /api/routing/roll-back': {
    summary:
      'Roll back to the previous version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof ROUTING_API> {}
}
