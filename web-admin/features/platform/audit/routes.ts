/** Routes for searching, verifying and exporting the audit log. */
import { Readable } from 'node:stream';
import Type from 'typebox';
import { actorNameOf } from '#appliance/business/base/model/audit-actors.js';
import { AUDIT_READERS, NAME_READERS } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import type { AuditFilter, FoundEntry } from '#cluster/audit/audit-port.js';
import { AUDIT_PEER_CONTRACT } from '#cluster/audit/peer-contract.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { AuditEntryView, AuditQuery } from './schemas.js';

const logId = text(64, hints.logId.en);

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

function filterOf({ from, to, before, ...fields }: AuditQuery): AuditFilter {
  const [wallMs, index, ...logId] = before?.split(':') ?? [];
  return {
    ...fields,
    fromWallMs: from ?? 0,
    ...(to === undefined ? {} : { toWallMs: to + 1 }),
    ...(before === undefined
      ? {}
      : { before: { wallMs: Number(wallMs), index: Number(index), logId: logId.join(':') } }),
  };
}

function viewEntry({ context }: Parts, entry: FoundEntry): AuditEntryView {
  return {
    ...entry,
    actorName: actorNameOf(context, entry),
  };
}

/** Returns the problem that the last verification found, as the detail of an audit entry. */
function getProblem({ auditLog }: Parts, logId: string): Readonly<Record<string, string>> {
  const problem = auditLog.verification.report?.logs.find((log) => log.logId === logId)?.problem ?? undefined;
  if (problem === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'damaged audit log', id: logId });
  return { problem: problem.kind, index: String(problem.index) };
}

export function setUp({ schedule, auditLog, operations }: Parts): void {
  operations.addCommands(AUDIT_PEER_CONTRACT, auditLog.peerHandlers);
  // Every node runs it, because each has its own replica of the store.
  schedule({
    name: 'audit-verification',
    cron: '40 2 * * *',
    run: () => auditLog.verify(),
  });
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/audit': route({
    summary: 'Search the audit logs of all nodes, newest first',
    access: AUDIT_READERS,
    query: AuditQuery,
    response: frozen(Type.Array(AuditEntryView)),
    isPassThrough: true,
    handle: async ({ parts, auditLog, query }) =>
      (await auditLog.search(filterOf(query))).map((entry) => viewEntry(parts, entry)),
  }),
  'GET /api/audit/actors': route({
    summary: 'List the names of the accounts that appear in the audit log and in change histories',
    access: NAME_READERS,
    response: Type.Array(
      Type.Object({ accountId: Type.String(), name: Type.String(), displayName: Type.String() }),
    ),
    handle: ({ identity }) =>
      identity.options.cache.accounts.map(({ accountId, name, displayName }) => ({
        accountId,
        name,
        displayName,
      })),
  }),
  'GET /api/audit/accesses/:callId': route({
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
    async handle({ parts, auditLog, records, params: { callId } }) {
      const [{ accesses, report }, call] = await Promise.all([
        auditLog.findAccesses(callId),
        records.findCall(callId),
      ]);
      return {
        accesses: accesses.map((entry) => viewEntry(parts, entry)),
        report,
        isKnownCall: call !== undefined,
      };
    },
  }),
  'GET /api/audit/verification': route({
    summary: "Get the progress and the last result of this node's verification",
    access: AUDIT_READERS,
    response: VerificationView,
    handle: ({ auditLog }) => auditLog.verification,
  }),
  'POST /api/audit/verification': route({
    summary: 'Start verifying every entry of every audit log',
    access: AUDIT_READERS,
    response: VerificationView,
    handle({ auditLog }) {
      if (auditLog.verification.progress === null) void auditLog.verify();
      return auditLog.verification;
    },
  }),
  // A GET, so that the browser can save a file of any size without holding it in memory.
  'GET /api/audit/export': route({
    summary: 'Download all audit logs as JSON lines, for "wardline audit verify"',
    access: AUDIT_READERS,
    produces: 'application/x-ndjson',
    response: Type.String(),
    async handle({ auditLog, clock, settings, reply, audit }) {
      audit('auditExported');
      const lines = await auditLog.openExport();
      const time = new Date(clock.wallMs()).toISOString().replaceAll(/[-:]|\.\d+/g, '');
      return reply
        .type('application/x-ndjson')
        .header('content-disposition', `attachment; filename="audit-${settings.siteId}-${time}.jsonl"`)
        .send(Readable.from(lines, { objectMode: false }));
    },
  }),
  'POST /api/audit/logs/:logId/repair': route({
    summary: "Restore a log in the store from its node's disk",
    access: ['auditAdministrator'],
    params: Type.Object({ logId }, strict),
    async handle({ parts, auditLog, params: { logId }, audit }) {
      const problem = getProblem(parts, logId);
      await auditLog.repair(logId);
      audit('auditLogRepaired', logId, problem);
    },
  }),
  'POST /api/audit/logs/:logId/acknowledge': route({
    summary: 'Acknowledge the damage to a log, which ends its alarm',
    access: ['auditAdministrator'],
    params: Type.Object({ logId }, strict),
    body: Type.Object({ reason: text(500, requestHints.reason500.en) }, strict),
    handle({ parts, params: { logId }, body, audit }) {
      const detail = { ...getProblem(parts, logId), reason: body.reason };
      audit('auditProblemAcknowledged', logId, detail);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
