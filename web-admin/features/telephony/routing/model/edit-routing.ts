/** Row-by-row edits of a routing draft in the panel. Pure. */
import { isObject, type Fields } from '#cluster/base/json.js';
import { nextId } from '#cluster/base/next-id.js';
import { RESERVED_KEYS } from '#cluster/rules/flows/model/flow-steps.js';
import type { Routing } from '#cluster/schema/routing.js';
import { partsOf } from '#web-admin/http/model/field-path.js';
import type { Fix } from '#cluster/base/text-table.js';

export const SECTIONS = ['departments', 'numbers', 'callers', 'dtmf', 'keywords', 'outbound'] as const;
export type Section = (typeof SECTIONS)[number];
export type RuleSection = Exclude<Section, 'departments'>;
export type Row<S extends Section = Section> = Routing[S][number];
type Times = readonly { readonly from: string; readonly to: string }[];

/** A validation problem from the server, with a path such as `numbers[3].departmentId`. */
export interface FieldProblem extends Fix {
  readonly path: string;
}

export interface RowProblem extends Fix {
  readonly at: number;
  /** Path of the field within its row, such as `['action', 'departmentId']`. */
  readonly name: readonly (string | number)[];
}

const ID_PREFIXES: Readonly<Record<Section, string>> = {
  departments: 'department',
  numbers: 'number',
  callers: 'caller',
  dtmf: 'key',
  keywords: 'keywords',
  outbound: 'outbound',
};

const TARGET = { priority: 0, skills: [] };
/** The schema's defaults, plus the fields that the tables need. */
const DEFAULTS: Readonly<Record<Section, Fields>> = {
  departments: { names: { zh: '', en: '' } },
  numbers: { ...TARGET, number: '', isEmergency: false },
  callers: { number: '', priority: 0 },
  dtmf: { key: '', action: {} },
  keywords: { keywords: [], action: {}, confidenceMin: 0.5 },
  outbound: { number: '', trunkIds: [] },
};

/** Drops cleared fields, so that they count as absent. */
function given(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== null && value !== undefined),
  );
}

/** Fills in the defaults of a rule from a form or from pasted JSON. Its action keeps only the fields of its kind. */
export function completeRow(section: Section, row: Fields): Fields {
  const whole: Fields = { id: '', ...DEFAULTS[section], ...given(row) };
  const { action, hours } = whole;
  if (isObject(hours)) return { ...whole, hours: { weekly: [], exceptions: [], ...given(hours) } };
  if (!isObject(action)) return whole;
  const isTarget = action['kind'] === 'department';
  return { ...whole, action: isTarget ? { ...TARGET, ...given(action) } : { kind: action['kind'] } };
}

/**
 * Parses a routing configuration and fills in defaults. Full validation is left to the server.
 * @returns Undefined if the value does not have the shape of one.
 */
export function readRouting(config: unknown): Routing | undefined {
  if (!isObject(config)) return undefined;
  const lists = SECTIONS.map((section) => [section, config[section] ?? []] as const);
  if (!lists.every(([, rows]) => Array.isArray(rows) && rows.every(isObject))) return undefined;
  const completed = lists.map(([section, rows]) => [
    section,
    (rows as readonly Fields[]).map((row) => completeRow(section, row)),
  ]);
  return { ...config, ...Object.fromEntries(completed) } as Routing;
}

/** Returns an unused ID for a new rule. */
export function nextRuleId(routing: Routing, section: Section): string {
  return nextId(ID_PREFIXES[section], routing[section]);
}

/**
 * Replaces or appends a row.
 * @param at The index to replace; undefined appends.
 */
export function putRow(routing: Routing, section: Section, at: number | undefined, row: object): Routing {
  const rows: readonly object[] = routing[section];
  const next = at === undefined ? [...rows, row] : rows.with(at, row);
  return { ...routing, [section]: next };
}

/** Adds the emergency key to all queues if a number has an IVR flow, which announces that key. */
export function withEmergencyKey(routing: Routing): Routing {
  const key = RESERVED_KEYS.emergency;
  const hasKey = routing.dtmf.some((rule) => rule.key === key && rule.departmentId === undefined);
  if (hasKey || routing.numbers.every(({ flowId }) => flowId === undefined)) return routing;
  return putRow(routing, 'dtmf', undefined, {
    id: nextRuleId(routing, 'dtmf'),
    key,
    action: { kind: 'emergency' },
  });
}

export function removeRow(routing: Routing, section: Section, at: number): Routing {
  return { ...routing, [section]: (routing[section] as readonly object[]).toSpliced(at, 1) };
}

/**
 * Applies a draft to a version that was activated after it began, so that it does not undo a holiday that was added meanwhile.
 * @returns Undefined if both have changed the same list.
 */
export function rebaseDraft(base: Routing, draft: Routing, active: Routing): Routing | undefined {
  const differs = (other: Routing, key: keyof Routing): boolean =>
    JSON.stringify(other[key]) !== JSON.stringify(base[key]);
  const edited = (Object.keys({ ...base, ...draft }) as (keyof Routing)[]).filter((key) =>
    differs(draft, key),
  );
  if (edited.some((key) => differs(active, key))) return undefined;
  return { ...active, ...Object.fromEntries(edited.map((key) => [key, draft[key]])) };
}

export function findRowProblems(problems: readonly FieldProblem[], section: Section): readonly RowProblem[] {
  return problems.flatMap(({ path, ...fix }) => {
    const [list, at, ...name] = partsOf(path);
    return list === section && typeof at === 'number' ? [{ at, name, ...fix }] : [];
  });
}

/**
 * Updates the problem list after a row was changed or removed: drops that row's problems and renumbers those of the
 * rows that moved up.
 */
export function problemsAfter(
  problems: readonly FieldProblem[],
  section: Section,
  changed: { readonly at: number; readonly isGone: boolean },
): readonly FieldProblem[] {
  return problems.flatMap((problem) => {
    const [list, at] = partsOf(problem.path);
    if (list !== section || typeof at !== 'number' || at < changed.at) return [problem];
    if (at === changed.at) return [];
    if (!changed.isGone) return [problem];
    const path = problem.path.replace(/\[\d+\]/, `[${String(at - 1)}]`);
    return [{ ...problem, path }];
  });
}

export function timesText(times: Times): string {
  return times.map(({ from, to }) => `${from}-${to}`).join(', ');
}
