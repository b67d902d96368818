/** Shows who has accessed a call's recording, and the verified heads that make the list complete. */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import type { ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { EntryTable } from './entry-table.tsx';
import { LogTable } from './log-table.tsx';

const REFRESH_MS = 10_000;

function Verdict({
  accesses,
  report,
  isKnownCall,
}: ApiResponse<'GET /api/audit/accesses/:callId'>): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const count = accesses.length;
  const show = (type: 'success' | 'info' | 'warning', title: string, description: string): ReactNode => (
    <Alert showIcon type={type} title={title} description={description} className="gap-below" />
  );
  // A mistyped ID must not look like a recording that nobody has accessed.
  if (count === 0 && !isKnownCall)
    return show('warning', t('auditPage.unknownCall'), t('auditPage.unknownCallHelp'));
  if (report?.isComplete !== true)
    return show(
      'warning',
      t(count === 0 ? 'auditPage.unproven' : 'auditPage.partial', { count }),
      t(report === null ? 'auditPage.checking' : 'auditPage.unprovenHelp'),
    );
  const time = timeText(report.wallMs, settings.zone, true);
  return count === 0
    ? show('success', t('auditPage.never'), t('auditPage.neverHelp', { time }))
    : show('info', t('auditPage.accessed', { count }), t('auditPage.accessedHelp', { time }));
}

/** For the roles in `AUDIT_READERS`. To refresh it at once, invalidate the query `['recordingAccesses']`. */
export function RecordingAccesses({ callId }: { readonly callId: string }): ReactNode {
  const query = useQuery({
    queryKey: ['recordingAccesses', callId],
    queryFn: () => callApi('GET /api/audit/accesses/:callId', { params: { callId } }),
    refetchInterval: REFRESH_MS,
  });
  return (
    <QueryResult query={query}>
      {(found) => (
        <>
          <Verdict {...found} />
          {found.accesses.length === 0 ? null : <EntryTable entries={found.accesses} />}
          {found.report === null ? null : <LogTable report={found.report} />}
        </>
      )}
    </QueryResult>
  );
}
