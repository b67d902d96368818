/** Page for one node: its facts, usage, forecasts and logs, and its maintenance. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { App, Button, Card, Col, Descriptions, Input, Progress, Row, Select, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { useRoute } from 'wouter';
import type { RestartScope } from '#cluster/contracts/host.ts';
import { callApi, download } from '#web-admin/ui/api.ts';
import { dateText, timeText } from '#web-admin/ui/clock.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import type { MachineView } from '../api.ts';
import { RestartDialog } from './restart-dialog.tsx';
import { UsageCharts } from './usage-charts.tsx';

interface MachineProps {
  readonly node: string;
  readonly machine: MachineView;
}

/** The expiry date of a certificate that never expires (RFC 5280 4.1.2.5). */
const NO_END_WALL_MS = Date.UTC(9999, 11, 31);

function Facts({ node, machine, reload }: MachineProps & { readonly reload: () => void }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { message } = App.useApp();
  const { capacity, isClockSynchronised, certificates } = machine;
  const measure = useMutation({
    mutationFn: () => callApi('POST /api/nodes/:node/capacity', { params: { node } }),
    onSuccess: reload,
    onError: (error) => void message.error(errorText(t, error)),
    networkMode: 'always',
  });
  const clockState =
    isClockSynchronised === null ? 'unknown' : isClockSynchronised ? 'synchronised' : 'adrift';
  const items = [
    { label: t('machine.version'), children: `Wardline ${machine.version}` },
    { label: t('machine.system'), children: machine.system },
    {
      label: t('machine.hardware'),
      children: t('machine.hardware.text', {
        cores: machine.cores,
        gib: (machine.memoryBytes / 2 ** 30).toFixed(1),
      }),
    },
    { label: t('machine.booted'), children: timeText(machine.bootWallMs, zone, true) },
    {
      label: t('machine.clock'),
      children: `${timeText(machine.wallMs, zone, true)} · ${t(`machine.clock.${clockState}`)}`,
    },
    {
      label: t('machine.firewall'),
      children:
        machine.isFirewallLoaded === undefined
          ? t('machine.firewall.unused')
          : t(machine.isFirewallLoaded ? 'machine.firewall.loaded' : 'machine.firewall.failed'),
    },
    ...certificates.map(({ of, expiresWallMs }) => ({
      label: t(`machine.certificate.${of}`),
      children:
        expiresWallMs < NO_END_WALL_MS
          ? t('machine.expires', { date: dateText(expiresWallMs, zone) })
          : t('machine.neverExpires'),
    })),
    {
      label: t('machine.capacity'),
      children: (
        <Space wrap>
          {capacity === null
            ? t('machine.capacity.none')
            : t(`machine.capacity.${capacity.limit}`, {
                count: capacity.callsMax,
                date: dateText(capacity.measuredWallMs, zone),
              })}
          <Button
            size="small"
            loading={measure.isPending}
            onClick={() => {
              measure.mutate();
            }}
          >
            {t('machine.measure')}
          </Button>
        </Space>
      ),
    },
  ];
  return (
    <Card size="small" title={t('machine.facts')}>
      <Descriptions size="small" column={1} items={items} />
    </Card>
  );
}

function Forecasts({ forecasts }: MachineView): ReactNode {
  const t = useTexts();
  return (
    <Card size="small" title={t('forecast.title')}>
      <Table<MachineView['forecasts'][number]>
        size="small"
        rowKey="resource"
        pagination={false}
        dataSource={forecasts}
        columns={[
          { title: t('forecast.resource'), render: (_, { resource }) => t(`forecast.${resource}`) },
          {
            title: t('forecast.peak'),
            width: '35%',
            render: (_, { resource, peakPercent }) => (
              <Progress
                size="small"
                status="normal"
                percent={peakPercent}
                aria-label={t(`forecast.${resource}`)}
              />
            ),
          },
          {
            title: t('forecast.outlook'),
            render: (_, { trend, daysLeft }) => t(`forecast.${trend}`, { count: daysLeft ?? 0 }),
          },
        ]}
      />
    </Card>
  );
}

