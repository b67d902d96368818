/** Keeps the vaults' public keys, and session keys that are already encrypted to them. */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { replaceFile } from '#cluster/base/durable-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import type { CryptoProfile } from '#cluster/contracts/crypto-profiles.js';
import type { VaultCertificates } from '#cluster/contracts/key-vault.js';
import type { CaptureAlarmCode, RetentionClass, ServiceAlarm } from '#cluster/contracts/recorder.js';
import {
  createSessionKey,
  readRecipient,
  type Recipient,
  type SessionKey,
} from '#cluster/openpgp/segment.js';
import { checkSm2PublicKey } from '#cluster/sm/sm2.js';

const REFRESH_MS = 30_000;
/** Unchanged certificates are verified again only to notice their expiry. */
const VERIFY_INTERVAL_MS = 600_000;
const RETRY_MS = 1000;
/** A vault may start later than the recorder. */
const MISSING_ALARM_MS = 20_000;
const READY_KEYS_PER_CLASS = 4;
/** The name of a cache file. It is too long for a vault ID. */
const SM_STATE = 'sm-profile';

type Certificates = VaultCertificates['encryption'];

interface SmState {
  readonly profile: CryptoProfile;
  /** SM2 public keys, keyed by the fingerprint of their subkey. */
  readonly keys: Readonly<Record<string, string>>;
}

export interface KeySupplyOptions {
  readonly vaultIds: readonly string[];
  readonly fetchCertificates: (vaultId: string) => Promise<Certificates>;
  /**
   * Asks the partner's recorder for its `findCached`. A new machine can then record while its only vault waits for the
   * custodians. The partner gains nothing by lying, because it receives this node's audio anyway.
   */
  readonly borrowCertificates?: ((vaultId: string) => Promise<string | null>) | undefined;
  readonly fetchSm2Key: (vaultId: string, fingerprint: string) => Promise<string>;
  /** Where the certificates are cached, so that recording starts even if no vault answers. */
  readonly folder: string;
  readonly clock: Clock;
  readonly log: Log;
}

export class KeySupply {
  readonly #options: KeySupplyOptions;
  readonly #startedAtMs: number;
  readonly #recipients = new Map<string, ReadonlyMap<RetentionClass, Recipient>>();
  readonly #verified = new Map<string, { readonly text: string; readonly wallMs: number }>();
  readonly #cached = new Map<string, string>();
  /** Why the last fetch from each vault failed. */
  readonly #problems = new Map<string, string>();
  readonly #ready = new Map<RetentionClass, Promise<SessionKey>[]>();
  #sm: SmState = { profile: 'international', keys: {} };
  #queue: Promise<unknown> = Promise.resolve();
  #saving: Promise<void> = Promise.resolve();

  constructor(options: KeySupplyOptions) {
    this.#options = options;
    this.#startedAtMs = options.clock.monotonicMs();
  }

