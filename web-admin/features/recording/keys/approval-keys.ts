/**
 * The keys with which people sign approvals (continuity rule 26). The vaults decide which keys count. The store keeps
 * the credentials, endorsements and revocations, so that a vault that was unreachable can be brought up to date.
 */
import { createHash, createPublicKey } from 'node:crypto';
import { isOperatingError } from '#cluster/base/errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Approval, ApproverCredential, ApproverState } from '#cluster/contracts/key-vault.js';
import { isConfirmed } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Store } from '#cluster/store/store.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import { panelErrors } from '#web-admin/errors.js';
import type { PanelDependencies } from '#web-admin/http/route-registry.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import type { ApprovalKeyView, NewApprovalKey } from './schemas.js';
import { auditRefusal } from './audit-refusal.js';
import { keyErrors } from './errors.js';

interface StoredKey {
  readonly credential: ApproverCredential;
  readonly label: string;
  readonly enrolledWallMs: number;
  readonly isRevoked: boolean;
  readonly endorsements: readonly { readonly accountId: string; readonly approval: Approval }[];
}

type Deps = Pick<PanelDependencies, 'identity' | 'vaults' | 'store' | 'seals' | 'clock' | 'log'>;
type Vault = Vaults['all'][number];

/** These need no seal, because the vaults verify their signatures. */
const ENDORSEMENTS = ['SELECT * FROM approval_key_endorsements WHERE json_valid(approval)'] as const;
/** A vault refuses more. */
const PENDING_PER_ACCOUNT_MAX = 10;
/** A vault journals and rate-limits refusals, so a refused update is not repeated at every sync. */
const REFUSED_PAUSE_MS = 10 * 60_000;

function findApprover({ status }: Vault, credentialId: string): ApproverState | undefined {
  return status?.approvers.find(({ credential }) => credential.credentialId === credentialId);
}

function findBrowserKey(key: string): Buffer | undefined {
  try {
    const parsed = createPublicKey({ key: Buffer.from(key, 'base64url'), format: 'der', type: 'spki' });
    const isP256 = parsed.asymmetricKeyDetails?.namedCurve === 'prime256v1';
    return isP256 ? parsed.export({ format: 'der', type: 'spki' }) : undefined;
  } catch {
    return undefined;
  }
}

/** @throws APPROVAL_KEY_INVALID */
function parseCredential(account: AccountRecord, { kind, key }: NewApprovalKey): ApproverCredential {
  const owner = { kind, accountId: account.accountId, accountName: account.name };
  if (kind === 'passkey') {
    const passkey = account.passkeys.find(({ id }) => id === key);
    if (passkey === undefined)
      throw keyErrors.APPROVAL_KEY_INVALID({ problem: '"key" is not one of your passkeys' });
    return { ...owner, credentialId: passkey.id, publicKey: passkey.publicKey };
  }
  const spki = findBrowserKey(key);
  if (spki === undefined)
    throw keyErrors.APPROVAL_KEY_INVALID({ problem: '"key" is not a P-256 public key' });
  const credentialId = createHash('sha256').update(spki).digest('base64url');
  return { ...owner, credentialId, publicKey: spki.toString('base64url') };
}

/** Returns true if the account is disabled, has been reset since it enrolled the key, or no longer has the passkey. */
function hasLost(
  account: AccountRecord | undefined,
  { credential, enrolledWallMs }: Pick<ApprovalKeyView, 'credential' | 'enrolledWallMs'>,
): boolean {
  if (account === undefined) return false;
  const { isDisabled, reset, passkeys } = account;
  // A key that only a vault knows has no date, but an unconfirmed account cannot have enrolled it after the reset.
  const isReset =
    reset !== undefined && (enrolledWallMs === null ? !isConfirmed(account) : enrolledWallMs <= reset.wallMs);
  const isRemoved =
    credential.kind === 'passkey' && !passkeys.some(({ id }) => id === credential.credentialId);
  return isDisabled || isReset || isRemoved;
}

