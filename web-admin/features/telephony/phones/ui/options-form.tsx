/** The form for the media networks, the external emergency route and the encryption policy. */
import { Button } from 'antd';
import { useState, type ReactNode } from 'react';
import type { DeviceOptions } from '#firmware-config/schema/devices.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { Field, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { DevicesView } from '../api.ts';
import { NetworkSelect } from './network-select.tsx';
import { useSaving, withoutEmpty } from './use-devices.ts';

function OptionsForm({
  devices,
  onClose,
}: {
  readonly devices: DevicesView;
  readonly onClose: () => void;
}): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const { revision, ...options } = devices.options;
  return (
    <FormFrame<DeviceOptions>
      title={t('deviceOptions.title')}
      initial={options as DeviceOptions}
      send={(values) =>
        saving(callApi('POST /api/devices/options', { body: { ...withoutEmpty(values), revision } }))
      }
      close={onClose}
    >
      <Field
        name="phoneNetworks"
        label={t('deviceOptions.phoneNetworks')}
        extra={t('deviceOptions.phoneNetworksHelp')}
      >
        <NetworkSelect />
      </Field>
      <Field
        name="unpinnedNetworks"
        label={t('deviceOptions.unpinned')}
        extra={t('deviceOptions.unpinnedHelp')}
      >
        <NetworkSelect />
      </Field>
      <div className="form-row">
        <TextField
          name={['emergencyExternal', 'number']}
          label={t('deviceOptions.emergencyNumber')}
          extra={t('deviceOptions.emergencyHelp')}
          inputMode="tel"
          autoComplete="off"
        />
        <SelectField
          name={['emergencyExternal', 'trunkIds']}
          label={t('deviceOptions.emergencyTrunks')}
          mode="multiple"
          options={devices.trunks.map(({ id }) => ({ value: id, label: id }))}
        />
      </div>
      <div className="form-row">
        {(['phones', 'trunks'] as const).map((kind) => (
          <SwitchField key={kind} name={['requireEncryption', kind]} label={t(`requireEncryption.${kind}`)} />
        ))}
      </div>
      <p className="hint">{t('deviceOptions.policyHelp')}</p>
      <TextField
        name="phoneCaUrl"
        label={t('deviceOptions.caUrl')}
        extra={t('deviceOptions.caUrlHelp')}
        autoComplete="off"
      />
    </FormFrame>
  );
}

export function OptionsButton({ devices }: { readonly devices: DevicesView }): ReactNode {
  const t = useTexts();
  // Captured when the dialog opens, so that the revision detects a concurrent change.
  const [edited, setEdited] = useState<DevicesView>();
  return (
    <>
      <Button
        onClick={() => {
          setEdited(devices);
        }}
      >
        {t('deviceOptions.title')}
      </Button>
      {edited === undefined ? null : (
        <OptionsForm
          devices={edited}
          onClose={() => {
            setEdited(undefined);
          }}
        />
      )}
    </>
  );
}
