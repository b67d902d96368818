/** Page that shows how far the DR site is behind, and what the layout does and does not guarantee. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Col, Descriptions, Row, Statistic, Table } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { codeText, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import type { DrStatus } from '../api.ts';
import { LagChart } from './lag-chart.tsx';
import { ReplicaCheckCard } from './replica-check.tsx';

const REFRESH_MS = 3000;

function lagText(t: Texts, ms: number | null): string {
  if (ms === null) return t('drStatus.unknown');
  if (ms < 1000) return t('drStatus.underSecond');
  return ms < 60_000 ? t('drStatus.seconds', { count: Math.round(ms / 1000) }) : durationText(ms);
}

function Rpo({ rpo: { storeMs, recordingsMs }, trend }: DrStatus): ReactNode {
  const t = useTexts();
  return (
    <Card size="small" title={t('drStatus.rpo')}>
      <Row gutter={14}>
        <Col span={12}>
          <Statistic title={t('drStatus.store')} value={lagText(t, storeMs)} />
        </Col>
        <Col span={12}>
          <Statistic title={t('drStatus.recordings')} value={lagText(t, recordingsMs)} />
        </Col>
      </Row>
      {storeMs === null || recordingsMs === null ? (
        <Alert type="warning" showIcon className="gap-below" title={t('drStatus.unknownHelp')} />
      ) : (
        <p className="hint">{t('drStatus.rpoHelp')}</p>
      )}
      <b>{t('drStatus.trend')}</b>
      {trend.length < 2 ? <p className="hint">{t('drStatus.noTrend')}</p> : <LagChart trend={trend} />}
    </Card>
  );
}

function Guarantees({ hasDrNode }: { readonly hasDrNode: boolean }): ReactNode {
  const t = useTexts();
  const { layout } = useSite().settings;
  return (
    <Card size="small" title={t('drStatus.guarantees', { layout })}>
      <Descriptions
        size="small"
        layout="vertical"
        colon={false}
        column={1}
        items={[
          {
            label: t('drStatus.oneNode'),
            children: t(
              layout === 'single' || layout === 'pair'
                ? `drStatus.oneNode.${layout}`
                : 'drStatus.oneNode.text',
            ),
          },
          ...(hasDrNode
            ? [
                { label: t('drStatus.siteData'), children: codeText(t, 'drStatus.siteData', layout) },
                { label: t('drStatus.siteRecordings'), children: t('drStatus.siteRecordings.text') },
                {
                  label: t('drStatus.siteCalls'),
                  children: t(
                    layout === 'single' || layout === 'two-two-one'
                      ? `drStatus.siteCalls.${layout}`
                      : 'drStatus.siteCalls.text',
                  ),
                },
              ]
            : [{ label: t('drStatus.siteData'), children: t('drStatus.siteData.none') }]),
        ]}
      />
    </Card>
  );
}

function Replicas({ replicas }: DrStatus): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  return (
    <Card size="small" title={t('drStatus.replicas')}>
      <Table<DrStatus['replicas'][number]>
        size="small"
        rowKey="nodeId"
        pagination={false}
        dataSource={replicas}
        columns={[
          {
            title: t('drStatus.node'),
            render: (_, { nodeId, location }) =>
              `${nodeId.toUpperCase()} · ${codeText(t, 'location', location)}`,
          },
          {
            title: t('drStatus.role'),
            render: (_, { isResponding, isLeader }) =>
              isResponding ? (
                t(isLeader ? 'drStatus.leader' : 'drStatus.follower')
              ) : (
                <span className="bad-text">{t('drStatus.silent')}</span>
              ),
          },
          {
            title: t('drStatus.answered'),
            render: (_, { answeredWallMs }) =>
              answeredWallMs === null ? '–' : timeText(answeredWallMs, zone, true),
          },
          { title: t('drStatus.appliedIndex'), render: (_, { appliedIndex }) => appliedIndex ?? '–' },
          { title: t('drStatus.behind'), render: (_, { behindEntries }) => behindEntries ?? '–' },
          { title: t('drStatus.lag'), render: (_, { lagMs }) => lagText(t, lagMs) },
          { title: t('drStatus.parts'), render: (_, { recordingParts }) => recordingParts ?? '–' },
        ]}
      />
    </Card>
  );
}

export default function DrStatusPage(): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const query = useQuery({
    queryKey: ['dr-status'],
    queryFn: () => callApi('GET /api/dr-status'),
    refetchInterval: REFRESH_MS,
  });
  const hasDrNode = query.data?.replicas.some(({ location }) => location === 'dr') ?? true;
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.drStatus')}</h1>
        {hasRole(account, ...OPERATION_READERS) && hasDrNode && settings.layout !== 'single' ? (
          <Button href="#/promotion">{t('nav.promotion')}</Button>
        ) : null}
      </div>
      <QueryResult query={query}>
        {(status) => (
          <Row gutter={[14, 14]}>
            <Col xs={24} lg={14}>
              {hasDrNode ? (
                <Rpo {...status} />
              ) : (
                <Alert type="info" showIcon title={t('drStatus.noDrNode')} />
              )}
            </Col>
            <Col xs={24} lg={10}>
              <Guarantees hasDrNode={hasDrNode} />
            </Col>
            <Col span={24}>
              <Replicas {...status} />
            </Col>
            <Col span={24}>
              <ReplicaCheckCard status={status} reload={() => void query.refetch()} />
            </Col>
          </Row>
        )}
      </QueryResult>
    </>
  );
}
