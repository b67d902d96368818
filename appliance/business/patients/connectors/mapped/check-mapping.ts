/** Checks the templates, queries and paths of a mapped interface before it is saved. */
import { isTimeZone } from '#cluster/base/calendar.js';
import { withCpuLimit } from '#cluster/base/cpu-limit.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import {
  DELETING_LISTS,
  fieldsOf,
  hasTotal,
  isList,
  OPERATIONS,
  operationsOf,
  placeholdersOf,
  REPLY_PLACEHOLDERS,
  SERVICE_PLACEHOLDERS,
  statusesOf,
} from '#cluster/schema/his-catalogue.js';
import { CONSTANT, findKeyGap, keysOf, lacksPatientId, listPlaceholders } from '#cluster/schema/his-keys.js';
import type { InterfaceOfKind, MappedConfig, MappedOperation } from '#cluster/schema/interfaces.js';
import type { Problem } from '#cluster/schema/problems.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import { hisHints } from '../../his/model/hints.js';
import { present } from '../records.js';
import { parseJsonMessage } from './json.js';
import { splitTranslation } from './mapped-record.js';
import { findStatementProblem } from './sql/check-statement.js';
import { fillTemplate, renderRequest } from './template.js';
import { splitCodes } from './transport.js';
import { parseXml, parseXmlMessage } from './xml.js';

const TIMESTAMPS = new Timestamps('UTC');
const MESSAGE_SLOTS = ['message', 'messageXml'];
/** Nested predicates take exponential time even on an empty document. */
const CHECK_CPU_MS_MAX = 500;
const BARE = '{{messageXml}}';

const unless = (isRight: boolean, path: string, problem: string, fix: { readonly en: string }): Problem[] =>
  isRight ? [] : [{ path, problem, fix: fix.en }];

const isXml = (config: MappedConfig): boolean =>
  config.kind === 'soap' || (config.kind === 'push' && config.format === 'xml');

const hasRepeats = (codes: readonly unknown[]): boolean => new Set(codes).size < codes.length;

function isAccepted(action: () => unknown): boolean {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}

