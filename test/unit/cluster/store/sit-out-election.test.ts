import { FakeClock } from '../../../../cluster/base/clock.js';
import { sitOutElection } from '../../../../cluster/store/sit-out-election.js';
import { FakeStore } from '../../../support/fakes/fake-store.js';
import { assert, assertRejects, spec } from '../../../support/spec.js';

spec('what somebody saves while the store has no leader', (it) => {
  it('is saved as soon as there is one', async () => {
    const [store, clock] = [new FakeStore(), new FakeClock()];
    store.state = 'unknown';
    const saved = sitOutElection(clock, () => store.execute([['A']]));
    await clock.advance(1400);
    store.state = 'up';
    await clock.advance(300);
    await saved;
    assert.equal(store.statements.at(-1), ['A']);
  });

  it('is refused after 4 s, with what is the matter', async () => {
    const [store, clock] = [new FakeStore(), new FakeClock()];
    store.state = 'unknown';
    const refused = assertRejects(
      sitOutElection(clock, () => store.execute([['A']])),
      /has no leader/,
    );
    await clock.advance(4000);
    await refused;
  });

  it('is refused at once when the store does not want it', async () => {
    const store = new FakeStore();
    store.refusal = () => 'syntax error';
    await assertRejects(
      sitOutElection(new FakeClock(), () => store.execute([['A']])),
      /rejected/,
    );
    assert.is(store.attempts, 1);
  });
});
