/** The release of segment keys. ../access.test.ts has the same path with a real token, journal and audit log. */
import { Accesses } from '#appliance/key-vault/access/accesses.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Grant } from '#cluster/contracts/key-vault.js';
import { openSegment, type SegmentHeader } from '#cluster/openpgp/open-segment.js';
import { encryptSegment } from '#cluster/openpgp/segment.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, spec } from '#test/support/spec.js';
import { createVaultParts } from '#test/support/vault/memory-vault.js';
import { createApprover, createGrant } from '#test/support/vault/test-approver.js';

const NOW = Date.parse('2030-01-01');
const MINUTE_MS = 60_000;
const PANEL = 'admin.a';
const SESSION_KEY = Buffer.alloc(32, 7);
const [alice, bob] = [createApprover('alice'), createApprover('bob')];

/** Two seconds of audio. */
function segmentOf(changes: Partial<SegmentHeader> = {}): string {
  const header = {
    callId: 'call-1',
    partId: 'p',
    seq: 0,
    startWallMs: 10_000,
    samples: 16_000,
    codec: 'PCMA',
  } as const;
  return encryptSegment(SESSION_KEY, { ...header, ...changes }, Buffer.alloc(32_000, 'voice')).toString(
    'base64',
  );
}

function startVault() {
  const parts = createVaultParts(NOW, alice, bob);
  const unwrapped: Buffer[] = [];
  const keyring = {
    findSessionKey: ({ packet }: { packet: string }) => {
      if (packet === 'forged') return undefined;
      unwrapped.push(Buffer.from(SESSION_KEY));
      return unwrapped.at(-1);
    },
    signExport: () => Buffer.from('signed'),
  };
  const witness = { check: () => ({}) };
  const accesses = new Accesses({ ...parts, keyring: keyring as never, witness: witness as never });
  const open = (terms: Partial<Grant> = {}, signers = [alice, bob], actor = 'alice'): string => {
    const grant = createGrant(NOW - MINUTE_MS, terms);
    const [signature, cosignature] = signers.map(({ sign }) => sign(grant));
    const action = grant.actions[0]!;
    const detail = { grantId: grant.grantId, action, vaultId: 'v' };
    const entry = {
      wallMs: NOW - 5,
      actor,
      action: 'recordingAccessed',
      subject: 'call-1',
      outcome: 'done',
      detail,
    };
    const approval = { ...signature!, ...(cosignature && { cosignature }) };
    return accesses.open(PANEL, { grant, approval, callId: 'call-1', action, audit: { entry } as never })
      .accessId;
  };
  const release = (accessId: string, segments = [segmentOf()], { peer = PANEL, packet = 'AAAA' } = {}) =>
    accesses.releaseKeys(peer, { accessId, segments, keyPacket: { vaultId: 'v', fingerprint: 'f', packet } });
  return { ...parts, accesses, witness, unwrapped, open, release };
}

function fail(): never {
  throw new Error('broken');
}

