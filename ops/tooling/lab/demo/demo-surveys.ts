/** Enables all three kinds of survey in the demo. Calls to the other departments end when the agent hangs up. */
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.js';
import type { Box } from '../box.js';

/** @param url The address at which the host reaches the public listener. */
export async function enableDemoSurveys(box: Box, url: string): Promise<void> {
  const nodeId = box.site.nodes[0]?.id ?? '';
  const { settings, version } = await box.runService(nodeId, 'readSurveySettings');
  if (version > 0) return;
  const rules = [
    { channel: 'call', departmentId: 'complaints', percent: 100 },
    { channel: 'sms', departmentId: 'appointments', percent: 100 },
    { channel: 'chat', percent: 100 },
  ] as const;
  // A visitor may call from one number again and again.
  const { restDays: _, ...standard } = STANDARD_SURVEY;
  await box.runService(nodeId, 'storeSurvey', { id: 'survey.standard', plan: { ...standard, rules } });
  const links = { ...settings.links, url, fromHour: 0, toHour: 24 };
  await box.runService(nodeId, 'saveSurveySettings', { settings: { links }, version, by: 'lab' });
}
