import { FakeClock } from '#cluster/base/clock.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

spec('a write during a leader election', (it) => {
  it('succeeds as soon as there is a leader', async () => {
    const [store, clock] = [new FakeStore(), new FakeClock()];
    store.state = 'unknown';
    const saved = retryDuringElection(clock, () => store.execute([['A']]));
    await clock.advance(1400);
    store.state = 'up';
    await clock.advance(300);
    await saved;
    assert.equal(store.statements.at(-1), ['A']);
  });

  it('fails with the last error after 4 s', async () => {
    const [store, clock] = [new FakeStore(), new FakeClock()];
    store.state = 'unknown';
    const refused = assertRejects(
      retryDuringElection(clock, () => store.execute([['A']])),
      /has no leader/,
    );
    await clock.advance(4000);
    await refused;
  });

  it('fails immediately if the store rejects it', async () => {
    const store = new FakeStore();
    store.refusal = () => 'syntax error';
    await assertRejects(
      retryDuringElection(new FakeClock(), () => store.execute([['A']])),
      /rejected/,
    );
    assert.is(store.attempts, 1);
  });
});
