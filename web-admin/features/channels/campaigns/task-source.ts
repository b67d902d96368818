/** Puts the campaigns' call lists on the task list. An agent sees a patient only after taking the next one. */
import {
  agentOf,
  callListPart,
  patientPart,
  takesCalls,
  type TaskPart,
  type TaskSource,
} from '#appliance/business/patients/tasks/index.js';
import { AGENT_RESULTS } from '#cluster/schema/campaign-states.js';
import type { Parts } from './feature.js';

export function callListTasks({ commands }: Parts): TaskSource {
  return {
    async list({ context: { audit }, account }) {
      if (!takesCalls(account)) return { parts: [] };
      const agent = agentOf(account, account.name);
      const { lists, task } = await commands.ask('business', 'callLists', agent);
      const parts = lists.flatMap(({ id, name, due, isQuiet }): TaskPart[] =>
        callListPart(id, { name, due, isQuiet }, async () => {
          const taken = (await commands.ask('business', 'takeCallTask', { id, ...agent })).task;
          if (taken !== null) audit(account.accountId, 'callTaskTaken', taken.id, 'done', { name });
          return taken !== null;
        }),
      );
      if (task === null) return { parts };
      const { id, number, name, script, asksAnswer, attempts, bar, campaignName, departmentId } = task;
      const results = AGENT_RESULTS.filter(
        (one) => asksAnswer || (one !== 'confirmed' && one !== 'declined'),
      );
      const patient: TaskPart = {
        ...patientPart({ id, number, name, attempts }, campaignName),
        department: departmentId,
        script,
        ...(bar !== null && { bar: `sendProblem.${bar}` }),
        results: [...results, 'release'],
        async dial() {
          const dialled = await commands.ask('business', 'dialCallTask', { id, ...agent });
          return { number: dialled.number, reason: dialled.isOwnList ? 'agent' : 'list' };
        },
        async finish({ result: given, proof }) {
          const result = results.find((one) => one === given);
          const done = await commands.ask('business', 'finishCallTask', {
            id,
            ...agent,
            ...proof,
            ...(result && { result }),
          });
          const detail = { campaignResult: given, ...(done.isAgentsWord && { accessProof: 'agentsWord' }) };
          if (result !== undefined) audit(account.accountId, 'callTaskFinished', id, 'done', detail);
          return done;
        },
      };
      return { parts: [patient, ...parts] };
    },
  };
}
