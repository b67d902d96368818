import { StaffConfig } from '../../../../../appliance/call-control/config/staff-config.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { checkStaffChange } from '../../../../../firmware-config/validate/check-staff-change.js';
import { checkTelephony } from '../../../../../firmware-config/validate/check-telephony.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { peopleOf, revisionOf } from '../../../../../firmware-config/derive/staff.js';
import type { StaffChange } from '../../../../../firmware-config/schema/telephony.js';
import { invalidConfig } from '../../../../../firmware-config/validate/problems.js';
import { sealConfig } from '../../../../../firmware-config/load/sealed-config.js';
import type { Telephony } from '../../../../../firmware-config/schema/telephony.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { FakeConfigVersions } from '../../../../support/fakes/fake-configuration-documents.js';
import { assert, assertRejects, spec } from '../../../../support/spec.js';

const site = parseSite(exampleSite());
const { telephony: given, routing } = parseExampleCalls(site);

class Node {
  kept: unknown;
  readonly told: Telephony[] = [];
  readonly book: StaffConfig;

  constructor(documents: FakeConfigVersions, kept?: unknown) {
    this.kept = kept;
    this.book = new StaffConfig({
      given,
      documents,
      clock: new FakeClock(),
      log: openLog({ name: 'test', destination: { write: () => true } }),
      file: { read: async () => this.kept, write: async (value) => void (this.kept = value) },
      check: async (people) => checkStaffChange(people, given, { routing, site }),
      checkCompatible: (telephony) => {
        const problems = checkTelephony(telephony, { routing, site });
        if (problems.length > 0) throw invalidConfig('people', problems);
      },
      acceptTogether: () => Promise.resolve(false),
      onStaff: (telephony) => this.told.push(telephony),
    });
  }
}

const wang = given.agents[0];
const putWang = (changes: object): StaffChange => {
  const { id = '', name = '', departments = [], skills = [], language = 'zh' } = wang ?? {};
  const agent = { id, name, departments, skills, language };
  return { kind: 'putAgent', agent: { ...agent, ...changes } };
};

spec('staff configuration', (it) => {
  it('applies a change on both nodes without a restart, and after a restart without the store', async () => {
    const documents = new FakeConfigVersions();
    const [a, b] = [new Node(documents), new Node(documents)];
    await a.book.open();
    await b.book.open();
    await a.book.change(putWang({ name: '王芳芳', skills: ['english'] }), 'li.na');
    for (const node of [a, b]) {
      node.book.start();
      node.book.stop();
      await node.book.change(putWang({ name: '王芳芳', skills: ['english'] }), 'li.na');
      const [first] = node.told.at(-1)?.agents ?? [];
      assert.equal([first?.name, first?.pinHash], ['王芳芳', wang?.pinHash], 'the PIN is kept');
    }
    documents.isAway = true;
    const again = new Node(documents, b.kept);
    assert.is((await again.book.open()).agents[0]?.name, '王芳芳');
  });

  it('rejects an invalid change, names the field and changes nothing', async () => {
    const documents = new FakeConfigVersions();
    const { book, told } = new Node(documents);
    await book.open();
    const wrong: readonly (readonly [StaffChange, RegExp])[] = [
      [putWang({ departments: ['nowhere'] }), /agents\[0\]\.departments\[0\]: there is no department/],
      [putWang({ id: '2001' }), /agents\[12\]\.pinHash/],
      [putWang({ name: '' }), /agents\[0\]\.name/],
    ];
    for (const [change, said] of wrong) await assertRejects(book.change(change, 'li.na'), said);
    for (const { id } of given.seats.slice(0, 3))
      await book.change(
        { kind: 'putSeat', seat: { id, departments: [], skills: [], takesEmergencies: false } },
        'li.na',
      );
    const last = { id: given.seats[3]?.id ?? '', departments: [], skills: [], takesEmergencies: false };
    await assertRejects(
      book.change({ kind: 'putSeat', seat: last }, 'li.na'),
      /no seat takes emergency calls/,
    );
    assert.is(told.at(-1)?.seats.filter(({ takesEmergencies }) => takesEmergencies).length, 1);
  });

  it('treats panel accounts as case-insensitive and unique', async () => {
    const { book } = new Node(new FakeConfigVersions());
    await book.open();
    await book.change(putWang({ account: 'Li.Na' }), 'li.na');
    assert.is(book.telephony.agents[0]?.account, 'li.na');
    const second = { id: given.agents[1]?.id ?? '', account: 'LI.NA' };
    await assertRejects(
      book.change(putWang(second), 'li.na'),
      /agents\[1\]\.account: "li\.na" is already used by/,
    );
  });

  it('rejects a change while an entry that an older release allowed is invalid', async () => {
    const documents = new FakeConfigVersions();
    const { book } = new Node(documents);
    await book.open();
    const agents = given.agents.map((one, index) => (index === 1 ? { ...one, name: '' } : one));
    const old = JSON.stringify({ seal: 'of before', document: { ...peopleOf(given), agents } });
    await documents.change('people', () => old, 'li.na');
    await assertRejects(book.change(putWang({ name: '王芳芳' }), 'li.na'), /agents\[1\]\.name/);
    assert.is((await documents.findActive('people'))?.json, old);
  });

  it('rejects a change that is based on a stale revision', async () => {
    const { book } = new Node(new FakeConfigVersions());
    await book.open();
    const [before] = book.telephony.agents;
    const seen = before === undefined ? '' : revisionOf(before);
    await book.change({ ...putWang({ name: '王芳芳' }), seen }, 'li.na');
    const late = { ...putWang({ skills: ['english'] }), seen };
    await assertRejects(book.change(late, 'zhang'), /"1001" was changed or removed by another user/);
    assert.is(book.telephony.agents[0]?.name, '王芳芳');
    const [seat] = peopleOf(book.telephony).seats;
    if (seat === undefined) throw new TypeError('no seat');
    const wider = { ...seat, skills: ['english'] };
    await book.change({ kind: 'putSeat', seat: wider, seen: revisionOf(seat) }, 'li.na');
    await assertRejects(
      book.change({ kind: 'putSeat', seat, seen: revisionOf(seat) }, 'li'),
      /by another user/,
    );
    await assertRejects(book.change({ kind: 'removeAgent', id: '1001', seen }, 'li'), /by another user/);
  });

  it('accepts a change to a seat that was added to the setup later', async () => {
    const documents = new FakeConfigVersions();
    const { book } = new Node(documents);
    await book.open();
    const [first, ...others] = peopleOf(given).seats;
    if (first === undefined) throw new TypeError('no seat');
    // The document as it was stored before the seat was added.
    const before = sealConfig('people', { ...peopleOf(given), seats: others });
    await documents.change('people', () => before, 'li.na');
    const seat = { ...first, skills: ['english'] };
    const change = { kind: 'putSeat' as const, seat, seen: revisionOf(first) };
    await book.change(change, 'li.na');
    assert.equal(peopleOf(book.telephony).seats[0]?.skills, ['english']);
  });

  it('removes an agent', async () => {
    const { book } = new Node(new FakeConfigVersions());
    await book.open();
    await book.change({ kind: 'removeAgent', id: wang?.id ?? '' }, 'li.na');
    assert.is(book.telephony.agents.length, given.agents.length - 1);
  });
});