spec('an access at the vault', (it) => {
  it('releases the key of a segment, and journals both people', () => {
    const { open, release, events } = startVault();
    const segment = segmentOf();
    const [key] = release(open(), [segment]);
    assert.ok(
      openSegment(Buffer.from(key!, 'base64'), Buffer.from(segment, 'base64')).data.includes('voice'),
    );
    const [opened, unwrapped] = events;
    assert.ok(opened?.type === 'accessOpened');
    assert.equal([opened.requesterId, opened.approverId, unwrapped?.type], ['alice', 'bob', 'keyUnwrapped']);
  });

  it('needs two valid signatures and a witnessed audit entry', () => {
    const { open, witness, events } = startVault();
    assert.throws(() => open({}, [alice, alice]), /second person/);
    assert.throws(() => open({}, [alice, createApprover('bob')]), /not pinned/);
    assert.throws(() => open({}, [alice, { ...bob, sign: () => bob.sign({}) }]), /does not match/);
    assert.throws(() => open({}, [alice, bob], 'mallory'), /does not describe/);
    assert.throws(() => open({ expiresWallMs: NOW }), /has expired/);
    witness.check = fail;
    assert.throws(() => open(), /broken/);
    assert.equal(events, []);
  });

  it('counts the uses of each grant, whose terms cannot change', () => {
    const { open } = startVault();
    for (const grantId of ['g', 'other', 'g']) open({ grantId, usesMax: 2 });
    assert.throws(() => open({ grantId: 'g', usesMax: 2 }), /used up/);
    assert.throws(() => open({ grantId: 'g', usesMax: 3 }), /other terms/);
  });

  it('covers only the segments of its call that overlap the granted range', () => {
    const { open, release } = startVault();
    const accessId = open({ fromWallMs: 10_000, toWallMs: 20_000, callIds: ['call-1', 'call-2'] });
    const inside = [8001, 19_999].map((startWallMs) => segmentOf({ startWallMs, mailbox: 'any' }));
    assert.is(release(accessId, inside).length, 2);
    for (const startWallMs of [8000, 20_000])
      assert.throws(() => release(accessId, [...inside, segmentOf({ startWallMs })]), /outside the granted/);
    assert.throws(() => release(accessId, [segmentOf({ callId: 'call-2' })]), /another call/);
  });

  it("covers only the department's messages under a voicemail grant, and journals the listener", () => {
    const { open, release, events } = startVault();
    const accessId = open(
      { kind: 'voicemail', mailbox: 'billing', listenerIds: ['carol'] },
      [alice, bob],
      'carol',
    );
    release(accessId, [segmentOf({ mailbox: 'billing' })]);
    for (const segment of [segmentOf(), segmentOf({ mailbox: 'pharmacy' })])
      assert.throws(() => release(accessId, [segment]), /department's voicemail/);
    assert.equal(events[0], { ...events[0], requesterId: 'carol', mailbox: 'billing' });
  });

  it('takes 1 to 60 genuine segments, from the panel that opened it', () => {
    const { open, release } = startVault();
    const accessId = open();
    const many = (length: number) => Array.from<string>({ length }).fill(segmentOf());
    assert.is(release(accessId, many(60)).length, 60);
    for (const length of [0, 61]) assert.throws(() => release(accessId, many(length)), /segments/);
    assert.throws(() => release(accessId, ['AAAA']), /cannot be opened/);
    assert.throws(() => release(accessId, many(1), { packet: 'forged' }), /cannot be opened/);
    assert.throws(() => release(accessId, many(1), { peer: 'admin.b' }), /another panel/);
  });

  it('ends 30 minutes after it was opened, or with its grant', async () => {
    for (const [grantMinutes, minutes] of [
      [50, 30],
      [10, 10],
    ] as const) {
      const { open, release, clock, accesses } = startVault();
      const accessId = open({ expiresWallMs: NOW + grantMinutes * MINUTE_MS });
      await clock.advance(minutes * MINUTE_MS - 1);
      accesses.sweep();
      release(accessId);
      await clock.advance(1);
      for (const id of [accessId, 'guessed'])
        assert.is(await findErrorCode(() => release(id)), 'VAULT_ACCESS_UNKNOWN');
    }
  });

  it('ends when either signer is revoked', () => {
    for (const { credential } of [alice, bob]) {
      const { open, release, approvers } = startVault();
      const accessId = open();
      approvers.revoke(PANEL, credential.credentialId);
      assert.throws(() => release(accessId), /revoked/);
    }
  });

  it('releases not even a cached key while the journal cannot be written', () => {
    const { open, release, journal } = startVault();
    const accessId = open();
    release(accessId);
    journal.ensureWritable = fail;
    assert.throws(() => release(accessId), /broken/);
  });

  it('wipes a session key five minutes after its last use, also if the access has ended', async () => {
    const { open, release, clock, accesses, unwrapped } = startVault();
    const accessId = open({ expiresWallMs: NOW + 2 * MINUTE_MS });
    release(accessId);
    open();
    await clock.advance(MINUTE_MS);
    release(accessId);
    await clock.advance(5 * MINUTE_MS - 1);
    accesses.sweep();
    assert.equal(unwrapped, [SESSION_KEY]);
    await clock.advance(1);
    accesses.sweep();
    assert.equal(unwrapped, [Buffer.alloc(32)]);
  });

  it('wipes its session keys when the vault is locked or destroys a key', () => {
    for (const type of ['sealed', 'keyDestroyed']) {
      const { open, release, journal, unwrapped } = startVault();
      const accessId = open();
      release(accessId);
      journal.append({ type } as never);
      release(accessId);
      assert.equal(unwrapped, [Buffer.alloc(32), SESSION_KEY]);
    }
  });

  it('wipes a session key that it has unwrapped for a refused request', () => {
    const { open, release, journal, unwrapped } = startVault();
    assert.throws(() => release(open(), [segmentOf({ callId: 'call-2' })]), /another call/);
    journal.append({ type: 'sealed' } as never);
    assert.equal(unwrapped, [Buffer.alloc(32)]);
  });

  it('signs a SHA-384 digest only if it was opened for an export', () => {
    const { open, accesses, events } = startVault();
    const digest = Buffer.alloc(48).toString('base64');
    assert.throws(
      () => accesses.signExport(PANEL, { accessId: open({ actions: ['play', 'export'] }), digest }),
      /not opened for an export/,
    );
    const accessId = open({ actions: ['export'] });
    assert.throws(() => accesses.signExport(PANEL, { accessId, digest: 'AAAA' }), /digest/);
    assert.is(accesses.signExport(PANEL, { accessId, digest }), btoa('signed'));
    assert.equal(events.at(-1), { type: 'exportSigned', accessId, digest });
  });

  it('is reported for 30 days if the glass was broken', () => {
    const { open, accesses, clock } = startVault();
    open();
    open({ grantId: 'urgent', isBreakGlass: true }, [alice]);
    clock.jumpWall(30 * DAY_MS);
    assert.equal(accesses.breakGlass, [
      { grantId: 'urgent', requesterId: 'alice', callId: 'call-1', wallMs: NOW },
    ]);
    clock.jumpWall(1);
    assert.equal(accesses.breakGlass, []);
  });
});
