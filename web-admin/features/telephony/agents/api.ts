/** API contract for agents, seat assignments and the logged-in user's own seat. */
import Type from 'typebox';
import { flag, strict, text } from '#appliance/business/base/schemas.js';
import { AgentSchema } from '#cluster/schema/telephony.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { AGENT_MANAGERS } from '#appliance/business/base/model/supervised.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { configHints } from '#cluster/schema/hints.js';
import { hints } from './messages.js';

const SEAT_ROLES = ['agent', 'supervisor', 'dutyManager'] as const;

const departmentIds = Type.Array(text(64, requestHints.department.en), {
  maxItems: 200,
  uniqueItems: true,
  description: configHints.departmentIdList.en,
});
const skillIds = Type.Array(text(64, hints.skill.en), {
  maxItems: 200,
  uniqueItems: true,
  description: hints.skillIdList.en,
});
const code = Type.String({
  pattern: '^\\d{0,16}$',
  description: requestHints.optionalCode.en,
});
const pin = Type.String({ pattern: '^\\d{4,16}$', description: hints.pin.en });
const seatId = text(64, requestHints.seat.en);
/** The revision that the client last saw. Without it, the change is applied unconditionally. */
const revision = Type.Optional(text(64, requestHints.optionalRevision.en));
const agentParams = Type.Object(
  {
    agentId: Type.String({ pattern: '^\\d{1,16}$', description: hints.loginDigits.en }),
  },
  strict,
);

/** Seat commands, equivalent to the feature codes dialled at the phone (appliance/call-control/routing/model/feature-codes.ts). */
const SeatCommand = Type.Union(
  [
    Type.Object({ kind: Type.Literal('login'), seatId, pin: Type.Optional(pin) }, strict),
    Type.Object({ kind: Type.Enum(['logout', 'ready', 'emergency', 'record', 'pauseRecording']) }, strict),
    Type.Object({ kind: Type.Literal('notReady'), reason: code }, strict),
    Type.Object({ kind: Type.Literal('disposition'), code }, strict),
  ],
  { description: hints.seatCommand.en },
);

const callId = text(200, hints.ownCallId.en);
const to = Type.Union(
  [
    Type.Object({ number: Type.String({ pattern: '^\\+?\\d{1,20}$' }) }, strict),
    Type.Object({ departmentId: text(64, requestHints.department.en) }, strict),
  ],
  { description: hints.destination.en },
);

/** See `PhoneCommand` in cluster/contracts/phone-control.ts. */
const PhoneCommand = Type.Union(
  [
    Type.Object(
      {
        action: Type.Enum(['answer', 'hold', 'resume', 'hangUp', 'completeTransfer', 'cancelTransfer']),
        callId,
      },
      strict,
    ),
    Type.Object({ action: Type.Enum(['transfer', 'consult']), callId, to }, strict),
    Type.Object({ action: Type.Literal('dial'), to }, strict),
  ],
  { description: hints.callCommand.en },
);

export const STAFF_API = {
  'POST /api/staff/agents/:agentId': {
    summary: 'Create or update an agent; omit the PIN to keep the current one',
    access: AGENT_MANAGERS,
    params: agentParams,
    body: Type.Object(
      {
        name: text(64, requestHints.name64.en),
        pin: Type.Optional(pin),
        departments: departmentIds,
        skills: skillIds,
        language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }),
        revision,
        /** If true, the request is rejected when an agent with this number already exists. */
        isNew: Type.Optional(flag),
        /** The panel account whose seat page belongs to this agent. */
        account: AgentSchema.properties.account,
      },
      strict,
    ),
    response: Done,
  },
  'DELETE /api/staff/agents/:agentId': {
    summary: 'Delete an agent; a call in progress is not interrupted',
    access: AGENT_MANAGERS,
    params: agentParams,
    response: Done,
  },
  'POST /api/staff/seats/:seatId': {
    summary: 'Update the assignments of a seat',
    access: OPERATOR_ROLES,
    params: Type.Object({ seatId }, strict),
    body: Type.Object(
      {
        departments: departmentIds,
        skills: skillIds,
        takesEmergencies: flag,
        revision,
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/seat': {
    summary: 'Run a feature-code command for the logged-in agent',
    access: SEAT_ROLES,
    priority: 'essential',
    body: SeatCommand,
    response: Type.Object({ outcome: Type.String() }),
  },
  'POST /api/seat/phone': {
    summary: "Operate the logged-in agent's phone: answer, hold, transfer, dial or hang up",
    access: SEAT_ROLES,
    priority: 'essential',
    body: PhoneCommand,
    response: Type.Object({
      outcome: Type.String({ description: '`done`, or why the command was refused.' }),
    }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof STAFF_API> {}
}
