import {
  mayCallBack,
  planClosing,
  planOverflow,
  planRoute,
  planTransfer,
  type RouteQuestion,
} from '../../../../../../appliance/call-control/routing/model/plan-route.js';
import type { RoutingDocument } from '../../../../../../appliance/call-control/routing/model/routing-types.js';
import { exampleSite } from '../../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../../firmware-config/load/parse-site.js';
import { parseExampleCalls } from '../../../../../support/example-calls.js';
import { assert, spec } from '../../../../../support/spec.js';

const { routing: example, telephony } = parseExampleCalls(parseSite(exampleSite()), true);
const OTHERWISE = { departmentId: 'reception', priority: 0, skills: [] };
const catchAll: RoutingDocument = { ...example, otherwise: OTHERWISE };

function question(dialled: string, routing: RoutingDocument): RouteQuestion {
  return {
    telephony,
    routing,
    dialled,
    callerNumber: '',
    callsOutside: true,
    nowWallMs: 1,
    at: { date: '2026-11-26', weekday: 4, minutes: 12 * 60 },
    findByExtension: (extension) => telephony.seats.find((seat) => seat.extension === extension),
  };
}

/** Where a plan leads, as a word. */
function lead(plan: ReturnType<typeof planRoute>): string {
  switch (plan.kind) {
    case 'queue':
      return `queue ${plan.place.departmentId}`;
    case 'dial':
      return plan.target.kind === 'seat' ? `seat ${plan.target.seatId}` : `out ${plan.target.number}`;
    case 'refuse':
      return String(plan.status);
    case 'command':
    case 'closed':
      return plan.kind;
  }
}

spec('what a seat dials', (it) => {
  for (const [dialled, plain, withOtherwise] of [
    ['8005', 'seat seat-8005', 'seat seat-8005'],
    ['01065129000', 'queue reception', 'queue reception'],
    ['01088880000', 'out +861088880000', 'out +861088880000'],
    ['4008123123', 'out +864008123123', 'out +864008123123'],
    ['110', 'out 110', 'out 110'],
    ['95588', 'out 95588', 'out 95588'],
    ['120', 'queue emergency', 'queue emergency'],
    ['7777', '404', 'queue reception'],
  ] as const)
    it(`${dialled} leads to the same place when a rule takes all other numbers, unless nobody knows it`, () => {
      assert.is(lead(planTransfer(question(dialled, example))), plain);
      assert.is(lead(planTransfer(question(dialled, catchAll))), withOtherwise);
      assert.is(lead(planRoute('seat', question(dialled, catchAll))), withOtherwise);
    });

  it('gains no priority by a number that its phone claims to have; a trunk is believed', () => {
    const callers = [{ id: 'vip', number: '+8613800138000', priority: 5, skills: [] }];
    const claimed = { ...question('01065129000', { ...example, callers }), callerNumber: '13800138000' };
    const priorityOf = (peer: 'seat' | 'trunk'): number | undefined => {
      const plan = planRoute(peer, claimed);
      return plan.kind === 'queue' ? plan.place.priority : undefined;
    };
    assert.equal([priorityOf('seat'), priorityOf('trunk')], [0, 5]);
  });

  it('a mistyped code, in which may be a PIN, reaches neither a department nor the carrier', () => {
    const outbound = [{ id: 'any', number: '*', trunkIds: ['main'] }];
    for (const dialled of ['*11*1001**4001#', '*111001*4001', '11*1001*4001#', '**11*1001*4001', '4001#']) {
      const asked = question(dialled, { ...catchAll, outbound });
      assert.equal([lead(planRoute('seat', asked)), lead(planTransfer(asked))], ['404', '404']);
    }
  });

  it('what a rule forbids reaches nobody, also when a rule takes all other numbers', () => {
    const outbound = [{ id: 'mobiles', number: '+861*', trunkIds: [] }];
    assert.is(lead(planTransfer(question('13800138000', { ...catchAll, outbound }))), '404');
  });

  it('reaches the house and help from a phone that may not call outside', () => {
    for (const [dialled, where] of [
      ['01088880000', '403'],
      ['95588', '403'],
      ['110', 'out 110'],
      ['120', 'queue emergency'],
      ['8005', 'seat seat-8005'],
      ['01065129000', 'queue reception'],
    ] as const)
      assert.is(lead(planRoute('seat', { ...question(dialled, catchAll), callsOutside: false })), where);
  });

  it('an emergency number stays in the house although an outbound rule fits it', () => {
    const outbound = [{ id: 'any', number: '*', trunkIds: ['main'] }];
    assert.is(lead(planTransfer(question('120', { ...catchAll, outbound }))), 'queue emergency');
  });
});

