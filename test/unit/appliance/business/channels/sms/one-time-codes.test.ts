import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { OneTimeCodes } from '#appliance/business/channels/sms/one-time-codes.js';
import { smsIdOf } from '#appliance/business/channels/sms/sms-rows.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const [PHONE, OTHER] = ['+8613800138000', '+8613900139000'];
const INSERT = `INSERT INTO sms_messages (id, number_hash, purpose, state, created_wall_ms, sealed)
  SELECT value, ?, ?, ?, ?, '' FROM json_each(?) WHERE TRUE ON CONFLICT DO NOTHING`;
const FILL = `INSERT OR IGNORE INTO code_requests (id, source_key, number_key, channel, wall_ms)
  SELECT value, value, value, 'chat', ? FROM json_each(?)`;

const requestOf = (phone = PHONE) => ({
  key: randomUUID(),
  phone,
  code: '400997',
  text: 'Code {code}',
  templateId: 'T1',
});
const keysOf = (length: number) => Array.from({ length }, () => randomUUID());

/** Each request to the in-process store takes two turns of the event loop. */
async function finishBackgroundWork(): Promise<void> {
  for (let turn = 0; turn < 100; turn += 1) await setImmediate();
}

async function open(
  t: TestContext,
  isPatientsNumber: ConstructorParameters<typeof OneTimeCodes>[2] = () => Promise.resolve(true),
) {
  const context = await openTableContext(t, [
    'sms_messages',
    'code_requests',
    'code_guesses',
    'config_versions',
  ]);
  const { store, dataKey, clock } = context;
  const insert = (keys: readonly string[], number: string, purpose = 'code', state = 'waiting') =>
    store.write([
      [
        INSERT,
        dataKey.hashes(number)[0] ?? '',
        purpose,
        state,
        clock.wallMs(),
        JSON.stringify(keys.map(smsIdOf)),
      ],
    ]);
  const queued: { purpose: string; messages: [{ key: string; number: string; templateId?: string }] }[] = [];
  const sms = {
    status: { health: 'down' },
    hasLongCodes: true,
    can: (): boolean => sms.hasLongCodes,
    getTemplate: () => '{code}',
    isBarredCountry: (number: string) => number.startsWith('+7'),
    queue(batch: (typeof queued)[number]) {
      queued.push(batch);
      return insert([batch.messages[0].key], batch.messages[0].number, batch.purpose);
    },
  };
  const codes = new OneTimeCodes(context, sms as never, isPatientsNumber);
  /** Makes seven requests at once. */
  const countAccepted = async (ask: () => Promise<unknown> = () => codes.queue(requestOf())) => {
    const before = queued.length;
    await Promise.all(Array.from({ length: 7 }, ask));
    return queued.length - before;
  };
  const admit = async (
    source: string,
    number: string,
    key: string = randomUUID(),
    channel: 'chat' | 'caller' = 'chat',
  ) => (await codes.admit({ key, channel, source, number })) !== undefined;
  const accepts = async (key: string, code: string) => (await codes.check(key, code)) === 'right';
  /** Returns a request that has been admitted, from a source of its own. */
  const admitted = async (phone = PHONE, code = '400997') => {
    const request = { ...requestOf(phone), code };
    assert.ok(await admit(request.key, phone, request.key));
    return request;
  };
  const deliver = async (phone = PHONE, code?: string) => {
    const request = await admitted(phone, code);
    await codes.deliver(request);
    return request.key;
  };
  /** Adds requests to the chat's budget, each from another source and for another number. */
  const fill = (count: number) => store.write([[FILL, clock.wallMs(), JSON.stringify(keysOf(count))]]);
  const setState = (state: string) => store.write([['UPDATE sms_messages SET state = ?', state]]);
  return {
    ...context,
    codes,
    sms,
    queued,
    insert,
    countAccepted,
    admit,
    accepts,
    admitted,
    deliver,
    fill,
    setState,
  };
}

