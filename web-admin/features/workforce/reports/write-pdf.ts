/** Lays out a report as a PDF with charts and the definition of each metric. */
import { buffer } from 'node:stream/consumers';
import type { Report } from '#appliance/business/workforce/reports/schemas.js';
import { utcDayOf } from '#cluster/base/calendar.js';
import { createPdf } from '#cluster/pdf/create-pdf.js';
import type { Cell, Sheet } from '#cluster/tabular/sheet.js';
import { HEADLINES, METRICS, OTHER_METRICS } from '#appliance/business/workforce/reports/model/metrics.js';
import {
  breakdownSheet,
  DISTRIBUTIONS,
  metricsSheet,
  outcomesSheet,
  sharesOf,
  trunksSheet,
} from './model/sheets.js';
import { WEEKDAYS, wordsOf, type Vocabulary, type Words } from './model/words.js';

/** In points, on A4. */
const [LEFT, WIDTH, BOTTOM] = [52, 491, 790];
const [INK, GREY, RULE, TEAL, RED, AMBER] = [
  '#1c2530',
  '#5b6773',
  '#c9d3de',
  '#2fb3a3',
  '#e5484d',
  '#b7791f',
];
const METRIC_COLUMNS = [100, 54, 237, 54, 46];
const CHART_HEIGHT = 110;
const AXIS_WIDTH = 32;
const AXIS_LABELS_MAX = 12;

interface TextStyle {
  readonly size?: number;
  readonly color?: string;
  readonly align?: 'left' | 'center' | 'right';
}

class ReportPdf {
  readonly #pdf: PDFKit.PDFDocument;
  readonly #report: Report;
  readonly #words: Words;
  #y = LEFT;

  constructor(pdf: PDFKit.PDFDocument, report: Report, words: Words) {
    this.#pdf = pdf;
    this.#report = report;
    this.#words = words;
  }

  write(zone: string): void {
    const [report, words] = [this.#report, this.#words];
    const { t } = words;
    const period = `${report.filter.first} – ${report.filter.last}`;
    this.#paragraph(words.title, { size: 18 });
    this.#paragraph(`${period} (${zone}) · ${words.selection(report.filter)}`, { size: 10, color: GREY });
    for (const notice of words.notices(report)) this.#paragraph(notice, { size: 10, color: AMBER });
    this.#table(metricsSheet(report, words, HEADLINES), METRIC_COLUMNS);
    this.#table(outcomesSheet(report, words), METRIC_COLUMNS);
    this.#trend();
    this.#table(
      { ...metricsSheet(report, words, OTHER_METRICS), title: t('reports.otherMetrics') },
      METRIC_COLUMNS,
    );
    this.#heatMap();
    for (const distribution of DISTRIBUTIONS)
      this.#bars(t(`reportChart.${distribution}`), sharesOf(report, distribution, words));
    for (const breakdown of ['departments', 'channels', 'agents'] as const)
      this.#table(breakdownSheet(report, breakdown, words));
    this.#table(trunksSheet(report, words));
    this.#paragraph(t('reportChartHelp.trunks'), { color: GREY });
    this.#table(breakdownSheet(report, 'trend', words));
    const { count } = this.#pdf.bufferedPageRange();
    const demo = report.totals.demoRows > 0 ? [t('reports.demo')] : [];
    for (let page = 0; page < count; page += 1) {
      const footer = ['Wardline', period, ...demo, `${String(page + 1)} / ${String(count)}`].join('    ');
      this.#pdf.switchToPage(page);
      this.#pdf
        .fontSize(8)
        .fillColor(GREY)
        .text(footer, LEFT, BOTTOM + 14, { lineBreak: false });
    }
  }

