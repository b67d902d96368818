/** Page for satisfaction surveys: results, questionnaires, sampling, links, and the data that leaves the hospital. */
import { useQuery } from '@tanstack/react-query';
import { Tabs } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RESULT_READERS } from '../model/roles.ts';
import { LinkSettings } from './link-settings.tsx';
import { OutboundData } from './outbound-data.tsx';
import { Questionnaires } from './questionnaires.tsx';
import { Results } from './results.tsx';
import { Sampling } from './sampling.tsx';
import { SETTINGS_KEY } from './settings-form.tsx';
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
  const query = useQuery({ queryKey: SETTINGS_KEY, queryFn: () => callApi('GET /api/surveys/settings') });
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
    <>
      <h1>{t('nav.surveys')}</h1>
      <Tabs items={hasRole(account, ...RESULT_READERS) ? [results, ...settings] : settings} />
    </>
  );
}
