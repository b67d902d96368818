/** The expiry job against real vaults, archives and rqlite, with failures at each of its steps. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { planEndMerge } from '#cluster/dr/held-work.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { CERTIFICATE_FILES } from '#web-admin/features/recording/retention/model/retention-rules.js';
import {
  CustodySite,
  PASS,
  unreachable,
  type RecordedPart,
  type User,
} from '#test/support/recording/custody-site.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { createSeals, sealPlainRows } from '#test/support/store/test-seals.js';
import { DAY_MS } from '#test/support/vault/vault-scene.js';
import { createHardwareToken, HARDWARE_PIN } from '#test/support/vault/hardware-token.js';
import { notYet, waitFor } from '#test/support/wait.js';

/** Longer than the emergency period of 2 years plus the rest of the key's quarter. */
const EXPIRY_DAYS = 2 * 365 + 100;
const CASE = { reason: 'lawsuit', caseNumber: 'C-7' };

function hold(officer: User, { callId }: RecordedPart) {
  return officer.ask('POST /api/retention/holds', { body: { callId, ...CASE } });
}

async function release(site: CustodySite, holdId: string): Promise<void> {
  const [officer, approver] = [
    await site.logIn('complianceOfficer'),
    await site.logIn('securityAdministrator'),
  ];
  const { approvalId } = await officer.ask('POST /api/approvals', {
    body: { kind: 'releaseHold', subject: holdId, reason: 'case closed', hours: 1 },
  });
  const decision = { params: { approvalId }, body: { decision: 'approve' } } as const;
  await assertRejects(
    officer.ask('POST /api/approvals/:approvalId/decision', decision),
    /PANEL_APPROVAL_REFUSED/,
  );
  await approver.ask('POST /api/approvals/:approvalId/decision', decision);
}

async function assertDestroyed(site: CustodySite, part: RecordedPart): Promise<void> {
  assert.equal([await site.holdersOf(part), await site.decryptersOf(part)], [[], []]);
}

async function assertUntouched(site: CustodySite, part: RecordedPart): Promise<void> {
  assert.equal(
    [await site.holdersOf(part), await site.decryptersOf(part)],
    [
      ['a', 'b', 'd'],
      ['v', 'w'],
    ],
  );
}

