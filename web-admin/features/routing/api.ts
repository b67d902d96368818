/** The rules by which calls are routed, in versions. */
import Type, { type Static } from 'typebox';
import { RoutingDocumentSchema } from '../../../firmware-config/schema/routing.js';
import { RUNS_SITE } from '../../auth/model/roles.js';
import { DOCUMENT_BYTES_MAX, frozen, nullable, strict, type Endpoint } from '../../http/endpoint.js';
import { insteadOf, version, versionsOf, VersionView } from '../config-versions/api.js';

/** A document and who brings it; the check of its content, with path and fix, is call control's. */
const document = Type.Unsafe<object>({ type: 'object', description: 'Give a routing document.' });

const RoutingAnswer = versionsOf(RoutingDocumentSchema);
export type RoutingAnswer = Static<typeof RoutingAnswer>;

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
    access: [...RUNS_SITE, 'supervisor', 'auditor'],
    response: RoutingAnswer,
    isPassedOn: true,
  },
  'POST /api/routing/versions': {
    summary: 'Propose a routing document',
    access: RUNS_SITE,
    bodyBytesMax: DOCUMENT_BYTES_MAX,
    body: Type.Object({ document }, strict),
    response: VersionView,
    isPassedOn: true,
  },
  'POST /api/routing/versions/:version/dry-run': {
    summary: 'Begin to look what a version would have changed for the calls of the last 30 days',
    access: RUNS_SITE,
    params: Type.Object({ version }, strict),
    response: DryRunView,
    isPassedOn: true,
  },
  'GET /api/routing/dry-run': {
    summary: 'How far the last dry run of this node is, and what it has found; null when there was none',
    access: [...RUNS_SITE, 'supervisor', 'auditor'],
    response: Type.Object({ dryRun: nullable(DryRunView) }),
    isPassedOn: true,
  },
  'POST /api/routing/versions/:version/activate': {
    summary: 'Activate a version; refused when somebody else has activated another one meanwhile',
    access: RUNS_SITE,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassedOn: true,
  },
  'POST /api/routing/roll-back': {
    summary: 'Back to the version before; refused when somebody else has activated another one meanwhile',
    access: RUNS_SITE,
    query: insteadOf,
    response: VersionView,
    isPassedOn: true,
  },
} as const satisfies Record<string, Endpoint>;
