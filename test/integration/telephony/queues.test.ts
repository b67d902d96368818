/**
 * Tests the configurable queue behaviour: skills, caller rules, business hours, ring strategy, priority and maximum
 * wait. Every prompt is replaced with a tone, so the tests can tell which prompts a caller heard.
 */
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { CallLab, CARRIER_HZ, isOver, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox, SITE_NODES, type SiteNodeId } from '#test/support/box/test-box.js';
import { PanelClient } from '#test/support/panel/panel-client.js';
import { plainTelephony } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

/** The last four digits of each dialled number. */
const LINES = {
  main: '9000',
  appointments: '9114',
  english: '9555',
  fever: '9403',
  travel: '9401',
  dental: '9402',
};
/** Caller number prefixes. */
const CALLERS = { patient: '1380', ambulance: '1390', donor: '1370', complainer: '1360' };
/** Digits common to all caller numbers in this file. */
const DIGITS = '0012';
/** Prompt tones, which differ from every phone's tone. */
const TONES = {
  readyOk: 2400,
  closed: 2500,
  maxWait: 2600,
  greeting: 2700,
  position: 2800,
  'number-1': 2900,
  'number-2': 3000,
  'wait-1': 3100,
  'wait-2': 3200,
};
type Prompt = keyof typeof TONES;
const PROMPTS = new Map(Object.entries(TONES).map(([prompt, hz]) => [hz, prompt as Prompt]));
/** The shortest wait that can be configured. Also used as the ring timeout. */
const WAIT_MS = 10_000;

/** The example hospital with shorter waits. Departments are assigned by seat rather than by agent. */
function configs() {
  const site = parseSite(exampleSite());
  const names = { zh: '门诊', en: 'Clinic' };
  const never = { weekly: [], exceptions: [] };
  const line = (of: keyof typeof LINES, departmentId: string, skills: readonly string[] = []) => ({
    id: of,
    number: `+86106512${LINES[of]}`,
    departmentId,
    skills,
  });
  const routing = parseRouting({
    ...exampleRouting,
    departments: [
      ...exampleRouting.departments.map(({ id, names: known }) => ({ id, names: known })),
      { id: 'travel', names, hours: never },
      { id: 'dental', names, hours: never, closedTo: 'reception' },
    ],
    numbers: [
      // A number with an IVR flow would require the emergency key.
      ...exampleRouting.numbers.filter(({ flowId }) => flowId === undefined),
      line('english', 'reception', ['english']),
      line('fever', 'fever-clinic'),
      line('travel', 'travel'),
      line('dental', 'dental'),
    ],
    callers: [
      { id: 'ambulance', number: `+86${CALLERS.ambulance}*`, priority: 5 },
      { id: 'donor', number: `+86${CALLERS.donor}*`, priority: 1 },
      { id: 'complainer', number: `+86${CALLERS.complainer}*`, departmentId: 'complaints' },
    ],
    dtmf: [],
  });
  const example = plainTelephony() as {
    readonly agents: readonly object[];
    readonly seats: readonly { readonly extension: string; readonly departments: readonly string[] }[];
  };
  const telephony = {
    ...example,
    seats: example.seats.map((seat) =>
      seat.extension === '8005' ? { ...seat, departments: [...seat.departments, 'fever-clinic'] } : seat,
    ),
    agents: example.agents.map((one) => ({ ...one, departments: [] })),
    queues: [
      { departmentId: 'reception', announceEveryMs: WAIT_MS },
      { departmentId: 'appointments', ringMs: WAIT_MS, maxWaitMs: WAIT_MS, overflowTo: 'complaints' },
      { departmentId: 'fever-clinic', strategy: 'ringAll', ringMs: WAIT_MS, maxWaitMs: WAIT_MS },
    ],
    dispatch: { ageingMs: WAIT_MS },
    prompts: { languageOrder: ['zh'] },
    testCallsEverySeconds: 0,
  };
  return { routing, telephony: parseTelephony(telephony, { routing, site }) };
}

interface Caller {
  readonly agent: string;
  readonly id: string;
  readonly number: string;
}

/** Returns the prompts that the party has heard, in order. */
function promptsHeard({ audio }: CallReport): readonly Prompt[] {
  const prompts = audio.heard.flatMap(({ hz }) => PROMPTS.get(hz) ?? []);
  return prompts.filter((prompt, at) => prompt !== prompts[at - 1]);
}

const { box } = makeTestBox({ calls: configs() });

