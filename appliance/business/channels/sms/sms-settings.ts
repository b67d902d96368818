/** Keeps the SMS settings, which are versioned and encrypted in the store. The route obtains a second person's approval. */
import { randomBytes } from 'node:crypto';
import { isCertificate } from '#cluster/base/ca-file.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { listVariables, RECIPIENTS_PER_USER } from '#cluster/rules/sms/model/sms-text.js';
import { configHints } from '#cluster/schema/hints.js';
import type { SmsGatewaySettings, SmsSettings } from '#cluster/schema/sms.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { BusinessClientContext, DataContext } from '../../base/context.js';
import {
  describeNewDestination,
  hideKeys,
  hideKeySegment,
  listChangedFields,
  showChange,
  showUrl,
  type Receiver,
} from '../../base/new-destination.js';
import { readNumberPlan } from '../../base/number-plan-source.js';
import { defineSettings, type SettingsEdit, type Versioned } from '../../base/settings.js';
import { businessErrors } from '../../errors.js';
import type { SmsSettingsView } from './schemas.js';
import {
  CHANGE_TEMPLATE,
  CODE_TEMPLATE,
  listAbilities,
  LONG_CODE_TEMPLATE,
  TEXT_TEMPLATE,
  type SmsAbility,
} from './model/abilities.js';
import { smsHints } from './model/hints.js';
import { isFetching, PROVIDERS, takesCallbacks, usesCallbacks } from './model/providers.js';

interface TokenPeople {
  readonly requesterId: string;
  readonly approverId: string;
}

export interface ActiveSettings extends Versioned<SmsSettings> {
  /** A token that every operator could once read, or empty. It is accepted until it is retired. */
  readonly callbackToken?: string;
  /** The later tokens, newest first. */
  readonly callbackTokens?: readonly string[];
  /** Names a token of which two people were each shown half. One person has seen all of any other. */
  readonly splitToken?: { readonly start: string; readonly waitsFor?: TokenPeople | undefined };
  /** A callback with one of these comes from a provider that lacks the new token, so its refusal raises an alarm. */
  readonly retiredTokens?: readonly { readonly start: string; readonly untilWallMs: number }[];
  /** The hospital's country code at the first save. One operator can change that of the number plan. */
  readonly homeCode?: string | undefined;
}

const HALF_LENGTH = 24;
/** After that, someone who kept a retired token can no longer raise the alarm with it. */
const RETIRED_KNOWN_MS = 7 * DAY_MS;

/** Returns enough of a token to recognise it by. */
export const startOf = (token: string): string => token.slice(0, 16);

/** Returns the callback tokens that are accepted, newest first. */
export function listTokens({
  callbackToken = '',
  callbackTokens = [],
}: Omit<ActiveSettings, 'version'>): readonly string[] {
  return [...callbackTokens, callbackToken].filter((token) => token !== '');
}

/** Ends every callback token but those in `kept`. */
function withOnlyTokens(saved: ActiveSettings, kept: readonly string[], nowWallMs: number): ActiveSettings {
  const retiredTokens = [
    ...(saved.retiredTokens ?? []).filter(({ untilWallMs }) => untilWallMs > nowWallMs),
    ...listTokens(saved)
      .filter((token) => !kept.includes(token))
      .map((token) => ({ start: startOf(token), untilWallMs: nowWallMs + RETIRED_KNOWN_MS })),
  ];
  return { ...saved, callbackToken: '', callbackTokens: kept, retiredTokens };
}

/** Returns the newest token and its people, if it was split between two. */
function findSplit(active: ActiveSettings) {
  const [token] = listTokens(active);
  const { splitToken } = active;
  return token !== undefined && startOf(token) === splitToken?.start ? { token, ...splitToken } : undefined;
}

export function abilitiesOf(active: ActiveSettings): readonly SmsAbility[] {
  const { settings } = active;
  const hasSources = (settings.gateway.callbackSources ?? []).length > 0;
  return listAbilities(settings, hasSources && listTokens(active).length > 0);
}

const INITIAL: SmsSettings = {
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
};

const PLACEHOLDERS = ['number', 'text', 'id', 'account', 'secret', 'sender', 'token'];
const TOKEN = '{token}';
export const REPORT_LINK_MINUTES = 30;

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

/**
 * Another account or secret at the same provider is another reader, and a request can name another recipient. With the
 * success text, test messages could spell out a token or a secret that the gateway repeats in its response. Without its
 * country code, a number can be another country's.
 */
function receiverOf({ gateway, reportPortal }: SmsSettings): Receiver {
  const { isOneWay, valueLengthMax, callbackSources, ...receiver } = gateway;
  return { ...receiver, callbackSources: callbackSources?.join(' '), reportPortal: reportPortal?.url };
}

function showField(field: string, value: Receiver[string]): string | undefined {
  if (value === undefined || value === '') return undefined;
  if (field === 'secret' || field === 'authorization') return '********';
  if (field === 'caCertificate') return 'PEM';
  if (field === 'url' || field === 'reportPortal') return showUrl(String(value), hideKeySegment);
  return field === 'body' ? hideKeys(String(value)) : String(value);
}

