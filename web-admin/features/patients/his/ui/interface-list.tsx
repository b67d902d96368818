/** Shows each interface with its health on every node, and lets an operator change and test it. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Badge, Button, Card, Dropdown, Popconfirm, Space, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { InterfaceKind } from '#firmware-config/schema/interfaces.ts';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { NodeStatus, NodeTest, SavedInterface } from '../api.ts';
import { destinationOf } from '../model/destination.ts';
import { InterfaceForm, type Editing } from './interface-form.tsx';
import { Diagnosis, TestResults } from './parts.tsx';
import { ReceivedInputs } from './received-inputs.tsx';

type Status = NonNullable<NodeStatus['result']>['interfaces'][number];
interface Row {
  readonly nodeId: string;
  readonly isReachable: boolean;
  /** Undefined until the node has applied a new interface. */
  readonly status: Status | undefined;
}

const KINDS: readonly InterfaceKind[] = ['hl7', 'fhir', 'soap', 'http'];
const BADGES = {
  up: 'success',
  degraded: 'warning',
  down: 'error',
  unknown: 'default',
  disabled: 'default',
  standby: 'default',
} as const;

function NodeTable({ rows }: { readonly rows: readonly Row[] }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const traffic = (summary: string, lastWallMs: number | null): ReactNode => (
    <>
      {summary}
      {lastWallMs === null ? null : (
        <div className="hint">{t('interfaces.last', { time: timeText(lastWallMs, zone, true) })}</div>
      )}
    </>
  );
  const healthOf = ({ isReachable, status }: Row): ReactNode => {
    if (!isReachable) return <Badge status="warning" text={t('interfaces.noAnswer')} />;
    const health = status?.health ?? 'unknown';
    return (
      <>
        <Badge status={BADGES[health]} text={t(`interfaceHealth.${health}`)} />
        <Diagnosis problem={status?.problem} />
      </>
    );
  };
  return (
    <Table<Row>
      size="small"
      className="gap-above"
      rowKey="nodeId"
      pagination={false}
      dataSource={rows}
      columns={[
        { title: t('interfaces.node'), width: 70, render: (_, { nodeId }) => nodeId.toUpperCase() },
        { title: t('interfaces.health'), render: (_, row) => healthOf(row) },
        {
          title: t('interfaces.inbound'),
          width: '22%',
          render: (_, { status }) =>
            status && traffic(t('interfaces.received', status.counts), status.lastInboundWallMs),
        },
        {
          title: t('interfaces.outbound'),
          width: '22%',
          render: (_, { status }) =>
            status && traffic(t('interfaces.sent', status.counts), status.lastOutboundWallMs),
        },
      ]}
    />
  );
}

function InterfaceCard(props: {
  readonly saved: SavedInterface;
  readonly version: number;
  readonly nodes: readonly NodeStatus[];
  readonly edit: () => void;
  readonly reload: () => void;
}): ReactNode {
  const { saved, version, nodes, edit, reload } = props;
  const { config } = saved;
  const t = useTexts();
  const mayEdit = hasRole(useSite().account, ...OPERATOR_ROLES);
  const { isBusy, notice, send } = useSubmission();
  const [results, setResults] = useState<readonly NodeTest[]>([]);
  const rows = nodes.map(({ nodeId, result }) => ({
    nodeId,
    isReachable: result !== null,
    status: result?.interfaces.find(({ id }) => id === config.id),
  }));
  const { waiting = 0, dead = 0 } = rows.find(({ status }) => status !== undefined)?.status?.backlog ?? {};
  const test = (): void => {
    setResults([]);
    send(() => callApi('POST /api/his/test', { body: { config } }), setResults);
  };
  const save = (changed: object): void =>
    send(() => callApi('POST /api/his/interfaces', { body: { config: changed, version } }), reload);
  const toggle = (): void => save({ ...config, isEnabled: !config.isEnabled });
  const remove = (): void =>
    send(
      () => callApi('DELETE /api/his/interfaces/:interfaceId', { params: { interfaceId: config.id } }),
      reload,
    );
  const actions = (
    <Space>
      <Button size="small" loading={isBusy} onClick={test}>
        {t('interfaces.test')}
      </Button>
      <Button size="small" onClick={edit}>
        {t('interfaces.edit')}
      </Button>
      <Popconfirm
        title={t(config.isEnabled ? 'interfaces.disableSure' : 'interfaces.enableSure')}
        onConfirm={toggle}
      >
        <Button size="small">{t(config.isEnabled ? 'interfaces.disable' : 'interfaces.enable')}</Button>
      </Popconfirm>
      <Popconfirm title={t('interfaces.deleteSure')} onConfirm={remove}>
        <Button size="small">{t('interfaces.delete')}</Button>
      </Popconfirm>
    </Space>
  );
  return (
    <Card
      size="small"
      className="gap-below"
      title={
        <Space>
          {config.name}
          <Tag>{t(`interfaceKind.${config.kind}`)}</Tag>
          {config.isEnabled ? null : <Tag>{t('interfaceHealth.disabled')}</Tag>}
        </Space>
      }
      extra={mayEdit ? actions : null}
    >
      <Space wrap size={[16, 4]}>
        <span className="code wrap-anywhere">{destinationOf(config)}</span>
        <span>{config.uses.map((use) => t(`interfaceUse.${use}`)).join(' · ')}</span>
        <span className={dead > 0 ? 'bad-text' : 'hint'}>{t('interfaces.backlog', { waiting, dead })}</span>
      </Space>
      {config.isEnabled && rows.length > 0 ? <NodeTable rows={rows} /> : null}
      <ReceivedInputs config={config} save={mayEdit ? save : undefined} />
      {notice}
      <TestResults results={results} />
    </Card>
  );
}

export function InterfaceList(props: {
  readonly query: UseQueryResult<ApiResponse<'GET /api/his/interfaces'>>;
  readonly nodes: readonly NodeStatus[];
}): ReactNode {
  const { query, nodes } = props;
  const t = useTexts();
  const mayEdit = hasRole(useSite().account, ...OPERATOR_ROLES);
  const [editing, setEditing] = useState<Editing>();
  const reload = (): void => {
    setEditing(undefined);
    void query.refetch();
  };
  const { version = 0, interfaces = [] } = query.data ?? {};
  const takenIds = interfaces.map(({ config }) => config.id);
  const items = KINDS.map((kind) => ({
    key: kind,
    label: t(`interfaceKind.${kind}`),
    onClick: () => setEditing({ kind, version, takenIds }),
  }));
  return (
    <>
      {mayEdit && query.data !== undefined ? (
        <Dropdown trigger={['click']} menu={{ items }}>
          <Button type="primary" className="gap-below">
            {t('interfaces.add')}
          </Button>
        </Dropdown>
      ) : null}
      <QueryResult query={query} isEmpty={() => interfaces.length === 0} emptyText={t('interfaces.none')}>
        {() =>
          interfaces.map((saved) => (
            <InterfaceCard
              key={saved.config.id}
              saved={saved}
              version={version}
              nodes={nodes}
              edit={() => setEditing({ kind: saved.config.kind, saved, version, takenIds: [] })}
              reload={reload}
            />
          ))
        }
      </QueryResult>
      {editing === undefined ? null : <InterfaceForm {...editing} close={reload} />}
    </>
  );
}
