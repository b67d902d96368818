/** Says how many calls an operation is waiting for, until when, and how to skip the wait. */
import type { ReactNode } from 'react';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { countCalls, IDLE_STEP_ID, IDLE_WAIT_MS } from '../model/idle-wait.ts';

/** Place it beside `OperationProgress`, which polls the operation. */
export function IdleWaitNotice({ operationId }: { readonly operationId: string }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const count = useLivePart(({ snapshot }) => countCalls(snapshot?.nodes ?? []));
  const { data } = useApi('GET /api/operations/:operationId', { params: { operationId } });
  const step = data?.steps.find(({ id, state }) => id === IDLE_STEP_ID && state === 'running');
  if (step?.startedWallMs === undefined) return null;
  const time = timeText(step.startedWallMs + IDLE_WAIT_MS, settings.zone);
  return (
    <Notice
      type="warning"
      title={t('membership.idleWait', { count, time })}
      description={t('membership.idleWaitNext')}
    />
  );
}
