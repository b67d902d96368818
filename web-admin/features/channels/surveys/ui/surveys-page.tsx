/** Page for satisfaction surveys: results, questionnaires, sampling, links, and the data that leaves the hospital. */
import { Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RESULT_READERS } from '../model/roles.ts';
import { LinkSettings } from './link-settings.tsx';
import { OutboundData } from './outbound-data.tsx';
import { Questionnaires } from './questionnaires.tsx';
import { Results } from './results.tsx';
import { Sampling } from './sampling.tsx';
import './surveys.css';

const SETTINGS_TABS = [
  ['questionnaires', Questionnaires],
  ['sampling', Sampling],
  ['links', LinkSettings],
  ['outbound', OutboundData],
] as const;

export default function SurveysPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useApi('GET /api/surveys/settings');
  const results = {
    key: 'results',
    label: t('surveyTab.results'),
    children: <Results questionnaires={query.data?.settings.questionnaires ?? []} />,
  };
  const settings = SETTINGS_TABS.map(([key, Tab]) => ({
    key,
    label: t(`surveyTab.${key}`),
    children: <QueryResult query={query}>{(view) => <Tab view={view} />}</QueryResult>,
  }));
  return (
    <Page title={t('nav.surveys')}>
      <Tabs items={hasRole(account, ...RESULT_READERS) ? [results, ...settings] : settings} />
    </Page>
  );
}
