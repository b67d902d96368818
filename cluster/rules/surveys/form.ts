/** The survey form that patients see. It has no script and loads nothing else, and the same code serves it everywhere. */
import { escapeHtml, renderFrame } from '../../base/patient-frame.js';
import { QUESTIONS_MAX, type FormQuestion } from '../../schema/survey-types.js';
import { choicesOf, TEXT_LENGTH_MAX, textIn } from '../questionnaires/model/questionnaire.js';

/** What a survey link shows. `closed` stands for both an expired link and an unknown one. */
export type SurveyPage =
  | { readonly state: 'open' | 'incomplete'; readonly questions: readonly FormQuestion[] }
  | { readonly state: 'thanks' | 'used' | 'closed' | 'unavailable' };

export interface FormRequest {
  /** An outside service does not know it. */
  readonly hospital?: string;
  /** The value of the query parameter `lang`, or else of the header Accept-Language. */
  readonly language: string | undefined;
  /** The submitted values, which an incomplete form shows again. */
  readonly values: readonly string[];
}

export interface FormResponse {
  readonly status: number;
  readonly html: string;
}

const TEXTS = {
  zh: {
    title: '服务满意度评价',
    optional: '（选填）',
    comment: '请勿填写姓名或证件号码。',
    submit: '提交',
    emergency: '如有急症，请立即拨打 120。',
    incomplete: '请回答第一题；留言不能超过 500 字。',
    thanks: '评价已提交，感谢您的反馈。',
    used: '此问卷已提交，感谢您的反馈。',
    closed: '链接无效或已过期。',
    unavailable: '服务暂时不可用，请稍后再试。',
  },
  en: {
    title: 'Rate our service',
    optional: ' (optional)',
    comment: 'Please do not enter names or ID numbers.',
    submit: 'Submit',
    emergency: 'In an emergency, call 120 now.',
    incomplete: 'Please answer the first question. A comment may have 500 characters.',
    thanks: 'Thank you. Your answers have been submitted.',
    used: 'This survey has already been submitted. Thank you.',
    closed: 'This link is not valid, or has expired.',
    unavailable: 'The survey is not available at the moment. Please try again later.',
  },
} as const;

type Language = keyof typeof TEXTS;

const STATUSES = {
  open: 200,
  thanks: 200,
  used: 200,
  incomplete: 400,
  closed: 404,
  unavailable: 503,
} as const;

/** The choices are in a row, so that a whole survey fits on a phone's screen. */
const STYLE = `
body{font-size:15px;line-height:1.4}
fieldset{margin-bottom:12px}
legend{padding:0 0 6px}
fieldset div{display:flex}
label{flex:1;margin:0;padding:6px 2px;border:1px solid #c5cfcf;border-radius:6px;font-size:12px;text-align:center;cursor:pointer}
label+label{margin-left:4px}
input{display:block;margin:0 auto 2px}
textarea{font-size:16px}`;

function renderQuestion({ kind, texts }: FormQuestion, at: number, language: Language, given = ''): string {
  const words = TEXTS[language];
  const name = `q${String(at)}`;
  const legend = `<legend id="${name}">${escapeHtml(texts[language])}${at === 0 ? '' : words.optional}</legend>`;
  if (kind === 'comment') {
    const attributes = `maxlength="${String(TEXT_LENGTH_MAX)}" placeholder="${words.comment}"`;
    return `<fieldset>${legend}<textarea name="${name}" aria-labelledby="${name}" ${attributes}>${escapeHtml(given)}</textarea></fieldset>`;
  }
  const choices = choicesOf({ id: name, kind, texts }).map(({ value, texts: label }) => {
    const flags = `${at === 0 ? ' required' : ''}${value === given ? ' checked' : ''}`;
    return `<label><input type="radio" name="${name}" value="${value}"${flags}>${textIn(label, language)}</label>`;
  });
  return `<fieldset>${legend}<div>${choices.toReversed().join('')}</div></fieldset>`;
}

function renderContent(page: SurveyPage, language: Language, values: readonly string[]): string {
  const words = TEXTS[language];
  if (!('questions' in page)) return `<p role="status">${words[page.state]}</p>`;
  const problem = page.state === 'incomplete' ? `<p role="alert">${words.incomplete}</p>` : '';
  const questions = page.questions.map((question, at) => renderQuestion(question, at, language, values[at]));
  return `${problem}<form method="post">${questions.join('')}<button>${words.submit}</button></form>`;
}

export function renderSurveyPage(page: SurveyPage, request: FormRequest): FormResponse {
  const language = request.language?.startsWith('en') === true ? 'en' : 'zh';
  const words = TEXTS[language];
  const title = [escapeHtml(request.hospital ?? ''), words.title].filter(Boolean).join(' · ');
  const content = `<h1>${title}</h1>${renderContent(page, language, request.values)}`;
  return { status: STATUSES[page.state], html: renderFrame(language, words, content, { style: STYLE }) };
}

/** Reads a submitted form, whose media type is application/x-www-form-urlencoded. */
export function readFormValues(body: string): readonly string[] {
  const fields = new URLSearchParams(body);
  return Array.from({ length: QUESTIONS_MAX }, (_, at) => fields.get(`q${String(at)}`) ?? '');
}