spec('the budgets of one-time codes', (it) => {
  it('give a source 20 numbers an hour, and one more for each that has entered its code', async (t) => {
    const { codes, clock, admit } = await open(t);
    const count = async (length: number) =>
      (await Promise.all(keysOf(length).map((number) => admit('wifi', number)))).filter(Boolean).length;
    await admit('wifi', PHONE, 'honest');
    assert.equal([await count(25), await admit('wifi', PHONE, 'honest')], [19, true]);
    assert.equal(codes.alarms, [{ code: 'chatCodeSource', detail: 'wifi' }]);
    await codes.markUsed('honest');
    assert.is(await count(5), 2);
    await clock.advance(3_600_000);
    assert.equal([codes.alarms, await count(25)], [[], 21]);
  });

  it('give a channel 300 numbers an hour, as many again for new sources, and more as the site grows', async (t) => {
    const { codes, admit, fill } = await open(t);
    await fill(298);
    assert.equal(
      [await admit('a', '1', 'honest'), await admit('a', '2'), await admit('a', '3')],
      [true, true, false],
    );
    assert.equal(codes.alarms, [{ code: 'chatCodeBudget', detail: '' }]);
    await fill(299);
    assert.equal(
      [await admit('b', '4'), await admit('c', '5'), await admit('c', '5', 'call', 'caller')],
      [true, false, true],
    );
    await codes.markUsed('honest');
    const later = await Promise.all(keysOf(5).map((key) => admit(key, key)));
    assert.is(later.filter(Boolean).length, 3);
  });

  it('count neither used codes, up to 20 a day, nor those that the gateway never got', async (t) => {
    const { codes, queued, deliver, countAccepted, setState } = await open(t);
    await countAccepted(() => deliver());
    await setState('expired');
    for (let count = 0; count < 21; count += 1) await codes.markUsed(await deliver());
    assert.is(queued.length, 3 + 20);
  });

  it("accept a phone's last code in 100 requests a day, and never for another phone", async (t) => {
    const { codes, store, accepts, deliver, fill, setState } = await open(t);
    for (const code of ['111111', '222222', '333333']) await deliver(PHONE, code);
    await fill(96);
    await store.write([
      [
        "UPDATE code_requests SET code_id = '', phone_key = (SELECT MAX(phone_key) FROM code_requests) WHERE code_id IS NULL",
      ],
    ]);
    const [last, late, other] = [await deliver(), await deliver(), await deliver(OTHER, '444444')];
    await setState('sent');
    assert.equal([await accepts(last, '333333'), await accepts(late, '333333')], [true, false]);
    assert.equal(codes.alarms, [{ code: 'codeGuessing', detail: '' }]);
    await store.write([['UPDATE code_requests SET code_id = ?', smsIdOf(other)]]);
    assert.not(await accepts(last, '444444'));
    await store.write([
      ['UPDATE code_requests SET sealed = (SELECT sealed FROM code_requests WHERE id = code_id)'],
    ]);
    assert.not(await accepts(last, '444444'));
  });
});

spec("the site's budget of wrong codes", (it) => {
  const guess = async ({ codes }: Awaited<ReturnType<typeof open>>, count: number, code = '000000') =>
    (await Promise.all(keysOf(count).map((key) => codes.admitGuess(key, code)))).filter(Boolean).length;

  it('makes new codes long from the 100th wrong short one, for a day, and raises an alarm', async (t) => {
    const scene = await open(t);
    const { codes, clock, sms, queued, deliver } = scene;
    const admit = () =>
      codes.admit({ key: randomUUID(), channel: 'caller', source: undefined, number: PHONE });
    await guess(scene, 99);
    await guess(scene, 5, '0000000000');
    assert.equal([await codes.findDigits(), await admit(), codes.alarms], [6, 6, []]);
    await guess(scene, 1);
    assert.equal(codes.alarms, [{ code: 'codeGuessingSite', detail: '' }]);
    await clock.advance(86_399_999);
    assert.equal([await codes.findDigits(), await admit(), codes.alarms.length], [10, 10, 1]);
    await deliver(PHONE, '1234567890');
    assert.is(queued[0]?.messages[0].templateId, 'long-code');
    sms.hasLongCodes = false;
    assert.equal([await codes.findDigits(), await admit()], [undefined, undefined]);
    await clock.advance(1);
    assert.equal([await codes.findDigits(), await admit()], [6, 6]);
  });

  it('compares 200 short codes a day, also at once, and long ones without that limit', async (t) => {
    const scene = await open(t);
    const { codes, deliver, setState } = scene;
    const short = await deliver();
    assert.is(await guess(scene, 210), 200);
    const long = await deliver(PHONE, '1234567890');
    await setState('sent');
    assert.equal(
      [
        await codes.check(short, '400997'),
        await codes.check(long, '123456789'),
        await codes.check(long, '1234567890'),
      ],
      ['ended', 'incomplete', 'right'],
    );
  });

  it('gives a request three different guesses, and forgets them once its code is used', async (t) => {
    const scene = await open(t);
    const { codes, deliver, setState } = scene;
    const key = await deliver();
    await setState('sent');
    await guess(scene, 97);
    const entered = ['000001', '000001', '000002', '400997', '000003'];
    assert.equal(await Promise.all(entered.map((code) => codes.check(key, code))), [
      'wrong',
      'wrong',
      'wrong',
      'right',
      'ended',
    ]);
    assert.is(await codes.findDigits(), 10);
    await codes.markUsed(key);
    await guess(scene, 2);
    assert.is(await codes.findDigits(), 6);
  });
});

