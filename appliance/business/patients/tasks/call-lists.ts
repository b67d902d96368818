/** Puts the call lists on the task list. A list is one row, and shows a patient only to the agent who has taken them. */
import { maskNumber } from '#cluster/base/masks.js';
import type { CallList, CallTask, ListAgent } from '#cluster/contracts/call-lists.js';
import { AGENT_RESULTS } from '#cluster/schema/campaign-states.js';
import type { Actor } from '../../base/model/actor.js';
import { AGENT_ROLES, callerScopeOf } from '../../base/model/roles.js';
import { findSupervisor } from '../access/index.js';
import { needsAnsweredCall } from './model/results.js';
import type { TaskPart, TaskReader, TaskSource } from './task-source.js';

/** A list has no age, so it follows the other routine tasks. */
const ROUTINE = { category: 'routine', wallMs: Number.MAX_SAFE_INTEGER } as const;
const AUDITED_AS = {
  callList: { taken: 'callTaskTaken', finished: 'callTaskFinished', declined: 'callTaskFinished' },
  followUp: { taken: 'followUpCallTaken', finished: 'followUpCallFinished', declined: 'followUpDeclined' },
} as const;

const named = (name?: string): TaskPart['facts'] =>
  name === undefined ? [] : [{ text: 'tasks.named', values: { name } }];

/** Names an agent to the business process. */
export function agentOf(actor: Actor): ListAgent {
  const scope = callerScopeOf(actor);
  return { agent: actor.name, ...(scope.kind === 'departments' && { departments: [...scope.ids] }) };
}

function listPart({ context, account }: TaskReader, { kind, id, name, due, isQuiet }: CallList): TaskPart {
  return {
    ...ROUTINE,
    kind,
    id,
    number: '',
    due,
    obstacle: isQuiet ? 'quiet' : undefined,
    facts: named(name),
    results: [],
    async reserve() {
      const { task } = await context.business('takeCallTask', { id, ...agentOf(account) });
      if (task === null) return false;
      context.audit(account.accountId, AUDITED_AS[task.kind].taken, task.id, 'done', name ? { name } : {});
      return true;
    },
  };
}

function patientPart({ context, account }: TaskReader, task: CallTask): TaskPart {
  const { kind, id, name, number, script, bar, attempts, results } = task;
  const request = { id, ...agentOf(account) };
  const dial: TaskPart['dial'] = async () => {
    const dialled = await context.business('dialCallTask', request);
    return { number: dialled.number, reason: dialled.isOwnList ? 'agent' : 'list' };
  };
  return {
    ...ROUTINE,
    kind,
    id,
    isHeld: true,
    name,
    // No role sees the whole numbers of a list.
    shownNumber: maskNumber(number),
    number,
    department: task.departmentId,
    facts: [...named(task.listName), { text: 'tasks.attempt', values: { count: String(attempts + 1) } }],
    results,
    ...(script !== undefined && { script }),
    ...(bar !== null && { doNotCallReason: `sendProblem.${bar}` }),
    ...(task.mayCall && { dial }),
    async record({ result: given, findCall }) {
      const callId = needsAnsweredCall(given) ? await findCall(number) : undefined;
      const supervisor = findSupervisor(context, account, task.departmentId);
      const result = AGENT_RESULTS.find((one) => one === given);
      const done = await context.business('finishCallTask', {
        ...request,
        ...(callId && { callId }),
        ...(supervisor && { supervisor }),
        ...(result && { result }),
      });
      const isDeclined = result === 'declined';
      const action = AUDITED_AS[kind][isDeclined ? 'declined' : 'finished'];
      const outcome = action === 'followUpDeclined' && done.isUnproven ? 'refused' : 'done';
      const detail = {
        ...((kind === 'callList' || (result !== undefined && !isDeclined)) && { campaignResult: given }),
        ...(done.isUnproven && { accessProof: 'agentsWord' }),
      };
      // Closing a finished questionnaire is no result, but it is the end of that call.
      if (result !== undefined || kind === 'followUp')
        context.audit(account.accountId, action, id, outcome, detail);
      return done;
    },
  };
}

export const callListTasks: TaskSource = {
  async list(reader) {
    const { context, account } = reader;
    if (!AGENT_ROLES.some((role) => account.roles.includes(role))) return [];
    const { lists, task } = await context.business('callLists', agentOf(account));
    const rows = lists.filter(({ due }) => due > 0).map((list) => listPart(reader, list));
    return task === null ? rows : [patientPart(reader, task), ...rows];
  },
};
