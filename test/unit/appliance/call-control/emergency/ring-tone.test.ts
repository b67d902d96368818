import { EmergencySites } from '#test/support/sim/emergency-sites.js';
import { assert, spec } from '#test/support/spec.js';

const [MAIN, EMERGENCY, PATIENT] = ['01065129000', '01065129120', '13800138000'];
const URGENT = '<http://127.0.0.1>;info=emergency';

function open() {
  const sent = new Map<string, string | undefined>();
  const sites = new EmergencySites((network) => ({
    ...network,
    signalling: {
      ...network.signalling,
      call: (outgoing) => {
        sent.set(outgoing.legId, outgoing.headers['Alert-Info']);
        network.signalling?.call?.(outgoing);
      },
    },
  }));
  const tonesAt = async (party: string, afterMs: number) => {
    await sites.clock.advance(afterMs);
    return sites.ringing(party).map(({ legId }) => sent.get(legId));
  };
  return { sites, tonesAt };
}

spec('the Alert-Info of an emergency', (it) => {
  for (const node of ['a', 'b', 'd'] as const)
    it(`reaches a seat of node ${node}, for a call at node a and for its callback`, async () => {
      const { sites, tonesAt } = open();
      sites.nodes.d.isStandby = node !== 'd';
      sites.nodes.a.isFenced = node === 'd';
      await sites.logIn(node, '8001');
      await sites.clock.advance(5000);
      const caller = sites.dial('a', PATIENT, EMERGENCY);
      assert.equal(await tonesAt('8001', 3000), [URGENT]);
      sites.hangUp(caller, 'cancelled');
      assert.equal(await tonesAt('8001', 9000), [URGENT]);
      await sites.answer('8001');
      const outside = sites.ringing().find(({ party }) => party.endsWith(PATIENT));
      assert.equal(await tonesAt(outside!.party, 0), [undefined]);
    });

  it('is sent to the target of a transfer, and not for an ordinary call', async () => {
    for (const [dialled, extension, tone] of [
      [EMERGENCY, '8001', URGENT],
      [MAIN, '8005', undefined],
    ] as const) {
      const { sites, tonesAt } = open();
      await sites.logIn('a', extension);
      sites.nodes.a.register('8009');
      sites.dial('a', PATIENT, dialled);
      assert.equal(await tonesAt(extension, 5000), [tone]);
      const { legId } = await sites.answer(extension);
      void sites.nodes.a.control.sip.onReferral(legId, { number: '8009', replaced: undefined });
      assert.equal(await tonesAt('8009', 1000), [tone]);
    }
  });
});
