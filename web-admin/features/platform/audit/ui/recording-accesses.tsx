/** Shows who has accessed a call's recording, and the verified heads that make the list complete. */
import type { ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { EntryTable } from './entry-table.tsx';
import { LogTable } from './log-table.tsx';

const REFRESH_MS = 10_000;

function Verdict({
  accesses,
  report,
  isKnownCall,
}: ApiResponse<'GET /api/audit/accesses/:callId'>): ReactNode {
  const { t, dateTime } = useTranslator();
  const count = accesses.length;
  const show = (type: 'success' | 'info' | 'warning', title: string, description: string): ReactNode => (
    <Notice type={type} title={title} description={description} />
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
  const time = dateTime(report.wallMs);
  return count === 0
    ? show('success', t('auditPage.never'), t('auditPage.neverHelp', { time }))
    : show('info', t('auditPage.accessed', { count }), t('auditPage.accessedHelp', { time }));
}

/** For the roles in `AUDIT_READERS`. To refresh it at once, invalidate the query `['recordingAccesses']`. */
export function RecordingAccesses({ callId }: { readonly callId: string }): ReactNode {
  const query = useApi('GET /api/audit/accesses/:callId', {
    params: { callId },
    queryKey: ['recordingAccesses', callId],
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
