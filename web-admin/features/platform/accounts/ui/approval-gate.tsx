import type { ReactNode } from 'react';
import type { ApprovalKind } from '#web-admin/auth/model/approval-actions.ts';
import { ApprovalRequest } from '#web-admin/ui/approval-request.tsx';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

const VALID_HOURS = 24;

export function useRecentApprovals(enabled = true) {
  return useApi('GET /api/approvals', { query: { limit: 500 }, refetchInterval: 5000, enabled });
}

/** Shows its children while the user has an unused approval for the action, and otherwise a button that requests one. */
export function ApprovalGate(props: {
  readonly kind: ApprovalKind;
  readonly subject: string;
  readonly label: string;
  readonly children: ReactNode;
}): ReactNode {
  const { kind, subject, label, children } = props;
  const t = useTexts();
  const { account } = useSite();
  const { data = [], refetch } = useRecentApprovals();
  const own = data.filter(
    (one) => one.kind === kind && one.subject === subject && one.requestedBy === account.accountId,
  );
  if (own.some(({ isUsable }) => isUsable)) return children;
  const isPending = own.some(({ state }) => state === 'pending');
  return (
    <DialogButton size="small" disabled={isPending} label={isPending ? t('approval.awaited') : label}>
      {(close) => (
        <ApprovalRequest
          title={codeText(t, 'approvalAction', kind, { subject })}
          request={{ kind, subject, hours: VALID_HOURS }}
          onSent={refetch}
          close={close}
        >
          <p className="hint">{t('approval.once', { hours: VALID_HOURS })}</p>
        </ApprovalRequest>
      )}
    </DialogButton>
  );
}
