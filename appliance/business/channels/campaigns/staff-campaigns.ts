/** What the staff may see and change of campaigns. The business process runs them. */
import { buffer } from 'node:stream/consumers';
import { dayOf } from '#cluster/base/calendar.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import { sum } from '#cluster/base/lists.js';
import { maskNumber } from '#cluster/base/masks.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { CampaignsContract, CampaignSettings, RecipientEntry } from '#cluster/contracts/campaigns.js';
import { openSheet, timeCell, type Column, type Pages, type SheetWriter } from '#cluster/tabular/sheet.js';
import type { ServiceContext } from '../../base/context.js';
import { checkDepartment, seesFullNumbers, type Actor } from '../../base/model/actor.js';
import { callerScopeOf, isInScope } from '../../base/model/roles.js';
import { admit, readClinicMap } from '../../patients/access/index.js';
import {
  findStartRefusal,
  isLimited,
  isMapped,
  lacksClinics,
  mayServe,
  type Outreach,
} from '../../patients/access/model/clinic-scope.js';
import { needsSecondPerson, type Reach } from '../../patients/access/model/reach.js';
import type { ClinicMap } from '../../patients/access/schemas.js';
import { CampaignStore } from './campaign-store.js';
import { applyEdit, followsHis, outreachOf } from './model/settings.js';
import { hasFreeText } from './model/wording.js';
import { readCampaign, readCampaigns } from './read-campaigns.js';
import type { CampaignDetail, CampaignProgress } from './schemas.js';
import { campaignHints } from './model/hints.js';

const REPORT_ROWS = { page: 2000, max: 100_000 };
const REPORT_CUT =
  '已达导出上限，更早的记录未导出。 Export limit reached; earlier recipients are not included.';

/** A campaign without a department belongs to the whole hospital. */
function isVisible(actor: Actor, { settings: { departmentId } }: CampaignProgress): boolean {
  return departmentId === undefined || isInScope(callerScopeOf(actor), departmentId);
}

export async function listCampaigns(context: ServiceContext, actor: Actor) {
  const [campaigns, map] = await Promise.all([readCampaigns(context), readClinicMap(context)]);
  return campaigns
    .filter((one) => isVisible(actor, one))
    .map((one) => ({
      ...one,
      needsDepartment: one.state === 'running' && needsDepartment(context, map, one.settings),
    }));
}

/** @throws PANEL_NOT_FOUND for another department's campaign. */
export async function getCampaign(
  context: ServiceContext,
  actor: Actor,
  id: string,
): Promise<CampaignDetail> {
  const campaign = await readCampaign(context, id);
  if (!isVisible(actor, campaign)) throw requestErrors.PANEL_NOT_FOUND({ what: 'campaign', id });
  return campaign;
}

/** Runs work if a second person has approved exactly this subject, and passes that person's name to it. */
export type WithApproval = (
  subject: string,
  work: (approvedBy?: string) => Promise<unknown>,
  authorIds?: readonly string[],
) => Promise<unknown>;

/** Returns the IDs of the accounts that have created or edited a draft. None of them may approve it (ADR 187). */
export async function listAuthors(
  context: ServiceContext,
  { id, createdBy }: CampaignProgress,
): Promise<readonly string[]> {
  const creator = context.accounts.accounts.find(({ name }) => name === createdBy);
  return [...(creator ? [creator.accountId] : []), ...(await new CampaignStore(context).listEditors(id))];
}

/**
 * Decides whose campaign it is. That of a department's user belongs to the department, which may be left out if only
 * one of the user's departments could start it.
 * @throws PANEL_BAD_REQUEST
 */
export function decideOwnership(
  actor: Actor,
  map: ClinicMap,
  departmentId: string | undefined,
  clinics: Outreach['clinics'],
): Pick<CampaignSettings, 'departmentId' | 'owner'> {
  const scope = callerScopeOf(actor);
  checkDepartment(departmentId, scope, 'departmentId');
  const owner = scope.kind === 'all' ? 'hospital' : 'department';
  if (departmentId !== undefined) return { departmentId, owner };
  if (scope.kind === 'all') return { owner };
  const [only, ...others] = [...scope.ids].filter(
    (id) => findStartRefusal(map, scope, { departmentId: id, owner, clinics }) === undefined,
  );
  if (others.length > 0) throw badField('departmentId', 'is missing', requestHints.ownDepartment.en);
  return only === undefined ? { owner } : { departmentId: only, owner };
}

/** A call list that no department may work on would wait for the duty manager alone. */
function isUnattended({ directory }: ServiceContext, map: ClinicMap, work: Outreach): boolean {
  const serves = ({ id }: { readonly id: string }): boolean =>
    mayServe(map, { kind: 'departments', ids: new Set([id]) }, work);
  return isMapped(map) && !directory().departments.some(serves);
}

