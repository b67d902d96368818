/** Survey results for a period: totals, charts, and tables by department, agent, channel and question. */
import { Card, Flex, Segmented, Select, Statistic } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SurveyFilter, SurveyResults, Tally } from '#appliance/business/channels/surveys/schemas.ts';
import { dayOf, lastDays, periodOf } from '#cluster/base/calendar.ts';
import { DAY_MS } from '#cluster/base/durations.ts';
import { sum } from '#cluster/base/lists.ts';
import { SURVEY_CHANNELS, type SurveyChannel } from '#cluster/schema/survey-types.ts';
import type { Questionnaire } from '#cluster/schema/surveys.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { numberText, percentText } from '#cluster/base/formats.ts';
import { Responses } from './responses.tsx';
import { useDepartmentOptions } from './settings-form.tsx';

const DEFAULT_DAYS = 30;
const SCORES = [1, 2, 3, 4, 5] as const;

const percent = (ratio: number): string => percentText(100 * ratio, 0);

/** A figure is NaN if there are no answers. */
const FIGURES = [
  { name: 'answers', of: ({ scores }: Tally) => sum(scores), format: numberText },
  { name: 'responseRate', of: ({ scores, offered }: Tally) => sum(scores) / offered, format: percent },
  {
    name: 'average',
    of: ({ scores }: Tally) => sum(scores.map((count, at) => count * (at + 1))) / sum(scores),
    format: (value: number) => numberText(value, 2),
  },
  { name: 'satisfied', of: ({ scores }: Tally) => sum(scores.slice(3)) / sum(scores), format: percent },
] as const;
const [, , , SATISFIED] = FIGURES;

function figureText({ of, format }: (typeof FIGURES)[number], tally: Tally): string {
  return Number.isNaN(of(tally)) ? '–' : format(of(tally));
}

function TallyTable(props: {
  readonly title: string;
  readonly tallies: readonly Tally[];
  readonly nameOf: (key: string) => string;
}): ReactNode {
  const t = useTexts();
  const figures = FIGURES.map((figure) =>
    column(t(`surveyFigure.${figure.name}`), (tally: Tally) => figureText(figure, tally), {
      align: 'right',
      sorter: (a: Tally, b: Tally) => (figure.of(a) || 0) - (figure.of(b) || 0),
    }),
  );
  const name = column(props.title, ({ key }: Tally) => props.nameOf(key));
  return <DataTable columns={[name, ...figures]} rows={props.tallies} pageSize={10} />;
}

interface SummaryProps {
  readonly results: SurveyResults;
  readonly questionnaires: readonly Questionnaire[];
}

function QuestionTable({ results, questionnaires }: SummaryProps): ReactNode {
  const { t, language } = useI18n();
  const rows = questionnaires.flatMap(({ id, name, questions }) =>
    questions.flatMap((question) => {
      const found = results.questions.find(
        (one) => one.questionnaireId === id && one.questionId === question.id,
      );
      if (found === undefined) return [];
      const { answers, average } = found;
      return {
        key: `${id} ${question.id}`,
        text: `${questionnaires.length > 1 ? `${name}: ` : ''}${question.texts[language]}`,
        answers,
        result:
          question.kind === 'yesNo'
            ? t('surveys.saidYes', { share: percent(average) })
            : numberText(average, 2),
      };
    }),
  );
  const columns: Column<(typeof rows)[number]>[] = [
    column(t('surveys.question'), 'text'),
    column(t('surveyFigure.answers'), 'answers', { align: 'right' }),
    column(t('surveyFigure.average'), 'result', { align: 'right' }),
  ];
  return <DataTable columns={columns} rows={rows} pageSize={10} />;
}