  #text(
    text: string,
    x: number,
    y: number,
    width: number,
    { size = 8, color = INK, align = 'left' }: TextStyle = {},
  ): void {
    // With a height, the library never starts a page of its own.
    this.#pdf
      .fontSize(size)
      .fillColor(color)
      .text(text, x, y, { width, height: BOTTOM, align, lineGap: 1.5 });
  }

  #heightOf(text: string, width: number, size = 8): number {
    return this.#pdf.fontSize(size).heightOfString(text, { width, lineGap: 1.5 });
  }

  /** @returns Whether a new page was started. */
  #keepRoom(height: number): boolean {
    if (this.#y + height <= BOTTOM) return false;
    this.#pdf.addPage();
    this.#y = LEFT;
    return true;
  }

  #paragraph(text: string, style: TextStyle): void {
    const height = this.#heightOf(text, WIDTH, style.size);
    this.#keepRoom(height);
    this.#text(text, LEFT, this.#y, WIDTH, style);
    this.#y += height + 4;
  }

  #heading(text: string, contentHeight: number): void {
    this.#y += 12;
    this.#keepRoom(22 + contentHeight);
    this.#paragraph(text, { size: 12 });
  }

  #cellText(cell: Cell): string {
    if (cell === null || typeof cell === 'string') return cell ?? '';
    const [value, unit] = cell;
    return unit === 'day' || unit === 'time' ? utcDayOf(value ?? 0) : this.#words.value(value, unit);
  }

  #table(
    { title, header, rows }: Sheet,
    widths = header.map((_, at) => (at === 0 ? 68 : (WIDTH - 68) / (header.length - 1))),
  ): void {
    const add = (cells: readonly Cell[], color: string): void => {
      const texts = cells.map((cell) => this.#cellText(cell));
      const height = 5 + Math.max(...texts.map((text, at) => this.#heightOf(text, (widths[at] ?? 0) - 8)));
      if (this.#keepRoom(height)) add(header, GREY);
      let x = LEFT;
      for (const [at, width] of widths.entries()) {
        const align = at > 0 && typeof rows[0]?.[at] !== 'string' ? 'right' : 'left';
        this.#text(texts[at] ?? '', x, this.#y + 3, width - 8, { color, align });
        x += width;
      }
      this.#y += height;
      this.#pdf.rect(LEFT, this.#y, WIDTH, 0.4).fill(RULE);
    };
    this.#heading(title, 60);
    for (const row of [header, ...rows]) add(row, row === header ? GREY : INK);
    this.#y += 4;
  }

  #trend(): void {
    const [pdf, { trend }, { t }] = [this.#pdf, this.#report, this.#words];
    this.#heading(t('reportChart.trend'), CHART_HEIGHT + 36);
    const legend = [
      ['kpi.answered', TEAL],
      ['kpi.abandoned', RED],
      ['metric.other', RULE],
      ['kpi.serviceLevel', AMBER],
    ] as const;
    for (const [at, [key, color]] of legend.entries()) {
      pdf.rect(LEFT + at * 90, this.#y + 1, 7, 7).fill(color);
      this.#text(t(key), LEFT + at * 90 + 11, this.#y, 78);
    }
    const [left, width, base] = [LEFT + AXIS_WIDTH, WIDTH - 2 * AXIS_WIDTH, this.#y + 20 + CHART_HEIGHT];
    const step = width / trend.length;
    const most = 2 * Math.ceil(Math.max(1, ...trend.map(({ figures }) => figures.offered)) / 2);
    for (const share of [0, 0.5, 1]) {
      const y = base - share * CHART_HEIGHT;
      pdf.rect(left, y, width, 0.4).fill(RULE);
      this.#text(String(share * most), LEFT, y - 4, AXIS_WIDTH - 4, { color: GREY, align: 'right' });
      this.#text(`${String(share * 100)}%`, left + width + 4, y - 4, AXIS_WIDTH, { color: AMBER });
    }
    for (const [at, { id, figures }] of trend.entries()) {
      const { offered, answered, abandoned } = figures;
      const x = left + (at + 0.5) * step;
      for (const [count, color] of [
        [offered, RULE],
        [answered + abandoned, RED],
        [answered, TEAL],
      ] as const) {
        const height = (count / most) * CHART_HEIGHT;
        if (count > 0) pdf.rect(x - step * 0.35, base - height, step * 0.7, height).fill(color);
      }
      const level = METRICS.serviceLevel.of(figures);
      if (level !== undefined)
        pdf.circle(x, base - (level / 100) * CHART_HEIGHT, Math.min(2.2, 0.4 + step / 4)).fill(AMBER);
      if (at % Math.ceil(trend.length / AXIS_LABELS_MAX) === 0)
        this.#text(id.slice(-5), x - 20, base + 4, 40, { color: GREY, align: 'center' });
    }
    this.#y = base + 16;
  }

  #heatMap(): void {
    const [{ heatMap }, { t }] = [this.#report, this.#words];
    const [width, height] = [(WIDTH - AXIS_WIDTH) / 24, 14];
    const most = Math.max(1, ...heatMap.flat());
    this.#heading(t('reportChart.heatMap'), 8 * height);
    for (const [weekday, key] of WEEKDAYS.entries()) {
      const y = this.#y + (weekday + 1) * height;
      this.#text(t(key), LEFT, y + 2, AXIS_WIDTH, { color: GREY });
      for (const [hour, count] of (heatMap[weekday] ?? []).entries()) {
        const x = LEFT + AXIS_WIDTH + hour * width;
        if (weekday === 0) this.#text(String(hour), x, this.#y + 2, width, { color: GREY, align: 'center' });
        this.#pdf
          .save()
          .rect(x, y, width - 1, height - 1)
          .fillOpacity(0.06 + (0.8 * count) / most)
          .fill(TEAL)
          .restore();
        if (count > 0) this.#text(String(count), x - 4, y + 3, width + 7, { size: 6, align: 'center' });
      }
    }
    this.#y += 8 * height;
  }

  #bars(title: string, shares: ReturnType<typeof sharesOf>): void {
    const [words, height] = [this.#words, 13];
    const most = Math.max(1, ...shares.map(({ contacts }) => contacts));
    this.#heading(title, Math.min(shares.length, 10) * height);
    if (shares.length === 0) this.#paragraph(words.t('common.nothing'), { color: GREY });
    for (const { name, contacts, percent } of shares) {
      const rowHeight = Math.max(height, this.#heightOf(name, 125));
      const length = (contacts / most) * 270;
      this.#keepRoom(rowHeight);
      this.#text(name, LEFT, this.#y, 125);
      if (contacts > 0) this.#pdf.rect(LEFT + 130, this.#y, length, 9).fill(TEAL);
      this.#text(
        `${words.value(contacts, 'count')} (${words.value(percent, 'percent')})`,
        LEFT + 135 + length,
        this.#y,
        90,
      );
      this.#y += rowHeight;
    }
  }
}

/** @throws REPORT_FONT_MISSING */
export async function writePdf(input: {
  readonly report: Report;
  readonly vocabulary: Vocabulary;
  readonly zone: string;
  readonly nowWallMs: number;
}): Promise<Buffer> {
  const { report, vocabulary, zone, nowWallMs } = input;
  const words = wordsOf(vocabulary);
  const pdf = await createPdf(words.title, words.language, nowWallMs);
  new ReportPdf(pdf, report, words).write(zone);
  pdf.end();
  return buffer(pdf);
}
