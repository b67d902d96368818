/**
 * Logging in: a password, then a second factor, then a session. Nothing here needs a quorum but what changes an account;
 * who logs in is judged by the last known copy, and wrong attempts are counted on this node (continuity rule 20).
 */
import type { Clock } from '../../cluster/base/clock.js';
import type { Rng } from '../../cluster/base/rng.js';
import type {
  AccountOrigin,
  AccountRecord,
  AuditEntry,
  IdentityJournalPort,
  IdentityPort,
} from '../../cluster/store/identity/identity-port.js';
import { isOperatingError } from '../../cluster/base/errors.js';
import type { SignIn } from '../../firmware-config/schema/sign-in.js';
import { panelErrors } from '../errors.js';
import type { FirstCodePort } from './first-code.js';
import { ensureHouseAccount } from './enterprise-accounts.js';
import type { HouseDirectoryPort, HouseSignInPort, SignInPending } from './enterprise-port.js';
import type { IdentityBook } from './identity-cache.js';
import {
  ACCOUNT_RULES,
  ADDRESS_RULES,
  lockedForMs,
  noteRight,
  noteWrong,
  subjectOfName,
  type LoginAttempts,
} from './login-attempts.js';
import type { PasskeysPort, Place } from './passkeys.js';
import { isWallBoard } from './model/roles.js';
import { PasswordStrength } from './password-strength.js';
import type { PasswordsPort } from './passwords.js';
import { findProgram } from './api-keys.js';
import type { SessionClaims, SessionTokens, Step } from './session-tokens.js';
import { decodeBase32, encodeBase32, findTotpStep, TOTP_KEY_BYTES, totpUri } from './totp.js';

/** Accounts that the hospital keeps elsewhere; without any of it there are local ones only. */
export interface House {
  readonly settings: SignIn;
  readonly directory?: HouseDirectoryPort;
  readonly signIn?: HouseSignInPort;
}

export interface IdentityOptions {
  readonly node: string;
  readonly siteId: string;
  readonly book: IdentityBook;
  readonly store: IdentityPort;
  readonly journal: IdentityJournalPort;
  readonly tokens: SessionTokens;
  readonly passwords: PasswordsPort;
  readonly passkeys: PasskeysPort;
  readonly firstCode: FirstCodePort;
  readonly house: House;
  readonly nextId: () => string;
  readonly clock: Clock;
  readonly rng: Rng;
}

export interface Session {
  readonly account: AccountRecord;
  readonly claims: SessionClaims;
}

/** What a browser gets that has begun something, and the token that it brings back to end it. */
export interface Begun<T> {
  readonly answer: T;
  readonly step: string;
}

/** Whoever finds a desk open gets no way in that lasts. */
const FRESH_LOGIN_MS = 10 * 60_000;
/** Guesses that are sent all at once would be judged before the first wrong one counts. */
const AT_ONCE_MAX = { account: 2, address: 20 } as const;

/**
 * The account that is made by the one-time code. Nobody else may have these together (schema/roles.ts): before there is a
 * second person, to separate them would mean two accounts of the same one. The page of accounts says so until it is done.
 */
const FIRST_ROLES = ['securityAdministrator', 'operations', 'dutyManager'] as const;

export class Identity {
  readonly #strength = new PasswordStrength();
  readonly options: IdentityOptions;
  #attempts: LoginAttempts = new Map();
  /** By account: a code is good once (RFC 6238 section 5.2). */
  readonly #usedSteps = new Map<string, number>();
  /** Passwords that are being looked at, by subject. */
  readonly #underWay = new Map<string, number>();

  constructor(options: IdentityOptions) {
    this.options = options;
  }

  get isFirst(): boolean {
    return this.options.book.accounts.length === 0;
  }

