/** The pages that the patient sees. They load nothing else, and work without their script, which is the signature pad. */
import { createHash } from 'node:crypto';
import { escapeHtml, formOf, renderFrame } from '#cluster/base/patient-frame.js';
import type { Consent } from '#cluster/contracts/consents.js';
import { SIGNATURE_PAD, SIGNER_RELATIONS, type DocumentKind } from '#cluster/schema/consent-types.js';
import { PATIENT_TEXTS } from './patient-texts.js';

export const NAME_LENGTH_MAX = 60;
export const REASON_LENGTH_MAX = 500;
export const DRAWING_LENGTH_MAX = 16_000;

const STATUSES = {
  signed: 200,
  signedWithoutReceipt: 200,
  declined: 200,
  used: 410,
  locked: 403,
  closed: 404,
  unavailable: 503,
} as const;

interface IdentifyPage extends Pick<Consent, 'hospital' | 'isDemo'> {
  readonly step: 'identify';
  readonly phoneEnd: string;
  readonly hasCode: boolean;
  readonly problem?: 'wrongCode' | 'tooManyCodes' | 'sessionEnded';
}

interface FormPage {
  readonly consent: Consent;
  readonly session: string;
}

export type PatientPage =
  | IdentifyPage
  | (FormPage & { readonly step: 'read'; readonly problem?: 'incomplete' })
  | (FormPage & { readonly step: 'receipt'; readonly downloads: readonly DocumentKind[] })
  | { readonly step: 'end'; readonly message: keyof typeof STATUSES };

type Language = keyof typeof PATIENT_TEXTS;

/** Written for old phones and their built-in WeChat browser. It also asks for a name unless the patient has drawn, which iOS 12 cannot. */
const SCRIPT = `
var pad=document.querySelector('canvas'),pen=pad.getContext('2d'),fields=document.getElementById('sign').elements,last;
function check(){fields.name.required=fields.relation.value!=='self'||fields.drawing.value.split(/[ML]/).length<9}
function add(event,verb){
var box=pad.getBoundingClientRect(),scale=pad.width/box.width,
x=Math.round(Math.max(0,Math.min(pad.width,(event.clientX-box.left)*scale))),
y=Math.round(Math.max(0,Math.min(pad.height,(event.clientY-box.top)*scale)));
if(verb==='L'&&Math.abs(x-last[0])+Math.abs(y-last[1])<4||fields.drawing.value.length>${String(DRAWING_LENGTH_MAX - 10)})return;
if(verb==='L'){pen.beginPath();pen.moveTo(last[0],last[1]);pen.lineTo(x,y);pen.stroke()}
last=[x,y];fields.drawing.value+=verb+x+'.'+y;check()}
function clear(){pen.clearRect(0,0,pad.width,pad.height);fields.drawing.value='';check()}
pen.lineWidth=4;pen.lineCap='round';
pad.onpointerdown=function(event){pad.setPointerCapture(event.pointerId);add(event,'M')};
pad.onpointermove=function(event){if(last)add(event,'L')};
pad.onpointerup=pad.onpointercancel=function(){last=undefined};
fields.clear.onclick=clear;fields.relation.onchange=check;clear();pad.parentNode.hidden=!window.PointerEvent`;
const SCRIPT_SOURCE = `'sha256-${createHash('sha256').update(SCRIPT).digest('base64')}'`;

function renderIdentify({ phoneEnd, hasCode }: IdentifyPage, language: Language): string {
  const words = PATIENT_TEXTS[language];
  const entry = `<form method="post"><label>${words.code}<input name="code" required pattern="[0-9]{6,10}" inputmode="numeric" autocomplete="one-time-code"></label>
<button name="do" value="verify">${words.verify}</button></form>`;
  const request = `<button name="do" value="code"${hasCode ? ` class="plain">${words.sendAgain}` : `>${words.sendCode}`}</button>`;
  return `<h1>${words.title}</h1><p>${(hasCode ? words.codeSent : words.identify).replace('{phone}', phoneEnd)}</p>
${hasCode ? entry : ''}<form method="post">${request}</form>`;
}

