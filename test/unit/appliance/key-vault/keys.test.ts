import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import pkcs11 from 'pkcs11js';
import { decideAlarms } from '#appliance/key-vault/alarms.js';
import type { VaultOptions } from '#appliance/key-vault/vault.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { peerVaultOf, type TestVault } from '#test/support/vault/test-vault.js';
import {
  alarmCodesOf,
  assertFails,
  assertRefused,
  DAY_MS,
  MARKER,
  VaultScene,
  type TestPart,
} from '#test/support/vault/vault-scene.js';

const custodians = ['Li Wei', 'Zhang Min'];
const recordings = { count: 1, sha256: '0'.repeat(64) };

function pinOf({ folder }: TestVault): string {
  return readFileSync(`${folder}/pin`, 'utf8');
}

function peerOf(vault: TestVault, callerId: string): VaultOptions['peerVault'] {
  return peerVaultOf(vault.vaultId, () => vault.clientAs(`vault.${callerId}`));
}

async function stateOf(vault: TestVault): Promise<string> {
  return (await vault.panel('status')).state;
}

/** Returns the files that contain a secret as bytes, in hexadecimal or in base64. */
function findFilesWith(folder: string, secret: Buffer): readonly string[] {
  const forms = [secret, secret.toString('hex'), secret.toString('base64').slice(0, 20)];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => {
    const content = statSync(`${folder}/${name}`).isFile() ? readFileSync(`${folder}/${name}`) : Buffer.of();
    return forms.some((form) => content.includes(form));
  });
}

