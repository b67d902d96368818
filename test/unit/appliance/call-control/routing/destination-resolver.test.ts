import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import type { CallState, Party } from '#appliance/call-control/calls/model/call-types.js';
import { DestinationResolver } from '#appliance/call-control/routing/destination-resolver.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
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

function openResolver(config: typeof telephony): DestinationResolver {
  return new DestinationResolver({
    findTieRoute: () => undefined,
    findServiceRoute: () => undefined,
    telephony: config,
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
}

function callFrom(party: Party): CallState {
  return openCall(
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
}

function display(
  more: Partial<CallState>,
  language: 'zh' | 'en' = 'zh',
  party: Party = PATIENT,
): { readonly number: string | undefined; readonly name: string | undefined } {
  const prompts = { ...telephony.prompts, languageOrder: [language] };
  const finder = openResolver({ ...telephony, prompts });
  const from = finder.find({ kind: 'seat', seatId: 'seat-8005' }, { ...callFrom(party), ...more })?.from;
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

/** Returns the number in From, the number in P-Asserted-Identity, and the Privacy header. */
function presented(party: Party, trunkId: string, number: string): readonly (string | undefined)[] {
  const trunks = [...telephony.trunks, { ...telephony.trunks[0]!, id: 'pbx', isPbx: true }];
  const target = { kind: 'trunk', trunkIds: [trunkId], number } as const;
  const { from, headers } = openResolver({ ...telephony, trunks }).find(target, callFrom(party))!;
  return [from.number, /sip:(.*)@/.exec(headers['P-Asserted-Identity'] ?? '')?.[1], headers['Privacy']];
}

spec("caller ID on the trunk to the hospital's PBX", (it) => {
  const SEAT = { kind: 'seat', seatId: 'seat-8005' } as const;
  const HOSPITAL = ['+861065129000', '+861065129000', undefined];

  it("shows a ward the seat's extension or the transferred patient's number in both headers", () => {
    assert.equal(presented(SEAT, 'pbx', '6001'), ['8005', '8005', undefined]);
    assert.equal(presented(PATIENT, 'pbx', '6001'), ['+8613800000000', '+8613800000000', undefined]);
  });

  it('does not send a withheld number', () => {
    const party = { ...PATIENT, number: '', withheldNumber: '13800000000' };
    assert.equal(presented(party, 'pbx', '6001'), ['anonymous', '+861065129000', 'id']);
  });

  it("shows outside numbers the hospital's number instead of an extension", () => {
    const ward = { kind: 'trunk', trunkId: 'pbx', number: '6001' } as const;
    for (const party of [SEAT, ward]) {
      assert.equal(presented(party, 'pbx', '+8613900000000'), HOSPITAL);
      assert.equal(presented(party, 'pbx', '120'), HOSPITAL);
      assert.equal(presented(party, 'main', '95588'), HOSPITAL);
    }
  });
});

spec("a department's caller ID", (it) => {
  const [MAIN, RECEPTION, COMPLAINTS] = ['+861065129000', '+861065129001', '+861065129002'];
  const departmentCallerIds = [
    { departmentId: 'complaints', number: COMPLAINTS },
    { departmentId: 'reception', number: RECEPTION },
  ];
  const resolver = openResolver({
    ...telephony,
    trunks: telephony.trunks.map((one) => ({ ...one, departmentCallerIds })),
  });
  const presented = (more: Partial<CallState>, number = '+8613900000042') =>
    resolver.find(
      { kind: 'trunk', trunkIds: ['main'], number },
      { ...callFrom({ kind: 'seat', seatId: 'seat-8011' }), ...more },
    )?.from.number;

  it("is that of the callback or campaign, and otherwise the seat's", () => {
    assert.is(presented({}), COMPLAINTS);
    assert.is(presented({ callback: { ...CALLBACK, reason: 'requested' } }), RECEPTION);
    assert.is(presented({ departmentId: 'appointments' }), MAIN);
    const callee = { trunkId: 'main', number: '+8613900000042', homeNodeId: 'a' };
    assert.is(resolver.findAutomated(callee, 'reception')?.from.number, RECEPTION);
    assert.is(resolver.findAutomated(callee)?.from.number, MAIN);
  });

  it('is never used in an emergency, because no test call has proved it', () => {
    assert.equal([presented({ isEmergency: true }), presented({}, '119')], [MAIN, MAIN]);
  });
});
