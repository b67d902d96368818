/** The form for adding or editing a trunk. */
import { Button, Collapse, Form, Input, InputNumber, Popconfirm, Select, Switch } from 'antd';
import type { ReactNode } from 'react';
import type { TrunkInput } from '#firmware-config/schema/devices.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame, useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { NetworkSelect } from '../../phones/ui/network-select.tsx';
import { useSaving, withoutEmpty, type Trunk } from '../../phones/ui/use-devices.ts';

const NEW_TRUNK: Partial<TrunkInput> = {
  kind: 'static',
  port: 5060,
  transport: 'udp',
  media: 'rtp',
  callsMax: 30,
  optionsEverySeconds: 30,
  isEmergencyTrunk: true,
  numberFormat: 'e164',
  drWay: 'manual',
};

const upperCase = (...values: readonly string[]) =>
  values.map((value) => ({ value, label: value.toUpperCase() }));

function useOptions(): (family: string, ...values: readonly string[]) => { value: string; label: string }[] {
  const t = useTexts();
  return (family, ...values) => values.map((value) => ({ value, label: codeText(t, family, value) }));
}

function MoreFields({ id }: { readonly id: string | undefined }): ReactNode {
  const t = useTexts();
  const optionsOf = useOptions();
  const others = useSite().directory.trunks.filter((one) => one.id !== id);
  return (
    <>
      <Form.Item name="mediaNetworks" label={t('trunk.mediaNetworks')} extra={t('trunk.mediaNetworksHelp')}>
        <NetworkSelect />
      </Form.Item>
      <div className="form-row">
        <Form.Item name="media" label={t('trunk.media')}>
          <Select options={upperCase('rtp', 'srtp')} />
        </Form.Item>
        <Form.Item name="numberFormat" label={t('trunk.numberFormat')}>
          <Select options={optionsOf('numberFormat', 'e164', 'national')} />
        </Form.Item>
      </div>
      <div className="form-row">
        <Form.Item name="backupFor" label={t('trunk.backupOf')}>
          <Select allowClear options={others.map((one) => ({ value: one.id, label: one.id }))} />
        </Form.Item>
        <Form.Item name="optionsEverySeconds" label={t('trunk.probeEvery')}>
          <InputNumber min={0} max={3600} precision={0} />
        </Form.Item>
      </div>
      <div className="form-row">
        <Form.Item name="isEmergencyTrunk" label={t('trunk.reserve')} valuePropName="checked">
          <Switch />
        </Form.Item>
        <Form.Item name="emergencyExternalNumber" label={t('trunk.emergencyNumber')}>
          <Input inputMode="tel" autoComplete="off" />
        </Form.Item>
      </div>
    </>
  );
}

function RemoveButton({ id, onClose }: { readonly id: string; readonly onClose: () => void }): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const { isBusy, notice, send } = useSubmission();
  const remove = (): void => {
    send(() => saving(callApi('DELETE /api/trunks/:id', { params: { id } })), onClose);
  };
  return (
    <>
      <div className="footer-notice">{notice}</div>
      <Popconfirm title={t('staff.removeSure', { name: id })} onConfirm={remove}>
        <Button danger loading={isBusy} className="left-act">
          {t('staff.remove')}
        </Button>
      </Popconfirm>
    </>
  );
}

/** Edits `trunk`, or adds one if none is given. */
export function TrunkForm(props: {
  readonly trunk?: Trunk | undefined;
  readonly onClose: () => void;
}): ReactNode {
  const { trunk, onClose } = props;
  const t = useTexts();
  const optionsOf = useOptions();
  const saving = useSaving();
  const rules = [{ required: true, message: t('login.needed') }];
  const send = (values: TrunkInput): Promise<unknown> => {
    const { id, ...body } = withoutEmpty(values);
    return saving(
      trunk === undefined
        ? callApi('POST /api/trunks', { body: { id, ...body } })
        : callApi('POST /api/trunks/:id', { params: { id }, body: { ...body, revision: trunk.revision } }),
    );
  };
  const more = {
    key: 'more',
    label: t('trunk.more'),
    forceRender: true,
    children: <MoreFields id={trunk?.id} />,
  };
  return (
    <FormFrame<TrunkInput>
      title={trunk === undefined ? t('trunk.add') : `${t('trunk.name')} ${trunk.id}`}
      initial={(trunk ?? NEW_TRUNK) as Partial<TrunkInput>}
      send={send}
      close={onClose}
      extra={trunk === undefined ? null : <RemoveButton id={trunk.id} onClose={onClose} />}
    >
      <div className="form-row">
        <Form.Item name="id" label={t('trunk.id')} rules={rules}>
          <Input disabled={trunk !== undefined} maxLength={32} autoComplete="off" placeholder="carrier-1" />
        </Form.Item>
        <Form.Item name="kind" label={t('trunk.kind')}>
          <Select options={optionsOf('trunkKind', 'static', 'registering')} />
        </Form.Item>
      </div>
      <div className="form-row">
        <Form.Item name="host" label={t('trunk.carrier')} rules={rules}>
          <Input autoComplete="off" />
        </Form.Item>
        <Form.Item name="port" label={t('settings.port')}>
          <InputNumber min={1} max={65_535} precision={0} />
        </Form.Item>
        <Form.Item name="transport" label={t('trunk.transport')}>
          <Select options={upperCase('udp', 'tcp', 'tls')} />
        </Form.Item>
      </div>
      <Form.Item
        name="allowedSources"
        label={t('trunk.sources')}
        extra={t('trunk.sourcesHelp')}
        rules={rules}
      >
        <NetworkSelect />
      </Form.Item>
      <div className="form-row">
        <Form.Item name="user" label={t('phone.user')}>
          <Input autoComplete="off" />
        </Form.Item>
        <Form.Item name="password" label={t('phone.password')}>
          <Input.Password
            autoComplete="new-password"
            placeholder={trunk?.hasPassword === true ? t('devices.kept') : ''}
          />
        </Form.Item>
      </div>
      <div className="form-row">
        <Form.Item name="callerId" label={t('trunk.callerId')} rules={rules}>
          <Input inputMode="tel" autoComplete="off" placeholder="+861012345678" />
        </Form.Item>
        <Form.Item name="callsMax" label={t('trunk.lines')} rules={rules}>
          <InputNumber min={1} max={10_000} precision={0} />
        </Form.Item>
        <Form.Item name="drWay" label={t('trunk.drWay')}>
          <Select
            popupMatchSelectWidth={false}
            options={optionsOf('drWay', 'manual', 'overflow', 'registers')}
          />
        </Form.Item>
      </div>
      <Collapse ghost size="small" items={[more]} />
    </FormFrame>
  );
}
