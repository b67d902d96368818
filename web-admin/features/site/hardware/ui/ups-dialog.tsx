import { Form } from 'antd';
import type { ReactNode } from 'react';
import { NUT_PORT, UPS_FIELDS, UPS_KINDS, UPS_SECRETS, type UpsSettings } from '#cluster/schema/ups.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { IntegerField, PasswordField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';

/** The secrets are never sent to the browser, so every change asks for them again. */
export function UpsDialog(props: {
  readonly node: string;
  readonly hasPartner: boolean;
  readonly settings: UpsSettings;
  readonly revision: string;
  readonly close: () => void;
}): ReactNode {
  const { node, hasPartner, settings, close } = props;
  const t = useTexts();
  const [form] = Form.useForm<UpsSettings>();
  const kind = (Form.useWatch('kind', form) as UpsSettings['kind'] | undefined) ?? settings.kind;
  const kinds = UPS_KINDS.filter((one) => hasPartner || one !== 'partner');
  // The form returns only the fields that it shows.
  const send = (values: UpsSettings, revision: string): Promise<unknown> =>
    callApi('PUT /api/hardware/:node/ups', {
      params: { node },
      body: Object.assign({ delayMinutes: settings.delayMinutes }, values),
      revision,
    });
  return (
    <FormFrame<UpsSettings>
      title={t('hardware.upsOf', { node: node.toUpperCase() })}
      form={form}
      initial={{ port: NUT_PORT, ...settings }}
      revision={props.revision}
      send={send}
      close={close}
    >
      <SelectField
        name="kind"
        label={t('hardware.connection')}
        options={codeOptions(t, 'hardware.kind', kinds)}
      />
      {UPS_FIELDS[kind].map((name) => {
        const Control = UPS_SECRETS.includes(name) ? PasswordField : TextField;
        return <Control key={name} name={name} label={t(`hardware.field.${name}`)} required />;
      })}
      {kind === 'nut' && <IntegerField name="port" label={t('hardware.port')} required />}
      {hasPartner && kind !== 'none' && (
        <IntegerField
          name="delayMinutes"
          label={t('hardware.delay')}
          extra={t('hardware.delayHelp')}
          required
        />
      )}
      {(kind === 'nut' || kind === 'snmp1') && <Notice type="info" title={t('hardware.unauthenticated')} />}
    </FormFrame>
  );
}
