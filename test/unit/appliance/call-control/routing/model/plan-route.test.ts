import {
  mayCallBack,
  planClosing,
  planOverflow,
  planRoute,
  planTransfer,
  type RouteQuery,
} from '#appliance/call-control/routing/model/plan-route.js';
import type { RoutingConfig } from '#appliance/call-control/routing/model/routing-types.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { routing: example, telephony } = parseExampleCalls(parseSite(exampleSite()), true);
const OTHERWISE = { departmentId: 'reception', priority: 0, skills: [] };
const catchAll: RoutingConfig = { ...example, otherwise: OTHERWISE };

function question(dialled: string, routing: RoutingConfig): RouteQuery {
  return {
    telephony,
    routing,
    dialled,
    callerNumber: '',
    allowExternalCalls: true,
    nowWallMs: 1,
    at: { date: '2026-11-26', weekday: 4, minutes: 12 * 60 },
    findByExtension: (extension) => telephony.seats.find((seat) => seat.extension === extension),
  };
}

/** Summarises a plan as a short string. */
function lead(plan: ReturnType<typeof planRoute>): string {
  switch (plan.kind) {
    case 'queue':
      return `queue ${plan.queuePosition.departmentId}`;
    case 'dial':
      return plan.target.kind === 'seat' ? `seat ${plan.target.seatId}` : `out ${plan.target.number}`;
    case 'refuse':
      return String(plan.status);
    case 'command':
    case 'closed':
      return plan.kind;
  }
}

spec("routing a seat's call", (it) => {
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
    it(`routes ${dialled} the same with a catch-all rule, unless the number is unknown`, () => {
      assert.is(lead(planTransfer(question(dialled, example))), plain);
      assert.is(lead(planTransfer(question(dialled, catchAll))), withOtherwise);
      assert.is(lead(planRoute('seat', question(dialled, catchAll))), withOtherwise);
    });

  it("ignores a phone's claimed number for priority but trusts a trunk's", () => {
    const callers = [{ id: 'vip', number: '+8613800138000', priority: 5, skills: [] }];
    const claimed = { ...question('01065129000', { ...example, callers }), callerNumber: '13800138000' };
    const priorityOf = (peer: 'seat' | 'trunk'): number | undefined => {
      const plan = planRoute(peer, claimed);
      return plan.kind === 'queue' ? plan.queuePosition.priority : undefined;
    };
    assert.equal([priorityOf('seat'), priorityOf('trunk')], [0, 5]);
  });

  it('never sends a mistyped feature code, which may contain a PIN, to a department or carrier', () => {
    const outbound = [{ id: 'any', number: '*', trunkIds: ['main'] }];
    for (const dialled of ['*11*1001**4001#', '*111001*4001', '11*1001*4001#', '**11*1001*4001', '4001#']) {
      const asked = question(dialled, { ...catchAll, outbound });
      assert.equal([lead(planRoute('seat', asked)), lead(planTransfer(asked))], ['404', '404']);
    }
  });

  it('rejects a forbidden number even with a catch-all rule', () => {
    const outbound = [{ id: 'mobiles', number: '+861*', trunkIds: [] }];
    assert.is(lead(planTransfer(question('13800138000', { ...catchAll, outbound }))), '404');
  });

  it('allows internal and public emergency numbers from a phone that is barred from external calls', () => {
    for (const [dialled, where] of [
      ['01088880000', '403'],
      ['95588', '403'],
      ['110', 'out 110'],
      ['120', 'queue emergency'],
      ['8005', 'seat seat-8005'],
      ['01065129000', 'queue reception'],
    ] as const)
      assert.is(
        lead(planRoute('seat', { ...question(dialled, catchAll), allowExternalCalls: false })),
        where,
      );
  });

  it("keeps the hospital's emergency number internal even if an outbound rule matches", () => {
    const outbound = [{ id: 'any', number: '*', trunkIds: ['main'] }];
    assert.is(lead(planTransfer(question('120', { ...catchAll, outbound }))), 'queue emergency');
  });
});

spec('overflow and closing', (it) => {
  const closed = { weekly: [], exceptions: [] };
  const queuePosition = {
    departmentId: 'reception',
    priority: 0,
    skills: [],
    arrivedWallMs: 1,
    trigger: undefined,
  };
  const at = { date: '2026-11-26', weekday: 4, minutes: 12 * 60 };
  const close = (standIn?: string): RoutingConfig => ({
    ...example,
    departments: example.departments.map(({ id, names }) => ({
      id,
      names,
      ...(id === 'complaints' ? { hours: closed } : {}),
      ...(id === 'complaints' && standIn !== undefined ? { closedTo: standIn } : {}),
    })),
  });
  const format = (events: ReturnType<typeof planOverflow>): readonly string[] =>
    events.map((event) =>
      event.kind === 'movedByTrigger' ? `to ${event.queuePosition.departmentId}` : event.kind,
    );
  const kindsOf = (routing: RoutingConfig, trigger?: string): readonly string[] =>
    format(planOverflow(routing, 'complaints', { ...queuePosition, trigger }, at));

  it('overflows to the target or its covering department, or ends the call if both are closed', () => {
    assert.equal(kindsOf(example), ['overflowed']);
    assert.equal(kindsOf(close('appointments')), ['overflowed', 'to appointments']);
    assert.equal(kindsOf(close()), ['waitedTooLong']);
  });

  it('ignores business hours for an emergency', () => {
    assert.equal(kindsOf(close(), 'word'), ['overflowed']);
  });

  it('moves a call to the covering department when its own closes, or announces the closure', () => {
    const plan = (routing: RoutingConfig): readonly string[] =>
      format(planClosing(routing, { ...queuePosition, departmentId: 'complaints' }, at));
    assert.equal(plan(example), []);
    assert.equal(plan(close('appointments')), ['to appointments']);
    assert.equal(plan(close()), ['departmentClosed']);
  });
});

spec('mayCallBack', (it) => {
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
    it(`${number} may be called back for: ${isAllowed ? 'any call' : isUrgentAllowed ? 'emergencies only' : 'no call'}`, () => {
      for (const routing of [mobile, { ...catchAll, outbound }]) {
        assert.is(mayCallBack(question(number, routing), false), isAllowed);
        assert.is(mayCallBack(question(number, routing), true), isUrgentAllowed);
      }
    });

  it("never allows the hospital's own caller ID, whether or not it is routed", () => {
    const asked = question('01065129000', { ...mobile, numbers: [] });
    assert.equal([mayCallBack(asked, true), mayCallBack(asked, false)], [false, false]);
  });
});

spec("routing a call from the hospital's PBX", (it) => {
  const fromPbx = (dialled: string, more: Partial<RouteQuery> = {}): string =>
    lead(planRoute('trunk', { ...question(dialled, example), isFromPbx: true, ...more }));

  it("rings a seat's extension, which a carrier cannot", () => {
    assert.is(fromPbx('8005'), 'seat seat-8005');
    assert.is(fromPbx('8005', { routing: catchAll }), 'seat seat-8005');
    assert.is(fromPbx('8005', { isFromPbx: false }), '404');
  });

  it('keeps an emergency that was diverted to a seat', () => {
    assert.is(fromPbx('8005', { divertedFrom: ['01065129120'] }), 'queue emergency');
  });

  it('reaches neither outside numbers nor feature codes', () => {
    assert.equal([fromPbx('13800138000'), fromPbx('*12')], ['404', '404']);
  });
});
