/** The Hardware page: the UPS, watchdog, disks and RAID arrays of every machine. */
import { Card, Flex, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { durationText, NO_VALUE, percentText } from '#cluster/base/formats.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { DemoNotice } from '#web-admin/ui/demo-notice.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { MachineHardware } from '../schemas.ts';
import { StartChecks } from './start-check.tsx';
import { UpsDialog } from './ups-dialog.tsx';

const REFRESH_MS = 5000;

const COLOURS = {
  good: 'success',
  mains: 'success',
  worn: 'warning',
  damaged: 'warning',
  rebuilding: 'warning',
  battery: 'error',
  critical: 'error',
  failing: 'error',
  degraded: 'error',
  inactive: 'error',
} as const;

type Status = NonNullable<MachineHardware['status']>;

const percent = (value: number | null): string | null => (value === null ? null : percentText(value, 0));

function Supply({ settings, reading, problem, phase }: Status['power']): ReactNode {
  const t = useTexts();
  if (settings.kind === 'none') return t('hardware.noUps');
  if (reading === null && problem === null) return <Tag>{t('hardware.connecting')}</Tag>;
  return (
    <Flex gap="small" wrap>
      {reading === null ? (
        <Tag color="warning">{t('hardware.unreadable')}</Tag>
      ) : (
        <Tag color={COLOURS[reading.supply]}>{t(`hardware.supply.${reading.supply}`)}</Tag>
      )}
      {phase !== 'running' && <Tag color="warning">{t('hardware.leaving')}</Tag>}
      {reading?.model ?? problem}
    </Flex>
  );
}

function Facts({ power, watchdog }: Pick<Status, 'power' | 'watchdog'>): ReactNode {
  const { t, dateTime } = useTranslator();
  const { settings, reading, shutDownWallMs } = power;
  const connection = [t(`hardware.kind.${settings.kind}`), settings.host].join(' ');
  const runtimeSeconds = reading?.runtimeSeconds ?? null;
  const watchdogText =
    watchdog === null
      ? t('hardware.noWatchdog')
      : t(watchdog.isArmed ? 'hardware.armed' : 'hardware.unarmed', { name: watchdog.name });
  const facts = [
    { label: t('hardware.ups'), children: <Supply {...power} /> },
    { label: t('hardware.connection'), children: settings.kind === 'none' ? null : connection },
    { label: t('hardware.charge'), children: percent(reading?.chargePercent ?? null) },
    {
      label: t('hardware.runtime'),
      children: runtimeSeconds === null ? null : durationText(runtimeSeconds * 1000),
    },
    { label: t('hardware.load'), children: percent(reading?.loadPercent ?? null) },
    {
      label: t('hardware.lastShutdown'),
      children: shutDownWallMs === null ? null : dateTime(shutDownWallMs),
    },
    { label: t('hardware.watchdog'), children: watchdogText },
  ];
  return <FactList items={facts.filter(({ children }) => children !== null)} />;
}

function Disks({ disks }: Pick<Status, 'disks'>): ReactNode {
  const t = useTexts();
  if (disks.length === 0) return <div className="hint">{t('hardware.noDisks')}</div>;
  return (
    <DataTable<Status['disks'][number]>
      rowKey="device"
      rows={disks}
      columns={[
        column(t('hardware.disk'), 'device'),
        column(t('common.state'), ({ health }) => (
          <Tag color={COLOURS[health]}>{t(`hardware.health.${health}`)}</Tag>
        )),
        column(t('hardware.model'), 'model'),
        column(t('hardware.serial'), 'serial'),
        column(t('hardware.size'), ({ bytes }) => (bytes === null ? NO_VALUE : bytesText(bytes))),
        column(t('hardware.temperature'), ({ temperatureCelsius }) => temperatureCelsius ?? NO_VALUE),
        column(t('hardware.wear'), ({ wearPercent }) => percent(wearPercent) ?? NO_VALUE),
      ]}
    />
  );
}

function Arrays({ arrays }: Pick<Status, 'arrays'>): ReactNode {
  const t = useTexts();
  if (arrays.length === 0) return null;
  return (
    <DataTable<Status['arrays'][number]>
      rowKey="name"
      rows={arrays}
      columns={[
        column(t('hardware.array'), 'name'),
        column(t('common.state'), ({ state, rebuiltPercent }) => (
          <Tag color={COLOURS[state]}>
            {t(`hardware.array.${state}`)} {percent(rebuiltPercent)}
          </Tag>
        )),
        column(t('common.type'), ({ level }) => level.toUpperCase()),
        column(t('hardware.members'), ({ members }) => members.join(', ')),
        column(t('hardware.failedMembers'), ({ failedMembers }) => failedMembers.join(', ') || NO_VALUE),
      ]}
    />
  );
}

function MachineCard(props: { readonly machine: MachineHardware; readonly refresh: () => void }): ReactNode {
  const { id, hasPartner, status, revision } = props.machine;
  const t = useTexts();
  // The dialog keeps the settings with which it was opened if the machine stops responding.
  const [edited, setEdited] = useState<Status['power']['settings']>();
  const button = (
    <SmallButton disabled={status === null} onClick={() => setEdited(status?.power.settings)}>
      {t('hardware.setUps')}
    </SmallButton>
  );
  const close = (): void => {
    setEdited(undefined);
    props.refresh();
  };
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('hardware.machine', { node: id.toUpperCase() })}
      extra={button}
    >
      {status === null ? (
        <Notice type="warning" title={t('hardware.silent')} />
      ) : (
        <Flex vertical gap="middle">
          <StartChecks node={id} report={status.start} />
          <Facts power={status.power} watchdog={status.watchdog} />
          <Disks disks={status.disks} />
          <Arrays arrays={status.arrays} />
        </Flex>
      )}
      {edited !== undefined && (
        <UpsDialog
          node={id}
          hasPartner={hasPartner}
          settings={status?.power.settings ?? edited}
          revision={revision}
          close={close}
        />
      )}
    </Card>
  );
}

export default function HardwarePage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/hardware', { refetchInterval: REFRESH_MS });
  const refresh = (): void => void query.refetch();
  return (
    <Page title={t('nav.hardware')}>
      <DemoNotice text={t('hardware.demo')} />
      <QueryResult query={query}>
        {(machines) =>
          machines.map((machine) => <MachineCard key={machine.id} machine={machine} refresh={refresh} />)
        }
      </QueryResult>
    </Page>
  );
}
