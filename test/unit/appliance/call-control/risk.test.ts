/** Screening by the risk lists and rules in the composed call control, on virtual time. */
import { RiskLists } from '#appliance/call-control/risk/risk-lists.js';
import type { ScreeningState } from '#appliance/call-control/risk/screening-application.js';
import { FakeClock } from '#cluster/base/clock.js';
import { HOSPITAL_FLOW } from '#cluster/rules/flows/model/hospital-flow.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { FakeRiskStore } from '#test/support/fakes/fake-risk-store.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const MAIN = '01065129000';
const IVR = '01065129100';
const CALLER = '13512340000';
const NUMBER = `+86${CALLER}`;
const HOUR_MS = 3_600_000;

async function openSite(fill: (store: FakeRiskStore, untilWallMs: number) => void) {
  const [clock, store] = [new FakeClock(), new FakeRiskStore()];
  const node = new FakeCallNode('a', clock);
  const lists = new RiskLists(store, dataKey);
  fill(store, clock.wallMs() + HOUR_MS);
  await lists.refresh(clock.wallMs());
  node.riskLists = lists;
  const stateOf = (callId: string) => node.control.calls.sessions.get(callId)?.state;
  return {
    clock,
    node,
    stateOf,
    call: async (from: string, dialled = MAIN, sdp = 'offer'): Promise<string> => {
      const callId = node.calls(from, dialled, 'a', sdp);
      await clock.advance(100);
      return callId;
    },
    press: async (callId: string, key: string): Promise<void> => {
      node.control.sip.onLeg({ kind: 'key', legId: `${callId}-0`, key });
      await clock.advance(100);
    },
    /** Returns the call's application, `emergency`, or its department. */
    placeOf: (callId: string): string | undefined => {
      const { application, queuePosition } = stateOf(callId) ?? {};
      return application?.name ?? (queuePosition?.trigger ? 'emergency' : queuePosition?.departmentId);
    },
  };
}

spec('call screening', (it) => {
  it('offers a blocked caller the emergency key, then hangs up', async () => {
    const { call, clock, node, press } = await openSite((store) => store.list(NUMBER, 'block'));
    const callId = await call(CALLER);
    for (const key of '02345678') await press(callId, key);
    await clock.advance(20_000);
    assert.equal(
      [node.played.slice(0, 2), node.records.get(callId)],
      [['emergencyKey', 'riskRefused'], 'refused'],
    );
  });

  for (const action of ['block', 'challenge'] as const)
    it(`puts a caller with the action ${action} through to the emergency line, by number and by key`, async () => {
      const { call, placeOf, press, node } = await openSite((store, until) =>
        store.restrict(NUMBER, action, until),
      );
      const direct = await call(CALLER, '120');
      node.diversions = [{ number: '01065129120', isPrivate: false }];
      const diverted = await call(CALLER);
      node.diversions = [];
      const screened = [await call(CALLER), await call(CALLER, IVR, '')];
      assert.equal([direct, diverted, ...screened].map(placeOf), [
        'emergency',
        'emergency',
        'screening',
        'screening',
      ]);
      for (const callId of screened) await press(callId, '1');
      assert.equal(screened.map(placeOf), ['emergency', 'emergency']);
    });

  it('continues to the queue or the IVR after the right key, and refuses after three wrong ones', async () => {
    const site = await openSite((store, until) => store.restrict(NUMBER, 'challenge', until));
    const { call, placeOf, press, node } = site;
    const keyOf = (callId: string): string =>
      (site.stateOf(callId)!.application!.state as ScreeningState).key;
    node.flows = {
      findActive: () => ({ flow: HOSPITAL_FLOW, revision: '1' }),
      findRevision: () => HOSPITAL_FLOW,
    };
    const [queued, inIvr, wrong] = [await call(CALLER), await call(CALLER, IVR), await call(CALLER)];
    await site.clock.advance(2500);
    assert.ok(node.played.includes(keyOf(queued)), 'the key is spoken');
    for (const callId of [queued, inIvr]) await press(callId, keyOf(callId));
    for (const key of `000${keyOf(wrong)}`) await press(wrong, key);
    assert.equal([queued, inIvr, wrong].map(placeOf), ['reception', 'ivr', 'screening']);
    assert.ok(node.steps.includes(`${inIvr} screened challenge passed`));
    await site.clock.advance(10_000);
    assert.is(node.records.get(wrong), 'refused');
  });

  it('accepts three calls an hour from a limited number', async () => {
    const { call, placeOf } = await openSite((store, until) => store.restrict(NUMBER, 'limit', until));
    const callIds = [await call(CALLER), await call(CALLER), await call(CALLER), await call(CALLER)];
    assert.equal(callIds.map(placeOf), ['reception', 'reception', 'reception', 'screening']);
  });

  it('exempts withheld, allowed, expired and own numbers, and lets the most specific entry decide', async () => {
    const { call, placeOf, node, clock } = await openSite((store, until) => {
      store.list('+8613512*', 'block');
      store.list('+861351234*', 'allow');
      store.list('+8613512340001', 'block');
      store.restrict(NUMBER, 'block', until);
      store.list('+8613700000000', 'block', until - HOUR_MS + 1);
      store.restrict('+8613700000000', 'block', until - HOUR_MS + 1);
      store.list('+861065129000', 'block');
    });
    assert.is(node.telephony.trunks[0]?.callerId, '+861065129000');
    await clock.advance(1);
    const places = [];
    for (const from of ['', 'anonymous', CALLER, '13700000000', MAIN, '13512999999', '+86 135 1234 0001'])
      places.push(placeOf(await call(from)));
    assert.equal(places, [...Array<string>(5).fill('reception'), 'screening', 'screening']);
  });

  it('accepts the call if the check or the announcement fails', async () => {
    const { call, clock, placeOf, node } = await openSite((store) => store.list(NUMBER, 'block'));
    node.canPlay = false;
    const callId = await call(CALLER);
    await clock.advance(5000);
    assert.is(placeOf(callId), 'reception');
    node.riskLists.findCallerAction = () => {
      throw new Error('no data key');
    };
    assert.is(placeOf(await call(CALLER)), 'reception');
  });

  it("blocks only a seat's calls to the rule's destinations, and never one for help", async () => {
    const { node, call } = await openSite((store, until) =>
      store.restrict('seat-8005', 'block', until, ['+86135*', '1*']),
    );
    const seat = node.telephony.seats.find(({ extension }) => extension === '8005')!;
    const kindOf = (dialled: string): string => node.control.dialPlan.planTransfer(dialled, seat).kind;
    assert.equal([CALLER, '13800138000', '110', '120', '8001'].map(kindOf), [
      'refuse',
      'dial',
      'dial',
      'queue',
      'dial',
    ]);
    assert.ok(node.recorded.includes(`403 ${await call('8005', CALLER)}-0`));
  });
});
