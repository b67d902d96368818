/** Decides whether the vault is logged in to its token, and holds the key ceremony. */
import { existsSync, readFileSync } from 'node:fs';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { generateVaultPin, isGeneratedVaultPin } from '#cluster/base/vault-pin.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import { refusal, vaultErrors } from '../errors.js';
import type { Journal } from '../journal/journal.js';
import { prepareSoftHsm, writePrivateFile } from '../token/soft-hsm.js';
import type { Token } from '../token/token.js';
import type { FormerToken } from './former-token.js';
import { formatLabel } from './key-plan.js';
import type { Keyring } from './keyring.js';
import { testRoundTrip } from './self-test.js';

export interface VaultLockOptions {
  readonly token: Token;
  readonly formerToken: FormerToken;
  readonly keyring: Keyring;
  readonly journal: Journal;
  /** Set if the token is the default SoftHSM2, which the ceremony creates in this folder. */
  readonly softHsmFolder: string | undefined;
  /** If this file exists, the vault unlocks itself with the PIN in it. */
  readonly pinFile: string;
  /** For the lab: holds the ceremony at the first start, with a random PIN. */
  readonly isAutoInit: boolean;
}

type State = VaultStatus['state'];

const WRONG_TOKEN = "it does not hold this vault's keys";
const EXPLANATIONS: Readonly<Record<State, string>> = {
  unsealed: 'the vault is unlocked',
  uninitialised: 'the key ceremony has not been held; choose Key vault > Key ceremony at the console',
  sealed: 'the vault is locked; choose Key vault > Unlock at the console',
  wrongPin:
    'the token rejected the PIN, and the vault will not try again; choose Key vault > Unlock at the console',
  tokenMissing: 'the token is not available',
};

function requireGenerated(field: string, pin: string): void {
  if (!isGeneratedVaultPin(pin))
    throw vaultErrors.VAULT_BAD_REQUEST({
      field,
      expected: 'a generated PIN, as from "openssl rand -hex 16"',
    });
}

export class VaultLock {
  readonly #options: VaultLockOptions;
  #isInitialised = false;
  #isLoggedIn = false;
  #isInCeremony = false;
  #hasWeakPin = false;
  /** Prevents automatic logins, even after a restart: a hardware token blocks its PIN after a few wrong PINs. */
  #block: 'sealed' | 'wrongPin' | undefined;
  #tokenProblem: string | undefined;
  #tokenInfo: VaultStatus['token'] = null;

  constructor(options: VaultLockOptions) {
    this.#options = options;
    options.journal.subscribe(({ type }) => {
      if (type === 'initialised' || type === 'tokenAbandoned') this.#isInitialised = type === 'initialised';
      else if (type === 'sealed') this.#block = 'sealed';
      else if (type === 'pinRejected') this.#block = 'wrongPin';
      else if (type === 'unsealed') this.#block = undefined;
    });
  }

