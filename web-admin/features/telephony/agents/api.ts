/** API contract for agents, seat assignments and the logged-in user's own seat. */
import Type from 'typebox';
import { flag, strict, text } from '#appliance/business/base/schemas.js';
import { AgentSchema } from '#cluster/schema/telephony.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { AGENT_MANAGERS } from '#appliance/business/base/model/supervised.js';

const SEAT_ROLES = ['agent', 'supervisor', 'dutyManager'] as const;

const ids = (what: string) =>
  Type.Array(text(64, `Enter a ${what} ID.`), {
    maxItems: 200,
    uniqueItems: true,
    description: `List ${what} IDs.`,
  });
const code = Type.String({
  pattern: '^\\d{0,16}$',
  description: 'Enter a code from the list, or leave it empty.',
});
const pin = Type.String({ pattern: '^\\d{4,16}$', description: 'Enter a PIN of 4 to 16 digits.' });
const seatId = text(64, 'Enter a seat ID.');
/** The revision that the client last saw. Without it, the change is applied unconditionally. */
const revision = Type.Optional(text(64, 'Enter the revision that you last read, or leave it empty.'));
const agentParams = Type.Object(
  {
    agentId: Type.String({ pattern: '^\\d{1,16}$', description: 'Enter 1 to 16 digits, such as 1001.' }),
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
  { description: 'Enter a command such as {"kind": "ready"}.' },
);

const callId = text(200, 'Enter the ID of a call at your seat.');
const to = Type.Union(
  [
    Type.Object({ number: Type.String({ pattern: '^\\+?\\d{1,20}$' }) }, strict),
    Type.Object({ departmentId: text(64, 'Enter a department ID.') }, strict),
  ],
  { description: 'Enter a destination such as {"number": "8002"} or {"departmentId": "pharmacy"}.' },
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
  { description: 'Enter a command such as {"action": "dial", "to": {"number": "8002"}}.' },
);

export const STAFF_API = {
  'POST /api/staff/agents/:agentId': {
    summary: 'Create or update an agent; omit the PIN to keep the current one',
    access: AGENT_MANAGERS,
    params: agentParams,
    body: Type.Object(
      {
        name: text(64, 'Enter a name of at most 64 characters.'),
        pin: Type.Optional(pin),
        departments: ids('department'),
        skills: ids('skill'),
        language: Type.Enum(['zh', 'en'], { description: 'Use "zh" or "en".' }),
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
        departments: ids('department'),
        skills: ids('skill'),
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
