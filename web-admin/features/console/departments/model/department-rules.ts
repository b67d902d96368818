/** What a department lacks, and what depends on it. Pure. */
import { departmentHours, takesEmergencies } from '#cluster/base/hospital-calendar.js';
import type { Routing } from '#cluster/schema/routing.js';

interface Member {
  readonly departments: readonly string[];
  readonly skills: readonly string[];
}

export interface Setup {
  readonly routing: Routing;
  readonly queues: readonly { readonly departmentId: string; readonly overflowTo?: string }[];
  readonly flows: readonly {
    readonly id: string;
    readonly steps: readonly { readonly id: string; readonly departmentId?: string }[];
  }[];
  readonly agents: readonly Member[];
  readonly seats: readonly Member[];
}

type Way = 'number' | 'flow' | 'rule' | 'cover';
type Gap = 'noWay' | 'noPeople' | 'noSkill' | 'neverOpen' | 'noAfterHours';

function targetsOf({ dtmf, keywords, otherwise }: Routing) {
  const actions = [...dtmf, ...keywords].flatMap(({ action }) =>
    action.kind === 'department' ? [action] : [],
  );
  return otherwise === undefined ? actions : [...actions, otherwise];
}

function holding<Code>(checks: readonly (readonly [Code, boolean])[]): readonly Code[] {
  return checks.filter(([, holds]) => holds).map(([code]) => code);
}

export function membersOf<T extends Member>(all: readonly T[], id: string): readonly T[] {
  return all.filter(({ departments }) => departments.includes(id));
}

/** Returns how callers reach a department, apart from an agent's transfer. */
export function listWays({ routing, queues, flows }: Setup, id: string): readonly Way[] {
  const { numbers, callers, departments } = routing;
  const isOwn = (target: { readonly departmentId?: string }): boolean => target.departmentId === id;
  const overflows = queues.filter((queue) => departments.some((one) => one.id === queue.departmentId));
  return holding<Way>([
    ['number', numbers.some(isOwn)],
    [
      'flow',
      flows.some((flow) => numbers.some(({ flowId }) => flowId === flow.id) && flow.steps.some(isOwn)),
    ],
    ['rule', [...callers, ...targetsOf(routing)].some(isOwn)],
    [
      'cover',
      departments.some(({ closedTo }) => closedTo === id) ||
        overflows.some(({ overflowTo }) => overflowTo === id),
    ],
  ]);
}

export function listGaps(
  setup: Setup,
  { id, hours, closedTo, voicemail }: Routing['departments'][number],
): readonly Gap[] {
  const { routing, agents, seats } = setup;
  const members = membersOf([...agents, ...seats], id);
  const needed = [...routing.numbers, ...targetsOf(routing)].flatMap(({ departmentId, skills }) =>
    departmentId === id ? skills : [],
  );
  const closes = departmentHours(routing, id) !== undefined && !takesEmergencies(routing, id);
  return holding<Gap>([
    ['noWay', listWays(setup, id).length === 0],
    ['noPeople', members.length === 0],
    [
      'noSkill',
      members.length > 0 && needed.some((skill) => members.every(({ skills }) => !skills.includes(skill))),
    ],
    ['neverOpen', closes && hours?.weekly.length === 0],
    [
      'noAfterHours',
      closes && closedTo === undefined && (voicemail === undefined || voicemail === 'overflow'),
    ],
  ]);
}

/** Removes a department with its own keys, and takes it out of the calendar. */
export function withoutDepartment(routing: Routing, id: string): Routing {
  const calendar = routing.calendar?.flatMap((entry) => {
    const departmentIds = entry.departmentIds?.filter((one) => one !== id);
    if (departmentIds === undefined) return entry;
    return departmentIds.length === 0 ? [] : { ...entry, departmentIds };
  });
  return {
    ...routing,
    departments: routing.departments.filter((one) => one.id !== id),
    dtmf: routing.dtmf.filter(({ departmentId }) => departmentId !== id),
    ...(calendar && { calendar }),
  };
}
