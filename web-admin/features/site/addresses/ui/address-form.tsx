/** The dialog that takes a location's new addresses, shows their consequences, and then starts the change. */
import { Button, Row } from 'antd';
import { useState, type ReactNode } from 'react';
import type { LocationAddresses } from '#cluster/contracts/addresses.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { CheckboxField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { findDraft, saveDraft } from '#web-admin/ui/approval-draft.ts';
import type { CheckedPlan } from '../schemas.ts';
import { PlanSummary } from './plan-summary.tsx';

type Request = Body<'POST /api/addresses/check'>;

function toRequest(present: LocationAddresses, { subnet, gateway, hosts }: LocationAddresses): Request {
  return {
    location: present.location as Request['location'],
    subnet,
    gateway,
    hosts: present.hosts.map((host, index) => ({ ...host, ...hosts[index] })),
  };
}

export function AddressForm(props: {
  readonly present: LocationAddresses;
  readonly close: () => void;
}): ReactNode {
  const { present, close } = props;
  const t = useTexts();
  const [plan, setPlan] = useState<CheckedPlan>();
  const title = t('addresses.changeAt', { location: codeText(t, 'location', present.location) });
  const draftName = `addresses.${present.location}`;
  const review = async (values: LocationAddresses): Promise<void> => {
    const checked = await callApi('POST /api/addresses/check', { body: toRequest(present, values) });
    saveDraft(draftName, present, checked.after);
    setPlan(checked);
  };
  if (plan !== undefined)
    return (
      <FormFrame<{ readonly mayInterrupt: boolean }>
        key="review"
        title={title}
        width={760}
        initial={{ mayInterrupt: false }}
        send={({ mayInterrupt }) =>
          callApi('POST /api/addresses/changes', {
            body: { ...toRequest(present, plan.after), mayInterrupt },
          })
        }
        close={close}
        saveText={t('addresses.change')}
        extra={<Button onClick={() => setPlan(undefined)}>{t('addresses.back')}</Button>}
      >
        <PlanSummary plan={plan} />
        <p>{t('addresses.restarts')}</p>
        <CheckboxField name="mayInterrupt" label={t('membership.mayInterrupt')} />
      </FormFrame>
    );
  return (
    <FormFrame<LocationAddresses>
      key="input"
      title={title}
      width={760}
      initial={findDraft(draftName, present) ?? present}
      send={review}
      onSaved={() => undefined}
      close={close}
      saveText={t('addresses.review')}
    >
      <p>{t('addresses.formHint')}</p>
      <Row gutter={12}>
        <TextField name="subnet" label={t('addresses.field.subnet')} required span={12} />
        <TextField name="gateway" label={t('addresses.field.gateway')} required span={12} />
      </Row>
      {present.hosts.map(({ hostId, serviceAddress }, index) => (
        <Row key={hostId} gutter={12}>
          <TextField
            name={['hosts', index, 'address']}
            label={t('addresses.addressOf', { host: hostId.toUpperCase() })}
            required
            span={12}
          />
          {serviceAddress !== undefined && (
            <TextField
              name={['hosts', index, 'serviceAddress']}
              label={t('addresses.serviceAddressOf', { host: hostId.toUpperCase() })}
              required
              span={12}
            />
          )}
        </Row>
      ))}
    </FormFrame>
  );
}
