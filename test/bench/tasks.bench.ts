/** Measures the task list with a backlog: a panel in this process, on rqlited, without a lab site. */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import type { TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { seededRng } from '#cluster/base/rng.js';
import { AGAIN } from '#cluster/jobs/job.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import type { TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { planMessage, planMissedCall, planTicket } from '#test/support/tickets/plan-calls.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';

export const name = 'tasks';
export const metrics: Metrics = {
  listMs: { unit: 'ms', help: 'a request for the first page of the list, with its counts' },
  nextMs: { unit: 'ms', help: 'a press of Next, until the task is reserved and returned' },
  allNextMs: { unit: 'ms', help: 'a press of Next while all agents press it at the same moment' },
  eventLoopStallMs: { unit: 'ms', help: "the longest delay of the panel's event loop in a trial" },
};
/** In a trial, each agent lists, takes and finishes one task, at a random moment within `TRIAL_MS`. */
export const trials = { full: 20, quick: 3 };

const AGENTS = 30;
const TRIAL_MS = 10_000;
const CALLS = 70_000;
const CALLS_PER_WRITE = 1000;
/** Of every 140 calls, 8 are missed, one leaves a message and one opens a ticket: 5,000 open tasks. */
const CYCLE = 140;
const OPEN_TASKS = 5000;
const DEADLINE_MS = 60_000;

function planCall(at: number, nowWallMs: number): Statement[] {
  const wallMs = nowWallMs - Math.floor(((CALLS - at) * (7 * DAY_MS - 60_000)) / CALLS);
  const caller = { callId: `call-${String(at)}`, number: `+86${String(13_500_000_000 + at)}`, wallMs };
  const place = at % CYCLE;
  if (place < 8) return [planMissedCall(caller)];
  if (place === 8) return planMessage(caller);
  if (place === 9)
    return [planTicket({ ticketId: caller.callId, phone: caller.number, createdWallMs: wallMs })];
  // The other callers are answered, and one in ten of them only at the second attempt.
  const isMissed = place % 10 === 0;
  const number = `+86${String(13_600_000_000 + (isMissed ? at + 1 : at))}`;
  return [
    planMissedCall({
      ...caller,
      number,
      ...(!isMissed && { answeredWallMs: wallMs + 5000, endReason: 'hungUp' }),
    }),
  ];
}

async function seed(store: StorePort, nowWallMs: number): Promise<void> {
  await applyMigrations(store, { nowWallMs, deadlineMs: DEADLINE_MS });
  for (let from = 0; from < CALLS; from += CALLS_PER_WRITE) {
    const calls = Array.from({ length: CALLS_PER_WRITE }, (_, at) => planCall(from + at, nowWallMs));
    await store.execute(calls.flat(), DEADLINE_MS);
  }
}

async function measure(context: BenchContext, t: TestContext): Promise<void> {
  const { client: store } = await startRqlited(t);
  const clock = new FakeClock({ wallMs: Date.now() });
  await seed(store, clock.wallMs());
  const panel = await openTicketPanel(t, store, { clock });
  const checkMissedCalls = async (): Promise<void> => {
    while ((await panel.runTask('missed-calls')) === AGAIN);
  };
  await checkMissedCalls();
  const agents: User[] = [];
  while (agents.length < AGENTS) agents.push(await panel.user(['agent'], ['reception']));
  const { open } = await agents[0]!<TaskList>('GET', 'tasks');
  if (open !== OPEN_TASKS) throw new Error(`the list counts ${String(open)} tasks`);
  context.log(`${String(open)} open tasks among ${String(CALLS)} calls`);

  const timed = async <T>(metric: string, request: () => Promise<T & { httpStatus: number }>): Promise<T> => {
    const startMs = performance.now();
    const answer = await request();
    if (answer.httpStatus !== 200) throw new Error(`${metric}: HTTP ${String(answer.httpStatus)}`);
    context.add(metric, performance.now() - startMs);
    return answer;
  };
  const next = async (agent: User, metric: string): Promise<TaskView> => {
    const { task } = await timed(metric, () => agent<{ task: TaskView | null }>('POST', 'tasks/take', {}));
    if (task === null) throw new Error('Next gave no task');
    return task;
  };
  const finish = (agent: User, { id, parts, results }: TaskView) =>
    agent('POST', `tasks/${id}/result`, { result: results[0], seen: parts.map(({ key }) => key) });

  for (let trial = 0; trial < context.trials && !context.signal.aborted; trial += 1) {
    const delay = monitorEventLoopDelay({ resolution: 1 });
    delay.enable();
    await Promise.all(
      agents.map(async (agent) => {
        await setTimeout(t.rng.integer(0, TRIAL_MS));
        await timed('listMs', () => agent<TaskList>('GET', 'tasks'));
        await finish(agent, await next(agent, 'nextMs'));
      }),
    );
    await checkMissedCalls();
    delay.disable();
    context.add('eventLoopStallMs', delay.max / 1e6);
  }
  const taken = await Promise.all(agents.map((agent) => next(agent, 'allNextMs')));
  if (new Set(taken.map(({ id }) => id)).size !== AGENTS) throw new Error('two agents got the same task');
}

export function run(context: BenchContext): Promise<void> {
  const skip = (reason: string): never => {
    throw new Error(reason);
  };
  return withCleanUp((defer) =>
    measure(context, { defer, signal: context.signal, rng: seededRng(name), seed: name, skip }),
  );
}