/** @throws APPROVAL_KEY_REQUIRED unless a vault has pinned the signature's key for this account. */
export function requireOwnKey(vaults: Vaults, accountId: string, { credentialId }: Approval): void {
  if (vaults.all.every(({ status }) => status === undefined)) throw keyErrors.KEYS_NO_VAULT();
  const known = vaults.all.flatMap((vault) => findApprover(vault, credentialId) ?? []);
  const isPinned = known.some(
    ({ state, credential }) => state === 'pinned' && credential.accountId === accountId,
  );
  if (!isPinned || known.some(({ state }) => state === 'revoked')) throw keyErrors.APPROVAL_KEY_REQUIRED();
}

export class ApprovalKeys {
  readonly #deps: Deps;
  readonly #store: Store;
  /** When a vault last refused an update, keyed by both. */
  readonly #refusedAtMs = new Map<string, number>();

  constructor(deps: Deps) {
    this.#deps = deps;
    this.#store = deps.store;
  }

  /** Lists the stored keys, and any that only a vault knows. */
  async list(): Promise<readonly ApprovalKeyView[]> {
    const stored = parseRows(await this.#deps.seals.read('approval_keys', 'latest'), []);
    const credentials = [
      ...stored,
      ...this.#deps.vaults.all.flatMap(({ status }) => status?.approvers ?? []),
    ].map(({ credential }) => [credential.credentialId, credential] as const);
    return [...new Map(credentials)].map(([id, credential]) =>
      this.#view(
        credential,
        stored.find((key) => key.credential.credentialId === id),
      ),
    );
  }

