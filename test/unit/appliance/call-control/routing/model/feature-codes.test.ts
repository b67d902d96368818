import { findFeatureCommand, withoutPin } from '#appliance/call-control/routing/model/feature-codes.js';
import { afterPin, NO_ATTEMPTS, pinWaitMs } from '#appliance/call-control/agents/model/pin-attempts.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';
import { assert, spec } from '#test/support/spec.js';

spec('feature codes', (it) => {
  const dialled: readonly (readonly [text: string, command: object | undefined])[] = [
    ['*11*4711*1234', { kind: 'login', agentId: '4711', pin: '1234' }],
    ['*11*4711*1234#', { kind: 'login', agentId: '4711', pin: '1234' }],
    ['*12', { kind: 'logout' }],
    ['*13#', { kind: 'ready' }],
    ['*14', { kind: 'notReady', reason: '' }],
    ['*14*2', { kind: 'notReady', reason: '2' }],
    ['*15*12', { kind: 'disposition', code: '12' }],
    ['*99', { kind: 'emergency' }],
    ['*11', { kind: 'login', agentId: '', pin: '' }],
    ['*11*4711', undefined],
    ['*11*4711*', undefined],
    ['*11*4711*12*34', undefined],
    ['*11*alice*1234', undefined],
    ['*12*1', undefined],
    ['*131', undefined],
    ['65129114', undefined],
    ['', undefined],
    [`*11*${'1'.repeat(60)}*1`, undefined],
  ];
  for (const [text, command] of dialled) {
    it(`${text.slice(0, 24)} parses as ${command === undefined ? 'no command' : JSON.stringify(command)}`, () => {
      assert.equal(findFeatureCommand(text, TELEPHONY_DEFAULTS.featureCodes), command);
    });
  }

  it('redacts the PIN however the code is mistyped', () => {
    const written = ['*11*4711*12*34', '*114711*1234', '11*4711*1234#', '1234#', '65129114'].map((text) =>
      withoutPin(text, TELEPHONY_DEFAULTS.featureCodes),
    );
    assert.equal(written, ['*11', '*11', '*', '*', '65129114']);
  });

  it("uses the hospital's configured codes", () => {
    const codes = { ...TELEPHONY_DEFAULTS.featureCodes, ready: '*131' };
    assert.equal(findFeatureCommand('*131', codes), { kind: 'ready' });
    assert.is(findFeatureCommand('*13', codes), undefined);
  });
});

spec('PIN attempts', (it) => {
  const fail = (times: number, everyMs = 1000) => {
    let attempts = NO_ATTEMPTS;
    for (let time = 0; time < times; time += 1)
      attempts = afterPin(attempts, false, time * everyMs, TELEPHONY_DEFAULTS.pinRules);
    return attempts;
  };

  it('are free at first, then lock for increasing periods up to a limit', () => {
    const waits = [1, 2, 3, 4, 5, 6, 20, 1000].map((times) => pinWaitMs(fail(times), (times - 1) * 1000));
    assert.equal(waits, [0, 0, 0, 30_000, 60_000, 120_000, 900_000, 900_000]);
  });

  it('are reset by a correct PIN and by time', () => {
    const right = afterPin(fail(5), true, 10_000, TELEPHONY_DEFAULTS.pinRules);
    assert.equal(right, { ...NO_ATTEMPTS, lastWallMs: 10_000 });
    assert.is(fail(9, TELEPHONY_DEFAULTS.pinRules.forgetMs + 1).failures, 1);
  });

  it('are allowed again when the lockout expires', () => {
    assert.is(pinWaitMs(fail(4), 3000 + 30_000), 0);
    assert.is(pinWaitMs(fail(4), 3000 + 29_999), 1);
  });
});
