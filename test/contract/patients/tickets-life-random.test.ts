/** Draws the life of a ticket from any source, in which users of every role try any step (docs/adr/0187). */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { FoundTickets } from '#appliance/business/patients/tickets/schemas.js';
import type { TicketRow } from '#appliance/business/patients/tickets/ticket-store.js';
import { FakeClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Rng } from '#cluster/base/rng.js';
import { TICKET_PRIORITIES, TICKET_STATUSES } from '#cluster/schema/tickets.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { planTicket } from '#test/support/tickets/plan-calls.js';
import { open, setOffice } from '#test/support/tickets/ticket-requests.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const LIVES = 40;
const STEPS = 16;
/** The complaints office has opening hours, and only the pharmacy has a handler. */
const DEPARTMENTS = ['complaints', 'pharmacy', 'paediatrics'];
const PEOPLE = [
  ...DEPARTMENTS.flatMap((id) =>
    ['agent', 'supervisor', 'dutyManager'].map((role) => ({ role, departments: [id] })),
  ),
  { role: 'handler', departments: ['pharmacy'] },
  { role: 'agent', departments: ['complaints', 'pharmacy'] },
  { role: 'complianceOfficer', departments: [] },
  { role: 'dutyManager', departments: [] },
];
/** What a party must not be able to change. */
const PROTECTED = ['type', 'priority', 'subject', 'concerned', 'rating', 'closed_wall_ms'] as const;

type Person = (typeof PEOPLE)[number] & { readonly user: User };

const ownerOf = ({ owner, department }: TicketRow): string => owner ?? department;
const isUnresolved = (row: TicketRow): boolean => row.resolved_wall_ms === null;

/** For a complaint, it does not trust the stored owner: it knows the site's office, which is empty if there is none. */
function isParty({ role, departments }: Person, row: TicketRow, office: string): boolean {
  const { type, concerned, owner, department } = row;
  const belongs = (id: string | null): boolean => departments.some((own) => own === id);
  if (belongs(concerned)) return true;
  if (type !== 'complaint') return owner !== null && belongs(department) && !belongs(owner);
  return office === '' ? belongs(department) || role === 'agent' : belongs(department) && !belongs(office);
}

function drawRequest(rng: Rng, revision: number): readonly [method: string, suffix: string, body: object] {
  const department = rng.pick(DEPARTMENTS);
  if (rng.fraction() < 0.5) {
    const step = rng.pick(['dispatch', 'dispatch', 'reply', 'return']);
    return ['POST', '/steps', { revision, step, department, text: '说明' }];
  }
  const change = rng.pick([
    { status: rng.pick(TICKET_STATUSES) },
    { status: 'closed', rating: 5 },
    { department },
    { department, owner: rng.pick(DEPARTMENTS), status: 'resolved' },
    { owner: rng.pick(['', department]) },
    { concerned: rng.pick(['', department]) },
    { priority: rng.pick(TICKET_PRIORITIES) },
    { type: rng.pick(['complaint', 'suggestion']) },
    { type: 'complaint', status: 'closed', rating: 5 },
    { subject: String(revision) },
  ]);
  return ['PATCH', '', { revision, change, ...(rng.fraction() < 0.7 && { reason: '患者撤回' }) }];
}

/** Whether a user who can act on the ticket finds it in the task list, or in a handler's list. */
async function isListed(people: readonly Person[], row: TicketRow, office: string): Promise<boolean> {
  const next = isUnresolved(row) ? row.department : ownerOf(row);
  // A complaint that its owner must not settle is left to the duty managers.
  const isOrphan =
    !isUnresolved(row) && (next === row.concerned || (row.type === 'complaint' && office === ''));
  const wanted = people.filter(({ departments }) => (isOrphan ? '' : next) === departments.join());
  for (const { role, user } of wanted) {
    if (role === 'handler') {
      const todo = { statuses: ['open', 'inProgress'] };
      if ((await user<FoundTickets>('POST', 'tickets/search', todo)).total === 1) return true;
    } else if (JSON.stringify(await user('GET', 'tasks')).includes(`#${String(row.number)}`)) return true;
  }
  return false;
}

