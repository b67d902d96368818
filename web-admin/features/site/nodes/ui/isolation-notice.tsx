/** Notice for an isolated or fenced node: what that means, and how to end it with a two-person approval. */
import { Alert, App, Button, Form, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { mayRequest } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { findApprovalRule } from '#web-admin/ui/installed-features.ts';

const VALID_HOURS = 1;

export function IsolationNotice({
  node,
  isFenced,
}: {
  readonly node: string;
  readonly isFenced: boolean;
}): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { message } = App.useApp();
  const [isAsking, setAsking] = useState(false);
  const summary = t('approvalAction.endIsolation', { subject: node.toUpperCase() });
  const send = async ({ reason }: { readonly reason: string }): Promise<void> => {
    await callApi('POST /api/approvals', {
      body: { kind: 'endIsolation', subject: node, reason, hours: VALID_HOURS },
    });
    void message.success(t('isolated.requested'));
  };
  const button = (
    <Button
      size="small"
      onClick={() => {
        setAsking(true);
      }}
    >
      {t('isolated.ask')}
    </Button>
  );
  return (
    <>
      <Alert
        showIcon
        type="error"
        title={t(isFenced ? 'fenced.title' : 'isolated.title')}
        description={
          <>
            <p>{t(isFenced ? 'fenced.text' : 'isolated.text')}</p>
            {mayRequest(findApprovalRule('endIsolation'), account.roles) ? button : null}
          </>
        }
        className="gap-below"
      />
      {isAsking ? (
        <FormFrame<{ readonly reason: string }>
          title={summary}
          initial={{}}
          send={send}
          close={() => {
            setAsking(false);
          }}
          saveText={t('approval.send')}
        >
          <Form.Item
            name="reason"
            label={t('isolated.why')}
            rules={[{ required: true, message: t('login.needed') }]}
          >
            <Input.TextArea rows={3} maxLength={500} />
          </Form.Item>
        </FormFrame>
      ) : null}
    </>
  );
}
