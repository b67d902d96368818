/** Shared schemas for searching, verifying and exporting the audit log. */
import Type, { type Static } from 'typebox';
import { strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { hints } from './messages.js';

const outcome = Type.Enum(['done', 'refused', 'failed'], {
  description: fillHint(requestHints.use, { choices: 'done, refused, failed' }),
});
const time = Type.Integer({ minimum: 0, description: requestHints.unixTime.en });

export const AuditEntryView = Type.Object({
  entryId: Type.String(),
  logId: Type.String(),
  index: Type.Number({ description: 'Position in the log, counted from 0.' }),
  isSigned: Type.Boolean({ description: 'False if the entry must not be trusted.' }),
  node: Type.String(),
  wallMs: Type.Number(),
  actor: Type.String({ description: 'Account ID; empty if no account was involved.' }),
  actorName: Type.String({ description: 'Display name of the actor.' }),
  action: Type.String(),
  subject: Type.String({ description: 'Target of the action.' }),
  outcome,
  detail: Type.Record(Type.String(), Type.String()),
});
export type AuditEntryView = Frozen<Static<typeof AuditEntryView>>;

export const AuditQuery = Type.Object(
  {
    from: Type.Optional(time),
    to: Type.Optional(time),
    actor: Type.Optional(text(64, requestHints.accountId.en)),
    action: Type.Optional(text(64, hints.action.en)),
    subject: Type.Optional(text(200, hints.target.en)),
    outcome: Type.Optional(outcome),
    before: Type.Optional(
      Type.String({
        pattern: '^\\d{1,16}:-?\\d{1,16}:.{0,64}$',
        description: hints.entryCursor.en,
      }),
    ),
    limit: Type.Integer({
      minimum: 1,
      maximum: 500,
      default: 100,
      description: requestHints.upTo500.en,
    }),
  },
  strict,
);
export type AuditQuery = Static<typeof AuditQuery>;
