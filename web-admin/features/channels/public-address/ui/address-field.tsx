/** Shows the public address in a feature's form, which submits it but does not edit it. */
import { Checkbox, Flex, Form } from 'antd';
import { useEffect, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { Field } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';

interface Props {
  readonly name: string | readonly string[];
  /** The feature sends links as soon as it has an address, so it takes the site's only when a person ticks a box. */
  readonly isOptional?: boolean;
}

function Address(
  props: Props & { readonly value?: string; readonly onChange?: (value: string) => void },
): ReactNode {
  const { name, isOptional = false, value = '', onChange } = props;
  const t = useTexts();
  const form = Form.useFormInstance();
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  const { data } = useApi('GET /api/public-address');
  const address = value || (data?.publicUrl ?? '');
  useEffect(() => {
    if (!isOptional && value !== address) form.setFieldValue(name, address);
  });
  return (
    <Flex wrap gap="small">
      {isOptional && address !== '' && (
        <Checkbox checked={value !== ''} onChange={({ target }) => onChange?.(target.checked ? address : '')}>
          {t('publicAddress.sendLinks')}
        </Checkbox>
      )}
      <span className="wrap-anywhere">{address || t('publicAddress.missing')}</span>
      {mayEdit && <a href="#/public-address">{t('publicAddress.edit')}</a>}
    </Flex>
  );
}

export function PublicAddressField({ span, ...props }: Props & { readonly span?: number }): ReactNode {
  const t = useTexts();
  return (
    <Field span={span} name={props.name} label={t('nav.publicAddress')}>
      <Address {...props} />
    </Field>
  );
}
