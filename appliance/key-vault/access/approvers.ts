/** The credentials whose signatures the vault accepts (continuity rule 26). */
import { canonicalize } from 'json-canonicalize';
import type { Approval, ApproverCredential, ApproverState } from '#cluster/contracts/key-vault.js';
import { refusal, vaultErrors } from '../errors.js';
import { formatFingerprint, isSameFingerprint } from '../fingerprint.js';
import type { VaultEvent } from '../journal/events.js';
import type { Journal } from '../journal/journal.js';
import { findPublicKey, isValidApproval } from './verify-approval.js';

const PENDING_MAX = 200;
const PENDING_PER_ACCOUNT_MAX = 10;
const APPROVALS_MAX = 20;

interface Approver {
  readonly credential: ApproverCredential;
  readonly fingerprint: string;
  /** The public key in a form that does not depend on how the credential encodes it. */
  readonly jwk: string;
  /** Credential IDs. */
  readonly endorsers: Set<string>;
  pinnedBy?: readonly string[];
  /** When the console pinned it, if two people had been pinned before. */
  recoveredWallMs?: number;
  isRevoked: boolean;
}

function findJwk(credential: ApproverCredential): string | undefined {
  const key = findPublicKey(credential);
  return key === undefined ? undefined : canonicalize(key.export({ format: 'jwk' }));
}

export class Approvers {
  readonly #journal: Journal;
  readonly #isDemo: boolean;
  readonly #approvers = new Map<string, Approver>();

  /** @param isDemo Treats every enrolled credential as pinned. Nothing of that outlasts the process. */
  constructor(journal: Journal, isDemo: boolean) {
    this.#journal = journal;
    this.#isDemo = isDemo;
    journal.subscribe((event, wallMs) => {
      this.#apply(event, wallMs);
    });
  }

