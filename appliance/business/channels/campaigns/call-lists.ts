/** The lists from which agents call patients. A recipient is reserved for one agent at a time. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { CallTask, CampaignsContract } from '#cluster/contracts/campaigns.js';
import type { ParamsOf, ResultOf } from '#cluster/base/contract.js';
import type { CallerScope } from '../../base/model/roles.js';
import { businessErrors } from '../../errors.js';
import { readClinicMap } from '../../patients/access/clinic-map.js';
import { mayServe } from '../../patients/access/model/clinic-scope.js';
import { isAgentsWord } from '../../patients/tasks/model/results.js';
import { setOptOut } from '../sms/opt-outs.js';
import { writeAnswer } from './appointment-reminders.js';
import { isQuiet, screen } from './campaign-dispatcher.js';
import { withTextsFor, writeText } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { decideRetry } from './campaign-rules.js';
import type { StoredCampaign } from './campaign-store.js';
import { NOTICE_SCRIPT } from './clinic/clinic-rules.js';
import { checkRecipients } from './contact-check.js';
import { outreachOf } from './model/settings.js';
import { openPatientTicket } from './patient-tickets.js';
import type { Recipient } from './recipient-store.js';

type Params<Name extends keyof CampaignsContract> = ParamsOf<CampaignsContract[Name]>;
type Agent = Params<'callLists'>;

const RESERVATION_MS = 30 * MINUTE_MS;
const CANDIDATES = 20;
/** Another agent may take the same recipient at the same moment. */
const TAKE_ATTEMPTS = 10;
const COUNT_DUE = `SELECT COUNT(*) AS due FROM campaign_recipients
  WHERE state = 'waiting' AND campaign_id = ? AND channel = 'agent' AND due_wall_ms <= ?`;

export async function listCallLists(
  parts: CampaignParts,
  agent: Agent,
): Promise<ResultOf<CampaignsContract['callLists']>> {
  const { store, nowWallMs } = parts;
  const lists = await Promise.all(
    (await listCampaigns(parts, agent)).map(async ({ id, settings }) => {
      const [row] = await store.readLatest([COUNT_DUE, id, nowWallMs()]);
      return {
        id,
        name: settings.name,
        due: Number(row?.due),
        isQuiet: isQuiet(parts, settings),
      };
    }),
  );
  return { lists, task: await findTask(parts, agent) };
}

export async function takeTask(
  parts: CampaignParts,
  request: Params<'takeCallTask'>,
): Promise<CallTask | null> {
  const { recipients, nowWallMs } = parts;
  const campaign = (await listCampaigns(parts, request)).find(({ id }) => id === request.id);
  if (campaign === undefined) throw businessErrors.CAMPAIGN_NOT_FOUND();
  let task = await findTask(parts, request);
  if (isQuiet(parts, campaign.settings)) return task;
  for (let attempt = 0; task === null && attempt < TAKE_ATTEMPTS; attempt += 1) {
    const due = await recipients.listDue(campaign.id, 'agent', CANDIDATES, Number.MAX_SAFE_INTEGER);
    if (due.length === 0) break;
    const [next] = await screen(parts, campaign, due);
    if (next === undefined) continue;
    const dueWallMs = nowWallMs() + RESERVATION_MS;
    await recipients.save([{ ...next, state: 'queued', result: null, agent: request.agent, dueWallMs }]);
    task = await findTask(parts, request);
  }
  return task;
}

/** Once the number has been dialled, an abandoned task becomes unknown instead of returning to the list. */
export async function dialTask(
  parts: CampaignParts,
  request: Params<'dialCallTask'>,
): Promise<ResultOf<CampaignsContract['dialCallTask']>> {
  const { campaigns, recipients, nowWallMs } = parts;
  const recipient = await getReserved(parts, request);
  const campaign = await campaigns.get(recipient.campaignId);
  const isOpen = campaign.state === 'running' && !isQuiet(parts, campaign.settings);
  await parts.his.indexMessages();
  // The task stays reserved, so that the agent sees the reason and can record the result of an earlier call.
  const isBarred = (await checkRecipients(parts, [recipient])).bars.size > 0;
  const [current] = isOpen && !isBarred ? await screen(parts, campaign, [recipient]) : [];
  if (current === undefined) throw businessErrors.CAMPAIGN_TASK_WITHDRAWN();
  await recipients.save([{ ...current, result: 'dialled', dueWallMs: nowWallMs() + RESERVATION_MS }]);
  const isOwnList = campaign.settings.kind === 'list' && campaign.createdBy === request.agent;
  return { number: recipient.content.number, isOwnList };
}

