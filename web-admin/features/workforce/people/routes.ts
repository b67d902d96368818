/** The import of agents, and what it leaves to another role. One person is changed through the routes for accounts, agents and phones. */
import Type from 'typebox';
import { AGENT_MANAGERS } from '#appliance/business/base/model/supervised.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import { routeWith } from '#web-admin/http/route.js';
import { importEndpoint, runImport } from '#web-admin/http/run-import.js';
import { Slip } from '../../platform/accounts/schemas.js';
import { ACCOUNT_NAME } from '../../platform/login/schemas.js';
import { addAgentAccount, applyPlans } from './apply-import.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { offboardAgent } from './offboard.js';
import { describePlan, planImport, type PersonPlan } from './plan-import.js';
import { PERSON_WORDS, personFields, PersonRow } from './sheet.js';
import { listUnfinished, Unfinished } from './unfinished.js';

/** Each new agent takes a PIN hash and a write to the store. */
const ROWS_MAX = 200;

const route = routeWith<Parts>();

const Reviewed = Type.Object(
  { id: text(16, hints.personList.en), revision: text(64, hints.personList.en) },
  strict,
);

export const routes = {
  'GET /api/people/unfinished': route({
    summary: 'List the agents who lack their account, and count the new accounts that lack their agent',
    access: [...AGENT_MANAGERS, 'securityAdministrator'],
    response: Unfinished,
    handle: ({ identity, live }) => listUnfinished(identity, live.directory),
  }),
  'POST /api/people/accounts': route({
    summary: 'Create the restricted accounts of agents who have a username; those that exist are skipped',
    access: ['securityAdministrator'],
    body: Type.Object(
      { agents: Type.Array(Reviewed, { minItems: 1, maxItems: ROWS_MAX, description: hints.personList.en }) },
      strict,
    ),
    response: Type.Array(Slip),
    async handle({ commands, identity, account: { accountId: by }, body }) {
      const directory = await commands.ask('calls', 'directory');
      const people = body.agents.map(({ id, revision }) => {
        // An operator must not change the name or the departments after the security administrator has read them.
        const agent = directory.agents.find((one) => one.id === id && one.revision === revision);
        if (agent === undefined) throw requestErrors.PANEL_CONFLICT({ what: id });
        const name = agent.account?.toLowerCase() ?? '';
        if (!ACCOUNT_NAME.test(name))
          throw badField(
            'agents',
            'a username is not valid',
            fillHint(hints.personNameInvalid, { name: agent.name }),
          );
        return { id, name, displayName: agent.name, departments: [...agent.departments] };
      });
      const slips: Slip[] = [];
      for (const { id, ...person } of people)
        if (identity.options.cache.findByName(person.name) === undefined)
          slips.push({ ...(await addAgentAccount(identity, by, person)), agentId: id });
      return slips;
    },
  }),
  'POST /api/people/:agentId/offboard': route({
    summary: "Delete an agent with its PIN, disable its account and end that account's sessions",
    access: [...AGENT_MANAGERS, 'securityAdministrator'],
    params: Type.Object({ agentId: Reviewed.properties.id }, strict),
    response: Type.Object({
      isAccountOpen: Type.Boolean({
        description:
          'The account has further roles or departments, so a security administrator must disable it.',
      }),
    }),
    handle: async ({ parts, session, params }) => ({
      isAccountOpen: await offboardAgent(parts, session, params.agentId),
    }),
  }),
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
            return plans.map((plan) => describePlan(directory, plan));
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
