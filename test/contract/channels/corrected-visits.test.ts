/** Follow-up plans under corrections, from HL7 messages to the invitations, on two business processes and a test store. */
import { setOptOut } from '#appliance/business/channels/sms/index.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { resetStore } from '#test/support/business/business-node.js';
import type { CampaignScene } from '#test/support/business/campaign-scene.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import { line, pid } from '#test/support/his/hl7-text.js';
import { reorderWithRepeats } from '#test/support/his/reorder.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

/** The event, the fields of PV1, each diagnosis as its code and type, and the fields of PID. */
type Adt = readonly [event: string, visit: object, diagnoses?: readonly string[], patient?: object];

const HEART = ['I50.9 F'];
const numberOf = (index: number): string => String(13_911_110_000 + index);

let store: StorePort;

async function open(t: TestContext, day = 1): Promise<ProgrammeScene> {
  const scene = await ProgrammeScene.open(t, store);
  await scene.approve({ days: [day], channels: ['link'], diagnoses: ['I50'], hisDepartments: ['CARD'] });
  // A plan enrols only the discharges since the day of its approval.
  scene.nodes.skip(DAY_MS);
  return scene;
}

function write(nodes: CampaignScene, index: number, [event, visit, diagnoses = [], patient]: Adt): string {
  return nodes.writeHl7(
    `ADT^${event}`,
    pid(`P${index}`, '测^甲', { 7: '19500517', 13: numberOf(index), ...patient }),
    line('PV1', { 2: 'I', 3: 'CARD', 19: 'V', ...visit }),
    ...diagnoses.map((one, at) => {
      const [code = '', type = '', action = ''] = one.split(' ');
      return line('DG1', { 1: String(at + 1), 3: code, 6: type, 21: action });
    }),
  );
}

/** Delivers each patient's messages in order, and runs the jobs after each, so that every interim state has its effect. */
async function deliver(scene: ProgrammeScene, patients: readonly (readonly string[])[]): Promise<void> {
  for (let step = 0; patients.some(({ length }) => step < length); step += 1) {
    const messages = patients.flatMap((own) => own[step] ?? []);
    await Promise.all(messages.map((message) => scene.nodes.deliverHl7(message)));
    await scene.tick();
  }
}

async function settle(scene: ProgrammeScene): Promise<void> {
  const pending = `SELECT 1 FROM follow_up_checks UNION ALL SELECT 1 FROM follow_up_contacts WHERE due_wall_ms <= ?
    UNION ALL SELECT 1 FROM sms_messages WHERE state IN ('waiting', 'sending')`;
  await scene.until('all invitations are out', async () =>
    (await store.query([pending, scene.nodes.nowWallMs], 'weak', 5000)).length === 0 ? true : undefined,
  );
}

interface Stay {
  readonly status: 'ended' | 'reopened' | 'cancelled';
  readonly end: string;
  readonly ward: string;
  readonly diagnosis: string;
  readonly next: 'none' | 'admitted';
  readonly phone: number;
  readonly isDeceased: boolean;
}

/** Returns a random history of a stay, and the messages that state only its result. */
function makeHistory(nodes: CampaignScene, rng: Rng): Record<'history' | 'final', (index: number) => Adt[]> {
  const ends = [nodes.hl7Time(0, '0900'), nodes.hl7Time(0, '0830'), nodes.hl7Time(-1, '0900')];
  const [start, nextStart] = [nodes.hl7Time(-5, '0800'), nodes.hl7Time(0, '0900')];
  const describe = (event: string, stay: Stay, index: number, visit?: object): Adt => [
    event,
    visit ?? { 3: stay.ward, 44: start, 45: stay.status === 'ended' ? stay.end : '' },
    visit === undefined ? ['I50.1 A', `${stay.diagnosis} F`] : [],
    { 13: numberOf(index + stay.phone), 30: stay.isDeceased ? 'Y' : 'N' },
  ];
  const next = { 3: 'ICU', 19: 'W', 44: nextStart };
  let stay: Stay = {
    status: 'ended',
    end: rng.pick(ends),
    ward: rng.pick(['CARD', 'CARD', 'RESP']),
    diagnosis: rng.pick(['I50.9', 'I50.9', 'J18.9']),
    next: 'none',
    phone: 0,
    isDeceased: false,
  };
  const steps: [event: string, stay: Stay, visit?: object | undefined][] = [['A03', stay]];
  for (let count = 0; count < 5; count += 1) {
    const [event, change, visit] = rng.pick<[string, Partial<Stay>, object?]>([
      ['A08', { end: rng.pick(ends) }],
      ['A08', { ward: stay.ward === 'CARD' ? 'RESP' : 'CARD' }],
      ['A08', { diagnosis: stay.diagnosis === 'I50.9' ? 'J18.9' : 'I50.9' }],
      ['A08', { phone: 500 - stay.phone }],
      ['A08', { isDeceased: !stay.isDeceased && rng.fraction() < 0.3 }],
      ['A03', { status: 'ended', ward: 'CARD', diagnosis: 'I50.9' }],
      stay.status === 'ended' ? ['A13', { status: 'reopened' }] : ['A03', { status: 'ended' }],
      stay.status === 'reopened' ? ['A11', { status: 'cancelled' }] : ['A08', {}],
      stay.next === 'none' ? ['A01', { next: 'admitted' }, next] : ['A11', { next: 'none' }, next],
    ]);
    stay = { ...stay, ...change };
    steps.push([event, stay, visit]);
  }
  return {
    history: (index) => steps.map(([event, state, visit]) => describe(event, state, index, visit)),
    final: (index) => [
      ...(stay.status === 'cancelled'
        ? []
        : [describe(stay.status === 'ended' ? 'A03' : 'A01', stay, index)]),
      ...(stay.next === 'admitted' ? [describe('A01', stay, index, next)] : []),
    ],
  };
}

