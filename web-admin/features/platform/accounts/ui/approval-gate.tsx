import { useQuery } from '@tanstack/react-query';
import { Button, Form, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApprovalKind } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

const VALID_HOURS = 24;

export const RECENT_APPROVALS = {
  queryKey: ['recent-approvals'],
  queryFn: () => callApi('GET /api/approvals', { query: { limit: 500 } }),
  refetchInterval: 5000,
};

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
  const [isAsking, setAsking] = useState(false);
  const { data = [], refetch } = useQuery(RECENT_APPROVALS);
  const own = data.filter(
    (one) => one.kind === kind && one.subject === subject && one.requestedBy === account.accountId,
  );
  if (own.some(({ isUsable }) => isUsable)) return children;
  const isPending = own.some(({ state }) => state === 'pending');
  return (
    <>
      <Button size="small" disabled={isPending} onClick={() => setAsking(true)}>
        {isPending ? t('approval.awaited') : label}
      </Button>
      {isAsking ? (
        <FormFrame<{ readonly reason: string }>
          title={codeText(t, 'approvalAction', kind, { subject })}
          initial={{}}
          send={async ({ reason }) => {
            await callApi('POST /api/approvals', { body: { kind, subject, reason, hours: VALID_HOURS } });
            await refetch();
          }}
          close={() => setAsking(false)}
          saveText={t('approval.send')}
        >
          <p className="hint">{t('approval.once', { hours: VALID_HOURS })}</p>
          <Form.Item
            name="reason"
            label={t('approval.why')}
            rules={[{ required: true, message: t('login.needed') }]}
          >
            <Input.TextArea rows={2} maxLength={500} autoFocus />
          </Form.Item>
        </FormFrame>
      ) : null}
    </>
  );
}
