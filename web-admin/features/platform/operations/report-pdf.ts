/** Lays out a report as a PDF. */
import { buffer } from 'node:stream/consumers';
import { dateTimeText } from '#cluster/base/calendar.js';
import { createPdf, MARGIN } from '#cluster/pdf/create-pdf.js';
import type { Report } from '#ops/report/report.js';
import { MARK } from '#ops/report/signed-file.js';
import type { StepRecord } from '#ops/runner/plan.js';
import { textsOf } from './texts.js';
import {
  describeElapsed,
  describeKind,
  describeSeconds,
  describeStep,
  type OperationTexts,
} from './model/describe-operation.js';

const LABEL_WIDTH = 125;
const STATE_WIDTH = 62;
const DURATION_WIDTH = 55;
const [INK, GREY, RULE, GREEN, RED] = ['#1c2530', '#5b6773', '#c9d3de', '#13795b', '#b42318'];

function colorOf(state: string): string {
  if (state === 'done' || state === 'passed') return GREEN;
  return state === 'failed' || state === 'undoFailed' ? RED : GREY;
}

class Layout {
  readonly #pdf: PDFKit.PDFDocument;
  readonly #texts: OperationTexts;

  constructor(pdf: PDFKit.PDFDocument, texts: OperationTexts) {
    this.#pdf = pdf;
    this.#texts = texts;
  }

  t(key: string, params?: Readonly<Record<string, string>>): string {
    return this.#texts.find(key, params) ?? key;
  }

  write(text: string, { size = 9.5, color = INK, indent = 0, inset = 0 } = {}): void {
    const pdf = this.#pdf;
    const width = pdf.page.width - 2 * MARGIN - indent - inset;
    pdf
      .fontSize(size)
      .fillColor(color)
      .text(text, MARGIN + indent, pdf.y, { width, lineGap: 3 });
  }

  heading(text: string): void {
    const pdf = this.#pdf;
    pdf.y += 14;
    this.#keepRoom(80);
    this.write(text, { size: 12.5 });
    pdf.rect(MARGIN, pdf.y, pdf.page.width - 2 * MARGIN, 0.6).fill(RULE);
    pdf.y += 7;
  }

  field(key: string, value: string, { size = 9.5, color = INK } = {}): void {
    const top = this.#keepRoom(30);
    this.write(this.t(key), { color: GREY });
    this.#pdf.y = top;
    this.write(value, { size, color, indent: LABEL_WIDTH });
    this.#pdf.y += 2;
  }

  step(step: StepRecord, number: number): void {
    const pdf = this.#pdf;
    const { state, title, duration, findings, failure } = describeStep(step, this.#texts);
    const top = this.#keepRoom(45);
    pdf
      .fontSize(9.5)
      .fillColor(GREY)
      .text(duration, MARGIN, top, { width: pdf.page.width - 2 * MARGIN, align: 'right' });
    pdf.y = top;
    this.write(this.t(`stepState.${state}`), {
      color: colorOf(state),
      inset: pdf.page.width - 2 * MARGIN - STATE_WIDTH,
    });
    const stateBottom = pdf.y;
    pdf.y = top;
    const column = { indent: STATE_WIDTH, inset: DURATION_WIDTH };
    this.write(`${String(number)}. ${title}`, column);
    if (findings.length > 0) this.write(findings.join('; '), { ...column, size: 8.5, color: GREY });
    if (failure !== '') this.write(failure, { ...column, size: 8.5, color: RED });
    pdf.y = (pdf.y > top ? Math.max(pdf.y, stateBottom) : pdf.y) + 3;
  }

  addFooters(text: string): void {
    const pdf = this.#pdf;
    const { count } = pdf.bufferedPageRange();
    for (let index = 0; index < count; index += 1) {
      pdf.switchToPage(index);
      const footer = `${text}    ${String(index + 1)} / ${String(count)}`;
      pdf
        .fontSize(8)
        .fillColor(GREY)
        .text(footer, MARGIN, pdf.page.height - 36, { lineBreak: false });
    }
  }

  /** Starts a new page if less than `height` is left, and returns the current position. */
  #keepRoom(height: number): number {
    const pdf = this.#pdf;
    if (pdf.y + height > pdf.page.height - MARGIN) pdf.addPage();
    return pdf.y;
  }
}

