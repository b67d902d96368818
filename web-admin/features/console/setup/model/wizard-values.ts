/** Turns the wizard's few fields into the answers of the setup service, and its problems back into fields. Pure. */

interface CredentialValues {
  readonly name?: string;
  readonly displayName?: string;
  readonly password?: string;
  readonly passwordAgain?: string;
  readonly custodian1?: string;
  readonly custodian2?: string;
  readonly pin?: string;
  readonly pinAgain?: string;
  readonly isPinStored?: boolean;
}

export interface WizardValues extends CredentialValues {
  readonly serviceAddress?: string;
  readonly timeServer?: string;
  readonly dnsServers?: string;
  readonly phoneNetworks?: string;
  readonly address?: string | undefined;
  readonly subnet?: string | undefined;
  readonly gateway?: string | undefined;
  readonly publicAddress?: string;
  readonly hostName?: string;
  readonly timeZone?: string;
  readonly siteId?: string;
  readonly nodeId?: string;
  readonly mainNumber?: string;
  readonly emergencyNumber?: string;
  readonly trunkHost?: string;
  readonly countryCode?: string;
  readonly areaCode?: string;
  readonly isRecorded?: boolean;
  readonly callerId?: string;
  readonly allowedSources?: string;
  readonly mediaNetworks?: string;
  readonly transport?: string;
  readonly port?: number | null;
  readonly callsMax?: number | null;
  readonly trunkUser?: string;
  readonly trunkDomain?: string;
  readonly trunkLogin?: string;
  readonly trunkPassword?: string;
}

export type FieldName = keyof WizardValues;

/** `more` are the fields that most sites leave alone. */
export const PAGES = [
  {
    id: 'network',
    fields: ['serviceAddress', 'timeServer', 'dnsServers', 'phoneNetworks'],
    more: ['address', 'subnet', 'gateway', 'publicAddress', 'hostName', 'timeZone', 'siteId', 'nodeId'],
  },
  {
    id: 'numbers',
    fields: ['mainNumber', 'emergencyNumber', 'trunkHost'],
    more: [
      'countryCode',
      'areaCode',
      'callerId',
      'allowedSources',
      'mediaNetworks',
      'transport',
      'port',
      'callsMax',
      'trunkUser',
      'trunkDomain',
      'trunkLogin',
      'trunkPassword',
      'isRecorded',
    ],
  },
  { id: 'administrator', fields: ['name', 'password', 'passwordAgain'], more: ['displayName'] },
  { id: 'keys', fields: ['custodian1', 'custodian2', 'pin', 'pinAgain', 'isPinStored'], more: [] },
] as const satisfies readonly { id: string; fields: readonly FieldName[]; more: readonly FieldName[] }[];

/** These are neither kept for a reload nor shown in the summary. */
export const SECRETS: readonly FieldName[] = [
  'password',
  'passwordAgain',
  'pin',
  'pinAgain',
  'trunkPassword',
];

export const INITIAL_VALUES: WizardValues = {
  timeZone: 'Asia/Shanghai',
  siteId: 'hospital',
  nodeId: 'a',
  countryCode: '86',
  isRecorded: true,
  transport: 'udp',
  port: 5060,
  callsMax: 30,
  isPinStored: false,
};

