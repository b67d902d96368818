import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import {
  decideEligibility,
  NO_QUALIFICATIONS,
  type AgentFacts,
  type LicenceFacts,
  type Qualifications,
} from '#cluster/rules/qualifications/eligibility.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const NOW = 1000 * DAY_MS;
const ENFORCED: Qualifications = {
  ...NO_QUALIFICATIONS,
  policy: { ...NO_QUALIFICATIONS.policy, transitionEndsWallMs: 0 },
};

function holding(...licences: readonly Partial<LicenceFacts>[]): AgentFacts {
  const valid = { scope: 'nurse', state: 'verified', expiresWallMs: 2 * NOW, verifiedWallMs: NOW } as const;
  return { licences: licences.map((licence) => ({ ...valid, ...licence })), completions: [], overrides: [] };
}

spec('eligibility for a queue', (it) => {
  const decide = (facts: AgentFacts, changes: Partial<Qualifications> = {}, id = 'pharmacy'): string => {
    const all = { ...ENFORCED, ...changes, agents: { '1': facts } };
    const { gaps, exemption, isBarred } = decideEligibility(all, '1', { id, isEmergency: id === 'er' }, NOW);
    return [isBarred ? 'barred' : (exemption ?? 'ok'), ...gaps.map(({ reason }) => reason)].join(' ');
  };
  const pending = { state: 'pending', verifiedWallMs: null } as const;
  const rule = { departmentId: 'pharmacy', isClinical: true, scopes: [], courseIds: [] };

  it('requires a valid licence of an accepted scope in clinical queues only', () => {
    const onlyPharmacists = { rules: [{ ...rule, scopes: ['pharmacist' as const] }] };
    const overdue = holding({ verifiedWallMs: NOW - 180 * DAY_MS });
    assert.equal(
      [
        decide(holding(), {}, 'reception'),
        decide(holding(), {}, 'er'),
        decide(holding(), { rules: [{ ...rule, isClinical: false }] }),
        decide(holding(pending)),
        decide(holding({ expiresWallMs: NOW })),
        decide(holding({ expiresWallMs: NOW + 1 }, pending)),
        decide(holding({ state: 'revoked' })),
        decide(holding({}), onlyPharmacists),
        decide(overdue),
        decide(overdue, { policy: { ...ENFORCED.policy, isRecheckEnforced: true } }),
      ],
      [
        'ok',
        'barred licenceMissing',
        'ok',
        'barred licencePending',
        'barred licenceExpired',
        'ok',
        'barred licenceRevoked',
        'barred licenceScope',
        'ok',
        'barred recheckOverdue',
      ],
    );
  });

  it('exempts only agents who have never had a licence verified during the transition period', () => {
    const transition = { policy: { ...ENFORCED.policy, transitionEndsWallMs: NOW + 1 } };
    const agents = [
      holding(),
      holding(pending),
      holding({ expiresWallMs: NOW }, pending),
      holding({ ...pending, state: 'revoked' }),
    ];
    assert.equal(
      agents.map((facts) => decide(facts, transition)),
      [
        'transition licenceMissing',
        'transition licencePending',
        'barred licencePending',
        'barred licenceRevoked',
      ],
    );
  });

  it('requires current courses, and honours an override for its own queue until it ends', () => {
    const courses = { rules: [{ ...rule, courseIds: ['c'] }], courses: [{ courseId: 'c', validDays: 10 }] };
    const passed = (days: number) => ({
      ...holding({}),
      completions: [{ courseId: 'c', wallMs: NOW - days * DAY_MS }],
    });
    const overridden = (departmentId: string, untilWallMs: number) => ({
      ...holding({}),
      overrides: [{ departmentId, untilWallMs }],
    });
    const agents = [
      passed(9),
      passed(10),
      overridden('pharmacy', NOW + 1),
      overridden('pharmacy', NOW),
      overridden('er', NOW + 1),
    ];
    assert.equal(
      agents.map((facts) => decide(facts, courses)),
      [
        'ok',
        'barred courseExpired',
        'override courseMissing',
        'barred courseMissing',
        'barred courseMissing',
      ],
    );
  });
});

spec('routing by qualification', (it) => {
  /** Two linked nodes. Odd extensions are dispatched by node A, at which all calls arrive. */
  async function openPair(agents: Qualifications['agents'], ...extensions: readonly string[]) {
    const clock = new FakeClock({ wallMs: NOW });
    const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
    a.connect(b);
    const poll = async (facts = agents, afterMs = 500): Promise<void> => {
      await clock.advance(afterMs);
      for (const { control } of [a, b]) control.eligibility.update({ ...ENFORCED, agents: facts });
      await clock.advance(500);
    };
    await poll();
    for (const extension of extensions) {
      const agentId = extension.replace('8', '1');
      const node = Number(extension) % 2 === 1 ? a : b;
      node.register(extension);
      await node.control.phones.command(`seat-${extension}`, {
        kind: 'login',
        agentId,
        pin: examplePin(agentId),
      });
      await poll();
    }
    const ringing = (callId: string) => a.control.acd.state.entries[callId]?.offer?.seatIds ?? [];
    const dial = async (number: string, key?: string): Promise<string> => {
      const callId = a.calls('13800138000', number);
      await clock.advance(500);
      if (key !== undefined)
        a.control.triggers.trigger(callId, { kind: 'key', key, departmentId: 'reception' });
      await clock.advance(500);
      return callId;
    };
    return { a, clock, poll, ringing, dial };
  }

  it('stops clinical calls when a licence expires, keeps the others, and resumes after a renewal', async () => {
    const { a, poll, ringing, dial } = await openPair(
      { '1010': holding({ expiresWallMs: NOW + 10_000 }) },
      '8010',
    );
    const before = await dial('01065129000', '3');
    assert.equal(ringing(before), ['seat-8010']);
    a.control.sip.onLeg({ kind: 'ended', legId: `${before}-0`, by: 'party', cause: 'hung up' });
    await poll(undefined, 10_000);
    const clinical = await dial('01065129000', '3');
    assert.equal(ringing(clinical), []);
    const appointment = await dial('01065129114');
    assert.equal(ringing(appointment), ['seat-8010']);
    a.control.sip.onLeg({ kind: 'ended', legId: `${appointment}-0`, by: 'party', cause: 'hung up' });
    await poll({ '1010': holding({}) });
    assert.equal(ringing(clinical), ['seat-8010']);
  });

  it('does not let an unlicensed agent pick up a clinical call', async () => {
    const { a, clock, ringing, dial } = await openPair({ '1009': holding({}) }, '8009', '8007');
    const callId = await dial('01065129000', '3');
    const pickup = a.calls('8007', '*8*8009');
    await clock.advance(500);
    assert.equal([ringing(callId), a.recorded.at(-1)], [['seat-8009'], `404 ${pickup}-0`]);
  });

  it('rings a licensed agent first for an emergency, and an unlicensed one at once if there is no other', async () => {
    const { ringing, dial } = await openPair({ '1002': holding({}) }, '8001', '8002');
    const [first, second] = [await dial('01065129120'), await dial('01065129120')];
    assert.equal([ringing(first), ringing(second)], [['seat-8002'], ['seat-8001']]);
  });
});
