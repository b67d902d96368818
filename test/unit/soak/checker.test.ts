import {
  decideVerdict,
  isHelpedOrOpen,
  KINDS,
  type Attempt,
  type Evidence,
  type Kind,
  type Outcome,
  type SiteLoss,
} from '#test/soak/hospital-faults/checker.js';
import { assert, spec } from '#test/support/spec.js';

const SENT_KINDS = ['booking', 'sms'] as const;
const ACKNOWLEDGED_WALL_MS = 100_000;

/** Two records of every kind, each acknowledged, stored once and, where that applies, sent once. */
const SUBJECTS = KINDS.flatMap((kind) => ['1', '2'].map((key) => ({ kind, key })));
const CLEAN: Evidence = {
  attempts: SUBJECTS.map((one): Attempt => ({
    ...one,
    outcome: 'acknowledged',
    wallMs: ACKNOWLEDGED_WALL_MS,
    detail: '',
  })),
  stored: SUBJECTS.map((one) => ({ ...one, copies: 1 })),
  received: SENT_KINDS.flatMap((kind) => ['1', '2'].map((key) => ({ kind, key, text: 'hello' }))),
  playbacks: [{ callId: 'c1', startedWallMs: 0, problems: [] }],
  siteLosses: [],
};

const isFirst = (kind: Kind) => (one: { kind: Kind; key: string }) => one.kind === kind && one.key === '1';

/** Changes the first record of a kind. */
function plant(kind: Kind, copies: number, outcome: Outcome = 'acknowledged'): Evidence {
  return {
    ...CLEAN,
    attempts: CLEAN.attempts.map((one) => (isFirst(kind)(one) ? { ...one, outcome } : one)),
    stored: CLEAN.stored.map((one) => (isFirst(kind)(one) ? { ...one, copies } : one)),
  };
}

function violationsOf(evidence: Evidence): readonly string[] {
  return decideVerdict(evidence).violations.map(({ kind, key, problem }) => `${kind} ${key} ${problem}`);
}

function siteLoss(afterMs: number, rpoMs: number, areDisksLost = true): SiteLoss {
  const fromWallMs = ACKNOWLEDGED_WALL_MS + afterMs;
  return { fromWallMs, toWallMs: fromWallMs + 2000, rpoMs, areDisksLost };
}

