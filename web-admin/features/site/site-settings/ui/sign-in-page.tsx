/** The section of the People page for LDAP and OpenID Connect. */
import { Card, Flex } from 'antd';
import type { ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { PROVIDER_NAMES, PROVIDERS, type Provider } from '../model/names.ts';
import { LostSettings } from './lost-settings.tsx';
import { Rollout, ROLLOUT_REFRESH_MS } from './rollout.tsx';
import { SignInForm } from './sign-in-form.tsx';

function ProviderCard(props: {
  readonly provider: Provider;
  readonly present: ApiResponse<'GET /api/sign-in'>[Provider];
  readonly revision: string | undefined;
  readonly reload: () => void;
}): ReactNode {
  const { provider, present, reload } = props;
  const { t, department } = useTranslator();
  const lost = useApi('GET /api/lost-settings').data?.find(({ name }) => name === provider);
  const initial = present ?? (lost?.earlier as object | undefined);
  const actions = (
    <Flex gap={8}>
      <DialogButton size="small" label={t('signIn.configure')} onClosed={reload}>
        {(close) => (
          <SignInForm provider={provider} present={initial} revision={props.revision} close={close} />
        )}
      </DialogButton>
      {present !== undefined && (
        <DialogButton size="small" danger label={t('signIn.turnOff')} onClosed={reload}>
          {(close) => (
            <FormFrame
              title={PROVIDER_NAMES[provider]}
              saveText={t('signIn.turnOff')}
              send={() => callApi('DELETE /api/sign-in/:provider', { params: { provider } })}
              close={close}
            >
              <p>{t('signIn.turnOffHelp')}</p>
            </FormFrame>
          )}
        </DialogButton>
      )}
    </Flex>
  );
  const facts = present && [
    {
      label: t('signIn.servers'),
      children: 'servers' in present ? present.servers.join(', ') : present.issuer,
    },
    ...present.groups.map(({ group, roles, departments }) => ({
      label: group,
      children: [...roles.map((role) => t(`role.${role}`)), ...departments.map((id) => department(id))].join(
        ' · ',
      ),
    })),
  ];
  return (
    <Card size="small" className="gap-below" title={PROVIDER_NAMES[provider]} extra={actions}>
      {facts === undefined ? t('siteSettings.notSet') : <FactList items={facts} />}
    </Card>
  );
}

export default function SignInPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/sign-in', { refetchInterval: ROLLOUT_REFRESH_MS });
  return (
    <Page title={t('nav.signIn')} help={t('signIn.help')}>
      <LostSettings names={PROVIDERS} />
      <QueryResult query={query}>
        {(view) => (
          <Rollout {...view.rollout}>
            {PROVIDERS.map((provider) => (
              <ProviderCard
                key={provider}
                provider={provider}
                present={view[provider]}
                revision={view.rollout.revisions[provider]}
                reload={() => void query.refetch()}
              />
            ))}
          </Rollout>
        )}
      </QueryResult>
    </Page>
  );
}
