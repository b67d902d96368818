import type { ServiceContext } from '#appliance/business/base/context.js';
import { findAnsweredCall, findSupervisor } from '#appliance/business/patients/access/answered-call.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { putRows } from '#test/support/store/test-tables.js';
import { ACTOR, DIRECTORY, NUMBER, OTHER_NUMBER } from './calling-agent.js';

interface Situation {
  readonly row?: object;
  readonly agoMs?: number;
  readonly dialled?: string;
  readonly liveNumber?: string;
  readonly account?: string;
}

cases(
  "the call that proves an agent's report",
  async ({ row, agoMs = 60_000, dialled = NUMBER, liveNumber, account = ACTOR.name }: Situation, t) => {
    const context = await openTableContext(t, ['calls']);
    const openedWallMs = context.clock.wallMs() - agoMs;
    await putRows(context.port, 'calls', {
      call_id: 'stored',
      direction: 'outbound',
      agent: '1001',
      dialled: dataKey.encrypt('calls.dialled', dialled),
      opened_wall_ms: openedWallMs,
      answered_wall_ms: openedWallMs + 5000,
      ...row,
    });
    const live = liveNumber === undefined ? undefined : { callId: 'live', number: liveNumber };
    const services = { ...context, directory: () => DIRECTORY } as unknown as ServiceContext;
    return findAnsweredCall(services, { ...ACTOR, name: account }, NUMBER, live);
  },
  [
    ['is an answered call that the agent has dialled to the number', {}, 'stored'],
    ['may have been dialled without the country code', { dialled: '13800130001' }, 'stored'],
    ['may be an hour old', { agoMs: HOUR_MS }, 'stored'],
    ['is not older than an hour', { agoMs: HOUR_MS + 1 }, undefined],
    ['is not a call to another number', { dialled: OTHER_NUMBER }, undefined],
    ['is not an unanswered call', { row: { answered_wall_ms: null } }, undefined],
    ['is not an inbound call', { row: { direction: 'inbound' } }, undefined],
    ["is not a queue's callback", { row: { department: 'reception' } }, undefined],
    ["is not another agent's call", { row: { agent: '1002' } }, undefined],
    ['does not exist for an account without an agent', { account: 'clerk' }, undefined],
    ['is the live call if that has the number', { liveNumber: NUMBER }, 'live'],
    ['is the stored call if the live one has another number', { liveNumber: OTHER_NUMBER }, 'stored'],
  ],
);

const supervisor = {
  accountId: 'zhao',
  roles: ['supervisor'],
  departments: ['reception'],
  isDisabled: false,
};
const manager = { accountId: 'sun', roles: ['dutyManager'], departments: [], isDisabled: false };

cases(
  "the person who checks an agent's unproven report",
  ([accounts, listDepartmentId]: readonly [readonly object[], string?]) => {
    const found = findSupervisor({ accounts: { accounts } } as never, ACTOR, listDepartmentId);
    return found && `${found.accountId} ${found.departmentId}`;
  },
  [
    [
      "is the supervisor of the agent's department before a duty manager",
      [[manager, supervisor]],
      'zhao reception',
    ],
    ['is a duty manager if the department has no supervisor', [[manager]], 'sun reception'],
    ["supervises the call list's department if it has one", [[supervisor, manager], 'ward'], 'sun ward'],
    ['is not the supervisor of another department', [[{ ...supervisor, departments: ['ward'] }]], undefined],
    ['is never the agent', [[{ ...supervisor, accountId: ACTOR.accountId }]], undefined],
    ['is never a disabled account', [[{ ...supervisor, isDisabled: true }]], undefined],
  ],
);