  /** Loads the cache, and then follows the vaults for the life of the process. */
  async start(): Promise<void> {
    const { vaultIds, log } = this.#options;
    try {
      const state = JSON.parse(await readFile(this.#fileOf(SM_STATE), 'utf8')) as SmState;
      Object.values(state.keys).forEach(checkSm2PublicKey);
      this.#sm = state;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
        log.warn({ err: error }, 'cannot use the cached cryptography profile');
    }
    for (const vaultId of vaultIds) {
      try {
        const text = await readFile(this.#fileOf(vaultId), 'utf8');
        this.#adopt(vaultId, await this.#readRecipients(vaultId, JSON.parse(text) as Certificates));
        this.#cached.set(vaultId, text);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
          log.warn({ err: error, vaultId }, 'cannot use the cached certificates of a vault');
      }
    }
    for (const vaultId of vaultIds) void this.#follow(vaultId);
  }

  /** Returns an unused session key that is encrypted to every known vault. Waits while none is known. */
  async take(retentionClass: RetentionClass): Promise<SessionKey> {
    while (this.#recipients.size === 0) await this.#options.clock.sleep(RETRY_MS);
    const key = this.#ready.get(retentionClass)?.shift() ?? this.#create(retentionClass);
    this.#refill(retentionClass);
    return key;
  }

  /** Returns a vault's certificates as JSON. */
  findCached(vaultId: string): string | undefined {
    return this.#cached.get(vaultId);
  }

  get profile(): CryptoProfile {
    return this.#sm.profile;
  }

  /** Applies to the parts that start from now on. Never rejects. */
  async useProfile(profile: CryptoProfile): Promise<void> {
    if (profile === this.#sm.profile) return;
    if (profile === 'sm')
      await Promise.all([...this.#recipients.values()].map((byClass) => this.#fetchSm2Keys(byClass)));
    await this.#changeSm({ ...this.#sm, profile });
  }

  get alarms(): readonly ServiceAlarm<CaptureAlarmCode>[] {
    const { vaultIds, clock } = this.#options;
    const alarms: ServiceAlarm<CaptureAlarmCode>[] = [];
    const missing = vaultIds.filter((vaultId) => !this.#recipients.has(vaultId));
    if (missing.length > 0 && clock.monotonicMs() - this.#startedAtMs >= MISSING_ALARM_MS) {
      alarms.push({
        code: this.#recipients.size === 0 ? 'recordingNoKey' : 'recordingVaultMissing',
        detail: missing.map((id) => `vault ${id}: ${this.#problems.get(id) ?? 'no answer'}`).join('; '),
      });
    }
    const expired = [...this.#recipients].flatMap(([vaultId, recipients]) => {
      const wallMs = Math.min(...[...recipients.values()].map(({ expiresWallMs }) => expiresWallMs));
      return wallMs > clock.wallMs()
        ? []
        : [`vault ${vaultId}: expired at ${new Date(wallMs).toISOString()}`];
    });
    if (expired.length > 0) alarms.push({ code: 'recordingKeyExpired', detail: expired.join('; ') });
    const withoutSm2 = [...this.#recipients]
      .filter(([, byClass]) => this.#sm.profile === 'sm' && this.#lackingSm2Key(byClass).length > 0)
      .map(([vaultId]) => `vault ${vaultId}`);
    if (withoutSm2.length > 0) alarms.push({ code: 'recordingSm2KeyMissing', detail: withoutSm2.join('; ') });
    return alarms;
  }

  #fileOf(name: string): string {
    return `${this.#options.folder}/${name}.json`;
  }

  async #follow(vaultId: string): Promise<never> {
    const { fetchCertificates, clock, log } = this.#options;
    for (;;) {
      try {
        const certificates = await fetchCertificates(vaultId);
        const recipients = await this.#readRecipients(vaultId, certificates);
        if (this.#sm.profile === 'sm') await this.#fetchSm2Keys(recipients);
        this.#adopt(vaultId, recipients);
        await this.#cache(vaultId, JSON.stringify(certificates));
        this.#problems.delete(vaultId);
      } catch (error) {
        const problem = describeErrorChain(error);
        if (!this.#problems.has(vaultId))
          log.info({ vaultId, problem }, 'cannot refresh the certificates of a vault; retrying');
        this.#problems.set(vaultId, problem);
        // The alarm about the vault covers a failure of this too.
        if (!this.#recipients.has(vaultId)) await this.#borrow(vaultId).catch(() => undefined);
      }
      await clock.sleep(this.#recipients.has(vaultId) ? REFRESH_MS : RETRY_MS);
    }
  }

  async #borrow(vaultId: string): Promise<void> {
    const text = await this.#options.borrowCertificates?.(vaultId);
    if (typeof text !== 'string') return;
    this.#adopt(vaultId, await this.#readRecipients(vaultId, JSON.parse(text) as Certificates));
    await this.#cache(vaultId, text);
  }

  #lackingSm2Key(recipients: ReadonlyMap<RetentionClass, Recipient>): readonly Recipient[] {
    return [...recipients.values()].filter(({ subkey }) => !(subkey.getFingerprint() in this.#sm.keys));
  }

  /** Never rejects. Recording continues without a missing key, which raises an alarm and is requested again. */
  async #fetchSm2Keys(recipients: ReadonlyMap<RetentionClass, Recipient>): Promise<void> {
    const fetches = this.#lackingSm2Key(recipients).map(async ({ vaultId, subkey }) => {
      const fingerprint = subkey.getFingerprint();
      const key = await this.#options.fetchSm2Key(vaultId, fingerprint);
      checkSm2PublicKey(key);
      await this.#changeSm({ ...this.#sm, keys: { ...this.#sm.keys, [fingerprint]: key } });
    });
    await Promise.allSettled(fetches);
  }

  #changeSm(state: SmState): Promise<void> {
    this.#sm = state;
    this.#ready.clear();
    this.#saving = this.#saving
      .then(() => this.#cache(SM_STATE, JSON.stringify(this.#sm)))
      .catch((error: unknown) => {
        this.#options.log.warn({ err: error }, 'cannot cache the cryptography profile');
      });
    return this.#saving;
  }

  async #cache(name: string, text: string): Promise<void> {
    if (this.#cached.get(name) === text) return;
    await replaceFile(this.#fileOf(name), text);
    this.#cached.set(name, text);
  }

  /** @throws If any certificate is unusable. The previous ones then stay in use. */
  async #readRecipients(
    vaultId: string,
    certificates: Certificates,
  ): Promise<ReadonlyMap<RetentionClass, Recipient>> {
    const [text, wallMs] = [JSON.stringify(certificates), this.#options.clock.wallMs()];
    const [verified, known] = [this.#verified.get(vaultId), this.#recipients.get(vaultId)];
    const isFresh = verified?.text === text && Math.abs(wallMs - verified.wallMs) < VERIFY_INTERVAL_MS;
    if (isFresh && known !== undefined) return known;
    const recipients = new Map<RetentionClass, Recipient>();
    for (const name of RETENTION_CLASSES)
      recipients.set(name, await readRecipient(vaultId, certificates[name], wallMs));
    this.#verified.set(vaultId, { text, wallMs });
    return recipients;
  }

  #adopt(vaultId: string, recipients: ReadonlyMap<RetentionClass, Recipient>): void {
    const previous = this.#recipients.get(vaultId);
    this.#recipients.set(vaultId, recipients);
    for (const [name, { subkey }] of recipients) {
      if (subkey.getFingerprint() === previous?.get(name)?.subkey.getFingerprint()) continue;
      this.#ready.delete(name);
    }
  }

  #refill(retentionClass: RetentionClass): void {
    const ready = this.#ready.get(retentionClass) ?? [];
    while (ready.length < READY_KEYS_PER_CLASS) ready.push(this.#create(retentionClass));
    this.#ready.set(retentionClass, ready);
  }

  #create(retentionClass: RetentionClass): Promise<SessionKey> {
    const key = this.#queue.then(async () => {
      const { profile, keys } = this.#sm;
      const isSm = profile === 'sm';
      const recipients = [...this.#recipients.values()]
        .flatMap((byClass) => byClass.get(retentionClass) ?? [])
        .map((one) => (isSm ? { ...one, sm2Key: keys[one.subkey.getFingerprint()] } : one));
      return { ...(await createSessionKey(recipients)), isSm };
    });
    this.#queue = key.catch(() => undefined);
    return key;
  }
}