spec('the expiry job', { deadlineMs: 240_000 }, (it) => {
  it('destroys expired recordings, keeps held and raised ones, and certifies it', async (t) => {
    const site = await CustodySite.open(t);
    const [expired, held, raised, mixed] = [
      await site.record('emergency'),
      await site.record('emergency'),
      await site.record('emergency'),
      await site.record('emergency'),
    ];
    const longerPart = await site.record('outpatient', { callId: mixed.callId });
    await site.passDays(2);
    const inRange = await site.record('emergency');
    let officer = await site.logIn('complianceOfficer');
    const { holdId } = await hold(officer, held);
    const nowWallMs = site.scene.clock.wallMs();
    await officer.ask('POST /api/retention/holds', {
      body: { fromWallMs: nowWallMs - DAY_MS, toWallMs: nowWallMs + 1, ...CASE },
    });
    const params = { callId: raised.callId };
    const raise = (retentionClass: 'inpatient' | 'outpatient') =>
      officer.ask('POST /api/retention/calls/:callId/class', {
        params,
        body: { retentionClass, reason: 'admitted' },
      });
    await raise('inpatient');
    await assertRejects(raise('outpatient'), /RETENTION_NOT_LONGER/);
    const { keptUntilWallMs } = await officer.ask('GET /api/retention/calls/:callId', { params });
    assert.is(new Date(keptUntilWallMs!).toISOString().slice(0, 10), '2050-02-01');

    await site.runTask('expiry');
    await assertUntouched(site, expired);
    await site.passDays(EXPIRY_DAYS);
    assert.equal(await site.alarms(), ['retentionOverdue']);
    await site.runTask('expiry');
    assert.equal(await site.alarms(), []);
    await assertDestroyed(site, expired);
    for (const part of [held, raised, mixed, longerPart, inRange]) await site.assertPlays(part);

    officer = await site.logIn('complianceOfficer');
    await assertRejects(hold(officer, expired), /RETENTION_EXPIRED/);
    const { destructions } = await officer.ask('GET /api/retention/expiry');
    assert.equal(
      destructions.map(({ vaultId, period, calls }) => `${vaultId} ${period} ${String(calls)}`).toSorted(),
      ['v 2020Q1 1', 'w 2020Q1 1'],
    );
    const folder = makeFolder(t);
    const files: Record<string, string> = {};
    for (const file of CERTIFICATE_FILES) {
      const input = { params: { fingerprint: destructions[0]!.fingerprint, file } };
      files[file] = await officer.ask('GET /api/retention/certificates/:fingerprint/:file', input);
      writeFileSync(`${folder}/${file}`, files[file]);
    }
    const gpg = (...args: string[]) =>
      execFileSync('gpg', ['--homedir', folder, '--batch', '--no-autostart', ...args], {
        cwd: folder,
        stdio: 'pipe',
      });
    gpg('--import', 'vault.asc');
    gpg('--verify', 'statement.json.asc', 'statement.json');
    assert.is(files['calls.txt'], `${expired.callId}\n`);
    assert.ok(
      files['statement.json']!.includes(createHash('sha256').update(files['calls.txt']!).digest('hex')),
    );

    await release(site, holdId);
    await site.runTask('expiry');
    await assertDestroyed(site, held);
    const { lateErasures } = await officer.ask('GET /api/retention/expiry');
    assert.equal(
      lateErasures.map(({ callId }) => callId),
      [held.callId],
    );

    // The range hold outlasts a second key, and the outpatient call reaches the end of its own period.
    await site.passDays(14 * 365);
    await site.runTask('expiry');
    for (const part of [mixed, longerPart]) await assertDestroyed(site, part);
    for (const part of [raised, inRange]) await site.assertPlays(part);
  });

  it('expires archived recordings, and keeps those that are held or raised', async (t) => {
    const site = await CustodySite.open(t);
    const [expired, held, raised] = [
      await site.record('emergency'),
      await site.record('emergency'),
      await site.record('emergency'),
    ];
    const countParts = async () =>
      (await site.store.query(['SELECT 1 FROM recording_parts'], 'weak', 10_000)).length;
    await site.archiveRecords();
    assert.is(await countParts(), 0);
    let officer = await site.logIn('complianceOfficer');
    await hold(officer, held);
    await officer.ask('POST /api/retention/calls/:callId/class', {
      params: { callId: raised.callId },
      body: { retentionClass: 'outpatient', reason: 'follow-up' },
    });
    await site.passDays(EXPIRY_DAYS);
    await site.runTask('expiry');
    await site.archiveRecords();
    await assertDestroyed(site, expired);
    for (const part of [held, raised]) await site.assertPlays(part);
    assert.is(await countParts(), 1, 'only the overdue call stays in the store');

    officer = await site.logIn('complianceOfficer');
    await assertRejects(hold(officer, expired), /RETENTION_EXPIRED/);
    const found = await officer.ask('POST /api/recordings/search', { body: { limit: 10 } });
    assert.equal(found.map(({ callId }) => callId).toSorted(), [held.callId, raised.callId]);
    const { destructions } = await officer.ask('GET /api/retention/expiry');
    const params = { fingerprint: destructions[0]!.fingerprint, file: 'calls.txt' };
    assert.is(
      await officer.ask('GET /api/retention/certificates/:fingerprint/:file', { params }),
      `${expired.callId}\n`,
    );

    // The archive must know the key to which the raised call was rewrapped.
    await site.passDays(14 * 365);
    await site.runTask('expiry');
    await assertDestroyed(site, raised);
    await site.assertPlays(held);
  });

  it('destroys nothing while a node, a vault or the leader is unreachable, or a rewrap fails', async (t) => {
    const site = await CustodySite.open(t);
    const [expired, held] = [await site.record('emergency'), await site.record('emergency')];
    await hold(await site.logIn('complianceOfficer'), held);
    await site.passDays(EXPIRY_DAYS);
    const faults = [
      ['d', 'status', /recorder of node d/],
      ['w', 'status', /vault w/],
      ['store', 'strong', /cannot reach store/],
      ['store', 'execute', /cannot reach store/],
      ['w', 'rewrap', /cannot reach w/],
      ['b', 'putKeyPacket', /cannot reach b/],
    ] as const;
    // The nodes do not replicate, so each has only the packets that the job gave it.
    for (const node of site.archives.nodes) node.isCutOff = true;
    for (const [failing, failingMethod, cause] of faults) {
      site.intercept = (target, method, send) =>
        target === failing && method === failingMethod ? Promise.reject(unreachable(target)) : send();
      await assertRejects(site.runTask('expiry'), cause);
      assert.match((await site.alarms()).join(), cause);
      await assertUntouched(site, expired);
    }
    site.intercept = (target, method, send) =>
      target === 'd' && method === 'putKeyPacket' ? Promise.resolve({ done: true }) : send();
    await assertRejects(site.runTask('expiry'), /on node d, call .* is still encrypted/);
    await assertUntouched(site, expired);

    site.intercept = PASS;
    await site.runTask('expiry');
    assert.equal(await site.alarms(), []);
    await assertDestroyed(site, expired);
    await site.assertPlays(held);
  });

  it('finishes after a crash that follows any of its writes', async (t) => {
    const site = await CustodySite.open(t);
    const [expired, held] = [await site.record('emergency'), await site.record('emergency')];
    await hold(await site.logIn('complianceOfficer'), held);
    await site.passDays(EXPIRY_DAYS);
    const writes = ['execute', 'rewrap', 'putKeyPacket', 'destroyKey', 'erase'];
    // Each run dies after the first write that no earlier run has died after.
    const crashedAt = new Set<string>();
    for (let isDone = false; !isDone;) {
      const counts = new Map<string, number>();
      site.intercept = async (target, method, send) => {
        const result = await send();
        const count = (counts.get(`${target} ${method}`) ?? 0) + 1;
        counts.set(`${target} ${method}`, count);
        const step = `${target} ${method} ${String(count)}`;
        if (!writes.includes(method) || crashedAt.has(step)) return result;
        crashedAt.add(step);
        throw new Error('crash');
      };
      isDone = await site.runTask('expiry').then(
        () => true,
        (error: unknown) => {
          assert.is((error as Error).message, 'crash');
          return false;
        },
      );
    }
    for (const method of writes) assert.match([...crashedAt].join(), method);
    await assertDestroyed(site, expired);
    await site.assertPlays(held);
    const { destructions } = await (await site.logIn('auditor')).ask('GET /api/retention/expiry');
    assert.equal(
      destructions.map(({ calls }) => calls),
      [1, 1],
    );
  });

  it('honours a hold that arrives during the rewrap, and refuses one that arrives after the plan', async (t) => {
    const site = await CustodySite.open(t);
    const [held, early, late] = [
      await site.record('emergency'),
      await site.record('emergency'),
      await site.record('emergency'),
    ];
    await hold(await site.logIn('complianceOfficer'), held);
    await site.passDays(EXPIRY_DAYS);
    const officer = await site.logIn('complianceOfficer');
    const range = { body: { fromWallMs: 0, toWallMs: site.scene.clock.wallMs(), ...CASE } };
    const seen = new Set<string>();
    site.intercept = async (_target, method, send) => {
      const isFirst = !seen.has(method);
      seen.add(method);
      if (isFirst && method === 'rewrap') await hold(officer, early);
      if (isFirst && method === 'destroyKey') {
        await assertRejects(hold(officer, late), /RETENTION_EXPIRED/);
        await assertRejects(officer.ask('POST /api/retention/holds', range), /RETENTION_RANGE_EXPIRING/);
      }
      return send();
    };
    await site.runTask('expiry');
    await site.assertPlays(early);
    await assertDestroyed(site, late);
    await officer.ask('POST /api/retention/holds', range);
  });

  it('keeps a held recording whose hold a store writer deletes, or that it lists for erasure', async (t) => {
    const site = await CustodySite.open(t);
    const held = await site.record('emergency');
    const officer = await site.logIn('complianceOfficer');
    await officer.ask('POST /api/retention/holds', {
      body: { callId: held.callId, reason: 'lawsuit', caseNumber: 'A-1' },
    });
    await site.store.execute(
      [["INSERT INTO expired_recordings VALUES (?, 1, 2, 'holdReleased', 3, NULL)", held.callId]],
      10_000,
    );
    await assertRejects(site.runTask('expiry'), /is on legal hold/);
    await site.store.execute([['DELETE FROM expired_recordings'], ['DELETE FROM legal_holds']], 10_000);
    await site.passDays(EXPIRY_DAYS);
    await assertRejects(site.runTask('expiry'), /differ from the sealed ones/);
    await assertUntouched(site, held);
  });

  it('waits after a promotion until each old node has merged its holds or is declared lost', async (t) => {
    const site = await CustodySite.open(t);
    const [expired, held] = [await site.record('emergency'), await site.record('emergency')];
    const outdated = await openRqlitedStore(t);
    await applyMigrations(outdated, { nowWallMs: 0, deadlineMs: 10_000 });
    await outdated.execute(
      [["INSERT INTO legal_holds VALUES ('h', ?, NULL, NULL, '', '', '', 1, NULL)", held.callId]],
      10_000,
    );
    await sealPlainRows(createSeals(outdated));
    await site.store.execute(
      [["INSERT INTO site_merges VALUES (1, 'a', 0, 'pending', 0, 0), (1, 'b', 0, 'pending', 0, 0)"]],
      10_000,
    );
    await site.passDays(EXPIRY_DAYS);
    await assertRejects(site.runTask('expiry'), /until node a has merged/);
    await salvageRecords({ outdated, current: site.store }, 0);
    site.panel.answers.set('drStatus', { own: { epoch: 1 } });
    await site.runTask('seals');
    await site.store.execute([planEndMerge('a', 'merged')], 10_000);
    const [operator, officer] = [await site.logIn('operations'), await site.logIn('complianceOfficer')];
    const { approvalId } = await operator.ask('POST /api/approvals', {
      body: { kind: 'declareLost', subject: 'b', reason: 'fire', hours: 1 },
    });
    await assertRejects(site.runTask('expiry'), /until node b has merged/);
    await assertUntouched(site, expired);
    await officer.ask('POST /api/approvals/:approvalId/decision', {
      params: { approvalId },
      body: { decision: 'approve' },
    });
    await site.runTask('expiry');
    await assertDestroyed(site, expired);
    await site.assertPlays(held);
  });

  it('cancels a planned destruction when the period has been lengthened', async (t) => {
    const site = await CustodySite.open(t);
    const part = await site.record('emergency');
    await site.passDays(EXPIRY_DAYS);
    site.intercept = (target, method, send) =>
      method === 'destroyKey' ? Promise.reject(unreachable(target)) : send();
    await assertRejects(site.runTask('expiry'), /cannot reach/);
    site.intercept = PASS;
    const officer = await site.logIn('complianceOfficer');
    await officer.ask('POST /api/retention/periods', {
      body: { emergency: 5, outpatient: 15, inpatient: 30, reason: 'new rule' },
    });
    await site.runTask('expiry');
    await assertUntouched(site, part);
    await hold(officer, part);
  });
});

