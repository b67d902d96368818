/** Lays out the compliance checks as a PDF. */
import { buffer } from 'node:stream/consumers';
import { dateTimeText } from '#cluster/base/calendar.js';
import { createPdf } from '#cluster/pdf/create-pdf.js';
import { textsOf } from '../../platform/operations/texts.js';
import { describeCheck } from './model/describe-check.js';
import type { Check } from './checks.js';

const [INK, GREY] = ['#1c2530', '#5b6773'];
const STATE_COLORS = { met: '#13795b', notMet: '#b42318', unknown: '#8a5a00', notApplicable: GREY };
/** In points. A check does not start this close to the bottom margin. */
const CHECK_HEIGHT = 90;

/** @throws REPORT_FONT_MISSING */
export async function renderReport(input: {
  readonly checks: readonly Check[];
  readonly settings: Readonly<Record<'siteId' | 'node' | 'version' | 'zone', string>>;
  readonly language: 'zh' | 'en';
  readonly messages: Readonly<Record<string, string>>;
  readonly exportedBy: string;
  readonly nowWallMs: number;
}): Promise<Buffer> {
  const { checks, settings, language, messages, exportedBy, nowWallMs } = input;
  const texts = textsOf(messages, settings.zone);
  const t = (key: string, params?: Record<string, string>): string => texts.find(key, params) ?? key;
  const pdf = await createPdf(t('compliance.title'), language, nowWallMs);
  const write = (text: string, color = INK, size = 9.5): void => {
    pdf.fontSize(size).fillColor(color).text(text, { lineGap: 3 });
  };
  const time = `${dateTimeText(nowWallMs, texts.zone)} (${settings.zone})`;
  const { siteId, node, version } = settings;
  write(t('compliance.title'), INK, 18);
  write(t('compliance.origin', { siteId, node: node.toUpperCase(), version, time, exportedBy }));
  write(t('compliance.help'), GREY);
  for (const [index, check] of checks.entries()) {
    const { title, state, rule, findings, fix } = describeCheck(check, messages);
    pdf.moveDown();
    if (pdf.y + CHECK_HEIGHT > pdf.page.maxY()) pdf.addPage();
    write(`${String(index + 1)}. ${title}  [${state}]`, STATE_COLORS[check.state], 11.5);
    write(rule, GREY, 8.5);
    write([...findings, fix].join('\n').trim());
  }
  pdf.moveDown();
  write(t('compliance.notChecked'), GREY);
  pdf.end();
  return buffer(pdf);
}