spec('queues', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let panel: PanelClient;
  /** Serves reception, appointments and the fever clinic. */
  let plain: Phone;
  /** Serves reception and appointments, has the English skill and is dispatched by node b. */
  let english: Phone;
  let complaints: Phone;
  /** Fever clinic seats, one on each node. */
  let fever: Phone;
  let otherFever: Phone;
  let phones: readonly Phone[] = [];
  let callers = 0;

  const request = (phone: Phone, command: string, ...numbers: string[]): Promise<unknown> =>
    lab.request('a', 'commandSeat', { seat: `seat-${phone.extension}`, command, numbers });

  async function logIn(extension: string, node: SiteNodeId): Promise<Phone> {
    const phone = await lab.plugIn(extension, {}, node);
    const agent = extension.replace(/^8/, '1');
    assert.equal(await request(phone, 'login', agent, examplePin(agent)), { outcome: 'loginOk' });
    return phone;
  }

  before(async (t) => {
    lab = await CallLab.start(t, box);
    panel = await PanelClient.openFirst(box, 'a');
    for (const [prompt, hz] of Object.entries(TONES)) await panel.replacePrompt(`zh-CN/${prompt}`, hz, 1);
    // It follows a closing announcement, and speech could be mistaken for one of the tones.
    await panel.replacePrompt('zh-CN/emergencyKey?emergencyKey=confirmed', 3300, 1);
    await lab.openCarrier();
    await lab.openCarrier({ agent: 'carrier-b', port: 5070 }, 'b');
    plain = await logIn('8005', 'a');
    english = await logIn('8006', 'b');
    fever = await logIn('8009', 'a');
    otherFever = await logIn('8010', 'b');
    complaints = await logIn('8011', 'a');
    phones = [plain, english, fever, otherFever, complaints];
    await waitFor('the prompts uploaded through the panel are in use', async () => {
      const call = await lab.phones.call('8005', '*13');
      const isSpokenTo = ({ audio }: CallReport): boolean => audio.heard.some(({ hz }) => hz !== 0);
      const heard = await lab.until(lab.phones, '8005', call, isSpokenTo, 'a prompt is heard');
      await lab.phones.command({ do: 'hangUp', call });
      return promptsHeard(heard).includes('readyOk') || notYet(heard.audio.heard);
    });
  });

  const reset = (): Promise<void> => lab.reset([]);

  /** Makes these seats ready and all others not ready. */
  async function atWork(...some: readonly Phone[]): Promise<void> {
    for (const phone of phones) await request(phone, some.includes(phone) ? 'ready' : 'notReady');
  }

  /** Places a call from a new caller number. */
  async function callIn(
    line: keyof typeof LINES,
    who: keyof typeof CALLERS = 'patient',
    agent = 'carrier',
  ): Promise<Caller> {
    callers += 1;
    const number = `${CALLERS[who]}${DIGITS}${String(callers).padStart(3, '0')}`;
    const id = await lab.trunk.call(agent, `0106512${LINES[line]}`, number);
    return { agent, id, number };
  }

  const waits = ({ agent, id }: Caller): Promise<void> => lab.hears(lab.trunk, agent, id, 'music');
  const isSilent = async ({ extension }: Phone): Promise<boolean> =>
    !(await lab.phones.calls(extension)).some(rings);

  /** Waits for the seat to ring for this caller, answers and checks two-way audio. */
  async function serve({ extension, hz }: Phone, { agent, id, number }: Caller, afterMs = 0): Promise<void> {
    const isForCaller = (call: CallReport): boolean => rings(call) && call.caller === number;
    const description = `${extension} rings for ${number}`;
    const call = await lab.until(lab.phones, extension, undefined, isForCaller, description, afterMs + 8000);
    await lab.phones.command({ do: 'answer', call: call.id });
    await lab.waitForTwoWayAudio([lab.trunk, agent, id, CARRIER_HZ], [lab.phones, extension, call.id, hz]);
  }

  /** Hangs up the caller and ends the agent's wrap-up. */
  async function finish(phone: Phone, { id }: Caller): Promise<void> {
    await lab.trunk.command({ do: 'hangUp', call: id });
    await waitFor(`${phone.extension} is in wrap-up`, async () => {
      const seats = await lab.request<readonly { extension: string; state: string }[]>('a', 'seats');
      const seat = seats.find(({ extension }) => extension === phone.extension);
      return seat?.state === 'wrapUp' || notYet(seat);
    });
    await request(phone, 'ready');
  }

  async function waitForPrompts({ agent, id }: Caller, ...prompts: readonly Prompt[]): Promise<void> {
    const isSaid = (call: CallReport): boolean => promptsHeard(call).join() === prompts.join();
    await lab.until(lab.trunk, agent, id, isSaid, `the caller hears ${prompts.join(', ')}`, WAIT_MS + 8000);
  }

  /** Waits until Wardline hangs up on the caller. */
  async function waitForHangUp({ agent, id }: Caller): Promise<void> {
    const { endedBy } = await lab.until(lab.trunk, agent, id, isOver, 'the call is ended', WAIT_MS + 8000);
    assert.is(endedBy, 'them');
  }

  it('play the closed announcement and hang up outside business hours, or route to the substitute department', async (t) => {
    t.defer(reset);
    await atWork(plain);
    const late = await callIn('travel');
    await waitForPrompts(late, 'closed');
    await waitForHangUp(late);
    const sentOn = await callIn('dental');
    await serve(plain, sentOn);
    await finish(plain, sentOn);
  });

  it('hold a caller for an agent with the required skill without blocking other callers', async (t) => {
    t.defer(reset);
    await atWork(plain, english);
    const first = await callIn('english');
    await serve(english, first);
    const second = await callIn('english');
    await waits(second);
    assert.ok(await isSilent(plain), 'the idle seat without the skill does not ring');
    const other = await callIn('main');
    await serve(plain, other);
    await finish(english, first);
    await serve(english, second);
    await finish(plain, other);
    await finish(english, second);
  });

  it('apply caller rules that change the department or raise the priority', async (t) => {
    t.defer(reset);
    await atWork(plain, complaints);
    const complainer = await callIn('main', 'complainer');
    await serve(complaints, complainer);
    const [call] = await lab.request<readonly { readonly departmentId: string }[]>('a', 'calls');
    assert.is(call?.departmentId, 'complaints');
    await finish(complaints, complainer);
    await atWork();
    const patient = await callIn('main');
    await waits(patient);
    const ambulance = await callIn('main', 'ambulance');
    await waits(ambulance);
    await atWork(plain);
    for (const caller of [ambulance, patient]) {
      await serve(plain, caller);
      await finish(plain, caller);
    }
  });

  it('ring all seats on both nodes until one answers when the strategy is ring-all', async (t) => {
    t.defer(reset);
    const all = [plain, fever, otherFever];
    await atWork(...all);
    for (const phone of [fever, otherFever]) {
      const patient = await callIn('fever');
      const others = all.filter((one) => one !== phone);
      for (const { extension } of others)
        await lab.until(lab.phones, extension, undefined, rings, `${extension} also rings`);
      await serve(phone, patient);
      for (const { extension } of others)
        await lab.until(lab.phones, extension, undefined, isOver, `${extension} stops ringing`);
      await finish(phone, patient);
    }
  });

  it('announce position and estimated wait, and age calls so that priority callers cannot starve them', async (t) => {
    t.defer(reset);
    await atWork(plain);
    // Complete one call first, because the wait estimate is based on handling time.
    const known = await callIn('main');
    await serve(plain, known);
    await finish(plain, known);
    const talking = await callIn('main');
    await serve(plain, talking);
    const patients = [await callIn('main'), await callIn('main')] as const;
    await waitForPrompts(patients[0], 'greeting', 'position', 'number-1', 'wait-1');
    await waitForPrompts(patients[1], 'greeting', 'position', 'number-2', 'wait-2');
    const donor = await callIn('main', 'donor');
    await waits(donor);
    const queue = await lab.request<readonly { readonly priority: number }[]>('a', 'queue');
    assert.equal(
      queue.map(({ priority }) => priority),
      [0, 0, 1],
    );
    await finish(plain, talking);
    for (const caller of [...patients, donor]) {
      await serve(plain, caller);
      await finish(plain, caller);
    }
  });

  it('overflow to another department after the maximum wait, or play an announcement and hang up if there is none', async (t) => {
    t.defer(reset);
    await atWork(complaints);
    const [helped, unlucky] = [await callIn('appointments'), await callIn('fever')];
    await serve(complaints, helped, WAIT_MS);
    await waitForPrompts(unlucky, 'greeting', 'maxWait');
    await waitForHangUp(unlucky);
    await finish(complaints, helped);
  });

  it('serve callers from both nodes and warn when a seat change leaves a department on only one node', async (t) => {
    t.defer(reset);
    const duties = { departments: ['appointments'], skills: [] };
    await panel.post('staff/seats/seat-8004', { ...duties, takesEmergencies: true });
    await panel.post('staff/seats/seat-8010', { ...duties, takesEmergencies: false });
    for (const node of SITE_NODES)
      await waitFor(`${node} has applied the change`, async () => {
        const { oneSided } = await lab.request<{ readonly oneSided: readonly object[] }>(node, 'directory');
        return oneSided.length > 0 || notYet(oneSided);
      });
    const { oneSided } = await lab.request<{ readonly oneSided: readonly object[] }>('b', 'directory');
    assert.equal(oneSided, [{ departmentId: 'fever-clinic', node: 'a', isOfEmergencies: false }]);
    await atWork(fever, otherFever);
    const patient = await callIn('fever', 'patient', 'carrier-b');
    await serve(fever, patient);
    assert.ok(await isSilent(otherFever));
    await finish(fever, patient);
  });

  it('leave one closed CDR with an end reason for every call', async () => {
    const rows = await lab.closedRecords(DIGITS, callers, 'a');
    const reasons = rows.map(([, reason]) => reason).filter((reason) => reason !== 'completed');
    assert.equal(reasons.toSorted(), ['closed', 'maxWait']);
  });
});
