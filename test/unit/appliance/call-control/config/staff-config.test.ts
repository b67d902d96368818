import { PeopleBook } from '../../../../../appliance/call-control/config/staff-config.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { checkPeopleChange } from '../../../../../firmware-config/validate/check-staff-change.js';
import { checkTelephony } from '../../../../../firmware-config/validate/check-telephony.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { peopleOf, revisionOf, type PeopleChange } from '../../../../../firmware-config/derive/staff.js';
import { invalidDocument } from '../../../../../firmware-config/validate/problems.js';
import { sealDocument } from '../../../../../firmware-config/load/sealed-config.js';
import type { Telephony } from '../../../../../firmware-config/schema/telephony.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { FakeConfigurationDocuments } from '../../../../support/fakes/fake-configuration-documents.js';
import { assert, assertRejects, spec } from '../../../../support/spec.js';

const site = parseSite(exampleSite());
const { telephony: given, routing } = parseExampleCalls(site);

class Node {
  kept: unknown;
  readonly told: Telephony[] = [];
  readonly book: PeopleBook;

  constructor(documents: FakeConfigurationDocuments, kept?: unknown) {
    this.kept = kept;
    this.book = new PeopleBook({
      given,
      documents,
      clock: new FakeClock(),
      log: openLog({ name: 'test', destination: { write: () => true } }),
      file: { read: async () => this.kept, write: async (value) => void (this.kept = value) },
      check: async (people) => checkPeopleChange(people, given, { routing, site }),
      checkFit: (telephony) => {
        const problems = checkTelephony(telephony, { routing, site });
        if (problems.length > 0) throw invalidDocument('people', problems);
      },
      acceptTogether: () => Promise.resolve(false),
      onPeople: (telephony) => this.told.push(telephony),
    });
  }
}

const wang = given.callTakers[0];
const putWang = (changes: object): PeopleChange => {
  const { id = '', name = '', departments = [], skills = [], language = 'zh' } = wang ?? {};
  const callTaker = { id, name, departments, skills, language };
  return { kind: 'putCallTaker', callTaker: { ...callTaker, ...changes } };
};

spec('people who are changed while the site runs', (it) => {
  it('count on both nodes, without a restart, and after one without a store', async () => {
    const documents = new FakeConfigurationDocuments();
    const [a, b] = [new Node(documents), new Node(documents)];
    await a.book.open();
    await b.book.open();
    await a.book.change(putWang({ name: '王芳芳', skills: ['english'] }), 'li.na');
    for (const node of [a, b]) {
      node.book.start();
      node.book.stop();
      await node.book.change(putWang({ name: '王芳芳', skills: ['english'] }), 'li.na');
      const [first] = node.told.at(-1)?.callTakers ?? [];
      assert.equal([first?.name, first?.pinHash], ['王芳芳', wang?.pinHash], 'the PIN stays');
    }
    documents.isAway = true;
    const again = new Node(documents, b.kept);
    assert.is((await again.book.open()).callTakers[0]?.name, '王芳芳');
  });

  it('are refused with the field that is wrong, and nothing has changed then', async () => {
    const documents = new FakeConfigurationDocuments();
    const { book, told } = new Node(documents);
    await book.open();
    const wrong: readonly (readonly [PeopleChange, RegExp])[] = [
      [putWang({ departments: ['nowhere'] }), /callTakers\[0\]\.departments\[0\]: there is no department/],
      [putWang({ id: '2001' }), /callTakers\[12\]\.pinHash/],
      [putWang({ name: '' }), /callTakers\[0\]\.name/],
    ];
    for (const [change, said] of wrong) await assertRejects(book.change(change, 'li.na'), said);
    for (const { id } of given.seats.slice(0, 3))
      await book.change(
        { kind: 'putSeat', seat: { id, departments: [], skills: [], takesEmergencies: false } },
        'li.na',
      );
    const last = { id: given.seats[3]?.id ?? '', departments: [], skills: [], takesEmergencies: false };
    await assertRejects(book.change({ kind: 'putSeat', seat: last }, 'li.na'), /no seat takes emergencies/);
    assert.is(told.at(-1)?.seats.filter(({ takesEmergencies }) => takesEmergencies).length, 1);
  });

  it('have an account of the panel without regard to capitals, and no two have the same', async () => {
    const { book } = new Node(new FakeConfigurationDocuments());
    await book.open();
    await book.change(putWang({ account: 'Li.Na' }), 'li.na');
    assert.is(book.telephony.callTakers[0]?.account, 'li.na');
    const second = { id: given.callTakers[1]?.id ?? '', account: 'LI.NA' };
    await assertRejects(
      book.change(putWang(second), 'li.na'),
      /callTakers\[1\]\.account: "li\.na" is that of/,
    );
  });

  it('are refused with what is wrong with somebody whom an older release has let in', async () => {
    const documents = new FakeConfigurationDocuments();
    const { book } = new Node(documents);
    await book.open();
    const callTakers = given.callTakers.map((one, index) => (index === 1 ? { ...one, name: '' } : one));
    const old = JSON.stringify({ seal: 'of before', document: { ...peopleOf(given), callTakers } });
    await documents.change('people', () => old, 'li.na');
    await assertRejects(book.change(putWang({ name: '王芳芳' }), 'li.na'), /callTakers\[1\]\.name/);
    assert.is((await documents.findActive('people'))?.json, old);
  });

  it('are not changed over a change that was not seen', async () => {
    const { book } = new Node(new FakeConfigurationDocuments());
    await book.open();
    const [before] = book.telephony.callTakers;
    const seen = before === undefined ? '' : revisionOf(before);
    await book.change({ ...putWang({ name: '王芳芳' }), seen }, 'li.na');
    const late = { ...putWang({ skills: ['english'] }), seen };
    await assertRejects(book.change(late, 'zhang'), /somebody else has changed "1001"/);
    assert.is(book.telephony.callTakers[0]?.name, '王芳芳');
    const [seat] = peopleOf(book.telephony).seats;
    if (seat === undefined) throw new TypeError('no seat');
    const wider = { ...seat, skills: ['english'] };
    await book.change({ kind: 'putSeat', seat: wider, seen: revisionOf(seat) }, 'li.na');
    await assertRejects(
      book.change({ kind: 'putSeat', seat, seen: revisionOf(seat) }, 'li'),
      /somebody else/,
    );
    await assertRejects(book.change({ kind: 'removeCallTaker', id: '1001', seen }, 'li'), /somebody else/);
  });

  it('are changed at a seat that was added since, too', async () => {
    const documents = new FakeConfigurationDocuments();
    const { book } = new Node(documents);
    await book.open();
    const [first, ...others] = peopleOf(given).seats;
    if (first === undefined) throw new TypeError('no seat');
    // As it was kept before the phone was there.
    const before = sealDocument('people', { ...peopleOf(given), seats: others });
    await documents.change('people', () => before, 'li.na');
    const seat = { ...first, skills: ['english'] };
    const change = { kind: 'putSeat' as const, seat, seen: revisionOf(first) };
    await book.change(change, 'li.na');
    assert.equal(peopleOf(book.telephony).seats[0]?.skills, ['english']);
  });

  it('leave, and are not there any more', async () => {
    const { book } = new Node(new FakeConfigurationDocuments());
    await book.open();
    await book.change({ kind: 'removeCallTaker', id: wang?.id ?? '' }, 'li.na');
    assert.is(book.telephony.callTakers.length, given.callTakers.length - 1);
  });
});
