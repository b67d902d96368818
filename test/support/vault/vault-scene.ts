/** Plays the recorder and the panel for tests of the key vault, on a fake clock. */
import { randomUUID } from 'node:crypto';
import { canonicalize } from 'json-canonicalize';
import type { AuditProof } from '#cluster/contracts/audit.js';
import { Frontier, hashLeaf, proveConsistency, proveInclusion } from '#cluster/audit/merkle.js';
import { signHead } from '#cluster/audit/verify-proof.js';
import { FakeClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import type { Grant, KeyVaultContract } from '#cluster/contracts/key-vault.js';
import type { KeyPacket, RetentionClass } from '#cluster/contracts/recorder.js';
import { openSegment } from '#cluster/openpgp/open-segment.js';
import { createSessionKey, readRecipient, encryptSegment } from '#cluster/openpgp/segment.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { createTestCa } from '../pki/test-credentials.js';
import { assert, assertRejects, type TestContext } from '../spec.js';
import { createApprover, createGrant, type TestApprover } from './test-approver.js';
import { startTestVault, type TestVault, type TestVaultOptions } from './test-vault.js';

export const DAY_MS = 86_400_000;
export const MARKER = 'the caller says something private';
export const START_WALL_MS = Date.parse('2020-02-01T00:00:00Z');

export type AccessRequest = ParamsOf<KeyVaultContract['openAccess']>;

export interface TestPart {
  readonly sessionKey: Buffer;
  /** In the order of the vaults. */
  readonly keyPackets: readonly KeyPacket[];
  /** Three segments of 2 s in base64, from `START_WALL_MS`. */
  readonly segments: readonly string[];
}

/** An audit log in memory. */
export class TestAuditLog {
  readonly logId: string;
  readonly #credentials: Credentials;
  readonly #frontier = new Frontier();
  readonly #subtrees: (readonly Buffer[])[] = [];

  constructor(logId: string, credentials: Credentials) {
    this.logId = logId;
    this.#credentials = credentials;
  }

  append(entry: AuditProof['entry'], fromSize: number): AuditProof {
    const index = this.#subtrees.push(this.#frontier.append(hashLeaf(canonicalize(entry)))) - 1;
    const { size, root } = this.#frontier;
    const read = (lastIndex: number, level: number): Buffer => this.#subtrees[lastIndex]![level]!;
    const hex = (path: Buffer[]): string[] => path.map((hash) => hash.toString('hex'));
    const head = { logId: this.logId, size, rootHash: root.toString('hex'), wallMs: entry.wallMs };
    return {
      entry,
      index,
      inclusion: hex(proveInclusion(read, index, size)),
      signedHead: { head, signature: signHead(this.#credentials, head), cosignatures: [] },
      consistency: { fromSize, path: hex(proveConsistency(read, Math.min(fromSize, size), size)) },
    };
  }
}

export interface RequestChanges {
  readonly grant?: Partial<Grant>;
  /** Default: Bob. */
  readonly signer?: TestApprover;
  /** Default: Alice. Null leaves the grant with one signature. */
  readonly cosigner?: TestApprover | null;
  readonly callId?: string;
  readonly action?: AccessRequest['action'];
  readonly entry?: Partial<AuditProof['entry']>;
  readonly log?: TestAuditLog;
}

export class VaultScene {
  readonly issue = createTestCa();
  readonly clock = new FakeClock({ wallMs: START_WALL_MS });
  readonly log = new TestAuditLog('a-1', this.issue('admin.a'));
  /** The requester. */
  readonly alice = createApprover('alice');
  /** The approver. */
  readonly bob = createApprover('bob');

  /** Starts a vault, and enrols Alice and Bob. */
  async startVault(
    t: Pick<TestContext, 'defer'>,
    options: Partial<TestVaultOptions> = {},
  ): Promise<TestVault> {
    const vault = await startTestVault(t, { issue: this.issue, clock: this.clock, ...options });
    await this.enrol(vault);
    return vault;
  }

  async enrol(vault: TestVault): Promise<void> {
    for (const { credential } of [this.alice, this.bob])
      await vault.panel('enrolApprover', { credential, endorsements: [] });
  }

  async record(
    vaults: readonly TestVault[],
    callId = 'call-1',
    retentionClass: RetentionClass = 'emergency',
  ): Promise<TestPart> {
    const recipients = await Promise.all(
      vaults.map(async ({ vaultId, panel }) =>
        readRecipient(vaultId, (await panel('certificates')).encryption[retentionClass], this.clock.wallMs()),
      ),
    );
    const { sessionKey, keyPackets } = await createSessionKey(recipients);
    const segments = [0, 1, 2].map((seq) => {
      const startWallMs = START_WALL_MS + seq * 2000;
      const header = {
        callId,
        partId: 'part-1',
        seq,
        startWallMs,
        samples: 16_000,
        codec: 'PCMA',
      } as const;
      return encryptSegment(sessionKey, header, Buffer.alloc(32_000, MARKER)).toString('base64');
    });
    return { sessionKey, keyPackets, segments };
  }

  /** Builds a request that the vault accepts, unless it is changed. */
  async request(vault: TestVault, changes: RequestChanges = {}): Promise<AccessRequest> {
    const {
      signer = this.bob,
      cosigner = this.alice,
      callId = 'call-1',
      action = 'play',
      log = this.log,
    } = changes;
    const grant = createGrant(this.clock.wallMs(), changes.grant);
    const entry: AuditProof['entry'] = {
      entryId: randomUUID(),
      node: 'a',
      wallMs: this.clock.wallMs(),
      actor: grant.requesterId,
      action: 'recordingAccessed',
      subject: callId,
      outcome: 'done',
      detail: { grantId: grant.grantId, action, vaultId: vault.vaultId },
      ...changes.entry,
    };
    const { size } = await vault.panel('auditSize', { logId: log.logId });
    const approval = {
      ...signer.sign(grant),
      ...(cosigner === null ? {} : { cosignature: cosigner.sign(grant) }),
    };
    return { grant, approval, callId, action, audit: log.append(entry, size) };
  }

  async open(vault: TestVault, changes: RequestChanges = {}): Promise<string> {
    return (await vault.panel('openAccess', await this.request(vault, changes))).accessId;
  }

  /** Obtains a grant, and checks that the released keys decrypt the part. */
  async assertPlays(
    vault: TestVault,
    { segments }: Pick<TestPart, 'segments'>,
    keyPacket: KeyPacket,
    changes: RequestChanges = {},
  ): Promise<void> {
    const { keys } = await vault.panel('releaseKeys', {
      accessId: await this.open(vault, changes),
      keyPacket,
      segments,
    });
    const opened = segments.map((segment, index) =>
      openSegment(Buffer.from(keys[index]!, 'base64'), Buffer.from(segment, 'base64')),
    );
    assert.equal(
      opened.map(({ data }) => data.includes(MARKER)),
      [true, true, true],
    );
  }
}

export function assertFails(work: Promise<unknown>, code: string): Promise<unknown> {
  return assertRejects(work, (error) => isOperatingError(error, code));
}

/** Checks that a request is refused, and that the journal's last line gives the reason. */
export async function assertRefused(vault: TestVault, work: Promise<unknown>, reason: RegExp): Promise<void> {
  const error = (await assertRejects(work, reason)) as Error;
  const event = vault.journalEvents().at(-1);
  assert.ok(
    event?.type === 'refused' && error.message.endsWith(event.reason),
    `not journalled: ${error.message}`,
  );
}

export async function alarmCodesOf(vault: TestVault): Promise<readonly string[]> {
  return (await vault.panel('status')).alarms.map(({ code }) => code);
}
