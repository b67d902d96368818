/** Page for one node: its facts, usage, forecasts and logs, and its maintenance. */
import { Button, Card, Col, Input, Progress, Row, Select, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { useRoute } from 'wouter';
import { dayOf } from '#cluster/base/calendar.ts';
import type { RestartScope } from '#cluster/contracts/host.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, PageHead } from '#web-admin/ui/layout.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { numberText } from '#cluster/base/formats.ts';
import { OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import type { MachineView } from '../schemas.ts';
import { RestartDialog } from './restart-dialog.tsx';
import { UsageCharts } from './usage-charts.tsx';

interface MachineProps {
  readonly node: string;
  readonly machine: MachineView;
}

/** The expiry date of a certificate that never expires (RFC 5280 4.1.2.5). */
const NO_END_WALL_MS = Date.UTC(9999, 11, 31);

function Facts({ node, machine, reload }: MachineProps & { readonly reload: () => void }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { zone } = useSite().settings;
  const { capacity, isClockSynchronised, certificates } = machine;
  const { isBusy, send } = useAction();
  const measure = (): void =>
    send(() => callApi('POST /api/nodes/:node/capacity', { params: { node } }), reload);
  const clockState =
    isClockSynchronised === null ? 'unknown' : isClockSynchronised ? 'synchronised' : 'adrift';
  const items = [
    { label: t('machine.version'), children: `Wardline ${machine.version}` },
    { label: t('machine.system'), children: machine.system },
    {
      label: t('machine.hardware'),
      children: t('machine.hardware.text', {
        cores: machine.cores,
        gib: numberText(machine.memoryBytes / 2 ** 30, 1),
      }),
    },
    { label: t('machine.booted'), children: dateTime(machine.bootWallMs) },
    {
      label: t('machine.clock'),
      children: `${dateTime(machine.wallMs)} · ${t(`machine.clock.${clockState}`)}`,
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
          ? t('machine.expires', { date: dayOf(expiresWallMs, zone) })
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
                date: dayOf(capacity.measuredWallMs, zone),
              })}
          <SmallButton loading={isBusy} onClick={measure}>
            {t('machine.measure')}
          </SmallButton>
        </Space>
      ),
    },
  ];
  return (
    <Card size="small" title={t('machine.facts')}>
      <FactList items={items} />
    </Card>
  );
}

function Forecasts({ forecasts }: MachineView): ReactNode {
  const t = useTexts();
  return (
    <Card size="small" title={t('forecast.title')}>
      <DataTable<MachineView['forecasts'][number]>
        rowKey="resource"
        rows={forecasts}
        columns={[
          column(t('forecast.resource'), ({ resource }) => t(`forecast.${resource}`)),
          column(
            t('forecast.peak'),
            ({ resource, peakPercent }) => (
              <Progress
                size="small"
                status="normal"
                percent={peakPercent}
                aria-label={t(`forecast.${resource}`)}
              />
            ),
            { width: '35%' },
          ),
          column(t('forecast.outlook'), ({ trend, daysLeft }) =>
            t(`forecast.${trend}`, { count: daysLeft ?? 0 }),
          ),
        ]}
      />
    </Card>
  );
}

function Logs({ node, machine }: MachineProps): ReactNode {
  const t = useTexts();
  const [service, setService] = useState('');
  const query = useApi('GET /api/nodes/:node/services/:service/log', {
    params: { node, service },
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
      <SmallButton disabled={service === ''} onClick={() => void query.refetch()}>
        {t('common.refresh')}
      </SmallButton>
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
  const { isBusy, send } = useAction();
  const save = (): void =>
    send(() =>
      download(
        'GET /api/nodes/:node/support-bundle',
        { params: { node } },
        `wardline-${siteId}-${node}-${dayOf(nodeNowMs(), zone)}.json.gz`,
      ),
    );
  return (
    <Button loading={isBusy} onClick={save}>
      {t('machine.bundle')}
    </Button>
  );
}

export default function MachinePage(): ReactNode {
  const t = useTexts();
  const node = useRoute('/nodes/:node')[1]?.node ?? '';
  const [scope, setScope] = useState<RestartScope>();
  const [operationId, setOperationId] = useState<string>();
  const query = useApi('GET /api/nodes/:node', { params: { node }, refetchInterval: 10_000 });
  const reload = (): void => void query.refetch();
  return (
    <>
      <PageHead title={t('common.nodeTitle', { node: node.toUpperCase() })}>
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
      </PageHead>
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
