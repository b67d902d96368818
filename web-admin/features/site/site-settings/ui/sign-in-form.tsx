/** The dialog for an LDAP directory or an OpenID Connect provider. */
import { Row } from 'antd';
import type { ReactNode } from 'react';
import { GROUP_ROLES } from '#cluster/schema/roles.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { PasswordField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { ListField } from '../../network/ui/list-field.tsx';
import { PROVIDER_NAMES, type Provider } from '../model/names.ts';
import { PemField } from './pem-field.tsx';

type Values = Body<'PUT /api/sign-in/ldap'> | Body<'PUT /api/sign-in/oidc'>;

const TEST_TIMEOUT_MS = 30_000;
const NEW_GROUP = { group: '', roles: [], departments: [] };
/** Those of LDAP suit Active Directory. */
const DEFAULTS = {
  ldap: { nameAttribute: 'sAMAccountName', displayNameAttribute: 'cn', memberAttribute: 'member' },
  oidc: { scope: 'openid profile', nameClaim: 'preferred_username', groupsClaim: 'groups' },
};

function LdapFields(): ReactNode {
  const t = useTexts();
  return (
    <Row gutter={12}>
      <ListField
        name="servers"
        label={t('signIn.servers')}
        placeholder="ldaps://dc1.hospital.example"
        required
        span={24}
      />
      <TextField
        name="readerDn"
        label={t('signIn.readerDn')}
        placeholder="CN=wardline,CN=Users,DC=hospital,DC=example"
        required
        span={16}
      />
      <PasswordField name="secret" label={t('signIn.readerPassword')} required span={8} />
      <TextField
        name="userBaseDn"
        label={t('signIn.userBaseDn')}
        placeholder="DC=hospital,DC=example"
        required
        span={24}
      />
      {(['nameAttribute', 'displayNameAttribute', 'memberAttribute'] as const).map((name) => (
        <TextField key={name} name={name} label={t(`signIn.${name}`)} required span={8} />
      ))}
    </Row>
  );
}

function OidcFields(): ReactNode {
  const t = useTexts();
  const redirect = t('signIn.redirect', { url: `${window.location.origin}/` });
  return (
    <Row gutter={12}>
      <TextField name="issuer" label={t('signIn.issuer')} extra={redirect} required span={24} />
      <TextField name="clientId" label={t('signIn.clientId')} required span={12} />
      <PasswordField name="secret" label={t('signIn.clientSecret')} required span={12} />
      <TextField name={['names', 'zh']} label={t('signIn.nameZh')} required span={12} />
      <TextField name={['names', 'en']} label={t('signIn.nameEn')} required span={12} />
      {(['scope', 'nameClaim', 'groupsClaim'] as const).map((name) => (
        <TextField key={name} name={name} label={t(`signIn.${name}`)} required span={8} />
      ))}
    </Row>
  );
}

function send(values: object, revision: string): Promise<unknown> {
  const body = withoutBlanks(values) as Values;
  return 'servers' in body
    ? callApi('PUT /api/sign-in/ldap', { body, revision }, TEST_TIMEOUT_MS)
    : callApi('PUT /api/sign-in/oidc', { body, revision }, TEST_TIMEOUT_MS);
}

export function SignInForm(props: {
  readonly provider: Provider;
  readonly present: object | undefined;
  readonly revision: string | undefined;
  readonly close: () => void;
}): ReactNode {
  const { provider, present = { ...DEFAULTS[provider], groups: [NEW_GROUP] }, close } = props;
  const { t, language } = useI18n();
  const departments = namedOptions(useSite().directory.departments, language);
  const isLdap = provider === 'ldap';
  return (
    <FormFrame<object>
      title={PROVIDER_NAMES[provider]}
      width={860}
      initial={present}
      saveText={t('siteSettings.save')}
      revision={props.revision}
      send={send}
      close={close}
    >
      {isLdap ? <LdapFields /> : <OidcFields />}
      <PemField name="ca" label={t('signIn.ca')} />
      <p className="hint">{t('signIn.groupsHelp')}</p>
      <FormRows name="groups" add="signIn.addGroup" fresh={NEW_GROUP}>
        {(row) => (
          <>
            <TextField name={[row, 'group']} label={t(isLdap ? 'signIn.groupDn' : 'signIn.group')} required />
            <SelectField
              name={[row, 'roles']}
              label={t('signIn.roles')}
              mode="multiple"
              options={codeOptions(t, 'role', GROUP_ROLES)}
              required
            />
            <SelectField
              name={[row, 'departments']}
              label={t('signIn.departments')}
              mode="multiple"
              options={departments}
            />
          </>
        )}
      </FormRows>
      {isLdap && <TextField name="testUser" label={t('signIn.testUser')} required />}
    </FormFrame>
  );
}
