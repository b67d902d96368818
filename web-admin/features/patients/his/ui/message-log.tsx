/** The message log of all nodes. The list has no patient data, and opening a message is audited. */
import { Badge, Button, Checkbox, Form, Select, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import type { LoggedMessage, MessageContent } from '#cluster/contracts/business.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { TextField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { LongListResult, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { FULL_MESSAGE_READERS, MASKED_MESSAGE_READERS } from '../model/roles.ts';
import { Diagnosis, type InterfaceNames } from './parts.tsx';

const BADGES = {
  ok: 'success',
  duplicate: 'default',
  held: 'warning',
  refused: 'warning',
  notSent: 'error',
  unknown: 'error',
} as const;

function RevealForm({
  id,
  show,
}: {
  readonly id: number;
  readonly show: (content: MessageContent) => void;
}): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<{ reason: string }>();
  const { isBusy, notice, send } = useSubmission({ form });
  return (
    <Form
      form={form}
      initialValues={{ reason: '' }}
      onFinish={(body) =>
        send(() => callApi('POST /api/his/messages/:id/reveal', { params: { id }, body }), show)
      }
    >
      <div className="form-row">
        <TextField name="reason" label={t('messageLog.reason')} maxLength={200} />
        <Button htmlType="submit" loading={isBusy}>
          {t('messageLog.reveal')}
        </Button>
      </div>
      {notice}
    </Form>
  );
}

function MessageDialog({
  message,
  close,
}: {
  readonly message: LoggedMessage;
  readonly close: () => void;
}): ReactNode {
  const { id, type } = message;
  const t = useTexts();
  const mayReveal = useHasRole(...FULL_MESSAGE_READERS);
  const query = useApi('GET /api/his/messages/:id', {
    params: { id },
    // Every request writes an audit entry.
    refetchOnReconnect: false,
  });
  const [revealed, setRevealed] = useState<MessageContent>();
  const part = (title: string, text: string | undefined): ReactNode =>
    text === undefined ? null : (
      <>
        <h2 className="form-heading">{title}</h2>
        <pre className="message-text wrap-anywhere">{text.replaceAll(/\r\n?/g, '\n')}</pre>
      </>
    );
  return (
    <Dialog width={880} title={`${type} · ${String(id)}`} close={close}>
      <p className="hint">{t(revealed === undefined ? 'messageLog.masked' : 'messageLog.revealed')}</p>
      {mayReveal && revealed === undefined ? <RevealForm id={id} show={setRevealed} /> : null}
      <QueryResult query={query}>
        {(masked) => {
          const { request, response, problem } = revealed ?? masked;
          return (
            <>
              <Diagnosis problem={problem} />
              {part(t('messageLog.request'), request)}
              {part(t('messageLog.response'), response)}
            </>
          );
        }}
      </QueryResult>
    </Dialog>
  );
}

export function MessageLog({ names }: { readonly names: InterfaceNames }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const [interfaceId, setInterfaceId] = useState<string>();
  const [onlyProblems, setOnlyProblems] = useState(false);
  const [opened, setOpened] = useState<LoggedMessage>();
  const filter = {
    ...(interfaceId === undefined ? {} : { interfaceId }),
    ...(onlyProblems ? { only: 'problems' as const } : {}),
  };
  const list = useLongList<LoggedMessage>(
    ['his-messages', filter],
    (last) => callApi('GET /api/his/messages', { query: { ...filter, ...(last && { beforeId: last.id }) } }),
    ({ id }) => String(id),
  );
  return (
    <>
      <Space className="gap-below">
        <Select
          allowClear
          className="select-short"
          aria-label={t('interfaces.interface')}
          placeholder={t('messageLog.allInterfaces')}
          options={[...names].map(([value, label]) => ({ value, label }))}
          onChange={setInterfaceId}
        />
        <Checkbox onChange={({ target }) => setOnlyProblems(target.checked)}>
          {t('messageLog.onlyProblems')}
        </Checkbox>
        <Button onClick={() => void list.query.refetch()}>{t('common.refresh')}</Button>
      </Space>
      <LongListResult list={list} emptyText={t('messageLog.none')}>
        <DataTable<LoggedMessage>
          rowKey="id"
          className="gap-below"
          rows={list.found}
          columns={[
            column(t('common.time'), ({ wallMs }) => dateTime(wallMs)),
            column(t('interfaces.interface'), (one) => names.get(one.interfaceId) ?? one.interfaceId),
            column(t('common.node'), ({ nodeId }) => nodeId.toUpperCase()),
            column(t('messageLog.direction'), ({ direction }) =>
              t(direction === 'in' ? 'interfaces.inbound' : 'interfaces.outbound'),
            ),
            column(t('common.type'), 'type'),
            column(t('common.outcome'), ({ outcome }) => (
              <Badge status={BADGES[outcome]} text={t(`messageOutcome.${outcome}`)} />
            )),
            column(t('messageLog.duration'), ({ durationMs }) => durationMs && Math.round(durationMs)),
            column(
              t('common.actions'),
              (message) => <SmallButton onClick={() => setOpened(message)}>{t('common.open')}</SmallButton>,
              { hidden: !hasRole(account, ...MASKED_MESSAGE_READERS) },
            ),
          ]}
        />
      </LongListResult>
      {opened === undefined ? null : <MessageDialog message={opened} close={() => setOpened(undefined)} />}
    </>
  );
}
