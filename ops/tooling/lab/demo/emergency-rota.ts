/**
 * The demo's fixed rota for the four agents of the emergency department. A week has 168 hours and four agents work 160, so
 * no proposed roster could cover it: the relief agent works a sixth shift. Pure.
 */
import type { Shift } from '#appliance/business/workforce/staffing/model/shifts.js';
import { datesOf } from '#appliance/business/workforce/staffing/model/week.js';

export const RELIEF_AGENT = { agentId: '1004', weeklyHoursMax: 48 };

/** The relief agent takes each post on its agent's days off. Day 0 is Monday. */
const POSTS = [
  { agentId: '1003', from: '00:00', to: '08:00', daysOff: [0, 1] },
  { agentId: '1001', from: '08:00', to: '16:00', daysOff: [2, 3] },
  { agentId: '1002', from: '16:00', to: '24:00', daysOff: [4, 5] },
];

/** Returns no shifts for an agent who is not on the rota. */
export function listRotaShifts(week: string, agentId: string): Shift[] {
  return datesOf(week).flatMap((date, day) =>
    POSTS.filter((post) => agentId === (post.daysOff.includes(day) ? RELIEF_AGENT : post).agentId).map(
      ({ from, to }) => ({ date, from, to }),
    ),
  );
}
