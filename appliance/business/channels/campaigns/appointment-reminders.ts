/** Keeps reminders in step with the appointments of the HIS, and passes the patients' answers back. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { batchesOf } from '#cluster/base/lists.js';
import { LISTED } from '#cluster/store/store.js';
import type { CampaignParts } from './campaign-parts.js';
import { offsetMsOf, validMsOf } from './campaign-rules.js';
import type { StoredCampaign } from './campaign-store.js';
import { findCurrent } from './current-recipient.js';
import { outreachOf } from './model/settings.js';
import { openPatientTicket, settleTasks } from './patient-tickets.js';
import { applyBrake, IS_NOTICE, planMessages, planReminders, type Message } from './plan-reminders.js';
import { planWithdrawal, type Recipient } from './recipient-store.js';

interface Enrolment {
  readonly toWallMs: number;
  readonly wallMs: number;
  readonly scopeVersion: number;
  /** See `Plan`. */
  readonly undecidedRefs: readonly string[];
}

const ENROL_INTERVAL_MS = MINUTE_MS;
/** A change is stamped before it is committed, and by the clock of either node. */
const CHANGE_MARGIN_MS = 30_000;
/** Shorter than the job's pause. */
const CHECK_INTERVAL_MS = 4000;
const PATIENTS_AT_ONCE = 100;
const REFS_AT_ONCE = 1000;
/** After a restart, a patient who was told of a move to a later day is found for this long. */
const MOVED_MS = 14 * DAY_MS;
const TOLD = `SELECT patient_ref FROM campaign_recipients
  WHERE +campaign_id = ? AND (+expires_wall_ms > ? OR ${IS_NOTICE})`;
/** A notice that has been released or has failed may need a task. One that was overtaken must not be planned again for that alone. */
const WITH_CHANGED_NOTICES = `SELECT patient_ref FROM campaign_recipients
  WHERE changed_wall_ms >= ? AND +campaign_id = ? AND ${IS_NOTICE} AND IFNULL(result, '') NOT IN ('appointmentChanged', 'deceased')`;
const PENDING_OF_PATIENTS = `+state IN ('waiting', 'queued') AND patient_ref IN ${LISTED}`;
/** The list finishes again once its corrections are out. */
const REOPEN_LIST =
  "UPDATE campaigns SET state = 'running' WHERE id = ? AND state = 'finished' AND kind = 'list'";
/**
 * A promoted site cannot tell a lost primary site from one that still enrols and sends the same reminders. The primary
 * site does not hold them, because then every WAN outage would stop its reminders.
 */
const HOLD_UNTIL_MERGED = `UPDATE campaign_recipients SET state = 'unknown', result = 'held', revision = revision + 1
  WHERE EXISTS (SELECT 1 FROM site_merges m WHERE m.state = 'pending' AND NOT is_released)
    AND state = 'waiting' AND campaign_id = ?`;

export class AppointmentReminders {
  readonly #parts: CampaignParts;
  /** The last enrolment of each campaign by this process. Without it, all appointments of the period are read. */
  readonly #enrolled = new Map<string, Enrolment>();
  #checkedWallMs: number | undefined;

  constructor(parts: CampaignParts) {
    this.#parts = parts;
  }

