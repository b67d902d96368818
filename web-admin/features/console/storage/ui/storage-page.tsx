/** Page that shows what fills each node's disk, when it will be full, and what has no backup off the nodes. */
import { Card, Col, Progress, Row, Segmented, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { DAY_MS } from '#cluster/base/durations.ts';
import { NO_VALUE, numberText } from '#cluster/base/formats.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { RecorderState } from '../../../recording/recording-storage/ui/recorder-state.tsx';
import { S3Settings } from '../../../recording/recording-storage/ui/s3-settings.tsx';
import type { BackupGap, DiskUse, StorageView } from '../schemas.ts';
import { ALARM_DAYS, fixOf, KINDS, type Kind } from '../model/forecast.ts';

const REFRESH_MS = 30_000;
const RECORDERS_REFRESH_MS = 5000;
const BACKUP_COLOURS = { none: 'red', waiting: 'gold', unknown: 'gold', copied: 'cyan' } as const;

const isLow = ({ daysLeft }: DiskUse): boolean => daysLeft !== null && daysLeft <= ALARM_DAYS;

function growthText(bytes = 0): string {
  return bytes === 0 ? NO_VALUE : `${bytes > 0 ? '+' : '−'}${bytesText(Math.abs(bytes))}`;
}

function Outlook({ disk }: { readonly disk: DiskUse }): ReactNode {
  const { t, date } = useTranslator();
  const { daysLeft, dailyBytes, measuredWallMs } = disk;
  if (daysLeft === null) return t(dailyBytes === null ? 'diskUse.tooEarly' : 'diskUse.steady');
  if (daysLeft <= 1) return t('diskUse.full');
  return t('diskUse.daysLeft', {
    count: numberText(daysLeft),
    date: date(measuredWallMs + daysLeft * DAY_MS),
  });
}

function NodeCard({
  nodeId,
  disk,
  children,
}: StorageView['nodes'][number] & { readonly children: ReactNode }): ReactNode {
  const { t, minute } = useTranslator();
  const title = t('storage.node', { node: nodeId.toUpperCase() });
  if (disk === null)
    return (
      <Card size="small" title={title}>
        {t('diskUse.unmeasured')}
        {children}
      </Card>
    );
  const { totalBytes, freeBytes, reservedBytes, recordingVolumeFreeBytes, bytes } = disk;
  const used = t('diskUse.used', {
    used: bytesText(totalBytes - freeBytes),
    total: bytesText(totalBytes),
    reserved: bytesText(reservedBytes),
  });
  return (
    <Card size="small" title={title} extra={t('diskUse.measured', { time: minute(disk.measuredWallMs) })}>
      <strong>
        <Outlook disk={disk} />
      </strong>
      <Progress
        aria-label={used}
        percent={Math.round(100 - (100 * freeBytes) / totalBytes)}
        status={isLow(disk) ? 'exception' : 'normal'}
        showInfo={false}
      />
      <div>{used}</div>
      {recordingVolumeFreeBytes !== null &&
        t('diskUse.volume', { used: bytesText(bytes.recordings), free: bytesText(recordingVolumeFreeBytes) })}
      {children}
    </Card>
  );
}

function UseByKind({ disk }: { readonly disk: DiskUse }): ReactNode {
  const { t } = useTranslator();
  const { bytes, dailyBytes, history } = disk;
  return (
    <Row gutter={[14, 14]}>
      <Col xs={24} lg={9}>
        <DataTable<{ readonly kind: Kind }>
          rows={KINDS.map((kind) => ({ kind }))}
          rowKey="kind"
          columns={[
            column(t('diskUse.kind'), ({ kind }) => t(`storageKind.${kind}`)),
            column(t('diskUse.size'), ({ kind }) => bytesText(bytes[kind]), { align: 'right' }),
            column(t('diskUse.daily'), ({ kind }) => growthText(dailyBytes?.[kind]), { align: 'right' }),
          ]}
        />
      </Col>
      <Col xs={24} lg={15}>
        {history.length > 1 && (
          <Chart
            type="bar"
            height={300}
            label={t('diskUse.chart')}
            categories={history.map(({ day }) => day.slice(5))}
            series={KINDS.map((kind) => ({
              name: t(`storageKind.${kind}`),
              data: history.map((one) => one.bytes[kind]),
            }))}
            format={bytesText}
          />
        )}
      </Col>
    </Row>
  );
}

function BackupState({ gap }: { readonly gap: BackupGap }): ReactNode {
  const { t, minute } = useTranslator();
  const { state, pending, pendingBytes, oldestWallMs } = gap;
  return (
    <div>
      <Tag color={BACKUP_COLOURS[state]}>{t(`diskUse.backup.${state}`, { count: numberText(pending) })}</Tag>
      {oldestWallMs !== null && (
        <div>
          {pendingBytes > 0 && `${bytesText(pendingBytes)} `}
          {t('diskUse.waitingSince', { time: minute(oldestWallMs) })}
        </div>
      )}
    </div>
  );
}

function Storage({ nodes, backupTarget, backups }: StorageView): ReactNode {
  const { t, word } = useTranslator();
  const recorders = useApi('GET /api/recording-storage', { refetchInterval: RECORDERS_REFRESH_MS });
  const [chosenId, choose] = useState<string>();
  const measured = nodes.flatMap(({ nodeId, disk }) => (disk === null ? [] : { nodeId, disk }));
  const low = measured.filter(({ disk }) => isLow(disk));
  const shown = measured.find(({ nodeId }) => nodeId === chosenId) ?? low[0] ?? measured[0];
  const options = measured.map(({ nodeId }) => ({
    value: nodeId,
    label: t('storage.node', { node: nodeId.toUpperCase() }),
  }));
  return (
    <>
      {low.map(({ nodeId, disk: { cause } }) => (
        <Notice
          key={nodeId}
          type="warning"
          title={t('diskUse.advice', {
            problem: t(`alarm.storageLow.${fixOf(cause)}`, { node: nodeId.toUpperCase() }),
            fix: t(`diskUse.fix.${fixOf(cause)}`),
          })}
        />
      ))}
      {backupTarget !== 'working' && <Notice type="warning" title={t(`diskUse.target.${backupTarget}`)} />}
      <Row gutter={[14, 14]}>
        {nodes.map((node) => (
          <Col key={node.nodeId} xs={24} lg={12} xl={8}>
            <NodeCard {...node}>
              <QueryResult query={recorders}>
                {(all) =>
                  all.map((one) => one.nodeId === node.nodeId && <RecorderState key={one.nodeId} {...one} />)
                }
              </QueryResult>
            </NodeCard>
          </Col>
        ))}
      </Row>
      {shown !== undefined && (
        <Card
          size="small"
          className="gap-above"
          title={t('diskUse.byKind')}
          extra={
            options.length > 1 && (
              <Segmented size="small" options={options} value={shown.nodeId} onChange={choose} />
            )
          }
        >
          <UseByKind disk={shown.disk} />
        </Card>
      )}
      <Card size="small" className="gap-above" title={t('diskUse.backups')}>
        <FactList
          layout="vertical"
          colon={false}
          column={{ xs: 1, sm: 2, md: 3, lg: 5, xl: 5, xxl: 5 }}
          items={backups.map((gap) => ({
            key: gap.kind,
            label: word('backupKind', gap.kind),
            children: <BackupState gap={gap} />,
          }))}
        />
      </Card>
    </>
  );
}

export default function StoragePage(): ReactNode {
  const { t } = useTranslator();
  const query = useApi('GET /api/storage', { refetchInterval: REFRESH_MS });
  return (
    <Page title={t('nav.storage')} help={t('diskUse.help')}>
      <QueryResult query={query}>{(view) => <Storage {...view} />}</QueryResult>
      <Card size="small" className="gap-above" title={t('storage.s3')}>
        <S3Settings />
      </Card>
    </Page>
  );
}
