/** The Network page: each machine's interfaces, time servers and firewall openings, and the confirmation of a change. */
import { Alert, Button, Card, Flex, Tabs, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { NO_VALUE } from '#cluster/base/formats.ts';
import type { NetworkChange, NetworkPortStatus, NetworkStatus } from '#cluster/contracts/network.ts';
import type { NetworkLink } from '#cluster/schema/network.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { findDraft, removeDraft } from '#web-admin/ui/approval-draft.ts';
import { NetworkForm } from './network-form.tsx';

const REFRESH_MS = 2000;
const TIME_COLOURS = { selected: 'success', reachable: 'default', unreachable: 'error' } as const;

type TimeSource = NonNullable<NetworkStatus['timeSources']>[number];
type Opening = NetworkStatus['settings']['openings'][number];

function ChangeNotice(props: {
  readonly hostId: string;
  readonly change: NetworkChange;
  readonly reload: () => unknown;
}): ReactNode {
  const { hostId, change, reload } = props;
  const { changeId, phase, secondsLeft = 0, reason = 'failed', problem } = change;
  const { t, dateTime } = useTranslator();
  const { isBusy, send } = useAction({ reload });
  const settle = (verdict: 'keep' | 'undo'): void =>
    send(() =>
      callApi('POST /api/network/:hostId/verdict', { params: { hostId }, body: { changeId, verdict } }),
    );
  const values = {
    seconds: secondsLeft,
    time: dateTime(change.startedWallMs),
    reason: t(`network.reason.${reason}`),
  };
  return (
    <Alert
      showIcon
      type={phase === 'kept' ? 'success' : 'warning'}
      title={t(`network.phase.${phase}`, values)}
      description={reason === 'failed' ? problem : undefined}
      action={
        phase === 'waiting' && (
          <Flex gap={8}>
            <SmallButton type="primary" disabled={isBusy} onClick={() => settle('keep')}>
              {t('network.keep')}
            </SmallButton>
            <SmallButton disabled={isBusy} onClick={() => settle('undo')}>
              {t('network.undo')}
            </SmallButton>
          </Flex>
        )
      }
    />
  );
}

function Interfaces({ status }: { readonly status: NetworkStatus }): ReactNode {
  const { isAppliance, settings, ports, addresses, gateway } = status;
  const t = useTexts();
  const describe = (link: NetworkLink | undefined): string => {
    if (link === undefined) return NO_VALUE;
    const bond = link.ports.length > 1 ? [t(`network.bondMode.${link.bondMode ?? 'active-backup'}`)] : [];
    const vlan = link.vlan === undefined ? [] : [`VLAN ${String(link.vlan)}`];
    return [link.ports.join(' + '), ...bond, ...vlan, link.address].join(' · ');
  };
  const managed = [
    { label: t('network.service'), children: describe(settings.service) },
    { label: t('network.management'), children: describe(settings.management) },
    { label: t('network.dnsServers'), children: settings.dnsServers.join(', ') || NO_VALUE },
  ];
  const current = addresses.map((one) => `${one.address} (${one.interface})`);
  return (
    <Card size="small" title={t('network.interfaces')}>
      {!isAppliance && <p className="hint">{t('network.ownDebian')}</p>}
      <FactList
        className="gap-below"
        items={[
          ...(isAppliance ? managed : []),
          { label: t('network.addresses'), children: current.join(', ') || NO_VALUE },
          { label: t('network.gateway'), children: gateway ?? NO_VALUE },
        ]}
      />
      <DataTable<NetworkPortStatus>
        rowKey="name"
        rows={ports}
        columns={[
          column(t('network.port'), 'name'),
          column(t('network.macAddress'), 'macAddress'),
          column(t('network.link'), ({ hasLink }) => (
            <Tag color={hasLink ? 'success' : 'default'}>
              {t(hasLink ? 'network.linkUp' : 'network.linkDown')}
            </Tag>
          )),
        ]}
      />
    </Card>
  );
}

function Time({ status: { settings, timeSources } }: { readonly status: NetworkStatus }): ReactNode {
  const t = useTexts();
  const servers = settings.timeServers.join(', ') || t('network.timeServersDefault');
  return (
    <Card size="small" title={t('network.time')}>
      <FactList className="gap-below" items={[{ label: t('network.timeServers'), children: servers }]} />
      {timeSources === null || timeSources.length === 0 ? (
        <Alert
          type="warning"
          showIcon
          title={t(timeSources === null ? 'network.noChrony' : 'network.noTimeSources')}
        />
      ) : (
        <DataTable<TimeSource>
          rowKey="name"
          rows={timeSources}
          columns={[
            column(t('network.timeSource'), 'name'),
            column(t('network.timeState'), ({ state }) => (
              <Tag color={TIME_COLOURS[state]}>{t(`network.timeState.${state}`)}</Tag>
            )),
          ]}
        />
      )}
    </Card>
  );
}

function Openings({ openings }: { readonly openings: readonly Opening[] }): ReactNode {
  const t = useTexts();
  return (
    <Card size="small" title={t('network.openings')}>
      {openings.length === 0 ? (
        <p className="hint">{t('network.noOpenings')}</p>
      ) : (
        <DataTable<Opening>
          rowKey={(opening) => JSON.stringify(opening)}
          rows={openings}
          columns={[
            column(t('network.purpose'), 'name'),
            column(t('network.protocol'), ({ protocol }) => protocol.toUpperCase()),
            column(t('network.openedPort'), ({ port }) => String(port)),
            column(t('network.sources'), ({ sources }) => sources.join(', ')),
          ]}
        />
      )}
    </Card>
  );
}

function Machine({ hostId }: { readonly hostId: string }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/network/:hostId', { params: { hostId }, refetchInterval: REFRESH_MS });
  // The form keeps the status with which it was opened, so that a failed refresh does not discard the input.
  const [edited, setEdited] = useState<typeof query.data>();
  const reload = (): void => void query.refetch();
  const discard = (): void => {
    removeDraft(hostId);
    reload();
  };
  const close = (): void => {
    setEdited(undefined);
    reload();
  };
  return (
    <>
      {query.isError && <p className="hint">{t('network.unreachable')}</p>}
      <QueryResult query={query}>
        {(status) => (
          <Flex vertical gap={12}>
            {status.change !== null && (
              <ChangeNotice hostId={hostId} change={status.change} reload={reload} />
            )}
            {findDraft(hostId, status.settings) !== undefined && (
              <Alert
                type="info"
                showIcon
                title={t('network.draft')}
                action={<SmallButton onClick={discard}>{t('network.discardDraft')}</SmallButton>}
              />
            )}
            <div>
              <Button
                type="primary"
                disabled={!['kept', 'undone'].includes(status.change?.phase ?? 'kept')}
                onClick={() => setEdited(status)}
              >
                {t('network.edit')}
              </Button>
            </div>
            <Interfaces status={status} />
            <Time status={status} />
            <Openings openings={status.settings.openings} />
          </Flex>
        )}
      </QueryResult>
      {edited !== undefined && <NetworkForm hostId={hostId} status={edited} close={close} />}
    </>
  );
}

export default function NetworkPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/network');
  return (
    <Page title={t('nav.network')} help={t('network.help')}>
      <QueryResult query={query}>
        {({ hostIds }) => (
          <Tabs
            destroyOnHidden
            items={hostIds.map((hostId) => ({
              key: hostId,
              label: t('network.machine', { host: hostId.toUpperCase() }),
              children: <Machine hostId={hostId} />,
            }))}
          />
        )}
      </QueryResult>
    </Page>
  );
}
