/** Shared schemas for the key vaults and approval keys. */
import Type, { type Static } from 'typebox';
import { nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { hints } from './messages.js';

export const credentialId = text(1024, hints.approvalKeyId.en);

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

export const ApprovalKeyView = Type.Object({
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

export const VaultView = Type.Object({
  vaultId: Type.String(),
  hostId: Type.String({ description: 'The machine that runs it.' }),
  location: Type.String(),
  state: Type.String({
    description: 'unsealed, sealed, uninitialised, tokenMissing, wrongPin or unreachable',
  }),
  problem: nullable(Type.String({ description: 'Why the vault is unreachable.' })),
  token: nullable(Type.Object({ label: Type.String(), model: Type.String(), isSoftware: Type.Boolean() })),
  hasWeakPin: Type.Boolean({ description: 'Known once the vault has been unlocked.' }),
  replacedTokens: nullable(
    Type.Enum(['needed', 'unused'], { description: 'Null if the vault keeps none, or is locked.' }),
  ),
  keys: Type.Array(
    Type.Object({
      fingerprint: Type.String(),
      retentionClass: RetentionClassField,
      period: Type.String(),
      createdWallMs: Type.Number(),
      expiresWallMs: Type.Number(),
      destroyableWallMs: Type.Number(),
      destroyedWallMs: nullable(Type.Number()),
      isInFormerToken: Type.Optional(Type.Boolean()),
    }),
  ),
});
export type VaultView = Frozen<Static<typeof VaultView>>;

export const NewApprovalKey = Type.Object(
  {
    kind: Type.Enum(['browserKey', 'passkey'], {
      description: fillHint(requestHints.use, { choices: 'browserKey, passkey' }),
    }),
    key: text(1024, hints.approvalPublicKey.en),
    label: text(64, requestHints.name64.en),
  },
  strict,
);
export type NewApprovalKey = Static<typeof NewApprovalKey>;
