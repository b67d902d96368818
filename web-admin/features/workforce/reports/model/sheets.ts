/** Arranges a report and its contacts as tables, independent of the file format. Pure. */
import type { Contact, Report } from '#appliance/business/workforce/reports/schemas.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Cell, Column, Rows, Sheet } from '#cluster/tabular/sheet.js';
import { localMsOf } from '#cluster/base/calendar.js';
import { INCOMING_OUTCOMES } from '#appliance/business/workforce/reports/model/call-outcomes.js';
import {
  BREAKDOWNS,
  hourText,
  METRIC_NAMES,
  METRICS,
  type Breakdown,
  type Figures,
  type Metric,
} from '#appliance/business/workforce/reports/model/metrics.js';
import { WEEKDAYS, type Words } from './words.js';

const cellOf = (metric: Metric, figures: Figures): Cell => [
  METRICS[metric].of(figures),
  METRICS[metric].unit,
];

export function breakdownSheet(
  report: Report,
  breakdown: Breakdown,
  words: Words,
  metrics: readonly Metric[] = BREAKDOWNS[breakdown],
): Sheet {
  const { t } = words;
  const isByDay = breakdown === 'trend' && report.filter.first !== report.filter.last;
  return {
    title: t(`reportBy.${breakdown}`),
    header: [t(`reportColumn.${breakdown}`), ...metrics.map((metric) => t(`kpi.${metric}`))],
    // Calls without a department and tickets without a channel are only part of the totals.
    rows: report[breakdown]
      .filter(({ id }) => id !== '')
      .map(({ id, figures }) => [
        isByDay ? [Date.parse(id), 'day'] : words.row(breakdown, id),
        ...metrics.map((metric) => cellOf(metric, figures)),
      ]),
  };
}

/** Returns a metric with what it is compared to. Each is undefined if there is nothing to show. */
export function comparisonOf({ totals, previous, targets }: Report, metric: Metric) {
  const { of } = METRICS[metric];
  const isIncomplete = previous.totals.rowsWithoutOutcomes > 0 && METRICS[metric].lists === 'incoming';
  return {
    value: of(totals),
    previous: isIncomplete ? undefined : of(previous.totals),
    target: metric === 'serviceLevel' || metric === 'emergencyInTime' ? targets[metric] : undefined,
  };
}

export function metricsSheet(report: Report, words: Words, metrics = METRIC_NAMES): Sheet {
  const { t } = words;
  return {
    title: t('reports.summary'),
    header: (['metric', 'value', 'definition', 'previous', 'target'] as const).map((name) =>
      t(`reports.${name}`),
    ),
    rows: metrics.map((metric) => {
      const { value, previous, target } = comparisonOf(report, metric);
      const { unit } = METRICS[metric];
      return [t(`kpi.${metric}`), [value, unit], words.definition(metric), [previous, unit], [target, unit]];
    }),
  };
}

export function outcomesOf({ totals, previous }: Report, { t }: Words) {
  return INCOMING_OUTCOMES.filter(
    (id) => id !== 'callsEndedInIvr' || totals[id] + previous.totals[id] > 0,
  ).map((id) => ({
    id,
    name: t(`incomingOutcome.${id}`),
    definition: t(`incomingOutcomeHelp.${id}`),
    calls: totals[id],
    percent: totals.incoming === 0 ? undefined : (100 * totals[id]) / totals.incoming,
    previous: previous.totals.rowsWithoutOutcomes > 0 ? undefined : previous.totals[id],
  }));
}

export function outcomesSheet(report: Report, words: Words): Sheet {
  const { t } = words;
  return {
    title: t('reports.outcomes'),
    header: [
      t('reportColumn.outcome'),
      t('kpi.incoming'),
      t('reports.definition'),
      t('reports.previous'),
      t('reports.share'),
    ],
    rows: outcomesOf(report, words).map(({ name, calls, definition, previous, percent }) => [
      name,
      [calls, 'count'],
      definition,
      [previous, 'count'],
      [percent, 'percent'],
    ]),
  };
}

export type Distribution = 'waits' | 'enquiries' | 'dispositions';
export const DISTRIBUTIONS: readonly Distribution[] = ['waits', 'enquiries', 'dispositions'];

export function sharesOf(report: Report, distribution: Distribution, words: Words) {
  const counts = report[distribution];
  const total = counts.reduce((sum, { contacts }) => sum + contacts, 0);
  const nameOf = (id: string): string => {
    if (distribution === 'waits') return words.waitClass(Number(id));
    return distribution === 'enquiries' ? words.enquiry(id) : words.disposition(id);
  };
  return counts.map(({ id, contacts }) => ({
    id,
    name: nameOf(id),
    contacts,
    percent: total === 0 ? undefined : (100 * contacts) / total,
  }));
}

