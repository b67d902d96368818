/** Checks the templates and XPath expressions of a SOAP interface before it is saved. */
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import { COMMON_PLACEHOLDERS, SOAP_OPERATIONS } from '#cluster/schema/soap-operations.js';
import type { InterfaceUse } from '#cluster/schema/interfaces.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { SoapConfig, SoapOperation } from './soap-client.js';
import { listPlaceholders, renderRequest } from './template.js';
import { parseXml, selectNodes, selectText } from './xml.js';
import { hisHints } from '../model/hints.js';

/** The operations that each use needs. Booking needs at least one of its three. */
const OPERATIONS_OF_USE: Readonly<Record<InterfaceUse, readonly SoapOperation['name'][]>> = {
  patients: ['findPatients'],
  appointments: ['listAppointments'],
  slots: ['listSlots'],
  booking: ['book', 'confirm', 'cancel'],
  registration: ['register'],
  reports: ['listReports'],
  medication: ['listMedication'],
  callNotes: ['sendCallNote'],
  consents: [],
  questionnaires: [],
  encounters: [],
};

function isAccepted(action: () => unknown): boolean {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}

function checkXPath(
  path: string,
  expression: string | undefined,
  select: typeof selectText | typeof selectNodes = selectText,
): Problem[] {
  if (expression === undefined) return [];
  // Evaluation would notice a prefix only in a document that has such an element.
  const hasPrefix = /\w:[A-Za-z_*]/.test(expression.replaceAll(/"[^"]*"|'[^']*'/g, ''));
  if (!hasPrefix && isAccepted(() => select(expression, parseXml('<a/>')))) return [];
  return [
    {
      path,
      problem: 'is not a valid XPath expression',
      fix: hisHints.xpathWithoutPrefixes.en,
    },
  ];
}

function checkTemplate(path: string, template: string, own: readonly string[], rendered: string): Problem[] {
  const allowed = [...own, ...COMMON_PLACEHOLDERS];
  const unknown = listPlaceholders(template).find((name) => !allowed.includes(name));
  if (unknown !== undefined)
    return [
      {
        path,
        problem: `has the unknown placeholder "${unknown}"`,
        fix: fillHint(hisHints.allowedPlaceholders, { placeholders: allowed.join(', ') }),
      },
    ];
  if (isAccepted(() => parseXml(rendered))) return [];
  return [{ path, problem: 'is not well-formed XML', fix: hisHints.wellFormedXml.en }];
}

function checkNames(path: string, given: object, allowed: readonly string[]): Problem[] {
  return Object.keys(given)
    .filter((name) => !allowed.includes(name))
    .map((name) => ({
      path: `${path}.${name}`,
      problem: 'does not exist in this operation',
      fix: requestHints.remove.en,
    }));
}

function checkOperation(path: string, operation: SoapOperation, rendered: string): Problem[] {
  const { name, template, itemsPath, fields, statuses } = operation;
  const kind = SOAP_OPERATIONS[name];
  const { requiredFields = [], optionalFields = [], statuses: statusNames = [] } = kind;
  const missing = [
    ...(kind.isQuery === true && itemsPath === undefined ? ['itemsPath'] : []),
    ...requiredFields.filter((field) => fields[field] === undefined).map((field) => `fields.${field}`),
  ];
  const unmapped = Object.keys(statuses).length === 0 ? statusNames.slice(0, 1) : [];
  return [
    ...checkTemplate(`${path}.template`, template, kind.placeholders, rendered),
    ...missing.map((field) => ({
      path: `${path}.${field}`,
      problem: 'is missing',
      fix: configHints.xpath.en,
    })),
    ...unmapped.map((status) => ({
      path: `${path}.statuses.${status}`,
      problem: 'is missing',
      fix: configHints.codes.en,
    })),
    ...checkNames(`${path}.fields`, fields, [...requiredFields, ...optionalFields]),
    ...checkNames(`${path}.statuses`, statuses, statusNames),
    ...checkXPath(`${path}.itemsPath`, itemsPath, selectNodes),
    ...Object.entries(fields).flatMap(([field, expression]) =>
      checkXPath(`${path}.fields.${field}`, expression),
    ),
  ];
}

export function checkSoap(config: SoapConfig): readonly Problem[] {
  const { envelope, payloadPath, resultPath, operations } = config;
  const timestamps = new Timestamps('UTC');
  const render = (wrapper: string, template: string): string =>
    renderRequest(wrapper, template, {}, timestamps);
  const slots = ['message', 'messageXml'];
  const envelopeProblems = listPlaceholders(envelope).some((name) => slots.includes(name))
    ? checkTemplate('envelope', envelope, slots, render(envelope, '<a/>'))
    : [
        {
          path: 'envelope',
          problem: 'does not contain the message',
          fix: hisHints.insertMessage.en,
        },
      ];
  // A message that is inserted as XML may consist of several elements, or use the prefixes of the envelope.
  const isInline = envelopeProblems.length === 0 && /(?<!<!\[CDATA\[\s*)\{\{messageXml\}\}/.test(envelope);
  const problems = [
    ...envelopeProblems,
    ...checkXPath('payloadPath', payloadPath),
    ...checkXPath('resultPath', resultPath),
  ];
  for (const [index, operation] of operations.entries()) {
    const path = `operations[${String(index)}]`;
    if (operations.findIndex(({ name }) => name === operation.name) < index)
      problems.push({
        path: `${path}.name`,
        problem: 'is listed twice',
        fix: hisHints.operationOnce.en,
      });
    problems.push(
      ...checkOperation(path, operation, render(isInline ? envelope : '{{messageXml}}', operation.template)),
    );
  }
  if (!operations.some(({ name }) => name === 'test'))
    problems.push({
      path: 'operations',
      problem: 'has no connection test',
      fix: hisHints.connectionTest.en,
    });
  const unserved = config.uses.filter(
    (use) => !operations.some(({ name }) => OPERATIONS_OF_USE[use].includes(name)),
  );
  if (unserved.length > 0)
    problems.push({
      path: 'uses',
      problem: `no operation serves ${unserved.join(', ')}`,
      fix: hisHints.operationForUse.en,
    });
  return problems;
}
