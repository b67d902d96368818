import type { OwnershipStateName } from '#cluster/contracts/node-service.js';
import type { OwnershipClaim } from '#cluster/ownership/ownership-record.js';
import {
  decideClaim,
  decideRepair,
  decideWeight,
  DOUBT_TIMEOUT_MS,
  firstOwnershipState,
  LEAVE_TIMEOUT_MS,
  nextOwnershipState,
  OFFER_TIMEOUT_MS,
  type OwnershipState,
  type OwnershipStep,
  type OwnershipView,
} from '#cluster/ownership/ownership-state.js';
import { assert, spec } from '#test/support/spec.js';

const IDENTITY = { own: 'a', partner: 'b' };
const NAMES: readonly OwnershipStateName[] = [
  'Other',
  'Preparing',
  'Doubting',
  'Yielding',
  'Damping',
  'Taker',
  'Settled',
  'Offering',
  'Leaving',
  'Superseded',
];

/** Partner claims, as seen by a node that knows generation 5 and whose move is "m1". */
const PARTNERS: Readonly<Record<string, OwnershipClaim | undefined>> = {
  silent: undefined,
  behind: { generation: 4, holder: 'b', isHeld: false, yields: 0 },
  confirms: { generation: 5, holder: 'a', isHeld: false, yields: 0 },
  stillHolds: { generation: 5, holder: 'a', isHeld: true, yields: 0 },
  tie: { generation: 5, holder: 'b', isHeld: true, yields: 0 },
  claims: { generation: 6, holder: 'b', isHeld: true, yields: 0 },
  offers: { generation: 5, holder: 'b', isHeld: true, yields: 0, offer: 'm1' },
  prepared: { generation: 5, holder: 'a', isHeld: false, yields: 0, prepared: 'm1' },
};

const EARLY_MS = 10;
const LATE_MS = OFFER_TIMEOUT_MS + LEAVE_TIMEOUT_MS;

/**
 * One row per claim of a live partner, in the order of `PARTNERS`. The columns are: not master early, not master late,
 * master early, master late.
 */
const MATRIX: Readonly<Record<OwnershipStateName, readonly string[]>> = {
  Other: [
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Doubting Doubting',
    'Other Other Doubting Doubting',
    'Preparing Preparing Taker Taker',
    'Other Other Taker Taker',
  ],
  Preparing: [
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Preparing Other Taker Taker',
    'Other Other Taker Taker',
  ],
  Doubting: [
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Doubting Yielding',
    'Other Other Doubting Yielding',
    'Other Other Doubting Yielding',
    'Other Other Taker Taker',
  ],
  Yielding: [
    'Other Other Other Other',
    'Other Other Other Other',
    'Other Other Other Other',
    'Other Other Other Other',
    'Yielding Yielding Yielding Yielding',
    'Yielding Yielding Yielding Yielding',
    'Yielding Yielding Yielding Yielding',
    'Other Other Other Other',
  ],
  Damping: Object.keys(PARTNERS).map(() => 'Other Other Other Other'),
  Taker: [
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Settled Settled',
    'Other Other Taker Taker',
    'Other Other Taker Superseded',
    'Other Other Superseded Superseded',
    'Other Other Taker Superseded',
    'Other Other Settled Settled',
  ],
  Settled: [
    'Other Other Settled Settled',
    'Other Other Settled Settled',
    'Other Other Settled Settled',
    'Other Other Settled Settled',
    'Other Other Settled Superseded',
    'Other Other Superseded Superseded',
    'Other Other Settled Superseded',
    'Other Other Settled Settled',
  ],
  Offering: [
    'Other Other Offering Settled',
    'Other Other Offering Settled',
    'Other Other Offering Settled',
    'Other Other Offering Settled',
    'Other Other Offering Superseded',
    'Other Other Superseded Superseded',
    'Other Other Offering Superseded',
    'Other Other Leaving Leaving',
  ],
  Leaving: [
    'Leaving Other Leaving Settled',
    'Leaving Other Leaving Settled',
    'Leaving Other Leaving Settled',
    'Leaving Other Leaving Settled',
    'Leaving Other Leaving Settled',
    'Other Other Other Other',
    'Leaving Other Leaving Settled',
    'Leaving Other Leaving Settled',
  ],
  Superseded: [
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Other Other Taker Taker',
    'Yielding Yielding Superseded Superseded',
    'Yielding Yielding Superseded Superseded',
    'Yielding Yielding Superseded Superseded',
    'Other Other Taker Taker',
  ],
};