function addSummary(page: Layout, { siteId, rtoMs, rpoMs, operation }: Report, texts: OperationTexts): void {
  const {
    state,
    startedWallMs,
    endedWallMs = startedWallMs,
    participants,
    abortedBy,
    nodeId,
    term,
  } = operation;
  const measured = (ms: number | null): string =>
    ms === null ? page.t('report.notMeasured') : describeSeconds(ms, texts);
  page.write(page.t('report.title', { title: describeKind(operation, texts) }), { size: 18 });
  page.write(page.t('report.scope'), { size: 8.5, color: GREY });
  page.heading(page.t('report.summary'));
  page.field('report.result', page.t(`operationState.${state}`), { color: colorOf(state) });
  page.field('report.site', siteId);
  page.field('report.started', `${dateTimeText(startedWallMs, texts.zone)} (${texts.zone})`);
  page.field(
    'report.ended',
    `${dateTimeText(endedWallMs, texts.zone)} (${describeElapsed(endedWallMs - startedWallMs, texts)})`,
  );
  page.field('report.participants', participants.join(', ') || page.t('operation.scheduled'));
  if (abortedBy !== undefined) page.field('report.abortedBy', abortedBy);
  page.field('report.node', nodeId.toUpperCase());
  if (term > 1) page.field('report.resumed', String(term - 1));
  page.field('report.rto', measured(rtoMs));
  page.field('report.rpo', measured(rpoMs));
}

function addAudit(
  page: Layout,
  { operation }: Report,
  cosigners: readonly string[],
  texts: OperationTexts,
): void {
  const { entry, index, inclusion, signedHead } = operation.proof;
  const { logId, size, rootHash } = signedHead.head;
  const hash = { size: 8 };
  page.field('report.entry', `${entry.entryId}, ${dateTimeText(entry.wallMs, texts.zone)}`);
  page.field(
    'report.position',
    page.t('report.positionValue', { logId, index: String(index), size: String(size) }),
  );
  page.field('report.digest', entry.detail['operationDigest'] ?? '', hash);
  page.field('report.root', rootHash, hash);
  page.field('report.inclusion', inclusion.join('\n') || '-', hash);
  page.field('report.cosigners', cosigners.join(', ') || page.t('report.none'));
}

/**
 * Returns the PDF, ready for `signFile`.
 * @throws REPORT_FONT_MISSING
 */
export async function renderPdf(input: {
  readonly report: Report;
  readonly language: string;
  readonly messages: Readonly<Record<string, string>>;
  readonly zone: string;
  readonly cosigners: readonly string[];
}): Promise<Buffer> {
  const { report, language, messages, zone, cosigners } = input;
  const texts = textsOf(messages, zone);
  const { operation } = report;
  const pdf = await createPdf(describeKind(operation, texts), language, operation.proof.entry.wallMs);
  const page = new Layout(pdf, texts);
  addSummary(page, report, texts);
  for (const { id, clause, stepIds } of report.sections) {
    page.heading(page.t(`report.section.${id}`, { clause: clause ?? '' }));
    if (id === 'audit') addAudit(page, report, cosigners, texts);
    else if (stepIds.length === 0) page.write(page.t('report.notExercised'), { color: GREY });
    for (const [index, step] of operation.steps.entries()) {
      if (id === 'plan') page.write(`${String(index + 1)}. ${describeStep(step, texts).title}`);
      else if (stepIds.includes(step.id)) page.step(step, index + 1);
    }
  }
  page.heading(page.t('report.signature'));
  page.write(page.t('report.verify'));
  page.addFooters(`Wardline    ${operation.operationId}`);
  pdf.end();
  const file = await buffer(pdf);
  // The signature is a comment after the cross-reference table, so it moves no object. Readers need the end unchanged.
  const at = file.lastIndexOf('startxref');
  return Buffer.concat([file.subarray(0, at), Buffer.from(`%${MARK}\n`), file.subarray(at)]);
}
