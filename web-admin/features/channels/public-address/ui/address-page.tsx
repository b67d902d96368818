/** The one form for the public address. If the features differ, it starts empty, so that a person chooses. */
import { AutoComplete } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { Field } from '#web-admin/ui/fields.tsx';
import { PageForm } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

export default function AddressPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/public-address');
  return (
    <Page title={t('nav.publicAddress')}>
      <QueryResult query={query}>
        {({ publicUrl, version, uses }) => (
          <PageForm<{ publicUrl: string }>
            name="address"
            initial={{ publicUrl }}
            version={version}
            save={(values, edited) =>
              callApi('POST /api/public-address', {
                body: { publicUrl: values.publicUrl.trim(), version: edited },
              })
            }
            reload={query.refetch}
            savedText={t('publicAddress.saved')}
          >
            {publicUrl === null && uses.length > 0 && (
              <Notice type="warning" title={t('publicAddress.differs')} />
            )}
            <FactList
              className="gap-below"
              items={uses.map(({ feature, address }) => ({
                label: codeText(t, 'weakened', feature),
                children: address,
              }))}
            />
            <Field required name="publicUrl" label={t('nav.publicAddress')} extra={t('publicAddress.help')}>
              <AutoComplete
                placeholder="https://chat.hospital.example"
                options={[...new Set(uses.map(({ address }) => address))].map((value) => ({ value }))}
              />
            </Field>
          </PageForm>
        )}
      </QueryResult>
    </Page>
  );
}