/**
 * The rows that differ once the partner has been silent for a second, when its last claim no longer holds this node
 * back.
 */
const SILENT_ROWS: Readonly<Partial<Record<OwnershipStateName, Readonly<Record<string, string>>>>> = {
  Other: {
    tie: 'Other Other Taker Taker',
    claims: 'Other Other Taker Taker',
  },
  Doubting: {
    tie: 'Other Other Taker Taker',
    claims: 'Other Other Taker Taker',
    offers: 'Other Other Taker Taker',
  },
  Yielding: {
    tie: 'Other Other Other Other',
    claims: 'Other Other Other Other',
    offers: 'Other Other Other Other',
  },
  Superseded: {
    tie: 'Other Other Taker Taker',
    claims: 'Other Other Taker Taker',
    offers: 'Other Other Taker Taker',
  },
};

/** Builds a view with a live partner whose advertisements do not arrive. */
function viewOf(seen: Partial<OwnershipView>): OwnershipView {
  return {
    isMaster: false,
    canTake: true,
    partner: undefined,
    partnerSilentMs: 0,
    receivesAdverts: false,
    isOnInterface: false,
    isCutOff: false,
    wasStalled: false,
    isAwaitingPartner: false,
    ...seen,
  };
}

function inState(name: OwnershipStateName): OwnershipState {
  const hasMove = name === 'Preparing' || name === 'Offering' || name === 'Leaving';
  return {
    name,
    sinceMs: 0,
    generation: 5,
    holder: 'a',
    yields: 0,
    yieldsAnswered: 0,
    ownedFrom: 5,
    cutOffIn: 0,
    ...(hasMove ? { moveId: 'm1' } : {}),
  };
}

function step(name: OwnershipStateName, view: OwnershipView, nowMs = EARLY_MS): OwnershipStep {
  return nextOwnershipState(inState(name), view, IDENTITY, nowMs);
}

