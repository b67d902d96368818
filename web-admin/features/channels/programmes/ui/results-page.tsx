/** The results of any programme with a questionnaire: reach, a ranking, and each question's distribution and trend. */
import { Button, Card, Flex, Segmented, Select, Statistic } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { isClinical } from '#appliance/business/channels/programmes/model/plan.ts';
import { ANSWERS_MIN, type Rated } from '#appliance/business/channels/programmes/model/figures.ts';
import type {
  QuestionResult,
  Ranking,
  Remark,
  ResultDays,
  Results,
} from '#appliance/business/channels/programmes/schemas.ts';
import { lastDays } from '#cluster/base/calendar.ts';
import { NO_VALUE, numberText, percentText } from '#cluster/base/formats.ts';
import { sum } from '#cluster/base/lists.ts';
import { choicesOf, kindOf, textIn } from '#cluster/rules/questionnaires/model/questionnaire.ts';
import type { Question } from '#cluster/schema/questionnaire.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { download } from '#web-admin/ui/api.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { DemoTag } from '#web-admin/ui/demo-notice.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Fold, PageHead } from '#web-admin/ui/layout.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, QueryTable } from '#web-admin/ui/table.tsx';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { labelOf, nameOf, reachKeyOf, titleIn } from '../model/results.ts';
import './programmes.css';

const DEFAULT_DAYS = 90;
const CHART_HEIGHT = 150;
const RIGHT = { align: 'right' } as const;

const shareText = (share: number | null): string =>
  share === null || Number.isNaN(share) ? NO_VALUE : percentText(100 * share, 0);

/** The average of yes or no is the share of yes. */
function averageText(question: Question, average: number | null): string {
  if (kindOf(question) === 'yesNo' || average === null) return shareText(average);
  return `${numberText(average, kindOf(question) === 'number' ? 1 : 2)} ${question.unit ?? ''}`;
}

/** Numbers are counted in bands of one decimal order below their limit, such as 130–139. */
function barsOf(
  { question, counts }: QuestionResult,
  language: 'zh' | 'en',
): readonly (readonly [string, number])[] {
  const countOf = (isOwn: (value: number) => boolean): number =>
    sum(counts.map(({ value, count }) => (isOwn(value) ? count : 0)));
  if (kindOf(question) !== 'number')
    return choicesOf(question).map((choice) => [
      textIn(choice.texts, language),
      countOf((value) => value === Number(choice.value)),
    ]);
  const width = 10 ** Math.max(0, Math.floor(Math.log10(question.max ?? 1)) - 1);
  const [first = 0, last = 0] = [counts[0], counts.at(-1)].map((one) =>
    Math.floor((one?.value ?? 0) / width),
  );
  return Array.from({ length: last - first + 1 }, (_, at) => [
    `${String((first + at) * width)}+`,
    countOf((value) => Math.floor(value / width) === first + at),
  ]);
}

function QuestionCard({
  result,
  results: { questions, periods },
}: {
  readonly result: QuestionResult;
  readonly results: Results;
}): ReactNode {
  const { t, language } = useI18n();
  const { question, answers, average, counts, trend } = result;
  const bars = barsOf(result, language);
  const isShare = kindOf(question) === 'yesNo';
  const points = trend.map(
    (point) =>
      point.average && (isShare ? Math.round(100 * point.average) : Math.round(100 * point.average) / 100),
  );
  const averageName = t(isShare ? 'results.yes' : 'results.average');
  return (
    <Card size="small" title={labelOf(result, questions, language)}>
      <p className="hint">
        {average !== null && `${averageName} ${averageText(question, average)} · `}
        {t('results.answers')} {numberText(answers)}
      </p>
      {counts.length === 0 ? (
        <p className="hint">{t('results.tooFew', { count: ANSWERS_MIN })}</p>
      ) : (
        <>
          <Chart
            label={t('results.distribution')}
            type="bar"
            height={CHART_HEIGHT}
            categories={bars.map(([label]) => label)}
            series={[{ name: t('results.answers'), data: bars.map(([, count]) => count) }]}
          />
          {points.filter((point) => point !== null).length > 1 && (
            <Chart
              label={t('results.trend')}
              type="line"
              height={CHART_HEIGHT}
              max={{ rating: 5, yesNo: 100 }[kindOf(question) as string]}
              categories={periods}
              series={[{ name: averageName, data: points }]}
            />
          )}
        </>
      )}
    </Card>
  );
}

function RankingCard(props: {
  readonly results: Results;
  readonly ranked: string | undefined;
  readonly rankBy: (key: string) => void;
}): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const { questions, rankings } = props.results;
  const [chosen, choose] = useState<Rated>();
  const ranking = rankings.find(({ by }) => by === chosen) ?? rankings[0];
  const result = questions.find(({ key }) => key === props.ranked) ?? questions[0];
  if (ranking === undefined || result === undefined) return null;
  const { by, rows } = ranking;
  const kind = kindOf(result.question);
  const choices = (
    <Flex wrap gap={8} className="gap-below">
      <Select
        size="small"
        aria-label={t('results.question')}
        popupMatchSelectWidth={false}
        value={result.key}
        options={questions.map((one) => ({
          value: one.key,
          label: labelOf(one, questions, language),
        }))}
        onChange={props.rankBy}
      />
      <Segmented
        size="small"
        value={by}
        options={codeOptions(
          t,
          'rated',
          rankings.map((one) => one.by),
        )}
        onChange={choose}
      />
    </Flex>
  );
  return (
    <Card size="small" title={t('results.rank')}>
      {choices}
      <DataTable<Ranking['rows'][number]>
        rows={rows}
        rowKey="id"
        pageSize={10}
        columns={[
          column(t('results.rank'), ({ rank }) => rank ?? NO_VALUE, { width: 60 }),
          column(
            t(`rated.${by}`),
            (row) => nameOf(by, row, rows, directory, language) || t('results.unknown'),
          ),
          column(
            t(kind === 'yesNo' ? 'results.yes' : 'results.average'),
            ({ average }) => averageText(result.question, average),
            RIGHT,
          ),
          column(t('results.satisfied'), ({ satisfied }) => shareText(satisfied), {
            ...RIGHT,
            hidden: kind !== 'rating',
          }),
          column(t('results.answers'), 'answers', RIGHT),
        ]}
      />
      <span className="hint">
        {t('results.tooFew', { count: ANSWERS_MIN })}{' '}
        {props.results.closedUntil !== null && t('results.withheld')}
      </span>
    </Card>
  );
}

