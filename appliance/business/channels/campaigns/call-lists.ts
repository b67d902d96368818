/** Supplies the recipients of the channel `agent` to the call lists. Each running campaign is one list. */
import type { CallList, ListAgent } from '#cluster/contracts/call-lists.js';
import { AGENT_RESULTS } from '#cluster/schema/campaign-states.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import type { CallerScope } from '../../base/model/roles.js';
import { readClinicMap } from '../../patients/access/clinic-map.js';
import { mayServe } from '../../patients/access/model/clinic-scope.js';
import type { CallListSupplier, HeldPatient, Outcome } from '../call-lists/supplier.js';
import { setOptOut } from '../sms/opt-outs.js';
import { writeAnswer } from './appointment-reminders.js';
import { isQuiet, screen } from './campaign-dispatcher.js';
import { withTextsFor, writeText } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { decideRetry } from './campaign-rules.js';
import { NOTICE_SCRIPT } from './clinic/clinic-rules.js';
import { checkRecipients } from './contact-check.js';
import { outreachOf } from './model/settings.js';
import { describeAppointment, reportDeath } from './patient-tickets.js';
import type { Recipient } from './recipient-store.js';

const CANDIDATES = 20;
const COUNT_DUE = `SELECT COUNT(*) AS due FROM campaign_recipients
  WHERE state = 'waiting' AND campaign_id = ? AND channel = 'agent' AND due_wall_ms <= ?`;

async function list(parts: CampaignParts, { departments }: ListAgent): Promise<readonly CallList[]> {
  const [running, map] = await Promise.all([parts.campaigns.listInState('running'), readClinicMap(parts)]);
  const scope: CallerScope =
    departments === undefined ? { kind: 'all' } : { kind: 'departments', ids: new Set(departments) };
  const served = running.filter(
    ({ settings }) => settings.channels.includes('agent') && mayServe(map, scope, outreachOf(settings)),
  );
  return Promise.all(
    served.map(async ({ id, settings }): Promise<CallList> => {
      const [row] = await parts.store.readLatest([COUNT_DUE, id, parts.nowWallMs()]);
      const due = Number(row?.due);
      return { kind: 'callList', id, name: settings.name, due, isQuiet: isQuiet(parts, settings) };
    }),
  );
}

async function findHeld(parts: CampaignParts, { agent }: ListAgent): Promise<HeldPatient | undefined> {
  const { campaigns, recipients, nowWallMs } = parts;
  const [recipient] = await recipients.list("state = 'queued' AND channel = 'agent' AND agent = ?", agent);
  if (recipient === undefined) return undefined;
  const { id, attempts } = recipient;
  const { bars, revised } = await checkRecipients(parts, [recipient]);
  const bar = bars.get(id) ?? null;
  const { content } = revised.get(id) ?? recipient;
  const campaign = await campaigns.get(recipient.campaignId);
  const { settings } = campaign;
  const { name, kind, departmentId, callText, asksAnswer = false } = withTextsFor(settings, content);
  const results = AGENT_RESULTS.filter((one) => asksAnswer || (one !== 'confirmed' && one !== 'declined'));
  const decide = ({ result, callId, isUnproven }: Outcome): Recipient => {
    if (result === 'deceased') {
      const called = { ...recipient, callId, attempts: attempts + 1 };
      return isUnproven
        ? { ...called, state: 'unknown', result: 'noOutcome' }
        : { ...called, state: 'cancelled', result };
    }
    if (result === 'noAnswer' || result === 'busy')
      return decideRetry(recipient, result, settings, nowWallMs());
    if (result !== undefined) {
      const state = result === 'wrongNumber' ? 'failed' : 'delivered';
      return { ...recipient, state, result, callId, attempts: attempts + 1 };
    }
    if (bar !== null && bar !== 'unconfirmed') return { ...recipient, state: 'cancelled', result: bar };
    // A returned recipient goes to the end of the list.
    return { ...recipient, state: 'waiting', result: null, agent: null, dueWallMs: nowWallMs() };
  };
  return {
    task: {
      kind: 'callList',
      id,
      listName: name,
      ...(departmentId !== undefined && { departmentId }),
      number: content.number,
      name: content.values.name ?? '',
      script: writeText(kind === 'clinic' ? NOTICE_SCRIPT : callText, content.values),
      attempts,
      bar,
      mayCall: true,
      results: [...results, 'release'],
    },
    isOwnList: kind === 'list' && campaign.createdBy === agent,
    describe: async () => ({
      patientRef: recipient.patientRef ?? undefined,
      department: departmentId ?? mainDepartmentOf(await parts.getRouting()),
      description: describeAppointment(recipient.content),
      declined: '患者取消预约 cancels the appointment',
    }),
    // Once the number has been dialled, an abandoned task becomes unknown instead of returning to the list.
    async renew(dueWallMs) {
      if (campaign.state !== 'running' || isQuiet(parts, settings)) return false;
      const [current] = await screen(parts, campaign, [recipient]);
      if (current !== undefined) await recipients.save([{ ...current, result: 'dialled', dueWallMs }]);
      return current !== undefined;
    },
    async finish(outcome) {
      if (outcome.result === 'doNotContact' && !outcome.isUnproven)
        await setOptOut(parts, { number: recipient.content.number, isOptedOut: true, by: agent });
      if (outcome.result === 'deceased' && !outcome.isUnproven) await reportDeath(parts, settings, recipient);
      await recipients.save([await writeAnswer(parts, decide(outcome))]);
    },
  };
}

export function supplyRecipients(parts: CampaignParts): CallListSupplier {
  const { campaigns, recipients } = parts;
  return {
    list: (agent) => list(parts, agent),
    findHeld: (agent) => findHeld(parts, agent),
    async tryNext(id, { agent }, dueWallMs) {
      const due = await recipients.listDue(id, 'agent', CANDIDATES, Number.MAX_SAFE_INTEGER);
      if (due.length === 0) return false;
      const [next] = await screen(parts, await campaigns.get(id), due);
      if (next !== undefined)
        await recipients.save([{ ...next, state: 'queued', result: null, agent, dueWallMs }]);
      return true;
    },
  };
}