export function trunksSheet({ trunks }: Report, words: Words): Sheet {
  const { t } = words;
  return {
    title: t('reportChart.trunks'),
    header: [
      t('reports.trunk'),
      t('kpi.incoming'),
      ...(['trunkCalls', 'trunkHours', 'trunkPeak', 'trunkChannels', 'trunkUse'] as const).map((name) =>
        t(`reports.${name}`),
      ),
    ],
    rows: trunks.map(({ id, incoming, calls, busyMs, peak, channels }) => [
      words.trunk(id),
      [incoming, 'count'],
      [calls, 'count'],
      [busyMs / HOUR_MS, 'hours'],
      [peak, 'count'],
      [channels ?? undefined, 'count'],
      [channels === null ? undefined : (100 * peak) / channels, 'percent'],
    ]),
  };
}

/** The first sheet says what the report covers. */
export function reportSheets(report: Report, words: Words, zone: string): readonly Sheet[] {
  const { t } = words;
  const { filter, heatMap } = report;
  const summary = metricsSheet(report, words);
  const about: Rows = [
    [t('reports.firstDay'), [Date.parse(filter.first), 'day'], zone],
    [t('reports.lastDay'), [Date.parse(filter.last), 'day'], zone],
    [t('reports.selection'), '', words.selection(filter)],
    ...words.notices(report).map((notice) => [t('reports.notice'), '', notice]),
  ];
  const additive = METRIC_NAMES.filter((metric) => metric !== 'selfService');
  return [
    { ...summary, rows: [...about, ...summary.rows] },
    outcomesSheet(report, words),
    breakdownSheet(report, 'trend', words, METRIC_NAMES),
    breakdownSheet(report, 'departments', words, additive),
    breakdownSheet(report, 'agents', words),
    breakdownSheet(report, 'channels', words, additive),
    ...DISTRIBUTIONS.map((distribution): Sheet => ({
      title: t(`reportChart.${distribution}`),
      header: [t(`reportChart.${distribution}`), t('reports.contacts'), t('reports.share')],
      rows: sharesOf(report, distribution, words).map(({ name, contacts, percent }) => [
        name,
        [contacts, 'count'],
        [percent, 'percent'],
      ]),
    })),
    {
      title: t('reportChart.heatMap'),
      header: [t('reports.weekday'), ...(heatMap[0] ?? []).map((_, hour) => hourText(hour))],
      rows: WEEKDAYS.map((key, at) => [
        t(key),
        ...(heatMap[at] ?? []).map((count): Cell => [count, 'count']),
      ]),
    },
    trunksSheet(report, words),
  ];
}

export const secondsOf = (ms: number | null): number | undefined => (ms === null ? undefined : ms / 1000);

export function contactColumns(words: Words, zone: string): readonly Column<Contact>[] {
  const { t } = words;
  return [
    [t('reportColumn.time'), ({ wallMs }) => [localMsOf(wallMs, zone), 'time']],
    [t('reportColumn.id'), ({ contactId }) => contactId],
    [t('reportColumn.kind'), ({ kind }) => t(`reportKind.${kind}`)],
    [t('reportColumn.channels'), ({ channel }) => words.channel(channel)],
    [t('reportColumn.number'), ({ number }) => number],
    [t('reportColumn.departments'), ({ department }) => words.department(department)],
    [t('reportColumn.agents'), ({ agent }) => words.agent(agent)],
    [t('reportColumn.outcome'), (contact) => words.outcome(contact)],
    [t('reportColumn.wait'), ({ waitMs }) => [secondsOf(waitMs), 'seconds']],
    [t('reportColumn.talk'), ({ talkMs }) => [secondsOf(talkMs), 'seconds']],
    [t('reportColumn.wrapUp'), ({ wrapUpMs }) => [secondsOf(wrapUpMs), 'seconds']],
    [t('reportColumn.enquiry'), ({ enquiry }) => (enquiry === null ? '' : words.enquiry(enquiry))],
    [
      t('reportColumn.disposition'),
      ({ disposition }) => (disposition === null ? '' : words.disposition(disposition)),
    ],
    [t('reportColumn.rating'), ({ score }) => [score ?? undefined, 'count']],
    [t('reportColumn.mos'), ({ mos }) => [mos ?? undefined, 'score']],
    [t('reportColumn.source'), ({ isDemo }) => (isDemo ? t('reports.demo') : '')],
  ];
}
