/** Of a node that was switched on and may not do everything yet: what that means, and how two persons end it. */
import { Alert, App, Button, Form, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { mayAsk } from '../../../auth/model/approval-actions.ts';
import { ask } from '../../../ui/api.ts';
import { FormFrame } from '../../../ui/form-frame.tsx';
import { useTexts } from '../../../ui/i18n.tsx';
import { useSite } from '../../../ui/site-context.ts';

const VALID_HOURS = 1;

export function IslandNotice({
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
  const sentence = t('approvalAction.endIsland', { subject: node.toUpperCase() });
  const send = async ({ reason }: { readonly reason: string }): Promise<void> => {
    await ask('POST /api/approvals', {
      body: { kind: 'endIsland', subject: node, reason, hours: VALID_HOURS },
    });
    void message.success(t('island.asked'));
  };
  const button = (
    <Button
      size="small"
      onClick={() => {
        setAsking(true);
      }}
    >
      {t('island.ask')}
    </Button>
  );
  return (
    <>
      <Alert
        showIcon
        type="error"
        title={t(isFenced ? 'fenced.title' : 'island.title')}
        description={
          <>
            <p>{t(isFenced ? 'fenced.text' : 'island.text')}</p>
            {mayAsk('endIsland', account.roles) ? button : null}
          </>
        }
        className="gap-below"
      />
      {isAsking ? (
        <FormFrame<{ readonly reason: string }>
          title={sentence}
          initial={{}}
          send={send}
          close={() => {
            setAsking(false);
          }}
          saveText={t('approval.send')}
        >
          <Form.Item
            name="reason"
            label={t('island.why')}
            rules={[{ required: true, message: t('login.needed') }]}
          >
            <Input.TextArea rows={3} maxLength={500} />
          </Form.Item>
        </FormFrame>
      ) : null}
    </>
  );
}