spec('the checker of the fault soak', (it) => {
  it('passes a run in which everything exists once', () => {
    assert.equal(decideVerdict(CLEAN), { violations: [], lostWithinRpo: [] });
  });

  for (const kind of KINDS) {
    it(`catches a planted loss of the kind ${kind}`, () => {
      assert.equal(violationsOf(plant(kind, 0)), [`${kind} 1 lost`]);
      const unlisted = CLEAN.stored.filter((one) => !isFirst(kind)(one));
      assert.equal(violationsOf({ ...CLEAN, stored: unlisted }), [`${kind} 1 lost`]);
    });

    it(`catches a planted duplicate of the kind ${kind}, whatever the client was told`, () => {
      for (const outcome of ['acknowledged', 'unknown', 'refused'] as const)
        assert.equal(violationsOf(plant(kind, 2, outcome)), [`${kind} 1 duplicated`]);
    });

    it(`allows either result of an unknown ${kind}, and no trace of a refused one`, () => {
      assert.equal(
        [0, 1].flatMap((copies) => violationsOf(plant(kind, copies, 'unknown'))),
        [],
      );
      assert.equal(violationsOf(plant(kind, 0, 'refused')), []);
      assert.equal(violationsOf(plant(kind, 1, 'refused')), [`${kind} 1 storedAfterRefusal`]);
    });
  }

  for (const kind of SENT_KINDS)
    it(`catches a ${kind} that its peer has received twice, or never`, () => {
      const twice = [...CLEAN.received, { kind, key: '1', text: 'hello' }];
      assert.equal(violationsOf({ ...CLEAN, received: twice }), [`${kind} 1 sentTwice`]);
      const never = CLEAN.received.filter((one) => !isFirst(kind)(one));
      assert.equal(violationsOf({ ...CLEAN, received: never }), [`${kind} 1 notSent`]);
    });

  it('catches a repeated message that no client has asked for, and allows two different ones', () => {
    const withTexts = (...texts: string[]): Evidence => ({
      ...CLEAN,
      received: [...CLEAN.received, ...texts.map((text) => ({ kind: 'sms', key: '9', text }) as const)],
    });
    assert.equal(violationsOf(withTexts('heat', 'heat')), ['sms 9 sentTwice']);
    assert.equal(violationsOf(withTexts('heat', 'cold')), []);
  });

  it('allows an SMS to be missing at the centre if the site marks it as uncertain', () => {
    const stored = CLEAN.stored.map((one) => ({ ...one, isUncertain: isFirst('sms')(one) }));
    const received = CLEAN.received.filter((one) => !isFirst('sms')(one));
    assert.equal(violationsOf({ ...CLEAN, stored, received }), []);
  });

  it('accepts an emergency only after a conversation, or while it is open', () => {
    for (const [heard, hasCallback, outcomes, isAccepted] of [
      ['conversation', false, ['conversation'], true],
      ['agent', false, ['conversation'], true],
      ['agent', true, [null], true],
      ['nothing', true, ['moved', null], true],
      ['agent', false, [], false],
      ['agent', true, ['moved'], false],
      ['nothing', true, [], false],
      ['nothing', true, ['calledBack'], false],
      ['nothing', true, ['conversation'], false],
      ['nothing', false, [null], false],
    ] as const) {
      const evidence = { heard, hasCallback, outcomes };
      assert.is(isHelpedOrOpen(evidence), isAccepted, JSON.stringify(evidence));
    }
  });

  it('catches a recording that does not play', () => {
    const playbacks = [{ callId: 'c1', startedWallMs: 0, problems: ['corrupt'] }];
    assert.equal(violationsOf({ ...CLEAN, playbacks }), ['recording c1 doesNotPlay']);
  });

  it('allows a listed recording without audio only if its disks were destroyed in its first seconds', () => {
    const judge = (problem: string, loss: SiteLoss) => {
      const playbacks = [{ callId: 'c1', startedWallMs: ACKNOWLEDGED_WALL_MS, problems: [problem] }];
      const { violations, lostWithinRpo } = decideVerdict({ ...CLEAN, playbacks, siteLosses: [loss] });
      return [violations.length, lostWithinRpo.length];
    };
    const noCopy = 'node a has no copy; node b has no copy; node d has no copy';
    assert.equal(judge(noCopy, siteLoss(1900, 0)), [0, 1]);
    assert.equal(judge(noCopy, siteLoss(4000, 0)), [1, 0], 'it was due');
    assert.equal(judge(noCopy, siteLoss(1900, 0, false)), [1, 0], 'the disks have returned');
    assert.equal(judge('corrupt', siteLoss(1900, 0)), [1, 0]);
  });

  it('allows a loss only within the RPO, and only if the disks never return', () => {
    const judge = (loss: SiteLoss) => {
      const { violations, lostWithinRpo } = decideVerdict({ ...plant('ticket', 0), siteLosses: [loss] });
      return [violations.length, lostWithinRpo.length];
    };
    assert.equal(judge(siteLoss(1500, 1500)), [0, 1]);
    assert.equal(judge(siteLoss(1500, 1500, false)), [1, 0], 'the disks have returned');
    assert.equal(judge(siteLoss(1501, 1500)), [1, 0], 'acknowledged before the RPO');
    assert.equal(judge(siteLoss(-2001, 1500)), [1, 0], 'acknowledged by the DR site');
  });

  it('allows no duplicate within the RPO', () => {
    assert.equal(violationsOf({ ...plant('hold', 2), siteLosses: [siteLoss(0, 1500)] }), [
      'hold 1 duplicated',
    ]);
  });
});
