/** API contract for today's queue metrics. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { Done, LIVE_VIEWERS, type Endpoint } from '#web-admin/http/endpoint.js';
import { hints } from './messages.js';

const count = (description: string) => Type.Integer({ description });

const Counts = Type.Object({
  offered: count('Calls that entered a queue and have left it again.'),
  answered: count('Answered by an agent.'),
  answeredInTime: count("Answered within the department's target time."),
  abandoned: count('The caller hung up after waiting 5 s or longer.'),
  shortAbandoned: count('The caller hung up sooner.'),
  callbacks: count('The caller chose a callback or voicemail.'),
  answeredWaitMs: count('Sum of the waits of the answered calls.'),
  longestWaitMs: count('Longest wait, whatever its outcome.'),
});

const Target = Type.Object(
  {
    percent: Type.Integer({ minimum: 1, maximum: 100, description: requestHints.wholeUpTo100.en }),
    seconds: Type.Integer({ minimum: 1, maximum: 600, description: hints.seconds.en }),
    revision: Type.Integer({ minimum: 0, description: requestHints.revision.en }),
  },
  strict,
);

const DepartmentToday = Type.Object({ departmentId: Type.String(), target: Target, counts: Counts });
export type DepartmentToday = Frozen<Static<typeof DepartmentToday>>;

const TodayView = Type.Object({
  fromWallMs: Type.Number({ description: "Midnight in the site's time zone." }),
  asOfWallMs: Type.Number(),
  departments: Type.Array(DepartmentToday),
  intervals: Type.Array(Counts, { description: 'Totals for each half hour from midnight until now.' }),
  agents: Type.Array(Type.Object({ agentId: Type.String(), answered: Type.Integer() }), {
    description: 'The agents whom the account supervises.',
  }),
});
export type TodayView = Frozen<Static<typeof TodayView>>;

export const QUEUE_METRICS_API = {
  'GET /api/queue-metrics/today': {
    summary: "Get today's counts of each queue, at most 10 s old",
    access: LIVE_VIEWERS,
    query: Type.Object(
      {
        departments: Type.Optional(
          Type.Enum(['own', 'all'], { description: fillHint(requestHints.use, { choices: 'own, all' }) }),
        ),
      },
      strict,
    ),
    response: frozen(TodayView),
  },
  'POST /api/queue-metrics/targets/:department': {
    summary: "Set a department's service level target",
    access: OPERATOR_ROLES,
    params: Type.Object({ department: text(64, requestHints.department.en) }, strict),
    body: Target,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof QUEUE_METRICS_API> {}
}
