/** The devices that are waiting for approval, and how phones find the provisioning server. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Card, Popconfirm, Table, Tag } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { DeviceRequest } from '../api.ts';
import { Copyable } from './credentials-dialog.tsx';
import { REFRESH_MS, useShowError, type Phone } from './use-devices.ts';

export function useDeviceRequests() {
  return useQuery({
    queryKey: ['devices', 'requests'],
    queryFn: () => callApi('GET /api/provisioning/requests'),
    refetchInterval: REFRESH_MS,
  });
}

interface ProvisioningProps {
  readonly phones: readonly Phone[];
  readonly query: ReturnType<typeof useDeviceRequests>;
  /** Undefined if the user may not make changes. */
  readonly addPhone: ((mac: string) => void) | undefined;
}

function Waiting({ phones, query, addPhone }: ProvisioningProps): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { message } = App.useApp();
  const showError = useShowError();
  const phoneOf = ({ mac }: DeviceRequest): Phone | undefined => phones.find((phone) => phone.mac === mac);
  const approve = (id: string, address: string): void => {
    callApi('POST /api/phones/:id/approve', { params: { id }, body: { address } }).then(() => {
      void message.success(t('provisioning.approved'), 6);
      void query.refetch();
    }, showError);
  };
  const actionOf = (request: DeviceRequest): ReactNode => {
    const { mac, address, state } = request;
    const phone = phoneOf(request);
    if (state === 'approved') return <Tag color="blue">{t('provisioningState.approved')}</Tag>;
    if (addPhone === undefined) return null;
    if (phone === undefined)
      return (
        <Button
          size="small"
          onClick={() => {
            addPhone(mac);
          }}
        >
          {t('phone.add')}
        </Button>
      );
    return (
      <Popconfirm
        title={t('provisioning.approveSure', { address, extension: phone.extension })}
        onConfirm={() => {
          approve(phone.id, address);
        }}
      >
        <Button size="small" type="primary">
          {t('provisioning.approve')}
        </Button>
      </Popconfirm>
    );
  };
  return (
    <QueryResult query={query}>
      {(requests) => (
        <Table<DeviceRequest>
          size="small"
          rowKey={({ mac, address }) => `${mac} ${address}`}
          dataSource={requests.filter(({ state }) => state !== 'provisioned')}
          pagination={{ hideOnSinglePage: true }}
          locale={{ emptyText: t('provisioning.none') }}
          scroll={{ x: 'max-content' }}
          columns={[
            { title: t('phone.mac'), dataIndex: 'mac', className: 'config' },
            { title: t('provisioning.address'), dataIndex: 'address' },
            { title: t('provisioning.userAgent'), dataIndex: 'userAgent' },
            { title: t('staff.phone'), key: 'phone', render: (_, one) => phoneOf(one)?.extension },
            {
              title: t('provisioning.seen'),
              key: 'seen',
              render: (_, one) => timeText(one.seenWallMs, settings.zone, true),
            },
            { title: '', key: 'action', render: (_, one) => actionOf(one) },
          ]}
        />
      )}
    </QueryResult>
  );
}

export function Provisioning(props: ProvisioningProps): ReactNode {
  const t = useTexts();
  const url = `${location.origin}/provision`;
  const servers = {
    dnsmasq: `dhcp-option=66,"${url}"`,
    'ISC DHCP': `option tftp-server-name "${url}";`,
    Kea: `"option-data": [{ "name": "tftp-server-name", "data": "${url}" }]`,
    'Windows Server': `Set-DhcpServerv4OptionValue -ScopeId SCOPE -OptionId 66 -Value "${url}"`,
    'Huawei, H3C': `option 66 ascii ${url}`,
  };
  return (
    <>
      <h2>{t('provisioning.waiting')}</h2>
      <Waiting {...props} />
      <Card size="small" className="gap-above" title={t('provisioning.howTo')}>
        <ol>
          <li>
            {t('provisioning.step1')} <Copyable text={url} />
            <dl className="details">
              {Object.entries(servers).map(([name, line]) => (
                <div key={name}>
                  <dt>{name}</dt>
                  <dd className="config wrap-anywhere">{line}</dd>
                </div>
              ))}
            </dl>
          </li>
          <li>{t('provisioning.step2')}</li>
          <li>{t('provisioning.step3')}</li>
          <li>{t('provisioning.step4')}</li>
        </ol>
        <p className="hint">{t('provisioning.untested')}</p>
      </Card>
    </>
  );
}
