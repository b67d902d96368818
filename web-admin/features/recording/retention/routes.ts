/** Routes and scheduled tasks for retention periods, codecs, legal holds and expiry. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { RETENTION_APPROVER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { routeWith } from '#web-admin/http/route.js';
import { backUpRecording } from '../../site/backups/routes.js';
import { ApprovalField } from '../keys/schemas.js';
import { clockWatchRoutes, setUpClockWatch } from './clock-watch.js';
import { changeCodecs, describeCodecs } from './codecs.js';
import { ExpiryJob, formatCallIds, keysOf } from './expiry-job.js';
import { ExpiryLedger } from './expiry-ledger.js';
import type { Parts } from './feature.js';
import { Holds } from './holds.js';
import { hints } from './messages.js';
import { CERTIFICATE_FILES, RETENTION_READER_ROLES } from './model/retention-rules.js';
import { Periods } from './periods.js';
import {
  callId,
  CallRetentionView,
  ClassChange,
  codecsByClass,
  CodecsView,
  DestructionView,
  ErasureView,
  HoldView,
  keyFields,
  NewHold,
  PeriodsView,
  reason,
  wallMs,
  yearsByClass,
} from './schemas.js';

const UPCOMING_MAX = 12;
const EXPIRY_RETRY_MS = 3_600_000;

export function setUp(parts: Parts) {
  const { schedule, live, isTaskRunner, store } = parts;
  const periods = new Periods(parts);
  schedule({
    name: 'retention-periods',
    scope: 'site',
    cron: '*/5 * * * *',
    run: () => periods.sync(),
  });
  live.addAlarms(() => (isTaskRunner() ? periods.alarms() : []));
  const holds = new Holds(parts);
  const expiry = new ExpiryJob(parts, (callId) => backUpRecording(parts, callId));
  schedule({
    name: 'expiry',
    scope: 'site',
    cron: '40 3 * * *',
    pauseMs: EXPIRY_RETRY_MS,
    run: () => expiry.run().then(() => (expiry.hasFailed ? AGAIN : IDLE)),
  });
  live.addAlarms(() => expiry.alarms());
  const ledger = new ExpiryLedger(store);
  setUpClockWatch(parts);
  return { periods, holds, ledger };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/retention/periods': route({
    summary: 'Get the retention periods, and any change that is waiting for signatures',
    access: RETENTION_READER_ROLES,
    response: frozen(PeriodsView),
    handle: ({ periods }) => periods.describe(),
  }),
  'POST /api/retention/periods': route({
    summary: 'Change the retention periods; a shorter period takes effect once two people have signed',
    access: ['complianceOfficer'],
    body: Type.Object({ ...yearsByClass, reason }, strict),
    revision: async ({ vaults, periods }) => {
      await vaults.refresh();
      return (await periods.describe()).revision;
    },
    async handle({ periods, account, body: { reason, ...years } }) {
      await periods.propose(account.accountId, years, reason);
    },
  }),
  'POST /api/retention/periods/sign': route({
    summary: 'Sign the pending change, which is identified by its wallMs',
    access: RETENTION_APPROVER_ROLES,
    body: Type.Object({ wallMs, approval: ApprovalField }, strict),
    async handle({ periods, account, body }) {
      await periods.sign(account.accountId, body.wallMs, body.approval);
    },
  }),
  'DELETE /api/retention/periods/pending': route({
    summary: 'Discard the pending change',
    access: RETENTION_APPROVER_ROLES,
    async handle({ periods, account }) {
      await periods.withdraw(account.accountId);
    },
  }),
  'GET /api/retention/codecs': route({
    summary: 'Get the codec in which each retention class is recorded',
    access: RETENTION_READER_ROLES,
    response: frozen(CodecsView),
    handle: ({ parts }) => describeCodecs(parts),
  }),
  'PUT /api/retention/codecs': route({
    summary: 'Choose the codecs of new recordings; emergency calls are always recorded in G.711',
    access: ['complianceOfficer'],
    body: Type.Object({ ...codecsByClass, reason }, strict),
    revision: async ({ parts }) => (await describeCodecs(parts)).revision,
    async handle({ parts, account, body: { reason, ...codecs } }) {
      await changeCodecs(parts, account.accountId, codecs, reason);
    },
  }),
  'GET /api/retention/holds': route({
    summary: 'List the active legal holds and the last 100 released ones',
    access: RETENTION_READER_ROLES,
    response: frozen(Type.Array(HoldView)),
    handle: ({ holds }) => holds.list(),
  }),
  'POST /api/retention/holds': route({
    summary: 'Place a legal hold on a call, or on every call that overlaps a time range',
    access: ['complianceOfficer'],
    body: NewHold,
    response: frozen(HoldView),
    handle: ({ holds, account, body }) => holds.place(account.accountId, body),
  }),
  'GET /api/retention/calls/:callId': route({
    summary: "Get a recording's retention class, expiry and holds",
    access: RETENTION_READER_ROLES,
    params: Type.Object({ callId }, strict),
    response: frozen(CallRetentionView),
    handle: ({ holds, params }) => holds.describeCall(params.callId),
  }),
  'POST /api/retention/calls/:callId/class': route({
    summary: 'Raise the retention class of a recording; this cannot be undone',
    access: ['complianceOfficer'],
    params: Type.Object({ callId }, strict),
    body: ClassChange,
    async handle({ holds, account, params, body }) {
      await holds.raiseClass(account.accountId, params.callId, body);
    },
  }),
  'GET /api/retention/expiry': route({
    summary:
      'List the keys that expire next, the destroyed keys, and recordings erased after a hold was released',
    access: RETENTION_READER_ROLES,
    response: frozen(
      Type.Object({
        upcoming: Type.Array(
          Type.Object({ ...keyFields, parts: Type.Integer(), destroyableWallMs: Type.Number() }),
        ),
        destructions: Type.Array(DestructionView),
        lateErasures: Type.Array(ErasureView),
      }),
    ),
    async handle({ vaults, ledger }) {
      const next = keysOf(vaults)
        .filter(({ destroyedWallMs }) => destroyedWallMs === null)
        .sort((a, b) => a.destroyableWallMs - b.destroyableWallMs)
        .slice(0, UPCOMING_MAX);
      const [counts, destructions, lateErasures] = await Promise.all([
        ledger.countParts(next),
        ledger.listDestructions(),
        ledger.listLateErasures(),
      ]);
      const upcoming = next.map((key) => ({ ...key, parts: counts.get(key.fingerprint) ?? 0 }));
      return { upcoming, destructions, lateErasures };
    },
  }),
  'GET /api/retention/certificates/:fingerprint/:file': route({
    summary: 'Download a file of a destruction certificate',
    access: RETENTION_READER_ROLES,
    params: Type.Object(
      {
        fingerprint: text(64, hints.destroyedKey.en),
        file: Type.Enum([...CERTIFICATE_FILES], {
          description: fillHint(requestHints.use, { choices: CERTIFICATE_FILES.join(', ') }),
        }),
      },
      strict,
    ),
    response: Type.String(),
    produces: 'text/plain',
    async handle({ ledger, params, reply }) {
      const { fingerprint, file } = params;
      const certificate = await ledger.findCertificate(fingerprint);
      if (certificate === undefined)
        throw requestErrors.PANEL_NOT_FOUND({ what: 'certificate', id: fingerprint });
      const { statement, signature, publicKey } = certificate;
      const files = { 'statement.json': statement, 'statement.json.asc': signature, 'vault.asc': publicKey };
      const content = file === 'calls.txt' ? formatCallIds(await ledger.callIdsOf(fingerprint)) : files[file];
      return reply.type('text/plain; charset=utf-8').send(content);
    },
  }),
  ...clockWatchRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
