/** Shows each interface with its health on every node, and lets an operator change and test it. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Alert, Badge, Button, Card, Dropdown, Space, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { capabilitiesOf } from '#cluster/schema/his-capabilities.ts';
import { listSwitchedOff } from '#cluster/schema/his-keys.ts';
import type { InterfaceKind } from '#cluster/schema/interfaces.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { nextId } from '#cluster/base/next-id.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { NodeStatus, NodeTest, SavedInterface } from '../schemas.ts';
import { destinationOf } from '../model/destination.ts';
import { FeatureTable } from './capabilities.tsx';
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

const KINDS: readonly InterfaceKind[] = ['hl7', 'fhir', 'sql', 'soap', 'http', 'push'];
const BADGES = {
  up: 'success',
  degraded: 'warning',
  down: 'error',
  unknown: 'default',
  disabled: 'default',
  standby: 'default',
} as const;

function NodeTable({ rows }: { readonly rows: readonly Row[] }): ReactNode {
  const { t, dateTime } = useTranslator();
  const traffic = (summary: string, lastWallMs: number | null): ReactNode => (
    <>
      {summary}
      {lastWallMs === null ? null : (
        <div className="hint">{t('interfaces.last', { time: dateTime(lastWallMs) })}</div>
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
    <DataTable<Row>
      className="gap-above"
      rowKey="nodeId"
      rows={rows}
      columns={[
        column(t('common.node'), ({ nodeId }) => nodeId.toUpperCase(), { width: 70 }),
        column(t('interfaces.health'), healthOf),
        column(
          t('interfaces.inbound'),
          ({ status }) =>
            status && traffic(t('interfaces.received', status.counts), status.lastInboundWallMs),
          { width: '22%' },
        ),
        column(
          t('interfaces.outbound'),
          ({ status }) => status && traffic(t('interfaces.sent', status.counts), status.lastOutboundWallMs),
          { width: '22%' },
        ),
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
  const { t, dateTime } = useTranslator();
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  const { isBusy, notice, send } = useSubmission();
  const [results, setResults] = useState<readonly NodeTest[]>([]);
  const rows = nodes.map(({ nodeId, result }) => ({
    nodeId,
    isReachable: result !== null,
    status: result?.interfaces.find(({ id }) => id === config.id),
  }));
  const { waiting = 0, dead = 0 } = rows.find(({ status }) => status !== undefined)?.status?.backlog ?? {};
  const unindexed = rows.find(({ status }) => status?.unindexed !== undefined)?.status?.unindexed;
  const capabilities = capabilitiesOf(config).map((name) => t(`hisOperation.${name}`));
  const { operations, requests } = listSwitchedOff(config);
  const switchedOff = [...operations.map((name) => t(`hisOperation.${name}`)), ...requests];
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
      <SmallButton loading={isBusy} onClick={test}>
        {t('interfaces.test')}
      </SmallButton>
      <SmallButton onClick={edit}>{t('common.edit')}</SmallButton>
      <ConfirmButton
        size="small"
        label={t(config.isEnabled ? 'interfaces.disable' : 'interfaces.enable')}
        question={t(config.isEnabled ? 'interfaces.disableSure' : 'interfaces.enableSure')}
        onConfirm={toggle}
      />
      <ConfirmButton
        size="small"
        label={t('common.delete')}
        question={t('interfaces.deleteSure')}
        onConfirm={remove}
      />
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
        {'inbound' in config ? (
          <span className="hint">
            {unindexed === undefined
              ? t('interfaces.allIndexed')
              : t('interfaces.unindexed', { count: unindexed.count, time: dateTime(unindexed.oldestWallMs) })}
          </span>
        ) : null}
      </Space>
      {switchedOff.length > 0 && (
        <Alert
          className="gap-above"
          type="warning"
          showIcon
          title={t('hisKeys.switchedOff', { names: switchedOff.join(' · ') })}
          description={t('hisKeys.fix')}
        />
      )}
      {capabilities.length > 0 && (
        <div className="hint gap-above">
          {t('hisFeatures.capabilities', { names: capabilities.join(' · ') })}
        </div>
      )}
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
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  const [editing, setEditing] = useState<Editing>();
  const reload = (): void => {
    setEditing(undefined);
    void query.refetch();
  };
  const { version = 0, interfaces = [] } = query.data ?? {};
  const id = nextId(
    'his',
    interfaces.map(({ config }) => config),
  );
  const items = KINDS.map((kind) => ({
    key: kind,
    label: t(`interfaceKind.${kind}`),
    onClick: () => setEditing({ kind, version, id }),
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
              edit={() => setEditing({ kind: saved.config.kind, saved, version, id: saved.config.id })}
              reload={reload}
            />
          ))
        }
      </QueryResult>
      {interfaces.length > 0 && <FeatureTable interfaces={interfaces} />}
      {editing === undefined ? null : <InterfaceForm {...editing} close={reload} />}
    </>
  );
}
