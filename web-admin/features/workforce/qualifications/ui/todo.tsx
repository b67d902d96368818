import type { ReactNode } from 'react';
import type { Notice } from '#appliance/business/workforce/qualifications/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { QueryTodo, Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

const isBarred = ({ queues }: Notice): boolean => queues.some((queue) => queue.isBarred);

/** An agent's notices cover only that agent, and a supervisor's only the supervised departments. */
export function LicenceTodos(): ReactNode {
  const t = useTexts();
  const expiring = useApi('GET /api/qualifications/notices', {
    refetchInterval: TODO_REFRESH_MS,
    select: ({ agents }) => agents.flatMap((agent) => agent.expiring).length,
  });
  // This shares the request above.
  const barred = useApi('GET /api/qualifications/notices').data?.agents.filter(isBarred) ?? [];
  return (
    <>
      {barred.some(({ isOwn }) => isOwn) && (
        <Todo path="qualifications" text={t('todo.ownBarred')} tone="bad" />
      )}
      <Todo
        path="qualifications"
        text={t('todo.barred')}
        count={barred.filter(({ isOwn }) => !isOwn).length}
        tone="bad"
      />
      <QueryTodo path="qualifications" text={t('todo.licences')} query={expiring} />
    </>
  );
}
