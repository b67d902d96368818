/** Invented reviews for the demo hospital, so that its scores and trends have content. Their calls do not exist. */
import { planChange, planSample } from '#appliance/business/workforce/quality/index.js';
import { seededRng } from '#cluster/base/rng.js';
import {
  DEFAULT_FORM,
  scoreOf,
  type Rating,
} from '#appliance/business/workforce/quality/model/review-form.js';
import type { DemoContext } from './context.js';

const AGENTS_MAX = 6;
const REVIEWS_PER_AGENT = 12;
const SPACING_MS = 7 * 86_400_000 + 1_234_000;
const COMMENT =
  '演示数据：答复准确，结束前请复述后续安排。Demo data: accurate answers; repeat the next step before closing.';

/** Safe to repeat, because the IDs are fixed. */
export async function addDemoReviews({ store, directory, dataKey, clock }: DemoContext): Promise<void> {
  const rng = seededRng('demo reviews');
  const nowWallMs = Math.floor(clock.wallMs());
  const statements = directory()
    .agents.slice(0, AGENTS_MAX)
    .flatMap(({ id, departments }, index) =>
      Array.from({ length: REVIEWS_PER_AGENT }, (_, age) => {
        const call = {
          callId: `demo-${id}-${String(age)}`,
          callWallMs: nowWallMs - age * SPACING_MS - (index + 1) * 2_345_000,
          talkedMs: rng.integer(45_000, 245_000),
          agentId: id,
          departmentId: departments.at(-1) ?? 'reception',
        };
        const ratings = DEFAULT_FORM.criteria.map((): Rating =>
          rng.fraction() < 0.1 + age / 30 ? 'partly' : 'met',
        );
        const scored = {
          callId: call.callId,
          revision: 0,
          state: 'scored',
          ratings: JSON.stringify(ratings),
          score: scoreOf(DEFAULT_FORM, ratings) ?? 0,
          comment: dataKey.encrypt('quality_reviews.comment', COMMENT),
        } as const;
        return [planSample(call, DEFAULT_FORM, 'demo-supervisor', nowWallMs), planChange(scored, nowWallMs)];
      }).flat(),
    );
  if (statements.length > 0) await store.writeOnce(statements);
}
