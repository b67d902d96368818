/** Builds and reads HL7 acknowledgements (HL7 v2.5 section 2.9). Pure. */
import { CHARSET_LABELS, type Envelope } from './charset.js';
import { CONDITIONS, segment, type Hl7Error, type Message } from './message.js';

export const VERSION = '2.5';
export const VERSION_PATTERN = /^2\.\d(\.\d)?$/;

export interface Refusal {
  /** `content`: the data is wrong. `header`: the message is unreadable or unsupported. `busy`: it may be sent again. */
  readonly kind: 'content' | 'header' | 'busy';
  readonly error: Hl7Error;
}

export interface ReplyOptions {
  readonly envelope: Envelope;
  readonly controlId: string;
  /** MSH-7 */
  readonly timestamp: string;
  readonly refusal?: Refusal | undefined;
  /** MSH-9 of an application response. Default: a general acknowledgement. */
  readonly type?: readonly string[];
}

const ORIGINAL_CODES = { accepted: 'AA', content: 'AE', header: 'AR', busy: 'AR' } as const;
const COMMIT_CODES = { accepted: 'CA', content: 'CE', header: 'CR', busy: 'CE' } as const;
/** The length of MSA-3. */
const TEXT_LENGTH_MAX = 80;

function errorSegment({ condition, location, message }: Hl7Error, version: string): string {
  const [name = '', field = ''] = location.split('-');
  const position = [name, name === '' ? '' : '1', field];
  const code = [String(condition), CONDITIONS[condition], 'HL70357'];
  // Before version 2.5 the segment had only one field.
  if (version < '2.5') return segment('ERR', { 1: [...position, [String(condition), message, 'HL70357']] });
  return segment('ERR', { 2: position, 3: code, 4: 'E', 8: message });
}

/** Builds MSH, MSA and ERR of a reply, in the version and the acknowledgement mode of the request. */
export function buildReply({ envelope, controlId, timestamp, refusal, type }: ReplyOptions): string {
  const request = envelope.head?.header;
  const echo = (field: number): string[] => request?.field(field).components() ?? [];
  const requestedVersion = request?.get(12) ?? '';
  const version = VERSION_PATTERN.test(requestedVersion) ? requestedVersion : VERSION;
  const wantsCommit = ['AL', 'SU', 'ER'].includes(request?.get(15) ?? '');
  const codes = wantsCommit && type === undefined ? COMMIT_CODES : ORIGINAL_CODES;
  const label = request?.get(18) ?? '';
  return [
    segment('MSH', {
      3: echo(5),
      4: echo(6),
      5: echo(3),
      6: echo(4),
      7: timestamp,
      9: type ?? ['ACK', request?.get(9, 2) ?? '', version < '2.3.1' ? '' : 'ACK'],
      10: controlId,
      11: request?.has(11) === true ? echo(11) : 'P',
      12: version,
      18: label === '' || refusal?.error.location === 'MSH-18' ? CHARSET_LABELS[envelope.charset] : label,
    }),
    segment('MSA', {
      1: codes[refusal?.kind ?? 'accepted'],
      2: request?.get(10),
      3: refusal?.error.message.slice(0, TEXT_LENGTH_MAX),
    }),
    refusal === undefined ? '' : errorSegment(refusal.error, version),
  ].join('');
}

export interface Acknowledgement {
  /** MSA-1 */
  readonly code: string;
  /** The control ID of the message that is acknowledged. */
  readonly controlId: string;
  /** A code of HL7 table 0357, or an empty string. */
  readonly condition: string;
  /** The peer's explanation, which may quote patient data. */
  readonly text: string;
}

/** @throws Hl7Error if the message is not an acknowledgement. */
export function readAcknowledgement(message: Message): Acknowledgement {
  const msa = message.get('MSA');
  const err = message.find('ERR');
  const texts = [err?.get(8), msa.get(3), err?.get(3, 9), err?.get(3, 2), err?.get(1, 4, 2)];
  return {
    code: msa.get(1),
    controlId: msa.get(2),
    condition: [err?.get(3), err?.get(1, 4)].find(Boolean) ?? '',
    text: texts.find(Boolean) ?? '',
  };
}