spec('random lives of a ticket', { deadlineMs: 300_000 }, (it) => {
  it('never let a party settle it, keep it on a list, and put no deadline before its hand-over', async (t) => {
    const { rng } = t;
    const store = await openTestStore(t);
    await resetStore(store);
    const clock = new FakeClock({ wallMs: Date.parse('2027-01-15T16:00:00+08:00') });
    const panel = await openTicketPanel(t, store, { clock });
    const worker = new BusinessNode(t, store, createAdapter);
    const people: Person[] = [];
    for (const person of PEOPLE)
      people.push({ ...person, user: await panel.user([person.role], person.departments) });
    const read = async () => (await store.query(['SELECT * FROM tickets'], 'weak', 5000))[0] as TicketRow;
    const withRole = (...roles: string[]): User =>
      rng.pick(people.filter(({ role }) => roles.includes(role))).user;
    const optional = (): string => rng.pick(['', '', ...DEPARTMENTS]);
    const sources = {
      form: (department: string) =>
        open(withRole('agent', 'supervisor', 'dutyManager'), {
          type: rng.pick(['complaint', 'complaint', 'request']),
          department,
          owner: optional(),
          concerned: optional(),
          phone: rng.pick(['', '13800130901']),
        }),
      async sheet(department: string) {
        const user = withRole('supervisor', 'dutyManager');
        const rows = `标题,类型,科室,回访科室,涉及科室,受理日期\n多收费,投诉,${department},${optional()},${optional()},2027-01-04`;
        const fileBase64 = Buffer.from(rows).toString('base64');
        const { preview } = await user<{ preview: { digest: string } }>('POST', 'tickets/import', {
          fileBase64,
        });
        await user('POST', 'tickets/import', { fileBase64, accept: preview.digest });
      },
      // These rows name no parties, like those of release 1.4.
      async system(department: string) {
        await store.execute(
          [
            planTicket({
              ticketId: 'system',
              createdWallMs: clock.wallMs(),
              department,
              ...rng.pick([
                { type: 'complaint', channel: 'callSurvey', phone: '' },
                { type: 'followUp', channel: 'followUp' },
                { type: 'riskCase', channel: 'risk' },
              ] as const),
            }),
          ],
          5000,
        );
        await worker.tick();
      },
    };
    const seen = new Set<string>();
    for (let life = 0; life < LIVES; life += 1) {
      await store.execute([['DELETE FROM tickets'], ['DELETE FROM ticket_events']], 5000);
      const office = life % 3 === 2 ? '' : 'complaints';
      assert.is(await setOffice(withRole('dutyManager'), office), 'ok');
      const source = rng.pick(['form', 'sheet', 'system'] as const);
      await sources[source](rng.pick(DEPARTMENTS));
      let row = await read();
      const story: unknown[] = [source, office];
      const check = async (): Promise<void> => {
        const told = JSON.stringify([...story, { ...row, subject: '', description: '', phone: '' }]);
        const waitsForCall = row.status === 'resolved' && (row.owner !== null || row.created_by !== '');
        if (isUnresolved(row) || waitsForCall)
          assert.ok(await isListed(people, row, office), `unlisted: ${told}`);
        if (row.type !== 'complaint') return;
        assert.ok(office === '' || ownerOf(row) === office, `not owned by the office: ${told}`);
        assert.ok(row.department === office || row.concerned !== null, `concerns no department: ${told}`);
      };
      await check();
      if (row.owner !== null) assert.ok(row.resolution_due_wall_ms > clock.wallMs(), source);
      for (let at = 0; at < STEPS; at += 1) {
        // The ticket grows older instead of the clock, which would end the sessions.
        const ageMs = rng.integer(0, 60) * HOUR_MS;
        const times = ['created', 'arrived', 'response_due', 'resolution_due'].map(
          (name) => `${name}_wall_ms = ${name}_wall_ms - ?1`,
        );
        await store.execute([[`UPDATE tickets SET ${times.join()}`, ageMs]], 5000);
        const before = await read();
        const involved = people.filter(({ departments }) =>
          departments.some((id) => id === row.department || id === row.owner),
        );
        const person = rng.pick(rng.fraction() < 0.8 ? involved : people);
        const [method, suffix, body] = drawRequest(rng, before.revision);
        const { httpStatus } = await person.user(method, `tickets/${row.ticket_id}${suffix}`, body);
        row = await read();
        story.push([person.role, person.departments, body, httpStatus]);
        const told = JSON.stringify(story);
        assert.ok(httpStatus < 500, told);
        if (httpStatus >= 400) assert.equal(row, before, told);
        if (row.type === 'complaint' && before.type !== 'complaint' && !isUnresolved(row))
          assert.not.ok(isParty(person, row, office), `settled as another type: ${told}`);
        if (isParty(person, before, office)) {
          for (const name of PROTECTED) assert.is(row[name], before[name], `${name}: ${told}`);
          assert.is(ownerOf(row), ownerOf(before), told);
          seen.add(`party ${String(httpStatus < 400)}`);
        }
        if (row.revision === before.revision) continue;
        const isReply = 'step' in body && body.step === 'reply';
        if (row.owner !== null && isUnresolved(before) && !isUnresolved(row))
          assert.ok(isReply || before.owner === null, `credit without a reply: ${told}`);
        if (isUnresolved(row) && (row.department !== before.department || !isUnresolved(before))) {
          assert.ok(row.resolution_due_wall_ms > clock.wallMs() && row.escalation === 0, told);
          seen.add(`hand-over from ${source}`);
        }
        seen.add(row.status);
        await check();
      }
    }
    assert.equal([...seen].toSorted(), [
      'closed',
      'hand-over from form',
      'hand-over from sheet',
      'hand-over from system',
      'inProgress',
      'open',
      'party false',
      'party true',
      'resolved',
    ]);
  });
});
