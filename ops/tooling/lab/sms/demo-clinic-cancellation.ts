/** A sample clinic cancellation, which some of its patients have already answered. */
import { addDays, dayOf } from '#cluster/base/calendar.js';
import type { Clock } from '#cluster/base/clock.js';
import type { Box } from '../box.js';
import type { LabHis } from '../his/lab-his.js';

/** Later than the demo's reminders, which go out 48 hours ahead. */
const DAYS_AHEAD = 4;
const REPLIES = ['1', '收到，谢谢', '2'];
const SEND_ATTEMPTS = 30;
const POLL_ATTEMPTS = 45;

/** Waits for the appointments of a HIS that is polled. */
async function findSession(box: Box, day: string, clock: Clock) {
  for (let attempt = 0; ; attempt += 1) {
    const [first] = (await box.requestBusiness(box.site.nodes[0]?.id ?? '', 'clinicSessions', { day }))
      .sessions;
    if (first !== undefined || attempt === POLL_ATTEMPTS) return first;
    await clock.sleep(2000);
  }
}

/** The patients are polled before the appointments, so a broadcast then finds some. */
export async function waitForFirstPoll(box: Box, clock: Clock): Promise<void> {
  await findSession(box, addDays(dayOf(clock.wallMs(), box.site.timeZone), DAYS_AHEAD), clock);
}

/** Call it once the demo HIS has fed its patients. */
export async function cancelDemoClinic(box: Box, his: LabHis, clock: Clock): Promise<void> {
  const node = box.site.nodes[0]?.id ?? '';
  const campaigns = await box.runService(node, 'readCampaigns');
  if (campaigns.some(({ settings }) => settings.kind === 'clinic')) return;
  const day = addDays(dayOf(clock.wallMs(), box.site.timeZone), DAYS_AHEAD);
  const chosen = await findSession(box, day, clock);
  if (chosen === undefined) return;
  const { id } = await box.requestBusiness(node, 'cancelClinic', {
    session: { day, part: 'morning', departmentCode: chosen.departmentCode, doctor: chosen.doctor },
    includesCancelled: true,
    waitMinutes: 30,
    callsAtNight: true,
    by: 'demo.duty-manager',
  });
  // A reply counts only once its notice has been sent.
  for (let attempt = 0; attempt < SEND_ATTEMPTS; attempt += 1) {
    await clock.sleep(1000);
    const { entries } = await box.requestBusiness(node, 'campaignRecipients', { id, limit: REPLIES.length });
    if (entries.some(({ channel, state }) => channel === 'sms' && state !== 'failed')) continue;
    for (const [position, { number }] of entries.entries())
      await his.ask('smsReply', { from: number.replace('+86', ''), text: REPLIES[position] ?? '' });
    return;
  }
}