function checkPath(
  config: MappedConfig,
  path: string,
  expression: string | undefined,
  select: 'texts' | 'items' = 'texts',
): Problem[] {
  if (expression === undefined || config.kind === 'sql') return [];
  const isValid = isAccepted(() =>
    withCpuLimit(CHECK_CPU_MS_MAX, () =>
      (isXml(config) ? parseXmlMessage('<a/>') : parseJsonMessage('{}'))[select](expression),
    ),
  );
  if (!isXml(config)) return unless(isValid, path, 'is not a valid JSONPath', hisHints.jsonPath);
  // Evaluation would notice a prefix only in a document that has such an element.
  const hasPrefix = /\w:[A-Za-z_*]/.test(expression.replaceAll(/"[^"]*"|'[^']*'/g, ''));
  return unless(
    isValid && !hasPrefix,
    path,
    'is not a valid XPath expression',
    hisHints.xpathWithoutPrefixes,
  );
}

function checkPlaceholders(path: string, template: string, allowed: readonly string[]): Problem[] {
  const unknown = listPlaceholders(template).find((name) => !allowed.includes(name));
  const en = fillHint(hisHints.allowedPlaceholders, { placeholders: allowed.join(', ') });
  return unless(unknown === undefined, path, `has the unknown placeholder "${unknown ?? ''}"`, { en });
}

function checkXml(path: string, envelope: string, template: string): Problem[] {
  const isValid = isAccepted(() => parseXml(renderRequest(envelope, template, {}, TIMESTAMPS)));
  return unless(isValid, path, 'is not well-formed XML', hisHints.wellFormedXml);
}

function checkEnvelope(config: MappedConfig): Problem[] {
  const { envelope = BARE } = config.kind === 'soap' || config.kind === 'push' ? config : {};
  const hasSlot = listPlaceholders(envelope).some((name) => MESSAGE_SLOTS.includes(name));
  const common = config.kind === 'push' ? REPLY_PLACEHOLDERS : SERVICE_PLACEHOLDERS;
  return [
    ...unless(hasSlot, 'envelope', 'does not contain the message', hisHints.insertMessage),
    ...checkPlaceholders('envelope', envelope, [...MESSAGE_SLOTS, ...common]),
    ...checkXml('envelope', envelope, '<a/>'),
  ].slice(0, 1);
}

function checkSyntax(config: MappedConfig, path: string, template: string): Problem[] {
  if (config.kind === 'sql') {
    const problem = findStatementProblem(template);
    return unless(problem === undefined, path, problem ?? '', hisHints.oneSelect);
  }
  if (config.kind === 'http' || !isXml(config)) {
    // The sign is valid only inside a string, where no value can add a member.
    const isValid = isAccepted(() => JSON.parse(fillTemplate(template, {}, TIMESTAMPS, () => '#')));
    return unless(isValid, path, 'is not valid JSON', hisHints.jsonTemplate);
  }
  // A message that is inserted as XML may consist of several elements, or use the prefixes of the envelope.
  const { envelope = BARE } = config;
  const isInline =
    checkEnvelope(config).length === 0 && /(?<!<!\[CDATA\[\s*)\{\{messageXml\}\}/.test(envelope);
  return checkXml(path, isInline ? envelope : BARE, template);
}

function checkRequest(
  config: MappedConfig,
  at: string,
  { name, template, path = '' }: MappedOperation,
): Problem[] {
  const allowed = placeholdersOf(config.kind, name);
  const field = `${at}.template`;
  const ofTemplate =
    template === undefined
      ? unless(config.kind === 'http' || config.kind === 'push', field, 'is missing', configHints.template)
      : [...checkPlaceholders(field, template, allowed), ...checkSyntax(config, field, template)];
  return [
    ...ofTemplate.slice(0, 1),
    ...checkPlaceholders(`${at}.path`, path, allowed),
    ...unless(!/(\.|%2e){2}/i.test(path), `${at}.path`, 'leads out of the URL', hisHints.pathWithoutParent),
  ];
}

function checkNames(path: string, given: object, allowed: readonly string[]): Problem[] {
  return Object.keys(given).flatMap((name) =>
    unless(
      allowed.includes(name),
      `${path}.${name}`,
      'does not exist in this operation',
      requestHints.remove,
    ),
  );
}

function checkKeys({ kind }: MappedConfig, at: string, operation: MappedOperation): Problem[] {
  const gap = findKeyGap(kind, operation);
  const en = fillHint(hisHints.insertPlaceholder, { placeholders: keysOf(operation.name).join(', ') });
  switch (gap?.lacks) {
    case undefined:
      return [];
    case 'request':
      return unless(false, `${at}.template`, 'does not say which patient is meant', { en });
    case 'selected':
      return unless(false, `${at}.template`, 'returns its own key', hisHints.keyInCondition);
    case 'record':
      return unless(false, `${at}.fields.${gap.field}`, 'must say whose the record is', hisHints.repeatKey);
  }
}

function checkCompleteness({ kind }: MappedConfig, at: string, operation: MappedOperation): Problem[] {
  const { name, itemsPath, fields, statuses, template = '', path = '' } = operation;
  const { mode } = OPERATIONS[name];
  const [firstStatus] = statusesOf(name);
  return [
    // A poll is sent once for each day.
    ...unless(
      mode !== 'poll' || listPlaceholders(template + path).includes('from'),
      `${at}.template`,
      'does not say which day is meant',
      { en: fillHint(hisHints.insertPlaceholder, { placeholders: 'from' }) },
    ),
    ...unless(
      name !== 'findPatientsByIdNumber' || 'idNumber' in fields,
      `${at}.fields.idNumber`,
      'is missing',
      configHints.mappedPath,
    ),
    ...unless(
      itemsPath !== undefined || kind === 'sql' || !isList(name),
      `${at}.itemsPath`,
      'is missing',
      configHints.mappedPath,
    ),
    ...Object.entries(fieldsOf(name)).flatMap(([field, { isRequired = false }]) =>
      unless(!isRequired || field in fields, `${at}.fields.${field}`, 'is missing', configHints.mappedPath),
    ),
    ...unless(
      firstStatus === undefined || Object.keys(statuses).length > 0,
      `${at}.statuses.${firstStatus ?? ''}`,
      'is missing',
      configHints.codes,
    ),
  ];
}

function checkReading(config: MappedConfig, at: string, operation: MappedOperation): Problem[] {
  const { name, itemsPath, totalPath, cancelsByDeleting, fields, statuses, translations = {} } = operation;
  const known = fieldsOf(name);
  const codeLists = Object.entries(statuses).map(([status, codes]) => [status, splitCodes(codes)] as const);
  return [
    ...checkNames(`${at}.fields`, fields, Object.keys(known)),
    ...checkNames(`${at}.statuses`, statuses, statusesOf(name)),
    ...checkNames(
      `${at}.translations`,
      translations,
      Object.keys(known).filter((field) => known[field]?.codes !== undefined),
    ),
    ...checkNames(at, present({ totalPath, cancelsByDeleting }), [
      ...(hasTotal(config.kind, name) ? ['totalPath'] : []),
      ...(DELETING_LISTS.includes(name) ? ['cancelsByDeleting'] : []),
    ]),
    ...checkPath(config, `${at}.itemsPath`, itemsPath, 'items'),
    ...checkPath(config, `${at}.totalPath`, totalPath),
    ...Object.entries(fields).flatMap(([field, expression]) =>
      CONSTANT.test(expression) ? [] : checkPath(config, `${at}.fields.${field}`, expression),
    ),
    ...codeLists.flatMap(([status, codes], index) => {
      const isTaken = codeLists
        .slice(0, index)
        .some(([, earlier]) => codes.some((code) => earlier.includes(code)));
      return unless(!isTaken, `${at}.statuses.${status}`, 'has a code of another status', hisHints.codeOnce);
    }),
    ...Object.entries(translations).flatMap(([field, translation]) => {
      const pairs = splitTranslation(translation);
      const isValid = pairs.every(({ length }) => length === 2) && !hasRepeats(pairs.map(([code]) => code));
      return unless(isValid, `${at}.translations.${field}`, 'has the wrong format', configHints.translation);
    }),
  ];
}

function checkPush(config: InterfaceOfKind<'push'>): Problem[] {
  const { reply, successCode, failureCode } = config;
  const withCode = (code: string): Problem[] =>
    checkSyntax(
      config,
      'reply',
      reply.replaceAll('{{code}}', () => code),
    );
  const insertCode = { en: fillHint(hisHints.insertPlaceholder, { placeholders: 'code' }) };
  return [
    ...[
      ...unless(reply.includes('{{code}}'), 'reply', 'does not contain the result code', insertCode),
      ...checkPlaceholders('reply', reply, REPLY_PLACEHOLDERS),
      ...[successCode, failureCode].flatMap(withCode),
    ].slice(0, 1),
    ...unless(successCode !== failureCode, 'failureCode', 'is the code for success', hisHints.codeOnce),
    ...checkPath(config, 'idPath', config.idPath),
    ...checkPath(config, 'timePath', config.timePath),
  ];
}

function checkTransport(config: MappedConfig): Problem[] {
  if (config.kind === 'sql')
    return (['timeZone', 'sessionTimeZone'] as const).flatMap((name) =>
      unless(
        isTimeZone(config.database[name] ?? 'UTC'),
        `database.${name}`,
        'is unknown',
        configHints.databaseZone,
      ),
    );
  const shared = [...checkEnvelope(config), ...checkPath(config, 'payloadPath', config.payloadPath)];
  if (config.kind === 'push') return [...shared, ...checkPush(config)];
  const { resultPath, successCodes } = config;
  return [
    ...shared,
    ...checkPath(config, 'resultPath', resultPath),
    ...unless(
      resultPath === undefined || successCodes !== undefined,
      'successCodes',
      'is missing',
      configHints.codes,
    ),
  ];
}

/** Checks what a sample of one operation needs. Its mapping may be unfinished. */
export function checkDraft(config: MappedConfig, index: number): readonly Problem[] {
  const [operation, at] = [config.operations[index], `operations[${String(index)}]`];
  if (operation === undefined) return [];
  return [
    ...checkTransport(config),
    ...checkRequest(config, at, operation),
    ...checkReading(config, at, operation),
  ];
}

export function checkMapping(config: MappedConfig): readonly Problem[] {
  const { kind, operations, uses } = config;
  const names = operations.map(({ name }) => name);
  const unserved = uses.filter((use) => !names.some((name) => OPERATIONS[name].use === use));
  const hasWork = operations.length > 0 || (kind === 'http' && config.requests.length > 0);
  const problems = [
    ...checkTransport(config),
    ...operations.flatMap((operation, index) => {
      const [{ name }, at] = [operation, `operations[${String(index)}]`];
      return [
        ...unless(
          operationsOf(kind).includes(name),
          `${at}.name`,
          'does not exist for this kind of interface',
          requestHints.remove,
        ),
        // A platform may push one kind of record in several kinds of message.
        ...unless(
          kind === 'push' || names.indexOf(name) === index,
          `${at}.name`,
          'is listed twice',
          hisHints.operationOnce,
        ),
        ...checkRequest(config, at, operation),
        ...checkCompleteness(config, at, operation),
        ...checkKeys(config, at, operation),
        ...checkReading(config, at, operation),
      ];
    }),
    ...(kind === 'http' ? config.requests : []).flatMap((request, index) =>
      unless(
        !lacksPatientId(request),
        `requests[${String(index)}].results`,
        'lacks patientId',
        hisHints.repeatPatientId,
      ),
    ),
    ...unless(hasWork, 'operations', 'is empty', configHints.operations),
    ...unless(
      kind !== 'soap' || names.includes('test'),
      'operations',
      'has no connection test',
      hisHints.connectionTest,
    ),
    ...unless(
      unserved.length === 0,
      'uses',
      `no operation serves ${unserved.join(', ')}`,
      hisHints.operationForUse,
    ),
    ...unless(
      kind !== 'push' || /^[\w.~-]{20,}$/.test(config.secrets.token ?? ''),
      'secrets.token',
      'is missing or too weak',
      hisHints.pushToken,
    ),
  ];
  return problems.filter(({ path }, index) => problems.findIndex((one) => one.path === path) === index);
}
