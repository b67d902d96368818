/** Lays out a signed consent form, or its withdrawal. The form is in the language that the signer read; labels are in both. */
import { dateTimeText } from '#cluster/base/calendar.js';
import type { Consent, ConsentEvent } from '#cluster/contracts/consents.js';
import { createPdf, MARGIN } from '#cluster/pdf/create-pdf.js';
import { SIGNATURE_PAD, type ConsentEventKind } from '#cluster/schema/consent-types.js';
import { PATIENT_TEXTS } from '../patient-texts.js';
import type { SignJob } from './jobs.js';

const [INK, GREY, RULE, RED] = ['#1c2530', '#5b6773', '#c9d3de', '#b42318'];
const LABEL_WIDTH = 150;
const DRAWING_SCALE = 0.3;
const DEMO_NOTICE = '演示文件，不具有法律效力  DEMO: THIS DOCUMENT HAS NO LEGAL FORCE';
const RELATIONS = {
  self: '患者本人 The patient',
  guardian: '监护人 Guardian',
  relative: '近亲属 Close relative',
};
const FACTORS: Readonly<Record<string, string>> = {
  totp: '动态口令 Authenticator code',
  passkey: '通行密钥 Passkey',
  demo: '无（演示账号） None (demo account)',
};
const WITHDRAWAL = {
  zh: '对上述文件的同意已撤回。撤回不影响此前已依据该同意进行的活动。',
  en: 'The consent to the form named above has been withdrawn. This does not affect what was done under it before.',
};
const SIGNATURE_NOTICE = `本文件带有医院的数字签名和 RFC 3161 时间戳（PAdES B-T），任何改动都会使签名失效。打印件不含数字签名。
This file carries the hospital's digital signature and an RFC 3161 time stamp (PAdES B-T). Any change invalidates them. A printed copy has neither.`;

class Layout {
  readonly #pdf: PDFKit.PDFDocument;
  readonly #zone: string;

  constructor(pdf: PDFKit.PDFDocument, timeZone: string) {
    this.#pdf = pdf;
    this.#zone = timeZone;
  }

  write(text: string, { size = 10.5, color = INK, indent = 0, isCentred = false } = {}): void {
    const pdf = this.#pdf;
    const width = pdf.page.width - 2 * MARGIN - indent;
    pdf
      .fontSize(size)
      .fillColor(color)
      .text(text, MARGIN + indent, pdf.y, { width, lineGap: 3, align: isCentred ? 'center' : 'left' });
  }

  /** @param height The room that the section needs on this page. */
  section(title: string, height = 80): void {
    const pdf = this.#pdf;
    pdf.y += 10;
    this.#keepRoom(height);
    this.write(title, { size: 11.5 });
    pdf.rect(MARGIN, pdf.y, pdf.page.width - 2 * MARGIN, 0.6).fill(RULE);
    pdf.y += 6;
  }

  /** An empty value is left out. */
  field(label: string, value: string | null | undefined): void {
    if (value === undefined || value === null || value === '') return;
    const top = this.#keepRoom(30);
    this.write(label, { size: 9, color: GREY });
    this.#pdf.y = top;
    this.write(value, { size: 9, indent: LABEL_WIDTH });
  }

  time(label: string, wallMs: number | undefined): void {
    this.field(label, wallMs === undefined ? '' : `${dateTimeText(wallMs, this.#zone)} (${this.#zone})`);
  }

  drawing(path: string): void {
    const pdf = this.#pdf;
    pdf
      .save()
      .translate(MARGIN + LABEL_WIDTH, pdf.y)
      .scale(DRAWING_SCALE);
    pdf.path(path).lineWidth(4).lineCap('round').lineJoin('round').stroke(INK).restore();
    pdf.y += SIGNATURE_PAD.height * DRAWING_SCALE;
  }

