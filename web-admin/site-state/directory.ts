/** What the site has, as call control knows it: names for the ids of everything else. */
import Type, { type Static } from 'typebox';
import { frozen } from '../http/endpoint.js';

const ids = Type.Array(Type.String());
const names = Type.Object({ zh: Type.String(), en: Type.String() });
const revision = Type.String({ description: 'Whoever changes it says which one he has seen.' });
const coded = Type.Array(Type.Object({ code: Type.String(), names }));

export const DirectoryView = frozen(
  Type.Object({
    departments: Type.Array(
      Type.Object({
        id: Type.String(),
        names,
        isEmergency: Type.Optional(Type.Boolean({ description: 'Numbers for emergencies lead there.' })),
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
    callTakers: Type.Array(
      Type.Object({
        id: Type.String(),
        name: Type.String(),
        departments: ids,
        skills: ids,
        language: Type.String(),
        revision,
        account: Type.Optional(Type.String({ description: 'In the panel.' })),
      }),
    ),
    trunks: Type.Array(
      Type.Object({
        id: Type.String(),
        kind: Type.String(),
        host: Type.String(),
        port: Type.Integer(),
        transport: Type.String(),
        callsMax: Type.Integer(),
        isEmergencyTrunk: Type.Boolean(),
        backupFor: Type.Optional(Type.String()),
        callerId: Type.String(),
        drWay: Type.String({ description: 'How its calls come to the DR site after a promotion.' }),
      }),
    ),
    reasons: coded,
    dispositions: coded,
    oneSided: Type.Optional(
      Type.Array(
        Type.Object({
          departmentId: Type.String(),
          node: Type.String(),
          isOfEmergencies: Type.Boolean({ description: 'Of emergencies alone.' }),
        }),
        {
          description:
            'Departments that one node alone serves: cut off, the other one has nobody for their callers.',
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
        { description: 'How numbers are written there.' },
      ),
    ),
  }),
);
export type Directory = Static<typeof DirectoryView>;
