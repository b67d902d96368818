/** Routes for loaded files. The set-up mode waives nothing here: a sole founder's file waits for a second account. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { admit } from '#appliance/business/patients/access/index.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import {
  FILE_CHANGE_KINDS,
  FILE_STATES,
  SLICE_BASE64_LENGTH,
  type FileSummary,
} from '#cluster/contracts/his-bulk.js';
import { assertSecondPerson, findRefusal } from '#web-admin/auth/approvals.js';
import { IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { FILE_APPROVERS, FILE_HANDLERS } from './model/roles.js';

interface Asker extends Pick<Parts, 'commands' | 'identity'> {
  readonly account: { readonly accountId: string; readonly roles: readonly string[] };
}

const listed = { description: requestHints.listedValue.en };
const kind = Type.Enum([...FILE_CHANGE_KINDS], listed);
const from = Type.Optional(Type.Integer({ minimum: 0, maximum: 2 ** 31, ...listed }));
const next = nullable(Type.Integer({ description: 'Give it as `from` to get the following page.' }));

const File = Type.Object({
  id: Type.String(),
  interfaceId: Type.String(),
  state: Type.Enum([...FILE_STATES]),
  loadedByName: Type.String(),
  approverName: Type.String(),
  mayApprove: Type.Boolean(),
  loadedWallMs: Type.Number(),
  exportedWallMs: Type.Number(),
  expiresWallMs: Type.Number(),
  records: Type.Integer(),
  unreadable: Type.Integer(),
  stored: Type.Integer(),
  leftOut: Type.Integer(),
});

const Change = Type.Object({
  patientId: Type.String(),
  name: Type.String(),
  itemId: Type.String(),
  fields: Type.Array(Type.Object({ field: Type.String(), before: Type.String(), after: Type.String() })),
});

function peopleOf({ loadedBy }: FileSummary, { account }: Asker) {
  return { decision: 'fileChange', approverId: account.accountId, requesterIds: [loadedBy] } as const;
}

function mayApprove(file: FileSummary, asker: Asker): boolean {
  return (
    file.state === 'waiting' &&
    FILE_APPROVERS.some((role) => asker.account.roles.includes(role)) &&
    findRefusal(asker.identity, peopleOf(file, asker)) === undefined
  );
}

async function getFile({ commands }: Asker, id: string): Promise<FileSummary> {
  const [file] = (await commands.ask('business', 'loadedFiles', { id })).files;
  if (file === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'file', id });
  return file;
}

/** Only a second person learns how a file compares with the index. Otherwise loading one would be a way to look patients up. */
async function getFileToApprove(asker: Asker, id: string): Promise<FileSummary> {
  const file = await getFile(asker, id);
  assertSecondPerson(asker.identity, { ...peopleOf(file, asker), subject: id });
  return file;
}

const route = routeWith<Parts>();

