import { SearchLimit } from '#appliance/business/patients/access/search-limit.js';
import { FakeClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { exampleAccount, exampleAgentCall } from '#test/support/business/example-access.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, spec } from '#test/support/spec.js';

function open() {
  const limit = new SearchLimit();
  const clock = new FakeClock({ monotonicMs: 5 * HOUR_MS });
  const audited: unknown[] = [];
  const context = { clock, audit: (...entry: unknown[]) => audited.push(entry) };
  const search = (callId: string, accountId = 'li') =>
    findErrorCode(() => {
      limit.take(
        context as never,
        exampleAgentCall({ callId, account: exampleAccount(accountId) }),
        'patientSearched',
      );
    });
  return { clock, audited, search };
}

spec("an agent's patient searches", (it) => {
  it('are limited to three in a call', async () => {
    const { search, audited } = open();
    for (const callId of ['a', 'b', 'a', 'a']) assert.is(await search(callId), undefined);
    assert.is(await search('a'), 'PATIENT_SEARCH_LIMIT');
    assert.is(await search('a', 'wang'), undefined);
    assert.equal(audited, [['li', 'patientSearched', 'a', 'refused', { why: 'searchLimit' }]]);
  });

  it('are limited to 20 in any hour, whatever the wall clock does', async () => {
    const { search, clock } = open();
    await search('first');
    await clock.advance(HOUR_MS - 1);
    for (let count = 1; count < 20; count += 1) assert.is(await search(String(count)), undefined);
    clock.jumpWall(2 * HOUR_MS);
    assert.equal([await search('a'), await search('a', 'wang')], ['PATIENT_SEARCH_LIMIT', undefined]);
    await clock.advance(1);
    assert.equal([await search('a'), await search('b')], [undefined, 'PATIENT_SEARCH_LIMIT']);
  });
});
