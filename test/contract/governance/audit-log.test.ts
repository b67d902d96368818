/** The audit log against an attacker with write access to the store or to a node's disk, online and offline. */
import { spawnSync } from 'node:child_process';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { signHeadWithSm2 } from '#cluster/audit/sm2-signature.js';
import { fingerprintOf, verifyExport } from '#cluster/audit/verify-export.js';
import { findHeadSigners, signHead, verifyAuditProof } from '#cluster/audit/verify-proof.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { AuditSite, describeProblem, exampleEntry, issue } from '#test/support/audit/audit-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';
import { createNextCa } from '#firmware-config/secrets/cluster-ca.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';

const CALLS = ['c0', 'c1', 'c2', 'c3', 'c4', 'c5'];
const EDIT = "UPDATE audit_entries SET entry = replace(entry, 'wang', 'li') WHERE idx = 2";
const shift = (from: number, by: number): readonly string[] => [
  `UPDATE audit_entries SET idx = idx + 100 WHERE idx >= ${String(from)}`,
  `UPDATE audit_entries SET idx = idx - 100 + ${String(by)} WHERE idx >= 100`,
];

/** The statements of each attack, and what verification must report. */
const ATTACKS: readonly (readonly [expected: string, ...statements: readonly string[]])[] = [
  ['edited 2', EDIT],
  ['edited 2', EDIT, 'DELETE FROM audit_heads'],
  ['deleted 3', 'DELETE FROM audit_entries WHERE idx = 3'],
  ['deleted 3', 'DELETE FROM audit_entries WHERE idx = 3', ...shift(4, -1), 'DELETE FROM audit_heads'],
  [
    'inserted 1',
    ...shift(1, 1),
    "INSERT INTO audit_entries SELECT log_id, 1, replace(entry, 'c0', 'x'), seal FROM audit_entries WHERE idx = 0",
  ],
  ['inserted 6', 'INSERT INTO audit_entries SELECT log_id, 6, entry, seal FROM audit_entries WHERE idx = 5'],
  [
    'reordered 1',
    'UPDATE audit_entries SET idx = 105 - idx WHERE idx IN (1, 4)',
    'UPDATE audit_entries SET idx = idx - 100 WHERE idx >= 100',
  ],
  ['truncated 4', 'DELETE FROM audit_entries WHERE idx >= 4', 'DELETE FROM audit_heads'],
  ['truncated 0', 'DELETE FROM audit_entries', 'DELETE FROM audit_heads'],
];

let store: StorePort;
const run = (...statements: readonly string[]): Promise<void> =>
  store.execute(
    statements.map((sql) => [sql]),
    5000,
  );

async function openSite(t: TestContext): Promise<{ readonly site: AuditSite; readonly logId: string }> {
  await run('DELETE FROM audit_entries', 'DELETE FROM audit_heads', 'DELETE FROM audit_inbox');
  const site = new AuditSite(t, store);
  await site.start('b');
  const logId = (await site.start('a')).getLogId();
  await site.append(...CALLS);
  return { site, logId };
}

async function exportTo(site: AuditSite, name: string, node = 'b'): Promise<string> {
  const path = join(site.folder, name);
  await writeFile(path, await site.node(node).openExport());
  return path;
}

async function verifyOffline(path: string, logId: string, earlierPath?: string): Promise<string> {
  const { logs } = await verifyExport(path, { earlierPath });
  return describeProblem(logs.find((log) => log.logId === logId)?.problem);
}

