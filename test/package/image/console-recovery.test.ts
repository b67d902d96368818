/**
 * The console's recovery procedures, on containers from the image's root file system. A shell only sets the scene, does the
 * damage and checks the result. A container has no USB port, so files pass through /root. A second SoftHSM2 stands in for an HSM.
 */
import { generateKeyPairSync } from 'node:crypto';
import { chmod } from 'node:fs/promises';
import {
  ALONE,
  CUSTODIANS,
  FILE,
  INSERT,
  NAME,
  PASSPHRASE,
  use,
  YES,
  type Answer,
} from '#test/support/containers/console-steps.js';
import { ContainerSite, ROUTER_ADDRESS } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { ANSWERS, DR_NODE, Operator, SLOW } from '#test/support/containers/operator.js';
import { connectToNas, createNas } from '#test/support/containers/stand-in-nas.js';
import { addAgents, callReception, startCarrier } from '#test/support/containers/telephones.js';
import { Wizard } from '#test/support/containers/wizard.js';
import { assert, spec } from '#test/support/spec.js';
import { FakeFunAsr } from '#test/support/speech/fake-funasr.js';
import { createApprover } from '#test/support/vault/test-approver.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SHARE = { kind: 'nfs', share: `${ROUTER_ADDRESS}:/backup` };
const HSM_PIN = '648213';
const MAKE_HSM = `set -e; mkdir /srv/hsm /tmp/driver; cd /tmp/driver
  cp -L /usr/lib/softhsm/libsofthsm2.so libvendor.so; echo 'directories.tokendir = /srv/hsm' >vendor.conf
  SOFTHSM2_CONF=vendor.conf softhsm2-util --init-token --free --label 'ward hsm' --pin ${HSM_PIN} --so-pin 97531864
  chown -R wardline-vault: /srv/hsm; tar -czf ~root/vendor.tar.gz libvendor.so vendor.conf`;
const MAKE_DEB = `set -e; rm ~root/vendor.tar.gz; cd /tmp/driver; install -D libvendor.so deb/usr/lib/libvendor.so; mkdir deb/DEBIAN
  printf '%s\\n' 'Package: vendor' 'Version: 2' 'Architecture: amd64' 'Maintainer: Vendor' 'Description: driver' >deb/DEBIAN/control
  dpkg-deb --build deb ~root/vendor_2_amd64.deb`;
/**
 * Leaves no record of the store's members, so that the launcher cannot repair the snapshot by itself: a recovery empties the Raft log.
 */
const DAMAGE_SNAPSHOT = `set -e; systemctl stop wardline-rqlited; cd /var/lib/wardline/rqlite
  sed -E 's/-node-id=(.*) -raft-adv-addr=(.*)/[{"id":"\\1","address":"\\2"}]/' sole-member >raft/peers.json
  chown rqlite: raft/peers.json; systemctl start wardline-rqlited
  while [ -e raft/peers.json ]; do sleep 1; done; systemctl stop wardline-rqlited
  true >rsnapshots/$(basename rsnapshots/*.db .db)/meta.json; systemctl start wardline-rqlited
  until grep -q membersUnknown /run/wardline/rqlite/launched.snapshot; do sleep 1; done`;
const NEW_PIN: Answer = [/New PIN: (\S+)[^]*your notes: /, ''];
const FINGERPRINT = /(?:[\dA-F]{4}-){5}[\dA-F]{4}/;
const { serviceAddress, timeServer, administrator, keys } = ANSWERS;