function renderHeading({ titles, patientName, clinician }: Consent, language: Language): string {
  const words = PATIENT_TEXTS[language];
  return `<h1>${escapeHtml(titles[language])}</h1>
<p class="hint">${words.patient}${escapeHtml(patientName)}<br>${words.clinician}${escapeHtml(clinician.name)}</p>`;
}

/** Declining and withdrawing take two taps, so that neither happens by accident. */
function renderRefusal(session: string, action: 'decline' | 'withdraw', language: Language): string {
  const words = PATIENT_TEXTS[language];
  const fields = `<p>${words[`${action}Help`]}</p>
<label>${words.reason}<textarea name="reason" maxlength="${String(REASON_LENGTH_MAX)}"></textarea></label>
<button class="plain" name="do" value="${action}">${words[`${action}Confirm`]}</button>`;
  return `<details><summary>${words[action]}</summary>${formOf(session, fields)}</details>`;
}

function renderRead({ consent, session }: FormPage, language: Language): string {
  const words = PATIENT_TEXTS[language];
  const { width, height } = SIGNATURE_PAD;
  const details =
    consent.details && `<h2>${words.details}</h2><p class="text">${escapeHtml(consent.details)}</p>`;
  const relations = SIGNER_RELATIONS.map((one) => `<option value="${one}">${words[one]}</option>`);
  const fields = `<h2>${words.signature}</h2>
<label>${words.relation}<select name="relation">${relations.join('')}</select></label>
<div hidden>${words.draw}<canvas width="${String(width)}" height="${String(height)}" role="img" aria-label="${words.draw}"></canvas>
<button type="button" class="link" name="clear">${words.clear}</button></div><input type="hidden" name="drawing">
<label>${words.name}<input name="name" maxlength="${String(NAME_LENGTH_MAX)}" autocomplete="off"></label>
<label><input type="checkbox" name="agree" required>${words.agree}</label>
<button name="do" value="sign">${words.sign}</button>`;
  return `${renderHeading(consent, language)}<p class="text">${escapeHtml(consent.texts[language])}</p>${details}
${formOf(session, fields, 'id="sign"')}${renderRefusal(session, 'decline', language)}<script>${SCRIPT}</script>`;
}

function renderReceipt(
  { consent, session }: FormPage,
  downloads: readonly DocumentKind[],
  language: Language,
): string {
  const words = PATIENT_TEXTS[language];
  const { state } = consent;
  const status = state === 'complete' || state === 'withdrawn' ? words[state] : words.waiting;
  const buttons = downloads.map(
    (kind) => `<button name="download" value="${kind}">${words[`${kind}Download`]}</button>`,
  );
  return `${renderHeading(consent, language)}<p role="status">${status}</p>${formOf(session, buttons.join(''))}
${state === 'withdrawn' ? '' : renderRefusal(session, 'withdraw', language)}`;
}

function renderContent(page: PatientPage, language: Language): string {
  const words = PATIENT_TEXTS[language];
  if (page.step === 'end') return `<h1>${words.title}</h1><p role="status">${words[page.message]}</p>`;
  const { hospital, isDemo } = page.step === 'identify' ? page : page.consent;
  const problem = 'problem' in page ? `<p role="alert">${words[page.problem]}</p>` : '';
  const top = `${isDemo ? `<p class="demo">${words.demo}</p>` : ''}<p class="hint">${escapeHtml(hospital[language])}</p>${problem}`;
  if (page.step === 'identify') return top + renderIdentify(page, language);
  return (
    top + (page.step === 'read' ? renderRead(page, language) : renderReceipt(page, page.downloads, language))
  );
}

export function renderPatientPage(
  page: PatientPage,
  language: Language,
): { readonly status: number; readonly html: string; readonly scriptSource: string } {
  const words = PATIENT_TEXTS[language];
  const session = 'session' in page ? page.session : undefined;
  const html = renderFrame(language, words, renderContent(page, language), { session });
  const status = page.step === 'end' ? STATUSES[page.message] : 200;
  return { status: 'problem' in page ? 400 : status, html, scriptSource: SCRIPT_SOURCE };
}
