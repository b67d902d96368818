/** "The check before sending" in docs/administrator/sms.md. */
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { WITHDRAWN } from '#appliance/business/base/send-check.js';
import type { CampaignParts } from '#appliance/business/channels/campaigns/campaign-parts.js';
import { checkOutbox, checkRecipients } from '#appliance/business/channels/campaigns/contact-check.js';
import type { Recipient } from '#appliance/business/channels/campaigns/recipient-store.js';
import { saveContactLimit } from '#appliance/business/channels/contact-limit/contact-limit.js';
import { openDataContext } from '#test/support/business/open-data-context.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const [NUMBER, NEW_NUMBER] = ['+8613911110001', '+8613911110002'];
const startWallMs = Date.parse('2030-03-05T07:00+08:00');
const department = { code: 'CARD', name: 'Cardiology' };
const session = {
  doctor: 'Zhao',
  departmentCode: 'CARD',
  fromWallMs: startWallMs,
  toWallMs: startWallMs + 1,
};
const VISIT = { date: '2030-03-05', time: '07:00', doctor: 'Zhao' };

/** A campaign's ID is its kind. The outbox entry of the recipient `a` is `sms a`. */
function recipientOf(id: string, values: object = {}, changes: object = {}): Recipient {
  const content = { number: NUMBER, values, link: { id: 'visit', startWallMs } };
  return {
    id,
    deliveryId: `sms ${id}`,
    campaignId: 'list',
    channel: 'sms',
    patientRef: null,
    content,
    ...changes,
  } as Recipient;
}

async function open(t: TestContext, ...stored: readonly Recipient[]) {
  /** Numbers, refs and names. */
  const deceased = new Set<unknown>();
  const optedOut = new Set<string>();
  const patient = { id: 'P1', name: '王珅', phones: [NUMBER] };
  const his = {
    indexMessages: async (): Promise<unknown> => undefined,
    catchUp: async (): Promise<unknown> => undefined,
    areDeceased: async (all: object[]) =>
      all.map((one) => Object.values(one).some((value) => deceased.has(value))),
    findHolder: async () => ({
      patient,
      appointments: [{ id: 'visit', status: 'booked', startWallMs, department, doctor: 'Zhao' }],
    }),
  };
  const parts = {
    ...(await openDataContext(t, 'counted_contacts')),
    his,
    timestamps: new Timestamps('Asia/Shanghai'),
    getNumberPlan: async () => ({
      countryCode: '86',
      areaCode: '10',
      nationalPrefix: '0',
      internationalPrefix: '00',
    }),
    recipients: {
      list: async (_where: string, ids: string) =>
        stored.filter(({ deliveryId }) => ids.includes(`"${deliveryId}"`)),
      filterDoNotContact: async (numbers: string[]) =>
        new Set(numbers.filter((number) => optedOut.has(number))),
    },
    campaigns: {
      get: async (kind: string) => ({ settings: kind === 'clinic' ? { kind, session } : { kind } }),
      listCancelledSessions: async (sinceWallMs: number) => (session.toWallMs > sinceWallMs ? [session] : []),
    },
  } as unknown as CampaignParts;
  const check = async (...entries: Parameters<typeof checkOutbox>[1]) =>
    Object.fromEntries(await checkOutbox(parts, entries));
  const checkStored = () => check(...stored.map(({ id }) => ({ id: `sms ${id}`, number: NUMBER })));
  return { parts, his, patient, deceased, optedOut, check, checkStored };
}

spec('the check before sending', (it) => {
  it('stops a message to a patient who has died, or to a number that has opted out', async (t) => {
    const { check, deceased, optedOut } = await open(t);
    deceased.add('2').add('4');
    optedOut.add('3').add('4');
    const entries = ['1', '2', '3', '4'].map((number) => ({ id: `m${number}`, number }));
    assert.equal(await check(...entries), { m2: 'deceased', m3: 'doNotContact', m4: 'deceased' });
  });

  it('tells the members of a family apart by ref and by name', async (t) => {
    const { checkStored, deceased } = await open(
      t,
      recipientOf('a', { name: '李弢' }),
      recipientOf('b', { name: '王珅' }),
      recipientOf('c', {}, { patientRef: 'father' }),
    );
    deceased.add('王珅').add('father');
    assert.equal(await checkStored(), { 'sms b': 'deceased', 'sms c': 'deceased' });
  });

  it('waits for the HL7 feed and for a DR merge, and fails with either', async (t) => {
    for (const source of ['indexMessages', 'catchUp'] as const) {
      const { check, checkStored, his, deceased } = await open(t, recipientOf('a'));
      his[source] = () => new Promise(setImmediate).then(() => deceased.add(NUMBER));
      assert.equal(await checkStored(), { 'sms a': 'deceased' });
      his[source] = () => Promise.reject(new Error('behind'));
      await assertRejects(checkStored(), /behind/);
      assert.equal(await check(), {});
    }
  });

  it('stops the reminder for a cancelled session', async (t) => {
    const { checkStored } = await open(
      t,
      recipientOf('a', VISIT),
      recipientOf('b', { ...VISIT, date: '2030-03-09' }),
    );
    assert.equal(await checkStored(), { 'sms a': 'appointmentChanged' });
  });

  it('overrides an opt-out only for an agent who tells a living patient of a cancelled clinic', async (t) => {
    const { parts, optedOut, deceased } = await open(t);
    optedOut.add(NUMBER);
    deceased.add('王珅');
    const owed = { campaignId: 'clinic', channel: 'agent' };
    const { bars } = await checkRecipients(parts, [
      recipientOf('owed', VISIT, owed),
      recipientOf('dead', { ...VISIT, name: '王珅' }, owed),
      recipientOf('sms', VISIT, { ...owed, channel: 'sms' }),
      recipientOf('call', VISIT, { ...owed, channel: 'call' }),
      recipientOf('list', { ...VISIT, doctor: 'Qian' }, { channel: 'agent' }),
      recipientOf('undated', {}, { channel: 'agent', campaignId: 'broadcast' }),
    ]);
    assert.equal(Object.fromEntries(bars), {
      dead: 'deceased',
      sms: 'doNotContact',
      call: 'doNotContact',
      list: 'doNotContact',
      undated: 'doNotContact',
    });
  });

  it('withdraws an outdated notice for another try, unless the patient still has the number that opted out', async (t) => {
    const { checkStored, optedOut, patient } = await open(
      t,
      recipientOf('a', VISIT, { campaignId: 'clinic', patientRef: 'father' }),
    );
    assert.equal(await checkStored(), { 'sms a': WITHDRAWN });
    optedOut.add(NUMBER);
    assert.equal(await checkStored(), { 'sms a': 'doNotContact' });
    patient.phones = [NEW_NUMBER];
    assert.equal(await checkStored(), { 'sms a': WITHDRAWN });
  });

  it('applies the contact limit, to which stopped and uncounted messages add nothing', async (t) => {
    const { parts, check, optedOut } = await open(t);
    await saveContactLimit(parts, { settings: { perDay: 1, perWeek: 9 }, version: 0, by: 'li' });
    optedOut.add(NEW_NUMBER);
    const counted = (id: string, number: string) => ({
      id,
      number,
      contact: { key: `key ${id}`, patientRef: 'father' },
    });
    assert.equal(
      await check(
        counted('a', NEW_NUMBER),
        { id: 'b', number: NUMBER },
        counted('c', NUMBER),
        counted('d', NUMBER),
      ),
      { a: 'doNotContact', d: 'contactLimit' },
    );
  });
});
