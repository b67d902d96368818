/** The shapes in which a FHIR server may describe a stay. test/contract/channels/follow-up-fhir.test.ts enrols them. */
import type { Encounter } from '#cluster/contracts/patient.js';
import {
  createContext,
  createExchange,
  fhirConfig,
  serveHttp,
  openFhirAdapter,
} from '#test/support/business/web-adapters.js';
import { assert, spec } from '#test/support/spec.js';

const coded = (code: string) => ({ coding: [{ code }] });
const condition = (id: string, code: string, changes: object = {}) => ({
  resourceType: 'Condition',
  id,
  code: coded(code),
  ...changes,
});
const listed = (reference: string, use: string) => ({ condition: { reference }, use: coded(use) });
const ward = (display: string, end: string) => ({ location: { display }, period: { end } });
const OWN = { encounter: { reference: 'Encounter/e1' } };
const IDENTIFIER = { system: 'urn:example:mrn', value: '7' };
const END = '2027-02-28T09:00:00+08:00';

/** What is expected, the changes to the encounter, and the other resources on the server. */
const CASES: Readonly<Record<string, readonly [Partial<Encounter>, object, ...object[]]>> = {
  'a contained final diagnosis beside an admitting one': [
    { diagnoses: ['J18.9'], finalDiagnoses: ['J18.9'] },
    {
      diagnosis: [listed('#a', 'AD'), listed('#d', 'DD')],
      contained: [condition('a', 'I50.9'), condition('d', 'J18.9')],
    },
  ],
  'no admitting diagnosis in place of a refuted final one': [
    { diagnoses: [] },
    { diagnosis: [listed('Condition/a', 'AD'), listed('Condition/d', 'DD')] },
    condition('a', 'I50.9'),
    condition('d', 'I50.9', { verificationStatus: coded('refuted') }),
  ],
  'conditions that refer to it, without the problem list and other stays': [
    { diagnoses: ['I50.9'], finalDiagnoses: [] },
    { reasonCode: [coded('R06.0')] },
    condition('a', 'I50.9', OWN),
    condition('b', 'E11.9', { ...OWN, category: [coded('problem-list-item')] }),
    condition('c', 'J18.9', { encounter: { reference: 'Encounter/e2' } }),
  ],
  'the reasons if it has no diagnosis': [
    { diagnoses: ['R06.0', 'I50.9'] },
    { reasonCode: [coded('R06.0')], reasonReference: [{ reference: 'Condition/a' }] },
    condition('a', 'I50.9'),
  ],
  'the last ward, the service and the provider': [
    { departments: ['MED', 'o1', '心内科', 'CARD', '七病区'] },
    {
      serviceType: coded('MED'),
      serviceProvider: { reference: 'Organization/o1' },
      location: [ward('七病区', END), ward('ICU', '2027-02-20')],
    },
    { resourceType: 'Organization', id: 'o1', name: '心内科', identifier: [{ value: 'CARD' }] },
  ],
  'a date alone as the end of that day in the hospital': [
    { endWallMs: Date.parse('2027-03-01T00:00:00+08:00') - 1 },
    { period: { end: '2027-02-28' } },
  ],
  'the time of the discharge from the history': [
    { status: 'ended', endWallMs: Date.parse(END) },
    { period: undefined, statusHistory: [{ status: 'finished', period: { start: END } }] },
  ],
  'an admission without a time': [{ status: 'reopened' }, { status: 'in-progress', period: undefined }],
  'an outpatient visit of a patient who is named by an identifier': [
    { isInpatient: false },
    { class: { code: 'AMB' }, subject: { identifier: IDENTIFIER } },
  ],
  'a stay that is part of an emergency visit': [
    { status: 'ended' },
    {
      partOf: { reference: '#er' },
      contained: [
        {
          resourceType: 'Encounter',
          id: 'er',
          status: 'finished',
          class: { code: 'EMER' },
          subject: { reference: 'Patient/p1' },
        },
      ],
    },
  ],
  'a planned stay as none': [{ status: 'cancelled' }, { status: 'planned' }],
};

spec('FHIR encounters', (it) => {
  for (const [name, [expected, changes, ...others]] of Object.entries(CASES))
    it(`reads ${name}`, async (t) => {
      const stay = {
        resourceType: 'Encounter',
        id: 'e1',
        status: 'finished',
        class: { code: 'IMP' },
        subject: { reference: 'Patient/p1' },
        period: { end: END },
      };
      const all = [
        { ...stay, ...changes },
        { resourceType: 'Patient', id: 'p1', identifier: [IDENTIFIER] },
        ...others,
      ];
      const body = { resourceType: 'Bundle', entry: all.map((resource) => ({ resource })) };
      const { url } = await serveHttp(t, () => ({ body }));
      const query = { feed: 'Encounter', sinceWallMs: 0, known: new Set<string>() } as const;
      const page = await openFhirAdapter(fhirConfig(url), createContext()).listChanges(
        query,
        createExchange(),
      );
      assert.equal(
        page.changes.map(({ patient, encounter }) => [patient.id, { ...encounter, ...expected }]),
        [['p1', page.changes[0]?.encounter]],
      );
    });
});