  /**
   * @returns the token of the second step
   * @throws PANEL_LOCKED, PANEL_WRONG_LOGIN; of an account of the house also PANEL_DIRECTORY_AWAY, PANEL_NO_ROLE, STORE_...
   */
  async passPassword(name: string, password: string, address: string): Promise<string> {
    const subjects = this.#subjectsAt(name, address);
    const account = await this.#attempt(subjects, () => this.#findByPassword(name, password));
    if (account === undefined || account.isDisabled) {
      this.#noteWrong(subjects);
      // Not what was typed: it may be a password in the wrong field.
      this.audit(account?.accountId ?? '', 'login', account?.name ?? '', 'refused', { factor: 'password' });
      throw panelErrors.PANEL_WRONG_LOGIN();
    }
    this.#noteRight(subjects);
    return this.#issueSecond(account);
  }

  /** @returns where the browser goes, and what it has to bring back. @throws PANEL_NOT_FOUND, PANEL_DIRECTORY_AWAY */
  beginHouseSignIn(backUrl: string): Promise<{ readonly url: string; readonly pending: SignInPending }> {
    return this.#getHouseSignIn().begin(backUrl);
  }

  /** @throws PANEL_SIGN_IN_REFUSED, PANEL_DIRECTORY_AWAY, PANEL_NO_ROLE, PANEL_ROLES_SEPARATED, PANEL_NAME_TAKEN, STORE_... */
  async passHouseSignIn(url: string, pending: SignInPending): Promise<IssuedToken> {
    const person = await this.#getHouseSignIn().finish(url, pending);
    const groups = this.options.house.settings.oidc?.groups ?? [];
    const account = await ensureHouseAccount(this, person, groups);
    if (account.isDisabled) {
      this.audit(account.accountId, 'login', account.name, 'refused', { factor: 'oidc' });
      throw panelErrors.PANEL_WRONG_LOGIN();
    }
    return person.hasSecondFactor
      ? { kind: 'session', token: await this.#issueSession(account, 'oidc') }
      : { kind: 'second', token: await this.#issueSecond(account) };
  }

  /** @throws PANEL_LOCKED, PANEL_WRONG_FIRST_CODE, PANEL_NOT_FIRST, PANEL_WEAK_PASSWORD, STORE_... */
  async makeFirst(
    input: {
      readonly code: string;
      readonly name: string;
      readonly displayName: string;
      readonly password: string;
    },
    address: string,
  ): Promise<string> {
    const { book, store, firstCode } = this.options;
    // Nobody guesses 100 bits; a lock for all would only keep out whoever sets up the site.
    const subjects = this.#subjectsAt('first account', address);
    this.#refuseLocked(subjects);
    if (!this.isFirst) throw panelErrors.PANEL_NOT_FIRST();
    if (!firstCode.isRight(input.code)) {
      this.#noteWrong(subjects);
      throw panelErrors.PANEL_WRONG_FIRST_CODE();
    }
    const account = this.newRecord({
      name: input.name,
      displayName: input.displayName,
      roles: FIRST_ROLES,
      departments: [],
      passwordHash: await this.hashNew(input.password, input),
      by: 'first code',
    });
    if (!(await store.addFirst(account))) throw panelErrors.PANEL_NOT_FIRST();
    book.learn({ accounts: [account] });
    this.audit(account.accountId, 'firstAccount', account.name, 'done', {});
    return this.#issueSecond(account);
  }

  newRecord(input: {
    readonly name: string;
    readonly displayName: string;
    readonly roles: readonly string[];
    readonly departments: readonly string[];
    readonly passwordHash?: string;
    readonly isPasswordGiven?: boolean;
    readonly origin?: AccountOrigin;
    readonly by: string;
  }): AccountRecord {
    const { by, name, ...rest } = input;
    return {
      ...rest,
      accountId: this.options.nextId(),
      name: name.toLowerCase(),
      passkeys: [],
      isDisabled: false,
      revision: 1,
      changedBy: by,
      changedWallMs: Math.floor(this.options.clock.wallMs()),
    };
  }

  /** Who has passed the first step. */
  async findSecond(token: string): Promise<Session | undefined> {
    return this.#find('second', token);
  }

  /** Undefined: not logged in, over, revoked, or the account is gone. */
  async findSession(token: string): Promise<Session | undefined> {
    return this.#find('session', token);
  }

  /** Whatever its token says: somebody has ended it, or the account is closed or gone. */
  isEnded({ accountId, sessionId, validSinceWallMs }: SessionClaims): boolean {
    const { book } = this.options;
    const isClosed = book.findAccount(accountId)?.isDisabled ?? true;
    return isClosed || book.isRevoked([sessionId, accountId], validSinceWallMs);
  }

  /** Undefined: no key of a program. */
  findProgram(key: string): Session | undefined {
    return findProgram(this.options.book, key, this.options.clock.wallMs());
  }

  /** Somebody else wants to log in here. */
  leaveSecond({ claims }: Session): void {
    this.#revoke(claims.sessionId, claims.expiresWallMs);
  }

  /** A new key; it counts once a code of it was given. @throws PANEL_BAD_REQUEST */
  async beginEnrolment({
    account,
    claims,
  }: Session): Promise<Begun<{ readonly key: string; readonly uri: string }>> {
    if (account.totpKey !== undefined || account.passkeys.length > 0)
      throw panelErrors.PANEL_BAD_REQUEST({ problem: 'the account has a second factor' });
    const key = encodeBase32(this.options.rng.bytes(TOTP_KEY_BYTES));
    const uri = totpUri(key, account.name, `Wardline ${this.options.siteId}`);
    return this.#begin(claims, { key, uri }, { totpKey: key });
  }

  /**
   * @param step of `beginEnrolment`, of an account that has no key yet
   * @returns the token of the session
   * @throws PANEL_LOCKED, PANEL_WRONG_CODE, STORE_... when a key is enrolled
   */
  async passTotp(session: Session, code: string, address: string, step: string): Promise<string> {
    const { account, claims } = session;
    const subjects = this.#subjects(account.name, address);
    this.#refuseLocked(subjects);
    const enrolled = account.totpKey ?? (await this.#findStep(claims, step)).totpKey;
    if (enrolled === undefined || !this.#isCodeRight(account.accountId, enrolled, code)) {
      this.#noteWrong(subjects);
      this.audit(account.accountId, 'login', account.name, 'refused', { factor: 'totp' });
      throw panelErrors.PANEL_WRONG_CODE();
    }
    const opened =
      account.totpKey === undefined
        ? { account: await this.change(account, { totpKey: enrolled }, account.accountId), claims }
        : session;
    return this.#open(opened, 'totp', subjects);
  }

  async passkeyLoginOptions({ account, claims }: Session, place: Place): Promise<Begun<object>> {
    const options = await this.options.passkeys.loginOptions(account, place);
    return this.#begin(claims, options, { challenge: options.challenge });
  }

  /** @throws PANEL_LOCKED, PANEL_WRONG_PASSKEY */
  async passPasskey(
    session: Session,
    { response, step }: PasskeyAnswer,
    place: Place,
    address: string,
  ): Promise<string> {
    const { account, claims } = session;
    const subjects = this.#subjects(account.name, address);
    this.#refuseLocked(subjects);
    const { challenge } = await this.#findStep(claims, step);
    const isRight =
      challenge !== undefined && (await this.options.passkeys.isLogin(account, response, challenge, place));
    if (!isRight) {
      this.#noteWrong(subjects);
      this.audit(account.accountId, 'login', account.name, 'refused', { factor: 'passkey' });
      throw panelErrors.PANEL_WRONG_PASSKEY();
    }
    return this.#open(session, 'passkey', subjects);
  }

  /** @throws PANEL_LOGIN_TOO_OLD */
  async passkeyOptions({ account, claims }: Session, place: Place): Promise<Begun<object>> {
    this.#refuseOldLogin(claims);
    const options = await this.options.passkeys.registrationOptions(account, place);
    return this.#begin(claims, options, { challenge: options.challenge });
  }

  /** @throws PANEL_WRONG_PASSKEY, STORE_... */
  async addPasskey(
    { account, claims }: Session,
    name: string,
    { response, step }: PasskeyAnswer,
    place: Place,
  ): Promise<void> {
    const { challenge } = await this.#findStep(claims, step);
    const made =
      challenge === undefined
        ? undefined
        : await this.options.passkeys.findRegistered(response, challenge, place);
    const isKnown = account.passkeys.some(({ id }) => id === made?.id);
    if (made === undefined || isKnown) throw panelErrors.PANEL_WRONG_PASSKEY();
    const passkey = { ...made, name, addedWallMs: Math.floor(this.options.clock.wallMs()) };
    await this.change(account, { passkeys: [...account.passkeys, passkey] }, account.accountId);
    this.audit(account.accountId, 'passkeyAdded', account.name, 'done', { name });
  }

  /** @throws PANEL_LOGIN_TOO_OLD, PANEL_NOT_FOUND, PANEL_LAST_FACTOR, PANEL_CHANGED_MEANWHILE, STORE_... */
  async removePasskey({ account, claims }: Session, id: string): Promise<void> {
    this.#refuseOldLogin(claims);
    const removed = account.passkeys.find((one) => one.id === id);
    if (removed === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'passkey', id: id.slice(0, 20) });
    const passkeys = account.passkeys.filter((one) => one.id !== id);
    // Whoever knew the password alone could enrol a second factor of his own.
    if (account.totpKey === undefined && passkeys.length === 0) throw panelErrors.PANEL_LAST_FACTOR();
    await this.change(account, { passkeys }, account.accountId);
    this.audit(account.accountId, 'passkeyRemoved', account.name, 'done', { name: removed.name });
  }

  /** Of a password that somebody chooses. @throws PANEL_WEAK_PASSWORD */
  async hashNew(password: string, owner: Pick<AccountRecord, 'name' | 'displayName'>): Promise<string> {
    const { siteId, passwords } = this.options;
    if (await this.#strength.isGuessable(password, ['wardline', siteId, owner.name, owner.displayName]))
      throw panelErrors.PANEL_WEAK_PASSWORD({ problem: 'it is known, or easily guessed' });
    return passwords.hash(password);
  }

  /**
   * Whoever knew the old one is out as well.
   * @returns the token by which this session goes on
   * @throws PANEL_LOCKED, PANEL_WRONG_PASSWORD, PANEL_WEAK_PASSWORD, STORE_...
   */
  async changePassword(session: Session, old: string, password: string, address: string): Promise<string> {
    const { passwords } = this.options;
    const { account } = session;
    if (account.origin !== undefined) throw panelErrors.PANEL_KEPT_ELSEWHERE({ name: account.name });
    const subjects = this.#subjectsAt(account.name, address);
    if (!(await this.#attempt(subjects, () => passwords.verify(account.passwordHash, old)))) {
      this.#noteWrong(subjects);
      throw panelErrors.PANEL_WRONG_PASSWORD();
    }
    this.#noteRight(subjects);
    if (password === old) throw panelErrors.PANEL_WEAK_PASSWORD({ problem: 'it is the one that you have' });
    const passwordHash = await this.hashNew(password, account);
    const changed = await this.change(account, { passwordHash, isPasswordGiven: false }, account.accountId);
    this.audit(account.accountId, 'passwordChanged', account.name, 'done', {});
    return this.endOthers({ account: changed, claims: session.claims });
  }

  /** @returns the token by which this session goes on, alone of all of the account */
  endOthers(session: Session): Promise<string> {
    const { account } = session;
    this.revokeAll(account, account.accountId);
    // What is valid since the moment of a revocation is ended by it.
    const validSinceWallMs = this.options.clock.wallMs() + 1;
    return this.renew({ account, claims: { ...session.claims, validSinceWallMs } });
  }

  renew({ account, claims }: Session): Promise<string> {
    const { accountId, sessionId, startedWallMs, validSinceWallMs } = claims;
    const endsWhenIdleOnly = isWallBoard(account.roles);
    return this.options.tokens.issue('session', {
      accountId,
      sessionId,
      startedWallMs,
      validSinceWallMs,
      endsWhenIdleOnly,
      revision: account.revision,
    });
  }

  logOut({ account, claims }: Session): void {
    // The session has one more token than it knows of: a renewal may be on its way.
    this.#revoke(claims.sessionId, claims.expiresWallMs);
    this.audit(account.accountId, 'logout', account.name, 'done', {});
  }

  revokeAll(account: AccountRecord, by: string): void {
    this.#revoke(account.accountId, Math.floor(this.options.clock.wallMs()));
    this.audit(by, 'sessionsRevoked', account.name, 'done', {});
  }

  /** Writes the next revision and sees it. @throws PANEL_CHANGED_MEANWHILE, STORE_... */
  change(account: AccountRecord, fields: Partial<AccountRecord>, by: string): Promise<AccountRecord> {
    return this.replace({ ...account, ...fields }, by);
  }

  /** As `change`. @param account with the revision before */
  async replace(account: AccountRecord, by: string): Promise<AccountRecord> {
    const { store, book, clock } = this.options;
    const next: AccountRecord = {
      ...account,
      revision: account.revision + 1,
      changedBy: by,
      changedWallMs: Math.floor(clock.wallMs()),
    };
    if (!(await store.replace(next))) throw panelErrors.PANEL_CHANGED_MEANWHILE({ what: account.name });
    book.learn({ accounts: [next] });
    return next;
  }

  audit(
    actor: string,
    action: string,
    subject: string,
    outcome: AuditEntry['outcome'],
    detail: Readonly<Record<string, string>>,
  ): void {
    const { journal, nextId, node, clock } = this.options;
    journal.audit({
      entryId: nextId(),
      node,
      wallMs: Math.floor(clock.wallMs()),
      actor,
      action,
      subject,
      outcome,
      detail,
    });
  }

  /** Whoever has a local account does not depend on the directory: it is not asked for him. */
  async #findByPassword(name: string, password: string): Promise<AccountRecord | undefined> {
    const { book, passwords, house } = this.options;
    const account = book.findByName(name);
    // Of every name, so that the time does not tell which are known here.
    const isRight = await passwords.verify(account?.passwordHash, password);
    const isLocal = account !== undefined && account.origin === undefined;
    if (isLocal || house.directory === undefined || this.isFirst) return isRight ? account : undefined;
    try {
      const person = await house.directory.findPerson(name.trim(), password);
      if (person === undefined) return undefined;
      return await ensureHouseAccount(this, person, house.settings.ldap?.groups ?? []);
    } catch (error) {
      const why = isOperatingError(error) ? error.code : 'fault';
      this.audit(account?.accountId ?? '', 'login', account?.name ?? '', 'failed', {
        factor: 'password',
        why,
      });
      throw error;
    }
  }

  #getHouseSignIn(): HouseSignInPort {
    const { signIn } = this.options.house;
    // Before there is a local account, nobody would be there for the night in which the house has no directory.
    if (signIn === undefined || this.isFirst)
      throw panelErrors.PANEL_NOT_FOUND({ what: 'sign-in page', id: 'oidc' });
    return signIn;
  }

  async #attempt<T>(subjects: Subjects, work: () => Promise<T>): Promise<T> {
    this.#refuseLocked(subjects);
    const counted = [subjects.account, subjects.address];
    const isCrowd =
      (this.#underWay.get(subjects.account) ?? 0) >= AT_ONCE_MAX.account ||
      (this.#underWay.get(subjects.address) ?? 0) >= AT_ONCE_MAX.address;
    if (isCrowd) throw panelErrors.PANEL_TOO_MANY_REQUESTS({ seconds: 1 });
    for (const one of counted) this.#underWay.set(one, (this.#underWay.get(one) ?? 0) + 1);
    try {
      return await work();
    } finally {
      for (const one of counted) {
        const left = (this.#underWay.get(one) ?? 1) - 1;
        if (left > 0) this.#underWay.set(one, left);
        else this.#underWay.delete(one);
      }
    }
  }

  #issueSecond(account: AccountRecord): Promise<string> {
    const { tokens, nextId, clock } = this.options;
    return tokens.issue('second', {
      accountId: account.accountId,
      revision: account.revision,
      sessionId: nextId(),
      startedWallMs: clock.wallMs(),
    });
  }

  async #open({ account, claims }: Session, factor: string, subjects: Subjects): Promise<string> {
    this.#noteRight(subjects);
    // The first step is used up.
    this.#revoke(claims.sessionId, claims.expiresWallMs);
    return this.#issueSession(account, factor, claims.validSinceWallMs);
  }

  /** @param validSinceWallMs when the password was right: what was ended between the two steps stays so */
  #issueSession(account: AccountRecord, factor: string, validSinceWallMs?: number): Promise<string> {
    this.audit(account.accountId, 'login', account.name, 'done', { factor });
    const { tokens, nextId, clock } = this.options;
    return tokens.issue('session', {
      accountId: account.accountId,
      revision: account.revision,
      sessionId: nextId(),
      startedWallMs: clock.wallMs(),
      ...(validSinceWallMs === undefined ? {} : { validSinceWallMs }),
    });
  }

  async #find(audience: 'second' | 'session', token: string): Promise<Session | undefined> {
    const { tokens, book } = this.options;
    const claims = await tokens.find(audience, token);
    if (claims === undefined) return undefined;
    const account = await book.findRevision(claims.accountId, claims.revision);
    return account === undefined || this.isEnded(claims) ? undefined : { account, claims };
  }

