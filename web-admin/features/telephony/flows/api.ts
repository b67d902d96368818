/** API contract for IVR flows. All flows of a site form one versioned configuration. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict } from '#appliance/business/base/schemas.js';
import type { Flows } from '#cluster/rules/flows/model/flow-types.js';
import { id } from '#cluster/schema/fields.js';
import { FlowsConfigSchema } from '#cluster/schema/flows.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { CONFIG_BYTES_MAX, Done, VIEWERS, type Endpoint } from '#web-admin/http/endpoint.js';
import { insteadOf, version, versionsOf, VersionView } from '../../platform/config-versions/api.js';
import { FLOW_READERS } from './model/roles.js';
import { hints } from './messages.js';

const FlowsView = Type.Unsafe<Flows>(FlowsConfigSchema);

/** Only the outline is checked, because a draft may be incomplete. */
const FlowsDraft = Type.Object(
  {
    basedOn: Type.Integer({ minimum: 0, maximum: 1e9, description: requestHints.versionNumber.en }),
    config: Type.Unsafe<Flows>(
      Type.Object(
        {
          flows: Type.Array(
            Type.Object({
              id: id(configHints.flowId.en),
              names: Type.Object({ zh: Type.String(), en: Type.String() }),
              steps: Type.Array(Type.Object({ id: Type.String(), kind: Type.String() })),
            }),
          ),
        },
        { description: hints.flowsConfig.en },
      ),
    ),
  },
  strict,
);
export type FlowsDraft = Readonly<Static<typeof FlowsDraft>>;

const calls = (description: string) => Type.Integer({ description });

const FlowCounts = frozen(
  Type.Object({
    calls: calls('Calls that have left the flow.'),
    steps: Type.Array(
      Type.Object({
        stepId: Type.String(),
        calls: calls('Calls that reached the step.'),
        hungUp: calls('The caller hung up in this step.'),
        agent: calls('The caller pressed 0, or the flow could not continue.'),
        emergency: calls('The caller pressed the emergency key.'),
        routed: calls('The step queued, transferred or ended the call, or staff moved the call.'),
      }),
    ),
  }),
);
export type FlowCounts = Static<typeof FlowCounts>;

const FlowNames = frozen(
  Type.Array(
    Type.Object({
      id: Type.String(),
      names: Type.Object({ zh: Type.String(), en: Type.String() }),
      steps: Type.Array(Type.Object({ id: Type.String(), name: Type.Optional(Type.String()) })),
    }),
  ),
);
export type FlowNames = Static<typeof FlowNames>;

export const FLOWS_API = {
  'GET /api/flows': {
    summary: 'Get the active IVR flows and their version history',
    access: FLOW_READERS,
    response: versionsOf(FlowsView),
    isPassThrough: true,
  },
  'GET /api/flows/names': {
    summary: 'List the names of the active IVR flows and their steps',
    access: VIEWERS,
    response: FlowNames,
  },
  'GET /api/flows/http-requests': {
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
  },
  'GET /api/flows/:flowId/counts': {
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
  },
  'GET /api/flows/draft': {
    summary: "Get the user's draft; null if there is none",
    access: OPERATOR_ROLES,
    response: Type.Object({ draft: nullable(FlowsDraft) }),
    isPassThrough: true,
  },
  'POST /api/flows/draft': {
    summary: "Save the user's draft, which may be incomplete and affects no calls",
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: FlowsDraft,
    response: Done,
  },
  'DELETE /api/flows/draft': { summary: "Discard the user's draft", access: OPERATOR_ROLES, response: Done },
  'POST /api/flows/versions': {
    summary: 'Validate a flows config and store it as a new version',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      { config: Type.Unsafe<object>({ type: 'object', description: hints.flowsConfig.en }) },
      strict,
    ),
    response: VersionView,
    isPassThrough: true,
  },
  'GET /api/flows/versions/:version': {
    summary: 'Get the flows of a version',
    access: FLOW_READERS,
    params: Type.Object({ version }, strict),
    response: Type.Object({ config: FlowsView }),
    isPassThrough: true,
  },
  'POST /api/flows/versions/:version/activate': {
    summary: 'Activate a version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
  'POST /api/flows/roll-back': {
    summary:
      'Roll back to the previous version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof FLOWS_API> {}
}
