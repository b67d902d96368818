import { findDenial } from '#appliance/business/governance/sharing/decide-access.js';
import { assert, spec } from '#test/support/spec.js';

/** Asks about an agreement with the clinic whose policies allow everything. */
function ask(partnerId: string, state: string): string | undefined {
  const policy = { findDenial: () => undefined };
  const agreement = { partner: { partnerId: 'clinic' }, state, document: {} };
  return findDenial(policy as never, agreement as never, { partnerId } as never);
}

spec("a partner's request", (it) => {
  it('needs an agreement in force, whatever its policies allow', () => {
    assert.equal(
      ['active', 'expired', 'unsigned', 'revoked', 'invalid'].map((state) => ask('clinic', state)),
      [undefined, 'period', 'unsigned', 'revoked', 'invalid'],
    );
  });

  it("neither uses another partner's agreement nor learns its state", () => {
    for (const state of ['active', 'expired', 'revoked']) assert.is(ask('insurer', state), 'agreement');
  });
});
