import type { EmergencyOutcome, EncryptedEmergency, NewEmergency } from '#cluster/schema/emergencies.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import {
  encryptEmergency,
  planCloseEmergency,
  planEmergencyReport,
  planOpenEmergency,
} from '#cluster/store/emergency-rows.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTables, putRows, readLines } from '#test/support/store/test-tables.js';

const CALL = {
  id: 'c',
  channel: 'call',
  reason: 'emergency',
  department: 'er',
  contactId: 'c',
  wallMs: 1000,
} as const;
const LOOSE = { ...CALL, channel: 'chat', reason: 'unopened', contactId: undefined } as const;

type Plans = readonly (readonly Statement[])[];

const open = (entry: Partial<EncryptedEmergency> = {}) =>
  planEmergencyReport({ entry: { ...CALL, ...entry } });
const end = (
  outcome: EmergencyOutcome,
  wallMs: number,
  entry: Partial<EncryptedEmergency> = {},
  by?: string,
) => planEmergencyReport({ entry: { ...CALL, ...entry }, closing: { outcome, wallMs, by } });
const close = (outcome: EmergencyOutcome, wallMs: number, id = 'c', condition?: Statement) => [
  planCloseEmergency(dataKey, id, { outcome, wallMs, by: 'li' }, condition),
];

async function apply(t: TestContext, plans: Plans, columns: string, calls: readonly Row[] = []) {
  const port = await openTables(t, ['emergencies', 'calls']);
  if (calls.length > 0) await putRows(port, 'calls', ...calls);
  await port.execute(plans.flat(), 5000);
  return (await readLines(port, `SELECT ${columns} FROM emergencies WHERE id NOT GLOB 'flood*'`)).join(', ');
}

cases(
  'the outcome of an emergency',
  (plans: Plans, t) => apply(t, plans, 'id, outcome, owner, created_wall_ms, closed_wall_ms'),
  [
    ['is absent while it is open, however often it is reported', [open(), open({ wallMs: 1500 })], 'c 1000'],
    [
      'comes with a report that is the first to arrive',
      [end('conversation', 2000)],
      'c conversation 1000 2000',
    ],
    ['names its agent', [end('endedByAgent', 2000, {}, 'agent:1')], 'c endedByAgent agent:1 1000 2000'],
    [
      'is the first of two',
      [open(), close('helped', 2000), close('nuisance', 3000)],
      'c helped li 1000 2000',
    ],
    [
      'closes no other entry',
      [open(), open({ id: 'd' }), close('helped', 2000)],
      'c helped li 1000 2000, d 1000',
    ],
    [
      "is the agent's word after a conversation",
      [end('conversation', 2000), end('nuisance', 3000)],
      'c nuisance 1000 3000',
    ],
    [
      "is not the agent's word after a user's",
      [open(), close('referred', 2000), end('helped', 3000)],
      'c referred li 1000 2000',
    ],
    ['is not a later move', [end('conversation', 2000), end('moved', 3000)], 'c conversation 1000 2000'],
    ['is not stored if its condition fails', [open(), close('helped', 2000, 'c', ['? = 1', 0])], 'c 1000'],
    ['is never earlier than the entry', [end('conversation', 900)], 'c conversation 1000 1000'],
    [
      'survives a late opening',
      [open(), close('helped', 2000), open({ wallMs: 2000 })],
      'c helped li 1000 2000',
    ],
    ['ends with a later emergency', [open(), close('helped', 2000), open({ wallMs: 2001 })], 'c 2001'],
    [
      "does not end with another entry's emergency",
      [open(), close('helped', 2000), open({ id: 'd', wallMs: 2001 })],
      'c helped li 1000 2000, d 2001',
    ],
    [
      'stays if the condition of the later emergency fails',
      [open(), close('helped', 2000), planOpenEmergency(dataKey, { ...CALL, wallMs: 2001 }, ['? = 1', 0])],
      'c helped li 1000 2000',
    ],
    [
      'of an earlier emergency does not close the reopened entry',
      [end('withdrawn', 2000), open({ wallMs: 2001 }), end('withdrawn', 2000)],
      'c 2001',
    ],
    ['needs an entry, whose condition must hold', [planOpenEmergency(dataKey, CALL, ['? = 1', 0])], ''],
  ],
);

const KNOWN = { phone: 'p', phoneHash: 'h', text: 't', inviteHash: 'i' };

