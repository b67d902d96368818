/** Shows the changes that were requested on the current page, until they are in force. */
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { APPROVAL_READERS } from '#web-admin/auth/model/approval-actions.ts';
import type { FrameProps } from '#web-admin/ui/feature.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';

const Requests = lazyPage(() => import('./page-requests.tsx'));

export function WaitingStrip({ route }: FrameProps): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const mayRead = useHasRole(...APPROVAL_READERS);
  const ids = useLivePart(({ snapshot }) =>
    (snapshot?.approvals ?? [])
      .flatMap(({ approvalId, page, state }) => (page === route && state === 'pending' ? approvalId : []))
      .join(' '),
  );
  const reload = (): void => void client.invalidateQueries();
  useReloadOnChange(reload, route);
  return (
    mayRead &&
    ids !== '' && (
      <details className="strip strip-warn">
        <summary>{t('approval.waitingHere')}</summary>
        <Requests ids={ids.split(' ')} done={reload} />
      </details>
    )
  );
}
