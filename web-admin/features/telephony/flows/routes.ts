/**
 * Routes for IVR flows. Call control validates and applies versions; the panel keeps the drafts. All flows of a site
 * form one versioned configuration.
 */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { nullable, strict } from '#appliance/business/base/schemas.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { Flows } from '#cluster/rules/flows/model/flow-types.js';
import { id } from '#cluster/schema/fields.js';
import { FlowsConfigSchema } from '#cluster/schema/flows.js';
import { configHints } from '#cluster/schema/hints.js';
import { CONFIG_BYTES_MAX, VIEWERS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { audited, readConfig } from '../../platform/config-versions/commands.js';
import { insteadOf, version, versionsOf, VersionView } from '../../platform/config-versions/schemas.js';
import { countCalls } from './count-calls.js';
import { deleteDraft, readDraft, saveDraft } from './draft-store.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { FLOW_READERS } from './model/roles.js';
import { FlowCounts, FlowNames, FlowsDraft } from './schemas.js';

const FlowsView = Type.Unsafe<Flows>(FlowsConfigSchema);

const route = routeWith<Parts>();

export const routes = {
  'GET /api/flows': route({
    summary: 'Get the active IVR flows and their version history',
    access: FLOW_READERS,
    response: versionsOf(FlowsView),
    isPassThrough: true,
    handle: ({ commands }) =>
      readConfig(async () => {
        const [status, versions] = await Promise.all([
          commands.ask('calls', 'flows'),
          commands.ask('calls', 'flowsVersions'),
        ]);
        return { isEditable: true, status, versions };
      }),
  }),
  // The response schema omits everything except the names, and the department of each step.
  'GET /api/flows/names': route({
    summary: 'List the names of the active IVR flows and their steps',
    access: VIEWERS,
    response: FlowNames,
    handle: async ({ commands }) => (await commands.ask('calls', 'flows')).config.flows,
  }),
  'GET /api/flows/http-requests': route({
    summary: 'List the requests of the HTTP interfaces, which a flow can send',
    access: FLOW_READERS,
    response: Type.Array(
      Type.Object({
        interfaceName: Type.String(),
        interfaceId: Type.String(),
        requestId: Type.String(),
        receive: Type.Array(Type.String()),
        needsIdentity: Type.Boolean(),
      }),
    ),
    async handle({ commands }) {
      const { interfaces } = await commands.ask('business', 'interfaces');
      return interfaces.flatMap(({ config }) =>
        (config.kind === 'http' ? config.requests : []).map(({ id, results, needsIdentity }) => ({
          interfaceName: config.name,
          interfaceId: config.id,
          requestId: id,
          receive: results,
          needsIdentity,
        })),
      );
    },
  }),
  'GET /api/flows/:flowId/counts': route({
    summary: 'Count the calls that reached and left each step of a flow, across all versions',
    access: FLOW_READERS,
    params: Type.Object({ flowId: id(configHints.flowId.en) }, strict),
    query: Type.Object(
      {
        days: Type.Integer({
          minimum: 1,
          maximum: 30,
          description: fillHint(requestHints.numberRange, { min: 1, max: 30 }),
        }),
      },
      strict,
    ),
    response: FlowCounts,
    handle: ({ store, clock, params, query }) =>
      countCalls(store, params.flowId, clock.wallMs() - query.days * DAY_MS),
  }),
  'GET /api/flows/draft': route({
    summary: "Get the user's draft; null if there is none",
    access: OPERATOR_ROLES,
    response: Type.Object({ draft: nullable(FlowsDraft) }),
    isPassThrough: true,
    handle: async ({ store, account }) => ({ draft: await readDraft(store, account.accountId) }),
  }),
  'POST /api/flows/draft': route({
    summary: "Save the user's draft, which may be incomplete and affects no calls",
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: FlowsDraft,
    async handle({ store, account, body }) {
      await saveDraft(store, account.accountId, body);
    },
  }),
  'DELETE /api/flows/draft': route({
    summary: "Discard the user's draft",
    access: OPERATOR_ROLES,
    async handle({ store, account }) {
      await deleteDraft(store, account.accountId);
    },
  }),
  'POST /api/flows/versions': route({
    summary: 'Validate a flows config and store it as a new version',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      { config: Type.Unsafe<object>({ type: 'object', description: hints.flowsConfig.en }) },
      strict,
    ),
    response: VersionView,
    isPassThrough: true,
    handle({ parts, commands, account, session, body }) {
      const command = commands.ask('calls', 'proposeFlows', { config: body.config, by: account.name });
      return audited(parts, session, 'flowsProposed', command);
    },
  }),
  'GET /api/flows/versions/:version': route({
    summary: 'Get the flows of a version',
    access: FLOW_READERS,
    params: Type.Object({ version }, strict),
    response: Type.Object({ config: FlowsView }),
    isPassThrough: true,
    handle: async ({ commands, params }) => ({ config: await commands.ask('calls', 'flowsVersion', params) }),
  }),
  'POST /api/flows/versions/:version/activate': route({
    summary: 'Activate a version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
    handle({ parts, commands, account, session, params, query }) {
      const command = withWeakeningApproval(
        parts,
        account,
        (approved) =>
          commands.ask('calls', 'activateFlows', { ...params, ...query, by: account.name, approved }),
        async () =>
          (await commands.ask('calls', 'flowsVersions')).find(({ version }) => version === params.version)
            ?.createdBy,
      );
      return audited(parts, session, 'flowsActivated', command);
    },
  }),
  'POST /api/flows/roll-back': route({
    summary:
      'Roll back to the previous version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
    handle({ parts, commands, account, session, query }) {
      const command = withWeakeningApproval(parts, account, (approved) =>
        commands.ask('calls', 'rollBackFlows', { ...query, by: account.name, approved }),
      );
      return audited(parts, session, 'flowsRolledBack', command);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
