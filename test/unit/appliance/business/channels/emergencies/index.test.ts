import type { Actor } from '#appliance/business/base/model/actor.js';
import {
  closeEmergencies,
  closeGroup,
  readClosed,
  readEmergencies,
  readRejectedUntil,
  takeEmergency,
} from '#appliance/business/channels/emergencies/index.js';
import type { GroupClosing } from '#appliance/business/channels/emergencies/schemas.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const NOW_MS = 1_700_000_000_000;
const LI: Actor = {
  accountId: 'li',
  name: 'li',
  displayName: '',
  roles: ['supervisor'],
  departments: ['er'],
};
const SOURCE = { department: 'er', channel: 'chat', reason: 'emergency' } as const;
const ENTRY = { ...SOURCE, id: 'e', contact_id: 'e', created_wall_ms: 100 };
const FIRST_PAGE = Array.from({ length: 50 }, (_, index) => ({
  ...SOURCE,
  id: `p${index}`,
  created_wall_ms: index,
}));
const REPORT = { entry: { ...SOURCE, id: 'e', contactId: 'e', wallMs: 100 } };

interface Given {
  readonly entry?: Row;
  readonly conversation?: Row;
  readonly liveIds?: readonly string[];
}

async function open(t: TestContext, entries: readonly Row[], conversation?: Row) {
  const context = await openTableContext(t, ['emergencies', 'conversations', 'conversation_messages']);
  const { port } = context.store;
  if (entries.length > 0) await putRows(port, 'emergencies', ...entries);
  if (conversation !== undefined)
    await putRows(port, 'conversations', { id: 'e', state: 'queued', emergency_wall_ms: 1, ...conversation });
  const read = async (columns: string) =>
    (await readLines(port, `SELECT ${columns} FROM emergencies`)).join(', ');
  return { context, read };
}

cases(
  'the 51st emergency of a kind',
  async ({ entry, conversation, liveIds = [], page }: Given & { page?: number }, t) => {
    const { context } = await open(t, [...FIRST_PAGE, { ...ENTRY, ...entry }], conversation);
    const { rows, groups } = await readEmergencies(context.store, liveIds, page);
    return [rows.length, groups];
  },
  [
    [
      'is grouped',
      { entry: { count: 3 } },
      [50, [{ ...SOURCE, count: 3, oldestWallMs: 100, newestWallMs: 100 }]],
    ],
    ['is on the next page', { page: 1 }, [1, []]],
    ['is left out once it is closed', { entry: { outcome: 'helped', owner: 'li' } }, [50, []]],
    ['is not grouped once it is closed', { entry: { outcome: 'helped' } }, [50, []]],
    ['is listed if it has an owner', { entry: { owner: 'li' } }, [51, []]],
    ['is listed if its call is live', { liveIds: ['e'] }, [51, []]],
    ['is listed if its patient is queued', { conversation: {} }, [51, []]],
    ['is listed if its patient is with an agent', { conversation: { state: 'active' } }, [51, []]],
    ['is listed in another department', { entry: { department: 'icu' } }, [51, []]],
    ['is listed in another channel', { entry: { channel: 'sms' } }, [51, []]],
    ['is listed for another reason', { entry: { reason: 'suspected' } }, [51, []]],
  ],
);

cases(
  'closing a group',
  async (given: Given & { closing?: Partial<GroupClosing>; actor?: Partial<Actor> }, t) => {
    const { context, read } = await open(
      t,
      [...FIRST_PAGE, { ...ENTRY, ...given.entry }],
      given.conversation,
    );
    const closing = {
      ...SOURCE,
      outcome: 'nuisance',
      oldestWallMs: 0,
      newestWallMs: 100,
      ...given.closing,
    } as const;
    const actor = { ...LI, ...given.actor };
    const code = await findErrorCode(() => closeGroup(context, actor, closing, given.liveIds ?? []));
    return code ?? (await read("GROUP_CONCAT(id || ' ' || outcome)"));
  },
  [
    ['closes what is behind the first page', {}, 'e nuisance'],
    ['includes its oldest entry', { closing: { oldestWallMs: 100 } }, 'e nuisance'],
    ['leaves an older entry', { closing: { oldestWallMs: 101, newestWallMs: 200 } }, ''],
    ['leaves what has arrived since', { closing: { newestWallMs: 99 } }, ''],
    ['leaves an entry that has an owner', { entry: { owner: 'wu' } }, ''],
    ['leaves a live call', { liveIds: ['e'] }, ''],
    ['leaves a patient who is queued', { conversation: {} }, ''],
    ['leaves a patient who is with an agent', { conversation: { state: 'active' } }, ''],
    ['includes a conversation that has ended', { conversation: { state: 'ended' } }, 'e nuisance'],
    ['leaves another channel', { closing: { channel: 'sms' } }, ''],
    ['leaves another reason', { closing: { reason: 'suspected' } }, ''],
    ['leaves another department', { closing: { department: 'icu' }, actor: { roles: ['dutyManager'] } }, ''],
    ["is refused outside the user's departments", { actor: { departments: ['icu'] } }, 'PANEL_BAD_REQUEST'],
  ],
);

