/** Page for two-person approvals. */
import type { ReactNode } from 'react';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { ApprovalView } from '../../../platform/accounts/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LoadOlder, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { isRecordingKind, REQUEST_READER_ROLES } from '../../../recording/recordings/model/access-request.ts';
import { RecordingInbox } from '../../../recording/recordings/ui/request-list.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { Confirmations, TwoPeopleHelp } from '../../../platform/accounts/ui/confirmations.tsx';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';
import { StandingGrants, useGrants } from './standing-grants.tsx';

const REFRESH_MS = 5000;

/**
 * Fetches a page of approvals.
 * @param last The oldest request so far. Its millisecond is included, because another request may share it.
 */
function readApprovals(last: ApprovalView | undefined): Promise<readonly ApprovalView[]> {
  const before = last === undefined ? {} : { before: last.requestedWallMs + 1 };
  return callApi('GET /api/approvals', { query: { ...before, limit: PAGE_SIZE } });
}

function approvalIdOf({ approvalId }: ApprovalView): string {
  return approvalId;
}

const isPending = ({ state }: ApprovalView): boolean => state === 'pending';

export default function ApprovalsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const grants = useGrants();
  const { query, found, isWhole, readOlder } = useLongList(['approvals'], readApprovals, approvalIdOf);
  const people = useApi('GET /api/confirmations', { refetchInterval: REFRESH_MS });
  const again = (): void => void Promise.all([query.refetch(), people.refetch(), grants.refetch()]);
  useReloadOnChange(again);
  const others = found.filter(
    ({ kind, state }) => !isRecordingKind(kind) && (kind !== 'consoleOverride' || state !== 'pending'),
  );
  return (
    <>
      <PageHead title={t('nav.approvals')} />
      {others.filter(isPending).map((one) => (
        <Approval key={one.approvalId} one={one} done={again} />
      ))}
      <TwoPeopleHelp />
      {people.data?.overrides.map((one) => (
        <Approval key={one.approvalId} one={one} done={again} />
      ))}
      {people.data === undefined ? null : <Confirmations view={people.data} done={again} />}
      {hasRole(account, ...REQUEST_READER_ROLES) ? <RecordingInbox /> : null}
      <StandingGrants query={grants} done={again} />
      <QueryResult
        query={query}
        isEmpty={() => isWhole && others.length === 0}
        emptyText={t('approval.none')}
      >
        {() => (
          <>
            {others
              .filter((one) => !isPending(one))
              .map((one) => (
                <Approval key={one.approvalId} one={one} done={again} />
              ))}
            <LoadOlder isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </QueryResult>
    </>
  );
}
