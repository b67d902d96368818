import { appendFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { findHeadSigners, signHead } from '#cluster/audit/verify-proof.js';
import { openSegment } from '#cluster/openpgp/open-segment.js';
import { assert, spec } from '#test/support/spec.js';
import { createApprover } from '#test/support/vault/test-approver.js';
import type { TestVault } from '#test/support/vault/test-vault.js';
import {
  alarmCodesOf,
  assertFails,
  assertRefused,
  DAY_MS,
  START_WALL_MS,
  TestAuditLog,
  VaultScene,
  type AccessRequest,
  type RequestChanges,
  type TestPart,
} from '#test/support/vault/vault-scene.js';

const scene = new VaultScene();
const { alice, bob, clock, issue } = scene;
const breakGlass = (grant: RequestChanges['grant'] = {}): RequestChanges => ({
  grant: { isBreakGlass: true, ...grant },
  signer: alice,
  cosigner: null,
});

const BAD_REQUESTS: Readonly<Record<string, readonly [RequestChanges, RegExp]>> = {
  'an expired grant': [{ grant: { expiresWallMs: START_WALL_MS } }, /has expired/],
  'a grant that is not valid yet': [{ grant: { notBeforeWallMs: START_WALL_MS + 600_000 } }, /not valid yet/],
  'a grant for more than 30 days': [{ grant: { expiresWallMs: START_WALL_MS + 31 * DAY_MS } }, /30 days/],
  'a self-approved grant': [{ signer: alice }, /their own grant/],
  'a grant signed by an unknown person': [{ signer: createApprover('mallory') }, /not pinned/],
  "another site's grant": [{ grant: { siteId: 'other' } }, /another site/],
  'a call that the grant does not name': [{ callId: 'call-2' }, /does not cover/],
  'an export under a grant for playback': [{ action: 'export' }, /does not allow/],
  'break-glass signed by another person': [{ ...breakGlass(), signer: bob }, /by its requester/],
  'break-glass for two calls': [breakGlass({ callIds: ['call-1', 'call-2'] }), /exactly one call/],
  'break-glass with export': [breakGlass({ actions: ['play', 'export'] }), /only playback/],
  'break-glass for two hours': [breakGlass({ expiresWallMs: START_WALL_MS + 7_200_000 }), /an hour/],
  'an audit entry for another call': [{ entry: { subject: 'call-2' } }, /does not describe/],
  'an audit entry for another person': [{ entry: { actor: 'bob' } }, /does not describe/],
  'an audit entry for another action': [{ entry: { action: 'login' } }, /does not describe/],
  'an audit entry that records a refusal': [{ entry: { outcome: 'refused' } }, /does not describe/],
  'an audit entry for the other vault': [
    { grant: { grantId: 'g' }, entry: { detail: { grantId: 'g', action: 'play', vaultId: 'c' } } },
    /does not describe/,
  ],
  'a backdated audit entry': [{ entry: { wallMs: START_WALL_MS - DAY_MS } }, /10 minutes/],
  'a log that a recorder signed': [{ log: new TestAuditLog('a-1', issue('recorder.a')) }, /not signed/],
  'the log of a removed node': [{ log: new TestAuditLog('x-1', issue('admin.x')) }, /no node of this site/],
};

const TAMPERED: Readonly<Record<string, readonly [(request: AccessRequest) => object, RegExp]>> = {
  'a missing grant': [() => ({ grant: undefined }), /"grant"/],
  'a missing approval': [() => ({ approval: undefined }), /"approval"/],
  'a missing audit proof': [() => ({ audit: null }), /missing or malformed/],
  'a grant that was changed after approval': [
    ({ grant }) => ({ grant: { ...grant, usesMax: 99 } }),
    /does not match/,
  ],
  'an audit entry that is not in the log': [
    ({ audit }) => ({ audit: { ...audit, entry: { ...audit.entry, entryId: 'other' } } }),
    /not in the log/,
  ],
};

spec('access to recordings through the key vault', { deadlineMs: 30_000 }, (it, before) => {
  let vault: TestVault;
  let part: TestPart;
  const release = (accessId: string, segments = part.segments, keyPacket = part.keyPackets[0]!) =>
    vault.panel('releaseKeys', { accessId, keyPacket, segments });

  before(async (t) => {
    vault = await scene.startVault(t);
    part = await scene.record([vault]);
  });

  it('releases keys for an approved grant, and journals who had access', async () => {
    await scene.assertPlays(vault, part, part.keyPackets[0]!);
    const [opened, unwrapped] = vault.journalEvents().slice(-2);
    assert.ok(opened?.type === 'accessOpened');
    assert.equal(
      [opened.requesterId, opened.approverId, opened.callId, opened.cosignedBy],
      ['alice', 'bob', 'call-1', []],
    );
    assert.is(unwrapped?.type, 'keyUnwrapped');
  });

  for (const [name, [changes, reason]] of Object.entries(BAD_REQUESTS))
    it(`refuses ${name}`, () => assertRefused(vault, scene.open(vault, changes), reason));

  for (const [name, [tamper, reason]] of Object.entries(TAMPERED)) {
    it(`refuses ${name}`, async () => {
      const request = await scene.request(vault);
      await assertRefused(vault, vault.panel('openAccess', { ...request, ...tamper(request) }), reason);
    });
  }

  it('refuses a replayed request and a used-up grant, also after a restart', async () => {
    const request = await scene.request(vault);
    const { accessId } = await vault.panel('openAccess', request);
    const once = { grant: { grantId: 'once', usesMax: 1 } };
    await scene.open(vault, once);
    for (const isRestarted of [false, true]) {
      if (isRestarted) await vault.restart();
      await assertRefused(vault, vault.panel('openAccess', request), /already been used/);
      await assertRefused(vault, scene.open(vault, once), /used up/);
    }
    await assertFails(release(accessId), 'VAULT_ACCESS_UNKNOWN');
  });

  it('releases only the segments that overlap the granted range', async () => {
    const range = { fromWallMs: START_WALL_MS + 2000, toWallMs: START_WALL_MS + 4000 };
    const accessId = await scene.open(vault, { grant: range });
    const [first, second, third] = part.segments as [string, string, string];
    const { keys } = await release(accessId, [second]);
    await assertRefused(vault, release(accessId, [first]), /outside the granted time range/);
    await assertRefused(vault, release(accessId, [second, third]), /outside the granted time range/);
    const key = Buffer.from(keys[0]!, 'base64');
    assert.is(openSegment(key, Buffer.from(second, 'base64')).header.seq, 1);
    assert.throws(() => openSegment(key, Buffer.from(third, 'base64')));
  });

  it("refuses another call's segments", async () => {
    const other = await scene.record([vault], 'call-2');
    await assertRefused(
      vault,
      release(await scene.open(vault), other.segments, other.keyPackets[0]),
      /another call/,
    );
  });

  it('gives one answer for every damaged key packet or segment', async () => {
    const accessId = await scene.open(vault);
    const keyPacket = part.keyPackets[0]!;
    const flip = (base64: string, offset: number): string => {
      const bytes = Buffer.from(base64, 'base64');
      bytes[offset]! ^= 1;
      return bytes.toString('base64');
    };
    const uniform = /: the key packet or a segment cannot be opened$/;
    // The offsets are in the version, the fingerprint, the ephemeral point and the wrapped key.
    for (const packet of [...[2, 10, 60, 150].map((offset) => flip(keyPacket.packet, offset)), 'AAAA'])
      await assertRefused(vault, release(accessId, part.segments, { ...keyPacket, packet }), uniform);
    await assertRefused(
      vault,
      release(accessId, part.segments, { ...keyPacket, fingerprint: 'ab' }),
      uniform,
    );
    await assertRefused(vault, release(accessId, [flip(part.segments[0]!, 100)]), uniform);
  });

  it('unwraps a part once for any number of seeks', async () => {
    const accessId = await scene.open(vault);
    for (const segment of part.segments) await release(accessId, [segment]);
    assert.equal(
      vault
        .journalEvents()
        .slice(-2)
        .map(({ type }) => type),
      ['accessOpened', 'keyUnwrapped'],
    );
  });

  it('binds an access to its panel and its action', async () => {
    const accessId = await scene.open(vault);
    const request = { accessId, keyPacket: part.keyPackets[0]!, segments: part.segments };
    await assertRefused(vault, vault.clientAs('admin.b')('releaseKeys', request), /another panel/);
    const digest = Buffer.alloc(48).toString('base64');
    await assertRefused(vault, vault.panel('signExport', { accessId, digest }), /not opened for an export/);
  });

  it('ends an access when the key of its approver or its requester is revoked', async () => {
    for (const [who, key] of [
      ['signer', createApprover('carol')],
      ['cosigner', createApprover('alice')],
    ] as const) {
      await vault.panel('enrolApprover', { credential: key.credential, endorsements: [] });
      const accessId = await scene.open(vault, { [who]: key });
      await vault.panel('revokeApprover', { credentialId: key.credential.credentialId });
      await assertRefused(vault, release(accessId), /revoked/);
    }
  });

  it('gives recorders only the certificates, and unknown hosts nothing', async () => {
    const recorder = vault.clientAs('recorder.a');
    assert.is((await recorder('certificates')).vaultId, 'v');
    await assertFails(recorder('status'), 'PKI_FORBIDDEN');
    await assertFails(vault.clientAs('admin.x')('status'), 'PKI_FORBIDDEN');
  });

  it('reports a break-glass access', async () => {
    await release(await scene.open(vault, breakGlass({ grantId: 'urgent' })));
    assert.equal((await vault.panel('status')).breakGlass, [
      { grantId: 'urgent', requesterId: 'alice', callId: 'call-1', wallMs: START_WALL_MS },
    ]);
    const sameId = { ...breakGlass({ grantId: 'urgent', callIds: ['call-2'] }), callId: 'call-2' };
    await assertRefused(vault, scene.open(vault, sameId), /used for other terms/);
  });

  it('co-signs the head, and records that a second node had done so', async () => {
    const request = await scene.request(vault);
    const { head } = request.audit.signedHead;
    const signedHead = { ...request.audit.signedHead, cosignatures: [signHead(issue('admin.b'), head)] };
    await vault.panel('openAccess', { ...request, audit: { ...request.audit, signedHead } });
    const event = vault.journalEvents().at(-1);
    assert.equal(event?.type === 'accessOpened' && event.cosignedBy, ['admin.b']);
    const cosignatures = (await vault.panel('status')).auditHeads.map(({ signature }) => signature);
    assert.equal(findHeadSigners(issue('admin.a').ca, { ...signedHead, cosignatures }).cosigners, [
      'vault.v',
    ]);
  });

  it('asks for a new proof when another access came first', async () => {
    const [first, second] = [await scene.request(vault), await scene.request(vault)];
    await vault.panel('openAccess', first);
    await assertFails(vault.panel('openAccess', second), 'VAULT_AUDIT_STALE');
  });

  it('releases no key while the journal cannot be written', async () => {
    const accessId = await scene.open(vault);
    await release(accessId);
    const path = `${vault.folder}/journal.jsonl`;
    renameSync(path, `${path}.away`);
    await assertFails(scene.open(vault), 'VAULT_JOURNAL_FAILED');
    await assertFails(release(accessId), 'VAULT_JOURNAL_FAILED');
    assert.equal(await alarmCodesOf(vault), ['vaultJournalFailed']);
    renameSync(`${path}.away`, path);
    await vault.maintain();
    assert.equal(await alarmCodesOf(vault), []);
    await release(accessId);
  });

  it('locates an edited journal line and stops releasing keys, but drops a torn last line', async () => {
    const path = `${vault.folder}/journal.jsonl`;
    const intact = readFileSync(path, 'utf8');
    const line = vault.journalEvents().findIndex(({ type }) => type === 'accessOpened') + 1;
    writeFileSync(path, intact.replace('"requesterId":"alice"', '"requesterId":"david"'));
    assert.match(
      (await vault.console('journal', { last: 0 })).problem!,
      new RegExp(`at line ${String(line)}$`),
    );
    await vault.restart();
    assert.ok((await alarmCodesOf(vault)).includes('vaultJournalFailed'));
    await assertFails(scene.open(vault), 'VAULT_SEALED');
    await vault.panel('certificates');

    writeFileSync(path, intact);
    appendFileSync(path, '{"seq":');
    await vault.restart();
    await scene.assertPlays(vault, part, part.keyPackets[0]!);
    assert.is((await vault.console('journal', { last: 0 })).problem, null);
  });

  it('refuses a rewritten audit log, and raises an alarm for it and for a replaced one', async () => {
    const rewritten = new TestAuditLog('a-1', issue('admin.a'));
    await assertRefused(vault, scene.open(vault, { log: rewritten }), /does not extend/);
    assert.equal(await alarmCodesOf(vault), ['vaultAuditMismatch']);
    await scene.open(vault, { log: new TestAuditLog('b-1', issue('admin.b')) });
    assert.equal(await alarmCodesOf(vault), ['vaultAuditMismatch']);
    await scene.open(vault, { log: new TestAuditLog('b-2', issue('admin.b')) });
    assert.equal(await alarmCodesOf(vault), ['vaultAuditMismatch', 'vaultAuditMismatch']);
  });

  it('ends an access after 30 minutes', async () => {
    const accessId = await scene.open(vault);
    await clock.advance(30 * 60_000);
    await assertFails(release(accessId), 'VAULT_ACCESS_UNKNOWN');
  });

  it('turns away a panel that causes too many refusals, but no other panel', async () => {
    const attacker = vault.clientAs('admin.c');
    const guess = () => attacker('signExport', { accessId: 'guess', digest: 'AA' });
    for (let count = 0; count < 100; count += 1) await assertFails(guess(), 'VAULT_ACCESS_UNKNOWN');
    await assertFails(guess(), 'VAULT_RATE_LIMITED');
    await scene.open(vault);
    await clock.advance(1000);
    await assertFails(guess(), 'VAULT_ACCESS_UNKNOWN');
  });
});