  /** Adds the margins' texts to every page. */
  finish(footer: string, isDemo: boolean): void {
    const pdf = this.#pdf;
    const { count } = pdf.bufferedPageRange();
    for (let index = 0; index < count; index += 1) {
      pdf.switchToPage(index);
      const numbered = `${footer}    ${String(index + 1)} / ${String(count)}`;
      pdf
        .fontSize(8)
        .fillColor(GREY)
        .text(numbered, MARGIN, pdf.page.height - 36, { lineBreak: false });
      if (!isDemo) continue;
      pdf.fontSize(12).fillColor(RED);
      pdf.text(DEMO_NOTICE, (pdf.page.width - pdf.widthOfString(DEMO_NOTICE)) / 2, 24, { lineBreak: false });
    }
  }

  #keepRoom(height: number): number {
    const pdf = this.#pdf;
    if (pdf.y + height > pdf.page.height - MARGIN) pdf.addPage();
    return pdf.y;
  }
}

const findEvent = ({ events }: Consent, kind: ConsentEventKind): ConsentEvent | undefined =>
  events.find((event) => event.kind === kind);

function addAct(page: Layout, event: ConsentEvent | undefined): void {
  const { staff, factor = '', browser, reason, wallMs } = event ?? {};
  page.field('人员 Staff member', staff && `${staff.name} (${staff.accountId})`);
  page.time('时间 Time', wallMs);
  page.field('双因素认证 Second factor', FACTORS[factor]);
  page.field('身份验证 Identity check', browser && `短信验证码 One-time code sent to ${browser.phone}`);
  page.time('验证时间 Code entered', browser?.verifiedWallMs);
  page.field('网络地址 IP address', browser?.address);
  page.field('原因 Reason', reason);
}

function addForm(page: Layout, consent: Consent, language: 'zh' | 'en'): void {
  const { texts, details, signature } = consent;
  page.section('告知内容 Information');
  page.write(texts[language]);
  if (details !== '') {
    page.section('补充说明 Details for this patient');
    page.write(details);
  }
  page.section('患方签名 Signature for the patient', 220);
  page.write(PATIENT_TEXTS[language].agree);
  if (signature !== null && signature.drawing !== '') page.drawing(signature.drawing);
  page.field('键入的姓名 Typed name', signature?.name);
  page.field('签署人 Signed by', signature && RELATIONS[signature.relation]);
  addAct(page, findEvent(consent, 'signed'));
  page.section('医师签名 Countersignature');
  addAct(page, findEvent(consent, 'countersigned'));
}

export async function layOutDocument({
  document,
  config,
  timeZone,
  nowWallMs,
}: SignJob): Promise<PDFKit.PDFDocument> {
  if (document === undefined)
    return (await createPdf('Test', 'en', nowWallMs)).text('Test of the signing settings');
  const { kind, consent } = document;
  const { id, patient, templateId, templateVersion } = consent;
  const language = consent.signature?.language ?? 'zh';
  const title = kind === 'consent' ? consent.titles[language] : '撤回同意 Withdrawal of consent';
  const pdf = await createPdf(title, language, nowWallMs);
  const page = new Layout(pdf, timeZone);
  page.write(consent.hospital[language], { size: 12, isCentred: true });
  page.write(title, { size: 18, isCentred: true });
  pdf.y += 8;
  page.field('患者 Patient', patient.name);
  page.field('患者编号 Patient ID', patient.id);
  page.field('出生日期 Date of birth', patient.birthDate);
  page.field('文件 Form', `${consent.titles[language]} (${templateId}, v${String(templateVersion)})`);
  page.field('通话及录音 Call and recording', consent.callId);
  if (kind === 'consent') addForm(page, consent, language);
  else {
    page.time('签署时间 Signed', findEvent(consent, 'signed')?.wallMs);
    page.section('撤回 Withdrawal');
    page.write(WITHDRAWAL[language]);
    addAct(page, findEvent(consent, 'withdrawn'));
  }
  page.section("医院签章 The hospital's signature");
  page.write(SIGNATURE_NOTICE, { size: 8.5, color: GREY });
  page.finish(id, consent.isDemo || config.settings.provider === 'demo');
  return pdf;
}
