import { matchSession } from '#appliance/business/channels/campaigns/clinic/clinic-rules.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';

const AFTERNOON = { fromWallMs: 12 * HOUR_MS, toWallMs: 24 * HOUR_MS, departmentCode: 'C', doctor: 'Chen' };
const VISIT = { department: { code: 'C', name: '' }, doctor: 'Chen' };

cases(
  'a cancelled afternoon includes',
  ([start, end = start, isPeriod = true]: readonly [number, number?, boolean?]) =>
    matchSession(AFTERNOON as never, {
      ...VISIT,
      startWallMs: start * HOUR_MS,
      endWallMs: end * HOUR_MS,
      isPeriod,
    }),
  [
    ['an appointment at noon', [12], 'yes'],
    ['none before it', [11.9], 'no'],
    ['none on the next day', [24], 'no'],
    ['a whole-day session', [8, 17], 'yes'],
    ['no morning session that overruns by two hours', [8, 14], 'no'],
    ['one that lasts longer', [8, 14.1], 'yes'],
    ['no long visit whose patient is due in the morning', [8, 17, false], 'no'],
  ],
);
