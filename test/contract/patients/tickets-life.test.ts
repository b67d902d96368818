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
import { planTicket } from '#test/support/tickets/plan-calls.js';
import { attempt, open, setOffice } from '#test/support/tickets/ticket-requests.js';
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
const CLOSE = { status: 'closed', rating: 5 };

async function partiesOf(user: User, path: string): Promise<string> {
  const { httpStatus, owner, concerned } = await view(user, path);
  return httpStatus === 200 ? `owned by ${owner}, about ${concerned}` : String(httpStatus);
}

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
    await resetStore(store);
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

  const waysToReception: Record<string, (office: User) => Promise<unknown>> = {
    'the form': (office) => open(office, { department: 'reception' }),
    'a form that names reception as the owner': (office) =>
      open(office, { department: 'reception', owner: 'reception' }),
    'a transfer': async (office) => attempt(office, 'PATCH', await open(office), { department: 'reception' }),
    'an import': async (office) => {
      const fileBase64 = Buffer.from('标题,类型,科室\n多收费,投诉,reception').toString('base64');
      const { preview } = await office<{ preview: { digest: string } }>('POST', 'tickets/import', {
        fileBase64,
      });
      await office('POST', 'tickets/import', { fileBase64, accept: preview.digest });
    },
  };
  for (const [way, bring] of Object.entries(waysToReception))
    it(`keeps a complaint with the office when ${way} gives it to a department without a handler`, async (t) => {
      const { panel, officeAt } = await start(t);
      const [office, desk] = [await officeAt(FRIDAY), await panel.user(['agent'], ['reception'])];
      await bring(office);
      const { tickets } = await desk<FoundTickets>('POST', 'tickets/search', {});
      const path = `tickets/${tickets[0]!.ticketId}`;
      assert.is(await attempt(desk, 'PATCH', path, CLOSE, '已解释'), REFUSED);
      assert.is(await partiesOf(office, path), 'owned by complaints, about reception');
      assert.is(await step(desk, path, 'reply'), 'ok');
      assert.is(await attempt(office, 'PATCH', path, CLOSE), 'ok');
    });

  for (const concerned of ['', 'paediatrics'])
    it(`gives the office a complaint that a ward registers for itself, about "${concerned}"`, async (t) => {
      const { panel, officeAt } = await start(t);
      const [office, ward] = [await officeAt(FRIDAY), await panel.user(['supervisor'], ['paediatrics'])];
      const path = await open(ward, { department: 'paediatrics', concerned });
      assert.is(await attempt(ward, 'PATCH', path, CLOSE, '已解释'), REFUSED);
      assert.is(await partiesOf(office, path), 'owned by complaints, about paediatrics');
      assert.is(await step(ward, path, 'reply'), 'ok');
      assert.is((await office<TaskList>('GET', 'tasks')).open, 1);
    });

  it('does not let a ward turn a ticket that it settles into a complaint', async (t) => {
    const { panel, officeAt } = await start(t);
    const [office, ward] = [await officeAt(FRIDAY), await panel.user(['supervisor'], ['paediatrics'])];
    const path = await open(ward, { type: 'suggestion', department: 'paediatrics' });
    assert.is(await attempt(ward, 'PATCH', path, { ...CLOSE, type: 'complaint' }), REFUSED);
    assert.is(await attempt(ward, 'PATCH', path, { type: 'complaint' }), 'ok');
    assert.is(await partiesOf(office, path), 'owned by complaints, about paediatrics');
  });

  it('leaves a complaint to a duty manager or supervisor of another department on a site without an office', async (t) => {
    const { panel } = await start(t);
    const manager = await panel.user(['dutyManager']);
    assert.is(await setOffice(manager, ''), 'ok');
    const ward = await panel.user(['dutyManager'], ['paediatrics']);
    const [agent, supervisor] = [
      await panel.user(['agent'], ['reception']),
      await panel.user(['supervisor'], ['reception']),
    ];
    const own = await open(ward, { department: 'paediatrics', concerned: 'pharmacy' });
    const sent = await open(agent, { department: 'paediatrics', owner: 'reception' });
    for (const path of [own, sent]) {
      assert.is(await step(ward, path, 'reply'), 'ok');
      assert.is(await attempt(ward, 'PATCH', path, CLOSE), REFUSED);
    }
    const tasks = [ward, agent, supervisor, manager].map(
      async (user) => (await user<TaskList>('GET', 'tasks')).open,
    );
    assert.equal(await Promise.all(tasks), [0, 0, 1, 2]);
    assert.is(await attempt(agent, 'PATCH', sent, CLOSE), REFUSED);
    assert.is(await attempt(supervisor, 'PATCH', sent, CLOSE), 'ok');
    assert.is(await attempt(manager, 'PATCH', own, CLOSE), 'ok');
  });

  it('gives the office a complaint that release 1.4 has stored, and follows a change of the office', async (t) => {
    const { panel, officeAt, escalate: runJobs } = await start(t);
    const [office, ward] = [await officeAt(FRIDAY), await panel.user(['supervisor'], ['paediatrics'])];
    const stored = { ticketId: 'old', type: 'complaint', department: 'paediatrics', createdWallMs: FRIDAY };
    await store.execute([planTicket(stored)], 5000);
    const path = 'tickets/old';
    assert.is(await attempt(ward, 'PATCH', path, CLOSE), REFUSED);
    await runJobs();
    assert.is(await partiesOf(office, path), 'owned by complaints, about paediatrics');
    const manager = await panel.user(['dutyManager']);
    assert.is(await setOffice(manager, 'nowhere'), 'office');
    assert.is(await setOffice(manager, 'reception'), 'ok');
    assert.is(await setOffice(manager, undefined), 'ok');
    await runJobs();
    assert.is(await partiesOf(manager, path), 'owned by reception, about paediatrics');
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
