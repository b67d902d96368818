/** Shared schemas for drills. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { OperationView } from '../../platform/operations/schemas.js';
import { PERIODS } from './model/drill-schedule.js';
import { hints } from './messages.js';

export const Schedule = Type.Object(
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

export const DrillView = frozen(
  Type.Object({
    kind: Type.String(),
    choices: Type.Array(Type.Object({ node: Type.Optional(Type.String()) }), {
      description: 'The parameters with which the drill can be started.',
    }),
    needsApproval: Type.Boolean({
      description: 'It is started by an approval of the same kind, with the node as subject.',
    }),
    schedule: nullable(Schedule),
    revision: Type.String(),
    last: nullable(OperationView),
    isPostponed: Type.Boolean({
      description: 'An earlier start is skipped, because the site is less than a day old.',
    }),
    nextWallMs: nullable(
      Type.Number({ description: 'The next scheduled start (Unix time in milliseconds).' }),
    ),
  }),
);
export type DrillView = Static<typeof DrillView>;
