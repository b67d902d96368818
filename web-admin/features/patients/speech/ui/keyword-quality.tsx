/** Hits of spoken emergency keywords, false alarms and the time to answer. */
import { keepPreviousData } from '@tanstack/react-query';
import { Card, Segmented, Statistic } from 'antd';
import { useState, type ReactNode } from 'react';
import type { KeywordQuality } from '#appliance/business/patients/speech/schemas.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

type Figures = KeywordQuality['total'];

const PERIODS_DAYS = [1, 7, 30, 90];
const REFRESH_MS = 30_000;

const secondsOf = (ms: number | null): number | null => (ms === null ? null : Math.round(ms / 100) / 10);

function delayText(ms: number | null, elapsed: (ms: number) => string): string {
  return ms === null ? '—' : elapsed(ms);
}

function falseAlarmsText({ hits, falseAlarms }: Figures): string {
  return falseAlarms === 0
    ? '0'
    : `${String(falseAlarms)} (${String(Math.round((100 * falseAlarms) / hits))}%)`;
}

function FiguresTable(props: {
  readonly title: string;
  readonly rows: readonly (Figures & { readonly name: string })[];
}): ReactNode {
  const { t, elapsed } = useTranslator();
  return (
    <DataTable<Figures & { readonly name: string }>
      rowKey="name"
      rows={props.rows}
      pageSize={8}
      columns={[
        column(props.title, 'name'),
        column(t('speech.hits'), 'hits', { align: 'right' }),
        column(t('speech.falseAlarms'), (row) => falseAlarmsText(row), { align: 'right' }),
        column(t('speech.answerMedian'), ({ answerMedianMs }) => delayText(answerMedianMs, elapsed), {
          align: 'right',
        }),
      ]}
    />
  );
}

function Trends({ days }: Pick<KeywordQuality, 'days'>): ReactNode {
  const t = useTexts();
  const categories = days.map(({ day }) => day.slice(5));
  return (
    <div className="speech-cards">
      <div>
        <b>{t('speech.hitsChart')}</b>
        <Chart
          type="bar"
          label={t('speech.hitsChart')}
          categories={categories}
          series={[
            { name: t('speech.otherHits'), data: days.map(({ hits, falseAlarms }) => hits - falseAlarms) },
            { name: t('speech.falseAlarms'), data: days.map(({ falseAlarms }) => falseAlarms) },
          ]}
        />
      </div>
      <div>
        <b>{t('speech.answerChart')}</b>
        <Chart
          type="line"
          label={t('speech.answerChart')}
          categories={categories}
          series={[
            { name: t('speech.median'), data: days.map(({ answerMedianMs }) => secondsOf(answerMedianMs)) },
            { name: t('speech.p95'), data: days.map(({ answerP95Ms }) => secondsOf(answerP95Ms)) },
          ]}
        />
      </div>
    </div>
  );
}

function Quality({ total, days, places, phrases, routed }: KeywordQuality): ReactNode {
  const { t, elapsed } = useTranslator();
  return (
    <>
      <div className="speech-figures">
        <Statistic title={t('speech.hits')} value={total.hits} />
        <Statistic title={t('speech.falseAlarms')} value={falseAlarmsText(total)} />
        <Statistic title={t('speech.answerMedian')} value={delayText(total.answerMedianMs, elapsed)} />
        <Statistic title={t('speech.answerP95')} value={delayText(total.answerP95Ms, elapsed)} />
        <Statistic title={t('speech.tooLate')} value={total.tooLate} />
        <Statistic title={t('speech.routed')} value={routed} />
      </div>
      {total.hits === 0 ? (
        <p className="hint">{t('speech.noHits')}</p>
      ) : (
        <>
          {days.length > 1 ? <Trends days={days} /> : null}
          <div className="speech-cards">
            <FiguresTable
              title={t('speech.phrase')}
              rows={phrases.map((row) => ({ ...row, name: codeText(t, 'triageCategory', row.phrase) }))}
            />
            <FiguresTable
              title={t('speech.place')}
              rows={places.map((row) => ({ ...row, name: codeText(t, 'speechPlace', row.place) }))}
            />
          </div>
          <p className="hint">{t('speech.qualityHelp')}</p>
        </>
      )}
    </>
  );
}

export function KeywordQualityCard(): ReactNode {
  const t = useTexts();
  const [days, setDays] = useState(7);
  const query = useApi('GET /api/speech/keywords', {
    query: { days },
    placeholderData: keepPreviousData,
    refetchInterval: REFRESH_MS,
  });
  const options = PERIODS_DAYS.map((value) => ({
    value,
    label: value === 1 ? t('common.today') : t('speech.days', { days: value }),
  }));
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('speech.keywords')}
      extra={
        <Segmented
          size="small"
          aria-label={t('speech.period')}
          options={options}
          value={days}
          onChange={setDays}
        />
      }
    >
      <QueryResult query={query}>{(quality) => <Quality {...quality} />}</QueryResult>
    </Card>
  );
}
