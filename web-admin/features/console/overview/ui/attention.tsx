/** What needs the user's attention: one card for each incident that the user can act on, and then the to-do list. */
import { Alert, Button, Flex } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { audienceOf } from '#web-admin/site-state/model/alarm-audience.ts';
import { isAftermath, isStage, type AlarmGroup } from '#web-admin/site-state/model/group-alarms.ts';
import type { Alarm, SnapshotIncident } from '#web-admin/site-state/site-snapshot.ts';
import { useNow } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { HelpLink } from '#web-admin/ui/manual/help-link.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { StaleOverlay } from '#web-admin/ui/stale-overlay.tsx';
import { TodoList } from '#web-admin/ui/todo.tsx';
import { useAllowedPages } from '#web-admin/ui/use-pages.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import {
  Acknowledgement,
  useIncidents,
  type Incident,
} from '../../../platform/alerts/ui/acknowledgement.tsx';
import { useAlarmWords } from '../../../platform/alerts/ui/use-alarm-words.ts';

/** Further warnings are folded, so that the page below stays in view. */
const CARDS_MAX = 3;

function AlarmDetails({
  alarm,
  hasAction,
}: {
  readonly alarm: Alarm;
  readonly hasAction: boolean;
}): ReactNode {
  const t = useTexts();
  const { title, next } = useAlarmWords()(alarm);
  const raw = [alarm.params['address'], alarm.params['detail']].filter((one) => one && !title.includes(one));
  return (
    <li>
      <b>{title}</b> {hasAction && next}{' '}
      <HelpLink topic={`alarm.${alarm.code}`} className="alarm-help">
        {t('manual.read')}
      </HelpLink>
      <div className="code wrap-anywhere">{raw.join(' · ')}</div>
    </li>
  );
}

/** The page to act on may be the one below the cards, where the link alone would do nothing. */
function revealPage(): void {
  document.querySelector('main .attention + *')?.scrollIntoView();
}

function PageButton({ cause }: Pick<AlarmGroup, 'cause'>): ReactNode {
  const t = useTexts();
  const [routes] = audienceOf(cause.code);
  const pages = useAllowedPages();
  for (const address of routes.split(' ')) {
    const page = pages.find(({ route }) => route === address.split('/')[0]);
    if (page !== undefined)
      return (
        <Button href={`#/${address}`} onClick={revealPage}>
          {t('alarm.open', { page: t(page.title) })}
        </Button>
      );
  }
  return null;
}

function Since({ wallMs }: { readonly wallMs: number }): ReactNode {
  const { span } = useTranslator();
  return span(useNow() - wallMs);
}

function CallsLine({ calls }: Pick<SnapshotIncident, 'calls'>): ReactNode {
  const t = useTexts();
  if (calls === null) return null;
  const kind = calls.lost > 0 ? 'lost' : calls.kept > 0 ? 'kept' : 'none';
  return (
    <div>
      <b>{t(`incident.calls.${kind}`, calls)}</b>
    </div>
  );
}

/** @param props.outage The open incident, if there is one. */
function AlarmCard({
  group,
  outage,
}: {
  readonly group: Incident;
  readonly outage: SnapshotIncident | undefined;
}): ReactNode {
  const { cause, related, severity, alerts } = group;
  const isOutage = isStage(group);
  const sinceWallMs = (isOutage ? outage?.sinceWallMs : undefined) ?? cause.sinceWallMs;
  const t = useTexts();
  const wordsOf = useAlarmWords();
  const { title, next } = wordsOf(cause);
  // Grouping must not hide what is critical or awaits a decision, or that another node has the same problem. The fence
  // only repeats that the DR site is serving.
  const named = related.filter(
    (one) =>
      [cause.code, 'workHeld'].includes(one.code) || (one.severity === 'critical' && one.code !== 'fenced'),
  );
  const others = new Set(named.map((one) => wordsOf(one).title).filter((one) => one !== title));
  return (
    <Alert
      showIcon
      type={severity === 'critical' ? 'error' : 'warning'}
      title={
        <>
          <span>{title}</span>{' '}
          <span className="alarm-since" aria-live="off">
            {sinceWallMs !== undefined && <Since wallMs={sinceWallMs} />}
          </span>
        </>
      }
      description={
        <>
          {isOutage && <CallsLine calls={outage?.calls ?? null} />}
          {[next, ...others].map((line) => (
            <div key={line}>{line}</div>
          ))}
          <details>
            <summary>
              {related.length === 0
                ? t('common.details')
                : t(isOutage ? 'incident.consequences' : 'alarm.related', { count: related.length })}
            </summary>
            <ul>
              {[cause, ...related].map((alarm) => (
                <AlarmDetails key={alarm.alarmId} alarm={alarm} hasAction={alarm !== cause && !isOutage} />
              ))}
            </ul>
            <Acknowledgement alerts={alerts} />
          </details>
        </>
      }
      action={<PageButton cause={cause} />}
    />
  );
}

/** The last stage of an incident. It says "back to normal" only if the user has no alarm at all. */
function EndCard(
  props: SnapshotIncident & { readonly endedWallMs: number; readonly groups: readonly Incident[] },
): ReactNode {
  const { sinceWallMs, endedWallMs, calls, groups } = props;
  const { t, minute, span } = useTranslator();
  const wordsOf = useAlarmWords();
  const left = groups.filter(isAftermath);
  const state = left.length > 0 ? 'leftToDo' : groups.length > 0 ? 'over' : 'normal';
  return (
    <Alert
      showIcon
      type={left.length > 0 ? 'warning' : 'success'}
      title={t(`incident.${state}`, { count: left.length })}
      description={
        <>
          <CallsLine calls={calls} />
          {t('incident.lasted', { time: minute(endedWallMs), span: span(endedWallMs - sinceWallMs) })}
          {left.map(({ cause, alerts }) => (
            <Flex
              key={cause.alarmId}
              className="gap-above"
              gap="small"
              justify="space-between"
              align="center"
            >
              <div>
                <b>{wordsOf(cause).title}</b> {wordsOf(cause).next}
                <Acknowledgement alerts={alerts} />
              </div>
              <PageButton cause={cause} />
            </Flex>
          ))}
        </>
      }
    />
  );
}

export function Attention(): ReactNode {
  const t = useTexts();
  const groups = useIncidents();
  const incident = useLivePart(({ snapshot }) => snapshot?.incident ?? undefined);
  const endedWallMs = useHasRole(...OPERATOR_ROLES) ? (incident?.endedWallMs ?? null) : null;
  const outage = incident?.endedWallMs === null ? incident : undefined;
  const incidents = endedWallMs === null ? groups : groups.filter((group) => !isAftermath(group));
  const cards = incidents.map((one) => <AlarmCard key={one.cause.alarmId} group={one} outage={outage} />);
  const shown = Math.max(CARDS_MAX, incidents.filter(({ severity }) => severity === 'critical').length);
  return (
    <div className="attention">
      <section aria-label={t('overview.alarms')} aria-live="polite" className="alarms">
        <StaleOverlay>
          {cards.slice(0, shown)}
          {incident !== undefined && endedWallMs !== null && (
            <EndCard {...incident} endedWallMs={endedWallMs} groups={groups} />
          )}
          {cards.length > shown && (
            <details>
              <summary>{t('overview.moreAlarms', { count: cards.length - shown })}</summary>
              {cards.slice(shown)}
            </details>
          )}
        </StaleOverlay>
      </section>
      <TodoList />
    </div>
  );
}
