/** Notice for an isolated or fenced node: what that means, and how to end it with a two-person approval. */
import { App } from 'antd';
import type { ReactNode } from 'react';
import { mayRequest } from '#web-admin/auth/model/approval-actions.ts';
import { ApprovalRequest } from '#web-admin/ui/approval-request.tsx';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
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
  const summary = t('approvalAction.endIsolation', { subject: node.toUpperCase() });
  const button = (
    <DialogButton size="small" label={t('isolated.ask')}>
      {(close) => (
        <ApprovalRequest
          title={summary}
          request={{ kind: 'endIsolation', subject: node, hours: VALID_HOURS }}
          reasonLabel={t('isolated.why')}
          onSent={() => void message.info(t('isolated.requested'))}
          close={close}
        />
      )}
    </DialogButton>
  );
  return (
    <Notice
      type="error"
      title={t(isFenced ? 'fenced.title' : 'isolated.title')}
      description={
        <>
          <p>{t(isFenced ? 'fenced.text' : 'isolated.text')}</p>
          {mayRequest(findApprovalRule('endIsolation'), account.roles) ? button : null}
        </>
      }
    />
  );
}
