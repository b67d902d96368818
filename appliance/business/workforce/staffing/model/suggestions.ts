/** Derives routing suggestions from past calls, and applies one to a routing config. Pure. */
import { sum } from '#cluster/base/lists.js';
import type { Routing } from '#cluster/schema/routing.js';

/** The calls that share a first department, an enquiry type and a result. */
export interface CallGroup {
  readonly departmentId: string;
  /** The ID of the keyword rule that recognised the enquiry; empty if none did. */
  readonly intent: string;
  readonly outcome: 'answered' | 'closed';
  /** The department to which the agent transferred the calls; empty if they stayed. */
  readonly transferredTo: string;
  readonly calls: number;
}

export const SUGGESTION_KINDS = ['keyword', 'number', 'closed'] as const;

export interface Suggestion {
  /** `keyword` and `number` point a rule at `to`. `closed` makes `to` cover for `from` outside business hours. */
  readonly kind: (typeof SUGGESTION_KINDS)[number];
  /** Empty for `closed`. */
  readonly ruleId: string;
  readonly from: string;
  readonly to: string;
  /** The calls from which the suggestion is derived. */
  readonly calls: number;
  /** Those that were transferred to `to`, or found `from` closed. */
  readonly helped: number;
  /** The calls that the change could have sent to `to`, including those of other departments. */
  readonly moved: number;
}

export const EVIDENCE_DAYS = 30;
export const EVIDENCE_CALLS_MIN = 20;
/** A keyword moves only the callers who say it before an agent answers, so it needs less evidence than a number. */
const SHARES_MIN = { keyword: 0.3, number: 0.5 } as const;

const countOf = (groups: readonly CallGroup[]): number => sum(groups.map(({ calls }) => calls));

/** Returns the most frequent target of the groups' transfers, if it has enough calls and at least `shareMin` of them. */
function findTransfer(groups: readonly CallGroup[], targets: readonly string[], shareMin: number) {
  const calls = countOf(groups);
  return targets
    .map((to) => ({ to, calls, helped: countOf(groups.filter(({ transferredTo }) => transferredTo === to)) }))
    .filter(({ helped }) => helped >= EVIDENCE_CALLS_MIN && helped >= shareMin * calls)
    .sort((a, b) => b.helped - a.helped)[0];
}

/** Returns the suggestions, those that help the most calls first. None concerns emergency routing. */
export function suggestRouting(routing: Routing, groups: readonly CallGroup[]): Suggestion[] {
  const emergencies = routing.numbers.filter((rule) => rule.isEmergency).map((rule) => rule.departmentId);
  const departments = routing.departments.filter(({ id }) => !emergencies.includes(id));
  const ids = departments.map(({ id }) => id);
  const otherThan = (from: string): string[] => ids.filter((id) => id !== from);
  const answered = groups.filter(
    ({ outcome, departmentId }) => outcome === 'answered' && ids.includes(departmentId),
  );
  const at = (from: string, all: readonly CallGroup[]): CallGroup[] =>
    all.filter(({ departmentId }) => departmentId === from);

  const keywords = routing.keywords.flatMap(({ id: ruleId, action, isOnlyWhenAsked }): Suggestion[] => {
    if (action.kind !== 'department' || !ids.includes(action.departmentId)) return [];
    const ofIntent = answered.filter(({ intent }) => intent === ruleId);
    const found = ids.flatMap((from): Suggestion[] => {
      const transfer = findTransfer(at(from, ofIntent), otherThan(from), SHARES_MIN.keyword);
      if (transfer === undefined || (action.departmentId === transfer.to && isOnlyWhenAsked !== true))
        return [];
      const moved = countOf(ofIntent) - countOf(at(transfer.to, ofIntent));
      return [{ kind: 'keyword', ruleId, from, ...transfer, moved }];
    });
    return found.sort((a, b) => b.helped - a.helped).slice(0, 1);
  });

  const numbers = ids.flatMap((from): Suggestion[] => {
    // The groups do not tell a department's numbers apart, and an IVR flow chooses the department itself.
    const [rule, second] = routing.numbers.filter(({ departmentId }) => departmentId === from);
    if (rule === undefined || second !== undefined || rule.flowId !== undefined) return [];
    const transfer = findTransfer(at(from, answered), otherThan(from), SHARES_MIN.number);
    return transfer === undefined
      ? []
      : [{ kind: 'number', ruleId: rule.id, from, ...transfer, moved: transfer.calls }];
  });

  const [cover] = departments
    .filter(({ hours }) => hours === undefined)
    .sort((a, b) => countOf(at(b.id, answered)) - countOf(at(a.id, answered)));
  const closed = departments.flatMap(({ id: from, hours, closedTo }): Suggestion[] => {
    const helped = countOf(at(from, groups).filter(({ outcome }) => outcome === 'closed'));
    if (cover === undefined || hours === undefined || closedTo !== undefined || helped < EVIDENCE_CALLS_MIN)
      return [];
    return [
      {
        kind: 'closed',
        ruleId: '',
        from,
        to: cover.id,
        calls: countOf(at(from, groups)),
        helped,
        moved: helped,
      },
    ];
  });

  return [...keywords, ...numbers, ...closed].sort((a, b) => b.helped - a.helped);
}

/** A changed rule drops its skills, which the agents of the new department may not have. */
export function applySuggestion(routing: Routing, { kind, ruleId, from, to }: Suggestion): Routing {
  switch (kind) {
    case 'keyword':
      return {
        ...routing,
        keywords: routing.keywords.map((rule) => {
          const { id, action } = rule;
          if (id !== ruleId || action.kind !== 'department') return rule;
          const skills = action.departmentId === to ? action.skills : [];
          return { ...rule, action: { ...action, departmentId: to, skills }, isOnlyWhenAsked: false };
        }),
      };
    case 'number':
      return {
        ...routing,
        numbers: routing.numbers.map((rule) =>
          rule.id === ruleId ? { ...rule, departmentId: to, skills: [] } : rule,
        ),
      };
    case 'closed':
      return {
        ...routing,
        departments: routing.departments.map((one) => (one.id === from ? { ...one, closedTo: to } : one)),
      };
  }
}