spec('follow-up under corrections', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
  });

  it('invites by the last word of the HIS on each stay', async (t) => {
    const scene = await open(t);
    const { nodes } = scene;
    const at = (time: string, days = 0): string => nodes.hl7Time(days, time);
    const discharge: Adt = ['A03', { 45: at('0900') }, HEART];
    const other = (event: string, time = '0930'): Adt => [event, { 3: 'ICU', 19: 'W', 44: at(time) }];
    const invited: Record<string, readonly Adt[]> = {
      'a discharge': [discharge],
      'a cancelled readmission': [discharge, other('A01'), other('A11')],
      'a diagnosis corrected to the plan': [
        ['A03', {}, ['J18.9 F']],
        ['A08', {}, HEART],
      ],
      'an update with only the admitting diagnosis': [discharge, ['A08', {}, ['J18.9 A']]],
      'a repeated admission of the same stay': [discharge, ['A01', { 44: at('0800', -3) }]],
      'a discharge corrected from last week': [
        ['A03', { 45: at('0900', -7) }, HEART],
        ['A08', { 45: at('0900') }],
      ],
      'a day case without a visit number': [
        ['A01', { 19: '' }],
        ['A03', { 19: '' }, HEART],
      ],
    };
    const spared: Record<string, readonly Adt[]> = {
      'a transfer at the same instant': [discharge, other('A01', '0900')],
      'a transfer that begins before the discharge': [discharge, other('A01', '0855')],
      'an admission that is cancelled and made again': [discharge, other('A01'), other('A11'), other('A01')],
      'a readmission on the same day and number': [discharge, ['A01', { 44: at('0930') }]],
      'only the admitting diagnosis matches': [['A03', {}, ['I50.9 A', 'J18.9 F']]],
      'only the admitting diagnosis matches, in words': [['A03', {}, ['I50.9 入院诊断', 'J18.9 初步诊断']]],
      'a corrected final diagnosis': [discharge, ['A08', {}, ['J18.9 F']]],
      'a correction without a type': [discharge, ['A08', {}, ['J18.9']]],
      'a deleted diagnosis': [discharge, ['A08', {}, ['I50.9 F D']]],
      'a corrected department': [discharge, ['A08', { 3: 'RESP' }]],
      'a discharge corrected to last week': [discharge, ['A08', { 45: at('0900', -7) }]],
      'a stay corrected to an outpatient visit': [discharge, ['A07', { 2: 'O' }]],
    };
    const cases = Object.entries({ ...invited, ...spared });
    await deliver(
      scene,
      cases.map(([, messages], index) => messages.map((one) => write(nodes, index, one))),
    );
    nodes.skip(DAY_MS);
    await settle(scene);
    assert.equal(
      cases.flatMap(([name], index) => nodes.readSms(numberOf(index)).map(() => name)),
      Object.keys(invited),
    );
  });

  it('invites at the corrected number, whether the first invitation was sent, barred by an opt-out or queued', async (t) => {
    const scene = await open(t);
    const { nodes } = scene;
    const send = (index: number, adt: Adt) => nodes.deliverHl7(write(nodes, index, adt));
    const correct = (index: number) => send(index, ['A08', {}, [], { 13: numberOf(500 + index) }]);
    await setOptOut(nodes.site.a.admin, { number: numberOf(2), isOptedOut: true, by: 'test' });
    await setOptOut(nodes.site.a.admin, { number: numberOf(4), isOptedOut: true, by: 'test' });
    for (const index of [1, 2, 4]) await send(index, ['A03', {}, HEART]);
    nodes.skip(DAY_MS);
    await settle(scene);
    await nodes.centre.setSmsMode({ mode: 'down' });
    await send(3, ['A03', { 45: nodes.hl7Time(-1, '0900') }, HEART]);
    const waiting = "SELECT 1 FROM sms_messages WHERE state = 'waiting'";
    await scene.until('an invitation waits', async () => (await store.query([waiting], 'weak', 5000))[0]);
    for (const index of [1, 2, 3]) await correct(index);
    await setOptOut(nodes.site.a.admin, { number: numberOf(4), isOptedOut: false, by: 'test' });
    await nodes.centre.setSmsMode({ mode: 'up' });
    await settle(scene);
    assert.equal(
      nodes.centre
        .smsReceived()
        .map(({ to }) => to)
        .toSorted(),
      [1, 4, 501, 502, 503].map(numberOf),
    );
  });

  it('sends no second link when a plan ends and continues, unless the number has changed meanwhile', async (t) => {
    const scene = await open(t);
    const { nodes } = scene;
    const manager = await scene.user('dutyManager');
    const send = (adt: Adt) => nodes.deliverHl7(write(nodes, 1, adt));
    const map = async (department: string) => {
      const { version } = JSON.parse((await manager('clinic-map')).body) as { version: number };
      await manager('clinic-map', {
        version,
        allClinics: [],
        clinics: [{ code: 'CARD', name: '心内科', departments: [department] }],
      });
    };
    const optOut = (isOptedOut: boolean) =>
      setOptOut(nodes.site.a.admin, { number: numberOf(1), isOptedOut, by: 'test' });
    const expectAfter = async (change: Promise<unknown>, state: string, phones = [1]): Promise<void> => {
      await change;
      await settle(scene);
      assert.equal(await store.query(['SELECT state FROM follow_up_contacts'], 'weak', 5000), [{ state }]);
      assert.equal(
        nodes.centre.smsReceived().map(({ to }) => to),
        phones.map(numberOf),
      );
    };
    await send(['A03', {}, HEART]);
    nodes.skip(DAY_MS);
    await settle(scene);
    await expectAfter(map('pharmacy'), 'cancelled');
    await expectAfter(map('reception'), 'open');
    await expectAfter(send(['A08', {}, ['J18.9 F']]), 'cancelled');
    await expectAfter(send(['A08', {}, HEART]), 'open');
    await expectAfter(optOut(true), 'cancelled');
    await expectAfter(optOut(false), 'open');
    await expectAfter(optOut(true), 'cancelled');
    await expectAfter(send(['A08', {}, [], { 13: numberOf(501) }]), 'open', [1, 501]);
  });

  it('gives any history of a stay, in any order, the invitations of its final state alone', async (t) => {
    const scene = await open(t, 2);
    const { nodes } = scene;
    const rng = seededRng('corrected stays');
    const cases = Array.from({ length: 30 }, () => makeHistory(nodes, rng));
    const writeAll = (index: number, list: (index: number) => Adt[]): string[] =>
      list(index).map((one) => write(nodes, index, one));
    await deliver(
      scene,
      cases.flatMap(({ history, final }, at) => [
        writeAll(at, final),
        writeAll(100 + at, history),
        reorderWithRepeats(writeAll(200 + at, history), rng),
      ]),
    );
    // A discharge of yesterday is due tomorrow, and one of today on the day after.
    for (const day of ['tomorrow', 'the day after']) {
      const known = nodes.centre.smsReceived().length;
      nodes.skip(DAY_MS);
      await settle(scene);
      const invited = nodes.centre
        .smsReceived()
        .slice(known)
        .map(({ to }) => Number(to.slice(-3)));
      const [final = [], inOrder, reordered] = [0, 100, 200].map((first) =>
        invited
          .filter((index) => index % 500 >= first && index % 500 < first + 100)
          .map((index) => index - first)
          .toSorted((a, b) => a - b),
      );
      assert.ok(final.length > 0, `no case is invited ${day}`);
      assert.equal({ inOrder, reordered }, { inOrder: final, reordered: final });
    }
  });
});
