/** Draws histories of a HIS and of an SMS provider, and checks every message against what the HIS had stated. */
import { writeDate } from '#appliance/business/channels/campaigns/campaign-messages.js';
import type { Rng } from '#cluster/base/rng.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CORRECTED, ToldScene, type ProviderMode } from '#test/support/business/told-scene.js';
import { line, pid } from '#test/support/his/hl7-text.js';
import { phoneOf } from '#test/support/his/polled-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const PATIENTS = 30;
/** Each history has every kind of step. */
const PROVIDER: readonly ProviderMode[] = ['up', 'up', 'up', 'slow', 'slow', 'refusing', 'limiting'];
const TIMES = ['08:00', '09:00', '09:30', '15:00'];

interface Booking {
  readonly index: number;
  /** Changes with each merge. */
  readonly patientId: string;
  /** Local, as in `2027-01-02 09:00`. */
  readonly start: string;
  readonly doctor: string;
  readonly status: 'none' | 'booked' | 'cancelled' | 'fulfilled';
  /** The view lacks the row, or the feed says nothing of it. */
  readonly isHidden: boolean;
}

/** Brings the bookings to Wardline. @returns What the HIS states now, by patient. */
type Publish = (bookings: readonly Booking[]) => Promise<ReadonlyMap<number, Booking>>;

let store: StorePort;

const byIndex = (bookings: readonly Booking[]) => new Map(bookings.map((one) => [one.index, one]));
const isListed = ({ status, isHidden }: Booking): boolean => status !== 'none' && !isHidden;

async function openPolling({ site }: ToldScene, rng: Rng): Promise<Publish> {
  await site.configure({});
  let step = 0;
  let cancelled: readonly Booking[] = [];
  const cutAt = 2 + Math.floor(rng.fraction() * 4);
  return (bookings) => {
    step += 1;
    // The service returns only the first page of each day.
    const pageSize = step === cutAt || step === cutAt + 2 ? 5 : Infinity;
    const listed = bookings.filter(isListed);
    const stated = listed.filter(
      ({ start }, at) =>
        listed.slice(0, at).filter((one) => one.start.startsWith(start.slice(0, 10))).length < pageSize,
    );
    site.his.appointments = stated.map(({ index, patientId, start, doctor, status }) => ({
      id: `A${index}`,
      patientId,
      patientName: '测甲',
      patientPhones: phoneOf(index),
      departmentCode: 'CARD',
      start,
      doctor,
      status,
    }));
    // A stated cancellation holds although its row is gone.
    const known = byIndex([...cancelled, ...stated]);
    cancelled = [...known.values()].filter(({ status }) => status === 'cancelled');
    return Promise.resolve(known);
  };
}

function openFeed({ scene }: ToldScene): Promise<Publish> {
  const stated = new Map<number, Booking>();
  const send = (type: string, ...segments: string[]) => scene.deliverHl7(scene.writeHl7(type, ...segments));
  return Promise.resolve(async (bookings) => {
    for (const one of bookings.filter(isListed)) {
      const { index, patientId, start, doctor, status } = one;
      const last = stated.get(index);
      if (JSON.stringify(last) === JSON.stringify(one)) continue;
      const patient = pid(patientId, '测^甲', { 13: phoneOf(index) });
      if (last !== undefined && last.patientId !== patientId)
        await send('ADT^A40', patient, `MRG|${last.patientId}`);
      const event =
        status === 'cancelled' ? 'S15' : (last?.status ?? 'cancelled') === 'cancelled' ? 'S12' : 'S14';
      const filler = { none: '', booked: 'Booked', cancelled: 'Cancelled', fulfilled: 'Complete' }[status];
      const timing = line('TQ1', { 7: `${start.replaceAll(/\D/g, '')}00` });
      await send(
        `SIU^${event}`,
        line('SCH', { 2: `A${index}`, 25: filler }),
        timing,
        patient,
        'AIL|1||CARD',
        `AIP|1||^${doctor}`,
      );
      stated.set(index, one);
    }
    return new Map(stated);
  });
}

function change(booking: Booking, rng: Rng, drawStart: () => string): Booking {
  const { status, isHidden, patientId, doctor } = booking;
  if (status === 'fulfilled' || rng.fraction() < 0.35) return booking;
  if (isHidden && rng.fraction() < 0.7) return { ...booking, isHidden: false };
  if (status !== 'booked') return rng.fraction() < 0.6 ? { ...booking, status: 'booked' } : booking;
  if (rng.fraction() < 0.03) return { ...booking, status: 'fulfilled' };
  return {
    ...booking,
    ...rng.pick<Partial<Booking>>([
      { start: drawStart() },
      { start: drawStart() },
      { doctor: doctor === '陈甲' ? '林乙' : '陈甲' },
      { status: 'cancelled' },
      { patientId: `${patientId}M` },
      { patientId: `${patientId}M`, start: drawStart() },
      { isHidden: true },
    ]),
  };
}

