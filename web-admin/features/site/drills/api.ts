/** API contract for drills. Their progress, history and reports are in features/operations. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { PERIODS } from './model/drill-schedule.js';

const Schedule = Type.Object(
  {
    every: Type.Enum([...PERIODS], { description: 'Use never, day, week or month.' }),
    day: Type.Integer({
      minimum: 1,
      maximum: 28,
      description: 'Enter a day of the week from 1 (Monday) to 7, or a day of the month from 1 to 28.',
    }),
    time: Type.String({ pattern: '^([01]\\d|2[0-3]):[0-5]\\d$', description: 'Enter a time such as 03:00.' }),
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

const params = Type.Object({ kind: text(40, 'Use the kind of an operation, such as healthCheck.') }, strict);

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
    body: Type.Object({ node: Type.Optional(text(8, 'Enter a node ID.')) }, strict),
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
