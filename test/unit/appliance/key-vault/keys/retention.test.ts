/** The vault's own enforcement of the retention periods (docs/compliance/retention.md). */
import { Retention } from '#appliance/key-vault/keys/retention.js';
import type { RetentionChange } from '#cluster/contracts/key-vault.js';
import { assert, spec } from '#test/support/spec.js';
import { createVaultParts } from '#test/support/vault/memory-vault.js';
import { createApprover, type TestApprover } from '#test/support/vault/test-approver.js';

const NOW = Date.parse('2030-02-01');
const YEARS = { emergency: 2, outpatient: 15, inpatient: 30 };
const RECORDINGS = { count: 3, sha256: 'abc' };
const [alice, aliceAgain, bob] = [createApprover('alice'), createApprover('alice'), createApprover('bob')];

function startVault() {
  const parts = createVaultParts(NOW, alice, aliceAgain, bob);
  const keyring = {
    keys: [
      { fingerprint: 'primary', certificate: 'emergency', role: 'primary' },
      ...Object.keys(YEARS).map((name) => ({ fingerprint: name, certificate: name, role: '2030Q1' })),
    ],
    destroy: (key: object, statement: string) => {
      Object.assign(key, { destroyed: { wallMs: parts.clock.wallMs(), certificate: { statement } } });
      return { statement };
    },
  };
  const retention = new Retention({ ...parts, keyring: keyring as never });
  const change = (
    years: Partial<typeof YEARS>,
    rest: Partial<RetentionChange> = {},
    ...signers: TestApprover[]
  ) => {
    const statement = {
      kind: 'retention',
      siteId: 'test',
      wallMs: NOW,
      years: { ...YEARS, ...years },
      ...rest,
    } as const;
    retention.change(
      statement,
      signers.map(({ sign }) => sign(statement)),
    );
    return retention.years;
  };
  const destroy = (fingerprint: string) => retention.destroyKey('admin.a', fingerprint, RECORDINGS);
  return { ...parts, retention, change, destroy };
}

spec("the vault's retention", (it) => {
  for (const [name, years] of Object.entries(YEARS)) {
    it(`destroys an ${name} key no earlier than ${years} years after its last use`, () => {
      const { clock, retention, destroy, events } = startVault();
      // The key of the first quarter is in use until three weeks into the second.
      const due = `${2030 + years}-04-22T00:00:00.000Z`;
      clock.jumpWall(Date.parse(due) - NOW - 1);
      assert.throws(() => destroy(name), /must be kept until/);
      clock.jumpWall(1);
      const { statement } = destroy(name);
      assert.equal(JSON.parse(statement), {
        kind: 'keyDestruction',
        siteId: 'test',
        vaultId: 'v',
        fingerprint: name,
        retentionClass: name,
        period: '2030Q1',
        retainedUntil: due,
        destroyedAt: due,
        recordings: RECORDINGS,
      });
      assert.equal(destroy(name), { statement });
      assert.equal(events, [{ type: 'destructionStarted', peer: 'admin.a', fingerprint: name }]);
      assert.equal(
        retention.listKeys().flatMap((key) => (key.destroyedWallMs === null ? [] : key.fingerprint)),
        [name],
      );
    });

    it(`lengthens the ${name} period at once, but shortens it only for two people`, () => {
      const { change } = startVault();
      change({ [name]: years + 1 }, { wallMs: NOW - 1 });
      assert.throws(() => change({}, {}, alice, aliceAgain, createApprover('unpinned')), /two pinned people/);
      assert.equal(change({}, {}, alice, bob), YEARS);
    });
  }

  it('applies a longer period to existing keys, and never destroys a primary key', () => {
    const { clock, change, destroy } = startVault();
    change({ emergency: 3 });
    clock.jumpWall(Date.parse('2033-01-01') - NOW);
    assert.throws(() => destroy('emergency'), /until 2033-04-22/);
    assert.throws(() => destroy('primary'), /no such encryption key/);
  });

  it('ignores a repeated change, and refuses an older one', () => {
    const { change, events } = startVault();
    change({ inpatient: 40 });
    change({ inpatient: 40 });
    assert.throws(() => change({}, {}, alice, bob), /newer change/);
    assert.throws(() => change({ inpatient: 40 }, { wallMs: NOW - 1 }), /newer change/);
    assert.is(events.length, 1);
  });

  it('refuses a change for another site, from the future or beyond 100 years', () => {
    const { change } = startVault();
    assert.throws(() => change({}, { siteId: 'other' }), /another site/);
    assert.throws(() => change({}, { wallMs: NOW + 300_001 }), /in the future/);
    assert.throws(() => change({ inpatient: 101 }), /years.inpatient/);
    assert.is(change({ inpatient: 100 }, { wallMs: NOW + 300_000 }).inpatient, 100);
  });
});
