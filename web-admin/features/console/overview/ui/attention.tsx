/** What needs the user's attention: one card for each incident that the user can act on, and then the to-do list. */
import { Alert, Button } from 'antd';
import type { ReactNode } from 'react';
import { findRedirect } from '#web-admin/navigation/model/plan-menu.ts';
import { audienceOf } from '#web-admin/site-state/model/alarm-audience.ts';
import type { AlarmGroup } from '#web-admin/site-state/model/group-alarms.ts';
import type { Alarm } from '#web-admin/site-state/site-snapshot.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import { HelpLink } from '#web-admin/ui/manual/help-link.tsx';
import { StaleOverlay } from '#web-admin/ui/stale-overlay.tsx';
import { TodoList } from '#web-admin/ui/todo.tsx';
import { useAllowedPages } from '#web-admin/ui/use-pages.ts';
import {
  Acknowledgement,
  useIncidents,
  type Incident,
} from '../../../platform/alerts/ui/acknowledgement.tsx';
import { useAlarmWords } from '../../../platform/alerts/ui/use-alarm-words.ts';

/** Further warnings are folded, so that the page below stays in view. */
const CARDS_MAX = 3;

function AlarmDetails({ alarm, isCause }: { readonly alarm: Alarm; readonly isCause: boolean }): ReactNode {
  const t = useTexts();
  const { title, next } = useAlarmWords()(alarm);
  const raw = [alarm.params['address'], alarm.params['detail']].filter((one) => one && !title.includes(one));
  return (
    <li>
      <b>{title}</b> {!isCause && next}{' '}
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
  for (const given of routes.split(' ')) {
    const address = findRedirect(getInstalled().redirects, given) ?? given;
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

function AlarmCard({ cause, related, severity, alerts }: Incident): ReactNode {
  const t = useTexts();
  const wordsOf = useAlarmWords();
  const { title, next } = wordsOf(cause);
  // Grouping must not hide what is critical, or that another node has the same problem.
  const named = related.filter((one) => one.severity === 'critical' || one.code === cause.code);
  const others = new Set(named.map((one) => wordsOf(one).title).filter((one) => one !== title));
  return (
    <Alert
      showIcon
      type={severity === 'critical' ? 'error' : 'warning'}
      title={
        <>
          <span>{title}</span>{' '}
          <span className="alarm-since" aria-live="off">
            {cause.sinceWallMs !== undefined && <Elapsed sinceWallMs={cause.sinceWallMs} />}
          </span>
        </>
      }
      description={
        <>
          {[next, ...others].map((line) => (
            <div key={line}>{line}</div>
          ))}
          <details>
            <summary>
              {related.length === 0 ? t('common.details') : t('alarm.related', { count: related.length })}
            </summary>
            <ul>
              {[cause, ...related].map((alarm) => (
                <AlarmDetails key={alarm.alarmId} alarm={alarm} isCause={alarm === cause} />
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

export function Attention(): ReactNode {
  const t = useTexts();
  const incidents = useIncidents();
  const cards = incidents.map((one) => <AlarmCard key={one.cause.alarmId} {...one} />);
  const shown = Math.max(CARDS_MAX, incidents.filter(({ severity }) => severity === 'critical').length);
  return (
    <div className="attention">
      <section aria-label={t('overview.alarms')} aria-live="polite" className="alarms">
        <StaleOverlay>
          {cards.slice(0, shown)}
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