/** Whether a change of the map has left a campaign without its patients, or without its agents. */
function needsDepartment(context: ServiceContext, map: ClinicMap, settings: CampaignSettings): boolean {
  const work = outreachOf(settings);
  return (
    (followsHis(settings) && lacksClinics(map, work)) ||
    (settings.channels.includes('agent') && isUnattended(context, map, work))
  );
}

/** @throws PANEL_BAD_REQUEST */
export function checkAttended(context: ServiceContext, map: ClinicMap, work: Outreach): void {
  if (isUnattended(context, map, work))
    throw badField(
      'departmentId',
      'no department has all of these clinics',
      campaignHints.callingDepartment.en,
    );
}

/** Counts a patient once, although there is a recipient for each channel. */
function countPatients({ settings, counts }: CampaignProgress): number {
  const patients = settings.channels.map((channel) =>
    sum(counts.filter((one) => one.channel === channel).map(({ count }) => count)),
  );
  return Math.max(0, ...patients);
}

function reachOf(settings: CampaignSettings): Reach {
  return { isFromFile: settings.kind === 'list', hasFreeText: hasFreeText(settings) };
}

/** What the approver reads. The approval is valid for nothing else. */
function describeReach(campaign: CampaignProgress): string {
  const { id, settings } = campaign;
  const { name, channels, templateId, smsText, callText, hisDepartments = [], departmentId = '' } = settings;
  const clinics = hisDepartments.join(', ') || (settings.owner === 'hospital' ? '*' : departmentId) || '*';
  const audience = followsHis(settings) ? clinics : `× ${String(countPatients(campaign))}`;
  const texts = [
    channels.includes('sms') ? [templateId, smsText] : [],
    channels.includes('call') ? [callText] : [],
  ];
  return `${name} (${id}, ${audience}) ${texts
    .flat()
    .flatMap((text) => (text === undefined ? [] : `“${text}”`))
    .join(' ')}`;
}

/**
 * Returns the ID for an imported list. It follows from the content and the day, so that a repeated import finds its campaign
 * instead of telling each patient twice. A campaign that was stopped, or never got all its rows, does not count.
 */
export async function identifyList(
  { store, dataKey, clock, timeZone }: ServiceContext,
  { accountId }: Actor,
  settings: CampaignSettings,
  rows: readonly object[],
): Promise<{ readonly id: string; readonly exists: boolean }> {
  const content = JSON.stringify([accountId, dayOf(clock.wallMs(), timeZone), settings, rows]);
  const [hash = ''] = dataKey.hashes(`campaign list ${content}`);
  for (let attempt = 0; ; attempt += 1) {
    const id = sha256Of(`${hash} ${String(attempt)}`).slice(0, 12);
    const [found] = await store.readLatest(['SELECT state FROM campaigns WHERE id = ?', id]);
    if (found?.state !== 'stopped' && found?.state !== 'preparing')
      return { id, exists: found !== undefined };
  }
}

/**
 * @param list The recipients of a list.
 * @throws PATIENT_CLINICS_NOT_MAPPED, PATIENT_OTHER_DEPARTMENT, PANEL_BAD_REQUEST, and as the business process does.
 */
export async function createCampaign(
  context: ServiceContext,
  actor: Actor,
  given: CampaignSettings,
  list: Omit<ParamsOf<CampaignsContract['createCampaign']>, 'settings' | 'by'> = {},
): Promise<string> {
  const map = await readClinicMap(context);
  const { clinics } = outreachOf({ departmentId: '', ...given });
  const settings = { ...given, ...decideOwnership(actor, map, given.departmentId, clinics) };
  const business = admit(context, 'startOutreach', { actor, map, work: outreachOf(settings) });
  if (settings.channels.includes('agent')) checkAttended(context, map, outreachOf(settings));
  return (await business('createCampaign', { settings, ...list, by: actor.name })).id;
}

/** In a campaign that has been started, a new text or other patients need a second person again, if its start would. */
export async function editCampaign(
  context: ServiceContext,
  actor: Actor,
  id: string,
  edited: CampaignSettings,
  withApproval: WithApproval,
): Promise<void> {
  const [campaign, map] = await Promise.all([getCampaign(context, actor, id), readClinicMap(context)]);
  const { settings: before, state, changedWallMs } = campaign;
  const business = admit(
    context,
    'changeOutreach',
    { actor, map, work: outreachOf(before) },
    { subject: id },
  );
  const scope = callerScopeOf(actor);
  const departmentId = edited.departmentId ?? (scope.kind === 'all' ? undefined : before.departmentId);
  checkDepartment(departmentId, scope, 'departmentId');
  // A department's campaign stays limited to the clinics of whichever department has it.
  const isMoved = departmentId !== before.departmentId;
  const wasLimited = isLimited(outreachOf(before));
  const owner = isMoved && !(wasLimited && departmentId !== undefined) ? 'hospital' : before.owner;
  const settings = applyEdit(before, {
    ...edited,
    ...(departmentId && { departmentId }),
    ...(owner && { owner }),
  });
  if (settings.channels.includes('agent')) checkAttended(context, map, outreachOf(settings));
  const save = () => business('editCampaign', { id, settings, changedWallMs, editorId: actor.accountId });
  const subject = describeReach({ ...campaign, settings });
  const isReworded = (['templateId', 'smsText', 'callText'] as const).some(
    (name) => settings[name] !== before[name],
  );
  const isSending = state === 'running' || state === 'paused';
  const needsApproval =
    isSending && (isReworded || (isMoved && wasLimited)) && needsSecondPerson(reachOf(settings));
  await (needsApproval && before.kind !== 'broadcast' && before.kind !== 'clinic'
    ? withApproval(subject, save)
    : save());
}