spec('a call that has waited so long that it goes elsewhere', (it) => {
  const closed = { weekly: [], exceptions: [] };
  const place = { departmentId: 'reception', priority: 0, skills: [], arrivedWallMs: 1, trigger: undefined };
  const at = { date: '2026-11-26', weekday: 4, minutes: 12 * 60 };
  const close = (standIn?: string): RoutingDocument => ({
    ...example,
    departments: example.departments.map(({ id, names }) => ({
      id,
      names,
      ...(id === 'complaints' ? { hours: closed } : {}),
      ...(id === 'complaints' && standIn !== undefined ? { closedTo: standIn } : {}),
    })),
  });
  const say = (events: ReturnType<typeof planOverflow>): readonly string[] =>
    events.map((event) => (event.kind === 'movedByTrigger' ? `to ${event.place.departmentId}` : event.kind));
  const kindsOf = (routing: RoutingDocument, trigger?: string): readonly string[] =>
    say(planOverflow(routing, 'complaints', { ...place, trigger }, at));

  it('waits there, or where somebody stands in, and is told when nobody is there at this hour', () => {
    assert.equal(kindsOf(example), ['overflowed']);
    assert.equal(kindsOf(close('appointments')), ['overflowed', 'to appointments']);
    assert.equal(kindsOf(close()), ['waitedTooLong']);
  });

  it('waits there whatever the hour when it is an emergency', () => {
    assert.equal(kindsOf(close(), 'word'), ['overflowed']);
  });

  it('is where somebody stands in as well when its department has closed meanwhile, or is told', () => {
    const plan = (routing: RoutingDocument): readonly string[] =>
      say(planClosing(routing, { ...place, departmentId: 'complaints' }, at));
    assert.equal(plan(example), []);
    assert.equal(plan(close('appointments')), ['to appointments']);
    assert.equal(plan(close()), ['departmentClosed']);
  });
});

spec('who may be called back', (it) => {
  const outbound = [
    { id: 'mobile', number: '+861*', trunkIds: ['main'] },
    { id: 'premium', number: '+86168*', trunkIds: [] },
  ];
  const mobile = { ...example, outbound };
  for (const [number, isAllowed, isUrgentAllowed] of [
    ['13800138000', true, true],
    ['008613800138000', true, true],
    ['02088880000', true, true],
    ['0088213001234', false, true],
    ['16812345678', false, true],
    ['01065129000', false, false],
    ['8005', false, false],
  ] as const)
    it(`${number}: ${isAllowed ? 'anybody' : isUrgentAllowed ? 'an emergency' : 'nobody'}`, () => {
      for (const routing of [mobile, { ...catchAll, outbound }]) {
        assert.is(mayCallBack(question(number, routing), false), isAllowed);
        assert.is(mayCallBack(question(number, routing), true), isUrgentAllowed);
      }
    });

  it('is never the number that the house shows, whether it leads anywhere or not', () => {
    const asked = question('01065129000', { ...mobile, numbers: [] });
    assert.equal([mayCallBack(asked, true), mayCallBack(asked, false)], [false, false]);
  });
});
