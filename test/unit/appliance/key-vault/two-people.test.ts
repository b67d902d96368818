/** A vault outside demo mode, against one pinned person who also controls a panel. */
import {
  KEY_VAULT_CONTRACT,
  reviewStatementOf,
  type Grant,
  type KeyVaultContract,
} from '#cluster/contracts/key-vault.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { createApprover } from '#test/support/vault/test-approver.js';
import { pinKey, type TestVault } from '#test/support/vault/test-vault.js';
import {
  alarmCodesOf,
  assertRefused,
  DAY_MS,
  START_WALL_MS,
  VaultScene,
  type RequestChanges,
  type TestPart,
} from '#test/support/vault/vault-scene.js';

const { grant: grantSchema, action: actionSchema } = KEY_VAULT_CONTRACT.openAccess.params.properties!;
const KINDS = grantSchema!.properties!['kind']!.enum as readonly Grant['kind'][];
const ACTIONS = actionSchema!.enum as Grant['actions'];
const VOICEMAIL = { kind: 'voicemail', mailbox: 'reception' } as const;

async function startVault(t: Pick<TestContext, 'defer'>, scene: VaultScene): Promise<TestVault> {
  const vault = await scene.startVault(t, { isDemoLogin: false });
  await pinKey(vault, scene.alice.credential);
  await pinKey(vault, scene.bob.credential, scene.alice);
  return vault;
}

