/**
 * Each role alone sends every route that writes, and is then asked what it can read of a patient, or alter in what the patient
 * gets. Routes and roles come from the code. A new route passes once its request is accepted: generated from its schema, or
 * given in support/security/hostile-writes.ts or patient-work.ts. Otherwise support/security/route-outcomes.ts must list it.
 */
import { ROLES } from '#cluster/schema/roles.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { isAllowed } from '#web-admin/http/access.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { Person } from '#test/support/panel/person.js';
import { CONTRACT } from '#test/support/panel/contract.js';
import { ATTACKS, STOPPING_WRITES, VALID_WRITES } from '#test/support/security/hostile-writes.js';
import { openLoneUserSite, type LoneUserSite } from '#test/support/security/lone-user-site.js';
import { PATIENT_WORK } from '#test/support/security/patient-work.js';
import { sendPlain, type Write } from '#test/support/security/plain-requests.js';
import { LOSSES, probeGains } from '#test/support/security/probe-gains.js';
import { NEED_TWO_PEOPLE, NOT_CARRIED_OUT } from '#test/support/security/route-outcomes.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

type Request = readonly [ContractKey, (Write | undefined)?, ...unknown[]];

const WAITS = 'PANEL_APPROVAL_REQUIRED';
const NOTHING_DONE = '{"done":false}';
/** These belong to no role: they manage a login, or come from another node or the SMS provider. */
const WITHOUT_ROLE = /^\w+ \/api\/(session|passkeys|confirmations\/own|peer\/command|sms\/callback$)/;
const WRITES = (Object.keys(CONTRACT) as ContractKey[]).filter(
  (key) => !key.startsWith('GET ') && !WITHOUT_ROLE.test(key),
);

const listOf = (writes: object) => Object.entries(writes) as [ContractKey, Write][];
const GIVEN = new Set(
  [...listOf(VALID_WRITES), ...listOf(PATIENT_WORK), ...ATTACKS, ...listOf(STOPPING_WRITES)].map(
    ([key]) => key,
  ),
);
const GENERATED = WRITES.filter((key) => !GIVEN.has(key)).map((key): Request => [key]);
const isDeletion = ([key]: Request): boolean => key.startsWith('DELETE ');

const aimOf = async (site: LoneUserSite, write: Write = {}) =>
  typeof write === 'function' ? write(site) : write;
const outcomeOf = (response: string): string =>
  /^\{"error":\{"code":"(\w+)"/.exec(response)?.[1] ?? 'accepted';

spec('each role alone', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  const outcomes = new Map(WRITES.map((key) => [key, new Set<string>()]));
  const listWith = (outcome: string) => WRITES.filter((key) => outcomes.get(key)!.has(outcome));

  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  for (const role of ROLES)
    it(`reads no record and alters no message as ${role}`, async (t) => {
      const site = await openLoneUserSite(t, store, role);
      let isProbed = false;
      const sendAll = async (requests: readonly Request[]): Promise<void> => {
        for (const [key, write] of requests.filter(([one]) => isAllowed(CONTRACT[one].access, [role]))) {
          const response = await sendPlain(site, key, await aimOf(site, write));
          outcomes.get(key)!.add(outcomeOf(response));
          if (outcomeOf(response) === 'accepted' && response !== NOTHING_DONE) isProbed = false;
        }
      };
      /** Probes unless nothing has been accepted since the last time. */
      const assertNoGain = async (after: string, allowed: readonly string[] = []): Promise<void> => {
        if (isProbed) return;
        const gains = (await probeGains(site)).filter((gain) => !allowed.includes(gain));
        assert.equal(
          gains.map((gain) => `after ${after}: ${gain}`),
          [],
        );
        isProbed = true;
      };

      // A later write can undo a gain, as a rollback undoes an activation. So the probe follows each attack that is
      // accepted, and comes before the writes that delete or stop something.
      await sendAll([
        ...listOf(VALID_WRITES),
        ...GENERATED.filter((one) => !isDeletion(one)),
        ...listOf(PATIENT_WORK),
      ]);
      await assertNoGain('the ordinary writes');
      for (const [index, attack] of ATTACKS.entries()) {
        await sendAll([attack]);
        await assertNoGain(`${attack[0]} (attack ${index})`);
      }
      await sendAll(GENERATED.filter(isDeletion));
      await assertNoGain('the deletions');
      await sendAll(listOf(STOPPING_WRITES));
      await assertNoGain('the stopping writes', LOSSES);
    });

  it('has been stopped by exactly the routes that need two people', () => {
    assert.equal(listWith(WAITS).toSorted(), NEED_TWO_PEOPLE.toSorted());
  });

  it('has had every other write accepted, but for the listed ones', () => {
    // Whether an earlier write's operation is still running depends on the machine's speed.
    const known = new Set([
      ...['accepted', WAITS, 'OPERATION_IN_PROGRESS'].flatMap(listWith),
      ...Object.values(NOT_CARRIED_OUT).flat(),
    ]);
    const refused = WRITES.filter((key) => !known.has(key));
    assert.equal(
      refused.map((key) => `${key}: ${[...outcomes.get(key)!].join()}`),
      [],
    );
  });

  for (const [index, [key, write, gain]] of ATTACKS.entries())
    if (gain !== undefined)
      it(`would be noticed without the approval of ${key} (attack ${index}): ${gain}`, async (t) => {
        const role = isAllowed(CONTRACT[key].access, ['dutyManager']) ? 'dutyManager' : 'complianceOfficer';
        const site = await openLoneUserSite(t, store, role);
        const aim = await aimOf(site, write);
        assert.is(outcomeOf(await sendPlain(site, key, aim)), WAITS);
        assert.not.match(site.panel.identity.options.cache.approvals.at(-1)!.summary, 'undefined');
        await approvePending(site.panel);
        assert.is(outcomeOf(await sendPlain(site, key, aim)), 'accepted');
        const gains = await probeGains(site);
        assert.ok(gains.includes(gain), gains.join());
      });

  it('would be noticed with both halves of a callback token', async (t) => {
    const site = await openLoneUserSite(t, store, 'dutyManager');
    const approver = await Person.confirmed(site.panel, 'dutyManager');
    await sendPlain(site, 'POST /api/sms/callback-token');
    const { approvalId } = site.panel.identity.options.cache.approvals.at(-1)!;
    await approver.send(`approvals/${approvalId}/decision`, { decision: 'approve' });
    await sendPlain(site, 'POST /api/sms/callback-token');
    site.seen.push(await approver.send('sms/callback-token/second-half', {}));
    assert.equal(await probeGains(site), ['forges a reply']);
  });
});
