/** Shared schemas for retention periods, codecs, legal holds and destruction certificates. */
import Type, { type Static } from 'typebox';
import { filled, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { RECORDING_CODECS } from '#cluster/base/recording-policy.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { RetentionClassField } from '../keys/schemas.js';
import { hints } from './messages.js';

export const wallMs = Type.Integer({ minimum: 0, maximum: 8e12, description: requestHints.unixTime.en });
export const callId = text(64, requestHints.callId.en);
export const reason = filled(500, requestHints.reason500.en);
const years = Type.Integer({
  minimum: 2,
  maximum: 100,
  description: hints.years.en,
});
export const yearsByClass = { emergency: years, outpatient: years, inpatient: years };

export const PeriodsView = Type.Object({
  years: nullable(Type.Object(yearsByClass, { description: 'Null if no vault is responding.' })),
  revision: Type.String(),
  pending: nullable(
    Type.Object({
      change: Type.Object(
        { kind: Type.Literal('retention'), siteId: Type.String(), wallMs, years: Type.Object(yearsByClass) },
        { description: 'The statement that two people sign.' },
      ),
      reason: Type.String(),
      proposedByName: Type.String(),
      signers: Type.Array(Type.Object({ id: Type.String(), name: Type.String() })),
    }),
  ),
});
export type PeriodsView = Frozen<Static<typeof PeriodsView>>;

const codec = Type.Enum([...RECORDING_CODECS], {
  description: fillHint(requestHints.use, { choices: RECORDING_CODECS.join(', ') }),
});
export const codecsByClass = { emergency: codec, outpatient: codec, inpatient: codec };

export const CodecsView = Type.Object({
  codecs: Type.Object(codecsByClass),
  revision: Type.String(),
  nodes: Type.Array(
    Type.Object({
      nodeId: Type.String(),
      opusMs: Type.Number(),
      fallbackMs: Type.Number({
        description: 'Stored in G.711 for lack of CPU, or because the encoder failed.',
      }),
    }),
    { description: 'The audio that was due for Opus since each responding recorder started.' },
  ),
});
export type CodecsView = Frozen<Static<typeof CodecsView>>;

export const HoldView = Type.Object({
  holdId: Type.String({ description: 'The subject of a releaseHold request (POST /api/approvals).' }),
  callId: nullable(Type.String({ description: 'Null for a time range.' })),
  fromWallMs: nullable(Type.Number()),
  toWallMs: nullable(Type.Number()),
  reason: Type.String(),
  caseNumber: Type.String(),
  placedByName: Type.String(),
  placedWallMs: Type.Number(),
  releasedWallMs: nullable(Type.Number()),
  isReleaseRequested: Type.Boolean(),
});
export type HoldView = Frozen<Static<typeof HoldView>>;

export const CallRetentionView = Type.Object({
  retentionClass: nullable(RetentionClassField),
  keptUntilWallMs: nullable(
    Type.Number({ description: 'The end of the period. Null if no vault is responding, or after erasure.' }),
  ),
  longerClasses: Type.Array(RetentionClassField, { description: 'The classes to which it can be raised.' }),
  expiredWallMs: nullable(Type.Number({ description: 'When its destruction began.' })),
  holds: Type.Array(HoldView, { description: 'The active holds that cover the call.' }),
});
export type CallRetentionView = Frozen<Static<typeof CallRetentionView>>;

export const keyFields = {
  fingerprint: Type.String(),
  vaultId: Type.String(),
  retentionClass: Type.String(),
  period: Type.String(),
};

export const DestructionView = Type.Object({
  ...keyFields,
  calls: Type.Integer(),
  destroyedWallMs: Type.Number(),
});
export type DestructionView = Frozen<Static<typeof DestructionView>>;

export const ErasureView = Type.Object({ callId: Type.String(), erasedWallMs: Type.Number() });
export type ErasureView = Frozen<Static<typeof ErasureView>>;

export const NewHold = Type.Object(
  {
    callId: Type.Optional(callId),
    fromWallMs: Type.Optional(wallMs),
    toWallMs: Type.Optional(wallMs),
    reason,
    caseNumber: text(100, requestHints.caseNumber.en),
  },
  strict,
);
export type NewHold = Static<typeof NewHold>;

export const ClassChange = Type.Object({ retentionClass: RetentionClassField, reason }, strict);
export type ClassChange = Static<typeof ClassChange>;
