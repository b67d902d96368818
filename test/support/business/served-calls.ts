/** Calls that an agent has served, and the survey links that follow them. */
import {
  readSurveySettings,
  saveSurveySettings,
  storeSurvey,
} from '#appliance/business/channels/programmes/index.js';
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.js';
import { encryptCallNumbers } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { dataKey } from '../store/test-data-key.js';
import type { ProgrammeScene } from './programme-scene.js';

/** Gives every caller a link to the standard survey. */
export async function sendSurveyLinks({ nodes }: ProgrammeScene): Promise<void> {
  const { a, b } = nodes.site;
  const { settings, version } = await readSurveySettings(a.admin);
  const rules = [{ channel: 'sms', percent: 100 } as const];
  await storeSurvey(a.admin, { id: 'survey.standard', plan: { ...STANDARD_SURVEY, rules } });
  const links = { ...settings.links, url: 'https://chat.example' };
  await saveSurveySettings(a.admin, { settings: { links }, version, by: 'test' });
  await b.panel('reloadSettings');
}

/** Plans the CDR of a call from a national number that ends now. */
export function planServedCall(
  { nodes }: ProgrammeScene,
  call: { readonly number: string; readonly department?: string; readonly agent?: string },
): Statement {
  const { number, department = 'reception', agent = '1001' } = call;
  return [
    `INSERT INTO calls (call_id, generation, revision, direction, caller, department, agent, is_emergency, opened_wall_ms,
      ended_wall_ms, end_reason) VALUES (?1, 1, 1, 'inbound', ?2, ?3, ?4, 0, ?5, ?5, 'completed')`,
    `call-${number}-${String(nodes.nowWallMs)}`,
    encryptCallNumbers(dataKey, `+86${number}`, '').caller,
    department,
    agent,
    nodes.nowWallMs,
  ];
}
