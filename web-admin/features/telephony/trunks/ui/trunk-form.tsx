/** The form for adding or editing a trunk. */
import { Collapse, Form, Radio } from 'antd';
import { useState, type ReactNode } from 'react';
import { nextId } from '#cluster/base/next-id.ts';
import type { TrunkInput } from '#cluster/schema/devices.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import {
  Field,
  IntegerField,
  PasswordField,
  SelectField,
  SwitchField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { NetworkSelect } from '../../phones/ui/network-select.tsx';
import { useSaving, withoutEmpty, type Trunk } from '../../phones/ui/use-devices.ts';
import { LineFields, useCallNodes } from './line-fields.tsx';
import { DigitFields } from './digit-fields.tsx';
import { deriveCallerId, deriveSources } from '../model/complete-trunk.ts';
import { TRUNK_PRESETS } from '../model/presets.ts';
import { CallerIdFields } from './caller-id-fields.tsx';
import { TrunkCheck } from './trunk-check.tsx';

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

/** Many IMS networks keep one registration for an account, so a pair starts with a dedicated line. */
function Presets({ setHasLine }: { readonly setHasLine: (hasLine: boolean) => void }): ReactNode {
  const t = useTexts();
  const isPair = useCallNodes('site').length > 1;
  const form = Form.useFormInstance();
  return (
    <Field label={t('trunk.preset')}>
      <Radio.Group
        optionType="button"
        aria-label={t('trunk.preset')}
        defaultValue="sip"
        options={codeOptions(t, 'trunkPreset', ['sip', 'ims', 'e1', 'pbx'])}
        onChange={({ target }) => {
          form.setFieldsValue(TRUNK_PRESETS[target.value as keyof typeof TRUNK_PRESETS]);
          // A line that has been filled in stays.
          if (!form.isFieldTouched(['line', 'address'])) setHasLine(isPair && target.value === 'ims');
        }}
      />
    </Field>
  );
}

function CarrierFields({ hasPassword }: { readonly hasPassword: boolean }): ReactNode {
  const t = useTexts();
  const usesSrv = Form.useWatch<boolean | undefined>('usesSrv') === true;
  const [source] = deriveSources(Form.useWatch<string | undefined>('host'));
  return (
    <>
      <div className="form-row">
        <TextField name="host" label={t('trunk.host')} required autoComplete="off" />
        <IntegerField name="port" label={t('settings.port')} min={1} max={65_535} disabled={usesSrv} />
        <SelectField name="transport" label={t('trunk.transport')} options={upperCase('udp', 'tcp', 'tls')} />
      </div>
      <Field
        name="allowedSources"
        label={t('trunk.sources')}
        extra={t('trunk.sourcesHelp')}
        required={source === undefined}
      >
        <NetworkSelect placeholder={source && t('trunk.ifEmpty', { value: source })} />
      </Field>
      <div className="form-row">
        <TextField name="user" label={t('trunk.user')} extra={t('trunk.userHelp')} autoComplete="off" />
        <TextField name="domain" label={t('trunk.domain')} extra={t('trunk.domainHelp')} autoComplete="off" />
      </div>
      <div className="form-row">
        <TextField
          name="login"
          label={t('trunk.login')}
          placeholder={t('trunk.loginHelp')}
          autoComplete="off"
        />
        <PasswordField
          name="password"
          label={t('phone.password')}
          placeholder={hasPassword ? t('devices.kept') : ''}
        />
      </div>
    </>
  );
}

function CallerIdField(): ReactNode {
  const t = useTexts();
  const value = deriveCallerId(
    { user: Form.useWatch<string | undefined>('user') },
    useSite().directory.numberPlan,
  );
  return (
    <TextField
      name="callerId"
      label={t('trunk.callerId')}
      required={value === undefined}
      inputMode="tel"
      autoComplete="off"
      placeholder={value === undefined ? '010 6512 9000' : t('trunk.ifEmpty', { value })}
    />
  );
}

function PbxFields(): ReactNode {
  const t = useTexts();
  const form = Form.useFormInstance();
  const isPbx = Form.useWatch<boolean | undefined>('isPbx') === true;
  return (
    <>
      <SwitchField name="isPbx" label={t('trunk.isPbx')} extra={t('trunk.isPbxHelp')} />
      {isPbx && (
        <SwitchField
          name="isWardsOnly"
          label={t('trunk.isWardsOnly')}
          extra={t('trunk.isWardsOnlyHelp')}
          // A new trunk reserves emergency channels, which would keep its test calls.
          onChange={(isOn) => form.setFieldValue('isEmergencyTrunk', !isOn)}
        />
      )}
    </>
  );
}

