/** The message log of all nodes. The list has no patient data, and opening a message is audited. */
import { useQuery } from '@tanstack/react-query';
import { Badge, Button, Checkbox, Form, Input, Modal, Select, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import type { LoggedMessage, MessageContent } from '#cluster/contracts/business.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LoadOlder, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { FULL_MESSAGE_READERS, MASKED_MESSAGE_READERS } from '../model/roles.ts';
import { Diagnosis, type InterfaceNames } from './parts.tsx';

const BADGES = {
  ok: 'success',
  duplicate: 'default',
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
  const { isBusy, notice, send } = useSubmission(form);
  return (
    <Form
      form={form}
      initialValues={{ reason: '' }}
      onFinish={(body) =>
        send(() => callApi('POST /api/his/messages/:id/reveal', { params: { id }, body }), show)
      }
    >
      <div className="form-row">
        <Form.Item name="reason" label={t('messageLog.reason')}>
          <Input maxLength={200} />
        </Form.Item>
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
  const mayReveal = hasRole(useSite().account, ...FULL_MESSAGE_READERS);
  const query = useQuery({
    queryKey: ['his-message', id],
    queryFn: () => callApi('GET /api/his/messages/:id', { params: { id } }),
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
    <Modal open width={880} title={`${type} · ${String(id)}`} footer={null} onCancel={close}>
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
    </Modal>
  );
}

export function MessageLog({ names }: { readonly names: InterfaceNames }): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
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
        <Button onClick={() => void list.query.refetch()}>{t('messageLog.refresh')}</Button>
      </Space>
      <QueryResult query={list.query} isEmpty={(all) => all.length === 0} emptyText={t('messageLog.none')}>
        {() => (
          <>
            <Table<LoggedMessage>
              size="small"
              rowKey="id"
              className="gap-below"
              pagination={false}
              dataSource={list.found}
              columns={[
                {
                  title: t('messageLog.time'),
                  render: (_, { wallMs }) => timeText(wallMs, settings.zone, true),
                },
                {
                  title: t('interfaces.interface'),
                  render: (_, one) => names.get(one.interfaceId) ?? one.interfaceId,
                },
                { title: t('interfaces.node'), render: (_, { nodeId }) => nodeId.toUpperCase() },
                {
                  title: t('messageLog.direction'),
                  render: (_, { direction }) =>
                    t(direction === 'in' ? 'interfaces.inbound' : 'interfaces.outbound'),
                },
                { title: t('messageLog.type'), dataIndex: 'type' },
                {
                  title: t('messageLog.outcome'),
                  render: (_, { outcome }) => (
                    <Badge status={BADGES[outcome]} text={t(`messageOutcome.${outcome}`)} />
                  ),
                },
                {
                  title: t('messageLog.duration'),
                  render: (_, { durationMs }) => durationMs && Math.round(durationMs),
                },
                {
                  title: t('interfaces.actions'),
                  hidden: !hasRole(account, ...MASKED_MESSAGE_READERS),
                  render: (_, message) => (
                    <Button size="small" onClick={() => setOpened(message)}>
                      {t('messageLog.open')}
                    </Button>
                  ),
                },
              ]}
            />
            <LoadOlder {...list} />
          </>
        )}
      </QueryResult>
      {opened === undefined ? null : <MessageDialog message={opened} close={() => setOpened(undefined)} />}
    </>
  );
}
