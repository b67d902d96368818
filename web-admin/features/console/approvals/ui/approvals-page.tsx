/** Page for two-person approvals. */
import { useState, type ReactNode } from 'react';
import { IntegerField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { ApprovalView } from '../../../platform/accounts/schemas.ts';
import { mayRequest } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LoadOlder, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { isRecordingKind, REQUEST_READER_ROLES } from '../../../recording/recordings/model/access-request.ts';
import { RecordingInbox } from '../../../recording/recordings/ui/request-list.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { findApprovalRule } from '#web-admin/ui/installed-features.ts';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { Confirmations, TwoPeopleHelp } from '../../../platform/accounts/ui/confirmations.tsx';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';

const REFRESH_MS = 5000;

interface RequestValues {
  readonly subject: string;
  readonly reason: string;
  readonly hours: number;
}

function Request({ close, done }: { readonly close: () => void; readonly done: () => void }): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<RequestValues>
      title={t('approval.ask')}
      initial={{ hours: 24 }}
      send={(values) => callApi('POST /api/approvals', { body: { kind: 'general', ...values } }).then(done)}
      close={close}
      saveText={t('approval.send')}
    >
      <TextField name="subject" label={t('approval.what')} required maxLength={200} />
      <TextAreaField name="reason" label={t('approval.why')} required rows={3} maxLength={500} />
      <IntegerField name="hours" label={t('approval.hours')} required min={1} max={168} />
    </FormFrame>
  );
}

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

export default function ApprovalsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const [isAsking, setAsking] = useState(false);
  const { query, found, isWhole, readOlder } = useLongList(['approvals'], readApprovals, approvalIdOf);
  const people = useApi('GET /api/confirmations', { refetchInterval: REFRESH_MS });
  const again = (): void => void Promise.all([query.refetch(), people.refetch()]);
  useReloadOnChange(again);
  const others = found.filter(
    ({ kind, state }) => !isRecordingKind(kind) && (kind !== 'consoleOverride' || state !== 'pending'),
  );
  return (
    <>
      <PageHead title={t('nav.approvals')}>
        {mayRequest(findApprovalRule('general'), account.roles) ? (
          <ActionButton
            action="approval.ask"
            type="primary"
            onClick={() => {
              setAsking(true);
            }}
          />
        ) : null}
      </PageHead>
      <TwoPeopleHelp />
      {people.data?.overrides.map((one) => (
        <Approval key={one.approvalId} one={one} done={again} />
      ))}
      {people.data === undefined ? null : <Confirmations view={people.data} done={again} />}
      {hasRole(account, ...REQUEST_READER_ROLES) ? <RecordingInbox /> : null}
      <QueryResult
        query={query}
        isEmpty={() => isWhole && others.length === 0}
        emptyText={t('approval.none')}
      >
        {() => (
          <>
            {others.map((one) => (
              <Approval key={one.approvalId} one={one} done={again} />
            ))}
            <LoadOlder isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </QueryResult>
      {isAsking ? (
        <Request
          close={() => {
            setAsking(false);
          }}
          done={again}
        />
      ) : null}
    </>
  );
}
