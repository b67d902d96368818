/** The import of agents. One person is changed through the routes for accounts, agents and phones. */
import Type from 'typebox';
import { AGENT_MANAGERS } from '#appliance/business/base/model/supervised.js';
import { routeWith } from '#web-admin/http/route.js';
import { importEndpoint, runImport } from '#web-admin/http/run-import.js';
import { Slip } from '../../platform/accounts/schemas.js';
import { applyPlans } from './apply-import.js';
import type { Parts } from './feature.js';
import { planImport, type PersonPlan } from './plan-import.js';
import { PERSON_WORDS, personFields, PersonRow } from './sheet.js';

/** Each new agent takes a PIN hash and a write to the store. */
const ROWS_MAX = 200;

const route = routeWith<Parts>();

export const routes = {
  'POST /api/people/import': route({
    summary:
      "Import agents with their accounts and phones, as far as the user's roles allow; the accounts are restricted",
    access: [...AGENT_MANAGERS, 'securityAdministrator'],
    ...importEndpoint(Type.Object({ slips: Type.Array(Slip) })),
    async handle({ parts, commands, workers, job, session, body }) {
      // With an outdated copy, an existing agent would look new and be replaced.
      const directory = await commands.ask('calls', 'directory');
      let plans: readonly PersonPlan[] = [];
      return runImport(
        { workers, job, body },
        {
          schema: PersonRow,
          fields: personFields(directory),
          subjects: PERSON_WORDS,
          rowsMax: ROWS_MAX,
          async plan(rows, report) {
            plans = await planImport({ parts, user: session.account, directory, report }, rows);
            return plans.map(({ action }) => action);
          },
          apply: async () => ({ slips: await applyPlans(parts, session, directory, plans) }),
        },
      );
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