spec('the key packet job', { deadlineMs: 120_000 }, (it) => {
  it('restores access for a vault whose token was replaced', async (t) => {
    const site = await CustodySite.open(t);
    const part = await site.record('inpatient');
    const vault = site.vault('v');
    const pin = readFileSync(`${vault.folder}/pin`, 'utf8').trim();
    rmSync(`${vault.folder}/tokens`, { recursive: true });
    await vault.restart();
    await vault.console('init', { custodians: ['Li', 'Wang'], pin, isReplacingLostToken: true });
    assert.equal(await site.decryptersOf(part), ['w']);
    await site.runTask('key-packets');
    await waitFor('every node has the new packet', () => site.assertPlays(part).then(() => true, notYet), {
      deadlineMs: 30_000,
      intervalMs: 500,
    });
  });

  it("re-encrypts a vault's own recordings after its move to a hardware token, and then lets the former token go", async (t) => {
    const site = await CustodySite.open(t);
    const vault = site.vault('v');
    const archived = await site.record('inpatient', { vaults: [vault] });
    await site.archiveRecords();
    await site.passDays(200);
    const recent = await site.record('emergency', { vaults: [vault] });
    const formerPin = readFileSync(`${vault.folder}/pin`, 'utf8');
    await site.passDays(1);
    await vault.restart(createHardwareToken(t).options);
    await vault.console('moveKeys', { custodians: ['Li', 'Wang'], pin: HARDWARE_PIN, formerPin });
    const runJob = async (...unreachable: readonly string[]) => {
      await site.cutOff('w', ...unreachable);
      await site.runTask('key-packets');
      return (await vault.panel('status')).replacedTokens;
    };
    await site.passDays(1);
    assert.equal([await runJob(), await runJob()], ['needed', 'needed'], 'the archive has the former packet');
    await site.archiveRecords();
    assert.is(await runJob('d'), 'needed', 'a node may have the former packet');
    await waitFor('the nodes have caught up', async () => (await runJob()) === 'unused');
    await vault.console('deleteReplacedTokens', { custodians: ['Li', 'Wang'] });
    site.vaults.pop();
    for (const part of [archived, recent]) {
      assert.equal(await site.decryptersOf(part), []);
      await site.assertPlays(part);
    }
  });

  it('adds the packet for a vault that the recorder did not know', async (t) => {
    const site = await CustodySite.open(t);
    const part = await site.record('outpatient', { vaults: [site.vault('v')] });
    await site.record('outpatient');
    const auditor = await site.logIn('auditor');
    const backlog = async () => (await auditor.ask('GET /api/vaults/backlog')).map(({ parts }) => parts);
    assert.equal(await backlog(), [0, 1]);
    site.intercept = (target, method, send) =>
      method === 'rewrap' ? Promise.reject(unreachable(target)) : send();
    await site.runTask('key-packets');
    assert.match((await site.alarms()).join(), `keyPacketsMissing call ${part.callId}`);
    site.intercept = PASS;
    await site.runTask('key-packets');
    assert.equal(await site.alarms(), []);
    for (const { ask } of site.archives.nodes)
      await waitFor(
        'the packet is replicated',
        async () => (await ask('parts', { callId: part.callId })).parts[0]?.keyPackets.length === 2,
      );
    assert.equal(await backlog(), [0, 0]);
    await site.assertPlays(part);
  });

  it('adds the packet for a recording whose index has been archived', async (t) => {
    const site = await CustodySite.open(t);
    const part = await site.record('outpatient', { vaults: [site.vault('v')] });
    await site.archiveRecords();
    assert.equal(await site.store.query(['SELECT 1 FROM recording_parts'], 'weak', 10_000), []);
    await site.runTask('key-packets');
    await waitFor('every node has the new packet', () => site.assertPlays(part).then(() => true, notYet), {
      deadlineMs: 30_000,
      intervalMs: 500,
    });
    await site.archiveRecords();
    const backlog = await (await site.logIn('auditor')).ask('GET /api/vaults/backlog');
    assert.equal(
      backlog.map(({ parts }) => parts),
      [0, 0],
    );
  });
});