cases(
  'the details of an emergency',
  (plans: Plans, t) => apply(t, plans, 'reason, department, count, phone, phone_hash, text, invite_hash'),
  [
    ['are added later', [open(), open({ ...KNOWN, department: 'icu' })], 'emergency icu 1 p h t i'],
    ['survive a report without them', [open(KNOWN), open()], 'emergency er 1 p h t i'],
    ['raise a suspicion to an emergency', [open({ reason: 'suspected' }), open()], 'emergency er 1'],
    ['never lower an emergency to a suspicion', [open(), open({ reason: 'suspected' })], 'emergency er 1'],
    ['mark a call as rejected', [open(), open({ reason: 'rejected' })], 'rejected er 1'],
    ['keep a rejection', [open({ reason: 'rejected' }), open()], 'rejected er 1'],
    ['do not return to a closed entry', [end('conversation', 2000), open(KNOWN)], 'emergency er 1'],
    ["lose the copy of a conversation's text", [end('conversation', 2000, KNOWN)], 'emergency er 1 p h i'],
    ['keep the only copy of a text', [end('helped', 2000, { ...LOOSE, ...KNOWN })], 'unopened er 1 p h t i'],
    ['lose the number with a withdrawal', [end('withdrawn', 2000, KNOWN)], 'emergency er 1 i'],
    [
      'keep the number if the withdrawal is outdated',
      [open({ ...KNOWN, wallMs: 3000 }), end('withdrawn', 2000)],
      'emergency er 1 p h t i',
    ],
  ],
);

const FIRST = { inviteHash: 'i', phoneHash: 'h' };
const twin = (outcome: EmergencyOutcome, wallMs: number, entry: Partial<EncryptedEmergency> = {}) =>
  end(outcome, wallMs, { ...FIRST, id: 'twin', ...entry });

cases(
  'an entry whose INVITE has also reached the other node',
  async (plans: Plans, t) => (await apply(t, plans, "id || '=' || IFNULL(outcome, 'open')")).split(', ')[0],
  [
    ['ends with the conversation there', [open(FIRST), twin('conversation', 1001)], 'c=moved'],
    ['ends if an agent has ended it there', [open(FIRST), twin('endedByAgent', 5000)], 'c=moved'],
    ["ends with the agent's word there", [open(FIRST), twin('nuisance', 5000)], 'c=moved'],
    ['ends if it is reported afterwards', [twin('conversation', 5000), open(FIRST)], 'c=moved'],
    ['stays open if the twin has only moved', [open(FIRST), twin('moved', 5000)], 'c=open'],
    ['stays open if the twin had ended before', [open(FIRST), twin('conversation', 1000)], 'c=open'],
    [
      'stays open for another INVITE',
      [open(FIRST), twin('conversation', 5000, { inviteHash: 'j' })],
      'c=open',
    ],
    [
      'stays open if it arrives after another INVITE',
      [twin('conversation', 5000, { inviteHash: 'j' }), open(FIRST)],
      'c=open',
    ],
    [
      'stays open for another number',
      [open(FIRST), twin('conversation', 5000, { phoneHash: 'g' })],
      'c=open',
    ],
    ['ends within a minute', [open(FIRST), twin('conversation', 90_000, { wallMs: 60_999 })], 'c=moved'],
    [
      'stays open for a reused Call-ID',
      [open(FIRST), twin('conversation', 90_000, { wallMs: 61_000 })],
      'c=open',
    ],
    [
      'stays open if it reuses the Call-ID of a long call',
      [twin('conversation', 90_000), open({ ...FIRST, wallMs: 61_000 })],
      'c=open',
    ],
  ],
);

interface LaterCall {
  readonly entry?: Partial<EncryptedEmergency>;
  readonly later?: Partial<EncryptedEmergency>;
  readonly endedWallMs?: number | null;
  readonly outcome?: EmergencyOutcome | null;
  readonly before?: readonly Statement[];
  readonly after?: readonly Statement[];
}

