import { Alert } from 'antd';
import type { ReactNode } from 'react';
import { ApprovalRequest } from '#web-admin/ui/approval-request.tsx';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RETENTION_APPROVALS } from '../model/approvals.ts';

const POLL_INTERVAL_MS = 10_000;
const REQUEST_HOURS = 24;

/** Shown while the clock guard suspends expiry. */
export function ClockNotice(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const jump = useApi('GET /api/retention/clock', { refetchInterval: POLL_INTERVAL_MS }).data?.jump;
  if (jump === undefined || jump === null) return null;
  return (
    <Alert
      type="warning"
      showIcon
      className="gap-below"
      title={t('alarm.clockJumped', jump)}
      description={t('retention.clockHelp')}
      action={
        hasRole(account, ...RETENTION_APPROVALS.confirmDate.requesters) && (
          <DialogButton label={t('retention.confirmDate')}>
            {(close) => (
              <ApprovalRequest
                title={t('approvalAction.confirmDate', { subject: jump.today })}
                request={{ kind: 'confirmDate', subject: jump.today, hours: REQUEST_HOURS }}
                close={close}
              >
                <p>{t('retention.confirmDateHelp')}</p>
              </ApprovalRequest>
            )}
          </DialogButton>
        )
      }
    />
  );
}
