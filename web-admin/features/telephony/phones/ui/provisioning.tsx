/** The devices that are waiting for approval, and how phones find the provisioning server. */
import { App, Card, Tag } from 'antd';
import type { ReactNode } from 'react';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { DeviceRequest } from '../schemas.ts';
import { Copyable } from './credentials-dialog.tsx';
import { REFRESH_MS, type Phone } from './use-devices.ts';
import { useProvisioningOrigin } from './use-provisioning-origin.ts';

export function useDeviceRequests() {
  return useApi('GET /api/provisioning/requests', {
    queryKey: ['devices', 'requests'],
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
  const { t, dateTime } = useTranslator();
  const { message } = App.useApp();
  const { send } = useAction({ errorSeconds: 8 });
  const phoneOf = ({ mac }: DeviceRequest): Phone | undefined => phones.find((phone) => phone.mac === mac);
  const approve = (id: string, address: string): void => {
    send(
      () => callApi('POST /api/phones/:id/approve', { params: { id }, body: { address } }),
      () => {
        void message.success(t('provisioning.approved'), 6);
        void query.refetch();
      },
    );
  };
  const actionOf = (request: DeviceRequest): ReactNode => {
    const { mac, address, state } = request;
    const phone = phoneOf(request);
    if (state === 'approved') return <Tag color="blue">{t('provisioningState.approved')}</Tag>;
    if (addPhone === undefined) return null;
    if (phone === undefined) return <SmallButton onClick={() => addPhone(mac)}>{t('phone.add')}</SmallButton>;
    return (
      <ConfirmButton
        size="small"
        type="primary"
        label={t('provisioning.approve')}
        question={t('provisioning.approveSure', { address, extension: phone.extension })}
        onConfirm={() => approve(phone.id, address)}
      />
    );
  };
  return (
    <QueryResult query={query}>
      {(requests) => (
        <DataTable<DeviceRequest>
          rowKey={({ mac, address }) => `${mac} ${address}`}
          rows={requests.filter(({ state }) => state !== 'provisioned')}
          pagination={{ hideOnSinglePage: true }}
          emptyText={t('provisioning.none')}
          scroll={{ x: 'max-content' }}
          columns={[
            column(t('phone.mac'), 'mac', { className: 'config' }),
            column(t('provisioning.address'), 'address'),
            column(t('provisioning.userAgent'), 'userAgent'),
            column(t('staff.phone'), (one) => phoneOf(one)?.extension),
            column(t('provisioning.seen'), (one) => dateTime(one.seenWallMs)),
            column('', actionOf),
          ]}
        />
      )}
    </QueryResult>
  );
}

export function Provisioning(props: ProvisioningProps): ReactNode {
  const t = useTexts();
  const url = `${useProvisioningOrigin()}/provision`;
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
