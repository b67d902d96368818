/** API contract for searching, verifying and exporting the audit log. */
import Type, { type Static } from 'typebox';
import { AUDIT_READERS, NAME_READERS } from '#appliance/business/base/model/roles.js';
import {
  frozen,
  nullable,
  opaqueObject,
  strict,
  text,
  type Frozen,
} from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { hints } from './messages.js';

const outcome = Type.Enum(['done', 'refused', 'failed'], {
  description: fillHint(requestHints.use, { choices: 'done, refused, failed' }),
});
const time = Type.Integer({ minimum: 0, description: requestHints.unixTime.en });
const logId = text(64, hints.logId.en);

const AuditEntryView = Type.Object({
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

const LogReportView = Type.Object({
  logId: Type.String(),
  size: Type.Number({ description: 'Size of the largest signed head.' }),
  verifiedHead: nullable(
    Type.Object({
      logId: Type.String(),
      size: Type.Number(),
      rootHash: Type.String(),
      wallMs: Type.Number(),
    }),
  ),
  sm2: Type.Optional(
    Type.Object(
      { size: Type.Number(), wallMs: Type.Number(), publicKey: Type.String() },
      { description: 'The newest verified head that has an SM2 signature.' },
    ),
  ),
  cosigners: Type.Array(Type.Object({ name: Type.String(), size: Type.Number(), wallMs: Type.Number() })),
  problem: nullable(
    Type.Object({
      kind: Type.Enum([
        'edited',
        'deleted',
        'inserted',
        'reordered',
        'truncated',
        'forked',
        'uncovered',
        'behind',
      ]),
      index: Type.Number({ description: 'The first bad entry.' }),
      lastIndex: Type.Number({
        description: 'Greater than index if the first bad entry is known only as a range.',
      }),
    }),
  ),
});

const AuditReportView = Type.Object({
  wallMs: Type.Number(),
  logs: Type.Array(LogReportView),
  unreachable: Type.Array(Type.String(), { description: 'Panels and vaults that did not answer.' }),
  isComplete: Type.Boolean({ description: 'True if no recording access can be missing.' }),
});

const VerificationView = frozen(
  Type.Object({
    progress: nullable(Type.Object({ done: Type.Number(), total: Type.Number() })),
    report: nullable(AuditReportView),
    acknowledged: Type.Array(Type.String(), { description: 'Logs whose problem was acknowledged.' }),
    failure: nullable(Type.String({ description: 'Why the last verification could not finish.' })),
  }),
);

export const AUDIT_API = {
  'GET /api/audit': {
    summary: 'Search the audit logs of all nodes, newest first',
    access: AUDIT_READERS,
    query: Type.Object(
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
    ),
    response: frozen(Type.Array(AuditEntryView)),
    isPassThrough: true,
  },
  'GET /api/audit/actors': {
    summary: 'List the names of the accounts that appear in the audit log and in change histories',
    access: NAME_READERS,
    response: Type.Array(
      Type.Object({ accountId: Type.String(), name: Type.String(), displayName: Type.String() }),
    ),
  },
  'GET /api/audit/accesses/:callId': {
    summary:
      "List who has accessed a call's recording or monitored it live; an empty list is proven only if the report is complete",
    access: AUDIT_READERS,
    params: Type.Object({ callId: text(64, requestHints.callId.en) }, strict),
    response: frozen(
      Type.Object({
        accesses: Type.Array(AuditEntryView),
        report: nullable(AuditReportView),
        isKnownCall: Type.Boolean({ description: 'False if there is no CDR with this ID.' }),
      }),
    ),
    isPassThrough: true,
  },
  'GET /api/audit/verification': {
    summary: "Get the progress and the last result of this node's verification",
    access: AUDIT_READERS,
    response: VerificationView,
  },
  'POST /api/audit/verification': {
    summary: 'Start verifying every entry of every audit log',
    access: AUDIT_READERS,
    response: VerificationView,
  },
  'GET /api/audit/export': {
    summary: 'Download all audit logs as JSON lines, for "wardline audit verify"',
    access: AUDIT_READERS,
    produces: 'application/x-ndjson',
    response: Type.String(),
  },
  'POST /api/audit/logs/:logId/repair': {
    summary: "Restore a log in the store from its node's disk",
    access: ['auditAdministrator'],
    params: Type.Object({ logId }, strict),
    response: Done,
  },
  'POST /api/audit/logs/:logId/acknowledge': {
    summary: 'Acknowledge the damage to a log, which ends its alarm',
    access: ['auditAdministrator'],
    params: Type.Object({ logId }, strict),
    body: Type.Object({ reason: text(500, requestHints.reason500.en) }, strict),
    response: Done,
  },
  'POST /api/peer/audit': {
    summary: 'Co-sign or report the heads of audit logs (node to node)',
    access: 'peer',
    body: Type.Object(
      {
        method: text(40, requestHints.methodName.en),
        params: opaqueObject<Readonly<Record<string, unknown>>>(),
      },
      strict,
    ),
    response: opaqueObject<unknown>(),
    isPassThrough: true,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof AUDIT_API> {}
}
