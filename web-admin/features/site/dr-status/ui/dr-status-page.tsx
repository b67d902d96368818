/** Page that shows how far the DR site is behind, and what the layout does and does not guarantee. */
import { Alert, Button, Card, Col, Row, Statistic } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { durationText } from '#web-admin/ui/clock.ts';
import { codeText, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { FactList, PageHead } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import type { DrStatus } from '../schemas.ts';
import { LagChart } from './lag-chart.tsx';
import { RepairCard } from './repair-card.tsx';
import { ReplicaCheckCard } from './replica-check.tsx';

const REFRESH_MS = 3000;

function lagText(t: Texts, ms: number | null): string {
  if (ms === null) return t('drStatus.unknown');
  if (ms < 1000) return t('drStatus.underSecond');
  return durationText(ms);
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
        <Notice type="warning" title={t('drStatus.unknownHelp')} />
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
    <Card size="small" title={t('drStatus.guarantees', { layout: codeText(t, 'layout', layout) })}>
      <FactList
        layout="vertical"
        colon={false}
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
  const { t, dateTime } = useTranslator();
  return (
    <Card size="small" title={t('drStatus.replicas')}>
      <DataTable<DrStatus['replicas'][number]>
        rowKey="nodeId"
        rows={replicas}
        columns={[
          column(
            t('common.node'),
            ({ nodeId, location }) => `${nodeId.toUpperCase()} · ${codeText(t, 'location', location)}`,
          ),
          column(t('drStatus.role'), ({ isResponding, isLeader }) =>
            isResponding ? (
              t(isLeader ? 'drStatus.leader' : 'drStatus.follower')
            ) : (
              <span className="bad-text">{t('common.notResponding')}</span>
            ),
          ),
          column(t('drStatus.answered'), ({ answeredWallMs }) =>
            answeredWallMs === null ? '–' : dateTime(answeredWallMs),
          ),
          column(t('drStatus.appliedIndex'), ({ appliedIndex }) => appliedIndex ?? '–'),
          column(t('drStatus.behind'), ({ behindEntries }) => behindEntries ?? '–'),
          column(t('drStatus.lag'), ({ lagMs }) => lagText(t, lagMs)),
          column(t('drStatus.parts'), ({ recordingParts }) => recordingParts ?? '–'),
        ]}
      />
    </Card>
  );
}

export default function DrStatusPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useApi('GET /api/dr-status', { refetchInterval: REFRESH_MS });
  const hasDrNode = query.data?.replicas.some(({ location }) => location === 'dr') ?? true;
  return (
    <>
      <PageHead title={t('nav.drStatus')}>
        {hasRole(account, ...OPERATION_READERS) && hasDrNode ? (
          <Button href="#/promotion">{t('nav.promotion')}</Button>
        ) : null}
      </PageHead>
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
            {hasRole(account, ...OPERATOR_ROLES) ? (
              <Col span={24}>
                <RepairCard operationId={status.repairId} reload={() => void query.refetch()} />
              </Col>
            ) : null}
          </Row>
        )}
      </QueryResult>
    </>
  );
}
