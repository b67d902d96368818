/** Sends reports through the e-mail channels of the alerts. */
import type { ReportMailer } from '#appliance/business/workforce/reports/index.js';
import type { Report } from '#appliance/business/workforce/reports/schemas.js';
import { HEADLINES, METRICS } from '#appliance/business/workforce/reports/model/metrics.js';
import { sendMessage } from '../../platform/alerts/send-message.js';
import { exportReport, fileNameOf, MEDIA_TYPES, vocabularyOf } from './export-files.js';
import type { Parts } from './feature.js';
import { comparisonOf, outcomesOf } from './model/sheets.js';
import { wordsOf, type Words } from './model/words.js';

function figureLines(report: Report, words: Words): readonly string[] {
  const headlines = HEADLINES.map((metric) => {
    const comparison = comparisonOf(report, metric);
    const against = (['target', 'previous'] as const)
      .filter((name) => comparison[name] !== undefined)
      .map((name) => `${words.t(`reports.${name}`)} ${words.value(comparison[name], METRICS[metric].unit)}`);
    return [`${words.t(`kpi.${metric}`)}: ${words.metric(metric, report.totals)}`, ...against].join(' | ');
  });
  const outcomes = outcomesOf(report, words).map(
    ({ name, calls }) => `${name}: ${words.value(calls, 'count')}`,
  );
  return [...headlines, '', ...outcomes];
}

export function createReportMailer(parts: Parts): ReportMailer {
  const { alerts, connector, clock } = parts;
  const readChannels = async () => {
    await alerts.channels.refresh();
    return alerts.channels.all.filter(({ kind }) => kind === 'email');
  };
  return {
    listServers: async () => (await readChannels()).map(({ channelId: id, name }) => ({ id, name })),
    async send(id, settings, report) {
      const { name, format, language, to, mailServerId } = settings;
      const channel = (await readChannels()).find(({ channelId }) => channelId === mailServerId);
      const server = channel && alerts.channels.findSettings(channel);
      if (server === undefined) return { kind: 'mailServer', detail: '' };
      const { first, last } = report.filter;
      const words = wordsOf(vocabularyOf(parts, language));
      const period = first === last ? first : `${first} – ${last}`;
      const attachment = {
        filename: fileNameOf('report', report.filter, format),
        contentType: MEDIA_TYPES[format],
        content: await exportReport(parts, report, settings),
      };
      const heading = [words.title, `${period} · ${words.selection(settings)}`, ...words.notices(report)];
      const text = [...heading, '', ...figureLines(report, words)].join('\n');
      const message = { id, subject: `${name} ${period}`, text, json: {}, attachments: [attachment] };
      return sendMessage(connector, { ...server, to: [...to] }, message, clock.wallMs());
    },
  };
}