spec('the tokens of the site and the DR site', { deadlineMs: 30_000 }, (it, before) => {
  const scene = new VaultScene();
  let site: TestVault;
  let dr: TestVault;
  let part: TestPart;

  before(async (t) => {
    dr = await scene.startVault(t, {
      vaultId: 'c',
      peerVault: peerVaultOf('v', () => site.clientAs('vault.c')),
    });
    site = await scene.startVault(t, { peerVault: peerOf(dr, 'v') });
    part = await scene.record([site, dr]);
  });

  it('lets nobody read, export, copy or repurpose a private key, even with the PIN', async () => {
    await site.restart();
    const library = new pkcs11.PKCS11();
    library.load(site.module);
    const slot = library
      .C_GetSlotList(true)
      .find((one) => library.C_GetTokenInfo(one).label.startsWith('wardline'))!;
    // The session shares the vault's login.
    const session = library.C_OpenSession(slot, pkcs11.CKF_SERIAL_SESSION | pkcs11.CKF_RW_SESSION);
    library.C_FindObjectsInit(session, [{ type: pkcs11.CKA_CLASS, value: pkcs11.CKO_PRIVATE_KEY }]);
    const keys = library.C_FindObjects(session, 100);
    library.C_FindObjectsFinal(session);
    const wrappingKey = library.C_GenerateKey(session, { mechanism: pkcs11.CKM_AES_KEY_GEN }, [
      { type: pkcs11.CKA_VALUE_LEN, value: 32 },
      { type: pkcs11.CKA_WRAP, value: true },
    ]);
    const aesKeyWrap = { mechanism: 0x2109 };
    assert.is(keys.length, 9);
    for (const key of keys) {
      const flag = (type: number): number =>
        library.C_GetAttributeValue(session, key, [{ type }])[0]!.value[0]!;
      assert.equal(
        [pkcs11.CKA_LOCAL, pkcs11.CKA_NEVER_EXTRACTABLE, pkcs11.CKA_MODIFIABLE].map(flag),
        [1, 1, 0],
      );
      assert.is(flag(pkcs11.CKA_SIGN) + flag(pkcs11.CKA_DERIVE), 1);
      assert.throws(() => flag(pkcs11.CKA_VALUE), /CKR_ATTRIBUTE_SENSITIVE/);
      assert.throws(
        () => library.C_WrapKey(session, aesKeyWrap, wrappingKey, key, Buffer.alloc(512)),
        /UNEXTRACTABLE/,
      );
      assert.throws(
        () => library.C_CopyObject(session, key, [{ type: pkcs11.CKA_EXTRACTABLE, value: true }]),
        /CKR_/,
      );
      assert.throws(
        () => library.C_SetAttributeValue(session, key, [{ type: pkcs11.CKA_SIGN, value: true }]),
        /CKR_/,
      );
    }
    library.C_CloseSession(session);
  });

  it('writes neither a session key nor audio to its folder', async () => {
    await scene.assertPlays(site, part, part.keyPackets[0]!);
    assert.equal(findFilesWith(site.folder, part.sessionKey), []);
    assert.equal(findFilesWith(site.folder, Buffer.from(MARKER)), []);
    assert.equal(findFilesWith(site.folder, Buffer.from(pinOf(site))), ['pin']);
  });

  it('stays locked across a restart, and keeps serving its certificates', async () => {
    await site.console('seal');
    await site.restart();
    assert.equal(await alarmCodesOf(site), ['vaultSealed']);
    await assertFails(scene.open(site), 'VAULT_SEALED');
    const recorded = await scene.record([site]);
    await site.console('unseal', { pin: pinOf(site) });
    await scene.assertPlays(site, recorded, recorded.keyPackets[0]!);
  });

  it('tries a wrong PIN once, however often it restarts', async () => {
    const pin = pinOf(site);
    writeFileSync(`${site.folder}/pin`, 'a wrong PIN');
    await site.restart();
    await site.maintain();
    await site.restart();
    assert.is(site.journalEvents().filter(({ type }) => type === 'pinRejected').length, 1);
    assert.equal(await alarmCodesOf(site), ['vaultWrongPin']);
    await site.console('unseal', { pin });
    writeFileSync(`${site.folder}/pin`, `${pin}\n`);
    await site.restart();
    assert.is(await stateOf(site), 'unsealed');
    writeFileSync(`${site.folder}/pin`, pin);
  });

  it('reports a missing token, creates no new one, and recovers when it is back', async () => {
    const tokens = `${site.folder}/tokens`;
    renameSync(tokens, `${tokens}.away`);
    await site.maintain();
    assert.equal(await alarmCodesOf(site), ['vaultTokenMissing']);
    await site.restart();
    assert.equal([await stateOf(site), existsSync(tokens)], ['tokenMissing', false]);
    await assertFails(scene.open(site), 'VAULT_SEALED');
    renameSync(`${tokens}.away`, tokens);
    await site.maintain();
    await scene.assertPlays(site, part, part.keyPackets[0]!);
  });

  it('rebuilds the same keys from the token after the journal is lost', async () => {
    const fingerprintsOf = async (): Promise<unknown> => {
      const { vaultFingerprint, keys } = await site.console('status');
      return [vaultFingerprint, keys.map(({ fingerprint }) => fingerprint).sort()];
    };
    const earlier = await fingerprintsOf();
    rmSync(`${site.folder}/journal.jsonl`);
    await site.restart({ isAutoInit: false });
    assert.equal(await alarmCodesOf(site), ['vaultUninitialised']);
    await site.console('init', { custodians, pin: pinOf(site), isReplacingLostToken: false });
    assert.equal(await fingerprintsOf(), earlier);
    for (const { credential } of [scene.alice, scene.bob])
      await site.panel('enrolApprover', { credential, endorsements: [] });
    await scene.assertPlays(site, part, part.keyPackets[0]!);
  });

  it('refuses to replace a token that is not lost', async () => {
    const init = { custodians, pin: pinOf(site), isReplacingLostToken: true };
    await assertRejects(site.console('init', init), /already has its keys/);
    await site.console('seal');
    await assertRejects(site.console('init', init), /not lost/);
    await site.console('unseal', { pin: init.pin });
  });

  it('decrypts nothing without the token, while the DR token alone plays the recording', async () => {
    rmSync(`${site.folder}/tokens`, { recursive: true });
    await site.restart();
    const init = { custodians, pin: pinOf(site), isReplacingLostToken: false };
    await assertRejects(site.console('init', init), /--replace-lost-token/);
    await scene.assertPlays(dr, part, part.keyPackets[1]!);
    await site.console('init', { ...init, isReplacingLostToken: true });
    for (const keyPacket of part.keyPackets)
      await assertRefused(site, scene.assertPlays(site, part, keyPacket), /cannot be opened/);
  });

  it('rewraps to the replacement token once the custodians have pinned it', async () => {
    await dr.restart({ isAutoInit: false });
    const request = { keyPacket: part.keyPackets[1]!, toVaultId: 'v', retentionClass: 'emergency' } as const;
    await assertRefused(dr, dr.panel('rewrap', request), /not pinned/);
    await assertRefused(dr, dr.panel('rewrap', { ...request, toVaultId: 'x' }), /no vault x/);
    const fingerprintOf = async (vault: TestVault): Promise<string> =>
      (await vault.console('status')).vaultFingerprint!;
    await assertRejects(
      dr.console('pinPeer', { fingerprint: await fingerprintOf(dr), custodians }),
      /different/,
    );
    await dr.console('pinPeer', { fingerprint: await fingerprintOf(site), custodians });
    await scene.assertPlays(site, part, await dr.panel('rewrap', request));
  });

  it('refuses to rewrap to a vault whose keys differ from the pinned ones', async () => {
    rmSync(`${site.folder}/tokens`, { recursive: true });
    await site.restart();
    await site.console('init', { custodians, pin: pinOf(site), isReplacingLostToken: true });
    const request = { keyPacket: part.keyPackets[1]!, toVaultId: 'v', retentionClass: 'emergency' } as const;
    await assertRefused(dr, dr.panel('rewrap', request), /not pinned/);
  });
});