/** Lists what would let one person write to more patients, choose the words that many get, or keep a link open for longer. */
function listWidenings(saved: SmsSettings, next: SmsSettings): Readonly<Record<string, string>> {
  const { recipientsPerUser = RECIPIENTS_PER_USER, freeTextRecipientsPerKey = Infinity } = saved;
  const raised = (limit: number, wanted = 0): string => (wanted > limit ? String(wanted) : '');
  const minutesOf = (one: SmsSettings): number => one.reportPortal?.validMinutes ?? REPORT_LINK_MINUTES;
  const reworded = next.templates.filter(({ id, text, providerId }) =>
    saved.templates.every((one) => one.id !== id || one.text !== text || one.providerId !== providerId),
  );
  const changes = {
    foreignPrefixes: (next.foreignPrefixes ?? [])
      .filter((one) => saved.foreignPrefixes?.includes(one) !== true)
      .join(' '),
    recipientsPerUser: raised(recipientsPerUser, next.recipientsPerUser),
    freeTextRecipientsPerKey: raised(freeTextRecipientsPerKey, next.freeTextRecipientsPerKey),
    'reportPortal.validMinutes': raised(minutesOf(saved), minutesOf(next)),
    signature: next.signature === saved.signature ? '' : (next.signature ?? ''),
    templates: reworded
      .map(({ id, text, providerId = '' }) => `${id} “${text}” ${providerId}`.trim())
      .join(', '),
  };
  return Object.fromEntries(Object.entries(changes).filter(([, value]) => value !== ''));
}

