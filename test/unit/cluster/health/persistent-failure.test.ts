import type { DaemonHealth } from '#cluster/contracts/node-service.js';
import { PersistentFailureDetector } from '#cluster/health/persistent-failure.js';
import { assert, spec } from '#test/support/spec.js';

/** The SIP engine's health, with one letter per check: up, gone or silent. */
const HEALTH: Readonly<Record<string, Omit<DaemonHealth, 'name'>>> = {
  u: { state: 'up', detail: 'running' },
  g: { state: 'down', detail: 'process not running' },
  s: { state: 'down', detail: 'not responding', isSilent: true },
};

/** @returns One letter per check: A for failing and down, f for failing but currently up, - for neither. */
function watch(seen: string): string {
  const failure = new PersistentFailureDetector();
  const well = ['rtpengine', 'calls'].map((name) => ({ name, state: 'up', detail: 'running' }) as const);
  return seen
    .split('')
    .map((letter) => {
      const health = HEALTH[letter];
      assert.ok(health);
      failure.observe([{ name: 'sip-engine', ...health }, ...well]);
      if (failure.down !== undefined) return 'A';
      return failure.failing === undefined ? '-' : 'f';
    })
    .join('');
}

const times = (letter: string, count: number): string => letter.repeat(count);

spec('persistent service failure', (it) => {
  it('is detected at the eighth failed check', () => {
    assert.is(watch(`u${times('g', 10)}`), `${times('-', 8)}AAA`);
  });

  it('is not triggered by one or two restarts, even on a busy node', () => {
    assert.not.match(watch(`uuuggguuuuuuuggg${times('u', 30)}`), /[Af]/);
  });

  it('is triggered by a flapping service', () => {
    assert.match(watch(times('ug', 10)), /^-{15}AfAfA$/);
  });

  it('clears after the service has been up for 30 s', () => {
    const seen = watch(`u${times('g', 8)}${times('u', 31)}`);
    assert.is(seen, `${times('-', 8)}A${times('f', 29)}--`);
  });

  it('is not triggered by an overloaded or hung service', () => {
    assert.is(watch(`u${times('s', 40)}`), times('-', 41));
  });

  it('allows a service one minute to start, and no longer', () => {
    assert.is(watch(`${times('g', 59)}u`), times('-', 60));
    assert.is(watch(times('g', 68)), `${times('-', 67)}A`);
  });
});
