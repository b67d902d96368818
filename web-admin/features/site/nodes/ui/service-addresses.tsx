/** Shows the owner of each service address, and the outcome for calls in recent takeovers. */
import { Card, Table, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { SnapshotAddress, SnapshotTakeover } from '#web-admin/site-state/site-snapshot.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';

function Owners({ addresses }: { readonly addresses: readonly SnapshotAddress[] }): ReactNode {
  const t = useTexts();
  return (
    <Table
      size="small"
      className="gap-below"
      rowKey="homeNodeId"
      pagination={false}
      dataSource={[...addresses]}
      columns={[
        { title: t('address.address'), dataIndex: 'address' },
        {
          title: t('address.homeNodeId'),
          dataIndex: 'homeNodeId',
          render: (homeNodeId: string) => homeNodeId.toUpperCase(),
        },
        {
          title: t('address.holder'),
          dataIndex: 'holder',
          render: (holder: string | null, { homeNodeId }) => (
            <Tag color={holder === null ? 'red' : holder === homeNodeId ? 'cyan' : 'gold'}>
              {holder?.toUpperCase() ?? t('address.none')}
            </Tag>
          ),
        },
        {
          title: t('address.generation'),
          dataIndex: 'generation',
          render: (generation: number | null) => generation ?? '–',
        },
      ]}
    />
  );
}

function Takeovers({ takeovers }: { readonly takeovers: readonly SnapshotTakeover[] }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  return (
    <Table
      size="small"
      scroll={{ x: 'max-content' }}
      rowKey={({ homeNodeId, to }) => `${homeNodeId} ${to}`}
      pagination={false}
      dataSource={[...takeovers]}
      locale={{ emptyText: t('takeover.none') }}
      columns={[
        {
          title: t('takeover.title'),
          dataIndex: 'atWallMs',
          render: (atWallMs: number) => timeText(atWallMs, settings.zone, true),
        },
        { title: t('address.address'), dataIndex: 'address' },
        {
          title: t('takeover.way'),
          render: (_, { from, to }) => `${from.toUpperCase()} → ${to.toUpperCase()}`,
        },
        {
          title: t('takeover.why'),
          dataIndex: 'isPlanned',
          render: (isPlanned: boolean) => t(isPlanned ? 'takeover.planned' : 'takeover.unplanned'),
        },
        { title: t('takeover.kept'), dataIndex: 'kept' },
        {
          title: t('takeover.lost'),
          dataIndex: 'lost',
          render: (lost: number) => (lost === 0 ? 0 : <span className="bad-text">{lost}</span>),
        },
        {
          title: t('takeover.took'),
          dataIndex: 'tookMs',
          render: (tookMs: number) => `${(tookMs / 1000).toFixed(1)} s`,
        },
      ]}
    />
  );
}

export function ServiceAddresses(): ReactNode {
  const addresses = useLivePart(({ snapshot }) => snapshot?.addresses);
  const takeovers = useLivePart(({ snapshot }) => snapshot?.takeovers);
  const t = useTexts();
  return (
    <Card size="small" title={t('address.title')} className="gap-below">
      <Owners addresses={addresses ?? []} />
      <Takeovers takeovers={takeovers ?? []} />
    </Card>
  );
}