/** A cancellation names the time that the patient was told, which need not be the last. */
function agrees(text: string, booking: Booking | undefined): boolean {
  if (text.includes('已取消')) return booking?.status === 'cancelled';
  if (booking?.status !== 'booked') return false;
  const { start, doctor } = booking;
  return text.endsWith(`您预约了${writeDate(start.slice(0, 10))} ${start.slice(11)}${doctor}的门诊。`);
}

async function check(t: TestContext, open: typeof openPolling): Promise<void> {
  const { rng } = t;
  const told = await ToldScene.open(t, store);
  const { scene, site } = told;
  const publish = await open(told, rng);
  await told.step();
  const id = await told.start();
  const drawStart = (): string => site.at(rng.pick([1, 1, 1, 2, 3]), rng.pick(TIMES));
  let bookings = Array.from({ length: PATIENTS }, (_, index): Booking => ({
    index,
    patientId: `P${index}`,
    start: drawStart(),
    doctor: '陈甲',
    status: index % 5 === 0 ? 'none' : 'booked',
    isHidden: false,
  }));
  const history: ReadonlyMap<number, Booking>[] = [];
  const describe = (index: number): string =>
    JSON.stringify(
      [told.read(phoneOf(index)), history.map((one) => Object.values(one.get(index) ?? {}).join(' '))],
      null,
      1,
    );
  let checked = 0;
  // A message may have passed its last check just before the latest change arrived.
  const checkMessages = (): void => {
    for (const { to, text } of told.messages.slice(checked)) {
      const index = Number(to) - Number(phoneOf(0));
      const isStated = history.slice(-2).some((one) => agrees(text, one.get(index)));
      assert.ok(isStated, `the HIS has not stated ${text}: ${describe(index)}`);
    }
    checked = told.messages.length;
  };

  const modes = PROVIDER.map((mode) => ({ mode, order: rng.fraction() })).toSorted(
    (a, b) => a.order - b.order,
  );
  for (const { mode } of [{ mode: 'up' } as const, ...modes]) {
    if (history.length > 0) bookings = bookings.map((one) => change(one, rng, drawStart));
    if (history.length === 5) told.deadNumbers.add(phoneOf(1)).add(phoneOf(2));
    history.push(await publish(bookings));
    // The provider answers the messages of a slow step only after Wardline has seen the next changes.
    await told.step();
    await told.untilProvider(mode);
    checkMessages();
  }
  history.push(await publish(bookings));
  told.setProvider('up');
  for (const minutes of [1, 20, 20, 1]) {
    await scene.site.a.panel('controlCampaign', { id, action: 'sendWithheld' });
    await told.settle(minutes);
    checkMessages();
    history.push(history.at(-1)!);
  }

  const tickets = (await told.readTickets()).map(({ number }) => number);
  for (const { index, status, start } of bookings) {
    const [number, stated] = [phoneOf(index), history.at(-1)!.get(index)];
    const texts = told.read(number);
    const last = texts.at(-1);
    const isReachable = !told.deadNumbers.has(number);
    const isDue = stated?.status === 'booked' && stated.start < site.at(1, '10:00') && isReachable;
    if (last === undefined) assert.not.ok(isDue, `no reminder for ${start}: ${describe(index)}`);
    else if (status !== 'fulfilled') {
      const isExcused = tickets.includes(number) && (stated === undefined || !isReachable);
      assert.ok(agrees(last, stated) || isExcused, `misinformed: ${describe(index)}`);
    }
    for (const [at, text] of texts.entries()) {
      const isNews = at > 0 && !texts[at - 1]!.endsWith(text) && !text.includes('已取消');
      assert.ok(!isNews || text.startsWith(CORRECTED), `reads like a second appointment: ${describe(index)}`);
    }
  }
  for (const part of [CORRECTED, '已取消'])
    assert.ok(
      told.messages.some(({ text }) => text.includes(part)),
      `no history has led to ${part}`,
    );
}

spec('for any history of a HIS and an SMS provider', { deadlineMs: 180_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('patients are told only what a polled HIS has stated, and end up informed or with a task', (t) =>
    check(t, openPolling));

  it('patients are told only what an HL7 feed has stated, and end up informed or with a task', (t) =>
    check(t, openFeed));
});
