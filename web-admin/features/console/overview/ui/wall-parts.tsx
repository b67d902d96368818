/** The parts of the wall board. */
import type { ReactNode } from 'react';
import { alarmsFor } from '#web-admin/site-state/model/alarm-audience.ts';
import { unansweredEmergenciesOf } from '#web-admin/site-state/model/unanswered-emergencies.ts';
import type { SiteSnapshot, SnapshotQueue, SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { durationText } from '#web-admin/ui/clock.ts';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { useAlarmWords } from '../../../platform/alerts/ui/use-alarm-words.ts';
import type { TodayView } from '../../../telephony/queue-metrics/schemas.ts';
import { ratiosOf } from '#appliance/business/telephony/queue-metrics/model/queue-metrics.ts';
import { percentText } from '#cluster/base/formats.ts';
import { Figure, ServiceLevel, TodayFigures } from '../../../telephony/queue-metrics/ui/today-parts.tsx';

/** Waiting times above which a queue is highlighted as a warning or as critical. */
const WAIT_WARN_MS = 60_000;
const WAIT_BAD_MS = 180_000;

function waitSeverity(waitedMs: number, hasEmergency: boolean): string {
  if (hasEmergency || waitedMs > WAIT_BAD_MS) return 'bad';
  return waitedMs > WAIT_WARN_MS ? 'warn' : 'good';
}

/** More than these cannot be read from across the room, so the rest are only counted. */
const ALARMS_MAX = 3;
const SEATS_MAX = 24;
const SEAT_STATES = ['unreachable', 'ready', 'talking', 'wrapUp', 'notReady'];

/** The alarms that reach everyone. The site's lamp counts the others. */
export function EmergencyAlarms({ snapshot }: { readonly snapshot: SiteSnapshot }): ReactNode {
  const t = useTexts();
  const wordsOf = useAlarmWords();
  const alarms = alarmsFor({ roles: [], departments: [] }, snapshot.alarms);
  const more = alarms.length - ALARMS_MAX;
  return (
    <section aria-label={t('overview.alarms')} aria-live="polite" className="alarms">
      {alarms.slice(0, ALARMS_MAX).map((alarm) => (
        <p key={alarm.alarmId} className="wall-alarm">
          {wordsOf(alarm).title}
        </p>
      ))}
      {more > 0 && <p className="wall-alarm">{t('overview.moreAlarms', { count: more })}</p>}
    </section>
  );
}

/** Patients may see the board, so an agent appears as an extension. A large site has only the totals. */
export function Agents({ snapshot }: { readonly snapshot: SiteSnapshot }): ReactNode {
  const t = useTexts();
  const stateOf = ({ state, isReachable }: SnapshotSeat): string => (isReachable ? state : 'unreachable');
  const seats = snapshot.seats.filter(({ agentId }) => agentId !== null);
  return (
    <ul className="plain wall-agents" aria-label={t('staff.agents')}>
      {SEAT_STATES.map((state) => {
        const own = seats.filter((seat) => stateOf(seat) === state);
        if (own.length === 0 && state === 'unreachable') return null;
        return (
          <li key={state} className={`queue seat-${state}`}>
            <div className="queue-figures">
              <h3>{codeText(t, 'seatState', state)}</h3>
              <span className="queue-waiting">{own.length}</span>
            </div>
            {seats.length <= SEATS_MAX && own.map(({ extension }) => extension).join(' · ')}
          </li>
        );
      })}
    </ul>
  );
}

export function QueueCard({
  queue,
  today,
  nowMs,
}: {
  readonly queue: SnapshotQueue;
  readonly today: TodayView | undefined;
  readonly nowMs: number;
}): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const waitedMs = queue.oldestWallMs === null ? 0 : nowMs - queue.oldestWallMs;
  const department = today?.departments.find(({ departmentId }) => departmentId === queue.departmentId);
  const severity = queue.waiting === 0 ? 'calm' : waitSeverity(waitedMs, queue.emergencies > 0);
  return (
    <li className={`queue queue-${severity}`}>
      <h3>{departmentName(directory, queue.departmentId, language)}</h3>
      <div className="queue-figures">
        <span className="queue-waiting">{queue.waiting}</span>
        <span className="queue-clock">{queue.waiting === 0 ? t('queue.empty') : durationText(waitedMs)}</span>
      </div>
      <div className="queue-seats">
        {t('queue.seats', { ready: queue.seatsReady, talking: queue.seatsTalking, in: queue.seatsIn })}
        {queue.callbacks === 0 ? null : ` · ${t('queue.callbacks', { count: queue.callbacks })}`}
      </div>
      {department === undefined ? null : (
        <div className="queue-seats">
          {t('today.queueLevel')} <ServiceLevel department={department} decimals={0} /> ·{' '}
          <span style={{ whiteSpace: 'nowrap' }}>
            {t('today.queueAbandonment')}{' '}
            <b>{percentText(ratiosOf(department.counts).abandonmentPercent, 0)}</b>
          </span>
        </div>
      )}
      {queue.seatsIn === 0 && queue.waiting > 0 ? (
        <div className="queue-empty">{t('queue.noSeat')}</div>
      ) : null}
    </li>
  );
}

export function EmergencyLight({
  snapshot,
  nowMs,
}: {
  readonly snapshot: SiteSnapshot;
  readonly nowMs: number;
}): ReactNode {
  const t = useTexts();
  const { waiting, talking, oldestWallMs, unattended = [] } = snapshot.emergencies;
  const open = unattended.reduce((total, { count }) => total + count, 0);
  const chats = unansweredEmergenciesOf(snapshot.alarms);
  const waitedText = (sinceWallMs: number | null): string => durationText(nowMs - (sinceWallMs ?? nowMs));
  const isWaiting = waiting > 0 || chats.count > 0 || open > 0;
  return (
    <section className={`emergency ${isWaiting ? 'emergency-waits' : talking > 0 ? 'emergency-talks' : ''}`}>
      <span className="emergency-lamp" aria-hidden="true" />
      <div>
        <h2>{t('common.emergency')}</h2>
        {waiting > 0 && <p>{t('emergency.waiting', { count: waiting, time: waitedText(oldestWallMs) })}</p>}
        {chats.count > 0 && (
          <p>{t('emergency.chats', { count: chats.count, time: waitedText(chats.oldestWallMs) })}</p>
        )}
        {open > waiting + chats.count && (
          <p>
            {t('emergency.open', {
              count: open,
              time: waitedText(Math.min(...unattended.map((one) => one.oldestWallMs))),
            })}
          </p>
        )}
        {!isWaiting && (
          <p>{talking > 0 ? t('emergency.talking', { count: talking }) : t('emergency.none')}</p>
        )}
      </div>
    </section>
  );
}

export function Figures({
  snapshot,
  today,
}: {
  readonly snapshot: SiteSnapshot;
  readonly today: TodayView | undefined;
}): ReactNode {
  const t = useTexts();
  const waiting = snapshot.queues.reduce((sum, queue) => sum + queue.waiting, 0);
  const isIn = snapshot.seats.filter(({ agentId }) => agentId !== null);
  const ready = isIn.filter(({ state, isReachable }) => state === 'ready' && isReachable).length;
  const figures = [
    [t('figure.calls'), snapshot.nodes.reduce((sum, { calls }) => sum + calls, 0)],
    [t('figure.waiting'), waiting],
    [t('figure.ready'), `${String(ready)} / ${String(isIn.length)}`],
  ] as const;
  return (
    <div className="figures">
      {figures.map(([title, value]) => (
        <Figure key={title} title={title} value={value} />
      ))}
      <TodayFigures today={today} />
    </div>
  );
}
