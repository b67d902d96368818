/** Attacks the settings and the backup keys with the recorder's store login, which comes without the data key. */
import { writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { createBackupKey } from '#cluster/openpgp/backup.js';
import { findSettings, ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { reencryptSealed } from '#cluster/store/seals/seal-upkeep.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { Keyring } from '#ops/backup/keyring.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { SmsScene } from '#test/support/business/sms-scene.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import {
  DEADLINE_MS,
  emptyStore,
  NOW_WALL_MS,
  SealedSite,
  startSecuredStore,
} from '#test/support/store/sealed-site.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const HOST = '127.0.0.1';
const [FIRST, SECOND] = ['{"to":"first"}', '{"to":"second"}'];

let loginAs: (user: string) => StorePort;
let store: Store;

const attack = (...statements: readonly Statement[]): Promise<void> =>
  loginAs('recorder').execute(statements, DEADLINE_MS);
const startProcess = (): ProvenSettings => new ProvenSettings(store.configVersions, dataKey);
const keyringOf = (seals: Seals): Keyring => new Keyring({ host: { siteId: 'site' } as never, seals });

async function openSite(t: TestContext): Promise<SealedSite> {
  await emptyStore(store.port);
  dataKey.takeRefusals();
  return new SealedSite(t, store.port);
}

async function planBackupKey(encrypt = (json: string) => json): Promise<[keyId: string, Statement]> {
  const key = { ...(await createBackupKey('site')), isOwn: true, dataKey: '' };
  return [
    key.keyId,
    [
      'INSERT INTO backup_keys VALUES (?, ?, 1, ?, 1)',
      key.keyId,
      encrypt(JSON.stringify(key)),
      2 * NOW_WALL_MS,
    ],
  ];
}

spec('forged settings', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    loginAs = await startSecuredStore(t);
    store = new Store(loginAs('admin'), new RealClock());
  });

  it('sends no SMS to a centre that an UPDATE has named, raises the alarm and writes the settings back', async (t) => {
    const { check } = await (await openSite(t)).start('a');
    const [centre, rogue] = [new DemoSmsCentre(), new DemoSmsCentre()];
    for (const one of [centre, rogue]) t.defer(() => one.close());
    const gateway = {
      kind: 'smpp',
      host: HOST,
      port: await centre.listen(HOST, 0),
      ...DEMO_SMS_LOGIN,
    } as const;
    const scene = await SmsScene.open(t, loginAs('business'), gateway);
    assert.equal(await check(), []);
    const genuine = (await findSettings(store, dataKey, 'sms'))?.json;
    const forged = genuine!.replace(String(gateway.port), String(await rogue.listen(HOST, 0)));
    await attack([
      "UPDATE config_versions SET json = ?, sha256 = 'x' WHERE kind = 'sms' AND is_active",
      forged,
    ]);
    await scene.tick();
    await scene.queue(['13800138000'], '请按时复诊', 'reply');
    await scene.until({ delivered: 1 });
    assert.equal([centre.smsReceived().length, rogue.smsReceived().length], [1, 0]);
    assert.equal(await scene.a.panel('takeRefusals'), {
      refusals: [{ table: 'config_versions', id: 'sms' }],
    });
    assert.equal(await check(), ['config_versions sms forged']);
    assert.is((await findSettings(store, dataKey, 'sms'))?.json, genuine);
  });

  it('encrypts no backup to a key that an INSERT has planted, or to one from before a rotation', async (t) => {
    const { seals, check, monitor } = await (await openSite(t)).start('a');
    const keyring = keyringOf(seals);
    const former = await keyring.getOwn();
    const keyId = await keyring.rotate();
    const [planted, insert] = await planBackupKey();
    await attack(insert, ['UPDATE backup_keys SET created_wall_ms = 9e12 WHERE key_id = ?', former.keyId]);
    await reencryptSealed(seals);
    assert.is((await keyring.getOwn()).keyId, keyId);
    assert.equal(
      (await check()).toSorted(),
      [planted, former.keyId].map((id) => `backup_keys ["${id}"] forged`).toSorted(),
    );
    assert.is(monitor.alarms()[0]?.code, 'sealBroken');
  });

  it('undoes a copy from another kind, a replay and a deletion, which a running process never follows', async (t) => {
    const { check, monitor } = await (await openSite(t)).start('a');
    const attacks = {
      forged: [
        `UPDATE config_versions SET (json, proof) = (SELECT json, proof FROM config_versions WHERE kind = 'other')
          WHERE kind = ?`,
      ],
      older: [
        'UPDATE config_versions SET is_active = 0 WHERE kind = ?',
        'UPDATE config_versions SET is_active = 1 WHERE kind = ?1 AND version = (SELECT MAX(version) - 1 FROM config_versions WHERE kind = ?1)',
      ],
      missing: ['DELETE FROM config_versions WHERE kind = ?'],
    };
    await startProcess().change('other', () => FIRST, 'li');
    for (const kind of ['sms', 'chat'])
      for (const [problem, sqls] of Object.entries(attacks)) {
        const running = startProcess();
        for (const json of [FIRST, SECOND]) await running.change(kind, () => json, 'li');
        await running.findActive(kind);
        assert.equal(await check(), []);
        await attack(...sqls.map((sql): Statement => [sql, kind]));
        assert.is((await running.findActive(kind))?.json, SECOND, problem);
        assert.is(dataKey.takeRefusals().length, 1);
        assert.equal(await check(), [`config_versions ${kind} ${problem}`]);
        assert.is((await startProcess().findActive(kind))?.json, SECOND, problem);
        await monitor.clear();
      }
  });

  it('does not encrypt clear settings at the next change, and lets them be entered again after the repair', async (t) => {
    const { check, monitor } = await (await openSite(t)).start('a');
    await store.configVersions.addFirst('sms', FIRST, 'intruder');
    await assertRejects(
      startProcess().change('sms', (json) => json ?? SECOND, 'li'),
      /integrity/,
    );
    assert.equal(await check(), ['config_versions sms forged']);
    await monitor.clear();
    await startProcess().change('sms', (json) => json ?? SECOND, 'li');
    assert.equal([await check(), (await findSettings(store, dataKey, 'sms'))?.json], [[], SECOND]);
  });

  it('reports settings and backup keys without a proof, also if release 1.3.0 was still adopting such rows', async (t) => {
    const site = await openSite(t);
    const [keyId, insert] = await planBackupKey((json) => dataKey.encrypt('backup_keys.sealed', json));
    await attack(insert);
    await store.configVersions.change('sms', () => dataKey.encrypt('config_versions.json', FIRST), 'li');
    await site.start('a');
    await site.stop('a');
    const statePath = site.statePathOf('a');
    await writeFile(statePath, JSON.stringify({ phase: 'adopting', epoch: 0, findings: [] }));

    const { check } = await site.start('a');
    assert.equal(await check(), [`backup_keys ["${keyId}"] forged`, 'config_versions sms forged']);
    await assertRejects(findSettings(store, dataKey, 'sms'), /integrity/);
  });
});
