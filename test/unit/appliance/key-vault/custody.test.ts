import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import pkcs11 from 'pkcs11js';
import { prepareSoftHsm, softHsmConfigFile } from '#appliance/key-vault/token/soft-hsm.js';
import { testToken } from '#appliance/key-vault/token/test-token.js';
import { Token } from '#appliance/key-vault/token/token.js';
import { utcDayOf } from '#cluster/base/calendar.js';
import { generateVaultPin } from '#cluster/base/vault-pin.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { startTestVault } from '#test/support/vault/test-vault.js';
import { alarmCodesOf, assertFails, DAY_MS, VaultScene } from '#test/support/vault/vault-scene.js';

const custodians = ['Li', 'Wang'];
const WEAK = '12345678';

/** A vault that has stored a PIN which a person has chosen. */
async function openWeakVault(t: TestContext) {
  const scene = new VaultScene();
  const vault = await scene.startVault(t, { isAutoInit: false });
  const configure = (): void => {
    process.env['SOFTHSM2_CONF'] = softHsmConfigFile(vault.folder);
  };
  prepareSoftHsm(vault.folder);
  const token = new Token({ module: vault.module, label: 'wardline', configure });
  token.createIfMissing(WEAK);
  token.disconnect();
  await vault.console('init', { custodians, pin: WEAK, isReplacingLostToken: false });
  writeFileSync(`${vault.folder}/pin`, WEAK);
  await vault.restart();
  return { scene, vault };
}

spec('the test of a token', { deadlineMs: 60_000 }, (it) => {
  it("refuses a wrong module, label or PIN, finds the vault's keys, and leaves none of its own", async (t) => {
    const { vault } = await openWeakVault(t);
    const { primaryKeyLabels } = await vault.console('status');
    await vault.console('seal');
    const test = (change: object, pin = WEAK): readonly string[] => {
      const token = new Token({
        module: vault.module,
        label: 'wardline',
        configure: () => undefined,
        ...change,
      });
      process.env['SOFTHSM2_CONF'] = softHsmConfigFile(vault.folder);
      try {
        return testToken(token, pin);
      } finally {
        token.disconnect();
      }
    };
    assert.throws(() => test({ module: '/missing.so' }), /cannot load/);
    assert.throws(() => test({ label: 'other' }), /no token has the label/);
    assert.throws(() => test({}, 'a wrong PIN'), /CKR_PIN_INCORRECT/);
    const labels = test({});
    assert.is(labels.filter((label) => primaryKeyLabels.includes(label)).length, 5);
    assert.not(labels.some((label) => label.includes('trial')));
  });
});