spec('one pinned person at the key vault', { deadlineMs: 30_000 }, (it, before) => {
  const scene = new VaultScene();
  const { alice, bob } = scene;
  const spare = createApprover('alice');
  const puppet = createApprover('puppet');
  let vault: TestVault;
  let part: TestPart;
  const refuses = (work: Promise<unknown>, reason: RegExp) => assertRefused(vault, work, reason);
  const breakGlass = () =>
    scene.open(vault, { grant: { isBreakGlass: true }, signer: alice, cosigner: null });
  const revealsNoKey = async (work: Promise<unknown>): Promise<void> => {
    const result = JSON.stringify(await work);
    for (const encoding of ['base64', 'base64url', 'hex'] as const)
      assert.not(result.includes(part.sessionKey.toString(encoding)));
  };

  before(async (t) => {
    vault = await startVault(t, scene);
    await pinKey(vault, spare.credential, bob);
    await vault.panel('enrolApprover', { credential: puppet.credential, endorsements: [] });
    part = await scene.record([vault]);
  });

  const SIGNATURES: readonly (readonly [requesterId: string, RequestChanges, RegExp])[] = [
    ['puppet', { cosigner: null }, /by its requester/],
    ['puppet', { cosigner: spare }, /by its requester/],
    ['puppet', { cosigner: puppet }, /not pinned/],
    ['bob', { cosigner: null }, /by its requester/],
    ['alice', { cosigner: null }, /second person/],
    ['alice', { cosigner: alice }, /second person/],
    ['alice', { cosigner: spare }, /second person/],
    ['alice', { cosigner: puppet }, /not pinned/],
    [
      'alice',
      { cosigner: { ...bob, sign: (grant) => bob.sign({ ...grant, usesMax: 1 }) } },
      /does not match/,
    ],
  ];

  /** What Alice can try with each method. A new method needs an entry. */
  const ATTEMPTS: Readonly<Record<keyof KeyVaultContract, () => Promise<void>>> = {
    openAccess: async () => {
      for (const [kind, action] of KINDS.flatMap((one) => ACTIONS.map((other) => [one, other] as const)))
        for (const [requesterId, signatures, reason] of SIGNATURES) {
          const grant = { ...VOICEMAIL, listenerIds: [requesterId], kind, actions: [action], requesterId };
          await refuses(scene.open(vault, { grant, action, signer: alice, ...signatures }), reason);
        }
      const alone = { signer: alice, cosigner: null, entry: { actor: 'puppet' } };
      await refuses(
        scene.open(vault, { ...alone, grant: { ...VOICEMAIL, notBeforeWallMs: START_WALL_MS - DAY_MS } }),
        /second person/,
      );
      await refuses(
        scene.open(vault, { ...alone, grant: { ...VOICEMAIL, isBreakGlass: true } }),
        /cannot be a break-glass/,
      );
    },
    releaseKeys: async () => {
      const { keyPackets, segments } = await scene.record([vault], 'call-2');
      const release = (accessId: string) =>
        vault.panel('releaseKeys', { accessId, keyPacket: keyPackets[0]!, segments });
      await refuses(release('guess'), /access has expired/);
      await refuses(release(await breakGlass()), /another call/);
    },
    signExport: async () =>
      refuses(
        vault.panel('signExport', { accessId: await breakGlass(), digest: 'A'.repeat(64) }),
        /not opened for an export/,
      ),
    reviewBreakGlass: async () => {
      await breakGlass();
      const use = (await vault.panel('status')).unreviewedBreakGlass![0]!;
      for (const { sign } of [alice, spare, puppet])
        await refuses(
          vault.panel('reviewBreakGlass', { grantId: use.grantId, approval: sign(reviewStatementOf(use)) }),
          /second person/,
        );
    },
    unwrapDrillKey: () =>
      refuses(vault.panel('unwrapDrillKey', { keyPacket: part.keyPackets[0]! }), /needs a grant/),
    rewrap: async () => {
      const request = { keyPacket: part.keyPackets[0]!, retentionClass: 'inpatient' } as const;
      await refuses(vault.panel('rewrap', { ...request, toVaultId: 'own' }), /no vault own/);
      const keyPacket = await vault.panel('rewrap', { ...request, toVaultId: 'v' });
      await refuses(vault.panel('unwrapDrillKey', { keyPacket }), /needs a grant/);
    },
    enrolApprover: async () => {
      const { credential } = puppet;
      const endorsements = [alice, spare, puppet].map(({ sign }) => sign(credential));
      assert.is((await vault.panel('enrolApprover', { credential, endorsements })).state, 'pending');
    },
    setRetention: () => {
      const years = { emergency: 2, outpatient: 2, inpatient: 2 };
      const change = { kind: 'retention', siteId: 'test', wallMs: START_WALL_MS, years } as const;
      const approvals = [alice, spare, puppet].map(({ sign }) => sign(change));
      return refuses(vault.panel('setRetention', { change, approvals }), /two pinned people/);
    },
    destroyKey: () =>
      refuses(
        vault.panel('destroyKey', { ...part.keyPackets[0]!, recordings: { count: 0, sha256: '0' } }),
        /must be kept/,
      ),
    status: () => revealsNoKey(vault.panel('status')),
    certificates: () => revealsNoKey(vault.panel('certificates')),
    sm2Key: () => revealsNoKey(vault.panel('sm2Key', part.keyPackets[0]!)),
    auditSize: () => revealsNoKey(vault.panel('auditSize', { logId: 'a-1' })),
    drillCertificate: () => revealsNoKey(vault.panel('drillCertificate')),
    rotate: () => revealsNoKey(vault.panel('rotate')),
    exportKeys: async () => {
      await vault.console('recoveryCode', { custodians: ['Li', 'Wang'] });
      await revealsNoKey(vault.panel('exportKeys'));
    },
    confirmReplacedUnused: async () => {
      const { keys } = await vault.panel('status');
      await vault.panel('confirmReplacedUnused', { fingerprints: [] });
      assert.equal((await vault.panel('status')).keys, keys);
    },
    offerKeys: async () => {
      const before = await vault.panel('status');
      await vault.panel('offerKeys', { exports: ['AAAA'] });
      const { state, keys, approvers } = await vault.panel('status');
      assert.equal([state, keys, approvers], [before.state, before.keys, before.approvers]);
    },
    // Being the only pinned person must not lower the threshold.
    revokeApprover: async () => {
      await vault.panel('revokeApprover', bob.credential);
      await ATTEMPTS.enrolApprover();
      await refuses(scene.open(vault, { signer: spare }), /second person/);
    },
  };

  it('needs a second person for a voicemail grant, which only its listeners can use', async () => {
    const open = (actor: string, terms: Partial<Grant>) =>
      scene.open(vault, { grant: { ...VOICEMAIL, ...terms }, entry: { actor } });
    await open('agent', { listenerIds: ['agent'] });
    await refuses(open('puppet', { listenerIds: ['agent'] }), /does not name this listener/);
    await refuses(open('agent', {}), /must name its listeners/);
  });

  for (const method of Object.keys(KEY_VAULT_CONTRACT) as (keyof KeyVaultContract)[])
    it(`gains nothing from ${method}`, () => ATTEMPTS[method]());
});

spec('a key vault with two people', { deadlineMs: 30_000 }, (it) => {
  it('replaces a lost key with one endorsement and the console, and raises an alarm for a week', async (t) => {
    const scene = new VaultScene();
    const { alice, bob } = scene;
    const vault = await scene.startVault(t, { isDemoLogin: false });
    await pinKey(vault, alice.credential);
    await assertRefused(vault, pinKey(vault, bob.credential), /must first endorse/);
    await pinKey(vault, bob.credential, alice);
    assert.equal(await alarmCodesOf(vault), []);

    const replacement = createApprover('bob');
    await vault.panel('revokeApprover', bob.credential);
    await assertRefused(vault, pinKey(vault, replacement.credential, bob), /must first endorse/);
    await pinKey(vault, replacement.credential, alice);
    await vault.restart();
    await scene.open(vault, { signer: replacement });
    assert.equal(await alarmCodesOf(vault), ['vaultConsolePin']);
    scene.clock.jumpWall(7 * DAY_MS);
    assert.equal(await alarmCodesOf(vault), []);
  });
});
