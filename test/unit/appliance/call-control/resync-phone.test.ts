import { resyncPhone } from '#appliance/call-control/api/resync-phone.js';
import { assert, spec } from '#test/support/spec.js';

/** The seat's password in each version, what the phone has, and the final status with the passwords that were tried. */
const CASES = [
  ['the current password', ['old', 'new'], 'new', '200 new'],
  ['the password before a change', ['old', 'new'], 'old', '200 new,old'],
  ['the password before two changes', ['first', 'second', 'second', 'new'], 'first', '200 new,second,first'],
  ['an unknown password', ['old', 'new'], 'other', '401 new,old'],
  ['a password of long ago', ['old', ...Array<string>(6).fill('new')], 'old', '401 new'],
] as const;

spec('a challenged resync', (it) => {
  for (const [title, passwords, known, expected] of CASES)
    it(`of a phone with ${title} ends as ${expected}`, async () => {
      const seatOf = (version: number) => ({ id: 's', user: '8005', password: passwords[version - 1]! });
      const tried: unknown[] = [];
      const { status } = await resyncPhone(
        {
          checkSync(_uri, credentials) {
            tried.push(credentials?.password);
            return Promise.resolve({
              status: credentials?.password === known ? 200 : 401,
              isUntrusted: false,
            });
          },
        },
        {
          accepted: { version: passwords.length },
          readStored: (version) =>
            version === 0
              ? Promise.reject(new Error('no such version'))
              : Promise.resolve({ seats: [seatOf(version)] }),
        },
        seatOf(passwords.length),
        'sip:8005@10.0.0.5',
      );
      assert.is(`${String(status)} ${tried.join()}`, expected);
    });
});
