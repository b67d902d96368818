/** Sends a test message, and follows it to its receipt and its reply. */
import { Modal } from 'antd';
import { useState, type ReactNode } from 'react';
import { findRemedy } from '#appliance/business/channels/sms/model/refusals.ts';
import type { SmsSettingsView } from '#appliance/business/channels/sms/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { SendDialog } from './send-dialog.tsx';
import { problemText } from './problem-text.ts';

interface Submitted {
  readonly id: string;
  readonly state: 'sent' | 'failed' | 'unknown';
  readonly problem: string | null;
}

const REFRESH_MS = 2000;

function Progress({ id, view }: { readonly id: string; readonly view: SmsSettingsView }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { data } = useApi('GET /api/sms/test/:id', { params: { id }, refetchInterval: REFRESH_MS });
  const { state, problem, reply } = data ?? {};
  const awaited = (ability: 'receipts' | 'replies'): ReactNode =>
    view.abilities.includes(ability) ? (
      <Notice type="info" title={t(`smsTest.${ability}`)} />
    ) : (
      <Notice type="warning" title={t(`smsAbility.${ability}.missing`)} />
    );
  return (
    <>
      {state === 'delivered' && <Notice type="success" title={t('smsTest.delivered')} />}
      {state === 'failed' && (
        <Notice type="error" title={t('smsTest.undelivered', { code: problem ?? '' })} />
      )}
      {state !== 'delivered' && state !== 'failed' && awaited('receipts')}
      {reply ? (
        <Notice
          type={reply.text === null ? 'warning' : 'success'}
          title={t(reply.text === null ? 'smsTest.otherReply' : 'smsTest.reply', {
            time: dateTime(reply.wallMs),
            text: reply.text ?? '',
          })}
        />
      ) : (
        awaited('replies')
      )}
    </>
  );
}

/** @param isWriting Whether the form is open. The result stays after it has closed. */
export function TestDialog(props: {
  readonly view: SmsSettingsView;
  readonly isWriting: boolean;
  readonly close: () => void;
}): ReactNode {
  const { view, isWriting, close } = props;
  const { t } = useTranslator();
  const [test, setTest] = useState<Submitted>();
  return (
    <>
      {isWriting && (
        <SendDialog
          title={t('sms.test')}
          settings={view.settings}
          send={(body) => callApi('POST /api/sms/test', { body }).then(setTest)}
          close={close}
        />
      )}
      {test && (
        <Modal open title={t('smsTest.result')} footer={null} onCancel={() => setTest(undefined)}>
          <Notice
            type={test.state === 'sent' ? 'success' : 'error'}
            title={`${t(`smsTest.${findRemedy(test.problem ?? '') === undefined ? test.state : 'refused'}`)} ${problemText(t, test.problem)}`}
          />
          {test.state === 'sent' && <Progress id={test.id} view={view} />}
        </Modal>
      )}
    </>
  );
}
