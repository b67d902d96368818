/**
 * Parses and builds HL7 v2 messages in the pipe-delimited encoding (HL7 v2.5 chapter 2). It works on decoded text,
 * because the second byte of a GB18030 character can equal a delimiter; see charset.ts. Pure.
 */

/** Error conditions of HL7 table 0357. */
export const CONDITIONS = {
  100: 'Segment sequence error',
  101: 'Required field missing',
  102: 'Data type error',
  103: 'Table value not found',
  200: 'Unsupported message type',
  201: 'Unsupported event code',
  203: 'Unsupported version id',
  204: 'Unknown key identifier',
  207: 'Application internal error',
} as const;

/** The reason to refuse a message. Its text is sent and logged, so it must not quote patient data. */
export class Hl7Error extends Error {
  readonly condition: keyof typeof CONDITIONS;
  /** A segment or field, such as `PID` or `PID-3`. Empty if the error concerns the whole message. */
  readonly location: string;
  readonly problem: string;

  constructor(condition: keyof typeof CONDITIONS, location: string, problem: string) {
    super(location === '' ? problem : `${location}: ${problem}`);
    this.condition = condition;
    this.location = location;
    this.problem = problem;
  }
}

interface Encoding {
  readonly field: string;
  readonly component: string;
  readonly repetition: string;
  readonly escape: string;
  readonly subcomponent: string;
  /** Decodes the bytes of a `\Xhh\` escape sequence. */
  readonly decodeBytes: (bytes: Buffer) => string;
}

const SEGMENTS_MAX = 10_000;
const REPETITIONS_MAX = 1000;
/** The value that tells the receiver to delete a field. */
const NULL = '""';

function resolveEscape(sequence: string, encoding: Encoding): string | undefined {
  if (/^X([0-9A-Fa-f]{2})+$/.test(sequence))
    return encoding.decodeBytes(Buffer.from(sequence.slice(1), 'hex'));
  switch (sequence) {
    case 'F':
      return encoding.field;
    case 'S':
      return encoding.component;
    case 'R':
      return encoding.repetition;
    case 'E':
      return encoding.escape;
    case 'T':
      return encoding.subcomponent;
    case '.br':
      return '\n';
    case 'H':
    case 'N':
      return '';
    default:
      return undefined;
  }
}

/** An unknown or unterminated escape sequence is kept as it is. */
function unescape(text: string, encoding: Encoding): string {
  const { escape } = encoding;
  if (!text.includes(escape)) return text;
  const parts = text.split(escape);
  return parts
    .map((part, index) => {
      if (index % 2 === 0) return part;
      if (index === parts.length - 1) return escape + part;
      return resolveEscape(part, encoding) ?? escape + part + escape;
    })
    .join('');
}

/** Equals `text.split(separator)[position - 1] ?? ''` without the array. A bulk load calls this millions of times. */
function partOf(text: string, separator: string, position: number): string {
  let start = 0;
  for (let skipped = 1; skipped < position; skipped += 1) {
    start = text.indexOf(separator, start) + 1;
    if (start === 0) return '';
  }
  const end = text.indexOf(separator, start);
  return text.slice(start, end < 0 ? undefined : end);
}

/** One repetition of a field. Positions count from 1, as in the standard. */
export class Field {
  readonly #raw: string;
  readonly #encoding: Encoding;

  constructor(raw: string, encoding: Encoding) {
    this.#raw = raw;
    this.#encoding = encoding;
  }

  /** Returns the unescaped value, or an empty string if it is absent or null. */
  get(component = 1, subcomponent = 1): string {
    const encoding = this.#encoding;
    const raw = partOf(this.#raw, encoding.component, component);
    const value = partOf(raw, encoding.subcomponent, subcomponent);
    return value === NULL ? '' : unescape(value, encoding).trim();
  }

  /** Whether a component is `""`, which deletes the value. */
  isNull(component = 1): boolean {
    return this.#raw.split(this.#encoding.component, component)[component - 1] === NULL;
  }

  /** Returns the first subcomponent of each component. */
  components(): string[] {
    return this.#raw.split(this.#encoding.component, 32).map((_, index) => this.get(index + 1));
  }

  /** Returns the whole value as text. Many senders do not escape `^` and `&` in free text. */
  text(): string {
    return this.#raw === NULL ? '' : unescape(this.#raw, this.#encoding);
  }
}

export class Segment {
  readonly name: string;
  readonly #fields: readonly string[];
  readonly #encoding: Encoding;

  constructor(line: string, encoding: Encoding) {
    const [name = '', ...fields] = line.split(encoding.field, 200);
    this.name = name;
    // MSH-1 is the field separator itself.
    this.#fields = name === 'MSH' ? [encoding.field, ...fields] : fields;
    this.#encoding = encoding;
  }