  list(): readonly ApproverState[] {
    return [...this.#approvers.values()].map((approver) => this.#describe(approver));
  }

  /** The keys that the console has pinned after the first two people's. */
  get recoveries(): readonly { readonly fingerprint: string; readonly wallMs: number }[] {
    return [...this.#approvers.values()].flatMap(({ fingerprint, recoveredWallMs: wallMs }) =>
      wallMs === undefined ? [] : { fingerprint, wallMs },
    );
  }

  findPinned(credentialId: string): ApproverCredential | undefined {
    const approver = this.#approvers.get(credentialId);
    return approver !== undefined && this.#stateOf(approver) === 'pinned' ? approver.credential : undefined;
  }

  /** Returns the pinned credentials that have validly signed a statement. */
  findSigners(statement: object, approvals: readonly Approval[]): readonly ApproverCredential[] {
    if (approvals.length > APPROVALS_MAX)
      throw refusal(`a request may carry ${String(APPROVALS_MAX)} signatures`);
    return approvals.flatMap((approval) => {
      const credential = this.findPinned(approval.credentialId);
      return credential !== undefined && isValidApproval(credential, statement, approval) ? [credential] : [];
    });
  }

  /** Endorsements accumulate over several calls. One whose signer is not pinned in this vault does not count. */
  enrol(offered: ApproverCredential, endorsements: readonly Approval[]): ApproverState {
    const { credentialId, accountId, publicKey, kind } = offered;
    const approver = this.#approvers.get(credentialId) ?? this.#add(offered);
    const { credential } = approver;
    if (credential.accountId !== accountId || credential.publicKey !== publicKey || credential.kind !== kind)
      throw refusal('the credential ID already belongs to another account or key');
    if (this.#stateOf(approver) !== 'pending') return this.#describe(approver);
    for (const signer of this.findSigners(credential, endorsements)) {
      if (signer.accountId === accountId) throw refusal('a person cannot endorse their own credential');
      if (!approver.endorsers.has(signer.credentialId))
        this.#journal.append({ type: 'approverEndorsed', credentialId, byCredentialId: signer.credentialId });
    }
    const by = this.#endorsingAccounts(approver);
    if (by.length >= 2) this.#journal.append({ type: 'approverPinned', credentialId, by });
    return this.#describe(approver);
  }

  /**
   * The custodians' names are only typed, so the console counts as one endorser. It pins a key by itself only while no
   * other person has a pinned key, and so cannot add a second person behind the back of the first.
   */
  pinAtConsole(fingerprint: string, custodians: readonly string[]): ApproverState {
    const found = this.getByFingerprint(fingerprint);
    const {
      credential: { credentialId, accountId },
      state,
      endorsedBy,
    } = found;
    if (state === 'revoked') throw refusal('the credential is revoked; its owner must enrol a new one');
    if (state === 'pinned') return found;
    const everPinned = [...this.#approvers.values()].filter(({ pinnedBy }) => pinnedBy !== undefined);
    const hasEndorser = everPinned.some((one) => !one.isRevoked && one.credential.accountId !== accountId);
    if (hasEndorser && endorsedBy.length === 0)
      throw refusal(
        'the console stands in for only one endorser; another person with a pinned key must first endorse this key on the Keys page',
      );
    const isRecovery = new Set(everPinned.map(({ credential }) => credential.accountId)).size >= 2;
    this.#journal.append({
      type: 'approverPinned',
      credentialId,
      by: [...endorsedBy, ...custodians],
      isRecovery,
    });
    return this.getByFingerprint(fingerprint);
  }

  /** Idempotent and final. It needs no signature, because it only takes rights away. */
  revoke(peer: string, credentialId: string): void {
    if (this.#approvers.get(credentialId)?.isRevoked === false)
      this.#journal.append({ type: 'approverRevoked', credentialId, peer });
  }

  getByFingerprint(fingerprint: string): ApproverState {
    const found = this.list().find((approver) => isSameFingerprint(approver.fingerprint, fingerprint));
    if (found === undefined) throw refusal('no credential has that fingerprint; see the list of approvers');
    return found;
  }

  #add({ kind, credentialId, accountId, accountName, publicKey }: ApproverCredential): Approver {
    const credential = { kind, credentialId, accountId, accountName, publicKey };
    const jwk = findJwk(credential);
    if (jwk === undefined) {
      const expected =
        'a P-256 SPKI whose SHA-256 is the credential ID, or an ES256, EdDSA or RS256 COSE key';
      throw vaultErrors.VAULT_BAD_REQUEST({ field: 'credential.publicKey', expected });
    }
    const all = [...this.#approvers.values()];
    if (all.some((approver) => approver.jwk === jwk))
      throw refusal('the key is already enrolled under another ID');
    const pending = all.filter((approver) => this.#stateOf(approver) === 'pending');
    const own = pending.filter((approver) => approver.credential.accountId === accountId);
    if (pending.length >= PENDING_MAX || own.length >= PENDING_PER_ACCOUNT_MAX)
      throw refusal('too many credentials are pending; pin or revoke some first');
    this.#journal.append({ type: 'approverEnrolled', credential });
    return this.#approvers.get(credentialId) as Approver;
  }

  #stateOf({ isRevoked, pinnedBy }: Approver): ApproverState['state'] {
    if (isRevoked) return 'revoked';
    return pinnedBy !== undefined || this.#isDemo ? 'pinned' : 'pending';
  }

  /** An endorsement lapses if its credential is revoked before the second one arrives. */
  #endorsingAccounts({ endorsers }: Approver): readonly string[] {
    return [
      ...new Set([...endorsers].flatMap((credentialId) => this.findPinned(credentialId)?.accountId ?? [])),
    ];
  }

  #describe(approver: Approver): ApproverState {
    const { credential, fingerprint, pinnedBy } = approver;
    const endorsedBy = pinnedBy ?? this.#endorsingAccounts(approver);
    return { credential, fingerprint, state: this.#stateOf(approver), endorsedBy };
  }

  #apply(event: VaultEvent, wallMs: number): void {
    if (event.type === 'approverEnrolled') {
      const { credential } = event;
      this.#approvers.set(credential.credentialId, {
        credential,
        fingerprint: formatFingerprint(canonicalize(credential)),
        jwk: findJwk(credential) ?? '',
        endorsers: new Set(),
        isRevoked: false,
      });
    }
    const approver = 'credentialId' in event ? this.#approvers.get(event.credentialId) : undefined;
    if (approver === undefined) return;
    if (event.type === 'approverEndorsed') approver.endorsers.add(event.byCredentialId);
    else if (event.type === 'approverPinned') approver.pinnedBy = event.by;
    else if (event.type === 'approverRevoked') approver.isRevoked = true;
    if (event.type === 'approverPinned' && event.isRecovery === true) approver.recoveredWallMs = wallMs;
  }
}
