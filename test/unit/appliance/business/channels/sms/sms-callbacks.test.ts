import { assertAccepted, decideCallback } from '#appliance/business/channels/sms/sms-callbacks.js';
import type { ActiveSettings } from '#appliance/business/channels/sms/sms-settings.js';
import { assert, spec } from '#test/support/spec.js';

const [NEW, OLD, RETIRED] = ['a', 'b', 'c'].map((digit) => digit.repeat(48)) as [string, string, string];
const USUAL = { token: NEW, source: '10.20.0.5', nowWallMs: 999, gateway: {} };

const CASES: readonly (readonly [string, Partial<typeof USUAL>, string])[] = [
  ['the newest token', {}, 'current'],
  ['an earlier token', { token: OLD }, 'earlier'],
  ['another address', { source: '10.20.1.5' }, 'wrongSource'],
  ['a gateway without addresses', { gateway: { callbackSources: undefined } }, 'wrongSource'],
  ['the first 16 characters of a token', { token: `${NEW.slice(0, 16)}0` }, 'wrongToken'],
  ['only its first 15', { token: `${NEW.slice(0, 15)}0` }, 'stranger'],
  ['a recently retired token', { token: RETIRED }, 'wrongToken'],
  ['a token that was retired long ago', { token: RETIRED, nowWallMs: 1000 }, 'stranger'],
  ['no token', { token: '' }, 'stranger'],
  ['a wrong token from another address', { token: 'x', source: '10.9.9.9' }, 'stranger'],
  ['a provider from which replies are fetched', { gateway: { isFetched: true } }, 'wrongToken'],
  ['a provider with a session', { gateway: { kind: 'smpp' } }, 'wrongToken'],
];

spec("an SMS provider's callback", (it) => {
  for (const [name, changes, expected] of CASES)
    it(`is ${expected} for ${name}`, () => {
      const { gateway, nowWallMs, ...request } = { ...USUAL, ...changes };
      const active = {
        settings: { gateway: { kind: 'aliyun', callbackSources: ['10.20.0.0/24'], ...gateway } },
        callbackTokens: [NEW, OLD],
        retiredTokens: [{ start: RETIRED.slice(0, 16), untilWallMs: 1000 }],
      } as unknown as ActiveSettings;
      assert.is(decideCallback(active, request, nowWallMs), expected);
    });

  it('gets the same refusal for every token that is not valid', () => {
    const refusals = (['current', 'earlier', 'wrongSource', 'wrongToken', 'stranger'] as const).map(
      (verdict) => {
        try {
          assertAccepted(verdict, '10.9.9.9');
          return 'none';
        } catch (error) {
          return (error as { readonly code: string }).code;
        }
      },
    );
    assert.equal(refusals, ['none', 'none', 'SMS_CALLBACK_SOURCE', 'SMS_NOT_FOUND', 'SMS_NOT_FOUND']);
  });
});
