import { KeySupply } from '#appliance/recorder/capture/key-supply.js';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { createSoftwareVault, type SoftwareVault } from '#test/support/pki/software-vault.js';
import { assert, spec } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';

const DAY_MS = 86_400_000;
const VALIDITY = { createdWallMs: new FakeClock().wallMs(), lifetimeMs: DAY_MS };

/** A clock that tells a test when both vault loops of a supply are asleep. */
class SupplyClock extends FakeClock {
  #onSleep: (() => void) | undefined;

  override sleep(delayMs: number): Promise<void> {
    const sleeping = super.sleep(delayMs);
    this.#onSleep?.();
    return sleeping;
  }

  async pass(durationMs: number): Promise<void> {
    await this.advance(durationMs);
    while (this.pendingTimers < 2) await new Promise<void>((resolve) => (this.#onSleep = resolve));
  }
}

async function openSupply(folder: string, vaults: ReadonlyMap<string, SoftwareVault>, partner?: KeySupply) {
  const clock = new SupplyClock();
  const supply = new KeySupply({
    vaultIds: ['v', 'd'],
    fetchCertificates: (vaultId) => {
      const text = vaults.get(vaultId)?.certificate;
      return text === undefined
        ? Promise.reject(new Error('connection refused'))
        : Promise.resolve({ emergency: text, outpatient: text, inpatient: text });
    },
    borrowCertificates: async (vaultId) => partner?.findCached(vaultId) ?? null,
    fetchSm2Key: () => Promise.reject(new Error('the international profile needs no SM2 key')),
    folder,
    clock,
    log: openLog({ name: 'recorder', level: 'silent' }),
  });
  await supply.start();
  await clock.pass(0);
  const fingerprints = async () =>
    (await supply.take('outpatient')).keyPackets.map(({ fingerprint }) => fingerprint).sort();
  return { clock, supply, fingerprints, codes: () => supply.alarms.map(({ code }) => code) };
}

function fingerprintsOf(vaults: ReadonlyMap<string, SoftwareVault>): string[] {
  return [...vaults.values()].map(({ recipient }) => recipient.subkey.getFingerprint()).sort();
}

spec('session key supply', (it) => {
  it("records on a new machine with its partner's certificates, until the vault has its own", async (t) => {
    const folder = await mkdtemp(`${tmpdir()}/wardline-keys-`);
    removeAtEnd(t, folder);
    const before = new Map([['v', await createSoftwareVault('v', VALIDITY)]]);
    const partner = await openSupply(`${folder}/b`, before);
    const vaults = new Map<string, SoftwareVault>();
    const { clock, fingerprints, codes } = await openSupply(`${folder}/a`, vaults, partner.supply);
    await clock.pass(20_000);
    assert.equal(codes(), ['recordingVaultMissing']);
    assert.equal(await fingerprints(), fingerprintsOf(before));

    vaults.set('v', await createSoftwareVault('v', VALIDITY));
    const own = fingerprintsOf(vaults);
    await clock.pass(30_000);
    vaults.clear();
    await clock.pass(30_000);
    assert.equal(await fingerprints(), own);
  });

  it('follows vaults that appear, rotate, disappear and expire', async (t) => {
    const folder = await mkdtemp(`${tmpdir()}/wardline-keys-`);
    removeAtEnd(t, folder);
    const vaults = new Map<string, SoftwareVault>();
    const { clock, supply, fingerprints, codes } = await openSupply(folder, vaults);
    await clock.pass(20_000);
    assert.equal(supply.alarms, [
      { code: 'recordingNoKey', detail: 'vault v: connection refused; vault d: connection refused' },
    ]);

    for (const [vaultId, alarms] of [
      ['v', ['recordingVaultMissing']],
      ['d', []],
      ['v', []],
    ] as const) {
      vaults.set(vaultId, await createSoftwareVault(vaultId, VALIDITY));
      await clock.pass(30_000);
      assert.equal(await fingerprints(), fingerprintsOf(vaults));
      assert.equal(codes(), alarms);
    }

    const good = fingerprintsOf(vaults);
    vaults.set('d', { ...(await createSoftwareVault('d')), certificate: 'not a certificate' });
    await clock.pass(30_000);
    assert.equal(await fingerprints(), good);

    const restarted = await openSupply(folder, new Map());
    restarted.clock.jumpWall(2 * DAY_MS);
    assert.equal(await restarted.fingerprints(), good);
    assert.equal(restarted.codes(), ['recordingKeyExpired']);
  });
});
