/** What the provisioning files of all vendors share. Every value is validated to contain no markup or line break. Pure. */
import type { PhoneProfile, PhoneSecrets } from '#cluster/contracts/call-control-devices.js';

export type Phone = PhoneSecrets &
  PhoneProfile &
  Required<Pick<PhoneSecrets, 'mac' | 'vendor' | 'password' | 'provisioningKey'>>;

/** The request for which a file is rendered. */
export interface FileRequest {
  /** The phone's own provisioning URL, without the scheme. */
  readonly url: string;
  readonly userAgent: string;
}

export type Settings = readonly (readonly [key: string, value: string | number])[];

/** A SIP account on the phone. Each has at most two servers, so the DR site gets a separate line. */
export interface Line {
  readonly number: number;
  readonly label: string;
  readonly servers: readonly string[];
}

/** A speed-dial key. Keys 1 and 2 are left to the two lines. */
export interface CodeKey {
  readonly number: number;
  readonly label: string;
  readonly code: string;
  /** The number of the line on which the key dials. */
  readonly line: number;
  readonly isForCalls: boolean;
}

/** Within the 60 to 120 s that the registrar grants. A phone that has lost its flow registers again within this time. */
export const EXPIRES_SECONDS = 90;
/** A refresh that fails during a takeover leaves the phone unreachable for this long. */
export const RETRY_SECONDS = 5;
export const XML_DECLARATION = '<?xml version="1.0" encoding="UTF-8"?>\n';

const KEY_LABELS = {
  emergency: { zh: '急救', en: 'Emergency' },
  login: { zh: '签入', en: 'Log in' },
  ready: { zh: '示闲', en: 'Ready' },
} as const;
const DR_LABEL = { zh: '灾备', en: 'DR ' } as const;

export function linesOf({ extension, servers, drServers }: Phone): readonly Line[] {
  const dr = drServers.length === 0 ? [] : [{ number: 2, label: `DR ${extension}`, servers: drServers }];
  return [{ number: 1, label: extension, servers }, ...dr];
}

/**
 * A key dials on one line, so the DR site's line has three keys of its own. The emergency key comes first, because a small
 * model has no room for all of them.
 */
export function keysOf(phone: Phone): readonly CodeKey[] {
  const { featureCodes, language } = phone;
  return linesOf(phone)
    .flatMap(({ number: line }) =>
      (['emergency', 'login', 'ready'] as const).map((kind) => ({
        label: `${line === 1 ? '' : DR_LABEL[language]}${KEY_LABELS[kind][language]}`,
        code: featureCodes[kind],
        line,
        isForCalls: kind === 'emergency',
      })),
    )
    .map((key, index) => ({ ...key, number: index + 3 }));
}

export function prefixed(prefix: string, settings: Settings): Settings {
  return settings.map(([key, value]) => [`${prefix}${key}`, value]);
}

export function elements(settings: Settings): string {
  return settings.map(([key, value]) => `<${key}>${String(value)}</${key}>\n`).join('');
}

/** Formats an offset as `+8` or `-3:30`. */
export function formatOffset(minutes: number): string {
  const [hours, rest] = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  return `${minutes < 0 ? '-' : '+'}${String(hours)}${rest === 0 ? '' : `:${String(rest)}`}`;
}
