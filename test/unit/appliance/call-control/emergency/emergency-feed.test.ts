import { EventEmitter } from 'node:events';
import { EmergencyFeed } from '#appliance/call-control/emergency/emergency-feed.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { EmergencyReport, NewEmergency } from '#cluster/schema/emergencies.js';
import { cases } from '#test/support/cases.js';

const TRUNK = { kind: 'trunk', trunkId: 'carrier' };
const CALLER = { legId: 'leg', isAnswered: true, party: { ...TRUNK, number: '138' } };
const CALL = {
  callId: 'call',
  sipCallId: '',
  name: 'queued',
  direction: 'inbound',
  isEmergency: true,
  departmentId: 'er',
  openedWallMs: 1000,
  caller: CALLER,
};
const CALLBACK = { ofCallId: 'first', number: '139', queuePosition: { arrivedWallMs: 500 } };
const OFFERED = { handedOverBy: 'b', caller: { ...CALLER, isAnswered: false } };
const ROUTINE = { isEmergency: false };
const ended = (kind: string, more: object = {}) => ({ name: 'ended', emergencyOutcome: { kind }, ...more });

function open(entries: object = {}) {
  const [events, clock] = [new EventEmitter(), new FakeClock({ wallMs: 5000 })];
  const reports: EmergencyReport<NewEmergency>[] = [];
  const feed = new EmergencyFeed({
    events,
    clock,
    acd: { state: { entries, settings: { strandedTo: 'main' } } },
    normalise: (number: string) => `+${number}`,
    findExtension: () => '8001',
    findAgentId: (seatId: string) => `at-${seatId}`,
    copies: { isAttached: () => false },
    report: (report: EmergencyReport<NewEmergency>) => reports.push(report),
  } as never);
  const play = (changes: readonly object[]) => {
    for (const call of changes.map((change) => ({ ...CALL, ...change })))
      events.emit(call.name === 'ended' ? 'ended' : 'stateChanged', { call });
    return reports;
  };
  return { feed, clock, reports, play };
}

cases(
  "a call's entry",
  (changes: readonly object[]) =>
    open()
      .play(changes)
      .map(({ entry, closing }) => closing?.outcome ?? `open in ${entry.department}`)
      .join(', '),
  [
    ['opens once', [{}, {}], 'open in er'],
    ['does not open for a routine call', [ROUTINE, ended('conversation', ROUTINE)], ''],
    ['does not open for a consultation', [{ consultation: {} }], ''],
    ['is left to the node that offers the call', [OFFERED], ''],
    ['follows the department', [{ departmentId: undefined }, {}], 'open in main, open in er'],
    ['stays open if the call ends without an outcome', [{}, { name: 'ended' }], 'open in er'],
    [
      'stays open even if the ended call is no longer urgent',
      [{}, { ...ROUTINE, name: 'ended' }],
      'open in er',
    ],
    ['closes with a conversation', [{}, ended('conversation')], 'open in er, conversation'],
    ["closes with an agent's decision", [{}, ended('closed')], 'open in er, endedByAgent'],
    ['closes if the call has moved', [{}, ended('moved')], 'open in er, moved'],
    [
      'stays open after a callback without an outcome, which may have reached a mailbox',
      [ended('conversation', { callback: CALLBACK })],
      'open in er',
    ],
    ['closes with the outcome given in a callback', [ended('helped', { callback: CALLBACK })], 'helped'],
    [
      'stays open while a call with a given outcome continues',
      [{}, { word: { kind: 'helped' } }],
      'open in er',
    ],
    [
      'closes at once if it is not urgent',
      [{}, { ...ROUTINE, word: { kind: 'notEmergency' } }],
      'open in er, notEmergency',
    ],
    ['stays open if a new call cancels the callback', [ended('moved', { callback: CALLBACK })], 'open in er'],
    [
      'closes if an answered callback has moved',
      [ended('moved', { callback: CALLBACK, answeredWallMs: 1 })],
      'moved',
    ],
    ['is withdrawn with the alarm', [{}, ROUTINE, ROUTINE], 'open in er, withdrawn'],
    ['reopens with a new alarm', [{}, ROUTINE, {}], 'open in er, withdrawn, open in er'],
    ['does not reopen as the call ends', [{}, ROUTINE, { name: 'ended' }], 'open in er, withdrawn'],
  ],
);

cases(
  'the ID, the number and the time of an entry',
  (changes: readonly object[]) => {
    const { id, phone = 'none', wallMs } = open().play(changes).at(-1)!.entry;
    return `${id} ${phone} ${wallMs}`;
  },
  [
    ['are those of the call', [{}], 'call +138 1000'],
    [
      'have a withheld number',
      [{ caller: { party: { ...TRUNK, number: '', withheldNumber: '137' } } }],
      'call +137 1000',
    ],
    [
      'have no outcome for a number',
      [{ caller: { party: { ...TRUNK, number: 'anonymous' } } }],
      'call none 1000',
    ],
    ["have a ward's extension", [{ caller: { party: { kind: 'seat' } } }], 'call +8001 1000'],
    [
      'have the patient whom an agent has called',
      [{ caller: { party: { kind: 'seat' } }, other: CALLER }],
      'call +138 1000',
    ],
    ['have the time of the alarm', [{ queuePosition: { urgentSinceWallMs: 2000 } }], 'call +138 2000'],
    ['are those of the first call in a callback', [{ callback: CALLBACK }], 'first +139 500'],
    ['are later than the closing that they undo', [{}, ROUTINE, {}], 'call +138 5001'],
  ],
);

cases(
  'a rejected emergency',
  (change: object) => {
    const { feed, reports } = open();
    feed.onRejected({ ...CALL, ...change } as never);
    return reports.map(({ entry }) => entry.reason);
  },
  [
    ['is listed', {}, ['rejected']],
    ['is left to the node that offers it', OFFERED, []],
  ],
);

cases(
  'a queue entry whose call this node has not seen',
  async (entry: object) => {
    const { feed, clock, reports } = open({ e: { callback: CALLBACK, emergency: {}, ...entry } });
    feed.start();
    await clock.advance(6000);
    feed.stop();
    return reports.map((report) => report.entry.id);
  },
  [
    ['is listed once if it is an emergency callback', {}, ['first']],
    ['is not reported if it is a routine callback', { emergency: undefined }, []],
    ['is not reported if it is a live call', { callback: undefined }, []],
  ],
);
