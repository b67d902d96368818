/**
 * Parses a routing config: applies defaults, validates the schema, then runs the checks that a schema cannot express.
 * Pure.
 */
import { addDays, isDay } from '#cluster/base/calendar.js';
import { deepFreeze } from '#cluster/base/json.js';
import { normalisePattern, type NumberPlan } from '#cluster/base/telephone-number.js';
import { RECORDING_DECLINE_KEY } from '#cluster/base/recording-policy.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { RESERVED_KEYS } from '#cluster/rules/flows/model/flow-steps.js';
import { checkDuplicates, isInCycle } from '../validate/check-lists.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { RoutingConfigSchema, type Routing } from '#cluster/schema/routing.js';

interface Reference {
  readonly path: string;
  readonly departmentId: string | undefined;
}

/** Yields every reference to a department. */
function* references(routing: Routing): Generator<Reference> {
  const at = (list: string, index: number, field: string): string => `${list}[${String(index)}].${field}`;
  for (const [index, { closedTo }] of routing.departments.entries())
    yield { path: at('departments', index, 'closedTo'), departmentId: closedTo };
  for (const list of ['numbers', 'callers', 'dtmf'] as const) {
    for (const [index, { departmentId }] of routing[list].entries())
      yield { path: at(list, index, 'departmentId'), departmentId };
  }
  for (const list of ['dtmf', 'keywords'] as const) {
    for (const [index, { action }] of routing[list].entries()) {
      const departmentId = action.kind === 'department' ? action.departmentId : undefined;
      yield { path: at(list, index, 'action.departmentId'), departmentId };
    }
  }
  for (const [index, { departmentIds = [] }] of (routing.calendar ?? []).entries())
    for (const departmentId of departmentIds)
      yield { path: at('calendar', index, 'departmentIds'), departmentId };
  yield { path: 'otherwise.departmentId', departmentId: routing.otherwise?.departmentId };
}

function checkReferences(routing: Routing): Problem[] {
  const known = new Set(routing.departments.map((department) => department.id));
  return [...references(routing)].flatMap(({ path, departmentId }) => {
    if (departmentId === undefined || known.has(departmentId)) return [];
    const problem = `there is no department "${departmentId}"`;
    return [{ path, problem, fix: configHints.unknownDepartment.en }];
  });
}

/** Reports duplicates. The second of two rules for the same number would never match. */
function checkUnique(routing: Routing): Problem[] {
  const lists = ['departments', 'numbers', 'callers', 'dtmf', 'keywords', 'outbound'] as const;
  const ids = lists.flatMap((list) =>
    checkDuplicates(
      list,
      'id',
      routing[list].map((one) => one.id),
      configHints.uniqueName.en,
    ),
  );
  const numbers = (['numbers', 'callers', 'outbound'] as const).flatMap((list) =>
    checkDuplicates(
      list,
      'number',
      routing[list].map((one) => one.number),
      configHints.shadowedDuplicate.en,
    ),
  );
  const keys = routing.dtmf.map(({ key, departmentId }) => `${key} ${departmentId ?? 'everywhere'}`);
  return [...ids, ...numbers, ...checkDuplicates('dtmf', 'key', keys, requestHints.duplicate.en)];
}

function checkEmergency(routing: Routing): Problem[] {
  if (routing.numbers.some(({ isEmergency }) => isEmergency)) return [];
  const problem = 'no number is marked as an emergency number';
  return [{ path: 'numbers', problem, fix: configHints.noEmergencyNumber.en }];
}

/** Reports DTMF options that a caller would trigger by declining the recording. */
function checkDeclineKey({ departments, dtmf }: Routing): Problem[] {
  const recorded = departments.filter(({ recording }) => recording?.mode === 'always').map(({ id }) => id);
  return dtmf.flatMap(({ key, departmentId }, index) => {
    if (key !== RECORDING_DECLINE_KEY || !recorded.some((id) => id === (departmentId ?? id))) return [];
    const problem = 'callers press this key to decline the recording';
    const fix = configHints.optOutKey.en;
    return [{ path: `dtmf[${String(index)}].key`, problem, fix }];
  });
}

/** An IVR flow tells its callers that 1 is the emergency key and 0 reaches an agent, so queues must agree. */
function checkFlowKeys({ numbers, dtmf }: Routing): Problem[] {
  if (numbers.every(({ flowId }) => flowId === undefined)) return [];
  const problems: Problem[] = numbers.flatMap(({ flowId, isEmergency }, index) => {
    if (flowId === undefined || !isEmergency) return [];
    const problem = 'calls to an emergency number skip the IVR';
    return [{ path: `numbers[${String(index)}].flowId`, problem, fix: configHints.removeFlow.en }];
  });
  const problem = 'while a number has an IVR flow, 1 is the emergency key and 0 is reserved in every queue';
  for (const [index, { key, action }] of dtmf.entries())
    if (key === RESERVED_KEYS.agent || (key === RESERVED_KEYS.emergency && action.kind !== 'emergency'))
      problems.push({ path: `dtmf[${String(index)}].key`, problem, fix: configHints.anotherKey.en });
  if (!dtmf.some(({ key, departmentId }) => key === RESERVED_KEYS.emergency && departmentId === undefined))
    problems.push({ path: 'dtmf', problem, fix: configHints.emergencyKey.en });
  return problems;
}

