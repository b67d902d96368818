/** Puts the patients who need a follow-up call on the task list, as one call list. The questionnaire has its own routes. */
import {
  agentOf,
  callListPart,
  patientPart,
  takesCalls,
  type TaskPart,
  type TaskSource,
} from '#appliance/business/patients/tasks/index.js';
import { FOLLOW_UP_RESULTS } from '#cluster/contracts/follow-up.js';

export const followUpTasks: TaskSource = {
  async list({ context: { business, audit }, account }) {
    if (!takesCalls(account)) return { parts: [] };
    const agent = agentOf(account);
    const { task, ...list } = await business('followUpCalls', agent);
    const parts = callListPart('due', list, async () => {
      const { id } = await business('takeFollowUpCall', agent);
      if (id !== null) audit(account.accountId, 'followUpCallTaken', id, 'done', {});
      return id !== null;
    });
    if (task === null) return { parts };
    const { id, step, department } = task;
    const isOpen = step === 'identify' || step === 'question';
    const patient: TaskPart = {
      ...patientPart(task),
      department,
      results: isOpen ? FOLLOW_UP_RESULTS : [step === 'locked' ? 'wrongNumber' : 'release'],
      ...(isOpen && {
        dial: async () => ({ ...(await business('dialFollowUpCall', { id, ...agent })), reason: 'list' }),
      }),
      async finish({ result: given, proof }) {
        const result = FOLLOW_UP_RESULTS.find((one) => one === given) ?? 'release';
        const done = await business('finishFollowUpCall', { id, ...agent, ...proof, result });
        const action = result === 'declined' ? 'followUpDeclined' : 'followUpCallFinished';
        const outcome = result === 'declined' && done.isAgentsWord ? 'refused' : 'done';
        audit(account.accountId, action, id, outcome, done.isAgentsWord ? { accessProof: 'agentsWord' } : {});
        return done;
      },
    };
    return { parts: [patient, ...parts] };
  },
};
