/** The logged-in user's approval keys, on the settings page. */
import { Button, Card, Space } from 'antd';
import type { ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { ApprovalKeyTable, PinningHelp } from './approval-key-table.tsx';
import { ALLOWS_PASSKEYS, EnrolBrowserKey, useOwnKeys } from './approval-key.tsx';

export function OwnApprovalKeys(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useOwnKeys();
  const { isBusy, notice, send } = useSubmission();
  const again = (): void => void query.refetch();
  return (
    <Card size="small" title={t('approvalKey.title')} className="gap-below">
      <p className="hint">
        {t('approvalKey.help')} {t(ALLOWS_PASSKEYS ? 'approvalKey.passkeyHelp' : 'approvalKey.noPasskeys')}
      </p>
      <QueryResult query={query}>
        {({ all, usable, browserKey }) => (
          <>
            <ApprovalKeyTable keys={all} localId={browserKey?.credentialId} done={again} />
            <PinningHelp keys={all} />
            {notice}
            <Space wrap className="gap-above">
              {usable.some(({ credential }) => credential.kind === 'browserKey') ? null : (
                <EnrolBrowserKey done={again} />
              )}
              {account.passkeys
                .filter(
                  ({ id }) =>
                    ALLOWS_PASSKEYS && all.every(({ credential }) => credential.credentialId !== id),
                )
                .map(({ id, name }) => (
                  <Button
                    key={id}
                    loading={isBusy}
                    onClick={() => {
                      const body = { kind: 'passkey', key: id, label: name } as const;
                      send(() => callApi('POST /api/approval-keys', { body }), again);
                    }}
                  >
                    {t('approvalKey.enrolPasskey', { name })}
                  </Button>
                ))}
            </Space>
          </>
        )}
      </QueryResult>
    </Card>
  );
}