/** Settings that are disabled may be incomplete. */
function findProblems({ isEnabled, gateway, signature, templates }: SmsSettings): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (path: string, problem: string, fix: string): number => problems.push({ path, problem, fix });
  templates.forEach(({ id, text }, index) => {
    const [path, variables] = [`templates[${String(index)}].text`, listVariables(text)];
    const isInHalves = id === LONG_CODE_TEMPLATE && variables.join() === 'first,last';
    if ([CODE_TEMPLATE, LONG_CODE_TEMPLATE].includes(id) && variables.join() !== 'code' && !isInHalves)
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
    ...(isFetching(gateway) ? (provider.queueFields ?? []) : []).filter(
      (name) => name !== 'replyQueue' || gateway.isOneWay !== true,
    ),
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

/** Adds the saved secrets, tokens and limits that the input keeps. */
function complete(input: SmsSettings, active: ActiveSettings): SmsSettings {
  const saved = active.settings;
  // Sending the saved secret to a new address would disclose it.
  const secret = addressOf(input.gateway) === addressOf(saved.gateway) ? saved.gateway.secret : undefined;
  const key = input.reportPortal?.url === saved.reportPortal?.url ? saved.reportPortal?.key : undefined;
  const { recipientsPerUser, freeTextRecipientsPerKey } = saved;
  const [token = TOKEN] = input.gateway.kind === saved.gateway.kind ? listTokens(active) : [];
  const gateway = replaceInRequest(input.gateway, [TOKEN], token);
  return {
    ...(recipientsPerUser !== undefined && { recipientsPerUser }),
    ...(freeTextRecipientsPerKey !== undefined && { freeTextRecipientsPerKey }),
    ...input,
    gateway: { ...(secret !== undefined && { secret }), ...gateway },
    reportPortal: { ...(key !== undefined && { key }), ...input.reportPortal },
  };
}

export const smsSettings = defineSettings<SmsSettings, Omit<ActiveSettings, 'version' | 'settings'>>({
  kind: 'sms',
  initial: INITIAL,
  complete,
  findProblems: (settings) => [...findProblems(settings), ...findPortalProblems(settings)],
  toStored: ({ version, ...document }) => ({ callbackToken: '', ...document }),
  fromStored(
    document: ActiveSettings & { settings: { added?: Pick<SmsSettings, 'isEnabled' | 'gateway'> } },
  ) {
    // Release 1.3.0 stores some kinds of gateway in `added`, and reads them from either place.
    const { added, ...settings } = document.settings;
    const active = { ...document, settings: { ...settings, ...added } };
    // Older settings have this token with any kind of gateway. It must not become valid when the kind changes.
    return active.settings.gateway.kind === 'http' ? active : { ...active, callbackToken: '' };
  },
});

/** @param accountId The reader, who may be the one for whom the second half of a token waits. */
export async function readSmsSettings(context: DataContext, accountId?: string): Promise<SmsSettingsView> {
  const active = await smsSettings.read(context);
  const { version, settings } = active;
  const tokens = listTokens(active);
  const { secret, ...gateway } = replaceInRequest(settings.gateway, tokens, TOKEN);
  const split = findSplit(active);
  const kind = split === undefined ? 'exposed' : 'secret';
  const { key, ...reportPortal } = settings.reportPortal ?? {};
  return {
    version,
    settings: { recipientsPerUser: RECIPIENTS_PER_USER, ...settings, gateway, reportPortal },
    callback: {
      token: tokens.length === 0 ? 'none' : kind,
      earlierTokens: Math.max(0, tokens.length - 1),
      ...(split?.waitsFor && { secondHalf: split.waitsFor.approverId === accountId ? 'yours' : 'waiting' }),
    },
    abilities: abilitiesOf(active),
    hasSecret: secret !== undefined,
    hasPortalKey: key !== undefined,
  };
}

/**
 * Validates as `saveSmsSettings` does, and describes the change if a second person must approve it.
 * @throws CONFIG_INVALID, PANEL_CONFLICT
 */
export async function findNewSmsDestination(
  context: DataContext,
  edit: SettingsEdit<SmsSettings>,
): Promise<string | null> {
  const saved = await smsSettings.read(context);
  const settings = await smsSettings.accept(context, edit, saved);
  const { kind, host, port, url, account = '' } = settings.gateway;
  const address = usesCallbacks(kind) ? originOf(url) : [host, port].join(':');
  const withoutTokens = (one: SmsSettings): Receiver =>
    receiverOf({ ...one, gateway: replaceInRequest(one.gateway, listTokens(saved), TOKEN) });
  const before = withoutTokens(saved.settings);
  const after = { ...withoutTokens(settings), ...listWidenings(saved.settings, settings) };
  const lines = listChangedFields(before, after).map((field) =>
    showChange(field, showField(field, before[field]), showField(field, after[field])),
  );
  const shown = [`${kind} ${address} ${account}`.trim(), ...lines].join('\n');
  return describeNewDestination(context.dataKey, shown, before, after);
}

/**
 * An omitted secret is kept, unless the gateway's address has changed.
 * @returns The new version.
 * @throws CONFIG_INVALID, PANEL_CONFLICT
 */
export async function saveSmsSettings(
  context: BusinessClientContext,
  edit: SettingsEdit<SmsSettings>,
): Promise<number> {
  const plan = await readNumberPlan(context.store);
  return smsSettings.change(context, edit.by, async (saved) => {
    const settings = await smsSettings.accept(context, edit, saved);
    // The former provider must not keep a token, and the new one cannot call back until it has been given its own.
    const endsTokens = settings.gateway.kind !== saved.settings.gateway.kind || isFetching(settings.gateway);
    return {
      ...(endsTokens ? withOnlyTokens(saved, [], nowOf(context.clock)) : saved),
      settings,
      homeCode: saved.homeCode ?? plan?.countryCode,
    };
  });
}

/**
 * Describes the gateway for which a token would be made, for the approver.
 * @throws SMS_NO_CALLBACK_SOURCES
 */
export function describeCallbackGateway({ settings: { gateway } }: Pick<ActiveSettings, 'settings'>): string {
  const { kind, callbackSources = [] } = gateway;
  if (!takesCallbacks(gateway) || callbackSources.length === 0)
    throw businessErrors.SMS_NO_CALLBACK_SOURCES();
  return [kind, ...callbackSources].join(' ');
}

/**
 * Makes a callback token. The earlier ones stay valid.
 * @param people With them, only the token's first half is returned, and the second waits for the approver.
 * @throws SMS_NO_CALLBACK_SOURCES
 */
export async function addCallbackToken(
  context: BusinessClientContext,
  by: string,
  people?: TokenPeople,
): Promise<string> {
  const token = randomBytes(HALF_LENGTH).toString('hex');
  await smsSettings.change(context, by, (saved) => {
    const { settings, callbackTokens = [] } = saved;
    describeCallbackGateway(saved);
    const gateway = replaceInRequest(settings.gateway, [...listTokens(saved), TOKEN], token);
    return {
      ...saved,
      settings: { ...settings, gateway },
      callbackTokens: [token, ...callbackTokens],
      splitToken: { start: startOf(token), waitsFor: people },
    };
  });
  return people === undefined ? token : token.slice(0, HALF_LENGTH);
}

/**
 * Returns the second half of the newest token to its approver, once.
 * @param check Throws if the approver no longer counts as a second person.
 * @throws SMS_NO_TOKEN_HALF
 */
export async function takeSecondHalf(
  context: BusinessClientContext,
  { accountId, name }: { readonly accountId: string; readonly name: string },
  check: (people: TokenPeople) => void,
): Promise<string> {
  let half = '';
  await smsSettings.change(context, name, (saved) => {
    const split = findSplit(saved);
    if (split?.waitsFor?.approverId !== accountId) throw businessErrors.SMS_NO_TOKEN_HALF();
    check(split.waitsFor);
    half = split.token.slice(HALF_LENGTH);
    return { ...saved, splitToken: { start: split.start } };
  });
  return half;
}

/** Ends every callback token but the newest. */
export async function retireCallbackTokens(context: BusinessClientContext, by: string): Promise<void> {
  await smsSettings.change(context, by, (saved) => {
    const [newest] = saved.callbackTokens ?? [];
    return newest === undefined ? saved : withOnlyTokens(saved, [newest], nowOf(context.clock));
  });
}
