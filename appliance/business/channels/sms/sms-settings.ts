/** Keeps the SMS settings, which are versioned and encrypted in the store, and follows changes to them. */
import { randomBytes } from 'node:crypto';
import { isCertificate } from '#cluster/base/ca-file.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { listVariables, RECIPIENTS_PER_USER } from '#cluster/rules/sms/model/sms-text.js';
import { configHints } from '#cluster/schema/hints.js';
import type { StoredConfig } from '#cluster/store/config/config-versions-port.js';
import type { SmsGatewaySettings, SmsSettings } from '#cluster/schema/sms.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import type { DataContext } from '../../base/context.js';
import { describeNewDestination, type Receiver } from '../../base/new-destination.js';
import { StoredSettings } from '../../base/stored-settings.js';
import { businessErrors } from '../../errors.js';
import type { SmsSettingsView } from './schemas.js';
import {
  CHANGE_TEMPLATE,
  CODE_TEMPLATE,
  listAbilities,
  TEXT_TEMPLATE,
  type SmsAbility,
} from './model/abilities.js';
import { smsHints } from './model/hints.js';
import { PROVIDERS, usesCallbacks } from './model/providers.js';

const KIND = 'sms';

export interface ActiveSettings {
  readonly version: number;
  readonly settings: SmsSettings;
  /** A token that every operator could once read, or empty. It is accepted until it is retired. */
  readonly callbackToken: string;
  /** The later tokens, newest first. */
  readonly callbackTokens?: readonly string[];
  /** The hospital's country code at the first save. One operator can change that of the number plan. */
  readonly homeCode?: string | undefined;
}

/** Returns the callback tokens that are accepted, newest first. */
export function listTokens({
  callbackToken,
  callbackTokens = [],
}: Omit<ActiveSettings, 'version'>): readonly string[] {
  return [...callbackTokens, callbackToken].filter((token) => token !== '');
}

export function abilitiesOf(active: ActiveSettings): readonly SmsAbility[] {
  const { settings } = active;
  const hasSources = (settings.gateway.callbackSources ?? []).length > 0;
  return listAbilities(settings, hasSources && listTokens(active).length > 0);
}

const INITIAL: ActiveSettings = {
  version: 0,
  callbackToken: '',
  settings: {
    isEnabled: false,
    gateway: { kind: 'smpp', port: 2775 },
    perSecond: 10,
    perNumberPerDay: 10,
    recipientsPerUser: RECIPIENTS_PER_USER,
    freeTextRecipientsPerKey: 100,
    templates: [
      TEXT_TEMPLATE,
      {
        id: 'appointment',
        name: '就诊提醒 Appointment reminder',
        text: '您预约了{date} {time}的{department}门诊，请提前15分钟到院。退订回TD',
      },
    ],
  },
};

const PLACEHOLDERS = ['number', 'text', 'id', 'account', 'secret', 'sender', 'token'];
const TOKEN = '{token}';

/** A gateway such as Kannel is told the callback URL in each request. The stored request has the token itself. */
function replaceInRequest(
  gateway: SmsGatewaySettings,
  from: readonly string[],
  to: string,
): SmsGatewaySettings {
  const replace = (text: string): string => from.reduce((result, one) => result.replaceAll(one, to), text);
  const { url, body } = gateway;
  return {
    ...gateway,
    ...(url !== undefined && { url: replace(url) }),
    ...(body !== undefined && { body: replace(body) }),
  };
}

const originOf = (url = ''): string => (URL.canParse(url) ? new URL(url).origin : '');

function addressOf({ kind, host, port, url }: SmsGatewaySettings): string {
  return [kind, host, port, originOf(url)].join(' ');
}

/** Another account or secret at the same provider is another reader, and a request can name another recipient. */
function receiverOf({ gateway, reportPortal }: SmsSettings): Receiver {
  const { hasCountryCode, successText, isOneWay, callbackSources, ...receiver } = gateway;
  return { ...receiver, callbackSources: callbackSources?.join(' '), reportPortal: reportPortal?.url };
}

/** Lists what would let one person write to more patients, or choose the words that many get. */
function listWidenings(saved: SmsSettings, next: SmsSettings): Readonly<Record<string, string>> {
  const { recipientsPerUser = RECIPIENTS_PER_USER, freeTextRecipientsPerKey = Infinity } = saved;
  const raised = (limit: number, wanted = 0): string => (wanted > limit ? String(wanted) : '');
  const reworded = next.templates.filter(({ id, text, providerId }) =>
    saved.templates.every((one) => one.id !== id || one.text !== text || one.providerId !== providerId),
  );
  const changes = {
    foreignPrefixes: (next.foreignPrefixes ?? [])
      .filter((one) => saved.foreignPrefixes?.includes(one) !== true)
      .join(' '),
    recipientsPerUser: raised(recipientsPerUser, next.recipientsPerUser),
    freeTextRecipientsPerKey: raised(freeTextRecipientsPerKey, next.freeTextRecipientsPerKey),
    signature: next.signature === saved.signature ? '' : (next.signature ?? ''),
    templates: reworded
      .map(({ id, text, providerId = '' }) => `${id} “${text}” ${providerId}`.trim())
      .join(', '),
  };
  return Object.fromEntries(Object.entries(changes).filter(([, value]) => value !== ''));
}