/** A broadcast is started by its approval instead. */
export async function controlCampaign(
  context: ServiceContext,
  actor: Actor,
  campaign: CampaignDetail,
  request: Pick<ParamsOf<CampaignsContract['controlCampaign']>, 'action' | 'position' | 'count'>,
  withApproval: WithApproval,
): Promise<void> {
  const { id, settings, state, changedWallMs } = campaign;
  const { action } = request;
  const proof = { actor, map: await readClinicMap(context), work: outreachOf(settings) };
  if (action !== 'start') {
    await admit(context, 'changeOutreach', proof, { subject: id })('controlCampaign', { id, ...request });
    return;
  }
  const business = admit(context, 'startOutreach', proof, { subject: id });
  const start = (approvedBy?: string) =>
    business('controlCampaign', { id, action, changedWallMs, ...(approvedBy && { approvedBy }) });
  await (needsApprovalToStart(campaign) && state === 'draft'
    ? withApproval(describeReach(campaign), start, await listAuthors(context, campaign))
    : start());
}

export function needsApprovalToStart({ settings }: CampaignProgress): boolean {
  return settings.kind !== 'broadcast' && needsSecondPerson(reachOf(settings));
}

/** Starts a broadcast that a second person has approved. */
export async function startBroadcast(
  context: ServiceContext,
  requester: Actor,
  id: string,
  approvedBy: string,
): Promise<void> {
  const proof = { actor: requester, map: await readClinicMap(context), work: { clinics: 'all' } } as const;
  await admit(context, 'startOutreach', proof, { subject: id })('controlCampaign', {
    id,
    action: 'start',
    approvedBy,
  });
  context.audit(requester.accountId, 'campaignStarted', id, 'done', {});
}

/** @throws PANEL_NOT_FOUND, PATIENT_OTHER_DEPARTMENT */
export async function openRecipients(context: ServiceContext, actor: Actor, id: string) {
  const [{ settings }, map] = await Promise.all([getCampaign(context, actor, id), readClinicMap(context)]);
  const business = admit(
    context,
    'serveOutreach',
    { actor, map, work: outreachOf(settings) },
    { subject: id },
  );
  // The approver of a list must see whatever its file puts into a message or a script.
  return { business, withCells: settings.kind === 'list' && seesFullNumbers(actor.roles) };
}

export async function listRecipients(
  context: ServiceContext,
  actor: Actor,
  filter: ParamsOf<CampaignsContract['campaignRecipients']>,
): Promise<readonly RecipientEntry[]> {
  const { business, withCells } = await openRecipients(context, actor, filter.id);
  return masked((await business('campaignRecipients', { ...filter, withCells })).entries, actor);
}

function masked(entries: readonly RecipientEntry[], actor: Actor): readonly RecipientEntry[] {
  if (seesFullNumbers(actor.roles)) return entries;
  return entries.map((one) => ({
    ...one,
    number: maskNumber(one.number),
    name: one.name.replace(/^(.).*$/su, '$1**'),
  }));
}

function reportColumns(zone: string, withCells: boolean): readonly Column<RecipientEntry>[] {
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
    ...(withCells ? [['From the file', ({ cells = '' }: RecipientEntry) => cells] as const] : []),
  ];
}

async function* readRecipients(
  { business, withCells }: Awaited<ReturnType<typeof openRecipients>>,
  actor: Actor,
  id: string,
): Pages<RecipientEntry> {
  let beforePosition = Number.MAX_SAFE_INTEGER;
  for (let count = 0; count < REPORT_ROWS.max; count += REPORT_ROWS.page) {
    const filter = { id, beforePosition, limit: REPORT_ROWS.page, withCells };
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
  const opened = await openRecipients(context, actor, id);
  const columns = reportColumns(context.timeZone, opened.withCells);
  return buffer(writeCsv([await openSheet('Recipients', columns, readRecipients(opened, actor, id))]));
}
