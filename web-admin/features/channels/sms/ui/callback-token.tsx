/** The token with which an HTTP gateway reports replies and receipts. */
import { App, Button, Space, Typography } from 'antd';
import type { ReactNode } from 'react';
import type { SmsSettingsView } from '#appliance/business/channels/sms/schemas.ts';
import { useAction, useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { listSmsTasks } from '../model/tasks.ts';
import { REFRESH_MS } from './message-list.tsx';

function LastUses(): ReactNode {
  const { t, dateTime } = useTranslator();
  const { data } = useApi('GET /api/sms/status', { refetchInterval: REFRESH_MS });
  return data?.nodes.map(({ nodeId, result }) => {
    if (result?.lastCallback === undefined) return null;
    const { source, wallMs, hasEarlierToken } = result.lastCallback;
    const values = { node: nodeId.toUpperCase(), source, time: dateTime(wallMs) };
    return (
      <p key={nodeId} className="hint">
        {t(hasEarlierToken ? 'smsToken.lastUseEarlier' : 'smsToken.lastUse', values)}
      </p>
    );
  });
}

/** Returns a function that shows one person's part of the callback URL. */
function useShowPart(): (part: string, help: string) => void {
  const { t } = useTranslator();
  const { modal } = App.useApp();
  return (part, help) =>
    void modal.success({
      title: t('sms.callback'),
      content: (
        <>
          <Typography.Paragraph copyable className="key">
            {part}
          </Typography.Paragraph>
          <p>{help}</p>
        </>
      ),
    });
}

/** For the approver of the newest token. */
export function SecondHalf({ done }: { readonly done: () => void }): ReactNode {
  const { t } = useTranslator();
  const { send } = useAction();
  const showPart = useShowPart();
  const show = ({ secondHalf }: { readonly secondHalf: string }): void => {
    done();
    showPart(secondHalf, t('smsToken.secondHelp'));
  };
  return (
    <Button
      type="primary"
      className="gap-below"
      onClick={() => send(() => callApi('POST /api/sms/callback-token/second-half'), show)}
    >
      {t('smsToken.takeHalf')}
    </Button>
  );
}

/** @param done Called after a change, which makes a new version of the settings. */
export function CallbackToken(props: {
  readonly view: SmsSettingsView;
  readonly done: () => void;
}): ReactNode {
  const { view, done } = props;
  const { t } = useTranslator();
  const { send, notice } = useSubmission();
  const showPart = useShowPart();
  const show = ({ firstHalf }: { readonly firstHalf: string }): void => {
    done();
    showPart(`${window.location.origin}/api/sms/callback?token=${firstHalf}`, t('smsToken.help'));
  };
  return (
    <>
      <LastUses />
      {notice}
      <Space className="gap-below">
        <ConfirmButton
          label={t(view.callback.token === 'none' ? 'smsToken.make' : 'smsToken.replace')}
          question={t('smsToken.makeSure')}
          onConfirm={() => send(() => callApi('POST /api/sms/callback-token'), show)}
        />
        {view.callback.earlierTokens > 0 && (
          <ConfirmButton
            danger
            label={t('smsToken.retire')}
            question={t('smsToken.retireSure')}
            onConfirm={() => send(() => callApi('DELETE /api/sms/callback-token/earlier'), done)}
          />
        )}
      </Space>
    </>
  );
}

export function SmsTasks({ view }: { readonly view: SmsSettingsView }): ReactNode {
  const { t } = useTranslator();
  return listSmsTasks(view).map((task) => <Notice key={task} type="warning" title={t(`smsTask.${task}`)} />);
}
