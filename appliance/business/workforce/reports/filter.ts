/** Checks a report's filter, and turns it and the account's departments into an SQL condition. */
import { LISTED } from '#cluster/store/store.js';
import { checkDepartment } from '../../base/model/actor.js';
import { addDays, isDay } from '#cluster/base/calendar.js';
import { badField } from '#cluster/base/request-errors.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { CallerScope } from '../../base/model/roles.js';
import type { Filter } from './schemas.js';
import { reportHints } from './model/hints.js';

const DAYS_MAX = 366;

/** @throws PANEL_BAD_REQUEST */
export function checkFilter(filter: Filter, scope: CallerScope): void {
  for (const field of ['first', 'last'] as const) {
    if (!isDay(filter[field])) throw badField(field, 'is not valid', reportHints.existingDate.en);
  }
  if (filter.last < filter.first || filter.last >= addDays(filter.first, DAYS_MAX))
    throw badField('last', 'is not valid', reportHints.period.en);
  checkDepartment(filter.department, scope);
}

export function allOf(conditions: readonly Statement[]): Statement {
  const sql = ['true', ...conditions.map(([one]) => `(${one})`)].join(' AND ');
  return [sql, ...conditions.flatMap(([, ...values]) => values)];
}

export function equals(column: string, value: string | undefined): readonly Statement[] {
  return value === undefined ? [] : [[`${column} = ?`, value]];
}

/** The conditions apply to the segments and to the roll-ups alike. */
export function conditionsOf(
  { department, agent, channel }: Filter,
  scope: CallerScope,
): readonly Statement[] {
  const inScope: Statement[] =
    scope.kind === 'all' ? [] : [[`department IN ${LISTED}`, JSON.stringify([...scope.ids])]];
  return [
    ...inScope,
    ...equals('department', department),
    ...equals('agent', agent),
    ...equals('channel', channel),
  ];
}
