/** Who may settle a ticket, and the deadlines and the credit of each hand-over (docs/adr/0187). */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { TaskList } from '#appliance/business/patients/tasks/schemas.js';
import type { FoundTickets, TicketTotal, TicketView } from '#appliance/business/patients/tickets/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { attempt, open } from '#test/support/tickets/ticket-requests.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const REFUSED = 'TICKET_ACTION_REFUSED';
const at = (time: string): number => Date.parse(`2027-01-${time}:00+08:00`);
/** The complaints office works from 08:30 to 17:00 on weekdays. Paediatrics has no opening hours. */
const FRIDAY = at('15T10:00');
const MONDAY = at('18T10:00');

const step = (user: User, path: string, name: string, more: object = {}) =>
  attempt(user, 'POST', path, { step: name, text: '说明', ...more });
const send = (user: User, path: string, department: string) => step(user, path, 'dispatch', { department });
const view = (user: User, path: string) => user<TicketView>('GET', path);

/** Returns the rows of one group as `value count resolved late`. */
async function totalsOf(user: User, group: TicketTotal['group']): Promise<readonly string[]> {
  return Object.values(await user<Record<string, TicketTotal>>('POST', 'tickets/totals', {}))
    .filter((row): row is TicketTotal => typeof row === 'object')
    .filter((row) => row.group === group)
    .map(({ value, count, resolved, late }) => [value, count, resolved, late].join(' '))
    .toSorted();
}