export const fileRoutes = {
  'POST /api/his/interfaces/:interfaceId/load': route({
    summary: 'Upload the next slice of an HL7 batch file or of FHIR NDJSON, which then needs a second person',
    access: OPERATOR_ROLES,
    params: Type.Object({ interfaceId: text(32, hints.interfaceId.en) }),
    bodyBytesMax: SLICE_BASE64_LENGTH + 1000,
    body: Type.Object(
      {
        exportedWallMs: Type.Integer({ minimum: 1, description: hints.exportTime.en }),
        position: Type.Object(
          {
            offset: Type.Integer({ minimum: 0 }),
            fileId: Type.Optional(text(64, hints.fileOffset.en)),
          },
          { ...strict, description: hints.fileOffset.en },
        ),
        base64: text(SLICE_BASE64_LENGTH, hints.fileSlice.en),
        isLast: Type.Boolean({ description: hints.lastSlice.en }),
      },
      strict,
    ),
    response: frozen(
      Type.Object({
        next: Type.Object({ offset: Type.Integer(), fileId: Type.String() }),
        records: Type.Integer(),
        unreadable: Type.Integer(),
      }),
    ),
    async handle({ context, account, params: { interfaceId }, body, audit }) {
      const request = { ...body, interfaceId, by: account.accountId };
      const result = await admit(context, 'maintainIndex', { actor: account })('loadSlice', request);
      const detail = { recordsRead: String(result.records), recordsRefused: String(result.unreadable) };
      audit('hisFileLoaded', result.next.fileId, detail);
      return result;
    },
  }),
  'GET /api/his/files': route({
    summary: 'List up to 50 loaded files, the unfinished ones first, without patient data',
    access: FILE_HANDLERS,
    response: frozen(Type.Array(File)),
    async handle(asker) {
      const { files } = await asker.commands.ask('business', 'loadedFiles', {});
      return files.map((file) => {
        const { loadedBy, ...shown } = file;
        const loadedByName = asker.identity.options.cache.nameOf(loadedBy);
        return { ...shown, loadedByName, mayApprove: mayApprove(file, asker) };
      });
    },
  }),
  'GET /api/his/files/:id/problems': route({
    summary:
      'List the records of a file that cannot be read and, for its approver or once it is stored, those left out',
    access: FILE_HANDLERS,
    params: IdParams,
    query: Type.Object({ from }, strict),
    response: frozen(
      Type.Object({
        entries: Type.Array(Type.Object({ line: Type.Integer(), problem: Type.String() })),
        next,
      }),
    ),
    async handle(asker) {
      const { context, account, params, query } = asker;
      const file = await getFile(asker, params.id);
      const withDoubts = file.approverName !== '' || mayApprove(file, asker);
      const request = { id: file.id, from: query.from ?? 0, withDoubts };
      return admit(context, 'maintainIndex', { actor: account })('fileProblems', request);
    },
  }),
  'GET /api/his/files/:id/preview': route({
    summary: "Count what another person's waiting file would add and change",
    access: FILE_APPROVERS,
    params: IdParams,
    response: frozen(
      Type.Object({
        version: Type.String(),
        doubts: Type.Integer(),
        counts: Type.Array(Type.Object({ kind, isNew: Type.Boolean(), count: Type.Integer() })),
      }),
    ),
    async handle(asker) {
      const { id } = await getFileToApprove(asker, asker.params.id);
      return admit(asker.context, 'maintainIndex', { actor: asker.account })('filePreview', { id });
    },
  }),
  'GET /api/his/files/:id/changes': route({
    summary: "List one kind of what another person's waiting file would add or change; audited",
    access: FILE_APPROVERS,
    params: IdParams,
    query: Type.Object({ kind, effect: Type.Enum(['added', 'changed'], listed), from }, strict),
    response: frozen(Type.Object({ entries: Type.Array(Change), next })),
    async handle(asker) {
      const { context, account, params, query } = asker;
      const { id } = await getFileToApprove(asker, params.id);
      const request = { id, kind: query.kind, isNew: query.effect === 'added', from: query.from ?? 0 };
      const page = await admit(
        context,
        'reviewFile',
        { actor: account },
        { subject: id },
      )('fileChanges', request);
      return { entries: page.entries.map(({ kind, isNew, ...shown }) => shown), next: page.next };
    },
  }),
  'POST /api/his/files/:id/approve': route({
    summary:
      'Approve the previewed version of a file that another person has loaded; its records are then stored',
    access: FILE_APPROVERS,
    params: IdParams,
    body: Type.Object({ version: text(64, listed.description) }, strict),
    async handle(asker) {
      const { context, identity, account, params, body, audit } = asker;
      const { id, loadedBy, records } = await getFileToApprove(asker, params.id);
      const request = { id, version: body.version, approverName: account.name };
      await admit(context, 'maintainIndex', { actor: account })('approveFile', request);
      const requestedBy = identity.options.cache.nameOf(loadedBy);
      audit('hisFileChangeApproved', id, { requestedBy, recordsRead: String(records) });
    },
  }),
  'DELETE /api/his/files/:id': route({
    summary: 'Discard an unfinished file; records that have been stored stay in the index',
    access: FILE_HANDLERS,
    params: IdParams,
    async handle({ commands, params, audit }) {
      await commands.ask('business', 'discardFile', params);
      audit('hisFileDiscarded', params.id);
    },
  }),
};