function isInOrder(from: string, to: string): boolean {
  return from < to;
}

function checkHours(routing: Routing): Problem[] {
  return routing.departments.flatMap(({ hours }, index) => {
    const at = `departments[${String(index)}].hours`;
    const weekly = (hours?.weekly ?? []).map((one, day) => ({
      ...one,
      path: `${at}.weekly[${String(day)}]`,
    }));
    const days = (hours?.exceptions ?? []).flatMap((day, number) =>
      day.hours.map((one, hour) => ({
        ...one,
        path: `${at}.exceptions[${String(number)}].hours[${String(hour)}]`,
      })),
    );
    return [...weekly, ...days].flatMap(({ from, to, path }) => {
      if (isInOrder(from, to)) return [];
      const fix = configHints.periodOverMidnight.en;
      return [{ path: `${path}.to`, problem: `${to} is not after ${from}`, fix }];
    });
  });
}

const RANGE_DAYS_MAX = 400;

function checkCalendar({ calendar = [] }: Routing): Problem[] {
  return calendar.flatMap((entry, index): Problem[] => {
    const { first, last, hours = [] } = entry;
    const at = `calendar[${String(index)}]`;
    const wrong = (['first', 'last'] as const).find((field) => !isDay(entry[field]));
    if (wrong !== undefined)
      return [{ path: `${at}.${wrong}`, problem: 'there is no such day', fix: configHints.date.en }];
    if (last < first || last >= addDays(first, RANGE_DAYS_MAX))
      return [
        {
          path: `${at}.last`,
          problem: `is before ${first}, or too long after it`,
          fix: configHints.calendarRange.en,
        },
      ];
    return hours
      .filter(({ from, to }) => !isInOrder(from, to))
      .map(({ from, to }) => ({
        path: `${at}.hours`,
        problem: `${to} is not after ${from}`,
        fix: configHints.periodOverMidnight.en,
      }));
  });
}

/** A message is a recording, so a department that is never recorded cannot take one. */
function checkVoicemail({ departments }: Routing): Problem[] {
  return departments.flatMap(({ voicemail, recording }, index) => {
    if (voicemail === undefined || recording?.mode !== 'never') return [];
    const problem = 'is set for a department that is never recorded';
    const fix = configHints.voicemailNeedsRecording.en;
    return [{ path: `departments[${String(index)}].voicemail`, problem, fix }];
  });
}

/** Reports `closedTo` cycles, which would leave after-hours callers without a destination. */
function checkCycles(routing: Routing): Problem[] {
  const next = new Map(routing.departments.map(({ id, closedTo }) => [id, closedTo]));
  return routing.departments.flatMap(({ id }, index) => {
    if (!isInCycle(id, next)) return [];
    const problem = 'forms a loop back to the same department';
    const fix = configHints.closedLoop.en;
    return [{ path: `departments[${String(index)}].closedTo`, problem, fix }];
  });
}

/**
 * Normalises the rules' numbers, which users write as they dial them. If the normal form already has a rule, the
 * duplicate keeps its spelling and never matches, because a config that was once accepted must not be rejected.
 */
function withNormalNumbers<T extends { readonly number: string }>(
  rules: readonly T[],
  plan: NumberPlan,
): T[] {
  const known = new Set(rules.map(({ number }) => number));
  return rules.map((rule) => {
    const number = normalisePattern(rule.number, plan);
    if (known.has(number)) return rule;
    known.add(number);
    return { ...rule, number };
  });
}

/** @throws CONFIG_INVALID, listing every problem with its path and fix. */
export function parseRouting(input: unknown): Routing {
  const { config, problems } = checkAgainstSchema(RoutingConfigSchema, input);
  if (problems.length > 0) throw invalidConfig('routing', problems);
  const written = config as Routing;
  const { numberPlan: plan } = written;
  const routing = {
    ...written,
    numbers: withNormalNumbers(written.numbers, plan),
    callers: withNormalNumbers(written.callers, plan),
    outbound: withNormalNumbers(written.outbound, plan),
  };
  const found = [
    ...checkReferences(routing),
    ...checkUnique(routing),
    ...checkEmergency(routing),
    ...checkDeclineKey(routing),
    ...checkFlowKeys(routing),
    ...checkHours(routing),
    ...checkCalendar(routing),
    ...checkCycles(routing),
    ...checkVoicemail(routing),
  ];
  if (found.length > 0) throw invalidConfig('routing', found);
  return deepFreeze(routing);
}
