import { EMPTY_CONTROL, openPanel } from '#test/support/panel/open-panel.js';
import { spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

spec('site monitor', (it) => {
  it('reads the emergency departments from the directory and raises an alarm when one is unstaffed', async () => {
    const panel = await openPanel();
    const departments = [{ id: 'emergency', names: { zh: '急诊', en: 'Emergency' }, isEmergency: true }];
    panel.answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), departments });
    panel.live.start();
    panel.live.stop();
    await panel.live.refreshDirectory();
    await waitFor('the alarm is raised', () => {
      const { alarms } = panel.live.siteSnapshot();
      return alarms.some(({ alarmId }) => alarmId === 'emergencyUnstaffed emergency') || notYet(alarms);
    });
  });
});
