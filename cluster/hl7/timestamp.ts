/** HL7 timestamps (data type DTM). Pure. */

const PATTERN = /^(\d{4})(\d\d)(\d\d)(\d\d)?(\d\d)?(?:(\d\d)(?:\.\d{1,6})?)?([+-]\d{4})?$/;
const MINUTE_MS = 60_000;

/** Converts between instants and timestamps. A timestamp without an offset is in the hospital's time zone. */
export class Timestamps {
  readonly #offsets: Intl.DateTimeFormat;

  constructor(timeZone: string) {
    this.#offsets = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  }

  /** Returns local time with its offset, so that a peer that ignores offsets reads the right time too. */
  format(wallMs: number): string {
    const offset = this.#offsetAt(wallMs);
    const local = new Date(wallMs + offsetMs(offset)).toISOString();
    return `${local.slice(0, 19).replaceAll(/\D/g, '')}${offset}`;
  }

  /** @returns Wall time in milliseconds, or undefined unless the text is a valid timestamp with at least a day. */
  find(text: string): number | undefined {
    const match = PATTERN.exec(text);
    if (match === null) return undefined;
    const [, year = '', month = '', day = '', hour = '00', minute = '00', second = '00', offset] = match;
    const written = `${year}-${month}-${day}T${hour}:${minute}:${second}.000Z`;
    const localMs = Date.parse(written);
    if (Number.isNaN(localMs) || new Date(localMs).toISOString() !== written) return undefined;
    if (offset !== undefined) return localMs - offsetMs(offset);
    // The offset depends on the instant, which is known only approximately at first.
    return localMs - offsetMs(this.#offsetAt(localMs - offsetMs(this.#offsetAt(localMs))));
  }

  /** For example `+0800`. */
  #offsetAt(wallMs: number): string {
    return /GMT([+-]\d\d:\d\d)/.exec(this.#offsets.format(wallMs))?.[1]?.replace(':', '') ?? '+0000';
  }
}

function offsetMs(offset: string): number {
  const minutes = Number(offset.slice(1, 3)) * 60 + Number(offset.slice(3));
  return (offset.startsWith('-') ? -minutes : minutes) * MINUTE_MS;
}