export async function finishTask(
  parts: CampaignParts,
  request: Params<'finishCallTask'>,
): Promise<ResultOf<CampaignsContract['finishCallTask']>> {
  const { campaigns, recipients, nowWallMs } = parts;
  const { result, agent, callId = null } = request;
  const recipient = await getReserved(parts, request);
  const { settings } = await campaigns.get(recipient.campaignId);
  const bar =
    result === undefined ? (await checkRecipients(parts, [recipient])).bars.get(recipient.id) : undefined;
  const decide = (): Recipient => {
    if (bar !== undefined && bar !== 'unconfirmed') return { ...recipient, state: 'cancelled', result: bar };
    // A returned recipient goes to the end of the list.
    if (result === undefined)
      return { ...recipient, state: 'waiting', result: null, agent: null, dueWallMs: nowWallMs() };
    if (result === 'noAnswer' || result === 'busy')
      return decideRetry(recipient, result, settings, nowWallMs());
    const state = result === 'wrongNumber' ? 'failed' : 'delivered';
    return { ...recipient, state, result, callId, attempts: recipient.attempts + 1 };
  };
  if ((result === 'confirmed' || result === 'declined') && settings.asksAnswer !== true)
    throw businessErrors.BUSINESS_BAD_PARAM({ field: 'result', expected: 'a result other than an answer' });
  if (result === 'doNotContact' && callId !== null)
    await setOptOut(parts, { number: recipient.content.number, isOptedOut: true, by: agent });
  const isUnproven = isAgentsWord(result, callId !== null);
  const decided = decide();
  if (isUnproven) await openPatientTicket(parts, 'agentsWord', decided, request.supervisor);
  await recipients.save([await writeAnswer(parts, decided)]);
  return { isAgentsWord: isUnproven };
}

async function listCampaigns(
  parts: CampaignParts,
  { departments }: Agent,
): Promise<readonly StoredCampaign[]> {
  const [running, map] = await Promise.all([parts.campaigns.listInState('running'), readClinicMap(parts)]);
  const scope: CallerScope =
    departments === undefined ? { kind: 'all' } : { kind: 'departments', ids: new Set(departments) };
  return running.filter(
    ({ settings }) => settings.channels.includes('agent') && mayServe(map, scope, outreachOf(settings)),
  );
}

function listReserved(parts: CampaignParts, { agent }: Agent): Promise<readonly Recipient[]> {
  return parts.recipients.list("state = 'queued' AND channel = 'agent' AND agent = ?", agent);
}

/** @throws CAMPAIGN_TASK_WITHDRAWN */
async function getReserved(parts: CampaignParts, request: Params<'dialCallTask'>): Promise<Recipient> {
  const recipient = (await listReserved(parts, request)).find(({ id }) => id === request.id);
  if (recipient === undefined) throw businessErrors.CAMPAIGN_TASK_WITHDRAWN();
  return recipient;
}

async function findTask(parts: CampaignParts, agent: Agent): Promise<CallTask | null> {
  const [recipient] = await listReserved(parts, agent);
  if (recipient === undefined) return null;
  const { id, campaignId, attempts } = recipient;
  const { bars, revised } = await checkRecipients(parts, [recipient]);
  const { content } = revised.get(id) ?? recipient;
  const { settings } = await parts.campaigns.get(campaignId);
  const { name, kind, callText, asksAnswer = false } = withTextsFor(settings, content);
  return {
    id,
    campaignName: name,
    ...(settings.departmentId !== undefined && { departmentId: settings.departmentId }),
    number: content.number,
    name: content.values.name ?? '',
    script: writeText(kind === 'clinic' ? NOTICE_SCRIPT : callText, content.values),
    asksAnswer,
    attempts,
    bar: bars.get(id) ?? null,
  };
}
