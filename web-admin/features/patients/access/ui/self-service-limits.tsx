/** The form for the budgets of SMS codes and the limits of self-service bookings. */
import { Row } from 'antd';
import { Fragment, type ReactNode } from 'react';
import { LIMIT_EDITORS } from '#appliance/business/patients/access/model/roles.ts';
import type { SelfServiceLimits } from '#appliance/business/patients/access/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { PageForm } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';

const GROUPS = [
  ['codes', ['codesPerSource', 'codesPerChannel']],
  [
    'bookings',
    [
      'upcomingPerPatient',
      'upcomingPerPhone',
      'patientsPerPhone',
      'cancellationsPerPhone',
      'noShowsPerPhone',
    ],
  ],
] as const;

export default function SelfServiceLimitsPage(): ReactNode {
  const t = useTexts();
  const mayEdit = useHasRole(...LIMIT_EDITORS);
  const query = useApi('GET /api/risk/limits');
  return (
    <Page title={t('nav.selfServiceLimits')}>
      <QueryResult query={query}>
        {(limits) => (
          <PageForm<SelfServiceLimits>
            name="selfServiceLimits"
            initial={limits}
            mayEdit={mayEdit}
            version={limits.version}
            save={(values, version) => callApi('POST /api/risk/limits', { body: { ...values, version } })}
            reload={query.refetch}
            savedText={t('selfServiceLimits.saved')}
          >
            {GROUPS.map(([group, fields]) => (
              <Fragment key={group}>
                <h2>{t(`selfServiceLimits.${group}`)}</h2>
                <p className="hint">{t(`selfServiceLimitsHelp.${group}`)}</p>
                <Row gutter={16}>
                  {fields.map((field) => (
                    <IntegerField key={field} span={8} name={field} label={t(`selfServiceLimit.${field}`)} />
                  ))}
                </Row>
              </Fragment>
            ))}
          </PageForm>
        )}
      </QueryResult>
    </Page>
  );
}
