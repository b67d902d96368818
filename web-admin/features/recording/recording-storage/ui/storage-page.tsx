/** Page that shows where recordings are stored, how many are added and what has not been copied yet. */
import { Alert, Card, Col, Progress, Row } from 'antd';
import type { ReactNode } from 'react';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { NodeStorage } from '../schemas.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { durationText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { S3Settings } from './s3-settings.tsx';

const REFRESH_MS = 5000;

function NodeUsage({ node: { disk, backlog, problem } }: { readonly node: NodeStorage }): ReactNode {
  const t = useTexts();
  if (disk === null)
    return <Alert type="warning" showIcon title={t('storage.unreachable')} description={problem} />;
  const { usedBytes, freeBytes, daily } = disk;
  const backlogItems = backlog.map(({ target, parts, bytes, oldestAgeMs }) => ({
    label: target === 's3' ? t('storage.toS3') : t('storage.toNode', { node: target.toUpperCase() }),
    children:
      parts === 0
        ? t('storage.upToDate')
        : t('storage.backlog', { parts, size: bytesText(bytes), age: durationText(oldestAgeMs) }),
  }));
  return (
    <>
      <Progress
        aria-label={t('storage.used')}
        percent={freeBytes === 0 ? 100 : Math.round((100 * usedBytes) / (usedBytes + freeBytes))}
        status={freeBytes === 0 ? 'exception' : 'normal'}
      />
      <FactList
        className="gap-above gap-below"
        items={[
          { label: t('storage.used'), children: bytesText(usedBytes) },
          { label: t('storage.free'), children: bytesText(freeBytes) },
          ...backlogItems,
        ]}
      />
      <p className="hint">{t(daily.length === 0 ? 'storage.nothingYet' : 'storage.daily')}</p>
      {daily.length === 0 ? null : (
        <Chart
          type="bar"
          label={t('storage.daily')}
          categories={daily.map(({ day }) => day.slice(5))}
          series={[{ name: t('storage.used'), data: daily.map(({ bytes }) => bytes) }]}
          format={bytesText}
        />
      )}
    </>
  );
}

export default function StoragePage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/recording-storage', { refetchInterval: REFRESH_MS });
  return (
    <Page title={t('nav.recordingStorage')} help={t('storage.help')}>
      <QueryResult query={query} isEmpty={(nodes) => nodes.length === 0}>
        {(nodes) => (
          <Row gutter={[14, 14]}>
            {nodes.map((node) => (
              <Col key={node.nodeId} xs={24} lg={12} xl={8}>
                <Card size="small" title={t('storage.node', { node: node.nodeId.toUpperCase() })}>
                  <NodeUsage node={node} />
                </Card>
              </Col>
            ))}
          </Row>
        )}
      </QueryResult>
      <Card size="small" className="gap-above" title={t('storage.s3')}>
        <S3Settings />
      </Card>
    </Page>
  );
}
