import {
  ALWAYS_AVAILABLE,
  constraintsOf,
  DEFAULT_RULES,
  findViolations,
  spanOf,
} from '#appliance/business/workforce/staffing/model/shifts.js';
import { range, WEEK_SLOTS } from '#appliance/business/workforce/staffing/model/week.js';
import { listRotaShifts, RELIEF_AGENT } from '#ops/tooling/lab/demo/emergency-rota.js';
import { assert, spec } from '#test/support/spec.js';

const WEEK = '2027-01-04';
const AGENTS = ['1001', '1002', '1003', '1004'];

const listSpans = (week: string, agentId: string) =>
  listRotaShifts(week, agentId).map((shift) => spanOf(WEEK, shift));

spec("the demo's emergency rota", (it) => {
  it('has one agent on duty at all times', () => {
    const slots = AGENTS.flatMap((agentId) => listSpans(WEEK, agentId))
      .toSorted((one, other) => one.start - other.start)
      .flatMap(({ start, end }) => range(end - start).map((slot) => start + slot));
    assert.equal(slots, range(WEEK_SLOTS));
  });

  it('breaks no rule, also across weeks', () => {
    for (const agentId of AGENTS) {
      const availability = { ...ALWAYS_AVAILABLE, ...(agentId === RELIEF_AGENT.agentId && RELIEF_AGENT) };
      const limits = constraintsOf(WEEK, DEFAULT_RULES, availability);
      const all = ['2026-12-28', WEEK, '2027-01-11'].flatMap((week) => listSpans(week, agentId));
      for (const span of listSpans(WEEK, agentId)) {
        const others = all.filter(({ start }) => start !== span.start);
        assert.equal(findViolations(span, others, limits), [], agentId);
      }
    }
  });
});