function Logs({ node, machine }: MachineProps): ReactNode {
  const t = useTexts();
  const [service, setService] = useState('');
  const query = useQuery({
    queryKey: ['node-log', node, service],
    queryFn: () => callApi('GET /api/nodes/:node/services/:service/log', { params: { node, service } }),
    enabled: service !== '',
  });
  const controls = (
    <Space>
      <Select
        size="small"
        aria-label={t('machine.logs.choose')}
        placeholder={t('machine.logs.choose')}
        popupMatchSelectWidth={false}
        options={[...machine.services, 'packet-filter'].map((value) => ({ value }))}
        onChange={setService}
      />
      <Button size="small" disabled={service === ''} onClick={() => void query.refetch()}>
        {t('machine.logs.refresh')}
      </Button>
    </Space>
  );
  return (
    <Card size="small" title={t('machine.logs')} extra={controls}>
      <p className="hint">{t('machine.logs.help')}</p>
      {service === '' ? null : (
        <QueryResult query={query} isEmpty={({ text }) => text === ''}>
          {({ text }) => (
            <Input.TextArea
              readOnly
              rows={18}
              wrap="off"
              className="log-text"
              aria-label={t('machine.logs')}
              value={text.trimEnd().split('\n').reverse().join('\n')}
            />
          )}
        </QueryResult>
      )}
    </Card>
  );
}

function BundleButton({ node }: { readonly node: string }): ReactNode {
  const t = useTexts();
  const { siteId, zone } = useSite().settings;
  const { message } = App.useApp();
  const save = useMutation({
    mutationFn: () =>
      download(
        'GET /api/nodes/:node/support-bundle',
        { params: { node } },
        `wardline-${siteId}-${node}-${dateText(nodeNowMs(), zone)}.json.gz`,
      ),
    onError: (error) => void message.error(errorText(t, error)),
    networkMode: 'always',
  });
  return (
    <Button
      loading={save.isPending}
      onClick={() => {
        save.mutate();
      }}
    >
      {t('machine.bundle')}
    </Button>
  );
}

export default function MachinePage(): ReactNode {
  const t = useTexts();
  const node = useRoute('/nodes/:node')[1]?.node ?? '';
  const [scope, setScope] = useState<RestartScope>();
  const [operationId, setOperationId] = useState<string>();
  const query = useQuery({
    queryKey: ['node', node],
    queryFn: () => callApi('GET /api/nodes/:node', { params: { node } }),
    refetchInterval: 10_000,
  });
  const reload = (): void => void query.refetch();
  return (
    <>
      <div className="page-head">
        <h1>{t('machine.title', { node: node.toUpperCase() })}</h1>
        <Space wrap>
          <Button href="#/nodes">{t('machine.back')}</Button>
          <BundleButton node={node} />
          {(['services', 'reboot'] as const).map((one) => (
            <Button
              key={one}
              danger
              disabled={query.data === undefined}
              onClick={() => {
                reload();
                setScope(one);
              }}
            >
              {t(`machine.restart.${one}`)}
            </Button>
          ))}
        </Space>
      </div>
      {operationId === undefined ? null : (
        <Card size="small" className="gap-below">
          <OperationProgress operationId={operationId} onFinished={reload} />
        </Card>
      )}
      <QueryResult query={query}>
        {(machine) => (
          <Row gutter={[14, 14]}>
            <Col xs={24} lg={12}>
              <Facts node={node} machine={machine} reload={reload} />
            </Col>
            <Col xs={24} lg={12}>
              <Forecasts {...machine} />
            </Col>
            <Col span={24}>
              <UsageCharts node={node} />
            </Col>
            <Col span={24}>
              <Logs node={node} machine={machine} />
            </Col>
          </Row>
        )}
      </QueryResult>
      {scope === undefined || query.data === undefined ? null : (
        <RestartDialog
          node={node}
          scope={scope}
          machine={query.data}
          onStarted={setOperationId}
          close={() => {
            setScope(undefined);
          }}
        />
      )}
    </>
  );
}