  get state(): State {
    if (!this.#isInitialised) return 'uninitialised';
    if (this.#isLoggedIn) return 'unsealed';
    return this.#tokenProblem === undefined ? (this.#block ?? 'sealed') : 'tokenMissing';
  }

  /** Describes the state and its cause. */
  get explanation(): string {
    return `${EXPLANATIONS[this.state]}${this.#tokenProblem === undefined ? '' : ` (${this.#tokenProblem})`}`;
  }

  /** Known from the first login of this process. */
  get hasWeakPin(): boolean {
    return this.#hasWeakPin;
  }

  get tokenInfo(): VaultStatus['token'] {
    return this.#tokenInfo;
  }

  /** @throws VAULT_SEALED */
  requireInitialised(): void {
    if (!this.#isInitialised) throw vaultErrors.VAULT_SEALED({ reason: this.explanation });
  }

  /** @throws VAULT_SEALED */
  requireUnlocked(): void {
    if (this.state !== 'unsealed') throw vaultErrors.VAULT_SEALED({ reason: this.explanation });
  }

  /** Notices a token that has gone or come back, unlocks if it may, and rotates the keys when that is due. */
  async refresh(): Promise<void> {
    const { keyring, isAutoInit, pinFile } = this.#options;
    if (this.#isInCeremony) return;
    if (!this.#isInitialised) {
      if (!isAutoInit || this.#block !== undefined) return;
      if (!existsSync(pinFile)) writePrivateFile(pinFile, generateVaultPin());
      await this.holdCeremony(['automatic'], this.#readPin(), false);
      return;
    }
    this.#tryToken(() => {
      if (this.#isLoggedIn) this.#requireOwnToken();
      else this.#connect();
    });
    if (!this.#isLoggedIn && this.#block === undefined && existsSync(pinFile)) this.unlock(this.#readPin());
    if (this.#isLoggedIn) keyring.generateDue();
  }

  /** @throws VAULT_WRONG_PIN, VAULT_TOKEN_FAILED, VAULT_JOURNAL_FAILED */
  unlock(pin: string): void {
    this.requireInitialised();
    if (this.#isLoggedIn) return;
    this.#tryToken(() => {
      this.#login(pin);
      this.#finishUnlock();
    });
  }

  /**
   * Leaves the vault unlocked, or locked if `pin` is wrong.
   * @param onChanged Called as soon as the token has the new PIN.
   * @throws VAULT_BAD_REQUEST, VAULT_REFUSED, and the errors of `unlock`.
   */
  changePin(pin: string, newPin: string, onChanged: () => void): void {
    const { token } = this.#options;
    this.requireInitialised();
    requireGenerated('newPin', newPin);
    if (!token.describe().isSoftware) throw refusal("change a hardware token's PIN with its vendor's tools");
    this.#tryToken(() => {
      this.#login(pin);
      this.#requireOwnToken();
      this.close();
      token.changePin(pin, newPin);
      onChanged();
    });
    this.unlock(newPin);
  }

  lock(): void {
    this.requireInitialised();
    this.close();
    this.#block = 'sealed';
    this.#options.journal.append({ type: 'sealed' });
  }

  /** Logs out without recording it, for when the process ends. */
  close(): void {
    this.#isLoggedIn = false;
    this.#options.token.disconnect();
    this.#options.formerToken.token.disconnect();
  }

  /** Safe to repeat after a failure: keys that are already in the token are kept. */
  async holdCeremony(
    custodians: readonly string[],
    pin: string,
    isReplacingLostToken: boolean,
  ): Promise<void> {
    const { token, keyring, journal, softHsmFolder } = this.#options;
    if (this.#isInCeremony) throw refusal('a key ceremony is in progress');
    if (this.state === 'unsealed' || (this.#isInitialised && !isReplacingLostToken))
      throw refusal('the vault already has its keys; a lost token is replaced with --replace-lost-token');
    journal.append({ type: 'ceremonyStarted', custodians });
    this.#isInCeremony = true;
    try {
      this.#tryToken(() => {
        this.close();
        if (softHsmFolder !== undefined && (isReplacingLostToken || keyring.keys.length === 0)) {
          prepareSoftHsm(softHsmFolder);
          // A ceremony that is repeated for a lost journal must accept the PIN that the token has.
          if (!token.exists()) requireGenerated('pin', pin);
          token.createIfMissing(pin);
        }
        this.#login(pin);
        if (isReplacingLostToken) this.#abandonToken(custodians);
        this.#finishUnlock();
        keyring.generateDue();
      });
      await testRoundTrip(keyring);
      journal.append({ type: 'initialised', custodians });
    } finally {
      this.#isInCeremony = false;
    }
  }

  /**
   * Moves from the default software token to the hardware token that is connected now, and leaves the vault unlocked. Until
   * its one journal entry is written, the software token stays the vault's, and the move can be repeated.
   * @param onReady Called just before that entry.
   * @throws VAULT_REFUSED, VAULT_WRONG_PIN, VAULT_TOKEN_FAILED, VAULT_JOURNAL_FAILED
   */
  async moveToHardware(
    custodians: readonly string[],
    pins: { readonly pin: string; readonly formerPin: string },
    onReady: () => void,
  ): Promise<void> {
    const { formerToken, keyring, journal, softHsmFolder } = this.#options;
    this.requireInitialised();
    if (this.#isInCeremony) throw refusal('a key ceremony is in progress');
    if (softHsmFolder !== undefined) throw refusal('no hardware token is connected');
    if (this.#isLoggedIn) throw refusal("the connected token already has the vault's keys");
    journal.append({ type: 'ceremonyStarted', custodians });
    this.#isInCeremony = true;
    try {
      this.close();
      formerToken.token.login(pins.formerPin);
      const labels = new Set(formerToken.token.listKeys());
      if (!keyring.keys.every((key) => key.destroyed !== undefined || labels.has(formatLabel(key))))
        throw refusal("the software token does not hold all of the vault's keys");
      this.#login(pins.pin);
      const { keyring: successors, keys } = keyring.prepareSuccessors();
      await testRoundTrip(successors);
      const formerPin = formerToken.encryptPin(pins.formerPin);
      onReady();
      journal.append({ type: 'tokenReplaced', custodians, keys, formerPin });
    } finally {
      this.close();
      this.#isInCeremony = false;
    }
    this.unlock(pins.pin);
  }

  #abandonToken(custodians: readonly string[]): void {
    const { keyring, journal } = this.#options;
    if (!keyring.isOwnToken()) journal.append({ type: 'tokenAbandoned', custodians });
    else if (this.#isInitialised)
      throw refusal('the token is not lost; choose Key vault > Unlock at the console');
  }

  #readPin(): string {
    return readFileSync(this.#options.pinFile, 'utf8').replace(/\r?\n$/, '');
  }

  #connect(): void {
    this.close();
    this.#tokenInfo = null;
    this.#tokenInfo = this.#options.token.describe();
  }

  #login(pin: string): void {
    const { token, journal } = this.#options;
    // A rejected PIN that could not be recorded would be tried again after a restart.
    journal.ensureWritable();
    this.#connect();
    try {
      token.login(pin);
      // A hardware token limits the guesses itself.
      this.#hasWeakPin = this.#tokenInfo?.isSoftware === true && !isGeneratedVaultPin(pin);
    } catch (error) {
      if (isOperatingError(error, 'VAULT_WRONG_PIN')) {
        this.#block = 'wrongPin';
        journal.append({ type: 'pinRejected' });
      }
      throw error;
    }
  }

  #requireOwnToken(): void {
    if (!this.#options.keyring.isOwnToken()) throw vaultErrors.VAULT_TOKEN_FAILED({ problem: WRONG_TOKEN });
  }

  #finishUnlock(): void {
    const { token, formerToken, keyring, journal } = this.#options;
    this.#requireOwnToken();
    if (keyring.formerKeys.length > 0) {
      // The token finds a key by its label only once it has listed them.
      token.listKeys();
      formerToken.login();
    }
    keyring.reconcile();
    journal.append({ type: 'unsealed' });
    this.#isLoggedIn = true;
  }

  /** Logs out if a step fails, and remembers whether the token was the cause. */
  #tryToken(step: () => void): void {
    this.#tokenProblem = undefined;
    try {
      step();
    } catch (error) {
      this.close();
      if (isOperatingError(error, 'VAULT_TOKEN_FAILED')) this.#tokenProblem = describeErrorChain(error);
      throw error;
    }
  }
}
