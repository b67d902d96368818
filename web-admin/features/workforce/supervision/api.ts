/** API contract of the supervisor console and of agents' requests for help. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

const agentParams = Type.Object({ agentId: text(16, requestHints.agentNumber.en) }, strict);

export const SUPERVISION_API = {
  'POST /api/supervision/agents/:agentId/state': {
    summary: "Force an agent's state; during a call it applies when the call ends",
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: agentParams,
    body: Type.Object(
      {
        state: Type.Enum(['ready', 'notReady', 'loggedOut'], {
          description: hints.agentState.en,
        }),
        reason: Type.Optional(
          Type.String({
            pattern: '^\\d{1,16}$',
            description: requestHints.optionalCode.en,
          }),
        ),
      },
      strict,
    ),
    response: Type.Object({ done: Type.Boolean(), outcome: Type.String() }),
  },
  'POST /api/supervision/agents/:agentId/help': {
    summary: "Acknowledge an agent's request for help",
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: agentParams,
    response: Done,
  },
  'POST /api/help-request': {
    summary: "Ask the supervisors of the logged-in agent's departments for help",
    access: AGENT_ROLES,
    priority: 'essential',
    response: Done,
  },
  'DELETE /api/help-request': {
    summary: "Cancel the logged-in agent's request for help",
    access: AGENT_ROLES,
    priority: 'essential',
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SUPERVISION_API> {}
}
