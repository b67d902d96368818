import type { ServiceContext } from '#appliance/business/base/context.js';
import { CallOrigins, type DialReason } from '#appliance/business/patients/access/call-origins.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { putRows } from '#test/support/store/test-tables.js';
import { ACTOR, DIRECTORY, NUMBER, OTHER_NUMBER } from './calling-agent.js';

async function open(t: TestContext, tables = ['calls', 'conversations']) {
  const context = await openTableContext(t, tables);
  const origins = new CallOrigins({ ...context, directory: () => DIRECTORY } as unknown as ServiceContext);
  const call = { callId: 'out', number: NUMBER, openedWallMs: context.clock.wallMs() };
  const putCall = (number: string, agoMs: number, direction = 'inbound') =>
    putRows(context.port, 'calls', {
      call_id: 'earlier',
      direction,
      caller: dataKey.encrypt('calls.caller', number),
      opened_wall_ms: call.openedWallMs - agoMs,
    });
  return { port: context.port, origins, call, putCall };
}

interface Dialling {
  readonly expected?: string;
  readonly number?: string;
  readonly afterMs?: number;
  readonly accountId?: string;
  readonly reported?: DialReason;
}

cases(
  'an outbound call after a call list has announced its number',
  async (
    { expected = NUMBER, number = NUMBER, afterMs = 1000, accountId = ACTOR.accountId, reported }: Dialling,
    t,
  ) => {
    const { origins, call } = await open(t);
    origins.expect(ACTOR, expected, 'list');
    return origins.find(
      { ...ACTOR, accountId },
      { ...call, number, openedWallMs: call.openedWallMs + afterMs },
      reported,
    );
  },
  [
    ["is the list's choice within a minute", { afterMs: 59_999 }, 'list'],
    ["is the agent's choice after a minute", { afterMs: 60_000 }, 'agent'],
    ["is the agent's choice if it began a minute before", { afterMs: -60_000 }, 'agent'],
    ["is the agent's choice for another number", { number: OTHER_NUMBER }, 'agent'],
    ["is the agent's choice for another account", { accountId: 'account-wang' }, 'agent'],
    ["is the agent's choice if both numbers are empty", { expected: '', number: '' }, 'agent'],
    ['has the reason that call control reports', { reported: 'patient' }, 'patient'],
  ],
);

cases(
  'a call that returns an earlier call',
  async ([number, agoMs, direction]: readonly [string, number, string?], t) => {
    const { origins, call, putCall } = await open(t);
    await putCall(number, agoMs, direction);
    return origins.find(ACTOR, call, { returns: 'earlier' });
  },
  [
    ["is the patient's choice for a week", [NUMBER, 7 * DAY_MS], 'patient'],
    ["is the agent's choice after a week", [NUMBER, 7 * DAY_MS + 1], 'agent'],
    ["is the agent's choice if that came from another number", [OTHER_NUMBER, 1000], 'agent'],
    ["is the agent's choice if that was outbound", [NUMBER, 1000, 'outbound'], 'agent'],
  ],
);

cases(
  'a call that returns a conversation',
  async (
    { id = 'chat', phone = NUMBER, agoMs = 1000 }: { id?: string; phone?: string | null; agoMs?: number },
    t,
  ) => {
    const { port, origins, call } = await open(t);
    await putRows(port, 'conversations', {
      id,
      phone: phone && dataKey.encrypt('conversations.phone', phone),
      created_wall_ms: call.openedWallMs - agoMs,
    });
    return origins.find(ACTOR, call, { returns: id });
  },
  [
    ["is the patient's choice if the conversation has the number", {}, 'patient'],
    ["is the list's choice if a questionnaire opened the conversation", { id: 'follow-up-1' }, 'list'],
    ["is the agent's choice if the conversation has another number", { phone: OTHER_NUMBER }, 'agent'],
    ["is the agent's choice if the conversation has no number", { phone: null }, 'agent'],
    ["is the agent's choice after a week", { agoMs: 7 * DAY_MS + 1 }, 'agent'],
  ],
);

spec('the origin of an outbound call', (it) => {
  it('applies to one call only, and is kept for its wrap-up', async (t) => {
    const { origins, call } = await open(t);
    origins.expect(ACTOR, NUMBER, 'list');
    assert.is(await origins.find(ACTOR, call), 'list');
    assert.is(await origins.find(ACTOR, { ...call, callId: 'second' }), 'agent');
    assert.is(await origins.find(ACTOR, call), 'list');
  });

  it('is read again until the earlier call has reached the store, and is then kept', async (t) => {
    const { origins, call, putCall } = await open(t);
    assert.is(await origins.find(ACTOR, call, { returns: 'earlier' }), 'agent');
    await putCall(NUMBER, 1000);
    assert.is(await origins.find(ACTOR, call), 'patient');
    await putCall(OTHER_NUMBER, 1000);
    assert.is(await origins.find(ACTOR, call), 'patient');
  });

  it("is the agent's choice while the store cannot be read", async (t) => {
    const { origins, call } = await open(t, []);
    assert.is(await origins.find(ACTOR, call, { returns: 'earlier' }), 'agent');
  });

  it('is remembered for the latest 2,000 calls', async (t) => {
    const { origins, call } = await open(t);
    await origins.find(ACTOR, call, 'list');
    for (let count = 1; count < 2000; count += 1) origins.expect(ACTOR, OTHER_NUMBER, 'list');
    assert.is(await origins.find(ACTOR, call), 'list');
    origins.expect(ACTOR, OTHER_NUMBER, 'list');
    assert.is(await origins.find(ACTOR, call), 'agent');
  });
});
