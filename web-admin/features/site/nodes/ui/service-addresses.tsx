/** Shows the owner of each service address, and the outcome for calls in recent takeovers. */
import { Card, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { SnapshotAddress, SnapshotTakeover } from '#web-admin/site-state/site-snapshot.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

function Owners({ addresses }: { readonly addresses: readonly SnapshotAddress[] }): ReactNode {
  const t = useTexts();
  return (
    <DataTable<SnapshotAddress>
      className="gap-below"
      rowKey="homeNodeId"
      rows={addresses}
      columns={[
        column(t('address.address'), 'address'),
        column(t('address.homeNodeId'), ({ homeNodeId }) => homeNodeId.toUpperCase()),
        column(t('address.holder'), ({ holder, homeNodeId }) => (
          <Tag color={holder === null ? 'red' : holder === homeNodeId ? 'cyan' : 'gold'}>
            {holder?.toUpperCase() ?? t('common.none')}
          </Tag>
        )),
        column(t('address.generation'), ({ generation }) => generation ?? '–'),
      ]}
    />
  );
}

function Takeovers({ takeovers }: { readonly takeovers: readonly SnapshotTakeover[] }): ReactNode {
  const { t, dateTime, elapsed } = useTranslator();
  if (takeovers.length === 0) return <span className="hint">{t('takeover.none')}</span>;
  return (
    <DataTable<SnapshotTakeover>
      scroll={{ x: 'max-content' }}
      rowKey={({ homeNodeId, to }) => `${homeNodeId} ${to}`}
      rows={takeovers}
      columns={[
        column(t('takeover.title'), ({ atWallMs }) => dateTime(atWallMs)),
        column(t('address.address'), 'address'),
        column(t('takeover.way'), ({ from, to }) => `${from.toUpperCase()} → ${to.toUpperCase()}`),
        column(t('common.reason'), ({ isPlanned }) =>
          t(isPlanned ? 'takeover.planned' : 'takeover.unplanned'),
        ),
        column(t('takeover.kept'), 'kept'),
        column(t('takeover.lost'), ({ lost }) => (lost === 0 ? 0 : <span className="bad-text">{lost}</span>)),
        column(t('common.duration'), ({ tookMs }) => elapsed(tookMs)),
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
