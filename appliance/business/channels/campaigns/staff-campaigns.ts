/** What the staff may see and change of campaigns. The business process runs them. */
import Type from 'typebox';
import { buffer } from 'node:stream/consumers';
import type { ParamsOf } from '#cluster/base/contract.js';
import { decodeText } from '#cluster/base/decode-text.js';
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type {
  CampaignDetail,
  CampaignProgress,
  CampaignsContract,
  CampaignSettings,
  RecipientEntry,
} from '#cluster/contracts/campaigns.js';
import { readCsv } from '#cluster/tabular/read-csv.js';
import { openSheet, timeCell, type Column, type Pages, type SheetWriter } from '#cluster/tabular/sheet.js';
import { LIST_COLUMNS } from '#firmware-config/schema/campaign-states.js';
import type { ServiceContext } from '../../base/context.js';
import { checkDepartment, seesFullNumbers, type Actor } from '../../base/model/actor.js';
import { callerScopeOf, isInScope } from '../../base/model/roles.js';

const LIST_ROWS_MAX = 10_000;
const REPORT_ROWS = { page: 2000, max: 100_000 };
const REPORT_CUT =
  '已达导出上限，更早的记录未导出。 Export limit reached; earlier recipients are not included.';

/** The business process checks the cells, because it knows the number plan. */
const ListRow = Type.Object({
  ...Object.fromEntries(LIST_COLUMNS.map((column) => [column, Type.Optional(Type.String())])),
  number: Type.String(),
});

/** @returns The lines that could be split into cells, and the problems of the others. */
async function readRows(csvBase64: string) {
  const csv = decodeText(Buffer.from(csvBase64, 'base64'));
  const { rows, problems } = await readCsv(csv, ListRow, LIST_ROWS_MAX);
  return {
    rows: rows.map(({ line, value }) => {
      const cells: Readonly<Record<string, string>> = value;
      return { line, cells: LIST_COLUMNS.map((column) => cells[column] ?? '') };
    }),
    problems,
  };
}

/** A campaign without a department belongs to the whole hospital. */
function isVisible(actor: Actor, { settings: { departmentId } }: CampaignProgress): boolean {
  return departmentId === undefined || isInScope(callerScopeOf(actor), departmentId);
}

export async function listCampaigns({ business }: ServiceContext, actor: Actor) {
  return (await business('campaigns')).campaigns.filter((one) => isVisible(actor, one));
}

/** @throws PANEL_NOT_FOUND for another department's campaign. */
export async function getCampaign(
  { business }: ServiceContext,
  actor: Actor,
  id: string,
): Promise<CampaignDetail> {
  const campaign = await business('campaign', { id });
  if (!isVisible(actor, campaign)) throw requestErrors.PANEL_NOT_FOUND({ what: 'campaign', id });
  return campaign;
}

/** @param csvBase64 The recipients of a list. */
export async function createCampaign(
  { business }: ServiceContext,
  actor: Actor,
  settings: CampaignSettings,
  csvBase64?: string,
): Promise<string> {
  checkDepartment(settings.departmentId, callerScopeOf(actor), 'departmentId');
  const list = csvBase64 === undefined ? {} : await readRows(csvBase64);
  return (await business('createCampaign', { settings, ...list, by: actor.name })).id;
}

export async function editCampaign(
  context: ServiceContext,
  actor: Actor,
  id: string,
  settings: CampaignSettings,
): Promise<void> {
  await getCampaign(context, actor, id);
  checkDepartment(settings.departmentId, callerScopeOf(actor), 'departmentId');
  await context.business('editCampaign', { id, settings });
}

export async function listRecipients(
  context: ServiceContext,
  actor: Actor,
  filter: ParamsOf<CampaignsContract['campaignRecipients']>,
): Promise<readonly RecipientEntry[]> {
  await getCampaign(context, actor, filter.id);
  return masked((await context.business('campaignRecipients', filter)).entries, actor);
}

function masked(entries: readonly RecipientEntry[], actor: Actor): readonly RecipientEntry[] {
  if (seesFullNumbers(actor.roles)) return entries;
  return entries.map((one) => ({
    ...one,
    number: maskNumber(one.number),
    name: one.name.replace(/^(.).*$/su, '$1**'),
  }));
}

function reportColumns(zone: string): readonly Column<RecipientEntry>[] {
  return [
    ['Number', ({ number }) => number],
    ['Name', ({ name }) => name],
    ['Appointment', ({ appointmentWallMs }) => timeCell(appointmentWallMs, zone)],
    ['Channel', ({ channel }) => channel],
    ['State', ({ state }) => state],
    ['Result', ({ result }) => result],
    ['Detail', ({ problem }) => problem],
    ['Attempts', ({ attempts }) => [attempts, 'count']],
    ['Agent', ({ agent }) => agent],
    ['HIS write', ({ writeState }) => writeState],
    ['Changed', ({ changedWallMs }) => timeCell(changedWallMs, zone)],
  ];
}

async function* readRecipients(
  { business }: ServiceContext,
  actor: Actor,
  id: string,
): Pages<RecipientEntry> {
  let beforePosition = Number.MAX_SAFE_INTEGER;
  for (let count = 0; count < REPORT_ROWS.max; count += REPORT_ROWS.page) {
    const filter = { id, beforePosition, limit: REPORT_ROWS.page };
    const { entries } = await business('campaignRecipients', filter);
    yield masked(entries, actor);
    const last = entries[REPORT_ROWS.page - 1];
    if (last === undefined) return;
    beforePosition = last.position;
  }
  yield REPORT_CUT;
}

/** Returns the delivery report as CSV. */
export async function exportRecipients(
  context: ServiceContext,
  actor: Actor,
  id: string,
  writeCsv: SheetWriter,
): Promise<Buffer> {
  await getCampaign(context, actor, id);
  const pages = readRecipients(context, actor, id);
  return buffer(writeCsv([await openSheet('Recipients', reportColumns(context.timeZone), pages)]));
}
