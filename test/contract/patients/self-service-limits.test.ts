/** Strangers and scalpers against self-service, on two nodes (docs/administrator/self-service-limits.md). */
import { randomUUID } from 'node:crypto';
import { PatientAccess } from '#appliance/business/patients/access/feature.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { PublicContract } from '#cluster/contracts/chat.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { clientOf } from '#test/support/business/business-node.js';
import { openChatScene } from '#test/support/business/chat-scene.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel } from '#test/support/tickets/ticket-site.js';
import { waitFor } from '#test/support/wait.js';

const [OWNER, STRANGER, UNKNOWN] = ['13800138000', '13700137000', '13600136000'];
const [RIGHT, WRONG] = ['19800510', '19000101'];
const numberOf = (index: number): string => String(13_911_110_000 + index);
const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

let store: StorePort;

/** Seven relatives share `OWNER`. Requests alternate between the nodes. */
async function open(t: TestContext) {
  const { a, b, his, centre } = await openChatScene(t, store);
  his.patients = [
    ...range(7).map((n) => ({ id: `R${n}`, birthDate: `1980-05-1${n}`, phones: [OWNER, `0106512345${n}`] })),
    ...range(100).map((n) => ({ id: `P${n}`, birthDate: '1980-05-10', phones: [numberOf(n)] })),
  ];
  his.appointments = [];
  his.owners = new Map();
  let turn = 0;
  const next = () => ((turn += 1) % 2 === 0 ? a : b).node;
  const request = (callId: string) => ({ callId, requestKey: randomUUID(), deadlineMs: 30_000 });
  const codesOf = (number: string): string[] =>
    centre
      .smsReceived()
      .flatMap(({ to, text }) => (to === number ? (/(?<=验证码是)\d+/.exec(text)?.[0] ?? []) : []));
  const untilCode = (number: string, count: number): Promise<string> =>
    waitFor(`code ${count} arrives`, () => codesOf(number)[count - 1], { deadlineMs: 20_000 });
  const identify = async (callId: string, callerNumber: string, digits: string, number = OWNER) =>
    (
      await next().call('verifyIdentity', {
        ...request(callId),
        number,
        callerNumber,
        proof: 'birthDate',
        digits,
      })
    ).outcome;
  const enter = async (callId: string, code: string) =>
    (await next().call('enterCode', { ...request(callId), code })).outcome;

  /** Opens a chat that asks for a number, and returns a function that sends a message and returns the reply. */
  const openChat = async (client: string) => {
    const token = randomUUID();
    const say = async (text: string, choice?: string): Promise<string> => {
      const call = clientOf<PublicContract>(next().business.publicMethods);
      const message = { token, id: randomUUID(), text, language: 'zh', mayOpen: true, client } as const;
      await call('chatSend', { ...message, ...(choice !== undefined && { choice }) });
      return (await call('chatWait', { token, revision: 0 })).messages.at(-1)?.text ?? '';
    };
    await say('查询我的预约');
    return say;
  };

  /** From one address, asks so many codes for each patient in the chat, and guesses each three times. */
  const guess = async (patients: readonly number[], codes: number): Promise<void> => {
    for (const patient of patients) {
      const say = await openChat('198.51.100.1');
      for (let count = 0; count < codes; count += 1)
        for (const text of [numberOf(patient), '000001', '000002', '000003']) await say(text);
    }
  };

  /** Verifies a relative, who gives their own landline, and returns a function that books a slot so many days ahead. */
  const verify = async (relative: number) => {
    const [callId, count] = [randomUUID(), codesOf(OWNER).length];
    await identify(callId, STRANGER, `1980051${relative}`, `0106512345${relative}`);
    assert.is(await enter(callId, await untilCode(OWNER, count + 1)), 'verified');
    return async (days: number, way: 'flow' | 'assistant' = 'flow'): Promise<string> => {
      const node = next();
      const ref = slotRefs[days - 1]!;
      if (way === 'flow') return (await node.call('bookSlot', { ...request(callId), ref })).outcome;
      const { selfService } = node.features.find((one) => one instanceof PatientAccess)!;
      const patient = await selfService.findPatient({ callId }, 'verified');
      assert.ok(patient.outcome === 'ok');
      return (await selfService.change({ ...request(callId), patientRef: patient.ref, slotRef: ref }))
        .outcome;
    };
  };
  his.slots = range(5).map((n) => ({ id: `S${n}`, startWallMs: Date.now() + (n + 1) * DAY_MS }));
  const offer = await a.node.call('freeSlots', { callId: 'offer' });
  assert.ok(offer.outcome === 'ok');
  const slotRefs = offer.slots.map(({ ref }) => ref);
  const setAll = (status: Appointment['status']): void => {
    his.appointments = his.appointments.map((one) => ({ ...one, status }));
  };
  const listAlarms = async () =>
    (await Promise.all([a, b].map(({ node }) => node.panel('status')))).flatMap(({ alarms }) =>
      alarms.map(({ code, detail }) => `${code} ${detail}`),
    );
  const skip = (ms: number): void => {
    for (const { node } of [a, b]) node.clock.shiftMs += ms;
  };
  return { his, codesOf, untilCode, identify, enter, openChat, guess, verify, setAll, listAlarms, skip };
}

