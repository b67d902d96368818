/** API contract for drills. Their progress, history and reports are in features/operations. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { PERIODS } from './model/drill-schedule.js';
import { hints } from './messages.js';

const Schedule = Type.Object(
  {
    every: Type.Enum([...PERIODS], { description: hints.schedule.en }),
    day: Type.Integer({
      minimum: 1,
      maximum: 28,
      description: hints.scheduleDay.en,
    }),
    time: Type.String({ pattern: '^([01]\\d|2[0-3]):[0-5]\\d$', description: requestHints.scheduleTime.en }),
  },
  strict,
);

const DrillView = frozen(
  Type.Object({
    kind: Type.String(),
    choices: Type.Array(Type.Object({ node: Type.Optional(Type.String()) }), {
      description: 'The parameters with which the drill can be started.',
    }),
    needsApproval: Type.Boolean({
      description: 'It is started by an approval of the same kind, with the node as subject.',
    }),
    schedule: nullable(Schedule),
    isPostponed: Type.Boolean({
      description: 'An earlier start is skipped, because the site is less than a day old.',
    }),
    nextWallMs: nullable(
      Type.Number({ description: 'The next scheduled start (Unix time in milliseconds).' }),
    ),
  }),
);
export type DrillView = Static<typeof DrillView>;

const params = Type.Object({ kind: text(40, requestHints.operationKind.en) }, strict);

export const DRILLS_API = {
  'GET /api/drills': {
    summary: 'List the kinds of drill; their schedules are null while the store is unavailable',
    access: OPERATION_READERS,
    response: Type.Array(DrillView),
  },
  'POST /api/drills/:kind': {
    summary: 'Start a drill',
    access: OPERATOR_ROLES,
    params,
    body: Type.Object({ node: Type.Optional(text(8, requestHints.nodeId.en)) }, strict),
    response: Type.Object({ operationId: Type.String() }),
  },
  'PUT /api/drills/:kind/schedule': {
    summary: 'Set the schedule of a drill',
    access: OPERATOR_ROLES,
    params,
    body: Schedule,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof DRILLS_API> {}
}
