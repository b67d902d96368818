/** The figure for emergency chats and SMS conversations. Pure. */
import type { Alarm } from '../site-snapshot.js';

/**
 * Counts the emergency conversations of the whole site that have had no reply for 30 s. The figure is read from their alarm,
 * so the two always agree.
 */
export function unansweredEmergenciesOf(alarms: readonly Alarm[]): {
  readonly count: number;
  readonly oldestWallMs: number | null;
} {
  const alarm = alarms.find(({ code }) => code === 'emergencyTextUnanswered');
  return { count: Number(alarm?.params['detail'] ?? 0), oldestWallMs: alarm?.sinceWallMs ?? null };
}