spec('the limits of self-service', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("stop one network that asks for 100 patients' codes, raise an alarm, and serve everyone else", async (t) => {
    const { openChat, untilCode, identify, enter, listAlarms } = await open(t);
    let accepted = 0;
    for (const subnet of range(4)) {
      const say = await openChat(`2001:db8:1:${subnet}`);
      for (const index of range(25)) {
        if (!(await say(numberOf(subnet * 25 + index))).includes('将收到')) continue;
        accepted += 1;
        await say('重新获取验证码', 'newCode');
      }
    }
    assert.is(accepted, 20);
    assert.match(await (await openChat('2001:db8:1:9'))(UNKNOWN), '请求过多');
    assert.ok((await listAlarms()).includes('chatCodeSource 2001:db8:1'));

    const say = await openChat('203.0.113.1');
    await say(OWNER);
    assert.match(await say(await untilCode(OWNER, 1)), '出生日期');
    await identify('call', STRANGER, RIGHT);
    assert.is(await enter('call', await untilCode(OWNER, 2)), 'verified');
  });

  it("count one address's 300 wrong codes for the site, raise an alarm, and give others a longer code", async (t) => {
    const { openChat, untilCode, codesOf, identify, enter, listAlarms, guess } = await open(t);
    await guess(range(20), 5);
    assert.ok((await listAlarms()).includes('codeGuessingSite '));
    const shortCodes = range(20).flatMap((n) => codesOf(numberOf(n)).filter(({ length }) => length === 6));
    assert.ok(shortCodes.length <= 34, 'six digits are issued only until the 100th wrong code');

    const say = await openChat('203.0.113.1');
    await say(OWNER);
    assert.match(await untilCode(OWNER, 1), /^\d{10}$/);
    assert.match(await say(`验证码是${await untilCode(OWNER, 1)}`), '出生日期');
    await identify('call', STRANGER, RIGHT);
    const code = await untilCode(OWNER, 2);
    assert.equal(
      [await enter('call', code.slice(0, 6)), await enter('call', code)],
      ['incomplete', 'verified'],
    );
  });

  it('end the short codes that were collected beforehand, in every channel, and send their owners new ones', async (t) => {
    const { openChat, untilCode, identify, enter, listAlarms } = await open(t);
    const ask = async (index: number) => {
      const say = await openChat(`203.0.113.${index}`);
      await say(OWNER);
      return say;
    };
    for (const count of [1, 2]) await ask(count).then(() => untilCode(OWNER, count));
    const owner = await ask(3);
    const chatCode = await untilCode(OWNER, 3);
    await identify('owner', STRANGER, RIGHT);
    const callCode = await untilCode(OWNER, 4);
    for (const n of range(67)) await identify(`call ${n}`, String(13_500_000_000 + n), WRONG, numberOf(n));
    for (const n of range(67))
      for (const code of ['000001', '000002', '000003']) await enter(`call ${n}`, code);
    assert.ok((await listAlarms()).includes('codeGuessingSite '));
    assert.is(await enter('owner', callCode), 'notVerified');
    assert.match(await owner(chatCode), '重新获取');
    // The phone has had its three SMS of the hour.
    await owner(OWNER);
    assert.match(await owner(await untilCode(OWNER, 5)), '出生日期');
  });

  it("answer alike for a patient's number and an unknown one", async (t) => {
    const { openChat } = await open(t);
    const ask = async (number: string) => {
      const replies = [];
      for (let count = 0; count < 6; count += 1) replies.push(await (await openChat('203.0.113.1'))(number));
      return replies;
    };
    const replies = await ask(OWNER);
    assert.equal(await ask(UNKNOWN), replies);
    assert.match(replies.join('\n'), /^(?:如果该号码.*\n){5}验证码请求过多/);
  });

  it("let the owner use the last code, once, after strangers have used up a number's SMS", async (t) => {
    const { openChat, untilCode, codesOf, skip } = await open(t);
    const ask = async (index: number) => {
      const say = await openChat(`203.0.113.${index}`);
      await say(OWNER);
      return say;
    };
    for (const count of [1, 2, 3]) await ask(count).then(() => untilCode(OWNER, count));
    skip(20 * MINUTE_MS);
    const [stranger, owner] = [await ask(4), await ask(5)];
    const [first = '', , last = ''] = codesOf(OWNER);
    const unassigned = ['SELECT 1 FROM code_requests WHERE code_id IS NULL'] as const;
    await waitFor(
      'the requests are handled',
      async () => (await store.query(unassigned, 'weak', 5000)).length === 0,
    );
    assert.match(await owner(first), '不正确');
    assert.match(await owner(last), '出生日期');
    assert.match(await stranger(last), '不正确');
    assert.is(codesOf(OWNER).length, 3);
  });

  it("do not lock out the owner after another phone's six wrong dates of birth", async (t) => {
    const { identify, openChat, untilCode, codesOf } = await open(t);
    for (const call of range(6)) await identify(`guess ${call}`, STRANGER, WRONG);
    assert.is(await identify('owner', OWNER, RIGHT), 'matched');
    assert.equal(codesOf(OWNER), []);
    const say = await openChat('203.0.113.1');
    await say(OWNER);
    await say(await untilCode(OWNER, 1));
    assert.match(await say(RIGHT), /没有.*预约/);
  });

  it('tell a persistent forger of the caller ID nothing, and verify its owner by a code', async (t) => {
    const { identify, enter, untilCode, codesOf } = await open(t);
    const first = await Promise.all(range(12).map((call) => identify(`first ${call}`, OWNER, WRONG)));
    assert.is(first.filter((outcome) => outcome !== 'needsCode').length, 6);
    for (const call of range(120)) {
      assert.is(await identify(`forged ${call}`, OWNER, call === 50 ? RIGHT : WRONG), 'needsCode');
      if (call < 3) await untilCode(OWNER, call + 1);
    }
    assert.is(await identify('owner', OWNER, RIGHT), 'needsCode');
    const unassigned = ['SELECT 1 FROM code_requests WHERE code_id IS NULL'] as const;
    await waitFor(
      'the requests are handled',
      async () => (await store.query(unassigned, 'weak', 5000)).length === 6,
    );
    assert.is(await enter('owner', await untilCode(OWNER, 3)), 'verified');
    assert.is(codesOf(OWNER).length, 3);
  });

  it('give one phone eight slots for two patients, also if it books at both nodes at once', async (t) => {
    const { his, verify } = await open(t);
    const [one, two] = [await verify(0), await verify(1)];
    await one(1);
    for (const day of [2, 3, 4, 5]) await Promise.all([one(day), two(day, 'assistant')]);
    const last = await two(1, 'assistant');
    assert.equal([his.count('book'), last], [8, 'tooMany']);
  });

  it('let a phone book for six patients, and do not count what the HIS has refused', async (t) => {
    const { his, verify } = await open(t);
    const seventh = await verify(6);
    his.mode = 'refusing';
    assert.is(await seventh(1), 'refused');
    his.mode = 'up';
    for (const relative of range(6)) assert.is(await (await verify(relative))(1), 'done');
    assert.is(await seventh(1, 'assistant'), 'tooMany');
  });

  it('stop a phone after eight cancellations, even of one slot and outside Wardline', async (t) => {
    const { his, verify, setAll } = await open(t);
    const book = await verify(0);
    for (let count = 0; count < 9; count += 1) await book(1).then(() => setAll('cancelled'));
    assert.is(his.count('book'), 8);
  });

  it("stop a phone after a relative's three no-shows, until a manager raises the limit", async (t) => {
    const { verify, setAll } = await open(t);
    const [one, two] = [await verify(0), await verify(1)];
    for (const day of [1, 2, 3]) await one(day);
    setAll('noShow');
    assert.is(await two(4), 'refused');

    const panel = await openTicketPanel(t, store);
    const headers = panel.headers(await panel.logIn(['dutyManager']));
    const url = '/api/risk/limits';
    const limits = (await panel.server.inject({ url, headers })).json<object>();
    const save = (noShowsPerPhone: number) =>
      panel.server.inject({ method: 'POST', url, headers, payload: { ...limits, noShowsPerPhone } });
    assert.match((await save(0)).body, 'noShowsPerPhone');
    await save(4);
    assert.is(await two(4), 'done');
    assert.is(panel.store.entries.filter(({ action }) => action === 'selfServiceLimitsChanged').length, 1);
  });
});