spec("a ticket's life", { deadlineMs: 300_000 }, (it, before) => {
  let store: StorePort;
  const start = async (t: TestContext) => {
    await store.execute([['DELETE FROM tickets'], ['DELETE FROM ticket_events']], 20_000);
    const panel = await openTicketPanel(t, store, { clock: new FakeClock({ wallMs: FRIDAY }) });
    const worker = new BusinessNode(t, store, createAdapter);
    return {
      panel,
      /** Sessions end as time passes, so the office logs in again. */
      officeAt: async (wallMs: number) => {
        await panel.clock.advance(wallMs - panel.clock.wallMs());
        return panel.user(['supervisor'], ['complaints']);
      },
      escalate: async () => {
        worker.clock.shiftMs = panel.clock.wallMs() - Date.now();
        await worker.tick();
      },
    };
  };

  before(async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
  });

  for (const role of ['agent', 'supervisor', 'dutyManager', 'handler'])
    it(`lets the pharmacy's ${role} only reply to or return what was sent to the pharmacy`, async (t) => {
      const { panel, officeAt } = await start(t);
      const [office, member] = [await officeAt(FRIDAY), await panel.user([role], ['pharmacy'])];
      for (const type of ['complaint', 'suggestion']) {
        const path = await open(office, { type });
        await send(office, path, 'pharmacy');
        for (const change of [{ status: 'closed', rating: 5 }, { owner: '' }, { department: 'reception' }])
          assert.is(await attempt(member, 'PATCH', path, change), REFUSED, JSON.stringify(change));
        assert.is(await send(member, path, 'reception'), REFUSED);
        assert.is(await step(member, path, 'reply'), 'ok');
        assert.is(await attempt(member, 'PATCH', path, { status: 'closed', rating: 5 }), REFUSED);
        assert.is(await attempt(office, 'PATCH', path, { status: 'closed', rating: 2 }), 'ok');
      }
    });

  it('gives a complaint an owner when it is opened directly for the department that it is about', async (t) => {
    const { panel } = await start(t);
    const desk = await panel.user(['agent'], ['reception']);
    const named = await open(desk, { department: 'paediatrics', concerned: 'paediatrics' });
    const handler = await panel.user(['handler'], ['pharmacy']);
    const unnamed = await open(desk, { department: 'pharmacy' });
    for (const path of [named, unnamed]) assert.is((await view(desk, path)).owner, 'reception');
    assert.is(await step(handler, unnamed, 'reply'), 'ok');
    assert.is(await attempt(handler, 'PATCH', unnamed, { status: 'closed', rating: 5 }), REFUSED);
    assert.is(await attempt(desk, 'PATCH', named, { owner: '' }), 'ok');
    assert.is((await view(desk, named)).owner, 'reception');
  });

  it("is on the office's task list once the department has returned it", async (t) => {
    const { panel, officeAt } = await start(t);
    const [office, pharmacy] = [await officeAt(FRIDAY), await panel.user(['agent'], ['pharmacy'])];
    const countTasks = () =>
      Promise.all([office, pharmacy].map(async (user) => (await user<TaskList>('GET', 'tasks')).open));
    const path = await open(office);
    await send(office, path, 'pharmacy');
    assert.equal(await countTasks(), [0, 1]);
    await step(pharmacy, path, 'return');
    assert.equal(await countTasks(), [1, 0]);
  });

  it('counts a complaint for the department to which it was sent, unless another was entered', async (t) => {
    const { panel, officeAt } = await start(t);
    const [office, handler] = [await officeAt(FRIDAY), await panel.user(['handler'], ['pharmacy'])];
    const [direct, misdirected, entered] = [
      await open(office),
      await open(office),
      await open(office, { concerned: 'pharmacy' }),
    ];
    for (const path of [misdirected, entered]) {
      await send(office, path, 'pharmacy');
      await step(handler, path, 'return');
    }
    for (const path of [direct, misdirected, entered]) await send(office, path, 'paediatrics');
    assert.equal(await totalsOf(office, 'concerned'), ['paediatrics 2 0 0', 'pharmacy 1 0 0']);
  });

  for (const status of ['closed', 'resolved'])
    it(`needs a reason to be ${status} before the department's reply, and gives the department no credit`, async (t) => {
      const { panel, officeAt } = await start(t);
      const [office, handler] = [await officeAt(FRIDAY), await panel.user(['handler'], ['pharmacy'])];
      const path = await open(office);
      await send(office, path, 'pharmacy');
      for (const reason of [undefined, ' '])
        assert.is(await attempt(office, 'PATCH', path, { status }, reason), 'reason');
      assert.is(await attempt(office, 'PATCH', path, { status }, '患者撤回投诉'), 'ok');
      assert.is((await view(office, path)).events.at(-1)?.text, '患者撤回投诉');
      assert.is((await handler<FoundTickets>('POST', 'tickets/search', {})).total, 0);
      assert.equal(await totalsOf(office, 'department'), ['complaints 1 1 0']);
      assert.equal(await totalsOf(office, 'concerned'), ['pharmacy 1 1 0']);
    });

  it("does not move a department's reply to another department", async (t) => {
    const office = await (await start(t)).officeAt(FRIDAY);
    const path = await open(office);
    await send(office, path, 'pharmacy');
    await step(office, path, 'reply');
    assert.is(await attempt(office, 'PATCH', path, { department: 'paediatrics' }), 'department');
  });

  it('counts the deadline of a ward without opening hours from the hand-over', async (t) => {
    const { officeAt, escalate } = await start(t);
    let office = await officeAt(FRIDAY);
    const path = await open(office);
    await attempt(office, 'PATCH', path, { status: 'inProgress' });
    assert.is((await view(office, path)).resolutionDueWallMs, at('19T17:00'));
    office = await officeAt(MONDAY);
    await send(office, path, 'paediatrics');
    await escalate();
    const { resolutionDueWallMs, isEscalated } = await view(office, path);
    assert.equal([resolutionDueWallMs, isEscalated], [MONDAY + 24 * HOUR_MS, false]);
    office = await officeAt(MONDAY + HOUR_MS);
    await step(office, path, 'reply');
    assert.equal(await totalsOf(office, 'department'), ['paediatrics 1 1 0']);
  });

  it('does not recount the weekend when it becomes urgent on Monday', async (t) => {
    const { officeAt } = await start(t);
    const path = await open(await officeAt(FRIDAY));
    const office = await officeAt(MONDAY);
    await attempt(office, 'PATCH', path, { status: 'inProgress', priority: 'urgent' });
    assert.is((await view(office, path)).resolutionDueWallMs, MONDAY + 4 * HOUR_MS);
  });

  it('escalates for each hand-over, and charges a missed deadline to the department that missed it', async (t) => {
    const { officeAt, escalate } = await start(t);
    let office = await officeAt(FRIDAY);
    const path = await open(office);
    await send(office, path, 'paediatrics');
    office = await officeAt(MONDAY);
    await escalate();
    await send(office, path, 'gastroenterology');
    assert.is((await view(office, path)).isEscalated, false);
    office = await officeAt(MONDAY + 25 * HOUR_MS);
    await escalate();
    assert.is((await view(office, path)).isEscalated, true);
    await send(office, path, 'reception');
    await step(office, path, 'reply');
    assert.is((await view(office, path)).events.filter(({ kind }) => kind === 'escalated').length, 2);
    assert.equal(await totalsOf(office, 'department'), [
      'gastroenterology 0 0 1',
      'paediatrics 0 0 1',
      'reception 1 1 0',
    ]);
    assert.equal(await totalsOf(office, 'type'), ['complaint 1 1 1']);
  });
});
