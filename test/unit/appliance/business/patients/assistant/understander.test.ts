import { BuiltInUnderstander } from '#appliance/business/patients/assistant/understander.js';
import { FakeClock } from '#cluster/base/clock.js';
import { INTENTS } from '#cluster/rules/assistant/model/understanding.js';
import { TRIAGE_DEADLINE_MS, type ModelAccess } from '#cluster/rules/triage/triage-client.js';
import { readings } from '#test/support/readings.js';
import { assert, spec } from '#test/support/spec.js';

spec('the built-in understander', { deadlineMs: 30_000 }, (it) => {
  it('uses the encoder, and the rules alone if it hangs, fails or has no weights for the intents', async () => {
    const clock = new FakeClock();
    const intentWith = async (askModel: ModelAccess['askModel']): Promise<string> => {
      const understander = new BuiltInUnderstander(() => ({ readings }), { askModel, clock });
      return (await understander.understand('我那个号', { today: '2027-01-04' })).intent;
    };
    const opinion = { score: 0, category: 'other' } as const;
    const intents = INTENTS.map((intent) => (intent === 'move' ? 1 : 1e-9));
    assert.equal(await intentWith(() => Promise.resolve({ ...opinion, intents })), 'move');
    assert.equal(await intentWith(() => Promise.resolve(opinion)), 'appointments');
    assert.equal(await intentWith(() => Promise.reject(new Error('ended'))), 'appointments');
    const late = intentWith(() => new Promise(() => undefined));
    await clock.advance(TRIAGE_DEADLINE_MS);
    assert.equal(await late, 'appointments');
  });
});
