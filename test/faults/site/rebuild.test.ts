/** Erases every node of a lab site, and rebuilds it from its backup target, its recovery kit and its vaults' custodians. */
import { randomUUID } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import type { TicketView } from '#appliance/business/patients/tickets/schemas.js';
import { createClient, type Client } from '#cluster/base/contract.js';
import type { KeyVaultContract } from '#cluster/contracts/key-vault.js';
import type { SiteStatus } from '#ops/drill/contract.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { PEOPLE, wardline } from '#test/support/backup/backup-commands.js';
import { limitShare, mountShare } from '#test/support/backup/mount-share.js';
import { CallLab, CARRIER_HZ } from '#test/support/box/call-lab.js';
import { clock, isEverythingInSync, makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { mainToneOf, RecordingClient } from '#test/support/panel/recording-client.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { sendApproved, untilPassed } from '#test/support/site/operations.js';
import { EMERGENCY_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startTestVault } from '#test/support/vault/test-vault.js';
import { VaultScene } from '#test/support/vault/vault-scene.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { TargetView } from '#web-admin/features/site/backups/schemas.js';

const HOSTS = ['a', 'b', 'd', 'v'];
const CUSTODIANS = ['--custodian', 'Li Wei', '--custodian', 'Zhang Min'];
const PATIENCE = { deadlineMs: 90_000, intervalMs: 1000 };
const ATTACHMENT = '%PDF-1.4 the bill that was paid twice';

/** Runs a `wardline vault` command that reads a secret. */
async function typeAtVault(
  box: Box,
  node: string,
  secret: string,
  ...args: readonly string[]
): Promise<string> {
  const script = 'secret=$1; shift; printf "%s\\n" "$secret" | "$@" 2>&1';
  const command = ['sh', '-c', script, 'sh', secret, ...(await box.wardlineCommand(node)), 'vault', ...args];
  return run(diesWithParent(command), { clock, deadlineMs: 60_000 });
}

/** Calls the DR site's vault with the certificate of its panel. */
function drVaultOf(box: Box): Client<KeyVaultContract> {
  return createClient(async (method, params) => {
    const tls = ['--cert', '/etc/wardline/pki/admin.pem', '--key', '/etc/wardline/pki/admin-key.pem'];
    const url = `https://10.78.0.1:${String(box.site.ports.vault)}/${method}`;
    const curl = await box.commandOn('d', ['curl', '-sSk', ...tls, '--json', JSON.stringify(params), url]);
    const reply = JSON.parse(await run(diesWithParent(curl), { clock })) as { result?: unknown };
    assert.ok('result' in reply, JSON.stringify(reply));
    return reply.result;
  });
}

/** Gives the DR site a vault whose ceremony was in 2020, so that it has a key whose retention has ended. */
async function ageDrVault(
  t: TestContext,
  box: Box,
): Promise<{ readonly pin: string; readonly code: string }> {
  const options = {
    issue: createTestCa(),
    clock: new VaultScene().clock,
    siteId: box.site.siteId,
    vaultId: 'd',
  };
  const old = await startTestVault(t, options);
  const [pin = '', code = ''] = await Promise.all(
    ['pin', 'recovery-code'].map((name) => readFile(`${old.folder}/${name}`, 'utf8')),
  );
  await drVaultOf(box)('offerKeys', { exports: [(await old.panel('exportKeys')).sealed] });
  await typeAtVault(box, 'd', code, 'restore', '--give-up-keys', ...CUSTODIANS);
  await typeAtVault(box, 'd', pin, 'unlock');
  return { pin, code };
}

spec('a site whose nodes have all been erased', { deadlineMs: 900_000 }, (it) => {
  it('is rebuilt: a recording plays, an attachment opens, and a destroyed key stays destroyed', async (t) => {
    const [share, folder] = [mountShare(t), makeFolder(t)];
    const passphrase = ['--passphrase-file', `${folder}/passphrase`];
    await writeFile(`${folder}/passphrase`, 'correct horse battery staple');
    const { box } = makeTestBox({ isAllDay: true, hasDemoLogin: true, site: RELAXED_TIMERS });
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), PATIENCE);
    const lab = await CallLab.open(box);
    t.defer(() => lab.close());
    await lab.openCarrier();
    const site = new StorySite(box, lab);
    const placeCall = async (extension: string, number: string) => {
      const phone = await site.logInAgent(extension);
      const call = await site.answer(phone, await site.dial(EMERGENCY_NUMBER, number));
      await lab.waitForTwoWayAudio(call.caller, call.agent);
      await lab.untilConversations();
      await lab.trunk.command({ do: 'hangUp', call: call.callerLeg });
      await lab.reset([phone]);
      return phone;
    };

    const custody = new Map([['d', await ageDrVault(t, box)]]);
    const { code } = JSON.parse(
      await wardline(box, 'v', 'vault', 'recovery-code', '--json', ...CUSTODIANS),
    ) as { code: string };
    custody.set('v', {
      code,
      pin: await readFile(`${await box.rootOf('v')}/var/lib/wardline/vault/pin`, 'utf8'),
    });
    const listener = await RecordingClient.open(box, site.addressOf('b'));
    let operator = await site.panel('operations');
    const manager = await site.panel('dutyManager');
    const untilTarget = (what: string, fits: (view: TargetView) => boolean): Promise<TargetView> =>
      waitFor(
        what,
        () =>
          operator
            .get<TargetView>('backup-target')
            .then((view) => (fits(view) ? view : notYet(view)), notYet),
        PATIENCE,
      );
    const draft = {
      requestKey: randomUUID(),
      type: 'complaint',
      department: 'complaints',
      subject: '重复收费',
    };
    const supervisor = await site.panel('supervisor');
    const ticket = `tickets/${(await supervisor.post<{ ticketId: string }>('tickets', draft)).ticketId}`;
    await supervisor.post(`${ticket}/attachments`, { name: 'bill.pdf', base64: btoa(ATTACHMENT) });

    await sendApproved(manager, 'backupTarget', () => operator.put('backup-target', share));
    await untilTarget(
      'the keys are copied',
      ({ status }) => status?.kinds.find(({ kind }) => kind === 'keys')?.pending === 0,
    );

    limitShare(share, 0);
    const { fingerprint } = (await drVaultOf(box)('status')).keys.find(
      (key) => key.destroyableWallMs < clock.wallMs(),
    )!;
    await drVaultOf(box)('destroyKey', { fingerprint, recordings: { count: 0, sha256: '0' } });
    const phone = await placeCall('8001', '13800138001');
    const callId = await listener.untilReplicated('13800138001');
    await operator.post('backups');
    await untilPassed(operator, 'backup');
    const hasAlarm = async (): Promise<unknown> => {
      const { alarms } = JSON.parse(await wardline(box, 'b', 'status', '--json')) as SiteStatus;
      return alarms.some((one) => one.code === 'backupTargetFull') || notYet(alarms);
    };
    await waitFor('the full target raises its alarm', hasAlarm, { ...PATIENCE, intervalMs: 3000 });
    limitShare(share, 2 ** 30);
    await untilTarget(
      'the target lacks nothing',
      ({ status }) => status?.failure === null && status.kinds.every(({ pending }) => pending === 0),
    );
    await operator.post('backup-target/check');
    await untilPassed(operator, 'targetCheck');
    assert.match(await wardline(box, 'a', 'backup', 'save-kit', `${folder}/kit`, ...passphrase), /^Saved/);

    // The machines get their CA again, as from `wardline init --ca`.
    await Promise.all(HOSTS.map((id) => box.kill(id)));
    await Promise.all(HOSTS.map((id) => box.replaceDisk(id)));
    // A node cannot fail back while the others are still booting.
    await Promise.allSettled(HOSTS.map((id) => box.powerOn(id)));
    await waitFor(
      'the bare site is in sync',
      () => box.failBackAll().then(() => isEverythingInSync(box), notYet),
      PATIENCE,
    );
    const output = await wardline(
      box,
      'a',
      'rebuild',
      '--kit',
      `${folder}/kit`,
      '--target',
      share.folder,
      ...passphrase,
      ...PEOPLE,
    );
    assert.match(output, /Restore the keys at the console of: D, V[^]*Rebuild: passed/);
    await placeCall('8002', '13800138002');
    for (const [id, secrets] of custody) {
      // The lab holds a key ceremony on every new disk.
      await typeAtVault(box, id, secrets.code, 'restore', '--give-up-keys', ...CUSTODIANS);
      await typeAtVault(box, id, secrets.pin, 'unlock');
    }

    operator = await site.panel('operations');
    const { history } = await untilTarget(
      'the history has returned',
      (view) => typeof view.history?.endedWallMs === 'number',
    );
    assert.equal([history!.restored >= 2, history?.unreadable], [true, 0]);
    for (const role of ['complianceOfficer', 'dutyManager'] as const)
      await listener.call(role, 'session/demo', { role });
    const { caller, callee } = await waitFor(
      'the recording plays',
      () => listener.listen(callId).catch(notYet),
      { deadlineMs: 30_000, intervalMs: 3000 },
    );
    assert.equal([mainToneOf(caller), mainToneOf(callee)], [CARRIER_HZ, phone.hz]);
    const reader = await site.panel('supervisor', 'b');
    const [attachment] = (await reader.get<TicketView>(ticket)).attachments;
    assert.is((await reader.download(`${ticket}/attachments/${attachment!.sha256}`)).toString(), ATTACHMENT);
    const { keys } = await drVaultOf(box)('status');
    assert.type(keys.find((key) => key.fingerprint === fingerprint)?.destroyedWallMs, 'number');
    const isKept = (name: string): Promise<string> =>
      run(['grep', '-rlE', `"liveKeys":\\[[^]]*${name}`, share.folder], { clock }).catch(() => '');
    assert.is(await isKept(fingerprint), '');
    assert.is.not(await isKept(keys.at(-1)!.fingerprint), '');
  });
});
