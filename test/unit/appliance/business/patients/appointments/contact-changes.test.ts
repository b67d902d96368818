import { describeChanges } from '#appliance/business/patients/appointments/contact-changes.js';
import { cases } from '#test/support/cases.js';

const SLOT = { startWallMs: 9, department: { name: 'eye' }, doctor: 'Li' };

cases(
  'what a contact has changed',
  ({ state = 'done', write, values = {} }: { state?: string; write?: object; values?: object }) => {
    const stored = {
      entry: { id: 'w', state },
      write: { kind: 'book', patient: { id: 'P' }, slot: SLOT, ...write },
      values,
    };
    const changes = describeChanges({ patientRef: (id: string) => `ref${id}` } as never, [stored] as never);
    return changes
      .map((one) => [one.patientRef, one.kind, one.state, ...Object.values(one.visit)].join(' ').trim())
      .join();
  },
  [
    ['is a booking', {}, 'refP book done 9 eye Li'],
    ['has the assigned time', { values: { assigned: '{"startWallMs":10}' } }, 'refP book done 10 eye Li'],
    ['is a move', { write: { replaces: {} } }, 'refP move done 9 eye Li'],
    [
      'is a cancellation',
      { write: { kind: 'cancel', appointment: { startWallMs: 8 } } },
      'refP cancel done 8',
    ],
    ['is a confirmation', { write: { kind: 'confirm', appointment: SLOT } }, 'refP confirm done 9 eye Li'],
    ['is not a call note', { write: { kind: 'callNote' } }, ''],
    ...Object.entries({
      waiting: 'pending',
      sending: 'pending',
      failed: 'failed',
      dead: 'failed',
      unknown: 'unknown',
      discarded: 'unknown',
    }).map(
      ([state, shown]) =>
        [`is ${shown} if the write is ${state}`, { state }, `refP book ${shown} 9 eye Li`] as const,
    ),
  ],
);
