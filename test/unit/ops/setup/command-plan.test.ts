import { assert, spec } from '../../../support/spec.js';
import { planCommand } from '../../../../ops/setup/command-plan.mjs';

spec('a command', (it) => {
  it('passes the arguments of "test" to the runner', () => {
    assert.equal(planCommand(['test']).args, []);
    assert.equal(planCommand(['test', 'queue', '--jobs', '1']).args, ['queue', '--jobs', '1']);
  });

  it('runs "test:faults" with the same runner', () => {
    assert.equal(planCommand(['test:faults', 'freeze']).args, ['--faults', 'freeze']);
    assert.is(planCommand(['test:faults']).main, planCommand(['test']).main);
  });

  it('starts a box as "start", and talks to one as "lab"', () => {
    assert.equal(planCommand(['start', '--attach', 'eth0']).args, ['start', '--attach', 'eth0']);
    assert.equal(planCommand(['lab', 'kill', 'a']).args, ['kill', 'a']);
    assert.is(planCommand(['lab', 'kill', 'a']).startsBox, false);
    assert.is(planCommand(['start']).main, planCommand(['lab']).main);
  });

  it('measures longer as "soak" than as "bench", with the same program', () => {
    assert.equal(planCommand(['soak', 'lab']).args, ['--soak', 'lab']);
    assert.equal(planCommand(['bench', 'lab', '--json']).args, ['lab', '--json']);
    assert.is(planCommand(['soak']).main, planCommand(['bench']).main);
  });

  it('is refused by name when there is none such, also when the name is one of every object', () => {
    assert.throws(
      () => planCommand(['strat']),
      /no command "strat": use one of start, test, test:faults, lab, sip-engine, bench, soak/,
    );
    assert.throws(() => planCommand(['constructor']), /no command "constructor"/);
    assert.throws(() => planCommand([]), /no command ""/);
  });
});