cases(
  "a user's outcome",
  async ({ stored, note }: { stored?: Row; note?: string }, t) => {
    const other = { ...ENTRY, id: 'other', outcome: 'endedByAgent' };
    const entries = [other, { ...ENTRY, id: 'open' }, ...(stored ? [{ ...ENTRY, ...stored }] : [])];
    const { context, read } = await open(t, entries);
    await closeEmergencies(context, LI, { ids: ['e'], outcome: 'helped', ...(note && { note }) }, [REPORT]);
    const text = await read("id, outcome, owner, '<' || note || '>'");
    return text.replace(/<(.+)>/, (_, encrypted: string) =>
      context.dataKey.decrypt('emergencies.note', encrypted),
    );
  },
  [
    ['closes only the named entry', { stored: {} }, 'e helped li, open, other endedByAgent'],
    ['closes an entry that the store lacks', {}, 'e helped li, open, other endedByAgent'],
    ['has an encrypted note', { note: 'seen' }, 'e helped li seen, open, other endedByAgent'],
    [
      'replaces the report of the hang-up',
      { stored: { outcome: 'endedByAgent' } },
      'e helped li, open, other endedByAgent',
    ],
    [
      'replaces no other outcome',
      { stored: { outcome: 'referred' } },
      'e referred, open, other endedByAgent',
    ],
  ],
);

cases(
  'taking an entry',
  async (stored: Row | undefined, t) => {
    const { context, read } = await open(t, [
      { ...ENTRY, id: 'other' },
      ...(stored ? [{ ...ENTRY, ...stored }] : []),
    ]);
    await takeEmergency(context, LI, 'e', [REPORT]);
    return read('id, owner, outcome, taken_wall_ms');
  },
  [
    ['leaves it open', {}, `e li ${NOW_MS}, other`],
    ['works before the store has it', undefined, `e li ${NOW_MS}, other`],
    ["replaces a colleague's name", { owner: 'wu' }, `e li ${NOW_MS}, other`],
    ['changes no closed one', { owner: 'wu', outcome: 'helped' }, 'e wu helped, other'],
  ],
);

cases(
  'a closed entry',
  async ({ entry, roles = LI.roles }: Given & { roles?: readonly string[] }, t) => {
    const { context } = await open(t, [{ ...ENTRY, outcome: 'helped', closed_wall_ms: 200, ...entry }]);
    return (await readClosed(context, { ...LI, roles })).length;
  },
  [
    ['is shown in its department', {}, 1],
    ['is hidden from other departments', { entry: { department: 'icu' } }, 0],
    ['is shown to the duty manager', { entry: { department: 'icu' }, roles: ['dutyManager'] }, 1],
    ['is hidden if the caller has moved to another entry', { entry: { outcome: 'moved' } }, 0],
  ],
);

cases(
  'the warning of a rejected call',
  async (entry: Row, t) =>
    readRejectedUntil((await open(t, [{ ...ENTRY, reason: 'rejected', ...entry }])).context),
  [
    ['lasts an hour from the call', { closed_wall_ms: NOW_MS - 3_599_999 }, 3_600_100],
    ['is over an hour after the closing', { closed_wall_ms: NOW_MS - 3_600_000 }, 0],
    ['is not given for other entries', { closed_wall_ms: NOW_MS, reason: 'emergency' }, 0],
  ],
);
