import { describeStep, planSequence } from '#test/soak/lifecycle/sequence.js';
import { assert, spec } from '#test/support/spec.js';

const SEQUENCES = Array.from({ length: 50 }, (_, seed) => planSequence(String(seed), 30));

spec('the sequence of the lifecycle soak test', (it) => {
  it('depends only on the seed', () => {
    assert.equal(planSequence('1', 8), SEQUENCES[1]!.slice(0, 8));
    assert.not.equal(SEQUENCES[1], SEQUENCES[2]);
  });

  it("always begins by replacing a young pair's first node while the stream pauses", () => {
    assert.equal(planSequence('any', 1).map(describeStep), [
      'join b',
      'replace a, pausing the Raft stream to a for 4000 ms after 120 kB',
    ]);
  });

  it('has every kind of change and of fault within 30 steps', () => {
    for (const steps of SEQUENCES) {
      const kinds = new Set(steps.flatMap(({ change, fault }) => [change.kind, fault?.kind ?? 'none']));
      assert.is(
        [...kinds].sort().join(' '),
        'drill failback join none pause powerCut promote readdress remove replace',
      );
    }
  });

  it('never destroys the site that serves, or cuts the power of the last machine', () => {
    for (const steps of SEQUENCES) {
      let [running, isPromoted] = [new Set(['a']), false];
      for (const { change, fault } of steps) {
        if (change.kind === 'promote' || change.kind === 'failback') {
          assert.is(isPromoted, change.kind === 'failback');
          isPromoted = !isPromoted;
        }
        if (change.kind === 'promote' && change.cause === 'fire')
          running = new Set([...running].filter((node) => node === 'd'));
        if (change.kind === 'replace' || change.kind === 'remove') running.delete(change.node);
        assert.ok(isPromoted ? running.has('d') : running.has('a') || running.has('b'));
        if (fault?.kind === 'powerCut') assert.ok(running.has(fault.node) && running.size > 1);
        if (change.kind === 'replace' || change.kind === 'join') running.add(change.node);
      }
    }
  });
});
