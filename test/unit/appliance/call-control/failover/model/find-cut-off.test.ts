import { openEntry } from '#appliance/call-control/acd/model/queue-entry.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import {
  findCutOff,
  listIds,
  type LastTakeover,
} from '#appliance/call-control/failover/model/find-cut-off.js';
import { cases } from '#test/support/cases.js';

const AT_WALL_MS = 100_000;
const entry = { callId: 'request', departmentId: 'emergency', priority: 0, skills: [], mediaNode: 'b' };
const LEFT = {
  calls: [
    { callId: 'caller', name: 'ended', openedWallMs: AT_WALL_MS },
    { callId: 'attempt', name: 'ended', openedWallMs: AT_WALL_MS, callback: { entryId: 'dialled' } },
    { callId: 'over', name: 'ended', endReason: 'completed', openedWallMs: AT_WALL_MS },
  ] as unknown as readonly CallState[],
  entries: [openEntry({ ...entry, arrivedWallMs: AT_WALL_MS }, AT_WALL_MS)],
};
const ALL = ['caller', 'dialled', 'request'];

cases<readonly [LastTakeover, (readonly string[])?]>(
  'the callers whom the partner has never had',
  ([taken, known = []]) => listIds(findCutOff(LEFT, taken, known)),
  [
    ['all, if it has never taken the address over', [{}], ALL],
    ['all, if it has adopted none of them', [{ adoptedIds: [] }], ALL],
    ['none that it has adopted', [{ adoptedIds: ALL }], []],
    ['none that a node knows', [{}, ['caller', 'request']], ['dialled']],
  ],
);