  /** Adds the reminders that become due within a day, and the corrections. Does so at most once a minute. */
  async enrol(campaign: StoredCampaign, isWorking: () => boolean): Promise<void> {
    const { his, sms, store, nowWallMs } = this.#parts;
    const { id, settings } = campaign;
    const [known, now, isList] = [this.#enrolled.get(id), nowWallMs(), settings.kind === 'list'];
    const isRecent =
      known !== undefined && Math.abs(now - known.wallMs - CHANGE_MARGIN_MS) < ENROL_INTERVAL_MS;
    // Without a feed, a list may be more recent than the index.
    if (isRecent || !(await his.isReady()) || (isList && !his.hasFeed)) return;
    const isBefore = settings.kind !== 'followUp';
    const fromWallMs = isBefore ? now : now - offsetMsOf(settings) - validMsOf(settings);
    const toWallMs = now + DAY_MS + (isBefore ? 1 : -1) * offsetMsOf(settings);
    const scope = await his.readScope(outreachOf(settings));
    const round = {
      campaignId: id,
      settings,
      scope,
      smsTemplate: sms.getTemplate(settings.templateId),
      nowWallMs: now,
      fromWallMs,
      restoredWallMs: await his.readRestoredWallMs(),
      resumedWallMs: campaign.changedWallMs,
      // The index finds appointments by their UTC day, and the next enrolment skips this one's last day.
      endWallMs: isList ? 0 : (Math.floor(toWallMs / DAY_MS) + 1) * DAY_MS,
    };
    // The baseline must exist before the first change, even if there is no patient yet.
    if (known === undefined) await his.readBaseline();
    const due = isList
      ? []
      : await his.listWithAppointments(
          { fromWallMs, toWallMs },
          known?.scopeVersion === scope.version ? known : undefined,
        );
    const told = isBefore ? await this.#listTold(campaign, known?.wallMs) : [];
    const refs = [...new Set([...due, ...told, ...(known?.undecidedRefs ?? [])])];
    const undecidedRefs: string[] = [];
    const notices: Message[] = [];
    const add = async (messages: readonly Message[]): Promise<void> => {
      if (messages.length > 0)
        await store.write([
          [REOPEN_LIST, id],
          ...planMessages(this.#parts, round, messages),
          [HOLD_UNTIL_MERGED, id],
        ]);
    };
    for (const batch of batchesOf(refs, PATIENTS_AT_ONCE)) {
      if (!isWorking()) return;
      const plan = await planReminders(this.#parts, round, batch);
      undecidedRefs.push(...plan.undecidedRefs);
      notices.push(...plan.messages.filter(({ content }) => content.corrects !== undefined));
      await add(plan.messages.filter(({ content }) => content.corrects === undefined));
      await settleTasks(this.#parts, settings, plan);
    }
    // No notice is stored before all are counted, or the first hundred of a mass change would go out.
    for (const batch of batchesOf(await applyBrake(this.#parts, round, notices), PATIENTS_AT_ONCE))
      await add(batch);
    // Nothing was added if the campaign has been paused meanwhile.
    const { changedWallMs } = await this.#parts.campaigns.get(id);
    if (changedWallMs === campaign.changedWallMs)
      this.#enrolled.set(id, {
        toWallMs,
        wallMs: now - CHANGE_MARGIN_MS,
        scopeVersion: scope.version,
        undecidedRefs,
      });
  }

  /** Cancels the reminders that changes since the last call have made needless, so that the page shows it before they are due. */
  async cancelOutdated(): Promise<void> {
    const { campaigns, recipients, his, store, nowWallMs } = this.#parts;
    const now = nowWallMs();
    if (Math.abs(now - (this.#checkedWallMs ?? 0)) < CHECK_INTERVAL_MS) return;
    const outdated: Recipient[] = [];
    const sinceWallMs = (this.#checkedWallMs ?? now - HOUR_MS) - CHANGE_MARGIN_MS;
    for (const refs of batchesOf(await his.listWithChangedAppointments(sinceWallMs), REFS_AT_ONCE))
      for (const recipient of await recipients.list(PENDING_OF_PATIENTS, JSON.stringify(refs))) {
        const { settings } = await campaigns.get(recipient.campaignId);
        if ((await findCurrent(this.#parts, recipient, settings)) === undefined) outdated.push(recipient);
      }
    const queued = outdated.filter(({ state, channel }) => state === 'queued' && channel !== 'agent');
    if (queued.length > 0) {
      const ids = JSON.stringify(queued.map(({ id }) => id));
      await store.write(planWithdrawal(`id IN ${LISTED}`, ids));
    }
    await recipients.save(
      outdated
        .filter(({ state }) => state === 'waiting')
        .map((recipient) => ({ ...recipient, state: 'cancelled', result: 'appointmentChanged' })),
    );
    this.#checkedWallMs = now;
  }

  /**
   * Returns the patients who have been told of an appointment that may have changed, perhaps to a day outside the period.
   * @param sinceWallMs Undefined after a restart. All are then compared, however long no process has run.
   */
  async #listTold(
    { id, settings }: StoredCampaign,
    sinceWallMs: number | undefined,
  ): Promise<readonly string[]> {
    const { his, store, nowWallMs } = this.#parts;
    // A session lasts beyond the expiry of its reminder.
    const afterWallMs = nowWallMs() - DAY_MS / 2;
    const rows = [];
    if (sinceWallMs === undefined)
      rows.push(
        await store.read([
          `${TOLD} AND changed_wall_ms > ?`,
          id,
          afterWallMs,
          afterWallMs - offsetMsOf(settings) - MOVED_MS,
        ]),
      );
    else {
      rows.push(await store.read([WITH_CHANGED_NOTICES, sinceWallMs, id]));
      for (const refs of batchesOf(await his.listWithChangedAppointments(sinceWallMs), REFS_AT_ONCE))
        rows.push(
          await store.read([`${TOLD} AND patient_ref IN ${LISTED}`, id, afterWallMs, JSON.stringify(refs)]),
        );
    }
    const booked = settings.kind === 'list' ? [] : await his.listWithBookings(sinceWallMs);
    return [...rows.flat().flatMap((row) => row.patient_ref ?? []), ...booked];
  }
}

/** Passes an answer to the HIS outbox or to the staff, and returns the recipient with the outcome. */
export async function writeAnswer(parts: CampaignParts, recipient: Recipient): Promise<Recipient> {
  const { id, result, callId, content } = recipient;
  if (result === 'wantsRebooking') await openPatientTicket(parts, 'rebooking', recipient);
  if (result !== 'confirmed' && result !== 'declined') return recipient;
  const { link, number } = content;
  const kind = result === 'confirmed' ? 'confirm' : 'cancel';
  const key = `reminder ${id} ${kind}`;
  const work = outreachOf((await parts.campaigns.get(recipient.campaignId)).settings);
  // An agent's result has a call ID only if the panel has found the answered call.
  const proof = recipient.channel === 'agent' && callId === null ? undefined : 'answeredCall';
  const writeId =
    link && (await parts.his.writeAnswer({ key, callId: callId ?? id, kind, number, link, work, proof }));
  return writeId === undefined ? { ...recipient, result: `${result}Unwritten` } : { ...recipient, writeId };
}
