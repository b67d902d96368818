/** API contract for conferences and call monitoring. The guests of a call are in the site snapshot. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { callParams } from '../calls/api.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { MONITOR_MODES } from './model/conference-rules.js';
import { hints } from './messages.js';

const Ringing = Type.Object({ guestId: Type.String() });

export const CONFERENCE_API = {
  'POST /api/calls/:callId/guests': {
    summary: "Ring an extension or an external number and add it to the agent's own call",
    access: AGENT_ROLES,
    priority: 'essential',
    params: callParams,
    body: Type.Object(
      {
        number: Type.String({
          pattern: '^\\+?\\d{2,20}$',
          description: hints.guestNumber.en,
        }),
      },
      strict,
    ),
    response: Ringing,
  },
  'POST /api/calls/:callId/on-call': {
    summary: "Ring the department's on-call doctor and add the doctor to the agent's own call",
    access: AGENT_ROLES,
    priority: 'essential',
    params: callParams,
    response: Ringing,
  },
  'DELETE /api/calls/:callId/guests/:guestId': {
    summary: "Hang up a participant of the agent's own call",
    access: AGENT_ROLES,
    priority: 'essential',
    params: Type.Object({ ...callParams.properties, guestId: text(64, hints.guestId.en) }, strict),
    response: Done,
  },
  'PUT /api/calls/:callId/monitor': {
    summary: 'Listen, whisper or barge from a desk phone, or change the mode; audited before any audio flows',
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: callParams,
    body: Type.Object(
      {
        agentSeatId: text(64, hints.monitoredSeat.en),
        mode: Type.Enum(MONITOR_MODES, {
          description: fillHint(requestHints.use, { choices: '"listen", "whisper" or "barge"' }),
        }),
        seatId: Type.Optional(text(64, hints.ringingSeat.en)),
      },
      strict,
    ),
    response: Ringing,
  },
  'DELETE /api/calls/:callId/monitor': {
    summary: 'Stop monitoring a call',
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: callParams,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CONFERENCE_API> {}
}