cases(
  'an entry whose number has a later conversation',
  async ({ entry, later, endedWallMs = 3000, outcome = 'helped', before = [], after = [] }: LaterCall, t) => {
    const report = planEmergencyReport({
      entry: { ...CALL, id: 'later', phoneHash: 'h', wallMs: 3000, ...later },
      closing: outcome === null ? undefined : { outcome, wallMs: 5000 },
      talkWallMs: 3000,
    });
    const plans = [open({ phoneHash: 'h', ...entry }), before, report, after];
    const calls = [{ call_id: 'c', ended_wall_ms: endedWallMs }];
    return (await apply(t, plans, 'id, outcome, has_talked', calls)).split(', ')[0];
  },
  [
    ["ends with the agent's word", {}, 'c helped 1'],
    ['is only marked without a word', { outcome: 'conversation' }, 'c 1'],
    ['is only marked if that call was cut', { outcome: null }, 'c 1'],
    ['is only marked if a user has taken it', { before: [["UPDATE emergencies SET owner = 'li'"]] }, 'c 1'],
    [
      'is marked by its own callback',
      { outcome: null, entry: { channel: 'chat' }, later: { id: 'c' } },
      'c 1',
    ],
    ['is not marked by its own call', { outcome: null, entry: { wallMs: 3000 }, later: { id: 'c' } }, 'c 0'],
    ['loses the mark with a new emergency', { after: open({ wallMs: 6000 }) }, 'c 0'],
    ['is untouched for another number', { entry: { phoneHash: 'g' } }, 'c 0'],
    [
      'is untouched for withheld numbers',
      { entry: { phoneHash: undefined }, later: { phoneHash: undefined } },
      'c 0',
    ],
    ['is untouched if it is a chat', { entry: { channel: 'chat' } }, 'c 0'],
    ['is untouched if it is newer', { entry: { wallMs: 3000 } }, 'c 0'],
    ['is untouched if its call is live', { endedWallMs: null }, 'c 0'],
    ['is untouched if the calls have overlapped', { endedWallMs: 3001 }, 'c 0'],
  ],
);

const flood = (count: number, reason = 'unopened'): readonly Statement[] => [
  [
    `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
      INSERT INTO emergencies (id, channel, reason, department, created_wall_ms, changed_wall_ms)
      SELECT 'flood' || i, 'chat', ?, '', 0, 0 FROM n`,
    count,
    reason,
  ],
];

cases('a message in a flood', (plans: Plans, t) => apply(t, plans, 'id, count, text'), [
  ['has its own entry as number 2,000', [flood(1999), open(LOOSE), open(LOOSE)], 'c 1'],
  [
    'is counted above 2,000, and the latest text is kept',
    [flood(2000), open({ ...LOOSE, text: 'one' }), open({ ...LOOSE, id: 'd', text: 'two' })],
    'excess-unopened 2 two',
  ],
  ['is listed if it has a number', [flood(2000), open({ ...LOOSE, phone: 'p' })], 'c 1'],
  ['is listed if it has a conversation', [flood(2000), open({ ...LOOSE, contactId: 'c' })], 'c 1'],
  ['is listed if the flood has another reason', [flood(2000, 'unreadable'), open(LOOSE)], 'c 1'],
  ['is listed once an entry is closed', [flood(2000), close('nuisance', 1, 'flood1'), open(LOOSE)], 'c 1'],
  [
    'starts a new count after the excess was closed',
    [flood(2000), open(LOOSE), close('nuisance', 2000, 'excess-unopened'), open({ ...LOOSE, wallMs: 3000 })],
    'excess-unopened 1',
  ],
]);

cases(
  'the number and the text of an entry',
  ({ isLoaded = true, ...entry }: Partial<NewEmergency> & { isLoaded?: boolean }) => {
    const key = isLoaded ? dataKey : ({ isLoaded } as DataKeyPort);
    const { phone, phoneHash, text } = encryptEmergency(key, { ...CALL, ...entry });
    return [
      phone && dataKey.decrypt('emergencies.phone', phone),
      phoneHash,
      text && dataKey.decrypt('emergencies.text', text).length,
    ];
  },
  [
    ['are encrypted', { phone: '138', text: 'x'.repeat(4001) }, ['138', dataKey.hashes('138')[0], 4000]],
    ['may be unknown', {}, [undefined, undefined, undefined]],
    [
      'are left out without the key',
      { phone: '138', text: 'x', isLoaded: false },
      [undefined, undefined, undefined],
    ],
  ],
);

cases(
  'the note of an outcome',
  async (note: string | undefined, t) => {
    const closing = planCloseEmergency(dataKey, 'c', { outcome: 'helped', wallMs: 2000, note });
    const stored = await apply(t, [planOpenEmergency(dataKey, CALL), [closing]], 'outcome, note');
    return stored.replace(/(?<= ).+/, (encrypted) => dataKey.decrypt('emergencies.note', encrypted));
  },
  [
    ['is encrypted', 'ambulance sent', 'helped ambulance sent'],
    ['is optional', undefined, 'helped'],
  ],
);
