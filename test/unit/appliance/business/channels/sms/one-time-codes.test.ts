import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { ANONYMOUS_LIMITS, OneTimeCodes } from '#appliance/business/channels/sms/one-time-codes.js';
import { smsIdOf } from '#appliance/business/channels/sms/sms-rows.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const [PHONE, OTHER] = ['+8613800138000', '+8613900139000'];
const INSERT = `INSERT INTO sms_messages (id, number_hash, purpose, state, created_wall_ms, sealed)
  SELECT value, ?, ?, ?, ?, '' FROM json_each(?) WHERE TRUE ON CONFLICT DO NOTHING`;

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
  const context = await openTableContext(t, ['sms_messages']);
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
  const queued: { purpose: string; messages: [{ key: string; number: string }] }[] = [];
  const sms = {
    status: { health: 'down' },
    isBarredCountry: (number: string) => number.startsWith('+7'),
    queue(batch: (typeof queued)[number]) {
      queued.push(batch);
      return insert([batch.messages[0].key], batch.messages[0].number, batch.purpose);
    },
  };
  const codes = new OneTimeCodes(context, sms as never, isPatientsNumber);
  /** Makes seven requests at once. */
  const countAccepted = async (limits?: typeof ANONYMOUS_LIMITS) =>
    (await Promise.all(Array.from({ length: 7 }, () => codes.queue(requestOf(), limits)))).filter(Boolean)
      .length;
  return { ...context, codes, sms, queued, insert, countAccepted };
}

spec('one-time codes', (it) => {
  for (const [use, limits, perHour, perDay, perSite] of [
    ['the chat and the IVR', ANONYMOUS_LIMITS, 3, 5, 300],
    ['consents', undefined, 6, 8, 600],
  ] as const) {
    it(`for ${use} are limited to ${String(perHour)} an hour and ${String(perDay)} a day for a number`, async (t) => {
      const { clock, insert, countAccepted } = await open(t);
      await insert(keysOf(1), PHONE, 'reminder');
      await insert(keysOf(1), OTHER);
      const startMs = clock.wallMs();
      const counts = [];
      for (const afterMs of [0, 3_599_999, 3_600_000, 86_399_999, 86_400_000]) {
        clock.jumpWall(startMs + afterMs - clock.wallMs());
        counts.push(await countAccepted(limits));
      }
      assert.equal(counts, [perHour, 0, perDay - perHour, 0, perHour]);
    });

    it(`for ${use} are limited to ${String(perSite)} an hour for the site`, async (t) => {
      const { clock, insert, countAccepted } = await open(t);
      await insert(keysOf(1), OTHER);
      clock.jumpWall(3_600_000);
      await insert(keysOf(1), OTHER, 'reminder');
      await insert(keysOf(perSite - 1), OTHER);
      assert.is(await countAccepted(limits), 1);
    });
  }

  it('go only to a number that the index or the HIS knows, and expire after five minutes', async (t) => {
    const { codes, queued } = await open(t, (number, asksHis) =>
      Promise.resolve(asksHis && number === PHONE),
    );
    const request = requestOf();
    codes.send(requestOf(OTHER));
    codes.send(request);
    await finishBackgroundWork();
    const values = [
      { name: 'code', value: '400997' },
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
    const { codes, queued } = await open(t, (_number, asksHis) => Promise.resolve(!asksHis));
    for (let count = 0; count < 4; count += 1) codes.send(requestOf());
    await finishBackgroundWork();
    assert.is(queued.length, 3);
  });

  it('cause at most two HIS queries at a time, and the other requests are retried', async (t) => {
    const { codes, queued, clock } = await open(t, (_number, asksHis) => setImmediate(asksHis));
    for (let count = 0; count < 3; count += 1) codes.send(requestOf());
    await finishBackgroundWork();
    assert.is(queued.length, 2);
    await clock.advance(5000);
    await finishBackgroundWork();
    assert.is(queued.length, 3);
  });

  it('count as sent only once the gateway may have them', async (t) => {
    const { codes, insert } = await open(t);
    const sent = ['sending', 'sent', 'delivered', 'unknown'];
    for (const state of [...sent, 'waiting', 'failed']) {
      await insert([state], PHONE, 'code', state);
      assert.equal(
        [await codes.wasSent(state), await codes.wasQueued(state)],
        [sent.includes(state), state !== 'failed'],
        state,
      );
    }
    assert.not(await codes.wasSent('never queued'));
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
