/** Enables all three kinds of survey in the demo. Calls to the other departments end when the agent hangs up. */
import type { SurveySettings } from '#cluster/schema/surveys.js';
import type { Box } from '../box.js';

/** @param url The address at which the host reaches the public listener. */
export async function enableDemoSurveys(box: Box, url: string): Promise<void> {
  const nodeId = box.site.nodes[0]?.id ?? '';
  const { settings, version } = await box.runService(nodeId, 'readSurveySettings');
  if (version > 0) return;
  const demo: SurveySettings = {
    ...settings,
    rules: [
      { channel: 'call', departmentId: 'complaints', questionnaireId: 'standard', percent: 100 },
      { channel: 'sms', departmentId: 'appointments', questionnaireId: 'standard', percent: 100 },
      ...settings.rules,
    ],
    repeatAfterDays: 0,
    links: { ...settings.links, url, fromHour: 0, toHour: 24 },
  };
  await box.runService(nodeId, 'saveSurveySettings', { settings: demo, version, by: 'lab' });
}