/** Checks what the schema cannot express. Settings that are disabled may be incomplete. */
function findProblems({ isEnabled, gateway, signature, templates }: SmsSettings): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (path: string, problem: string, fix: string): number => problems.push({ path, problem, fix });
  templates.forEach(({ id, text }, index) => {
    const [path, variables] = [`templates[${String(index)}].text`, listVariables(text)];
    if (id === CODE_TEMPLATE && variables.join() !== 'code')
      add(path, 'has missing or unknown variables', smsHints.codeTemplate.en);
    if (id === CHANGE_TEMPLATE && variables.some((name) => !['date', 'time', 'change'].includes(name)))
      add(path, 'has unknown variables', smsHints.changeTemplate.en);
    if (templates.findIndex((other) => other.id === id) < index)
      add(`templates[${String(index)}].id`, 'is used twice', requestHints.anotherId.en);
  });
  if (!isEnabled) return problems;
  const { kind, url, body = '', authorization = '', caCertificate } = gateway;
  const used = listVariables(`${url ?? ''} ${body} ${authorization}`);
  const provider = PROVIDERS[kind];
  const required = [
    ...provider.required,
    ...(['account', 'secret'] as const).filter((name) => used.includes(name)),
  ];
  for (const name of new Set(required.filter((one) => gateway[one] === undefined)))
    add(`gateway.${name}`, 'is missing', smsHints.gatewayField.en);
  if (url !== undefined && !URL.canParse(url))
    add('gateway.url', 'is not a valid URL', requestHints.hostAndPort.en);
  if (caCertificate !== undefined && !isCertificate(caCertificate))
    add('gateway.caCertificate', 'cannot be read', requestHints.optionalCertificate.en);
  if (
    provider.optional.includes('body') &&
    (!used.includes('number') || !used.includes('text') || used.some((name) => !PLACEHOLDERS.includes(name)))
  )
    add('gateway.url', 'has missing or unknown placeholders', smsHints.gatewayPlaceholders.en);
  if ((gateway.account ?? '').length > (provider.accountLengthMax ?? Infinity))
    add('gateway.account', 'is too long', configHints.smsAccount.en);
  if (provider.needsTemplates && signature === undefined)
    add('signature', 'is missing', configHints.smsSignature.en);
  return problems;
}

function findPortalProblems({ reportPortal = {}, templates }: SmsSettings): readonly Problem[] {
  const { url, key, templateId } = reportPortal;
  if (url !== undefined && key === undefined) {
    const fix = configHints.portalKey.en;
    return [{ path: 'reportPortal.key', problem: 'is missing', fix }];
  }
  const used = listVariables(templates.find(({ id }) => id === templateId)?.text ?? '');
  const isUsable = used.includes('link') && used.every((name) => name === 'link' || name === 'minutes');
  if (templateId === undefined || isUsable) return [];
  const fix = configHints.portalTemplate.en;
  return [{ path: 'reportPortal.templateId', problem: 'cannot be used', fix }];
}

export class SmsSettingsStore extends StoredSettings<ActiveSettings> {
  readonly #dataKey: DataContext['dataKey'];

  constructor(context: DataContext) {
    super(context, KIND, INITIAL);
    this.#dataKey = context.dataKey;
  }

  get view(): SmsSettingsView {
    const { version, settings, callbackToken } = this.active;
    const tokens = listTokens(this.active);
    const { secret, ...gateway } = replaceInRequest(settings.gateway, tokens, TOKEN);
    const kind = tokens[0] === callbackToken ? 'exposed' : 'secret';
    const { key, ...reportPortal } = settings.reportPortal ?? {};
    return {
      version,
      settings: { recipientsPerUser: RECIPIENTS_PER_USER, ...settings, gateway, reportPortal },
      callback: { token: tokens.length === 0 ? 'none' : kind, earlierTokens: Math.max(0, tokens.length - 1) },
      abilities: abilitiesOf(this.active),
      hasSecret: secret !== undefined,
      hasPortalKey: key !== undefined,
    };
  }

