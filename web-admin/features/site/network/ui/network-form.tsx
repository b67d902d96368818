/** The dialog that changes a machine's network settings. */
import { Alert, Button, Col, Divider, Form, Row } from 'antd';
import type { ReactNode } from 'react';
import type { NetworkStatus } from '#cluster/contracts/network.ts';
import type { NetworkLink, NetworkSettings } from '#cluster/schema/network.ts';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { CheckboxField, IntegerField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { findDraft, removeDraft, saveDraft } from '#web-admin/ui/approval-draft.ts';
import { ListField } from './list-field.tsx';

type Values = Partial<NetworkSettings> & { readonly hasService?: boolean; readonly hasManagement?: boolean };

const PROTOCOLS = [
  { value: 'tcp', label: 'TCP' },
  { value: 'udp', label: 'UDP' },
];
const BOND_MODES = ['active-backup', '802.3ad'] as const;

function LinkFields({
  part,
  status,
}: {
  readonly part: 'service' | 'management';
  readonly status: NetworkStatus;
}): ReactNode {
  const t = useTexts();
  const ports = Form.useWatch<NetworkLink['ports'] | undefined>([part, 'ports']) ?? [];
  const portOptions = status.ports.map(({ name, hasLink }) => ({
    value: name,
    label: hasLink ? name : `${name} (${t('network.linkDown')})`,
  }));
  return (
    <Row gutter={12}>
      <SelectField
        name={[part, 'ports']}
        label={t('network.ports')}
        extra={t('network.portsHelp')}
        mode="multiple"
        options={portOptions}
        required
        span={12}
      />
      <IntegerField name={[part, 'vlan']} label={t('network.vlan')} min={1} max={4094} span={6} />
      {ports.length > 1 && (
        <SelectField
          name={[part, 'bondMode']}
          label={t('network.bondMode')}
          placeholder={t('network.bondMode.active-backup')}
          options={BOND_MODES.map((value) => ({ value, label: t(`network.bondMode.${value}`) }))}
          span={6}
        />
      )}
      <TextField
        name={[part, 'address']}
        label={t('network.address')}
        placeholder="10.20.0.11/24"
        required
        span={12}
      />
      <TextField
        name={[part, 'gateway']}
        label={t('network.gateway')}
        required={part === 'service'}
        span={12}
      />
      {part === 'management' && <ListField name={[part, 'routes']} label={t('network.routes')} span={24} />}
    </Row>
  );
}

function InterfaceFields({ status }: { readonly status: NetworkStatus }): ReactNode {
  const t = useTexts();
  const isServiceChosen = Form.useWatch<boolean | undefined>('hasService') === true;
  const hasManagement = Form.useWatch<boolean | undefined>('hasManagement') === true;
  const isManaged = status.settings.service !== undefined;
  return (
    <>
      <Alert type="info" showIcon title={t('network.interruption')} />
      <Divider>{t('network.service')}</Divider>
      {!isManaged && <CheckboxField name="hasService" label={t('network.hasService')} />}
      {(isManaged || isServiceChosen) && (
        <>
          <LinkFields part="service" status={status} />
          <Divider>{t('network.management')}</Divider>
          <CheckboxField name="hasManagement" label={t('network.hasManagement')} />
          {hasManagement && <LinkFields part="management" status={status} />}
        </>
      )}
      <Divider />
      <ListField name="dnsServers" label={t('network.dnsServers')} />
    </>
  );
}

function OpeningFields(): ReactNode {
  const t = useTexts();
  return (
    <Form.List name="openings">
      {(rows, { add, remove }) => (
        <>
          {rows.map(({ key, name }) => (
            <Row key={key} gutter={12}>
              <TextField
                name={[name, 'name']}
                label={t('network.purpose')}
                maxLength={32}
                required
                span={6}
              />
              <SelectField
                name={[name, 'protocol']}
                label={t('network.protocol')}
                options={PROTOCOLS}
                span={3}
              />
              <IntegerField name={[name, 'port']} label={t('network.openedPort')} required span={4} />
              <ListField name={[name, 'sources']} label={t('network.sources')} required span={8} />
              <Col span={3}>
                <Form.Item label=" ">
                  <Button onClick={() => remove(name)}>{t('network.removeOpening')}</Button>
                </Form.Item>
              </Col>
            </Row>
          ))}
          <Button className="gap-below" onClick={() => add({ protocol: 'tcp' })}>
            {t('network.addOpening')}
          </Button>
        </>
      )}
    </Form.List>
  );
}

function toValues(settings: NetworkSettings, { addresses, gateway }: NetworkStatus): Values {
  const [current] = addresses;
  const suggested = current && {
    ports: [current.interface],
    address: current.address,
    gateway: gateway ?? '',
  };
  return {
    ...(suggested && { service: suggested }),
    ...settings,
    hasService: settings.service !== undefined,
    hasManagement: settings.management !== undefined,
  };
}

/** The values hold only the fields that are shown. */
function toSettings(values: Values): NetworkSettings {
  const { service, management, dnsServers = [], timeServers = [], openings = [] } = withoutBlanks(values);
  return {
    ...(service && { service }),
    ...(management && { management }),
    dnsServers,
    timeServers,
    openings,
  };
}

export function NetworkForm(props: {
  readonly hostId: string;
  readonly status: NetworkStatus & { readonly revision: string };
  readonly close: () => void;
}): ReactNode {
  const { hostId, status, close } = props;
  const t = useTexts();
  const send = async (values: Values): Promise<void> => {
    const body = toSettings(values);
    await callApi('PUT /api/network/:hostId', { params: { hostId }, body, revision: status.revision }).catch(
      (error: unknown) => {
        if (toApiError(error).body.code === 'PANEL_APPROVAL_REQUIRED')
          saveDraft(hostId, status.settings, body);
        throw error;
      },
    );
    removeDraft(hostId);
  };
  return (
    <FormFrame<Values>
      title={t('network.editTitle', { host: hostId.toUpperCase() })}
      width={820}
      initial={toValues(findDraft(hostId, status.settings) ?? status.settings, status)}
      saveText={t('network.apply')}
      send={send}
      close={close}
    >
      {status.isAppliance && <InterfaceFields status={status} />}
      <ListField name="timeServers" label={t('network.timeServers')} extra={t('network.timeServersHelp')} />
      <Divider>{t('network.openings')}</Divider>
      <OpeningFields />
    </FormFrame>
  );
}
