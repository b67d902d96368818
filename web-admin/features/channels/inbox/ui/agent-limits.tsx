/** The supervised agents' conversations, and their limits. */
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import type { InboxAgent } from '#appliance/business/channels/inbox/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { agentName, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { LIMIT_MAX } from '#appliance/business/channels/inbox/model/limits.ts';
import { useInboxAgents } from './conversation-actions.tsx';

export function AgentLimits(): ReactNode {
  const { t, department } = useTranslator();
  const { account, directory } = useSite();
  const query = useInboxAgents();
  const [edited, setEdited] = useState<InboxAgent>();
  const agents = query.data?.agents.filter(({ departmentIds }) => supervises(account, departmentIds)) ?? [];
  const columns: Column<InboxAgent>[] = [
    column(t('common.agent'), ({ agentId }) => `${agentName(directory, agentId)} (${agentId})`),
    column(t('inbox.department'), ({ departmentIds }) => departmentIds.map(department).join(', ')),
    column(t('common.state'), ({ isOnline }) => (
      <Tag color={isOnline ? 'green' : 'default'}>{t(isOnline ? 'inbox.isOnline' : 'inbox.isOffline')}</Tag>
    )),
    column(t('conversationState.active'), 'active', { align: 'right' }),
    column(t('inbox.limit'), 'limit', { align: 'right' }),
    column(
      <span className="only-heard">{t('inbox.changeLimit')}</span>,
      (agent) => <SmallButton onClick={() => setEdited(agent)}>{t('inbox.changeLimit')}</SmallButton>,
      { align: 'right' },
    ),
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
          <DataTable rowKey="agentId" columns={columns} rows={agents} />
          {edited === undefined ? null : (
            <FormFrame<{ limit: number }>
              title={agentName(directory, edited.agentId)}
              initial={edited}
              send={({ limit }) => save(edited, limit)}
              close={() => setEdited(undefined)}
            >
              <IntegerField name="limit" label={t('inbox.limit')} required min={0} max={LIMIT_MAX} />
            </FormFrame>
          )}
        </>
      )}
    </QueryResult>
  );
}