  #isCodeRight(accountId: string, key: string, code: string): boolean {
    decodeBase32(key);
    const step = findTotpStep(key, code, this.options.clock.wallMs());
    if (step === undefined || step <= (this.#usedSteps.get(accountId) ?? -1)) return false;
    this.#usedSteps.set(accountId, step);
    return true;
  }

  #revoke(subject: string, beforeWallMs: number): void {
    const revocation = { subject, beforeWallMs };
    this.options.book.learn({ revocations: [revocation] });
    this.options.journal.revoke(revocation);
  }

  /** Of a password, or the one-time code. Whoever guesses at one desk keeps nobody out who knows it at another. */
  #subjectsAt(name: string, address: string): Subjects {
    return {
      account: `${this.#subjects(name, address).account} at ${address}`,
      address: `address ${address}`,
    };
  }

  /** Of a second factor, for which the password was right. */
  #subjects(name: string, address: string): Subjects {
    return { account: subjectOfName(name), address: `address ${address}` };
  }

  #refuseOldLogin({ startedWallMs }: SessionClaims): void {
    if (this.options.clock.wallMs() - startedWallMs > FRESH_LOGIN_MS)
      throw panelErrors.PANEL_LOGIN_TOO_OLD({ minutes: FRESH_LOGIN_MS / 60_000 });
  }

  #refuseLocked({ account, address }: Subjects): void {
    const nowMs = this.options.clock.monotonicMs();
    const waitMs = Math.max(...[account, address].map((one) => lockedForMs(this.#attempts, one, nowMs)));
    if (waitMs > 0) throw panelErrors.PANEL_LOCKED({ seconds: Math.ceil(waitMs / 1000) });
  }

  #noteRight({ account, address }: Subjects): void {
    this.#attempts = noteRight(this.#attempts, account, address);
  }

  #noteWrong({ account, address }: Subjects): void {
    const nowMs = this.options.clock.monotonicMs();
    this.#attempts = noteWrong(this.#attempts, account, ACCOUNT_RULES, nowMs);
    this.#attempts = noteWrong(this.#attempts, address, ADDRESS_RULES, nowMs);
  }

  async #begin<T>({ sessionId }: SessionClaims, answer: T, step: Step): Promise<Begun<T>> {
    return { answer, step: await this.options.tokens.issueStep(sessionId, step) };
  }

  #findStep({ sessionId }: SessionClaims, token: string): Promise<Step> {
    return this.options.tokens.findStep(sessionId, token);
  }
}

interface PasskeyAnswer {
  /** Of the browser. */
  readonly response: unknown;
  readonly step: string;
}

export interface IssuedToken {
  readonly kind: 'session' | 'second';
  readonly token: string;
}

interface Subjects {
  readonly account: string;
  readonly address: string;
}