spec("a software token's PIN", { deadlineMs: 60_000 }, (it) => {
  it('must be a generated one', async (t) => {
    const vault = await new VaultScene().startVault(t, { isAutoInit: false });
    const init = (pin: string) => vault.console('init', { custodians, pin, isReplacingLostToken: false });
    for (const pin of [
      WEAK,
      'Hospital@2027-Hospital@2027-Hospital',
      '19800312138001380001975110865129',
      '7c1e94ab'.repeat(4),
      '0123456789abcdeffedcba9876543210',
    ])
      await assertRejects(init(pin), /"pin": expected a generated PIN/);
    assert.ok((await vault.console('status')).needsNewPin);
    await init(generateVaultPin());
    const { state, hasWeakPin, needsNewPin } = await vault.console('status');
    assert.equal([state, hasWeakPin, needsNewPin], ['unsealed', false, false]);
  });

  it('still works if it is weak, and is reported until it is changed, also in the backup', async (t) => {
    const { scene, vault } = await openWeakVault(t);
    const part = await scene.record([vault]);
    await scene.assertPlays(vault, part, part.keyPackets[0]!);
    assert.is((await vault.panel('status')).hasWeakPin, true);
    const { code } = await vault.console('recoveryCode', { custodians });
    const earlier = await vault.panel('exportKeys');

    const newPin = generateVaultPin();
    await assertFails(
      vault.console('changePin', { custodians, pin: WEAK, newPin: '87654321' }),
      'VAULT_BAD_REQUEST',
    );
    await assertFails(vault.console('changePin', { custodians, pin: 'wrong', newPin }), 'VAULT_WRONG_PIN');
    await vault.console('changePin', { custodians, pin: WEAK, newPin });
    await vault.restart();
    assert.is((await vault.panel('status')).hasWeakPin, false);
    await scene.assertPlays(vault, part, part.keyPackets[0]!);

    const bare = await startTestVault(t, { issue: scene.issue, clock: scene.clock, isAutoInit: false });
    await bare.panel('offerKeys', { exports: [earlier.sealed, (await vault.panel('exportKeys')).sealed] });
    await bare.console('restore', { custodians, code, isGivingUpKeys: false });
    await bare.console('unseal', { pin: newPin });
    await scene.assertPlays(bare, part, part.keyPackets[0]!);
  });

  it('changes for the security officer too, and is not stored unless it was', async (t) => {
    const { vault } = await openWeakVault(t);
    rmSync(`${vault.folder}/pin`);
    await vault.console('changePin', { custodians, pin: WEAK, newPin: generateVaultPin() });
    assert.throws(() => readFileSync(`${vault.folder}/pin`), /ENOENT/);
    await vault.console('seal');
    const library = new pkcs11.PKCS11();
    library.load(vault.module);
    library.C_Initialize();
    t.defer(() => library.C_Finalize());
    const session = library.C_OpenSession(
      library.C_GetSlotList(true)[0]!,
      pkcs11.CKF_SERIAL_SESSION | pkcs11.CKF_RW_SESSION,
    );
    for (const user of [pkcs11.CKU_SO, pkcs11.CKU_USER])
      assert.throws(() => library.C_Login(session, user, WEAK), /CKR_PIN_INCORRECT/);
  });
});

spec("a separate vault host's clock", { deadlineMs: 60_000 }, (it) => {
  async function open(t: TestContext) {
    const scene = new VaultScene();
    const vault = await scene.startVault(t, { isSeparateHost: true });
    const part = await scene.record([vault]);
    const { fingerprint } = part.keyPackets[0]!;
    return {
      clock: scene.clock,
      vault,
      play: () => scene.assertPlays(vault, part, part.keyPackets[0]!),
      destroy: () => vault.panel('destroyKey', { fingerprint, recordings: { count: 1, sha256: '0' } }),
      hasAlarm: async () => (await alarmCodesOf(vault)).includes('vaultClockJumped'),
    };
  }

  it('ends no retention by jumping ahead, until the custodians confirm the date', async (t) => {
    const { clock, vault, destroy, hasAlarm } = await open(t);
    const date = utcDayOf(clock.wallMs());
    clock.jumpWall(3 * 365 * DAY_MS);
    await vault.restart();
    await assertRejects(destroy(), /clock is ahead/);
    await assertRejects(vault.console('confirmClock', { custodians, date }), /this host's date is/);
    await vault.console('confirmClock', { custodians, date: utcDayOf(clock.wallMs()) });
    await vault.restart();
    assert.not(await hasAlarm());
    await destroy();
  });

  it('adds up small steps, and still plays after a long outage', async (t) => {
    const { clock, vault, play, hasAlarm } = await open(t);
    for (const isExpected of [false, true]) {
      clock.jumpWall(4 * DAY_MS);
      await vault.restart();
      assert.is(await hasAlarm(), isExpected);
    }
    await play();
  });

  it('counts the time that passes, and revives no grant by going back', async (t) => {
    const { clock, vault, play, hasAlarm } = await open(t);
    await clock.advance(40 * DAY_MS);
    await vault.maintain();
    await vault.restart();
    assert.not(await hasAlarm());
    clock.jumpWall(-40 * DAY_MS);
    await assertRejects(play(), /clock is behind/);
  });
});
