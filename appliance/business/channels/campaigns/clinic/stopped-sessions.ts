/** Keeps a draft of a clinic cancellation for each session that the HIS seems to have stopped (docs/adr/0155). */
import { periodOf } from '#cluster/base/calendar.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { readClinicMap } from '../../../patients/access/clinic-map.js';
import type { CampaignParts } from '../campaign-parts.js';
import type { StoredCampaign } from '../campaign-store.js';
import { matchSession, nameSession } from './clinic-rules.js';
import { findStops, TOGETHER_MS, type Stop } from './stopped-rules.js';

const INTERVAL_MS = MINUTE_MS;
/** A change is stamped before it is committed, and by the clock of either node. */
const CHANGE_MARGIN_MS = 30_000;
/** A process that has just started looks back this far. */
const CATCH_UP_MS = 3 * DAY_MS;
const CLOSE = `UPDATE campaigns SET state = 'stopped', changed_wall_ms = ? WHERE id IN ${LISTED} AND state = 'draft'`;

/** Both nodes derive the same ID, so a draft that a person has discarded does not return for the same cancellations. */
const idOf = ({ session, sinceWallMs }: Stop): string =>
  sha256Of(JSON.stringify([session, sinceWallMs])).slice(0, 12);

export class StoppedSessions {
  /** The names of the drafts that wait for a person. */
  names: readonly string[] = [];
  readonly #parts: CampaignParts;
  #checkedWallMs: number | undefined;

  constructor(parts: CampaignParts) {
    this.#parts = parts;
  }

  /** @returns The wall time at which it is due again. */
  async run(): Promise<number> {
    const { his, campaigns, nowWallMs } = this.#parts;
    const [now, last] = [nowWallMs(), this.#checkedWallMs];
    const drafts = await campaigns.listProposed();
    this.names = drafts.map(({ settings }) => settings.name);
    if (last !== undefined && Math.abs(now - last) < INTERVAL_MS) return last + INTERVAL_MS;
    if (!(await his.isReady())) return now + INTERVAL_MS;
    const sinceWallMs = Math.min(now, last ?? now - CATCH_UP_MS) - CHANGE_MARGIN_MS;
    const changed = await his.scanChangedAppointments(sinceWallMs - TOGETHER_MS);
    // Reading a whole day is costly, so the cancellations alone choose the days.
    const cancelled = changed.filter(({ status }) => status === 'cancelled');
    const days = [
      ...findStops(cancelled, this.#parts.timeZone, now).map(({ session }) => session.day),
      ...drafts.flatMap(({ settings }) => settings.stopped?.day ?? []),
    ];
    for (const day of new Set(days)) await this.#reconcile(day, drafts);
    this.#checkedWallMs = now;
    return now + INTERVAL_MS;
  }

  async #reconcile(day: string, drafts: readonly StoredCampaign[]): Promise<void> {
    const { his, store, campaigns, timeZone, nowWallMs } = this.#parts;
    const { from, to } = periodOf([day, day], timeZone);
    const sessions = await campaigns.listCancelledSessions(from);
    const appointments = (await his.scanAppointments({ fromWallMs: from, toWallMs: to + 1 })).filter(
      (one) => !sessions.some((session) => matchSession(session, one) !== 'no'),
    );
    const stops = findStops(appointments, timeZone, nowWallMs());
    const own = drafts.filter(({ settings }) => settings.stopped?.day === day).map(({ id }) => id);
    const over = own.filter((id) => !stops.some((stop) => idOf(stop) === id));
    const known = await store.read([
      `SELECT id FROM campaigns WHERE id IN ${LISTED}`,
      JSON.stringify(stops.map(idOf)),
    ]);
    const statements: Statement[] = over.length === 0 ? [] : [[CLOSE, nowWallMs(), JSON.stringify(over)]];
    for (const stop of stops)
      if (!known.some(({ id }) => id === idOf(stop)))
        statements.push(campaigns.planAddProposed(idOf(stop), await this.#settingsOf(stop), stop.endsWallMs));
    if (statements.length > 0) await store.write(statements);
  }

  /** If one department has the clinic, the question is its own. */
  async #settingsOf({ session, departmentName }: Stop): Promise<CampaignSettings> {
    const { clinics } = await readClinicMap(this.#parts);
    const [only, ...others] = clinics.find(({ code }) => code === session.departmentCode)?.departments ?? [];
    return {
      name: nameSession(session, departmentName),
      kind: 'clinic',
      channels: [],
      attemptsMax: 1,
      retryMinutes: 5,
      hisDepartments: [session.departmentCode],
      ...(only !== undefined && others.length === 0 && { departmentId: only }),
      stopped: session,
    };
  }
}
