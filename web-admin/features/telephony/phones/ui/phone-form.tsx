/** The form for adding or editing a phone. */
import { Form } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Directory } from '#appliance/business/base/directory.ts';
import type { PhoneInput } from '#cluster/schema/devices.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { PasswordField, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { DepartmentsField, SkillsField } from './duty-fields.tsx';
import type { Credentials } from '../schemas.ts';
import { guessVendor, VENDORS } from '../model/vendors.ts';
import { CredentialsDialog } from './credentials-dialog.tsx';
import { useSaving, withoutEmpty, type Phone } from './use-devices.ts';

interface PhoneFormProps {
  /** Absent for a new phone. */
  readonly phone?: Phone | undefined;
  /** The MAC address of a device that is waiting for a new phone. */
  readonly mac?: string | undefined;
  readonly onClose: () => void;
}

function DeviceFields({ isNew }: { readonly isNew: boolean }): ReactNode {
  const t = useTexts();
  const form = Form.useFormInstance<PhoneInput>();
  const pair = useLivePart(({ snapshot }) =>
    (snapshot?.nodes ?? [])
      .flatMap(({ nodeId, role, location }) => (role === 'full' && location === 'site' ? nodeId : []))
      .join(' '),
  );
  return (
    <>
      <div className="form-row">
        <TextField
          name="mac"
          label={t('phone.mac')}
          extra={t(isNew ? 'phone.macHelp' : 'phone.macChangeHelp')}
          autoComplete="off"
          onChange={({ target }) => {
            const vendor = guessVendor(target.value);
            if (vendor !== undefined) form.setFieldsValue({ vendor });
          }}
        />
        <SelectField
          name="vendor"
          label={t('phone.vendor')}
          extra={t('phone.vendorHelp')}
          allowClear
          options={Object.entries(VENDORS).map(([value, { name }]) => ({ value, label: name }))}
        />
      </div>
      <div className="form-row">
        <TextField
          name="user"
          label={t('phone.user')}
          autoComplete="off"
          placeholder={isNew ? t('phone.userHelp') : undefined}
        />
        <PasswordField
          name="password"
          label={t('phone.password')}
          placeholder={t(isNew ? 'phone.generated' : 'devices.kept')}
        />
      </div>
      <div className="form-row">
        <SelectField
          name="media"
          label={t('phone.encryption')}
          options={codeOptions(t, 'phoneMedia', ['srtp', 'rtp'])}
        />
        <SelectField
          name="dispatchNode"
          label={t('phone.dispatchNode')}
          allowClear
          placeholder={t('phone.automatic')}
          options={pair.split(' ').map((value) => ({ value, label: value.toUpperCase() }))}
        />
      </div>
    </>
  );
}

function RemoveButton({
  phone,
  onClose,
}: {
  readonly phone: Phone;
  readonly onClose: () => void;
}): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const { isBusy, notice, send } = useSubmission();
  const remove = (): void => {
    send(() => saving(callApi('DELETE /api/phones/:id', { params: { id: phone.id } })), onClose);
  };
  return (
    <>
      <div className="footer-notice">{notice}</div>
      <ConfirmButton
        danger
        loading={isBusy}
        className="left-act"
        label={t('common.delete')}
        question={t('staff.removeSure', { name: phone.extension })}
        onConfirm={remove}
      />
    </>
  );
}

function dutiesOf({ departments, skills, takesEmergencies }: Directory['seats'][number]) {
  return { departments, skills, takesEmergencies };
}

export function PhoneForm({ phone, mac, onClose }: PhoneFormProps): ReactNode {
  const t = useTexts();
  const { directory, refresh } = useSite();
  const nodeCount = useLivePart(
    ({ snapshot }) => snapshot?.nodes.filter(({ location }) => location === 'site').length ?? 1,
  );
  const saving = useSaving();
  const [added, setAdded] = useState<Credentials>();
  const [revision = ''] = useState(phone?.revision);
  // The duties belong to the staff config, which has its own revision.
  const latest = directory.seats.find(({ id }) => id === phone?.id);
  const [opened, setOpened] = useState(latest);
  const seat = opened ?? latest;
  if (added !== undefined) return <CredentialsDialog credentials={added} onClose={onClose} />;
  const isNew = phone === undefined;
  // Every emergency department needs a phone on each node, so a site's first phones must serve them all.
  const isFirst =
    directory.seats.length < nodeCount && directory.seats.every((seat) => seat.takesEmergencies);
  const initial = {
    media: 'srtp',
    allowExternalCalls: true,
    takesEmergencies: isFirst,
    departments: directory.departments.flatMap(({ id, isEmergency }) => (isFirst && isEmergency ? id : [])),
    mac,
    vendor: guessVendor(mac ?? ''),
  };
  const send = async (values: PhoneInput): Promise<void> => {
    if (isNew) setAdded(await saving(callApi('POST /api/phones', { body: withoutEmpty(values) })));
    else {
      const { id } = phone;
      const { departments = [], skills = [], takesEmergencies = false, ...device } = values;
      const duties = { departments, skills, takesEmergencies };
      if (seat && JSON.stringify(duties) !== JSON.stringify(dutiesOf(seat))) {
        const input = { params: { seatId: id }, body: { ...duties, revision: seat.revision } };
        await callApi('POST /api/staff/seats/:seatId', input).finally(refresh);
        // If the device's settings are refused, the next attempt continues from the saved duties.
        setOpened(undefined);
      }
      const body = withoutEmpty(device);
      await saving(callApi('POST /api/phones/:id', { params: { id }, body: { ...body, revision } }));
      onClose();
    }
  };
  return (
    <FormFrame<PhoneInput>
      title={isNew ? t('phone.add') : `${t('staff.phone')} ${phone.extension}`}
      initial={(isNew ? initial : { ...phone, ...(seat && dutiesOf(seat)) }) as Partial<PhoneInput>}
      send={send}
      close={onClose}
      onSaved={() => undefined}
      extra={isNew ? null : <RemoveButton phone={phone} onClose={onClose} />}
    >
      <div className="form-row">
        <TextField
          name="extension"
          label={t('staff.phone')}
          required
          maxLength={7}
          inputMode="numeric"
          autoComplete="off"
        />
        <TextField name="label" label={t('phone.label')} maxLength={64} autoComplete="off" />
      </div>
      <DeviceFields isNew={isNew} />
      <div className="form-row">
        <TextField
          name="directNumber"
          label={t('phone.directNumber')}
          extra={t('phone.directNumberHelp')}
          inputMode="tel"
          autoComplete="off"
          placeholder="+861012345678"
        />
        <SelectField
          name="gatewayTrunkId"
          label={t('phone.gateway')}
          extra={t('phone.gatewayHelp')}
          allowClear
          options={directory.trunks.map(({ id, name }) => ({ value: id, label: name ?? id }))}
        />
      </div>
      <div className="form-row">
        <DepartmentsField />
        <SkillsField />
      </div>
      <div className="form-row">
        <SwitchField name="allowExternalCalls" label={t('phone.allowExternalCalls')} />
        <SwitchField name="takesEmergencies" label={t('staff.takesEmergencies')} />
      </div>
    </FormFrame>
  );
}
