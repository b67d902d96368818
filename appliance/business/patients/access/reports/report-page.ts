/** The pages on which a patient reads a report. They have no script, set no cookie and load nothing else. Pure. */
import { escapeHtml, formOf, renderFrame } from '#cluster/base/patient-frame.js';
import type { FormResponse } from '#cluster/rules/surveys/form.js';
import type { OwnReport } from './patient-reports.js';

const zh = {
  title: '我的报告',
  emergency: '如有急症，请立即拨打 120。',
  identify: '为保护隐私，请先核实身份。验证码将发送到就诊人在医院登记的手机。',
  birth: '就诊人的出生日期（如 19800517）',
  sendCode: '发送验证码',
  codeSent: '请输入短信中的验证码。如未收到新短信，请使用最近一条验证码。',
  code: '短信验证码',
  next: '继续',
  restart: '重新核实身份',
  retry: '重试',
  open: '查看报告',
  back: '返回报告列表',
  none: '近 90 天内没有报告。',
  partial: '可能还有报告不能在线查看。请致电医院，由人工坐席为您查询。',
  pending: '尚未完成。',
  atHospital: '已出，不提供在线查看。请及时联系开单医生或到医院领取。',
  corrected: '本报告经过更正，请以此版本为准。',
  advice: '本页不含图像，以医院出具的正式报告为准。请由医生解读，不要自行调整用药。',
  laboratory: '检验报告',
  imaging: '影像报告',
  functional: '功能检查报告',
  pathology: '病理报告',
  other: '报告',
  mismatch: '信息不符。请输入就诊人的 8 位出生日期，或身份证号的最后 6 位数字（不含 X）。',
  ambiguous: '请改填就诊人身份证号的最后 6 位数字（不含 X）。',
  notVerified: '暂时无法核实身份。请稍后再试，或致电医院。',
  wrongCode: '验证码不正确，请重新输入。',
  codeEnded: '验证码已失效，请重新核实身份。',
  withheld: '这份报告现在不能在线查看，请联系开单医生。',
  closed: '链接无效或已过期。请通过电话或在线咨询重新查询报告。',
  unavailable: '报告暂时不能在线查看。请稍后再试，或致电医院，由人工坐席为您查询。',
};

const en: typeof zh = {
  title: 'My reports',
  emergency: 'In an emergency, call 120 now.',
  identify: "Please confirm who you are. We will send a code to the patient's registered mobile number.",
  birth: "The patient's date of birth, such as 19800517",
  sendCode: 'Send the code',
  codeSent: 'Enter the code from the text message. If no new message arrives, use the latest code.',
  code: 'SMS code',
  next: 'Continue',
  restart: 'Start again',
  retry: 'Try again',
  open: 'Open the report',
  back: 'Back to the list',
  none: 'There are no reports from the last 90 days.',
  partial:
    'You may have other reports that are not available online. Call the hospital, and an agent will help you.',
  pending: 'Not ready yet.',
  atHospital: 'Ready, but not available online. Please contact your doctor or collect it promptly.',
  corrected: 'This report has been corrected. It replaces the earlier version.',
  advice:
    "This page has no images, and does not replace the hospital's signed report. Ask your doctor what it means before you change any medicine.",
  laboratory: 'Laboratory report',
  imaging: 'Imaging report',
  functional: 'Functional test report',
  pathology: 'Pathology report',
  other: 'Report',
  mismatch:
    "That does not match. Enter the patient's date of birth, or the last six digits of the ID number without any X.",
  ambiguous: "Enter the last six digits of the patient's ID number instead, without any X.",
  notVerified: 'We cannot confirm who you are now. Try again later, or call the hospital.',
  wrongCode: 'The code is wrong. Please try again.',
  codeEnded: 'The code is no longer valid. Please start again.',
  withheld: 'This report is not available online now. Please contact your doctor.',
  closed: 'The link is invalid or has expired. Ask for your reports again by phone or in the chat.',
  unavailable:
    'Reports are not available online at the moment. Try again later, or call the hospital for an agent.',
};

const STATUSES = {
  mismatch: 400,
  ambiguous: 400,
  wrongCode: 400,
  codeEnded: 400,
  notVerified: 403,
  withheld: 403,
  closed: 404,
  unavailable: 503,
} as const;

type Words = typeof zh;

export type ReportPage = { readonly problem?: keyof typeof STATUSES } & (
  | { readonly step: 'identify' | 'end' }
  | { readonly step: 'code' | 'retry'; readonly session: string }
  | {
      readonly step: 'list';
      readonly session: string;
      readonly name: string;
      readonly reports: readonly OwnReport[];
      readonly isPartial: boolean;
    }
  | { readonly step: 'report'; readonly session: string; readonly name: string; readonly report: OwnReport }
);

function renderHeading({ title, kind, date }: OwnReport, words: Words): string {
  return `<h2>${escapeHtml(title ?? words[kind ?? 'other'])} <span class="hint">${escapeHtml(date)}</span></h2>`;
}

/** Every withheld report has the same words, because the reason would disclose a finding. */
function renderItem(report: OwnReport, words: Words): string {
  const state =
    report.released === undefined
      ? `<p>${report.isReady ? words.atHospital : words.pending}</p>`
      : `<button name="report" value="${escapeHtml(report.ref)}">${words.open}</button>`;
  return renderHeading(report, words) + state;
}

function renderContent(page: ReportPage, words: Words): string {
  switch (page.step) {
    case 'end':
      return '';
    case 'identify':
      return `<p>${words.identify}</p><form method="post" autocomplete="off">
<label>${words.birth}<input name="birth" required inputmode="numeric" maxlength="20"></label><button>${words.sendCode}</button></form>`;
    case 'code': {
      const fields = `<label>${words.code}<input name="code" required pattern="[0-9]{6,10}" inputmode="numeric" autocomplete="one-time-code"></label><button>${words.next}</button>`;
      return `<p>${words.codeSent}</p>${formOf(page.session, fields)}${formOf('', `<button class="plain">${words.restart}</button>`)}`;
    }
    case 'retry':
      return formOf(page.session, `<button>${words.retry}</button>`);
    case 'list': {
      const items = page.reports.map((one) => renderItem(one, words)).join('');
      const doubt = page.isPartial ? `<p>${words.partial}</p>` : '';
      return formOf(page.session, items + doubt || `<p>${words.none}</p>`);
    }
    case 'report': {
      const { status, text = '' } = page.report.released ?? {};
      return `${renderHeading(page.report, words)}${status === 'corrected' ? `<p role="alert">${words.corrected}</p>` : ''}
<p class="text">${escapeHtml(text)}</p><p class="hint">${words.advice}</p>${formOf(page.session, `<button class="plain">${words.back}</button>`)}`;
    }
  }
}

export function renderReportPage(page: ReportPage, language: 'zh' | 'en'): FormResponse {
  const words = { zh, en }[language];
  const { problem } = page;
  const content = [
    `<h1>${words.title}</h1>`,
    'name' in page ? `<p class="hint">${escapeHtml(page.name)}</p>` : '',
    problem === undefined ? '' : `<p role="alert">${words[problem]}</p>`,
    renderContent(page, words),
  ];
  return {
    status: problem === undefined ? 200 : STATUSES[problem],
    html: renderFrame(language, words, content.join(''), 'session' in page ? { session: page.session } : {}),
  };
}