  /** Whether the field has a value or is explicitly null. An omitted field means "unchanged". */
  has(field: number): boolean {
    return (this.#fields[field - 1] ?? '') !== '';
  }

  /** @throws Hl7Error if the field repeats too often. */
  repetitions(field: number): Field[] {
    const raws = (this.#fields[field - 1] ?? '').split(this.#encoding.repetition, REPETITIONS_MAX + 1);
    if (raws.length > REPETITIONS_MAX) {
      const problem = `at most ${String(REPETITIONS_MAX)} repetitions are accepted`;
      throw new Hl7Error(102, `${this.name}-${String(field)}`, problem);
    }
    return raws.filter((raw) => raw !== '').map((raw) => new Field(raw, this.#encoding));
  }

  /** Returns the first repetition of a field, which is empty if the field is absent. */
  field(field: number): Field {
    const raw = partOf(this.#fields[field - 1] ?? '', this.#encoding.repetition, 1);
    return new Field(raw, this.#encoding);
  }

  get(field: number, component = 1, subcomponent = 1): string {
    return this.field(field).get(component, subcomponent);
  }
}

export class Message {
  readonly header: Segment;
  /** The segments after MSH. */
  readonly segments: readonly Segment[];

  constructor(header: Segment, segments: readonly Segment[]) {
    this.header = header;
    this.segments = segments;
  }

  /** For example `ADT^A08`. */
  get type(): string {
    return [this.header.get(9, 1), this.header.get(9, 2)].filter((part) => part !== '').join('^');
  }

  get controlId(): string {
    return this.header.get(10);
  }

  find(name: string): Segment | undefined {
    return this.segments.find((segment) => segment.name === name);
  }

  /** @throws Hl7Error if the message has no such segment. */
  get(name: string): Segment {
    const segment = this.find(name);
    if (segment === undefined) throw new Hl7Error(100, name, 'the segment is missing');
    return segment;
  }

  all(name: string): Segment[] {
    return this.segments.filter((segment) => segment.name === name);
  }

  /** Returns one message for each segment called `name`, holding that segment and those up to the next. */
  groups(name: string): Message[] {
    const starts = this.segments.flatMap((segment, index) => (segment.name === name ? [index] : []));
    return starts.map(
      (start, index) => new Message(this.header, this.segments.slice(start, starts[index + 1])),
    );
  }
}

/**
 * Parses a message. Segments may end with CR, as the standard requires, or with LF or CR LF.
 * @throws Hl7Error
 */
export function parseMessage(
  text: string,
  decodeBytes = (bytes: Buffer): string => bytes.toString(),
): Message {
  const [first = '', ...lines] = text.trim().split(/[\r\n]+/, SEGMENTS_MAX + 1);
  if (!first.startsWith('MSH')) throw new Hl7Error(100, 'MSH', 'the message must start with this segment');
  const delimiters = first.slice(3, 8);
  if (!/^[!-/:-@[-`{-~]{5}$/.test(delimiters) || new Set(delimiters).size !== 5)
    throw new Hl7Error(102, 'MSH-2', 'expected a field separator and four different encoding characters');
  if (lines.length >= SEGMENTS_MAX)
    throw new Hl7Error(100, '', `at most ${String(SEGMENTS_MAX)} segments are accepted`);
  const encoding = {
    field: delimiters.charAt(0),
    component: delimiters.charAt(1),
    repetition: delimiters.charAt(2),
    escape: delimiters.charAt(3),
    subcomponent: delimiters.charAt(4),
    decodeBytes,
  };
  const segments = lines.map((line, index) => {
    const segment = new Segment(line, encoding);
    if (segment.name === 'MSH') throw new Hl7Error(100, 'MSH', 'send each message in its own MLLP frame');
    if (!/^[A-Z][A-Z0-9]{2}$/.test(segment.name)) {
      const problem = `line ${String(index + 2)} does not start with a segment name; escape line breaks in text`;
      throw new Hl7Error(100, '', problem);
    }
    return segment;
  });
  return new Message(new Segment(first, encoding), segments);
}

/** A component is a string, or a list of subcomponents. */
type Components = readonly (string | readonly string[])[];
/** A field is a string, a list of components, or several repetitions. */
export type FieldValue = string | Components | { readonly repeat: readonly Components[] };

const ESCAPES: Readonly<Record<string, string>> = {
  '|': 'F',
  '^': 'S',
  '~': 'R',
  '\\': 'E',
  '&': 'T',
  '\n': '.br',
};

/** Control characters are escaped too, because they would end the segment or the MLLP frame. */
function escapeText(text: string): string {
  return text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(
      /[|^~\\&]|[^ -\uffff]/g,
      (character) =>
        `\\${ESCAPES[character] ?? `X${Buffer.from(character).toString('hex').toUpperCase()}`}\\`,
    );
}

function formatField(value: FieldValue): string {
  if (typeof value === 'string') return escapeText(value);
  if ('repeat' in value) return value.repeat.map(formatField).join('~');
  const components = value.map((component) => [component].flat().map(escapeText).join('&'));
  return components.slice(0, components.findLastIndex((component) => component !== '') + 1).join('^');
}

/** Builds a segment with its terminator from fields keyed by position: `segment('MSA', { 1: 'AA', 2: id })`. */
export function segment(name: string, fields: Readonly<Record<number, FieldValue | undefined>>): string {
  const last = Math.max(0, ...Object.keys(fields).map(Number));
  const values = Array.from({ length: last }, (_, index) => formatField(fields[index + 1] ?? ''));
  const used = values.slice(0, values.findLastIndex((value) => value !== '') + 1);
  return `${[name, ...(name === 'MSH' ? ['^~\\&', ...used.slice(2)] : used)].join('|')}\r`;
}
