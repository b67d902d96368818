/** The supervised agents' conversations, and their limits. */
import { Button, Form, InputNumber, Table, Tag, type TableColumnsType } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { agentName, departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { supervises } from '#web-admin/auth/model/supervised.ts';
import type { InboxAgent } from '../api.ts';
import { LIMIT_MAX } from '../model/limits.ts';
import { useInboxAgents } from './conversation-actions.tsx';

export function AgentLimits(): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const query = useInboxAgents();
  const [edited, setEdited] = useState<InboxAgent>();
  const agents = query.data?.agents.filter(({ departmentIds }) => supervises(account, departmentIds)) ?? [];
  const columns: TableColumnsType<InboxAgent> = [
    {
      title: t('inbox.agent'),
      key: 'agent',
      render: (_, { agentId }) => `${agentName(directory, agentId)} (${agentId})`,
    },
    {
      title: t('inbox.department'),
      key: 'departments',
      render: (_, { departmentIds }) =>
        departmentIds.map((id) => departmentName(directory, id, language)).join(', '),
    },
    {
      title: t('inbox.state'),
      key: 'state',
      render: (_, { isOnline }) => (
        <Tag color={isOnline ? 'green' : 'default'}>{t(isOnline ? 'inbox.isOnline' : 'inbox.isOffline')}</Tag>
      ),
    },
    { title: t('conversationState.active'), dataIndex: 'active', align: 'right' },
    { title: t('inbox.limit'), dataIndex: 'limit', align: 'right' },
    {
      title: <span className="only-heard">{t('inbox.changeLimit')}</span>,
      key: 'edit',
      align: 'right',
      render: (_, agent) => (
        <Button size="small" onClick={() => setEdited(agent)}>
          {t('inbox.changeLimit')}
        </Button>
      ),
    },
  ];
  const save = ({ agentId, revision }: InboxAgent, limit: number): Promise<unknown> =>
    callApi('PUT /api/inbox/agents/:agentId', { params: { agentId }, body: { limit, revision } }).finally(
      () => void query.refetch(),
    );
  return (
    <QueryResult query={query} isEmpty={() => agents.length === 0}>
      {() => (
        <>
          <p className="hint">{t('inbox.limitsHelp')}</p>
          <Table size="small" rowKey="agentId" columns={columns} dataSource={agents} pagination={false} />
          {edited === undefined ? null : (
            <FormFrame<{ limit: number }>
              title={agentName(directory, edited.agentId)}
              initial={edited}
              send={({ limit }) => save(edited, limit)}
              close={() => setEdited(undefined)}
            >
              <Form.Item
                name="limit"
                label={t('inbox.limit')}
                rules={[{ required: true, message: t('login.needed') }]}
              >
                <InputNumber min={0} max={LIMIT_MAX} precision={0} />
              </Form.Item>
            </FormFrame>
          )}
        </>
      )}
    </QueryResult>
  );
}
