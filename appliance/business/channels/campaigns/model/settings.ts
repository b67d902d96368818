/** What the panel and the business process both derive from a campaign's settings. Pure. */
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { Outreach } from '../../../patients/access/model/clinic-scope.js';

/** The other settings have determined the recipients and their times. */
const EDITABLE: readonly string[] = [
  'name',
  'templateId',
  'smsText',
  'callText',
  'asksAnswer',
  'quietFrom',
  'quietUntil',
  'pausesOnHolidays',
  'attemptsMax',
  'retryMinutes',
  'departmentId',
  'owner',
] satisfies (keyof CampaignSettings)[];

/** Takes the editable settings from `edited`, and the others from `before`. */
export function applyEdit(before: CampaignSettings, edited: CampaignSettings): CampaignSettings {
  return Object.fromEntries([
    ...Object.entries(before).filter(([name]) => !EDITABLE.includes(name)),
    ...Object.entries(edited).filter(([name]) => EDITABLE.includes(name)),
  ]) as CampaignSettings;
}

export function followsHis({ kind }: CampaignSettings): boolean {
  return kind === 'appointment' || kind === 'followUp';
}

/** Describes a campaign to the patient-access module. */
export function outreachOf({
  kind,
  session,
  hisDepartments = [],
  departmentId,
  owner,
}: CampaignSettings): Outreach {
  if (session !== undefined) return { departmentId, owner, clinics: [session.departmentCode] };
  if (kind === 'list') return { departmentId, owner, clinics: departmentId === undefined ? 'all' : [] };
  return {
    departmentId,
    owner,
    clinics: kind === 'broadcast' || hisDepartments.length === 0 ? 'all' : hisDepartments,
  };
}
