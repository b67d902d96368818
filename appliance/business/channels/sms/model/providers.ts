/** What each SMS provider needs and offers. Its protocol is one file in `providers/`, which the pages cannot import. */
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';

export type ProviderKind = SmsGatewaySettings['kind'];
export type GatewayField = Exclude<keyof SmsGatewaySettings, 'kind'>;

interface ProviderTraits {
  readonly required: readonly GatewayField[];
  readonly optional: readonly GatewayField[];
  /** How receipts and replies arrive. */
  readonly inbound: 'session' | 'callback';
  /** The fields for fetching them instead, if the provider allows that. */
  readonly queueFields?: readonly GatewayField[];
  /** It sends only a sender name and templates that it has approved. */
  readonly needsTemplates?: true;
  /** The characters of one variable in such a template, for a new account. */
  readonly valueLengthMax?: number;
  /** A template's link may end in a variable of up to 8 letters and digits. */
  readonly allowsLinkCode?: true;
  readonly accountLengthMax?: number;
  readonly urlExample?: string;
}

const CMPP: ProviderTraits = {
  required: ['host', 'port', 'account', 'secret', 'sender'],
  optional: ['serviceId', 'enterpriseCode', 'isTls', 'caCertificate'],
  inbound: 'session',
  accountLengthMax: 6,
};

export const PROVIDERS: Readonly<Record<ProviderKind, ProviderTraits>> = {
  aliyun: {
    urlExample: 'https://dysmsapi.aliyuncs.com',
    required: ['account', 'secret'],
    optional: ['valueLengthMax', 'url', 'callbackSources'],
    inbound: 'callback',
    queueFields: ['replyQueue', 'receiptQueue'],
    needsTemplates: true,
    valueLengthMax: 35,
    allowsLinkCode: true,
  },
  tencent: {
    urlExample: 'https://sms.tencentcloudapi.com',
    required: ['account', 'secret', 'appId', 'region'],
    optional: ['valueLengthMax', 'url', 'callbackSources'],
    inbound: 'callback',
    queueFields: [],
    needsTemplates: true,
    // cloud.tencent.com/document/product/382/13301, which also allows only constant links.
    valueLengthMax: 6,
  },
  mas: {
    urlExample: 'https://mas.example.org/sms/submit',
    required: ['url', 'enterpriseName', 'account', 'secret', 'signCode'],
    optional: ['extension', 'caCertificate', 'callbackSources'],
    inbound: 'callback',
  },
  cmpp2: CMPP,
  cmpp3: CMPP,
  smpp: {
    required: ['host', 'port', 'account', 'secret'],
    optional: ['systemType', 'sender', 'isTls', 'hasCountryCode', 'caCertificate'],
    inbound: 'session',
  },
  http: {
    urlExample: 'https://sms.example.org/send?user={account}&password={secret}&to={number}&text={text}',
    required: ['url'],
    optional: [
      'body',
      'account',
      'secret',
      'authorization',
      'sender',
      'successText',
      'responseIdName',
      'replyFromName',
      'replyTextName',
      'replyIdName',
      'receiptIdName',
      'receiptStatusName',
      'deliveredStatus',
      'failedStatus',
      'hasCountryCode',
      'caCertificate',
      'callbackSources',
    ],
    inbound: 'callback',
  },
};

export const usesCallbacks = (kind: ProviderKind): boolean => PROVIDERS[kind].inbound === 'callback';

type Inbound = Pick<SmsGatewaySettings, 'kind' | 'isFetched'>;

export const isFetching = ({ kind, isFetched }: Inbound): boolean =>
  isFetched === true && PROVIDERS[kind].queueFields !== undefined;

export const takesCallbacks = (gateway: Inbound): boolean =>
  usesCallbacks(gateway.kind) && !isFetching(gateway);
