import { assert, spec } from '#test/support/spec.js';
import { exitCodeOf, Signals, Stopped } from '#ops/tooling/setup/signals.mjs';

function listen(): { signals: Signals; heard: string[]; at: (ms: number, signal: NodeJS.Signals) => void } {
  let nowMs = 0;
  const heard: string[] = [];
  const signals = new Signals(() => nowMs);
  signals.onSignal = (signal) => heard.push(signal);
  return {
    signals,
    heard,
    at: (ms, signal) => {
      nowMs = ms;
      signals.receive(signal);
    },
  };
}

spec('set-up signal handling', (it) => {
  it('forwards a signal once when both the terminal and npm deliver it', () => {
    const { heard, at } = listen();
    at(1000, 'SIGINT');
    at(1004, 'SIGINT');
    assert.equal(heard, ['SIGINT']);
  });

  it('forwards a signal that the user repeats later', () => {
    const { heard, at } = listen();
    at(1000, 'SIGINT');
    at(2000, 'SIGINT');
    assert.equal(heard, ['SIGINT', 'SIGINT']);
  });

  it('forwards a different signal immediately', () => {
    const { heard, at } = listen();
    at(1000, 'SIGINT');
    at(1001, 'SIGTERM');
    assert.equal(heard, ['SIGINT', 'SIGTERM']);
  });

  it('exits with the shell exit code of the first signal', () => {
    const { signals, at } = listen();
    signals.throwIfStopped();
    at(1, 'SIGTERM');
    at(2, 'SIGINT');
    try {
      signals.throwIfStopped();
      assert.unreachable();
    } catch (error) {
      assert.ok(error instanceof Stopped);
      assert.is(error.exitCode, 143);
    }
  });

  it('maps a terminating signal to 128 plus its number', () => {
    assert.is(exitCodeOf(null, 'SIGINT'), 130);
    assert.is(exitCodeOf(3, null), 3);
    assert.is(exitCodeOf(0, null), 0);
  });
});
