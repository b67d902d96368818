/** The work between the setup and a go-live check that passes, in the order in which it is best done. Pure. */
import type { Operation } from '#ops/runner/plan.js';
import { stepIdOf, type LineId } from './lines.js';

interface Task {
  readonly id: string;
  readonly page: string;
  /** The task is done once the latest check has passed these lines. */
  readonly lines: readonly LineId[];
}

/** A partner comes early, because its admission restarts the services and locks the vault. */
const TASKS = [
  { id: 'founder', page: 'people', lines: [] },
  { id: 'partner', page: 'nodes', lines: [] },
  { id: 'phones', page: 'phones', lines: ['phones'] },
  { id: 'trunks', page: 'trunks', lines: ['trunks'] },
  { id: 'emergency', page: 'phones', lines: ['emergency'] },
  { id: 'speech', page: 'speech', lines: ['speech'] },
  { id: 'custodians', page: 'keys', lines: ['custodians', 'recordings'] },
  { id: 'backup', page: 'backups', lines: ['backup'] },
  { id: 'alerts', page: 'alerts', lines: ['alerts'] },
  { id: 'drill', page: 'recovery', lines: ['drill'] },
  { id: 'check', page: 'go-live', lines: [] },
] as const satisfies readonly Task[];

export interface ChecklistRow {
  readonly id: (typeof TASKS)[number]['id'];
  readonly page: string;
  readonly isDone: boolean;
}

export interface SiteFacts {
  readonly hasSecondFounder: boolean;
  readonly hasPartner: boolean;
}

/**
 * @param checks The go-live checks, latest first.
 * @returns No rows once a check has passed. A later failure is a matter for alarms, and not for a first-day list.
 */
export function planChecklist(
  checks: readonly Pick<Operation, 'state' | 'steps' | 'endedWallMs'>[],
  { hasSecondFounder, hasPartner }: SiteFacts,
): readonly ChecklistRow[] {
  if (checks.some(({ state }) => state === 'passed')) return [];
  const steps = checks.find(({ endedWallMs }) => endedWallMs !== undefined)?.steps ?? [];
  const hasPassed = (line: LineId): boolean =>
    steps.some(({ id, state }) => id === stepIdOf(line) && state === 'done');
  const known: Partial<Record<ChecklistRow['id'], boolean>> = {
    founder: hasSecondFounder,
    partner: hasPartner,
    check: false,
  };
  return TASKS.map(({ id, page, lines }) => ({ id, page, isDone: known[id] ?? lines.every(hasPassed) }));
}
