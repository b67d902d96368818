import type { SendCheck } from '#appliance/business/base/send-check.js';
import { DialerFeature } from '#appliance/business/channels/dialer/feature.js';
import { OUTBOUND_PURPOSES } from '#cluster/contracts/dialer.js';
import { openDataContext } from '#test/support/business/open-data-context.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { readLines } from '#test/support/store/test-tables.js';

const CONTACT = { patientRef: 'P1' };
const CALL = { number: '13911110001', speech: [{ kind: 'prompt' }], keys: '', contact: CONTACT };
const TO_PATIENTS = ['broadcast', 'followUp', 'reminder'];

/** Queues and claims one call of each purpose. */
async function claimAll(t: TestContext, check: SendCheck) {
  const context = await openDataContext(t, 'outbound_calls');
  const dialer = new DialerFeature({ ...context, isServing: () => true } as never, check);
  for (const purpose of OUTBOUND_PURPOSES)
    await dialer.queue({ purpose, validMs: 60_000, calls: [{ ...CALL, key: purpose } as never] });
  const { calls } = await dialer.callMethods.claimOutboundCalls({ lines: 9, bulkLines: 9 });
  return {
    placed: calls.map(({ purpose }) => purpose).toSorted(),
    stopped: await readLines(
      context.store.port,
      "SELECT purpose, state, problem FROM outbound_calls WHERE state <> 'calling'",
    ),
  };
}

spec('the check before an automated call', (it) => {
  it('gets the number and the contact of every call to a patient', async (t) => {
    const checked: unknown[] = [];
    const { placed } = await claimAll(t, async (entries) => {
      checked.push(...entries.map(({ number, contact }) => [number, contact]));
      return new Map<string, never>();
    });
    assert.equal(
      checked,
      TO_PATIENTS.map(() => [CALL.number, CONTACT]),
    );
    assert.equal(placed, [...TO_PATIENTS, 'surge']);
  });

  it('cancels the calls to a patient who has opted out, but no surge call to staff', async (t) => {
    const result = await claimAll(
      t,
      async (entries) => new Map(entries.map(({ id }) => [id, 'doNotContact'] as const)),
    );
    assert.equal(result, {
      placed: ['surge'],
      stopped: TO_PATIENTS.map((one) => `${one} cancelled doNotContact`),
    });
  });

  it('makes the calls to patients wait if it fails', async (t) => {
    const result = await claimAll(t, () => Promise.reject(new Error('no leader')));
    assert.equal(result, { placed: ['surge'], stopped: TO_PATIENTS.map((one) => `${one} waiting`) });
  });
});
