/** HL7 timestamps (data type DTM). Pure. */
import { dateTimeText, wallMsOf, zoneOffsetMs } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';

const PATTERN = /^(\d{4})(\d\d)(\d\d)(\d\d)?(\d\d)?(?:(\d\d)(?:\.\d{1,6})?)?([+-]\d{4})?$/;

/** Converts between instants and timestamps. A timestamp without an offset is in the hospital's time zone. */
export class Timestamps {
  readonly timeZone: string;

  constructor(timeZone: string) {
    this.timeZone = timeZone;
  }

  /** Returns local time with its offset, so that a peer that ignores offsets reads the right time too. */
  format(wallMs: number): string {
    const aheadMs = zoneOffsetMs(wallMs, this.timeZone);
    const offset = new Date(Math.abs(aheadMs)).toISOString().slice(11, 16).replace(':', '');
    return `${dateTimeText(wallMs, this.timeZone).replaceAll(/\D/g, '')}${aheadMs < 0 ? '-' : '+'}${offset}`;
  }

  /** @returns Wall time in milliseconds, or undefined unless the text is a valid timestamp with at least a day. */
  find(text: string): number | undefined {
    const match = PATTERN.exec(text);
    if (match === null) return undefined;
    const [, year = '', month = '', day = '', hour = '00', minute = '00', second = '00', offset] = match;
    const written = `${year}-${month}-${day}T${hour}:${minute}:${second}.000Z`;
    const localMs = Date.parse(written);
    if (Number.isNaN(localMs) || new Date(localMs).toISOString() !== written) return undefined;
    return offset === undefined ? wallMsOf(localMs, this.timeZone) : localMs - offsetMs(offset);
  }
}

function offsetMs(offset: string): number {
  const minutes = Number(offset.slice(1, 3)) * 60 + Number(offset.slice(3));
  return (offset.startsWith('-') ? -minutes : minutes) * MINUTE_MS;
}
