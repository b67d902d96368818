/** API contract for the key vaults and approval keys. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { ENDORSER_ROLES, KEY_HOLDER_ROLES, KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { hints } from './messages.js';

const credentialId = text(1024, hints.approvalKeyId.en);
const vaultId = text(8, hints.vaultId.en);

export const RetentionClassField = Type.Enum([...RETENTION_CLASSES], {
  description: fillHint(requestHints.use, { choices: RETENTION_CLASSES.join(', ') }),
});

/** A signature by an approval key (`Approval` in cluster/contracts/key-vault.ts). */
export const ApprovalField = Type.Object(
  {
    credentialId,
    signature: text(2048, hints.approvalSignature.en),
    assertion: Type.Optional(
      Type.Object(
        {
          authenticatorData: text(2048, hints.approvalSignature.en),
          clientDataJSON: text(4096, hints.approvalSignature.en),
        },
        { ...strict, description: hints.approvalSignature.en },
      ),
    ),
  },
  { ...strict, description: hints.approvalSignature.en },
);

const ApprovalKeyView = Type.Object({
  credential: Type.Object(
    {
      kind: Type.Enum(['browserKey', 'passkey']),
      credentialId: Type.String(),
      accountId: Type.String(),
      accountName: Type.String(),
      publicKey: Type.String(),
    },
    { description: 'The statement that an endorser signs.' },
  ),
  displayName: Type.String({ description: 'Of the account.' }),
  label: Type.String(),
  enrolledWallMs: nullable(Type.Number({ description: 'Null if only a vault knows the key.' })),
  fingerprint: nullable(Type.String({ description: 'As a vault reports it; null until one has the key.' })),
  state: Type.Enum(['pending', 'pinned', 'revoked', 'unknown'], {
    description: 'pinned: in at least one vault. unknown: no vault is responding.',
  }),
  vaults: Type.Array(
    Type.Object({
      vaultId: Type.String(),
      state: Type.Enum(['pending', 'pinned', 'revoked', 'missing', 'unknown']),
    }),
  ),
  endorsers: Type.Array(Type.Object({ id: Type.String(), name: Type.String() })),
});
export type ApprovalKeyView = Frozen<Static<typeof ApprovalKeyView>>;

const VaultView = Type.Object({
  vaultId: Type.String(),
  location: Type.String(),
  state: Type.String({
    description: 'unsealed, sealed, uninitialised, tokenMissing, wrongPin or unreachable',
  }),
  problem: nullable(Type.String({ description: 'Why the vault is unreachable.' })),
  token: nullable(Type.Object({ label: Type.String(), model: Type.String(), isSoftware: Type.Boolean() })),
  keys: Type.Array(
    Type.Object({
      fingerprint: Type.String(),
      retentionClass: RetentionClassField,
      period: Type.String(),
      createdWallMs: Type.Number(),
      expiresWallMs: Type.Number(),
      destroyableWallMs: Type.Number(),
      destroyedWallMs: nullable(Type.Number()),
    }),
  ),
});
export type VaultView = Frozen<Static<typeof VaultView>>;

const CERTIFICATE_KINDS = [...RETENTION_CLASSES, 'signing', 'destruction'] as const;

export const KEYS_API = {
  'GET /api/vaults': {
    summary: 'List the key vaults and their encryption keys',
    access: KEY_READER_ROLES,
    response: frozen(Type.Array(VaultView)),
  },
  'GET /api/vaults/backlog': {
    summary: 'Count the recording parts that each reachable vault cannot decrypt yet',
    access: KEY_READER_ROLES,
    response: frozen(Type.Array(Type.Object({ vaultId: Type.String(), parts: Type.Integer() }))),
  },
  'POST /api/vaults/:vaultId/rotate': {
    summary: 'Generate new encryption keys now; existing recordings stay readable',
    access: ['securityAdministrator'],
    params: Type.Object({ vaultId }, strict),
    response: Done,
  },
  'GET /api/vaults/:vaultId/certificates/:kind': {
    summary: 'Download a public OpenPGP certificate of a vault',
    access: KEY_READER_ROLES,
    params: Type.Object(
      {
        vaultId,
        kind: Type.Enum([...CERTIFICATE_KINDS], {
          description: fillHint(requestHints.use, { choices: CERTIFICATE_KINDS.join(', ') }),
        }),
      },
      strict,
    ),
    response: Type.String(),
    produces: 'application/pgp-keys',
  },
  'GET /api/approval-keys': {
    summary: 'List all approval keys',
    access: KEY_READER_ROLES,
    response: frozen(Type.Array(ApprovalKeyView)),
  },
  'GET /api/approval-keys/own': {
    summary: "List this account's approval keys",
    access: KEY_HOLDER_ROLES,
    response: frozen(Type.Array(ApprovalKeyView)),
  },
  'POST /api/approval-keys': {
    summary: 'Enrol an approval key for this account; it is pending until two other people endorse it',
    access: KEY_HOLDER_ROLES,
    body: Type.Object(
      {
        kind: Type.Enum(['browserKey', 'passkey'], {
          description: fillHint(requestHints.use, { choices: 'browserKey, passkey' }),
        }),
        key: text(1024, hints.approvalPublicKey.en),
        label: text(64, requestHints.name64.en),
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/approval-keys/endorse': {
    summary: "Endorse another person's approval key by signing its credential",
    access: ENDORSER_ROLES,
    body: Type.Object({ credentialId, approval: ApprovalField }, strict),
    response: Done,
  },
  'POST /api/approval-keys/revoke': {
    summary: 'Revoke an approval key permanently; only the security administrator can revoke those of others',
    access: KEY_HOLDER_ROLES,
    body: Type.Object({ credentialId }, strict),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof KEYS_API> {}
}