spec('one-time codes', (it) => {
  for (const [use, perHour, perDay] of [
    ['the chat', 3, 5],
    ['consents', 6, 8],
  ] as const)
    it(`for ${use} are limited to ${String(perHour)} an hour and ${String(perDay)} a day for a number`, async (t) => {
      const { clock, insert, countAccepted, deliver } = await open(t);
      await insert(keysOf(1), PHONE, 'reminder');
      await deliver(OTHER);
      await insert(keysOf(1), OTHER);
      const startMs = clock.wallMs();
      const counts = [];
      for (const afterMs of [0, 3_599_999, 3_600_000, 86_399_999, 86_400_000]) {
        clock.jumpWall(startMs + afterMs - clock.wallMs());
        counts.push(await countAccepted(use === 'consents' ? undefined : () => deliver()));
      }
      assert.equal(counts, [perHour, 0, perDay - perHour, 0, perHour]);
    });

  it('for consents are limited to 600 an hour for the site', async (t) => {
    const { clock, insert, countAccepted, deliver } = await open(t);
    await insert(keysOf(1), OTHER);
    clock.jumpWall(3_600_000);
    await insert(keysOf(1), OTHER, 'reminder');
    await deliver();
    await insert(keysOf(599), OTHER);
    assert.is(await countAccepted(), 1);
  });

  it('go only to a number that the index or the HIS knows, and expire after five minutes', async (t) => {
    const { codes, queued, admitted } = await open(t, (number, asksHis) =>
      Promise.resolve(asksHis && number === PHONE),
    );
    const request = await admitted();
    codes.send(await admitted(OTHER));
    codes.send(request);
    await finishBackgroundWork();
    const values = [
      { name: 'code', value: '400997' },
      { name: 'first', value: '400' },
      { name: 'last', value: '997' },
      { name: 'text', value: 'Code 400997' },
    ];
    assert.equal(queued, [
      {
        purpose: 'code',
        validMs: 300_000,
        messages: [{ key: request.key, number: PHONE, templateId: 'T1', values }],
      },
    ]);
  });

  it('have the lower limits when anyone can request them', async (t) => {
    const { codes, queued, admitted } = await open(t, (_number, asksHis) => Promise.resolve(!asksHis));
    for (let count = 0; count < 4; count += 1) codes.send(await admitted());
    await finishBackgroundWork();
    assert.is(queued.length, 3);
  });

  it('cause at most two HIS queries at a time, and the other requests are retried', async (t) => {
    const { codes, queued, clock, admitted } = await open(t, (_number, asksHis) => setImmediate(asksHis));
    for (const request of [await admitted(), await admitted(), await admitted()]) codes.send(request);
    await finishBackgroundWork();
    assert.is(queued.length, 2);
    await clock.advance(5000);
    await finishBackgroundWork();
    assert.is(queued.length, 3);
  });

  it('count as sent only once the gateway may have them', async (t) => {
    const { codes, accepts, admitted, setState } = await open(t);
    const request = await admitted();
    await codes.deliver(request);
    const sent = ['sending', 'sent', 'delivered', 'unknown'];
    for (const state of [...sent, 'waiting', 'failed']) {
      await setState(state);
      assert.equal(
        [await accepts(request.key, request.code), await codes.deliver(request)],
        [sent.includes(state), state !== 'failed'],
        state,
      );
    }
    assert.not(await accepts('never queued', request.code));
  });

  it('are refused if their request has no row', async (t) => {
    const { accepts, insert } = await open(t);
    await insert(['old'], PHONE, 'code', 'sent');
    assert.not(await accepts('old', '400997'));
  });

  it('need SMS to be enabled, and a mobile number in an allowed country', async (t) => {
    const { codes, sms, store } = await open(t);
    store.configVersions.findActive = () =>
      Promise.resolve({ sha256: '1', json: withChecksum('routing', exampleRouting) } as never);
    assert.is(await codes.findMobileNumber('13800138000'), PHONE);
    assert.is(await codes.findMobileNumber('00447700900123'), '+447700900123');
    for (const number of ['01065123456', '+86138001380001', '8001', '+79123456789', 'none'])
      assert.is(await codes.findMobileNumber(number), undefined, number);
    assert.ok(codes.isAvailable);
    sms.status.health = 'disabled';
    assert.not(codes.isAvailable);
  });
});
