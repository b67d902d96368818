/** The dialog that removes a dead or retired machine from the site. */
import { Form } from 'antd';
import type { ReactNode } from 'react';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { CheckboxField, SelectField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { MembershipView } from '../schemas.ts';
import { OnlyCopiesField } from './only-copies-field.tsx';

type Values = Body<'POST /api/membership/removals'>;

export function RemoveForm(props: {
  readonly hosts: MembershipView['hosts'];
  readonly onStarted: () => void;
  readonly close: () => void;
}): ReactNode {
  const { hosts, onStarted, close } = props;
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const hostId = Form.useWatch('hostId', form) as string | undefined;
  const nodes = hosts.filter(({ role }) => role === 'full');
  const location = nodes.find(({ id }) => id === hostId)?.location;
  const partner = nodes.find((node) => node.id !== hostId && node.location === location);
  return (
    <FormFrame<Values>
      form={form}
      title={t('membership.remove')}
      initial={{ mayInterrupt: false }}
      send={(body) => callApi('POST /api/membership/removals', { body }).then(onStarted)}
      close={close}
      saveText={t('membership.removeForGood')}
    >
      <p>{t('membership.removeHint')}</p>
      <SelectField
        name="hostId"
        label={t('membership.removed')}
        required
        options={hosts.map(({ id, address }) => ({ value: id, label: `${id.toUpperCase()} (${address})` }))}
      />
      {hostId === undefined ? null : <OnlyCopiesField key={hostId} hostId={hostId} change="removal" />}
      <p>{t('membership.removeEffects')}</p>
      {partner === undefined ? null : (
        <CheckboxField
          name="keepsServiceAddress"
          label={t('membership.keepsServiceAddress', { node: partner.id.toUpperCase() })}
          preserve={false}
        />
      )}
      <CheckboxField name="mayInterrupt" label={t('membership.restartsLoneNode')} />
    </FormFrame>
  );
}
