/** Tells an agent, on every page, and the supervisor, in the console, why calls have stopped or soon will. */
import { keepPreviousData } from '@tanstack/react-query';
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { findAgent } from '#appliance/business/base/model/directory-lookups.ts';
import { QUALIFICATION_READERS } from '#appliance/business/workforce/qualifications/model/roles.ts';
import type { Notice, QueueStanding } from '#appliance/business/workforce/qualifications/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { NOTICE_DAYS } from '#cluster/schema/qualifications.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const REFRESH_MS = 60_000;
const DISMISSED_KEY = 'wardline.dismissedLicenceNotice';

/**
 * Reloads as soon as routing bars an agent or admits one again.
 * @param agentId Only this agent's changes cause that.
 */
export function useNotices(isEnabled: boolean, agentId?: string): readonly Notice[] {
  const barred = useLivePart(({ snapshot }) =>
    (snapshot?.seats ?? [])
      .filter((seat) => seat.barredDepartmentIds !== undefined && (agentId ?? seat.agentId) === seat.agentId)
      .map((seat) => [seat.agentId, seat.barredDepartmentIds].join())
      .join(),
  );
  const { data } = useApi('GET /api/qualifications/notices', {
    queryKey: ['qualifications', 'notices', barred],
    enabled: isEnabled,
    placeholderData: keepPreviousData,
    refetchInterval: REFRESH_MS,
  });
  return data?.agents ?? [];
}

/** Returns a function that words what an agent lacks for a queue, and any exemption. */
export function useReasons(): (queue: QueueStanding) => string {
  const { t, minute } = useTranslator();
  const { zone } = useSite().settings;
  return ({ gaps, exemption, exemptUntilWallMs: untilWallMs }) => {
    const reasons = gaps.map(({ reason, course }) => t(`gap.${reason}`, { course }));
    if (untilWallMs !== null && exemption === 'override')
      reasons.push(t('qualifications.overrideUntil', { time: minute(untilWallMs) }));
    if (untilWallMs !== null && exemption === 'transition')
      reasons.push(t('qualifications.transitionUntil', { date: dayOf(untilWallMs - 1, zone) }));
    return reasons.join(t('qualifications.separator'));
  };
}

/** One tag for each queue whose requirements the agent does not meet. */
export function GapTags({ queues }: { readonly queues: readonly QueueStanding[] }): ReactNode {
  const { t, department } = useTranslator();
  const reasonsOf = useReasons();
  return queues
    .filter(({ gaps }) => gaps.length > 0)
    .map((queue) => (
      <div key={queue.departmentId}>
        <Tag color={queue.isBarred ? 'red' : 'gold'} style={{ whiteSpace: 'normal' }}>
          {t(queue.isBarred ? 'qualifications.barredTag' : 'qualifications.exemptTag', {
            department: department(queue.departmentId),
            reasons: reasonsOf(queue),
          })}
        </Tag>
      </div>
    ));
}

/** A reminder can be dismissed until its next stage. A notice that calls have stopped cannot. */
export function QualificationStrip(): ReactNode {
  const { t, department } = useTranslator();
  const { account, directory } = useSite();
  const reasonsOf = useReasons();
  const agentId = findAgent(directory, account.name)?.id;
  const notices = useNotices(
    agentId !== undefined && hasRole(account, ...QUALIFICATION_READERS),
    agentId ?? '',
  );
  const storageKey = `${DISMISSED_KEY}.${account.accountId}`;
  const [dismissed, setDismissed] = useState(() => window.localStorage.getItem(storageKey));
  const { queues = [], expiring = [] } = notices.find(({ isOwn }) => isOwn) ?? {};
  const describe = (queue: QueueStanding): string =>
    t(queue.isBarred ? 'qualifications.barredStrip' : 'qualifications.exemptStrip', {
      department: department(queue.departmentId),
      reasons: reasonsOf(queue),
    });
  const isBarred = queues.some((queue) => queue.isBarred);
  const stage = JSON.stringify([
    queues,
    expiring.map(({ expiresOn, daysLeft }) => [expiresOn, NOTICE_DAYS.find((days) => daysLeft <= days)]),
  ]);
  if (queues.length + expiring.length === 0 || (!isBarred && dismissed === stage)) return null;
  const dismiss = (): void => {
    window.localStorage.setItem(storageKey, stage);
    setDismissed(stage);
  };
  return (
    <div className={isBarred ? 'strip strip-bad' : 'strip strip-warn'} role="status">
      {[
        ...queues.map(describe),
        ...(isBarred ? [t('qualifications.emergenciesRing')] : []),
        ...expiring.map(({ expiresOn, daysLeft }) =>
          t('qualifications.expiringStrip', { date: expiresOn, days: daysLeft }),
        ),
      ].join(' ')}{' '}
      <SmallButton href="#/qualifications">{t('nav.qualifications')}</SmallButton>{' '}
      {isBarred ? null : <SmallButton onClick={dismiss}>{t('common.dismiss')}</SmallButton>}
    </div>
  );
}
