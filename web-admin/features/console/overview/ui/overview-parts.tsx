/** Components shared by the overview and the wall board. */
import { Alert, Card, Progress } from 'antd';
import type { ReactNode } from 'react';
import { decideLight } from '#web-admin/site-state/model/decide-light.ts';
import { unansweredEmergenciesOf } from '#web-admin/site-state/model/unanswered-emergencies.ts';
import type { Alarm, SiteSnapshot, SnapshotQueue } from '#web-admin/site-state/site-snapshot.ts';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { HelpLink } from '#web-admin/ui/manual/help-link.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { Acknowledgement, useOpenAlerts } from '../../../platform/alerts/ui/acknowledgement.tsx';
import { useAlarmWords } from '../../../platform/alerts/ui/use-alarm-words.ts';
import { AdmitAudio } from '../../../telephony/phones/ui/blocked-audio.tsx';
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

interface AlarmText {
  readonly title: string;
  /** The operator's next action. */
  readonly next: string;
  /** The cause, in the words of the reporting process, unless the title already gives it. */
  readonly detail: string | undefined;
  /** How long the alarm has been active; empty if unknown. */
  readonly since: string;
}

function useAlarmText(): (alarm: Alarm) => AlarmText {
  const t = useTexts();
  const wordsOf = useAlarmWords();
  const nowMs = useNow();
  return (alarm) => {
    const { params, sinceWallMs } = alarm;
    const since =
      sinceWallMs === undefined ? '' : t('alarm.since', { time: durationText(nowMs - sinceWallMs) });
    const words = wordsOf(alarm);
    const { detail = '' } = params;
    return { ...words, detail: words.title.includes(detail) ? undefined : detail, since };
  };
}

/** Screen readers announce this with the alarm, but not on every one-second update. */
function Since({ text }: { readonly text: string }): ReactNode {
  return text === '' ? null : (
    <span className="alarm-since" aria-live="off">
      {text}
    </span>
  );
}

export function Alarms({ snapshot }: { readonly snapshot: SiteSnapshot }): ReactNode {
  const t = useTexts();
  const textOf = useAlarmText();
  const alertOf = useOpenAlerts(snapshot.alarms);
  return (
    <section aria-label={t('overview.alarms')} aria-live="polite" className="alarms">
      {decideLight(snapshot).severity === 'good' ? <p className="calm">{t('overview.calm')}</p> : null}
      {snapshot.alarms.map((alarm) => {
        const { title, next, detail, since } = textOf(alarm);
        return (
          <Alert
            key={alarm.alarmId}
            showIcon
            type={alarm.severity === 'critical' ? 'error' : 'warning'}
            title={
              <>
                <span>{title}</span> <Since text={since} />
              </>
            }
            description={
              <>
                <span>{next}</span>{' '}
                <HelpLink topic={`alarm.${alarm.code}`} className="alarm-help">
                  {t('manual.read')}
                </HelpLink>
                {detail === undefined ? null : <div className="hint">{detail}</div>}
                {alarm.code === 'audioBlocked' && <AdmitAudio />}
                <Acknowledgement alert={alertOf(alarm)} />
              </>
            }
          />
        );
      })}
    </section>
  );
}

/** More alarms than this cannot be read from across the room, so the rest are only counted. */
const WALL_ALARMS_MAX = 3;

/** Shows one line for each of the most severe alarms. Next actions appear only on the overview page. */
export function WallAlarms({ snapshot }: { readonly snapshot: SiteSnapshot }): ReactNode {
  const t = useTexts();
  const textOf = useAlarmText();
  const { alarms } = snapshot;
  const more = alarms.length - WALL_ALARMS_MAX;
  return (
    <section aria-label={t('overview.alarms')} aria-live="polite" className="alarms">
      {decideLight(snapshot).severity === 'good' ? <p className="calm">{t('overview.calm')}</p> : null}
      {alarms.slice(0, WALL_ALARMS_MAX).map((alarm) => {
        const { title, since } = textOf(alarm);
        return (
          <p key={alarm.alarmId} className={`wall-alarm wall-alarm-${alarm.severity}`}>
            <span className="wall-alarm-text">{title}</span> <Since text={since} />
          </p>
        );
      })}
      {more > 0 ? <p className="bad-text">{t('overview.moreAlarms', { count: more })}</p> : null}
    </section>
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

export function Capacity({ snapshot }: { readonly snapshot: SiteSnapshot }): ReactNode {
  const t = useTexts();
  const { aloneCalls, nowCalls, bound } = snapshot.capacity;
  const percent = Math.min(100, Math.round((nowCalls / Math.max(1, aloneCalls)) * 100));
  return (
    <Card size="small" title={t('capacity.title')}>
      <p className="capacity-text">{t(`capacity.text.${bound}`, { max: aloneCalls, now: nowCalls })}</p>
      <Progress
        percent={percent}
        status={percent > 80 ? 'exception' : 'normal'}
        aria-label={t('capacity.title')}
      />
      <p className="hint">{t('capacity.hint')}</p>
    </Card>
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