spec('ownership-state', (it) => {
  const rowOf = (name: OwnershipStateName, seen: Partial<OwnershipView>): string =>
    [false, true]
      .flatMap((isMaster) =>
        [EARLY_MS, LATE_MS].map((nowMs) => step(name, viewOf({ ...seen, isMaster }), nowMs).state.name),
      )
      .join(' ');

  it('takes nothing from a partner that holds the address while takeovers are damped, but accepts its offer', () => {
    const damped = (name: OwnershipStateName, claim: string): string =>
      rowOf(name, { partner: PARTNERS[claim], partnerSilentMs: 2000, isAwaitingPartner: true });
    for (const name of ['Other', 'Yielding', 'Damping'] as const)
      assert.is(damped(name, 'claims'), 'Damping Damping Yielding Yielding', name);
    assert.is(damped('Doubting', 'claims'), 'Other Other Yielding Yielding');
    for (const claim of ['silent', 'behind', 'offers'])
      assert.is(damped('Damping', claim), 'Other Other Other Other', claim);
    assert.is(damped('Other', 'offers'), 'Preparing Preparing Taker Taker');
  });

  it('matches the full matrix of states and views', () => {
    for (const name of NAMES) {
      const rows = Object.values(PARTNERS).map((partner) => rowOf(name, { partner }));
      assert.equal(rows, MATRIX[name], name);
      const silent = Object.entries(PARTNERS).flatMap(([output, partner], index) => {
        const row = rowOf(name, { partner, partnerSilentMs: 1000 });
        return row === rows[index] ? [] : [[output, row] as const];
      });
      assert.equal(Object.fromEntries(silent), SILENT_ROWS[name] ?? {}, name);
    }
  });

  it('yields to a live partner when advertisements are lost, and makes it announce again', () => {
    const partner = PARTNERS['claims'];
    const master = viewOf({ isMaster: true, partner });
    const doubting = step('Other', master);
    assert.equal([doubting.state.name, decideWeight(doubting.state, undefined)], ['Doubting', 0]);
    const yielding = nextOwnershipState(doubting.state, master, IDENTITY, EARLY_MS + DOUBT_TIMEOUT_MS).state;
    assert.equal([yielding.name, decideWeight(yielding, undefined), yielding.yields], ['Yielding', -254, 1]);
    assert.equal([yielding.generation, yielding.holder], [6, 'b'], 'no generation is raised');
    const heard = nextOwnershipState(yielding, viewOf({ partner, receivesAdverts: true }), IDENTITY, 500);
    assert.is(heard.state.name, 'Other');

    const owner = { ...inState('Settled'), generation: 6, holder: 'b' };
    const claim = decideClaim(yielding, viewOf({ partner }));
    const asOwner = { own: 'b', partner: 'a' };
    const called = nextOwnershipState(owner, viewOf({ isMaster: true, partner: claim }), asOwner, 0);
    assert.equal(called.effects, [{ type: 'announceAddress' }]);
    const again = nextOwnershipState(called.state, viewOf({ isMaster: true, partner: claim }), asOwner, 0);
    assert.equal(again.effects, []);
  });

  it('takes over at once when the partner releases the address during Doubting', () => {
    const partner: OwnershipClaim = { generation: 5, holder: 'b', isHeld: false, yields: 0 };
    const taker = step('Doubting', viewOf({ isMaster: true, partner })).state;
    assert.equal([taker.name, taker.generation, taker.holder], ['Taker', 6, 'a']);
  });

  it("outranks the owner from the moment of its offer, but not for an earlier generation's offer", () => {
    const offer = PARTNERS['offers']!;
    const weights = [
      decideWeight(inState('Other'), offer),
      decideWeight(inState('Preparing'), offer),
      decideWeight(inState('Other'), { ...offer, generation: 4 }),
      decideWeight(inState('Other'), PARTNERS['claims']),
    ];
    assert.equal(weights, [150, 150, 0, 0]);
    assert.is(step('Other', viewOf({ isMaster: true, partner: offer })).state.isPlanned, true);
  });

  it("continues from the partner's generation after losing its own state", () => {
    const partner: OwnershipClaim = { generation: 9, holder: 'a', isHeld: false, yields: 0 };
    const taker = step('Taker', viewOf({ isMaster: true, partner }));
    assert.equal([taker.state.name, taker.state.generation], ['Taker', 10]);
  });

  it('repairs the interface to match the state, except while keepalived is about to change it', () => {
    const repairs = NAMES.map((name) =>
      [false, true]
        .flatMap((isMaster) =>
          [false, true].map(
            (isOnInterface) => decideRepair(inState(name), viewOf({ isMaster, isOnInterface })) ?? '-',
          ),
        )
        .join(' '),
    );
    // Columns: not master without and with the address, then master without and with it.
    assert.equal(Object.fromEntries(NAMES.map((name, index) => [name, repairs[index]])), {
      Other: '- drop - -',
      Preparing: 'take - take -',
      Doubting: '- - - -',
      Yielding: '- drop - -',
      Damping: '- drop - -',
      Taker: '- - take -',
      Settled: '- - take -',
      Offering: '- - take -',
      Leaving: '- - - -',
      Superseded: '- drop - drop',
    });
  });

  it('is stable when the same view is applied again', () => {
    for (const name of NAMES) {
      for (const [output, partner] of Object.entries(PARTNERS)) {
        for (const isMaster of [false, true]) {
          const view = viewOf({ isMaster, partner });
          const settled = [1, 2, 3].reduce(
            (state) => nextOwnershipState(state, view, IDENTITY, EARLY_MS).state,
            inState(name),
          );
          const again = nextOwnershipState(settled, view, IDENTITY, EARLY_MS);
          // Settled starts a move only through `requestedMoveId`; all other transitions have finished.
          assert.equal(
            again,
            { state: settled, effects: [] },
            `${name}, partner ${output}, ${String(isMaster)}`,
          );
        }
      }
    }
  });

  it('raises the generation above any that either node knows when taking over', () => {
    const above = step(
      'Other',
      viewOf({ isMaster: true, partner: { generation: 9, holder: 'b', isHeld: false, yields: 0 } }),
    );
    assert.equal([above.state.generation, above.state.holder], [10, 'a']);
    const alone = step('Other', viewOf({ isMaster: true, partner: PARTNERS['behind'] }));
    assert.is(alone.state.generation, 6);
  });

  it('keeps its generation when retaking its own address without any claim from the partner', () => {
    const again = step('Other', viewOf({ isMaster: true }));
    assert.equal([again.state.name, again.state.generation], ['Taker', 5]);
    const begins = firstOwnershipState(IDENTITY, undefined, false);
    const first = nextOwnershipState(begins, viewOf({ isMaster: true }), IDENTITY, EARLY_MS);
    assert.equal([first.state.name, first.state.generation], ['Taker', 1]);
  });

  it('ranks a taker above a settled owner only if its generation is known to be higher', () => {
    const weights = Object.entries(PARTNERS).map(([output, partner]) => [
      output,
      decideWeight(inState('Taker'), partner) > decideWeight(inState('Settled'), partner),
    ]);
    assert.equal(Object.fromEntries(weights), {
      silent: false,
      behind: true,
      confirms: true,
      stillHolds: true,
      tie: false,
      claims: false,
      offers: false,
      prepared: true,
    });
    assert.ok(decideWeight(inState('Taker'), undefined) > decideWeight(inState('Other'), undefined));
  });

  it("adopts the partner's claim only if its generation is at least as high", () => {
    const known = (partner: OwnershipClaim | undefined): unknown => {
      const { generation, holder } = step('Other', viewOf({ partner })).state;
      return [generation, holder];
    };
    assert.equal(known(PARTNERS['behind']), [5, 'a']);
    assert.equal(known(PARTNERS['tie']), [5, 'b']);
    assert.equal(known(PARTNERS['claims']), [6, 'b']);
  });

  it('keeps a taker at the highest priority until the partner confirms the release', () => {
    assert.is(decideWeight(inState('Taker'), PARTNERS['behind']), 150);
    const stillHolding = step('Taker', viewOf({ isMaster: true, partner: PARTNERS['stillHolds'] }));
    assert.is(decideWeight(stillHolding.state, PARTNERS['stillHolds']), 150);
    const confirmed = step('Taker', viewOf({ isMaster: true, partner: PARTNERS['confirms'] }));
    assert.is(decideWeight(confirmed.state, PARTNERS['confirms']), 100);
    assert.equal(confirmed.effects, [{ type: 'announceAddress' }], 'this node announces last');
  });

  it('removes the address from the interface and steps down when superseded', () => {
    const superseded = step('Settled', viewOf({ isMaster: true, partner: PARTNERS['claims'] }));
    assert.equal(superseded.effects, [{ type: 'dropAddress' }]);
    assert.is(decideWeight(superseded.state, undefined), -254);
  });

  it('runs a planned move through offer, preparation and leaving, ending in one generation on both nodes', () => {
    const offering = step(
      'Settled',
      viewOf({ isMaster: true, partner: PARTNERS['confirms'], requestedMoveId: 'm1' }),
    ).state;
    const offer = decideClaim(offering, viewOf({ isMaster: true, partner: PARTNERS['confirms'] }));
    assert.is(offer.offer, 'm1');

    const other: OwnershipState = { ...inState('Other') };
    const partnerIs = { own: 'b', partner: 'a' };
    const preparing = nextOwnershipState(
      other,
      viewOf({ isMaster: false, isOnInterface: true, partner: offer }),
      partnerIs,
      20,
    );
    assert.equal(preparing.effects, [{ type: 'takeAddress' }]);
    const prepared = decideClaim(
      preparing.state,
      viewOf({ isMaster: false, isOnInterface: true, partner: offer }),
    );

    const leaving = nextOwnershipState(offering, viewOf({ isMaster: true, partner: prepared }), IDENTITY, 30);
    assert.is(decideWeight(leaving.state, undefined), -254);

    const taker = nextOwnershipState(
      preparing.state,
      viewOf({ isMaster: true, partner: offer }),
      partnerIs,
      40,
    ).state;
    const claim = decideClaim(taker, viewOf({ isMaster: true, partner: offer }));
    const left = nextOwnershipState(leaving.state, viewOf({ isMaster: false, partner: claim }), IDENTITY, 50);
    assert.equal(left.effects, [{ type: 'endMove', moveId: 'm1', how: 'moved' }]);
    assert.equal([left.state.generation, left.state.holder], [6, 'b']);

    const confirmation = decideClaim(left.state, viewOf({ isMaster: false, partner: claim }));
    const settled = nextOwnershipState(
      taker,
      viewOf({ isMaster: true, partner: confirmation }),
      partnerIs,
      60,
    ).state;
    assert.equal([settled.name, settled.generation], ['Settled', 6]);
  });

  it('aborts a move with its reason if the partner does not prepare or take the address', () => {
    const view = viewOf({ isMaster: true, partner: PARTNERS['confirms'] });
    const notPrepared = step('Offering', view, OFFER_TIMEOUT_MS);
    const announced = { type: 'announceAddress' };
    assert.equal(notPrepared.effects, [announced, { type: 'endMove', moveId: 'm1', how: 'notPrepared' }]);
    const notTaken = step('Leaving', { ...view, isMaster: false }, LEAVE_TIMEOUT_MS);
    assert.equal(notTaken.effects, [{ type: 'endMove', moveId: 'm1', how: 'notTaken' }]);
    assert.is(decideWeight(notTaken.state, undefined), 0);
  });

  it('keeps the address against a partner that took it while cut off, unless this node was stalled', () => {
    const partner: OwnershipClaim = { generation: 6, holder: 'b', isHeld: false, yields: 0, isCutOff: true };
    const kept = step('Settled', viewOf({ isMaster: true, partner })).state;
    assert.equal([kept.name, kept.generation, kept.holder, kept.ownedFrom], ['Settled', 7, 'a', 5]);
    assert.is(decideClaim(kept, viewOf({ isMaster: true })).ownedFrom, 5);
    const still = viewOf({ isMaster: true, partner, wasStalled: true });
    assert.is(step('Settled', still).state.name, 'Superseded');
    // A node that has just booted has not been serving.
    assert.is(step('Taker', viewOf({ isMaster: true, partner })).state.name, 'Superseded');
  });

  it('marks a taker without a quorum as cut off and ranks it below an owner until the quorum returns', () => {
    const cutOff = viewOf({ isMaster: true, partner: PARTNERS['behind'], isCutOff: true });
    const taker = step('Taker', cutOff).state;
    assert.equal([decideWeight(taker, PARTNERS['behind']), decideClaim(taker, cutOff).isCutOff], [75, true]);
    const back = nextOwnershipState(taker, { ...cutOff, isCutOff: false }, IDENTITY, LATE_MS).state;
    assert.equal(
      [decideWeight(back, PARTNERS['behind']), decideClaim(back, cutOff).isCutOff],
      [150, undefined],
    );
  });

  it('marks an address as planned only while it is held after a planned move', () => {
    const isPlanned = (state: OwnershipState): boolean => decideClaim(state, viewOf({})).isPlanned === true;
    const settle = ({ state }: OwnershipStep): OwnershipState => {
      const { generation } = state;
      const partner = { generation, holder: 'a', isHeld: false, yields: 0 };
      return nextOwnershipState(state, viewOf({ isMaster: true, partner }), IDENTITY, LATE_MS).state;
    };
    const moved = step('Preparing', viewOf({ isMaster: true, partner: PARTNERS['offers'] }));
    assert.equal([moved.state.name, isPlanned(moved.state)], ['Taker', true]);
    assert.equal([settle(moved).name, isPlanned(settle(moved))], ['Settled', true]);
    const lost = nextOwnershipState(settle(moved), viewOf({ isMaster: false }), IDENTITY, LATE_MS).state;
    assert.equal([lost.name, isPlanned(lost)], ['Other', false]);
    const taken = step('Other', viewOf({ isMaster: true }));
    assert.equal([taken.state.name, isPlanned(taken.state)], ['Taker', false]);
  });

  it('removes a prepared address when the offer is withdrawn', () => {
    const step2 = step('Preparing', viewOf({ isMaster: false, partner: PARTNERS['tie'] }));
    assert.equal(step2.effects, [{ type: 'dropAddress' }]);
  });

  it('does not prepare while keepalived is not ready, so that the partner does not leave', () => {
    const notReady = step('Other', viewOf({ isMaster: false, canTake: false, partner: PARTNERS['offers'] }));
    assert.equal([notReady.state.name, notReady.effects], ['Other', []]);
  });

  it('keeps the generation when the node service restarts on the owner', () => {
    const known = { generation: 7, holder: 'a', isHeld: true, yields: 0 };
    const first = firstOwnershipState(IDENTITY, known, true);
    assert.equal([first.name, first.generation], ['Taker', 7]);
    assert.is(firstOwnershipState(IDENTITY, known, false).name, 'Other');
    assert.is(firstOwnershipState(IDENTITY, undefined, true).name, 'Other');
    assert.is(firstOwnershipState(IDENTITY, { ...known, holder: 'b' }, true).name, 'Other');
  });
});
