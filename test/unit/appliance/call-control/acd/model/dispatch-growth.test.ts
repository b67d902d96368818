import type { DispatchSettings } from '#appliance/call-control/acd/model/dispatch-settings.js';
import { nextDispatchState, openDispatch } from '#appliance/call-control/acd/model/dispatch-state.js';
import { openEntry } from '#appliance/call-control/acd/model/queue-entry.js';
import type { Seat } from '#appliance/call-control/acd/model/seat.js';
import { assert, spec } from '#test/support/spec.js';

const SETTINGS: DispatchSettings = {
  departments: {
    reception: {
      departmentId: 'reception',
      strategy: 'longestIdle',
      ringMs: 15_000,
      maxWaitMs: 600_000,
      overflowTo: undefined,
      callbackAfterMs: undefined,
      announceEveryMs: undefined,
    },
  },
  strandedTo: 'reception',
  reserve: 0,
  emergencyRingAllAfterMs: 5000,
  emergencyExternalAfterMs: 15_000,
  ageingMs: 60_000,
  unansweredMax: 3,
};
const BUSY: Seat = {
  seatId: '',
  agentId: '1',
  state: 'talking',
  reason: undefined,
  departmentIds: ['reception'],
  skills: { english: 1 },
  takesEmergencies: false,
  isReachable: true,
  dispatchNode: 'a',
  idleSinceWallMs: 0,
  callsTaken: 0,
  unanswered: 0,
};

/** Counts the reads of seats in one event, with one waiting caller for each seat. */
function countReads(size: number, vary: (index: number) => Partial<Seat>): number {
  let reads = 0;
  const get = (seat: Seat, key: keyof Seat): unknown => {
    reads += 1;
    return seat[key];
  };
  const ids = Array.from({ length: size }, (_, index) => String(index));
  const seats = ids.map(
    (seatId, index) => [seatId, new Proxy({ ...BUSY, seatId, ...vary(index) }, { get })] as const,
  );
  const call = {
    departmentId: 'reception',
    priority: 0,
    skills: ['english'],
    mediaNode: 'a',
    arrivedWallMs: 0,
  };
  const entries = ids.map((callId) => [callId, openEntry({ ...call, callId }, 0)] as const);
  const state = {
    ...openDispatch('a', SETTINGS),
    seats: Object.fromEntries(seats),
    entries: Object.fromEntries(entries),
  };
  assert.equal(nextDispatchState(state, { kind: 'tick' }, 1000).effects, []);
  return reads;
}

const CASES: Readonly<Record<string, (index: number) => Partial<Seat>>> = {
  'another department has free seats': (index) =>
    index % 2 === 0 ? { state: 'ready', departmentIds: ['pharmacy'] } : {},
  'the only free agent lacks a skill': (index) => (index === 0 ? { state: 'ready', skills: {} } : {}),
};

spec('the work of one ACD event with a long queue', (it) => {
  for (const [title, vary] of Object.entries(CASES))
    it(`grows no faster than the site while ${title}`, () => {
      const growth = countReads(300, vary) / countReads(30, vary);
      assert.ok(growth < 11, `ten times the site needs ${String(growth)} times the reads`);
    });
});
