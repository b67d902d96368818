/** Gives the demo hospital published rosters for the previous, the current and the next week. */
import {
  availabilitySetting,
  readAgentStates,
  readRosterWeek,
  saveRosters,
  Forecasts,
  type Member,
  type StaffingContext,
} from '#appliance/business/workforce/staffing/index.js';
import { addDays, periodOf } from '#cluster/base/calendar.js';
import type { LoggedIn } from '#appliance/business/workforce/staffing/model/adherence.js';
import { proposeShifts } from '#appliance/business/workforce/staffing/model/plan-week.js';
import {
  ALWAYS_AVAILABLE,
  findViolations,
  spanOf,
  type Shift,
} from '#appliance/business/workforce/staffing/model/shifts.js';
import {
  datesOf,
  mondayOf,
  SLOT_MINUTES,
  timeOf,
} from '#appliance/business/workforce/staffing/model/week.js';
import { listRotaShifts, RELIEF_AGENT } from './emergency-rota.js';

const SLOT_MS = SLOT_MINUTES * 60_000;
const SHIFT_SLOTS = 16;

/** Derives an agent's past shifts from the demo history, so that adherence has content. They break no rule. */
function deriveShifts(
  week: string,
  member: Member,
  states: readonly LoggedIn[],
  today: string,
  zone: string,
): Shift[] {
  const shifts: Shift[] = [];
  for (const date of datesOf(week).filter((one) => one < today)) {
    const { from, to } = periodOf([date, date], zone);
    const first = states.find(({ fromWallMs }) => fromWallMs >= from && fromWallMs <= to);
    if (first === undefined) continue;
    const start = Math.floor((first.fromWallMs - from) / SLOT_MS);
    const shift = { date, from: timeOf(start), to: timeOf(start + SHIFT_SLOTS).replace('00:00', '24:00') };
    const others = [...member.neighbours, ...shifts].map((other) => spanOf(week, other));
    if (findViolations(spanOf(week, shift), others, member.constraints).length === 0) shifts.push(shift);
  }
  return shifts;
}

async function allowReliefHours(context: StaffingContext): Promise<void> {
  const { agentId, weeklyHoursMax } = RELIEF_AGENT;
  const setting = availabilitySetting(context);
  if ((await setting.readAll()).has(agentId)) return;
  await setting.save(agentId, { revision: 0, value: { ...ALWAYS_AVAILABLE, weeklyHoursMax } });
}

/** Fills the weeks that have no roster. */
export async function addDemoRosters(context: StaffingContext): Promise<void> {
  const forecasts = new Forecasts(context);
  const { clock, timeZone } = context;
  const today = forecasts.today();
  await allowReliefHours(context);
  for (const week of [-7, 0, 7].map((days) => addDays(mondayOf(today), days))) {
    const roster = await readRosterWeek(context, week);
    if (roster.members.some(({ row }) => row.revision > 0)) continue;
    const { departments } = await forecasts.getWeek(week);
    if (departments.length === 0) throw new Error('the demo history is missing');
    const { from, to } = periodOf([week, addDays(week, 6)], timeZone);
    const agentIds = roster.members.map(({ agentId }) => agentId);
    const states = await readAgentStates(context, { fromWallMs: from, toWallMs: to }, agentIds);
    const members = roster.members.map((member) => {
      const rota = listRotaShifts(week, member.agentId);
      const draft =
        rota.length > 0
          ? rota
          : deriveShifts(week, member, states.get(member.agentId) ?? [], today, timeZone);
      return { ...member, row: { ...member.row, draft } };
    });
    const proposed = proposeShifts({
      roster: { ...roster, members },
      planned: members.filter(({ agentId }) => listRotaShifts(week, agentId).length === 0),
      demands: departments,
      firstDate: today,
    });
    const changes = members.map(({ agentId, row }) => {
      const draft = [...row.draft, ...(proposed.get(agentId) ?? [])];
      return { agentId, draft, published: draft, publishedWallMs: Math.min(clock.wallMs(), from) };
    });
    await saveRosters(context, week, changes, 0);
  }
}