spec('the life of an encryption key', { deadlineMs: 30_000 }, (it, before) => {
  const scene = new VaultScene();
  let vault: TestVault;
  let part: TestPart;
  const setDate = (date: string): void => scene.clock.jumpWall(Date.parse(date) - scene.clock.wallMs());
  const currentKey = async () => {
    const [keyPacket] = (await scene.record([vault])).keyPackets;
    return (await vault.panel('status')).keys.find(
      ({ fingerprint }) => fingerprint === keyPacket!.fingerprint,
    )!;
  };

  before(async (t) => {
    vault = await scene.startVault(t);
    part = await scene.record([vault]);
  });

  it('is replaced on request, and still decrypts', async () => {
    await vault.panel('rotate');
    assert.is.not((await currentKey()).fingerprint, part.keyPackets[0]!.fingerprint);
    await scene.assertPlays(vault, part, part.keyPackets[0]!);
  });

  it('is replaced 14 days before the quarter, before any alarm', async () => {
    for (const [date, period] of [
      ['2020-03-17T23:59Z', '2020Q1'],
      ['2020-03-18', '2020Q2'],
    ] as const) {
      setDate(date);
      assert.equal(await alarmCodesOf(vault), []);
      await vault.maintain();
      assert.is((await currentKey()).period, period);
    }
  });

  it('raises alarms 30, 7 and 1 days before its expiry if a locked vault cannot rotate', async () => {
    await vault.console('seal');
    const expected = {
      '2020-06-21': /^$/,
      '2020-06-22': /^vaultKeyExpiring .* 30 days/,
      '2020-07-15': /^vaultKeyExpiring .* 7 days/,
      '2020-07-21': /^vaultKeyExpiring .* 1 day,/,
      '2020-07-22': /^vaultKeyExpired /,
    };
    for (const [date, text] of Object.entries(expected)) {
      setDate(date);
      await vault.maintain();
      const alarms = (await vault.panel('status')).alarms.filter(({ code }) => code !== 'vaultSealed');
      assert.match(alarms.map(({ code, detail }) => `${code} ${detail}`).join(), text);
    }
    await vault.console('unseal', { pin: pinOf(vault) });
    assert.equal(await alarmCodesOf(vault), []);
  });

  it('keeps rotating after the clock was briefly wrong', async () => {
    for (const date of ['2001-01-01', '2025-01-01', '2020-10-01']) {
      setDate(date);
      await vault.maintain();
    }
    assert.is((await currentKey()).period, '2020Q4');
    assert.not((await vault.panel('status')).keys.some(({ period }) => period === '2001Q1'));
  });

  it('never rewraps to a key that can be destroyed earlier', async () => {
    const [keyPacket] = (await scene.record([vault], 'call-1', 'inpatient')).keyPackets;
    const request = { keyPacket: keyPacket!, toVaultId: 'v', retentionClass: 'emergency' } as const;
    await assertRefused(vault, vault.panel('rewrap', request), /kept as long/);
  });

  it('opens nothing after its destruction, even from a backup, while a rewrapped part still opens', async () => {
    const keyPacket = part.keyPackets[0]!;
    const { fingerprint } = keyPacket;
    const raised = await vault.panel('rewrap', {
      keyPacket,
      toVaultId: 'v',
      retentionClass: 'inpatient',
      period: '2020Q1',
    });
    assert.is(
      (await vault.panel('status')).keys.find((key) => key.fingerprint === raised.fingerprint)?.period,
      '2020Q1',
    );
    setDate('2022-04-21T23:59Z');
    await assertRefused(
      vault,
      vault.panel('destroyKey', { fingerprint, recordings }),
      /kept until 2022-04-22/,
    );
    setDate('2022-04-22');
    await vault.maintain();
    const release = { accessId: await scene.open(vault), keyPacket, segments: part.segments };
    await vault.panel('releaseKeys', release);
    const tokens = `${vault.folder}/tokens`;
    const countFiles = (): number =>
      readdirSync(tokens, { recursive: true, encoding: 'utf8' }).filter((name) =>
        /-.*\/.*-.*\.object$/.test(name),
      ).length;
    const filesBefore = countFiles();
    cpSync(tokens, `${tokens}.backup`, { recursive: true });

    const certificate = await vault.panel('destroyKey', { fingerprint, recordings });
    assert.is(countFiles(), filesBefore - 2);
    await assertRefused(vault, vault.panel('releaseKeys', release), /cannot be opened/);
    await assertRefused(
      vault,
      vault.panel('rewrap', { keyPacket, toVaultId: 'v', retentionClass: 'inpatient' }),
      /cannot be opened/,
    );

    cpSync(`${tokens}.backup`, tokens, { recursive: true });
    await vault.restart();
    assert.is(countFiles(), filesBefore - 2);
    assert.equal(await vault.panel('destroyKey', { fingerprint, recordings }), certificate);
    await scene.assertPlays(vault, part, raised);
  });

  it('is reported and replaced if an older backup of the token lacks it', async () => {
    const tokens = `${vault.folder}/tokens`;
    await vault.panel('rotate');
    const lost = await currentKey();
    await vault.console('seal');
    rmSync(tokens, { recursive: true });
    renameSync(`${tokens}.backup`, tokens);
    await vault.console('unseal', { pin: pinOf(vault) });
    assert.equal(await alarmCodesOf(vault), ['vaultKeyMissing']);
    assert.is.not((await currentKey()).fingerprint, lost.fingerprint);
  });
});

spec("the key vault's cluster certificate", (it) => {
  it('raises an alarm from 30 days before its expiry', () => {
    const codesAt = (daysLeft: number): readonly string[] =>
      decideAlarms({
        nowWallMs: 0,
        state: 'unsealed',
        explanation: '',
        keys: [],
        missingKeys: [],
        journalProblem: null,
        certificateExpiresWallMs: daysLeft * DAY_MS,
        mismatchedLogIds: [],
        recoveries: [],
      }).map(({ code }) => code);
    assert.equal([31, 30, -1].map(codesAt), [[], ['vaultCertificateExpiring'], ['vaultCertificateExpiring']]);
  });
});