function MoreFields({ id }: { readonly id: string | undefined }): ReactNode {
  const t = useTexts();
  const others = useSite().directory.trunks.filter((one) => one.id !== id);
  return (
    <>
      <SwitchField name="usesSrv" label={t('trunk.usesSrv')} />
      <Field name="mediaNetworks" label={t('trunk.mediaNetworks')} extra={t('trunk.mediaNetworksHelp')}>
        <NetworkSelect />
      </Field>
      <div className="form-row">
        <SelectField name="media" label={t('trunk.media')} options={upperCase('rtp', 'srtp')} />
        <SelectField
          name="numberFormat"
          label={t('trunk.numberFormat')}
          options={codeOptions(t, 'numberFormat', ['e164', 'national'])}
        />
      </div>
      <div className="form-row">
        <SelectField
          name="backupFor"
          label={t('trunk.backupOf')}
          allowClear
          options={others.map((one) => ({ value: one.id, label: one.name ?? one.id }))}
        />
        <IntegerField name="optionsEverySeconds" label={t('trunk.probeEvery')} min={0} max={3600} />
      </div>
      <div className="form-row">
        <SwitchField name="isEmergencyTrunk" label={t('trunk.reserve')} />
        <TextField
          name="emergencyExternalNumber"
          label={t('trunk.emergencyNumber')}
          inputMode="tel"
          autoComplete="off"
        />
      </div>
    </>
  );
}

function RemoveButton({
  trunk: { id, name = id },
  onClose,
}: {
  readonly trunk: Trunk;
  readonly onClose: () => void;
}): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const { isBusy, notice, send } = useSubmission();
  const remove = (): void => {
    send(() => saving(callApi('DELETE /api/trunks/:id', { params: { id } })), onClose);
  };
  return (
    <>
      <div className="footer-notice">{notice}</div>
      <ConfirmButton
        danger
        loading={isBusy}
        className="left-act"
        label={t('common.delete')}
        question={t('staff.removeSure', { name })}
        onConfirm={remove}
      />
    </>
  );
}

/** Sources that were derived are left empty, so that they follow a new address. */
function initialOf(trunk: Trunk): object {
  const isDerived = trunk.allowedSources.join() === trunk.host;
  return isDerived ? { ...trunk, allowedSources: [] } : trunk;
}

/** Edits `trunk`, or adds one if none is given. Once it is saved, the test of its line is offered. */
export function TrunkForm(props: {
  readonly trunk?: Trunk | undefined;
  readonly onClose: () => void;
}): ReactNode {
  const { trunk, onClose } = props;
  const t = useTexts();
  const saving = useSaving();
  const [hasLine, setHasLine] = useState(trunk?.line !== undefined);
  const { trunks, numberPlan } = useSite().directory;
  const [savedId, setSavedId] = useState<string>();
  if (savedId !== undefined) return <TrunkCheck trunkId={savedId} close={onClose} />;
  const send = async ({ isWardsOnly, ...values }: Omit<TrunkInput, 'id'>): Promise<void> => {
    const id = trunk?.id ?? nextId('trunk', trunks);
    const body = {
      allowedSources: deriveSources(values.host),
      ...(withoutEmpty({ ...values, ...(values.line && { line: withoutEmpty(values.line) }) }) as Omit<
        typeof values,
        'allowedSources'
      >),
      callerId: deriveCallerId(values, numberPlan) ?? '',
      ...(isWardsOnly === true && { isWardsOnly }),
    };
    await saving(
      trunk === undefined
        ? callApi('POST /api/trunks', { body: { id, ...body } })
        : callApi('POST /api/trunks/:id', { params: { id }, body: { ...body, revision: trunk.revision } }),
    );
    setSavedId(id);
  };
  const digits = { key: 'digits', label: t('digits.title'), forceRender: true, children: <DigitFields /> };
  const callerId = {
    key: 'callerId',
    label: t('trunk.callerIdPolicy'),
    forceRender: true,
    children: <CallerIdFields />,
  };
  const more = {
    key: 'more',
    label: t('trunk.more'),
    forceRender: true,
    children: <MoreFields id={trunk?.id} />,
  };
  return (
    <FormFrame<TrunkInput>
      title={trunk === undefined ? t('trunk.add') : `${t('trunk.name')} ${trunk.name ?? trunk.id}`}
      initial={trunk === undefined ? NEW_TRUNK : initialOf(trunk)}
      width={680}
      send={send}
      close={onClose}
      onSaved={() => undefined}
      extra={trunk === undefined ? null : <RemoveButton trunk={trunk} onClose={onClose} />}
    >
      {trunk === undefined ? (
        <Presets setHasLine={setHasLine} />
      ) : (
        <p className="hint">{t('trunk.undoHelp')}</p>
      )}
      <div className="form-row">
        <TextField
          name="name"
          label={t('trunk.displayName')}
          placeholder={t('trunk.nameExample')}
          maxLength={64}
          autoComplete="off"
        />
        <SelectField
          name="kind"
          label={t('trunk.kind')}
          options={codeOptions(t, 'trunkKind', ['static', 'registering'])}
        />
      </div>
      <CarrierFields hasPassword={trunk?.hasPassword === true} />
      <div className="form-row">
        <CallerIdField />
        <IntegerField name="callsMax" label={t('trunk.lines')} required min={1} max={10_000} />
        <SelectField
          name="drWay"
          label={t('trunk.drWay')}
          popupMatchSelectWidth={false}
          options={codeOptions(t, 'drWay', ['manual', 'overflow', 'registers'])}
        />
      </div>
      <LineFields isOn={hasLine} onChange={setHasLine} />
      <PbxFields />
      <Collapse ghost size="small" items={[callerId, digits, more]} />
    </FormFrame>
  );
}
