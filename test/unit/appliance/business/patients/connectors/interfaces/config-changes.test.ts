import {
  decideTest,
  describeChange,
  listChanges,
  planSample,
} from '#appliance/business/patients/connectors/interfaces/config-changes.js';
import type { InterfaceConfig, MappedOperation } from '#cluster/schema/interfaces.js';
import { fhirConfig, httpConfig, soapConfig } from '#test/support/business/web-adapters.js';
import { cases } from '#test/support/cases.js';
import { pushConfig } from '#test/support/his/pushed-messages.js';

const ADDRESS = 'https://his.example/a';
const operation = (name: MappedOperation['name'], changes = {}): MappedOperation => ({
  name,
  fields: { id: 'a' },
  statuses: {},
  ...changes,
});
const [SLOTS, FIND, POLL] = [operation('listSlots'), operation('findPatients'), operation('pollPatients')];
const HTTP = httpConfig(ADDRESS, { uses: ['slots'], operations: [SLOTS, FIND, POLL] });
const PUSH = pushConfig(2580);
const withSlots = (changes: object) => ({ operations: [{ ...SLOTS, ...changes }, FIND, POLL] });
type Given = readonly [changes: object, saved?: InterfaceConfig];

cases<Given>(
  'what the approver of an interface sees',
  ([changes, saved = HTTP]) => listChanges(saved, { ...saved, ...changes }).map(describeChange),
  [
    ['nothing for a name, a deadline or the switch', [{ name: 'B', deadlineMs: 200, isEnabled: false }], []],
    ['nothing for a password or a certificate', [{ secrets: { password: 'b' }, certificate: 'c' }], []],
    ['nothing for an interval', [withSlots({ intervalSeconds: 5, daysAhead: 5, daysBack: 5 })], []],
    ['nothing for another order', [{ operations: [POLL, FIND, SLOTS] }], []],
    ['nothing for an empty text', [withSlots({ action: '' })], []],
    ['nothing for a use less', [{ uses: [] }], []],
    ['a further use', [{ uses: ['slots', 'reports'] }], ['uses.reports: reports']],
    ['a field', [withSlots({ fields: { id: 'b' } })], ['operations.listSlots.fields.id: a → b']],
    ['a removed field', [withSlots({ fields: {} })], ['operations.listSlots.fields.id: a → ∅']],
    [
      'a field with the name of a free setting',
      [withSlots({ fields: { id: 'a', name: 'n' } })],
      ['operations.listSlots.fields.name: n'],
    ],
    [
      'a second operation of one name',
      [{ operations: [SLOTS, FIND, POLL, SLOTS] }],
      ['operations.listSlots#2.name: listSlots', 'operations.listSlots#2.fields.id: a'],
    ],
    [
      'a template on one line, with its invisible characters',
      [withSlots({ template: 'a\n  b\u202E' })],
      ['operations.listSlots.template: a ⏎ b\\u{202e}'],
    ],
    [
      'the query of a URL, but not its key',
      [{ url: `${ADDRESS}?key=k&campus=2` }],
      [`url: ${ADDRESS} → ${ADDRESS}?key=…&campus=2`],
    ],
    ['a new CA', [{ caCertificate: 'c' }], ['caCertificate: PEM']],
    ['that a token changes', [{ secrets: { token: 't' } }, PUSH], ['secrets.token: ******** → ********']],
    [
      'only the new sender',
      [{ inbound: { ...PUSH.inbound, sources: ['10.0.0.1'] } }, PUSH],
      ['inbound.sources.10.0.0.1: 10.0.0.1'],
    ],
  ],
);

cases<Given>(
  'a connection test',
  ([changes, saved = HTTP]) => decideTest(saved.kind, listChanges(saved, { ...saved, ...changes })),
  [
    ['is whole for the saved settings', [{}], 'approved'],
    [
      'is whole if only other requests have changed',
      [{ operations: [], requests: [], uses: ['reports'] }],
      'approved',
    ],
    ['only connects to another URL', [{ url: `${ADDRESS}/b`, requests: [] }], 'connection'],
    ['only connects with another test request', [{ operations: [operation('test')] }], 'connection'],
    ['only connects with another result path', [{ resultPath: '//a' }, soapConfig(ADDRESS)], 'connection'],
    ['gives another FHIR server no saved secret', [{ url: `${ADDRESS}/b` }, fhirConfig(ADDRESS)], 'fixed'],
    ['keeps the token of a listener', [{ idPath: '//a' }, PUSH], 'approved'],
  ],
);

cases<readonly [changes: object, index: number, input?: string]>(
  'a sample from the HIS',
  ([changes, index, input = '']) =>
    planSample(HTTP, { ...HTTP, ...changes }, index, input)?.map(describeChange),
  [
    ['of approved slots needs no approval', [{}, 0], undefined],
    [
      'of an approved list needs none while other parts change',
      [{ ...withSlots({ path: '/b' }), requests: [], uses: ['reports'] }, 2],
      undefined,
    ],
    ['of a changed operation needs one', [withSlots({ path: '/b' }), 0], ['operations.listSlots.path: /b']],
    ['with a changed result path needs one', [{ resultPath: 'a' }, 0], ['resultPath: a']],
    ['about a person needs one', [{}, 1, '13911110001'], ['phone: …0001']],
    ['does not show a short key', [{}, 1, '123456'], ['phone: …']],
  ],
);
