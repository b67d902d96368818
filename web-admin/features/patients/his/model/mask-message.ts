/** Masks the values of a logged message and keeps its structure. Whatever is not recognised is masked. Pure. */
import type { MessageContent } from '#cluster/contracts/business.js';

/** A line break in a text can start a line with any three letters, such as HIV, so only the names of HL7 v2 are shown. */
const SEGMENTS =
  'AI[GLPS]|AL1|ARQ|DG1|DS[CP]|ERR|EVN|FT1|GT1|IN[1-3]|MRG|MS[AH]|NK1|NTE|OB[RX]|ORC|PD1|PID|PR1|PV[12]|QAK|QPD|QR[DF]|RCP|RGS|ROL|RX[ACDEGOR]|SCH|SFT|SPM|TQ[12]|TXA|Z[A-Z0-9]{2}';
/** In each pattern, the first group is kept and any other match is masked. */
const HL7 = new RegExp(
  String.raw`(^MSH(?:\|[^|\n]{0,60}){1,11}|^MSA\|[AC][AER]|^(?:${SEGMENTS})(?=\|))|[^|^~&\r\n]+`,
  'gm',
);
const REQUEST_LINE = /(^[A-Z]+ https?:\/\/[^/?\s]+|\/[A-Z][A-Za-z]+(?=[/?]|$)|[?&]\w+=)|[^/?&]+/g;
const JSON_TEXT =
  /("(?:resourceType|status|severity)" ?: ?"[A-Za-z-]{1,30}"|"[A-Za-z_]{1,40}" ?:)|"(?:[^"\\]|\\.)*"?|[^\s{}[\],:"]+/g;
/** Also matches the tags of XML that is nested as text. */
const XML =
  /((?:<|&lt;)[/?]?[A-Za-z][\w:.-]*|\s[A-Za-z][\w:.-]{0,40}=(?="|&quot;)|<!\[CDATA\[|&(?:lt|gt|amp|quot);|&#1[03];)|[^\s<>&"'/?\]]+/g;

const apply = (pattern: RegExp, text: string): string =>
  text.replaceAll(pattern, (_, kept: string | undefined) => kept ?? '*');

function maskBody(text: string): string {
  if (/^\s*MSH\|/.test(text)) return apply(HL7, text.replaceAll(/\r\n?/g, '\n'));
  if (/^\s*[{[]/.test(text)) return apply(JSON_TEXT, text);
  if (/^\s*</.test(text)) return apply(XML, text);
  return text === '' ? '' : '*';
}

function maskText(text: string): string {
  const [head] = /^(?:HTTP \d{3}|[A-Z]{3,4} https?:\/\/\S+)(?=\n|$)/.exec(text) ?? [];
  if (head === undefined) return maskBody(text);
  const shown = head.startsWith('HTTP ') ? head : apply(REQUEST_LINE, head);
  return `${shown}\n\n${maskBody(text.slice(head.length).trim())}`.trim();
}

/** A problem is Wardline's own sentence, which may quote a value of the message. */
const maskProblem = (problem: string): string => problem.replaceAll(/"[^"]*"|\d{6,}|[^ -~]+/g, '*');

export function maskMessage({ request, response, problem }: MessageContent): MessageContent {
  return {
    request: maskText(request),
    ...(response === undefined ? {} : { response: maskText(response) }),
    ...(problem === undefined ? {} : { problem: maskProblem(problem) }),
  };
}