  /**
   * Enrols a key for the account. Idempotent.
   * @throws APPROVAL_KEY_INVALID, STORE_...
   */
  async enrol(account: AccountRecord, input: NewApprovalKey): Promise<void> {
    const { identity, clock } = this.#deps;
    const { accountId } = account;
    const credential = parseCredential(account, input);
    const { credentialId } = credential;
    const keys = await this.list();
    const known = keys.find((key) => key.credential.credentialId === credentialId);
    if (known !== undefined && (known.state === 'revoked' || known.credential.accountId !== accountId))
      throw keyErrors.APPROVAL_KEY_INVALID({ problem: 'it was revoked, or belongs to another account' });
    if (known === undefined || known.enrolledWallMs === null) {
      const own = keys.filter((key) => key.credential.accountId === accountId && key.state !== 'revoked');
      if (own.filter(({ state }) => state !== 'pinned').length >= PENDING_PER_ACCOUNT_MAX)
        throw keyErrors.APPROVAL_KEY_INVALID({
          problem: 'the account has too many pending keys; revoke some first',
        });
      await this.#deps.seals.add('approval_keys', {
        credential_id: credentialId,
        credential: JSON.stringify(credential),
        label: input.label,
        enrolled_wall_ms: Math.floor(clock.wallMs()),
        revoked_wall_ms: null,
      });
      identity.audit(accountId, 'approvalKeyEnrolled', account.name, 'done', {
        name: input.label,
        credentialId,
      });
    }
    await this.sync();
  }

  /** @throws PANEL_NOT_FOUND, APPROVAL_KEY_OWN, APPROVAL_KEY_REQUIRED, KEYS_NO_VAULT, VAULT_REFUSED, STORE_... */
  async endorse({ accountId }: AccountRecord, credentialId: string, approval: Approval): Promise<void> {
    const { identity, vaults } = this.#deps;
    const key = await this.#get(credentialId);
    const { credential, label } = key;
    const subject = credential.accountName;
    assertSecondPerson(identity, {
      decision: 'endorsement',
      ownError: keyErrors.APPROVAL_KEY_OWN,
      approverId: accountId,
      requesterIds: [credential.accountId],
      subject,
    });
    await auditRefusal(identity, { actor: accountId, action: 'approvalKeyEndorsed', subject }, () =>
      this.#sendEndorsement(key, accountId, approval),
    );
    await vaults.refresh();
    identity.audit(accountId, 'approvalKeyEndorsed', credential.accountName, 'done', {
      name: label,
      credentialId,
    });
    await this.#store.writeOnce([
      [
        'INSERT OR REPLACE INTO approval_key_endorsements (credential_id, account_id, approval) VALUES (?, ?, ?)',
        credentialId,
        accountId,
        JSON.stringify(approval),
      ],
    ]);
    await this.sync();
  }

  /**
   * Revokes a key. It is enough that the store or one vault accepts this, because `sync` passes it on to the rest.
   * @throws PANEL_NOT_FOUND, PANEL_NOT_ALLOWED, STORE_...
   */
  async revoke({ accountId, roles }: AccountRecord, credentialId: string): Promise<void> {
    const key = await this.#get(credentialId);
    if (key.credential.accountId !== accountId && !roles.includes('securityAdministrator'))
      throw panelErrors.PANEL_NOT_ALLOWED({ roles: 'securityAdministrator' });
    await this.#revoke(key, accountId);
  }

  /** Revokes the keys that an account change has invalidated. If that fails, `sync` does it later. Never rejects. */
  async revokeLostKeys(account: AccountRecord, by: string): Promise<void> {
    try {
      for (const key of await this.list())
        if (
          key.credential.accountId === account.accountId &&
          key.state !== 'revoked' &&
          hasLost(account, key)
        )
          await this.#revoke(key, by);
    } catch (error) {
      this.#deps.log.warn({ err: error }, "cannot revoke an account's approval keys yet");
    }
  }

  /** Brings the responding vaults up to date. Does nothing while the store is unavailable; it has its own alarm. */
  async sync(): Promise<void> {
    const { vaults } = this.#deps;
    try {
      // A stale replica could lack a revocation.
      const keys = parseRows(
        await this.#deps.seals.read('approval_keys', 'weak'),
        await this.#store.readOnce(ENDORSEMENTS),
      );
      const revoked = new Set<StoredKey>();
      for (const key of keys) if (key.isRevoked || (await this.#revokeIfLost(key))) revoked.add(key);
      const changes = await Promise.all(vaults.all.map((vault) => this.#update(vault, keys, revoked)));
      if (changes.includes(true)) await vaults.refresh();
    } catch (error) {
      if (!isOperatingError(error) || !error.retryable) throw error;
    }
  }

  /** Has a vault verify an endorsement, before it is stored. */
  async #sendEndorsement(
    { credential, state }: ApprovalKeyView,
    by: string,
    approval: Approval,
  ): Promise<void> {
    const { vaults } = this.#deps;
    if (state === 'revoked')
      throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: 'the key has been revoked' });
    requireOwnKey(vaults, by, approval);
    const verifier = vaults.all.find(
      (vault) => findApprover(vault, approval.credentialId)?.state === 'pinned',
    );
    const result = await verifier?.ask('enrolApprover', { credential, endorsements: [approval] });
    if (result?.state === 'pending' && !result.endorsedBy.includes(by))
      throw keyErrors.APPROVAL_KEY_REQUIRED();
  }

  /** Records a revocation that a vault reports, or that follows from the state of the account. */
  async #revokeIfLost(key: StoredKey): Promise<boolean> {
    const { credential } = key;
    const { vaults, identity } = this.#deps;
    const { cache, store } = identity.options;
    const { credentialId, accountId } = credential;
    if (vaults.all.some((vault) => findApprover(vault, credentialId)?.state === 'revoked')) {
      await this.#storeRevocation(credentialId);
      return true;
    }
    // The cache may not know a passkey that was added a moment ago, so the leader has the last word.
    const isLost =
      hasLost(cache.findAccount(accountId), key) && hasLost(await store.findAccount(accountId), key);
    if (isLost) await this.#revoke(key, '');
    return isLost;
  }

  /** @returns True if anything was sent to the vault. */
  async #update(vault: Vault, keys: readonly StoredKey[], revoked: ReadonlySet<StoredKey>): Promise<boolean> {
    if (vault.status === undefined) return false;
    let isChanged = false;
    const { clock, log } = this.#deps;
    const send = async (update: string, request: () => Promise<unknown>): Promise<void> => {
      const id = `${vault.id} ${update}`;
      if (clock.monotonicMs() - (this.#refusedAtMs.get(id) ?? -Infinity) < REFUSED_PAUSE_MS) return;
      try {
        await request();
        isChanged = true;
      } catch (error) {
        // An unreachable vault has its own alarm.
        if (isOperatingError(error) && error.retryable) return;
        log.warn({ err: error, vault: vault.id }, 'a vault refused an update of an approval key');
        this.#refusedAtMs.set(id, clock.monotonicMs());
      }
    };
    // Revocations go first, so that a revoked key cannot pin another one.
    const revokedIds = [...revoked].map(({ credential }) => credential.credentialId);
    for (const credentialId of revokedIds)
      if ((findApprover(vault, credentialId)?.state ?? 'revoked') !== 'revoked')
        await send(`revoke ${credentialId}`, () => vault.ask('revokeApprover', { credentialId }));
    for (const { credential, endorsements: all } of keys.filter((key) => !revoked.has(key))) {
      const known = findApprover(vault, credential.credentialId);
      const endorsements = all
        .filter(({ accountId }) => known?.endorsedBy.includes(accountId) !== true)
        .map(({ approval }) => approval)
        .filter(
          ({ credentialId: id }) => !revokedIds.includes(id) && findApprover(vault, id)?.state === 'pinned',
        );
      if (known === undefined || (known.state === 'pending' && endorsements.length > 0))
        await send(`enrol ${credential.credentialId}`, () =>
          vault.ask('enrolApprover', { credential, endorsements }),
        );
    }
    return isChanged;
  }

  async #revoke(key: Pick<StoredKey, 'credential' | 'label'>, by: string): Promise<void> {
    const { credentialId, accountName } = key.credential;
    const { vaults, identity } = this.#deps;
    const results = await Promise.allSettled([
      this.#storeRevocation(credentialId),
      ...vaults.all
        .filter((vault) => findApprover(vault, credentialId) !== undefined)
        .map(({ ask }) => ask('revokeApprover', { credentialId })),
    ]);
    if (results[0].status === 'rejected' && results.every(({ status }) => status === 'rejected'))
      throw results[0].reason;
    identity.audit(by, 'approvalKeyRevoked', accountName, 'done', { name: key.label, credentialId });
    await vaults.refresh();
  }

  #storeRevocation(credentialId: string): Promise<void> {
    const { seals, clock } = this.#deps;
    return seals.setOnce(
      'approval_keys',
      { credential_id: credentialId },
      { revoked_wall_ms: Math.floor(clock.wallMs()) },
    );
  }

  async #get(credentialId: string): Promise<ApprovalKeyView> {
    const key = (await this.list()).find(({ credential }) => credential.credentialId === credentialId);
    if (key === undefined)
      throw requestErrors.PANEL_NOT_FOUND({ what: 'approval key', id: credentialId.slice(0, 20) });
    return key;
  }

  #view(credential: ApproverCredential, stored: StoredKey | undefined): ApprovalKeyView {
    const { vaults, identity } = this.#deps;
    const { cache } = identity.options;
    const known = vaults.all.flatMap((vault) => findApprover(vault, credential.credentialId) ?? []);
    const inVaults = vaults.all.map((vault) => ({
      vaultId: vault.id,
      state:
        vault.status === undefined
          ? ('unknown' as const)
          : (findApprover(vault, credential.credentialId)?.state ?? ('missing' as const)),
    }));
    const state =
      (['revoked', 'pinned'] as const).find((wanted) => known.some((one) => one.state === wanted)) ??
      (inVaults.every((one) => one.state === 'unknown') ? 'unknown' : 'pending');
    const endorserIds = new Set(known.flatMap(({ endorsedBy }) => endorsedBy));
    return {
      credential,
      displayName: cache.nameOf(credential.accountId),
      label: stored?.label ?? '',
      enrolledWallMs: stored?.enrolledWallMs ?? null,
      fingerprint: known[0]?.fingerprint ?? null,
      state: stored?.isRevoked === true ? 'revoked' : state,
      vaults: inVaults,
      endorsers: [...endorserIds].map((id) => ({ id, name: cache.findAccount(id)?.displayName ?? id })),
    };
  }
}

function parseRows(
  keys: readonly TableRow<'approval_keys'>[],
  endorsements: readonly TableRow<'approval_key_endorsements'>[],
): readonly StoredKey[] {
  return keys
    .map((row) => ({
      credential: JSON.parse(row.credential) as ApproverCredential,
      label: row.label,
      enrolledWallMs: row.enrolled_wall_ms,
      isRevoked: row.revoked_wall_ms !== null,
      endorsements: endorsements
        .filter((one) => one.credential_id === row.credential_id)
        .map((one) => ({
          accountId: one.account_id,
          approval: JSON.parse(one.approval) as Approval,
        })),
    }))
    .toSorted((a, b) => a.enrolledWallMs - b.enrolledWallMs);
}
