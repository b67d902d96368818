/** Selects the recipients of a broadcast from the patient index. Any node can continue after the last stored page. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { CampaignParts } from './campaign-parts.js';
import { findPatientNumber, findRegion, isInAudience } from './campaign-rules.js';
import type { StoredCampaign } from './campaign-store.js';

const PAGE_PATIENTS = 1000;

export async function selectAudience(
  { his, store, campaigns, recipients, timestamps, getNumberPlan }: CampaignParts,
  campaign: StoredCampaign,
  isWorking: () => boolean,
): Promise<void> {
  const { id, settings, createdWallMs } = campaign;
  const { channels, seenWithinDays } = settings;
  if (!(await his.isReady())) return;
  // A broadcast keeps the numbers that it selects now.
  await his.indexMessages();
  const plan = await getNumberPlan();
  const today = timestamps.format(createdWallMs).slice(0, 8);
  const seenSinceWallMs = seenWithinDays === undefined ? undefined : createdWallMs - seenWithinDays * DAY_MS;
  for (
    let current = campaign;
    current.state === 'preparing' && isWorking();
    current = await campaigns.get(id)
  ) {
    const before = current.selection ?? { afterRef: '', matched: 0, withoutNumber: 0, withoutRegion: 0 };
    const { patients, afterRef, isLast } = await his.scan(before.afterRef, PAGE_PATIENTS, seenSinceWallMs);
    const matched = patients.filter((patient) => isInAudience(patient, settings, today));
    const numbers = matched.flatMap((patient) => findPatientNumber(patient, plan) ?? []);
    // The key depends only on the number, so a household that shares one is contacted once.
    const contacts = numbers.map((number) => ({
      key: his.keys.hash('broadcast', id, number),
      content: { number, values: {} },
      dueWallMs: 0,
    }));
    await store.write([
      recipients.planAdd(id, channels, contacts),
      campaigns.planPrepared(id, isLast, {
        afterRef,
        matched: before.matched + matched.length,
        withoutNumber: before.withoutNumber + matched.length - numbers.length,
        withoutRegion: before.withoutRegion + patients.filter((one) => findRegion(one) === undefined).length,
      }),
    ]);
  }
}
