/** Serves the patient's link, one question at a time. The pages have no script, set no cookie and load nothing else. */
import { randomBytes } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { escapeHtml, formOf, renderFrame } from '#cluster/base/patient-frame.js';
import { findDate } from '#cluster/base/written-text.js';
import {
  choicesOf,
  kindOf,
  TEXT_LENGTH_MAX,
  textIn,
} from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { FormResponse } from '#cluster/rules/surveys/form.js';
import { answer, decline, findCurrent, verify } from './answers.js';
import { stepOf, type Respondent } from './model/step.js';
import { readHospitalName } from '../../base/number-plan-source.js';
import { retryIfChanged } from '../../base/retry-if-changed.js';
import { hashLink } from './link-tokens.js';
import { PAGE_TEXTS, shortName } from './patient-texts.js';
import type { ProgrammeParts } from './parts.js';

type Language = Respondent['language'];

const STATUSES = {
  done: 200,
  worrying: 200,
  emergency: 200,
  declined: 200,
  locked: 403,
  closed: 404,
  unavailable: 503,
} as const;

/** Many of these patients are old, so the text and the choices are large. */
const STYLE = `
body{font-size:18px}
h1{color:#566364;font-size:16px}
legend{padding:0 0 10px;font-size:20px;font-weight:600}
fieldset label{margin:0 0 8px;padding:12px;border:1px solid #8a9797;border-radius:6px}
[type=radio]{margin:0 10px 0 0}
summary{color:#566364;font-size:14px}
[role=alert]{font-weight:600}`;

interface Page {
  readonly status: number;
  readonly content: string;
  readonly hasSwitch?: boolean;
}

/** @param notice HTML that precedes the message. */
function messagePage(message: keyof typeof STATUSES, language: Language, notice = ''): Page {
  const role = message === 'emergency' || message === 'unavailable' ? 'alert' : 'status';
  return {
    status: STATUSES[message],
    content: `${notice}<p role="${role}">${PAGE_TEXTS[language][message]}</p>`,
  };
}

function identifyPage(name: string, isWrong: boolean, language: Language, notice: string): Page {
  const words = PAGE_TEXTS[language];
  const content = `${notice}<p>${words.identify.split('{name}').join(escapeHtml(name))}</p>
${isWrong ? `<p role="alert">${words.wrong}</p>` : ''}<form method="post" autocomplete="off">
<label>${words.birthDate}<input name="birth" required inputmode="numeric" maxlength="20"></label>
<button>${words.next}</button></form>`;
  return { status: isWrong ? 400 : 200, content, hasSwitch: true };
}

function renderInput(question: Question, language: Language): string {
  const words = PAGE_TEXTS[language];
  const kind = kindOf(question);
  if (kind === 'comment')
    return `<textarea name="value" rows="4" maxlength="${String(TEXT_LENGTH_MAX)}" aria-labelledby="question" placeholder="${words.optional}"></textarea>`;
  if (kind === 'number') {
    const help = words.number.replace('{min}', String(question.min)).replace('{max}', String(question.max));
    return `<input name="value" inputmode="decimal" maxlength="8" aria-labelledby="question"> ${escapeHtml(question.unit ?? '')}<p>${help}</p>`;
  }
  const choices = choicesOf(question).map(
    ({ value, texts }) =>
      `<label><input type="radio" name="value" value="${value}" required>${escapeHtml(textIn(texts, language))}</label>`,
  );
  return (kind === 'choice' ? choices : choices.toReversed()).join('');
}

function questionPage(asked: Question, { secret, language }: Respondent, notice: string): Page {
  const words = PAGE_TEXTS[language];
  const question = `<input type="hidden" name="question" value="${asked.id}">
<fieldset><legend id="question">${escapeHtml(textIn(asked.texts, language))}</legend>${renderInput(asked, language)}</fieldset>
<button>${words.next}</button>`;
  const content = `${notice}${formOf(secret, question, 'autocomplete="off"')}
<details><summary>${words.decline}</summary>${formOf(secret, `<button name="decline">${words.declineConfirm}</button>`)}</details>`;
  return { status: 200, content };
}

/** Turns a date such as `1950.5.17` into `19500517`. */
const digitsOf = (date: string): string => (findDate(date) ?? date.normalize('NFKC')).replaceAll(/\D/g, '');

async function visit(
  parts: ProgrammeParts,
  token: string,
  form: URLSearchParams,
  respondent: Respondent,
): Promise<Page> {
  const { language } = respondent;
  let contact = await findCurrent(parts, 'token_hash = ?', await hashLink(parts, token));
  if (contact === undefined) return messagePage('closed', language);
  const [birth, questionId] = [form.get('birth'), form.get('question')];
  const isRepeated = contact.answers.some((one) => one.questionId === questionId);
  const answered = contact.answers.length;
  if (birth !== null) contact = await verify(parts, contact, respondent, digitsOf(birth));
  else if (questionId !== null)
    contact = await answer(parts, contact, respondent, { questionId, value: form.get('value') ?? '' });
  const step = stepOf(contact, respondent, nowOf(parts.clock));
  // The session may have expired, or the plan ended, while the patient was choosing an alarming answer.
  const unsaved = questionId === null ? '' : `<p role="alert">${PAGE_TEXTS[language].unsaved}</p>`;
  if (step.kind === 'identify') {
    const followed = await parts.patients.find(contact.patientRef);
    return identifyPage(shortName(followed?.patient.name), birth !== null, language, unsaved);
  }
  if (step.kind === 'locked' || step.kind === 'closed') return messagePage(step.kind, language, unsaved);
  // A patient who goes back to report a symptom must not believe that the hospital has been told.
  const notice = isRepeated ? `<p role="alert">${PAGE_TEXTS[language].repeated}</p>` : '';
  if (step.kind !== 'question') return messagePage(step.kind, language, notice);
  const problem =
    contact.answers.length < answered ? 'pressure' : step.question.id === questionId && 'invalid';
  const invalid = problem ? `<p role="alert">${PAGE_TEXTS[language][problem]}</p>` : '';
  if (!form.has('decline')) return questionPage(step.question, respondent, notice + invalid);
  await decline(parts, contact);
  return messagePage('declined', language);
}

/** Never rejects. */
export async function serveLinkPage(
  parts: ProgrammeParts,
  request: Readonly<Record<'token' | 'body' | 'language', string>>,
): Promise<FormResponse> {
  const language = request.language.startsWith('en') ? 'en' : 'zh';
  const form = new URLSearchParams(request.body);
  const secret = form.has('birth') ? randomBytes(16).toString('base64url') : (form.get('session') ?? '');
  let page = messagePage('unavailable', language);
  let hospital = '';
  try {
    hospital = await readHospitalName(parts.store, language);
    if (parts.isServing())
      page = await retryIfChanged(() =>
        visit(parts, request.token, form, { channel: 'link', secret, language }),
      );
  } catch (error) {
    parts.log.warn({ err: error }, 'cannot serve a follow-up questionnaire');
  }
  const { status, content, hasSwitch = false } = page;
  const words = PAGE_TEXTS[language];
  const title = hospital === '' ? words.title : `${escapeHtml(hospital)} · ${words.questionnaire}`;
  const frame = { title, emergency: words.footer };
  return {
    status,
    html: renderFrame(language, frame, `<h1>${title}</h1>${content}`, { hasSwitch, style: STYLE }),
  };
}
