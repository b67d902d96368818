/** Shows how far the DR site is behind, and what the layout does and does not guarantee. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Card, Flex } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { spanText } from '#cluster/base/formats.ts';
import { codeText, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { FactList, Fold } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { DrStatus } from '../schemas.ts';
import { LagChart } from './lag-chart.tsx';
import { RepairCard } from './repair-card.tsx';
import { ReplicaCheckCard } from './replica-check.tsx';

/** The alarms whose next step is in this section. */
const ALARMS = /^(?:storeSplit|storeCopyLost|snapshotDamaged|replica)/;

export function lagText(t: Texts, ms: number | null): string {
  if (ms === null) return t('drStatus.unknown');
  if (ms < 1000) return t('drStatus.underSecond');
  return spanText(ms, (unit, count) => t(`common.${unit}`, { count }));
}

function Lag({ rpo: { storeMs, recordingsMs }, trend }: DrStatus): ReactNode {
  const t = useTexts();
  return (
    <Card size="small" title={t('drStatus.trend')}>
      {storeMs === null || recordingsMs === null ? (
        <Notice type="warning" title={t('drStatus.unknownHelp')} />
      ) : (
        <p className="hint">{t('drStatus.rpoHelp')}</p>
      )}
      {trend.length < 2 ? <p className="hint">{t('drStatus.noTrend')}</p> : <LagChart trend={trend} />}
    </Card>
  );
}

export function Guarantees({ hasDrNode }: { readonly hasDrNode: boolean }): ReactNode {
  const t = useTexts();
  const { layout } = useSite().settings;
  return (
    <Fold title={t('drStatus.guarantees', { layout: codeText(t, 'layout', layout) })}>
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
    </Fold>
  );
}

function Replicas({ replicas }: DrStatus): ReactNode {
  const { t, dateTime } = useTranslator();
  return (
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
  );
}

export function Replication(props: {
  readonly query: UseQueryResult<DrStatus>;
  readonly hasDrNode: boolean;
  readonly isWanted: boolean;
}): ReactNode {
  const { query, hasDrNode, isWanted } = props;
  const t = useTexts();
  const mayRepair = useHasRole(...OPERATOR_ROLES);
  const hasAlarm = useLivePart(
    ({ snapshot }) => snapshot?.alarms.some(({ code }) => ALARMS.test(code)) === true,
  );
  const isRepairing = typeof query.data?.repairId === 'string';
  const reload = (): void => void query.refetch();
  return (
    <Fold title={t('drStatus.replicas')} isWanted={isWanted || hasAlarm || isRepairing}>
      <QueryResult query={query}>
        {(status) => (
          <Flex vertical gap={14}>
            <Replicas {...status} />
            <ReplicaCheckCard status={status} reload={reload} />
            {mayRepair && <RepairCard operationId={status.repairId} reload={reload} />}
            {hasDrNode && <Lag {...status} />}
          </Flex>
        )}
      </QueryResult>
    </Fold>
  );
}
