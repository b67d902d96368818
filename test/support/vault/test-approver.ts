/** People who sign statements for the key vault, as a browser or an authenticator does. */
import { createHash, generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { canonicalize } from 'json-canonicalize';
import type { Approval, ApproverCredential, Grant } from '#cluster/contracts/key-vault.js';

export interface TestApprover {
  readonly credential: ApproverCredential;
  readonly sign: (statement: object) => Approval;
}

/** Creates a person with a browser key. */
export function createApprover(accountId: string, accountName = accountId): TestApprover {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const spki = publicKey.export({ format: 'der', type: 'spki' });
  const credentialId = createHash('sha256').update(spki).digest('base64url');
  return {
    credential: {
      kind: 'browserKey',
      credentialId,
      accountId,
      accountName,
      publicKey: spki.toString('base64url'),
    },
    sign: (statement) => ({
      credentialId,
      signature: sign('sha256', Buffer.from(canonicalize(statement)), {
        key: privateKey,
        dsaEncoding: 'ieee-p1363',
      }).toString('base64url'),
    }),
  };
}

/** Creates a grant for `alice` that covers all of `call-1` for the next hour. */
export function createGrant(nowWallMs: number, changes: Partial<Grant> = {}): Grant {
  return {
    kind: 'grant',
    grantId: randomUUID(),
    siteId: 'test',
    requesterId: 'alice',
    callIds: ['call-1'],
    fromWallMs: 0,
    toWallMs: Number.MAX_SAFE_INTEGER,
    actions: ['play'],
    reason: 'complaint',
    caseNumber: 'C-1',
    notBeforeWallMs: nowWallMs,
    expiresWallMs: nowWallMs + 3_600_000,
    usesMax: 5,
    isBreakGlass: false,
    ...changes,
  };
}
