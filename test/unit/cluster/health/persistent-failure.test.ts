import type { DaemonHealth } from '../../../../cluster/health/daemon-probe.js';
import { LastingFailure } from '../../../../cluster/health/persistent-failure.js';
import { assert, spec } from '../../../support/spec.js';

/** What is seen of the SIP engine, one letter a look: up, gone, silent. */
const HEALTH: Readonly<Record<string, Omit<DaemonHealth, 'name'>>> = {
  u: { state: 'up', detail: 'runs' },
  g: { state: 'down', detail: 'its process is gone' },
  s: { state: 'down', detail: 'gives no answer', isSilent: true },
};

/** @returns for each look: A away for long, f failing though it is there now, - neither */
function watch(seen: string): string {
  const failure = new LastingFailure();
  const well = ['rtpengine', 'calls'].map((name) => ({ name, state: 'up', detail: 'runs' }) as const);
  return seen
    .split('')
    .map((letter) => {
      const health = HEALTH[letter];
      assert.ok(health);
      failure.look([{ name: 'sip-engine', ...health }, ...well]);
      if (failure.away !== undefined) return 'A';
      return failure.failing === undefined ? '-' : 'f';
    })
    .join('');
}

const times = (letter: string, count: number): string => letter.repeat(count);

spec('a service that stays away', (it) => {
  it('is found at the eighth look', () => {
    assert.is(watch(`u${times('g', 10)}`), `${times('-', 8)}AAA`);
  });

  it('is none that is restarted, once or twice, on a node as busy as it may be', () => {
    assert.not.match(watch(`uuuggguuuuuuuggg${times('u', 30)}`), /[Af]/);
  });

  it('is one that comes and goes as well', () => {
    assert.match(watch(times('ug', 10)), /^-{15}AfAfA$/);
  });

  it('is trusted again when it has been there for half a minute', () => {
    const seen = watch(`u${times('g', 8)}${times('u', 31)}`);
    assert.is(seen, `${times('-', 8)}A${times('f', 29)}--`);
  });

  it('is none that has much to do, or is ended by its watchdog', () => {
    assert.is(watch(`u${times('s', 40)}`), times('-', 41));
  });

  it('may take a minute to be there at first, and no longer', () => {
    assert.is(watch(`${times('g', 59)}u`), times('-', 60));
    assert.is(watch(times('g', 68)), `${times('-', 67)}A`);
  });
});
