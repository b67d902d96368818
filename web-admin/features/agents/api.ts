/** Call-takers and what seats are for; and the seat of whoever is logged in. */
import Type from 'typebox';
import { CallTakerSchema } from '../../../firmware-config/schema/telephony.js';
import { RUNS_SITE } from '../../auth/model/roles.js';
import { Done, strict, text, type Endpoint } from '../../http/endpoint.js';

const AT_SEATS = ['callTaker', 'supervisor', 'dutyManager'] as const;

const ids = (what: string) =>
  Type.Array(text(64, `Give the id of a ${what}.`), {
    maxItems: 200,
    uniqueItems: true,
    description: `List ids of ${what}s.`,
  });
const code = Type.String({ pattern: '^\\d{0,16}$', description: 'Give a number of the list, or nothing.' });
const pin = Type.String({ pattern: '^\\d{4,16}$', description: 'Give a PIN of 4 to 16 digits.' });
const seatId = text(64, 'Give the id of a seat.');
/** Without it, whatever is there is changed. */
const revision = Type.Optional(text(64, 'Give the revision that you have seen, or leave it out.'));
const callTakerParams = Type.Object(
  {
    callTakerId: Type.String({ pattern: '^\\d{1,16}$', description: 'Give 1 to 16 digits, such as 1001.' }),
  },
  strict,
);

/** As it is dialled at the phone (appliance/call-control/routing/model/feature-codes.ts). */
const SeatCommand = Type.Union(
  [
    Type.Object({ kind: Type.Literal('login'), seatId, pin }, strict),
    Type.Object({ kind: Type.Enum(['logout', 'ready', 'emergency']) }, strict),
    Type.Object({ kind: Type.Literal('notReady'), reason: code }, strict),
    Type.Object({ kind: Type.Literal('disposition'), code }, strict),
  ],
  { description: 'Give a command such as {"kind": "ready"}.' },
);

export const PEOPLE_API = {
  'POST /api/people/call-takers/:callTakerId': {
    summary: 'Add or change a call-taker; without a PIN the one from before stays',
    access: RUNS_SITE,
    params: callTakerParams,
    body: Type.Object(
      {
        name: text(64, 'Give a name of at most 64 characters.'),
        pin: Type.Optional(pin),
        departments: ids('department'),
        skills: ids('skill'),
        language: Type.Enum(['zh', 'en'], { description: 'Use "zh" or "en".' }),
        revision,
        /** Refused when there is one with the number already. */
        isNew: Type.Optional(Type.Boolean({ description: 'Write true or false.' })),
        /** Who is logged in by it in the panel has the seat page of this call-taker. */
        account: CallTakerSchema.properties.account,
      },
      strict,
    ),
    response: Done,
  },
  'DELETE /api/people/call-takers/:callTakerId': {
    summary: 'Remove a call-taker; a call goes on to its end',
    access: RUNS_SITE,
    params: callTakerParams,
    response: Done,
  },
  'POST /api/people/seats/:seatId': {
    summary: 'What a seat is for',
    access: RUNS_SITE,
    params: Type.Object({ seatId }, strict),
    body: Type.Object(
      {
        departments: ids('department'),
        skills: ids('skill'),
        takesEmergencies: Type.Boolean({ description: 'Write true or false.' }),
        revision,
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/seat': {
    summary: 'What the call-taker who is logged in would dial at the phone',
    access: AT_SEATS,
    body: SeatCommand,
    response: Type.Object({ outcome: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;
