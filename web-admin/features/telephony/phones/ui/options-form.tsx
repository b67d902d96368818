/** The form for the media networks, the external emergency route and the encryption policy. */
import { Button, Form } from 'antd';
import { useState, type ReactNode } from 'react';
import type { DeviceOptions } from '#cluster/schema/devices.ts';
import { callApi } from '#web-admin/ui/api.ts';
import {
  CheckboxField,
  Field,
  IntegerField,
  SelectField,
  SwitchField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import type { DevicesView } from '../schemas.ts';
import { NetworkSelect } from './network-select.tsx';
import { useSaving, withoutEmpty } from './use-devices.ts';

type ExternalNumber = DeviceOptions['emergencyExternal'];

function ExternalNumberFields({ devices }: { readonly devices: DevicesView }): ReactNode {
  const t = useTexts();
  const {
    isDeclined = false,
    number = '',
    trunkIds = [],
  } = Form.useWatch<ExternalNumber | undefined>('emergencyExternal') ?? {};
  // A number without a trunk would look as if it were in use, and never ring.
  const required = !isDeclined && (number !== '' || trunkIds.length > 0);
  return (
    <>
      <div className="form-row">
        <TextField
          name={['emergencyExternal', 'number']}
          label={t('deviceOptions.emergencyNumber')}
          extra={t('deviceOptions.emergencyHelp')}
          inputMode="tel"
          autoComplete="off"
          required={required}
          disabled={isDeclined}
        />
        <SelectField
          name={['emergencyExternal', 'trunkIds']}
          label={t('deviceOptions.emergencyTrunks')}
          mode="multiple"
          options={devices.trunks.map(({ id, name }) => ({ value: id, label: name ?? id }))}
          required={required}
          disabled={isDeclined}
        />
      </div>
      <IntegerField
        name={['emergencyExternal', 'callsMax']}
        label={t('deviceOptions.emergencyLines')}
        extra={t('deviceOptions.emergencyLinesHelp')}
        min={1}
        max={100}
        disabled={isDeclined}
      />
      <CheckboxField
        name={['emergencyExternal', 'isPublicService']}
        label={t('deviceOptions.emergencyPublic')}
      />
      <CheckboxField
        name={['emergencyExternal', 'isDeclined']}
        label={t('deviceOptions.emergencyDeclined')}
      />
    </>
  );
}

/** The config always has a number, but without a trunk it is not in use, and the form shows none. */
function toSaved(
  { callsMax, isDeclined, isPublicService, number, trunkIds }: ExternalNumber,
  unused: string,
): ExternalNumber {
  if (isDeclined === true) return { trunkIds: [], number: unused, isDeclined };
  if (trunkIds.length === 0) return { trunkIds, number: unused };
  return {
    trunkIds,
    number,
    ...(isPublicService === true && { isPublicService }),
    ...(typeof callsMax === 'number' && { callsMax }),
  };
}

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
  const external = options.emergencyExternal;
  const shown = external.trunkIds.length === 0 ? { ...external, number: '' } : external;
  const save = (values: DeviceOptions) => {
    const emergencyExternal = toSaved(values.emergencyExternal, external.number);
    const body = { ...withoutEmpty(values), emergencyExternal, revision };
    return saving(callApi('POST /api/devices/options', { body }));
  };
  return (
    <FormFrame<DeviceOptions>
      title={t('deviceOptions.title')}
      initial={{ ...options, emergencyExternal: shown } as DeviceOptions}
      send={save}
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
      <ExternalNumberFields devices={devices} />
      <div className="form-row">
        {(['phones', 'trunks'] as const).map((kind) => (
          <SwitchField key={kind} name={['requireEncryption', kind]} label={t(`requireEncryption.${kind}`)} />
        ))}
      </div>
      <p className="hint">{t('deviceOptions.policyHelp')}</p>
      <SwitchField
        name="phonesWaitForDigits"
        label={t('deviceOptions.wait')}
        extra={t('deviceOptions.waitHelp')}
      />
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

/** Asks for the settings that a new site has not made yet. */
export function OpenQuestions({ devices }: { readonly devices: DevicesView }): ReactNode {
  const t = useTexts();
  const { phoneNetworks, emergencyExternal } = devices.options;
  const isUndecided = emergencyExternal.trunkIds.length === 0 && emergencyExternal.isDeclined !== true;
  const action = <OptionsButton devices={devices} />;
  return (
    <>
      {phoneNetworks === undefined && (
        <Notice type="info" title={t('deviceOptions.askNetworks')} action={action} />
      )}
      {isUndecided && <Notice type="warning" title={t('deviceOptions.askExternal')} action={action} />}
    </>
  );
}