  /** @throws CONFIG_INVALID, SMS_SETTINGS_CHANGED */
  async put(
    input: SmsSettings,
    editedVersion: number,
    by: string,
    countryCode: string | undefined,
  ): Promise<void> {
    const rewrite = async (): Promise<string> => {
      const settings = await this.#complete(input, editedVersion);
      // The former provider must not keep a token, and the new one cannot call back until it has been given its own.
      const isReplaced = settings.gateway.kind !== this.active.settings.gateway.kind;
      return this.#toJson({
        settings,
        homeCode: this.active.homeCode ?? countryCode,
        ...(isReplaced && { callbackToken: '', callbackTokens: [] }),
      });
    };
    await this.save(rewrite, by);
  }

  /** @throws SMS_NO_CALLBACK_SOURCES */
  async addToken(by: string): Promise<string> {
    const token = randomBytes(24).toString('hex');
    await this.save(async () => {
      await this.readAtLeader();
      const { settings, callbackTokens = [] } = this.active;
      const { kind, callbackSources = [] } = settings.gateway;
      if (!usesCallbacks(kind) || callbackSources.length === 0)
        throw businessErrors.SMS_NO_CALLBACK_SOURCES();
      const gateway = replaceInRequest(settings.gateway, [...listTokens(this.active), TOKEN], token);
      return this.#toJson({
        settings: { ...settings, gateway },
        callbackTokens: [token, ...callbackTokens],
      });
    }, by);
    return token;
  }

  async retireEarlierTokens(by: string): Promise<void> {
    await this.save(async () => {
      await this.readAtLeader();
      const [newest] = this.active.callbackTokens ?? [];
      return this.#toJson(newest === undefined ? {} : { callbackToken: '', callbackTokens: [newest] });
    }, by);
  }

  /** @throws CONFIG_INVALID, SMS_SETTINGS_CHANGED */
  async findNewDestination(input: SmsSettings, editedVersion: number): Promise<string | null> {
    const settings = await this.#complete(input, editedVersion);
    const { kind, host, port, url, account, callbackSources = [] } = settings.gateway;
    const address = usesCallbacks(kind) ? originOf(url) : [host, port].join(':');
    const widenings = listWidenings(this.active.settings, settings);
    const shown = [
      kind,
      address,
      account,
      originOf(settings.reportPortal?.url),
      callbackSources.length === 0 ? '' : `callbackSources: ${callbackSources.join(' ')}`,
      ...Object.entries(widenings).map(([name, value]) => `${name}: ${value}`),
    ];
    return describeNewDestination(this.#dataKey, shown, receiverOf(this.active.settings), {
      ...receiverOf(settings),
      ...widenings,
    });
  }

  #toJson(changes: Partial<ActiveSettings>): string {
    return JSON.stringify({ ...this.active, ...changes, version: undefined });
  }

  /** Validates the input and adds the saved secrets that it keeps. */
  async #complete(input: SmsSettings, editedVersion: number): Promise<SmsSettings> {
    await this.readAtLeader();
    const { version, settings: saved } = this.active;
    if (version !== editedVersion) throw businessErrors.SMS_SETTINGS_CHANGED();
    // Sending the saved secret to a new address would disclose it.
    const secret = addressOf(input.gateway) === addressOf(saved.gateway) ? saved.gateway.secret : undefined;
    const key = input.reportPortal?.url === saved.reportPortal?.url ? saved.reportPortal?.key : undefined;
    const { recipientsPerUser, freeTextRecipientsPerKey } = saved;
    const [token = TOKEN] = input.gateway.kind === saved.gateway.kind ? listTokens(this.active) : [];
    const gateway = replaceInRequest(input.gateway, [TOKEN], token);
    const settings = {
      ...(recipientsPerUser !== undefined && { recipientsPerUser }),
      ...(freeTextRecipientsPerKey !== undefined && { freeTextRecipientsPerKey }),
      ...input,
      gateway: { ...(secret !== undefined && { secret }), ...gateway },
      reportPortal: { ...(key !== undefined && { key }), ...input.reportPortal },
    };
    const problems = [...findProblems(settings), ...findPortalProblems(settings)];
    if (problems.length > 0) throw invalidConfig('SMS', problems);
    return settings;
  }

  protected parse({ version, json }: StoredConfig): ActiveSettings {
    const stored = JSON.parse(json) as ActiveSettings & {
      readonly settings: { readonly added?: Pick<SmsSettings, 'isEnabled' | 'gateway'> };
    };
    // Release 1.3.0 stores some providers under `added`.
    const { added, ...settings } = stored.settings;
    const active = { ...stored, settings: { ...settings, ...added }, version };
    // Older settings have this token with any kind of gateway. It must not become valid when the kind changes.
    return active.settings.gateway.kind === 'http' ? active : { ...active, callbackToken: '' };
  }
}