function Summary({ results, questionnaires, from }: SummaryProps & { readonly from: number }): ReactNode {
  const { t, department, agent } = useTranslator();
  const { settings } = useSite();
  const { days, departments, agents, channels } = results;
  const total = {
    key: '',
    offered: sum(channels.map(({ offered }) => offered)),
    scores: SCORES.map((score) => sum(channels.map(({ scores }) => scores[score - 1] ?? 0))),
  };
  const trend = days.map(SATISFIED.of).map((ratio) => (Number.isNaN(ratio) ? null : Math.round(100 * ratio)));
  const dayName = ({ key }: Tally): string =>
    dayOf(from + (Number(key) + 0.5) * DAY_MS, settings.zone).slice(5);
  return (
    <>
      <Card size="small" className="gap-below">
        <Flex wrap gap={48}>
          {FIGURES.toReversed().map((figure) => (
            <Statistic
              key={figure.name}
              title={t(`surveyFigure.${figure.name}`)}
              formatter={() => figureText(figure, total)}
            />
          ))}
        </Flex>
      </Card>
      <div className="survey-columns">
        <Card size="small" title={t('surveys.trend')}>
          <Chart
            label={t('surveys.trend')}
            type="line"
            max={100}
            format={(value) => `${String(value)}%`}
            categories={days.map(dayName)}
            series={[{ name: t('surveyFigure.satisfied'), data: trend }]}
          />
        </Card>
        <Card size="small" title={t('surveys.distribution')}>
          <Chart
            label={t('surveys.distribution')}
            type="bar"
            categories={SCORES.map(String)}
            series={channels.map(({ key, scores }) => ({
              name: t(`surveyChannel.${key as SurveyChannel}`),
              data: scores,
            }))}
          />
        </Card>
        <Flex vertical gap={14}>
          <TallyTable title={t('surveys.department')} tallies={departments} nameOf={(id) => department(id)} />
          <TallyTable
            title={t('surveys.channel')}
            tallies={channels}
            nameOf={(key) => t(`surveyChannel.${key as SurveyChannel}`)}
          />
          <QuestionTable results={results} questionnaires={questionnaires} />
        </Flex>
        <TallyTable title={t('common.agent')} tallies={agents} nameOf={(id) => agent(id)} />
      </div>
    </>
  );
}

export function Results({ questionnaires }: Pick<SummaryProps, 'questionnaires'>): ReactNode {
  const t = useTexts();
  const { directory, settings } = useSite();
  const [days, setDays] = useState(() => lastDays(DEFAULT_DAYS, nodeNowMs(), settings.zone));
  const [chosen, setChosen] = useState<Omit<SurveyFilter, 'from' | 'to'>>({});
  const [mode, setMode] = useState<'summary' | 'responses'>('summary');
  const filter = { ...periodOf(days, settings.zone), ...chosen };
  const query = useApi('GET /api/surveys/results', { query: filter });
  const choices = [
    ['department', t('surveys.department'), useDepartmentOptions()],
    ['agent', t('common.agent'), directory.agents.map(({ id, name }) => ({ value: id, label: name }))],
    ['channel', t('surveys.channel'), codeOptions(t, 'surveyChannel', SURVEY_CHANNELS)],
  ] as const;
  const choose = (name: string, value: string | undefined): void =>
    setChosen(
      Object.fromEntries(
        Object.entries<string | undefined>({ ...chosen, [name]: value }).filter(
          ([, one]) => one !== undefined,
        ),
      ),
    );
  return (
    <>
      <Flex wrap gap={8} className="gap-below">
        <DaysPicker value={days} onChange={setDays} />
        {choices.map(([name, label, options]) => (
          <Select<string | undefined>
            key={name}
            allowClear
            className="survey-filter"
            aria-label={label}
            placeholder={label}
            showSearch={{ optionFilterProp: 'label' }}
            options={[...options]}
            onChange={(value) => choose(name, value)}
          />
        ))}
        <Segmented
          value={mode}
          onChange={setMode}
          options={codeOptions(t, 'surveys', ['summary', 'responses'])}
        />
      </Flex>
      {mode === 'responses' ? (
        <Responses filter={filter} />
      ) : (
        <QueryResult
          query={query}
          isEmpty={({ channels }) => channels.length === 0}
          emptyText={t('surveys.noResults')}
        >
          {(results) => <Summary results={results} questionnaires={questionnaires} from={filter.from} />}
        </QueryResult>
      )}
    </>
  );
}
