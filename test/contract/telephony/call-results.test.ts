/** The one result of a call, in the history, its filter, its export and the reports, and for the agent who dialled. */
import type { ContactSummary } from '#appliance/business/channels/contacts/schemas.js';
import { RollUp } from '#appliance/business/workforce/reports/index.js';
import type { Report } from '#appliance/business/workforce/reports/schemas.js';
import { dayOf } from '#cluster/base/calendar.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { planFailedCall } from '#test/support/panel/contact-records.js';
import { openReportPanel, startStore, STORE_MS } from '#test/support/reports/report-site.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTicketPanel, type TicketPanel, type User } from '#test/support/tickets/ticket-site.js';

/** The call's ID, its result, the stored end reason, and the findings in their order. */
const CALLS = [
  ['dead trunk', 'unreachable', 'noAnswer', 'unreachable'],
  ['congested with 480', 'congestion', 'noAnswer', 'congestion'],
  ['congested with 486', 'congestion', 'busy', 'congestion'],
  ['no free channel', 'noTrunk', 'noAnswer', 'noTrunk'],
  ['unplugged phone', 'phoneUnreachable', 'noAnswer', 'phoneUnreachable'],
  ['wrong password', 'password', 'refused', 'password'],
  ['overloaded', 'noCapacity', 'refused', 'noCapacity'],
  ['dead trunk, muted agent', 'unreachable', 'noAnswer', 'unreachable', 'noAudio'],
  ['rang over the backup', 'noAnswer', 'noAnswer', 'unreachable', 'noAnswer'],
  ['busy with 503', 'busy', 'refused', 'busy'],
  ['no findings', 'noAnswer', 'noAnswer'],
  ['given up on the backup', 'abandoned', 'abandoned', 'unreachable'],
] as const;

spec('the result of a call', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  let panel: TicketPanel;
  let manager: User;
  let period: { from: number; to: number };
  const search = async (filter: object = {}) =>
    (
      await manager<{ contacts: ContactSummary[] }>('POST', 'contacts/search', {
        ...period,
        limit: 50,
        ...filter,
      })
    ).contacts;

  before(async (t) => {
    store = await startStore(t);
    panel = await openTicketPanel(t, store, {
      cdrs: new RqliteCdrs({ store, dataKey, deadlineMs: STORE_MS }),
    });
    manager = await panel.user(['dutyManager']);
    const to = Math.floor(panel.clock.wallMs());
    period = { from: to - HOUR_MS, to };
    await store.execute(
      CALLS.flatMap(([id, , reason, ...found], at) => planFailedCall(id, to - 40_000 - at, reason, ...found)),
      STORE_MS,
    );
  });

  it('is the last diagnosis of the signalling, in the list, the filter and the export', async () => {
    assert.equal(
      (await search()).map(({ contactId, diagnosis, endReason }) => [contactId, diagnosis ?? endReason]),
      CALLS.map(([id, result]) => [id, result]),
    );
    const idsOf = async (outcome: string) => (await search({ outcome })).map(({ contactId }) => contactId);
    assert.equal(await idsOf('noAnswer'), ['rang over the backup', 'no findings']);
    assert.equal(await idsOf('busy'), ['busy with 503']);
    const { file } = await manager<{ file: Buffer }>('POST', 'calls/csv', period);
    assert.match(file.toString(), /^dead trunk,.*,unreachable,/m);
  });

  it('is told to the agent who has dialled, and to no other account', async () => {
    const agent = await panel.user(['agent'], ['pharmacy']);
    const other = await panel.user(['agent'], ['reception']);
    const { directory } = panel.live;
    const agents = [
      {
        id: '1001',
        name: '王芳',
        departments: [],
        account: panel.identity.options.cache.accounts.at(-2)!.name,
      },
    ];
    panel.answers.set('directory', { ...directory, agents });
    await panel.live.refreshDirectory();
    const read = async (user: User) => (await user<{ call: object | null }>('GET', 'dialled-call')).call;
    assert.equal(await read(agent), {
      endedWallMs: period.to - 8000,
      endReason: 'noAnswer',
      diagnosis: 'unreachable',
    });
    assert.is(await read(other), null);
  });

  it('counts an incoming call that a fault kept from its extension as failed', async (t) => {
    await store.execute([["UPDATE calls SET direction = 'inbound'"]], STORE_MS);
    const reports = await openReportPanel(t, store);
    const { clock } = reports;
    const timeZone = 'Asia/Shanghai';
    const context = { store: new Store(store, clock), dataKey, clock, timeZone };
    const worker = new RollUp({ ...context, directory: () => reports.live.directory });
    while (await worker.step());
    const day = dayOf(period.to, timeZone);
    const reader = await reports.user(['dutyManager']);
    const { totals } = await reader<Report>('GET', `reports?first=${day}&last=${day}`);
    assert.equal([totals.callsFailed, totals.callsUnanswered, totals.callsRefused], [7, 3, 1]);
  });
});
