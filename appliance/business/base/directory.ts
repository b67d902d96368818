/**
 * Schema of the site directory from call control: the departments, seats, agents and trunks, with display names for
 * their IDs.
 */
import Type, { type Static } from 'typebox';
import { frozen } from './schemas.js';

const ids = Type.Array(Type.String());
const names = Type.Object({ zh: Type.String(), en: Type.String() });
const revision = Type.String({
  description: 'Revision for optimistic locking; send it back with an update.',
});
const coded = Type.Array(Type.Object({ code: Type.String(), names }));

export const DirectoryView = frozen(
  Type.Object({
    departments: Type.Array(
      Type.Object({
        id: Type.String(),
        names,
        hasOnCall: Type.Optional(Type.Boolean({ description: 'The department has an on-call doctor.' })),
        isEmergency: Type.Optional(
          Type.Boolean({ description: 'The department is the destination of an emergency number.' }),
        ),
      }),
    ),
    seats: Type.Array(
      Type.Object({
        id: Type.String(),
        extension: Type.String(),
        departments: ids,
        skills: ids,
        takesEmergencies: Type.Boolean(),
        revision,
      }),
    ),
    agents: Type.Array(
      Type.Object({
        id: Type.String(),
        name: Type.String(),
        departments: ids,
        skills: ids,
        language: Type.String(),
        revision,
        account: Type.Optional(Type.String({ description: "Username of the agent's panel account." })),
        seatId: Type.Optional(
          Type.String({ description: "The agent's usual seat, which may have been deleted." }),
        ),
      }),
    ),
    trunks: Type.Array(
      Type.Object({
        id: Type.String(),
        name: Type.Optional(Type.String()),
        kind: Type.String(),
        host: Type.String(),
        port: Type.Integer(),
        transport: Type.String(),
        callsMax: Type.Integer(),
        isEmergencyTrunk: Type.Boolean(),
        backupFor: Type.Optional(Type.String()),
        usesSrv: Type.Optional(Type.Boolean()),
        callerId: Type.String(),
        drWay: Type.String({ description: "How the trunk's calls reach the DR site after a promotion." }),
      }),
    ),
    reasons: coded,
    dispositions: Type.Array(Type.Object({ code: Type.String(), names, filledInFor: Type.Optional(ids) })),
    enquiries: Type.Optional(coded),
    wrapUpMs: Type.Optional(Type.Number({ description: 'Longest wrap-up after a call.' })),
    oneSided: Type.Optional(
      Type.Array(
        Type.Object({
          departmentId: Type.String(),
          node: Type.String(),
          isOfEmergencies: Type.Boolean({ description: 'Only emergency calls are affected.' }),
        }),
        {
          description:
            'Departments whose seats are all dispatched by one node; during a partition the other node has no agents for them.',
        },
      ),
    ),
    hospital: Type.Optional(names),
    numberPlan: Type.Optional(
      Type.Object(
        {
          countryCode: Type.String(),
          areaCode: Type.String(),
          nationalPrefix: Type.String(),
          internationalPrefix: Type.String(),
          shortDigitsMax: Type.Integer(),
        },
        { description: "The site's numbering plan." },
      ),
    ),
  }),
);
export type Directory = Static<typeof DirectoryView>;
