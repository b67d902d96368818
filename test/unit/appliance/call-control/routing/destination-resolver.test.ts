import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import type { CallState, Party } from '#appliance/call-control/calls/model/call-types.js';
import { DestinationResolver } from '#appliance/call-control/routing/destination-resolver.js';
import { exampleSite } from '#firmware-config/defaults/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { routing, telephony } = parseExampleCalls(parseSite(exampleSite()), true);
const QUEUE_POSITION = {
  departmentId: 'reception',
  priority: 0,
  skills: [],
  arrivedWallMs: 0,
  trigger: undefined,
};
const CALLBACK = {
  entryId: 'e',
  queuePosition: QUEUE_POSITION,
  number: '13800000000',
  trunkId: 'main',
  ofCallId: 'c0',
  attempts: 1,
};

const PATIENT = { kind: 'trunk', trunkId: 'main', number: '13800000000' } as const;

function display(
  more: Partial<CallState>,
  language: 'zh' | 'en' = 'zh',
  party: Party = PATIENT,
): { readonly number: string | undefined; readonly name: string | undefined } {
  const prompts = { ...telephony.prompts, languageOrder: [language] };
  const finder = new DestinationResolver({
    telephony: { ...telephony, prompts },
    routing: () => routing,
    addresses: new Map(),
    seats: {
      findSeat: (id) => telephony.seats.find((seat) => seat.id === id),
      devicesOf: () => [['sip:8005@a']],
      agentOf: () => undefined,
      isBusy: () => false,
    },
    credentialsOf: () => undefined,
  });
  const state = openCall(
    {
      callId: 'c',
      sipCallId: 's',
      homeNodeId: 'a',
      direction: 'inbound',
      mediaCallId: 'm',
      sdp: '',
      dialled: '1',
      party,
    },
    0,
  );
  const from = finder.find({ kind: 'seat', seatId: 'seat-8005' }, { ...state, ...more })?.from;
  return { number: from?.number, name: from?.name };
}

const shown = (...attributes: Parameters<typeof display>): string | undefined => display(...attributes).name;

spec('caller display on a ringing phone', (it) => {
  it("shows the department in the hospital's language", () => {
    assert.is(shown({ departmentId: 'reception', queuePosition: QUEUE_POSITION }), '总机');
    assert.is(shown({ departmentId: 'reception', queuePosition: QUEUE_POSITION }, 'en'), 'Reception');
    assert.is(shown({}), undefined);
  });

  it('shows the emergency label first', () => {
    const queuePosition = { ...QUEUE_POSITION, trigger: 'key 1' };
    assert.is(shown({ departmentId: 'reception', queuePosition }), '急 总机');
  });

  it('marks a withheld number and reveals it only for an emergency', () => {
    const party = { ...PATIENT, number: '', withheldNumber: '13800000000' };
    const ordinary = { departmentId: 'reception', queuePosition: QUEUE_POSITION };
    assert.equal(display(ordinary, 'zh', party), { number: '', name: '号码隐藏 总机' });
    const urgent = { number: '13800000000', name: 'EMERGENCY number withheld Reception' };
    const queuePosition = { ...QUEUE_POSITION, trigger: 'key 1' };
    assert.equal(display({ ...ordinary, queuePosition }, 'en', party), urgent);
    assert.equal(display({ departmentId: 'reception', isEmergency: true }, 'en', party), urgent);
    assert.equal(display(ordinary, 'en', { ...PATIENT, number: '' }).number, '');
  });

  it('shows the reason for a callback', () => {
    const callback = { ...CALLBACK, reason: 'lost' } as const;
    assert.is(shown({ departmentId: 'reception', callback }), '断线回电 总机');
  });
});