/** The answers, and the configs that are made from them, name a field in different ways. The first match counts. */
const FIELDS_OF_PATHS: readonly (readonly [RegExp, FieldName])[] = [
  [/^departments\[0\]/, 'emergencyNumber'],
  [/^(departments|numbers)\[/, 'mainNumber'],
  [/^trunks?\b.*\.host$/, 'trunkHost'],
  [/^trunks?\b.*\.user$/, 'trunkUser'],
  [/^trunks?\b.*\.domain$/, 'trunkDomain'],
  [/^trunks?\b.*\.login$/, 'trunkLogin'],
  [/^trunks?\b.*\.password(File)?$/, 'trunkPassword'],
  [/^keys\.custodians\[0\]/, 'custodian1'],
  [/^keys\.custodians/, 'custodian2'],
];

const given = (text: string | undefined): string | undefined =>
  text?.trim() === '' ? undefined : text?.trim();
const secret = (text: string | undefined): string | undefined => (text === '' ? undefined : text);
const listOf = (text: string | undefined): string[] | undefined =>
  given(text)?.match(/[^\s,，、;；]+/g) ?? undefined;

/** Accepts a number as it is printed, such as `010-6512 9000`. */
function toFullForm(text: string | undefined, countryCode: string): string | undefined {
  return given(text)
    ?.replaceAll(/[\s()（）-]/g, '')
    .replace(/^00/, '+')
    .replace(/^0/, `+${countryCode}`);
}

/** China's area codes are 10, those from 20 to 29, and three-digit ones. */
function findAreaCode(number: string | undefined): string | undefined {
  return /^\+86(10|2\d|(?![48]00)[3-9]\d\d)/.exec(number ?? '')?.[1];
}

function toNumbers(values: WizardValues): object {
  const countryCode = given(values.countryCode) ?? '86';
  const main = toFullForm(values.mainNumber, countryCode);
  const emergency = toFullForm(values.emergencyNumber, countryCode) ?? '120';
  const { isRecorded } = values;
  const host = given(values.trunkHost);
  const trunk = {
    host,
    callerId: toFullForm(values.callerId, countryCode) ?? main,
    allowedSources: listOf(values.allowedSources),
    mediaNetworks: listOf(values.mediaNetworks),
    transport: values.transport,
    port: values.port ?? undefined,
    callsMax: values.callsMax ?? undefined,
    user: given(values.trunkUser),
    domain: given(values.trunkDomain),
    login: given(values.trunkLogin),
    password: secret(values.trunkPassword),
  };
  return {
    countryCode,
    areaCode: given(values.areaCode) ?? findAreaCode(main),
    departments: [
      {
        id: 'emergency',
        names: { zh: '急诊', en: 'Emergency' },
        numbers: [...new Set(['120', emergency])],
        isEmergency: true,
        isRecorded,
      },
      { id: 'reception', names: { zh: '总机', en: 'Reception' }, numbers: [main], isRecorded },
    ],
    trunk: host === undefined ? undefined : trunk,
  };
}

/** A part whose fields are all empty is left out. */
export function toCredentials(values: CredentialValues): object {
  const [name, password, pin] = [given(values.name), secret(values.password), secret(values.pin)];
  const custodians = [given(values.custodian1), given(values.custodian2)];
  const administrator = { name, displayName: given(values.displayName) ?? name, password };
  const keys = { custodians, pin, isPinStored: values.isPinStored };
  return {
    administrator: [name, password].some(Boolean) ? administrator : undefined,
    keys: [...custodians, pin].some(Boolean) ? keys : undefined,
  };
}

/** Returns the answers of the pages up to `lastPage`. Valid ones stand in for the later pages, so that each can be checked. */
export function toAnswers(values: WizardValues, lastPage: number): object {
  const { name, displayName, password } = values;
  const credentials = [{}, {}, { name, displayName, password } as CredentialValues][lastPage] ?? values;
  return {
    serviceAddress: given(values.serviceAddress),
    timeServer: given(values.timeServer),
    dnsServers: listOf(values.dnsServers),
    phoneNetworks: listOf(values.phoneNetworks),
    address: given(values.address),
    subnet: given(values.subnet),
    gateway: given(values.gateway),
    publicAddress: given(values.publicAddress),
    hostName: given(values.hostName),
    timeZone: given(values.timeZone),
    siteId: given(values.siteId),
    nodeId: given(values.nodeId),
    ...toNumbers(lastPage === 0 ? { mainNumber: '010 6512 9000' } : values),
    ...toCredentials(credentials),
  };
}

/** Returns the field that a problem concerns, with its page. A problem of the machine has none. */
export function findField(path: string): { readonly name: FieldName; readonly page: number } | undefined {
  const last = /(\w+)(\[\d+\])?$/.exec(path)?.[1];
  const wanted = FIELDS_OF_PATHS.find(([pattern]) => pattern.test(path))?.[1] ?? last;
  for (const [page, { fields, more }] of PAGES.entries())
    for (const name of [...fields, ...more]) if (name === wanted) return { name, page };
  return undefined;
}
