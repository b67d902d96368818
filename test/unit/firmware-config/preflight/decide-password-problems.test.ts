import { decidePasswordProblems } from '#firmware-config/preflight/decide-password-problems.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { makeHa1 } from '#firmware-config/secrets/telephony-secrets.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));

spec('phone password check', (it) => {
  it('reports commonly guessed passwords', () => {
    const withPassword = (password: string) => ({
      ...telephony,
      seats: telephony.seats.map((seat) =>
        seat.extension === '8002' ? { ...seat, ha1: makeHa1(seat.user, telephony.realm, password) } : seat,
      ),
    });
    for (const password of ['8002', '1234', '123456'])
      assert.equal(
        decidePasswordProblems(withPassword(password)).map(({ path }) => path),
        ['telephony.seats[1].ha1'],
        password,
      );
    assert.equal(decidePasswordProblems(withPassword('5f0c9a7d1be24c6688aa01f3')), []);
  });

  it('accepts the passwords of the demo hospital', () => {
    assert.equal(decidePasswordProblems(telephony), []);
  });
});