function ReachCard({ reach }: Pick<Results, 'reach'>): ReactNode {
  const t = useTexts();
  const total = (name: 'due' | 'answered' | 'completed'): number => sum(reach.map((row) => row[name]));
  return (
    <Card size="small" title={t('results.reach')}>
      <Flex wrap gap={48} className="gap-below">
        <Statistic title={t('results.due')} value={total('due')} />
        <Statistic title={t('results.responseRate')} value={shareText(total('answered') / total('due'))} />
        <Statistic title={t('programme.completion')} value={shareText(total('completed') / total('due'))} />
      </Flex>
      <DataTable<Results['reach'][number]>
        rows={reach}
        rowKey="channel"
        columns={[
          column(t('results.channel'), ({ channel }) => t(reachKeyOf(channel))),
          ...(['due', 'answered', 'completed'] as const).map((name) =>
            column<Results['reach'][number]>(t(`results.${name}`), name, RIGHT),
          ),
        ]}
      />
    </Card>
  );
}

interface ProgrammeProps {
  readonly id: string;
  readonly days: ResultDays;
}

function Remarks({ id, days }: ProgrammeProps): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/programmes/:id/remarks', { params: { id }, query: days });
  return (
    <QueryTable<Remark>
      query={query}
      emptyText={t('results.noRemarks')}
      showHeader={false}
      pageSize={20}
      rowKey={(remark) => query.data?.indexOf(remark) ?? 0}
      columns={[
        column('', ({ text, contactId = '' }) => <ContactLink contactId={contactId}>{text}</ContactLink>),
      ]}
    />
  );
}

function ProgrammeResults({ id, days }: ProgrammeProps): ReactNode {
  const t = useTexts();
  const [question, rankBy] = useState<string>();
  const query = useApi('GET /api/programmes/:id/results', {
    params: { id },
    query: { ...days, ...(question !== undefined && { question }) },
    placeholderData: (last) => last,
  });
  return (
    <QueryResult query={query} isEmpty={({ reach }) => reach.length === 0} emptyText={t('results.none')}>
      {(results) => (
        <>
          {results.waiting !== null && (
            <Notice
              type="info"
              title={t('results.waiting', { count: results.waiting.answers, day: results.waiting.until })}
            />
          )}
          {results.closedUntil !== null && (
            <p className="hint">{t('results.wholeMonths', { day: results.closedUntil })}</p>
          )}
          <div className="programme-results gap-below">
            <ReachCard reach={results.reach} />
            <RankingCard results={results} ranked={question} rankBy={rankBy} />
            {results.questions.map((result) => (
              <QuestionCard key={result.key} result={result} results={results} />
            ))}
          </div>
        </>
      )}
    </QueryResult>
  );
}

export default function ResultsPage(): ReactNode {
  const { t, language } = useI18n();
  const { settings } = useSite();
  const [location, navigate] = useLocation();
  const [[from, to], setDays] = useState(() => lastDays(DEFAULT_DAYS, nodeNowMs(), settings.zone));
  const { isBusy, send } = useAction();
  const plans = useApi('GET /api/programmes');
  const started = (plans.data ?? [])
    .filter(({ approved }) => approved !== null)
    .toSorted((a, b) => Number(isClinical(a.draft)) - Number(isClinical(b.draft)));
  const options = started.map(({ id, draft }) => ({ value: id, label: titleIn(draft.name, language) }));
  const { isLoading } = plans;
  const id = location.split('/')[2] ?? (isLoading ? undefined : options[0]?.value);
  const hasRemarks = !started.some((plan) => plan.id === id && isClinical(plan.draft));
  const days = { from, to };
  const save = (): void =>
    send(() =>
      download(
        'GET /api/programmes/:id/export',
        { params: { id: id ?? '' }, query: { ...days, language } },
        `results-${from}-${to}.xlsx`,
      ),
    );
  return (
    <>
      <PageHead title={t('nav.results')}>
        <DemoTag />
        <Flex wrap gap={8}>
          <Select
            aria-label={t('programme.plan')}
            popupMatchSelectWidth={false}
            value={id ?? null}
            options={options}
            onChange={(next: string) => navigate(`/results/${next}`)}
          />
          <DaysPicker value={[from, to]} onChange={setDays} />
          <Button disabled={id === undefined} loading={isBusy} onClick={save}>
            {t('results.export')}
          </Button>
        </Flex>
      </PageHead>
      {id === undefined ? (
        !isLoading && <Notice type="info" title={t('programme.none')} />
      ) : (
        <ProgrammeResults key={id} id={id} days={days} />
      )}
      {id !== undefined && hasRemarks && (
        <Fold title={t('questionKind.comment')}>
          <Remarks id={id} days={days} />
        </Fold>
      )}
    </>
  );
}