function wardline(...args: readonly string[]): { readonly status: number | null; readonly text: string } {
  const command = [join(projectRoot, 'dist/ops/cli/main.js'), 'audit', 'verify', ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  return { status, text: stdout + stderr };
}

spec('the audit log', { deadlineMs: 30_000 }, (it, before) => {
  before(async (t) => {
    store = (await startRqlited(t)).client;
    await applyMigrations(store, { nowWallMs: 0, deadlineMs: 5000 });
  });

  it('imports the entries of other programs exactly once', async (t) => {
    await store.execute([auditStatement(exampleEntry('takeover'))], 5000);
    const site = new AuditSite(t, store);
    const [a] = [await site.start('a'), await site.start('b')];
    const isEmpty = async () => (await store.query(['SELECT * FROM audit_inbox'], 'weak', 5000)).length === 0;
    await waitFor('the inbox is empty', isEmpty);
    const found = await a.search({ limit: 10 });
    assert.equal(
      found.map(({ subject, isSigned, detail }) => [subject, isSigned, detail['importedFrom']]),
      [['takeover', true, 'store']],
    );
  });

  it('verifies SM2 signatures beside older heads, and rejects a false one or an uncertified key', async (t) => {
    const { site, logId } = await openSite(t);
    site.isSm = true;
    await site.append('c6');
    assert.is(await site.verify('b', logId), 'intact');
    assert.is(site.node('b').verification.report?.logs.find((log) => log.logId === logId)?.sm2?.size, 7);
    const { signedHead } = await site.node('a').appendProven(exampleEntry('c7'), 0);
    const { head, signature } = signedHead;
    const forged = signHeadWithSm2(issue('admin.b'), head);
    const isAccepted = (sm2: typeof forged): boolean =>
      findHeadSigners(issue('admin.a').ca, { ...signedHead, signature: { ...signature, sm2 } })
        .ownerCertificate !== undefined;
    assert.equal([signature.sm2!, { ...signature.sm2!, value: forged.value }, forged].map(isAccepted), [
      true,
      false,
      false,
    ]);
  });

  it('locates each kind of tampering in the store, online and in an export, and can be restored', async (t) => {
    const { site, logId } = await openSite(t);
    for (const [expected, ...statements] of ATTACKS) {
      assert.is(await site.verify('b', logId), 'intact', `before ${expected}`);
      assert.equal(site.node('b').alarms(), []);
      await run(...statements);
      const [online, path] = await Promise.all([site.verify('b', logId), exportTo(site, 'export')]);
      assert.equal([online, await verifyOffline(path, logId)], [expected, expected]);
      assert.is(site.node('b').alarms()[0]?.code, 'auditDamaged');
      await site.node('b').repair(logId);
    }
  });

  it('marks edited and uncovered rows in search results, and pages through equal times', async (t) => {
    const { site } = await openSite(t);
    const b = site.node('b');
    await run(EDIT);
    const first = await b.search({ limit: 4 });
    const all = [...first, ...(await b.search({ limit: 4, before: first[3]! }))];
    assert.equal(
      all.map(({ subject, isSigned }) => (isSigned ? subject : 'untrusted')),
      ['c5', 'c4', 'c3', 'untrusted', 'c1', 'c0'],
    );
    assert.is(
      (await b.search({ limit: 9, actor: 'li', action: 'recordingAccessed', subject: 'c2' })).length,
      1,
    );
    await run('DELETE FROM audit_heads');
    assert.not((await b.search({ limit: 9 })).some(({ isSigned }) => isSigned));
  });

  it('proves "never accessed" only from complete logs, and remembers an access that is deleted later', async (t) => {
    const { site } = await openSite(t);
    const lookUp = async (node: string, callId: string) => {
      const { accesses, report } = await site.node(node).findAccesses(callId);
      return [accesses.length, report?.isComplete];
    };
    assert.equal(await lookUp('b', 'c6'), [0, true]);
    await site.append('c6');
    assert.equal(await lookUp('b', 'c6'), [1, true]);
    await run('DELETE FROM audit_entries WHERE idx = 3');
    assert.equal(await lookUp('b', 'c3'), [1, true]);
    assert.equal(await lookUp('a', 'c3'), [0, false]);
  });

  it('gives proofs without the store or a co-signer, and is then reported as behind', async (t) => {
    const { site, logId } = await openSite(t);
    const vault = issue('vault.v');
    const first = await site.node('a').appendProven(exampleEntry('lone \ud800 surrogate'), 0);
    const { head } = first.signedHead;
    assert.equal(verifyAuditProof(first, { ca: vault.ca, findLastHead: () => undefined }), {
      isValid: true,
      head,
      cosigners: ['admin.b'],
    });
    await site.append('c7');
    site.isStoreDown = true;
    await site.stop('b');
    const second = await site.node('a').appendProven(exampleEntry('c8'), head.size);
    const options = { ca: vault.ca, findLastHead: () => head };
    assert.equal(verifyAuditProof(second, options), {
      isValid: true,
      head: second.signedHead.head,
      cosigners: [],
    });
    assert.not(verifyAuditProof({ ...second, entry: exampleEntry('c9') }, options).isValid);
    assert.is(await site.verify('a', logId), 'behind 8');
    assert.equal(site.node('a').alarms(), []);
  });

  it('detects and locates a fork made by restoring a disk', async (t) => {
    const { site, logId } = await openSite(t);
    const [disk, backup] = [join(site.folder, 'a'), join(site.folder, 'backup')];
    await site.stop('a');
    await cp(disk, backup, { recursive: true });
    await site.start('a');
    await site.append('c6', 'c7');
    const earlier = await exportTo(site, 'earlier');
    await site.stop('a');
    await rm(disk, { recursive: true });
    await cp(backup, disk, { recursive: true });
    await run('DELETE FROM audit_entries WHERE idx >= 6', 'DELETE FROM audit_heads');
    // Without its co-signer, the node builds a second history that is consistent in itself.
    await site.stop('b');
    await site.start('a');
    await site.append('x6', 'x7', 'x8');
    const later = await exportTo(site, 'later', 'a');
    assert.is(await verifyOffline(later, logId), 'intact');
    assert.is(await verifyOffline(later, logId, earlier), 'forked 6');

    await site.start('b');
    await assertRejects(site.node('a').appendProven(exampleEntry('x9'), 0), (error: unknown) =>
      isOperatingError(error, 'AUDIT_ROLLED_BACK'),
    );
    for (const node of ['a', 'b']) assert.is(site.node(node).alarms()[0]?.code, 'auditForked', node);
    assert.is(await site.verify('b', logId), 'forked 6');
    await assertRejects(site.node('b').repair(logId), (error: unknown) =>
      isOperatingError(error, 'AUDIT_NOT_REPAIRABLE'),
    );
  });

  it('keeps the log of a replaced disk verifiable, and notices its deletion by the head in a vault', async (t) => {
    const { site, logId } = await openSite(t);
    await site.node('b').verify();
    const head = { ...site.node('b').verification.report!.logs[0]!.verifiedHead!, wallMs: 0 };
    site.vaultHeads = [{ head, signature: signHead(issue('vault.v'), head) }];
    for (const node of ['a', 'b']) await site.stop(node);
    for (const node of ['a', 'b']) await rm(join(site.folder, node), { recursive: true });
    assert.is.not((await site.start('a')).getLogId(), logId);
    assert.is(await site.verify('a', logId), 'intact');
    await run('DELETE FROM audit_entries', 'DELETE FROM audit_heads');
    assert.is(await site.verify('a', logId), 'truncated 0');
    site.node('a').append({
      ...exampleEntry(logId, 'auditProblemAcknowledged'),
      detail: { problem: 'truncated', index: '0' },
    });
    await site.node('a').verify();
    assert.equal(site.node('a').alarms(), []);
  });

  it('stays verifiable after a rotation of the CA, whose old key can no longer sign an export', async (t) => {
    const { site, logId } = await openSite(t);
    const earlierPath = await exportTo(site, 'earlier');
    const oldCa = issue('admin.a').ca;
    const next = createNextCa('test', { certificate: oldCa, key: '' });
    site.issue = createTestCa(next);
    for (const id of ['a', 'b']) await site.stop(id);
    for (const id of ['b', 'a']) await site.start(id);
    await site.append('later');
    assert.is(await site.verify('b', logId), 'intact');
    const caFingerprint = fingerprintOf(next.certificate, '');
    assert.ok((await verifyExport(await exportTo(site, 'later'), { caFingerprint, earlierPath })).isValid);

    const old = await readFile(earlierPath, 'utf8');
    for (const ca of [next.certificate, next.certificate + oldCa]) {
      await writeFile(earlierPath, old.replace(JSON.stringify(oldCa), JSON.stringify(ca)));
      const { caCheck, isValid } = await verifyExport(earlierPath, { caFingerprint });
      assert.equal([caCheck, isValid], ['matches', false]);
    }
  });

  it('is verified offline by the wardline command', async (t) => {
    const { site, logId } = await openSite(t);
    const [path, ca] = [await exportTo(site, 'export'), join(site.folder, 'ca.pem')];
    await writeFile(ca, issue('admin.a').ca);
    const good = wardline(path, '--ca', ca, '--subject', 'c9');
    assert.is(good.status, 0, good.text);
    assert.match(good.text, /intact, 6 entries.*co-signed by admin\.b.*c9 was never accessed.*VERIFIED/s);
    assert.is((await verifyExport(path, { subject: 'c1' })).accesses?.[0]?.isSigned, true);
    assert.not((await verifyExport(path, { caFingerprint: '0'.repeat(64) })).isValid);

    const lines = (await readFile(path, 'utf8')).trimEnd().split('\n');
    await writeFile(path, lines.toSpliced(2, 1).join('\n'));
    const bad = wardline(path, '--subject', 'c1');
    assert.is(bad.status, 1);
    assert.match(bad.text, /entry 1 was deleted.*cannot prove/s);
    await writeFile(path, lines.slice(0, -1).join('\n'));
    assert.is(await verifyOffline(path, logId), 'truncated 5');
    await writeFile(path, lines.join('\n').replace('"unreachable":[]', '"unreachable":["admin.x"]'));
    assert.not((await verifyExport(path)).isValid);
    for (const text of ['', 'hello', '{"format":"other"}', `${lines[0]!}\n{"logId":`]) {
      await writeFile(path, text);
      await assertRejects(verifyExport(path), (error: unknown) =>
        isOperatingError(error, 'AUDIT_BAD_EXPORT'),
      );
    }
  });
});