spec('recovery at the console', { deadlineMs: 600_000 }, (it, before) => {
  const approver = createApprover('');
  let site: ContainerSite;
  let a: Container, d: Container;
  let operator: Operator;
  let recoveryCode: string, callId: string, backupId: string, joinKey: string;
  let audio: Buffer;

  async function rack(name: string, address = '10.77.0.1'): Promise<Container> {
    const machine = await site.addAppliance(name, address);
    await connectToNas(machine);
    return machine;
  }

  const logInAt = (address: string) =>
    waitFor('the operator has logged in', () => operator.logInAt(address), { ...SLOW, intervalMs: 30_000 });
  const findRecording = async () =>
    (await operator.call('POST /api/recordings/search', { limit: 1 }))[0]?.callId;
  const hasCalls = async () => (await a.run('wardline store query "SELECT 1 FROM calls"')) !== '';

  async function play(): Promise<Buffer> {
    const asked = { callId, reason: 'a test of the keys', breakGlass: true };
    const { requestId, grant } = await operator.call('POST /api/recording-requests', asked);
    const decision = { decision: 'approve', approval: approver.sign(grant) };
    const sign = () => operator.call('POST /api/recording-requests/:requestId/decision', decision, requestId);
    await waitFor('the panel accepts the pinned key', sign, SLOW);
    const open = () => operator.call('POST /api/recordings/:callId/playbacks', { action: 'play' }, callId);
    const { playbackId } = await waitFor('the recording opens', open, SLOW);
    return operator.download(`/api/playbacks/${playbackId}/audio`, '--range', '0-');
  }

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await ContainerSite.start();
    t.defer(() => site.stop());
    await chmod(await createNas(site), 0o777);
    site.publish(t, 2049);
    const farm = await startCarrier(site);
    t.defer(() => farm.stop());
    a = await rack('a');
    operator = await Operator.initialise(site, a, { ...ANSWERS, siteId: 'renji' });
    [recoveryCode = ''] =
      /[\dA-F-]{49}/.exec(await use(t, a, 'Key vault > Show the recovery code', ...CUSTODIANS)) ?? [];
    await operator.call('PUT /api/backup-target', SHARE);
    await addAgents(farm, operator, 1);
    await callReception(farm);
    callId = await waitFor('the call has a recording', findRecording, SLOW);
    await operator.addAuditor(a);
    await operator.call('POST /api/approval-keys', {
      kind: 'browserKey',
      key: approver.credential.publicKey,
      label: 'desk',
    });
    const findKey = async () => FINGERPRINT.exec(await a.run('wardline vault approvers list'))?.[0];
    const fingerprint = await waitFor('the vault has the key', findKey, SLOW);
    await use(t, a, "Key vault > Pin an approver's key", ...CUSTODIANS, [/in the panel: /, fingerprint]);
    audio = await play();
    await a.run('wardline backup create');
    [backupId = ''] = /\d{8}-\d{6}-a/.exec(await a.run('wardline backup list')) ?? [];
    await use(t, a, 'Key vault > Save the recovery kit', INSERT, PASSPHRASE, PASSPHRASE);
  });

  it("repairs a sole voter's snapshot, and refuses to give up its only store", async (t) => {
    const repair = "Recovery > Store > Repair a sole voter's snapshot";
    assert.match(await use(t, a, repair), 'needs no repair');
    assert.match(
      await use(t, a, 'Recovery > Store > Copy it from the other nodes', NAME),
      'Nothing was changed',
    );
    await waitFor('the store is back', hasCalls, SLOW);
    await a.run(DAMAGE_SNAPSHOT);
    assert.match(await use(t, a, repair, NAME), 'The store works');
    assert.ok(await hasCalls());
  });

  it('rebuilds the site on a new machine, and the old recording plays', async (t) => {
    const isCopied = async () =>
      (await operator.call('GET /api/backup-target')).status?.kinds.every(({ pending }) => pending === 0);
    await waitFor('the target has the backup', () => a.run(`find /mnt/nas | grep ${backupId}`), SLOW);
    await waitFor('the target lacks nothing', isCopied, SLOW);
    const kit = await a.run('cat ~root/wardline-kit-*.asc');
    await a.powerOff();
    // Recordings return only while a fifth of the disk is free.
    await site.addEmptyDisk('a2');
    a = await rack('a2');
    await a.run('cat >~root/kit.asc', kit);
    const prepare = 'Recovery > Prepare a rebuild';
    assert.match(
      await use(t, a, prepare, ...FILE, [/the passphrase: /, 'a wrong one']),
      'passphrase is wrong',
    );
    assert.match(await use(t, a, prepare, ...FILE, PASSPHRASE, YES), 'Prepared');

    const wizard = await Wizard.open(t, site, a);
    await wizard.submit({ code: wizard.code });
    await wizard.press('Create a new site');
    await wizard.submit({ serviceAddress, timeServer, phoneNetworks: '10.77.0.0/24' });
    await wizard.submit({ mainNumber: '010-65129000', emergencyNumber: '010-65120120' });
    await wizard.submit({
      name: 'installer',
      password: administrator.password,
      passwordAgain: administrator.password,
    });
    await wizard.shows('Leave this page empty');
    await wizard.press('Next');
    await wizard.press('Install');
    await wizard.shows('Write these down');
    await wizard.finish();

    const installer = await Operator.logIn(site, '', { ...administrator, name: 'installer' });
    await installer.call('PUT /api/backup-target', SHARE);
    assert.match(
      await use(t, a, 'Recovery > Rebuild the site', ...FILE, [/the latest: /, ''], ...ALONE, PASSPHRASE),
      'Rebuild: passed',
    );
    assert.match(
      await use(
        t,
        a,
        'Key vault > Restore the keys',
        ...CUSTODIANS,
        [/recovery code: /, recoveryCode],
        [/the PIN: /, keys.pin],
      ),
      'The vault is unlocked',
    );
    operator = await logInAt('10.77.0.1');
    const hasReturned = async () => {
      const { history } = await operator.call('GET /api/backup-target');
      return typeof history?.endedWallMs === 'number' || notYet(history);
    };
    await waitFor('the recordings have returned', hasReturned, SLOW);
    assert.ok((await play()).equals(audio));
  });

  it('empties the store, restores a backup and deletes the old store', async (t) => {
    assert.match(await use(t, a, 'Recovery > Store > Empty the store', NAME), 'The store works');
    await waitFor('the store has empty tables', async () => !(await hasCalls()), SLOW);
    assert.match(
      await use(
        t,
        a,
        'Recovery > Restore a backup',
        YES,
        ...FILE,
        [/for a file: /, backupId],
        ...ALONE,
        PASSPHRASE,
      ),
      ': passed',
    );
    assert.ok(await hasCalls());
    await use(t, a, 'Recovery > Store > Delete old stores', NAME);
    assert.not.match(await a.run('ls /var/lib/wardline'), 'rqlite-before');
  });

  it("does the custodians' other tasks", async (t) => {
    const more = (title: string, ...answers: Answer[]) =>
      use(t, a, `Key vault > More > ${title}`, ...answers);
    const [fingerprint = ''] = FINGERPRINT.exec(await a.run('wardline vault approvers list')) ?? [];
    await more('Rotate the keys', YES);
    await more('Break-glass limit', ...CUSTODIANS, [/one person: /, '5']);
    assert.match(await more("Revoke an approver's key", [/for good: /, fingerprint]), 'revoked');
    await more('Save the certificates', INSERT);
    assert.match(await a.run('cat ~root/wardline-vault-certificates-*'), /PGP PUBLIC KEY/);
    const pins: Answer[] = [[/present PIN: /, keys.pin], NEW_PIN];
    assert.match(await use(t, a, 'Key vault > Change the PIN', ...CUSTODIANS, ...pins), 'PIN is changed');
    await more('Lock', YES);
    assert.match(await more('Verify the journal'), /rotationRequested[^]*breakGlassLimitSet[^]*sealed/);
  });

  it('resets an account and replaces the join key', async (t) => {
    const menu = 'Accounts and join key';
    const reset = await use(t, a, `${menu} > Reset an account`, [/Username: /, 'zhao.lei']);
    const enrolment = {
      name: 'zhao.lei',
      code: /code (\S+)/.exec(reset)?.[1],
      password: 'another password 5',
    };
    await new Operator(site, '', 'reset').call('POST /api/session/enrolment', enrolment);
    // The DR node joins with it below.
    [, joinKey = ''] = /Join key: (\S+)/.exec(await use(t, a, `${menu} > New join key`, YES)) ?? [];
    assert.ok(joinKey);
  });

  it('maintains the machine', async (t) => {
    const maintain = (title: string, ...answers: Answer[]) => use(t, a, `Maintenance > ${title}`, ...answers);
    const keep = (years: string): Answer[] => [
      [/to finish: /, 'records.keepYears'],
      [/New value: /, years],
      [/to finish: /, ''],
    ];
    assert.match(await maintain('Site settings', ...keep('1')), 'records.keepYears');
    assert.match(await maintain('Site settings', ...keep('15'), NAME), 'Applied');
    assert.match(await maintain('Log level', [/Number: /, '3'], YES), 'Applied');
    assert.match(await a.run('cd /etc/wardline; cat site.json node.json'), /"keepYears": 15[^]*"warn"/);
    assert.match(await maintain('Restart a service', [/Service: /, 'host'], YES), 'Restarted');
    assert.match(await maintain('Apply the configuration again', YES), 'Applied');
    await maintain('Logs', [/Service: /, 'console'], [/console menu: Logs[^]*0 to stop: /, '0']);
    assert.match(await maintain('Free disk space', YES), 'Avail');
    const { port } = new URL(await new FakeFunAsr().start(t, 0));
    const url = site.publish(t, Number(port)).replace('http', 'ws');
    assert.match(await maintain('Speech server', [/"none": /, url]), 'Speech recognition is working');
    assert.match(await maintain('Speech server', [/"none": /, 'none']), 'uses no FunASR');

    assert.match(await maintain('Will it come back by itself[?]'), 'The certificates are valid');

    await maintain('Save the CA certificate', INSERT);
    assert.match(await maintain('Release keys', ...FILE), 'no Ed25519 public key');
    const key = generateKeyPairSync('ed25519').publicKey.export({ format: 'pem', type: 'spki' });
    await a.run('rm ~root/wardline-ca-*.pem && cat >~root/vendor.pem', key);
    await maintain('Release keys', ...FILE, NAME);
    assert.is(await a.run('cat /etc/wardline/release-keys.pem'), key);
  });

  it('moves a vault to a hardware token once that has passed its test, and back', async (t) => {
    const token = (title: string, ...answers: Answer[]) =>
      use(t, a, `Key vault > Token > ${title}`, ...answers);
    const right = {
      module: '/opt/pkcs11/vendor/libvendor.so',
      label: 'ward hsm',
      folder: '/srv/hsm',
      pin: HSM_PIN,
    };
    const connect = ({ module, label, folder, pin }: typeof right, ...answers: Answer[]) =>
      token(
        'Connect a hardware token',
        [/module: /, module],
        [/the token: /, label],
        [/if any: /, 'SOFTHSM2_CONF=/opt/pkcs11/vendor/vendor.conf'],
        [/if any: /, folder],
        [/if any: /, ''],
        [/tried once\): /, pin],
        ...answers,
      );
    const readPid = (name: string) => a.run(`systemctl show -p MainPID wardline-${name}`);
    const [vault, calls] = [await readPid('vault'), await readPid('calls')];
    await a.run(MAKE_HSM);
    assert.match(await token('Install a driver', ...FILE, YES), right.module);
    // Without its folder, the sandbox keeps the driver from working.
    for (const wrong of [{ module: '/missing.so' }, { label: 'other' }, { folder: '' }, { pin: '000000' }])
      assert.match(await connect({ ...right, ...wrong }), 'failed the test');
    assert.is(await readPid('vault'), vault);

    assert.match(
      await connect(right, [/it is lost\): /, ''], NAME, ...CUSTODIANS),
      'uses the token "ward hsm"',
    );
    // An update of the driver keeps the keys.
    await a.run(MAKE_DEB);
    const updated = { ...right, module: '/usr/lib/libvendor.so' };
    assert.match(await token('Install a driver', ...FILE, YES), updated.module);
    assert.match(await connect(updated, YES), 'uses the token');
    await use(t, a, 'Key vault > Store the PIN', YES, [/the PIN: /, HSM_PIN]);
    assert.match(
      await a.run('systemctl restart wardline-vault; wardline vault status --json'),
      /"unsealed"[^]*"ward hsm"/,
    );
    assert.match(await token('Delete replaced tokens'), 'may still need');

    await use(t, a, 'Key vault > More > Lock', YES);
    await token('New software token', NAME, ...CUSTODIANS, NEW_PIN);
    assert.match(await a.run('wardline vault status --json'), /"unsealed"[^]*"label": "wardline"/);
    assert.is(await readPid('calls'), calls);
  });

  it('lets one person promote the DR site once the primary site is down, and fail back', async (t) => {
    d = await rack('d', '10.78.0.1');
    operator = await logInAt('10.77.0.1');
    const { invitationId, token } = await operator.call('POST /api/membership/invitations', DR_NODE);
    await operator.admit(invitationId, operator.startJoin(d, token, joinKey));
    assert.match(await use(t, d, 'Recovery > Store > Copy it from the other nodes', NAME), 'is copying');
    await waitFor(
      'the DR node has the store again',
      () => d.run('wardline store query --level none "SELECT 1 FROM calls" | grep .'),
      SLOW,
    );
    operator = await logInAt('10.78.0.1');
    const read = () => operator.call('GET /api/promotion');
    assert.match(await use(t, d, 'Recovery > Promote the DR site', ...ALONE), 'still responds');
    assert.is.not((await read()).phase, 'serving');

    await a.powerOff();
    await waitFor(
      'the DR node has lost the primary site',
      async () => (await read()).action === 'promote',
      SLOW,
    );
    await use(t, d, 'Recovery > Promote the DR site', ...ALONE);
    assert.is((await read()).phase, 'serving');
    await a.powerOn();
    const failBack = async () => (await use(t, d, 'Recovery > Fail back', ...ALONE)).includes(': passed');
    await waitFor('the primary site has rejoined and taken over', failBack, {
      deadlineMs: 300_000,
      intervalMs: 20_000,
    });
  });

  it('promotes the DR site over a running primary site', async (t) => {
    await use(t, d, 'Recovery > Promote over a running site', ...ALONE);
    assert.is((await operator.call('GET /api/promotion')).phase, 'serving');
  });
});
