import {
  dryRunTriggers,
  joinTriggerReports,
  type PastTrigger,
} from '#appliance/call-control/routing/model/dry-run-triggers.js';
import type { RoutingConfig } from '#appliance/call-control/routing/model/routing-types.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { assert, spec } from '#test/support/spec.js';

/** A hospital's own phrase, which no built-in sign covers. */
const OWN = '蓝色代码';
const EXAMPLE = parseRouting(exampleRouting);
const CONFIG: RoutingConfig = {
  ...EXAMPLE,
  keywords: EXAMPLE.keywords.map((rule) =>
    rule.action.kind === 'emergency' ? { ...rule, keywords: [...rule.keywords, OWN] } : rule,
  ),
};
const AT = { date: '2026-11-26', weekday: 4, minutes: 12 * 60 };

function typed(callId: string, word: string, changes: Partial<PastTrigger> = {}): PastTrigger {
  return {
    call: { callId, dialled: '65129000', caller: '', at: AT },
    input: 'text',
    word,
    source: 'wang',
    confidence: 1,
    outcome: 'done',
    isUndone: false,
    ...changes,
  };
}

function pressed(callId: string, key: string, changes: Partial<PastTrigger> = {}): PastTrigger {
  return typed(callId, key, { input: 'key', source: 'call', ...changes });
}

function without(word: string): RoutingConfig {
  const keywords = CONFIG.keywords.map((rule) => ({
    ...rule,
    keywords: rule.keywords.filter((one) => one !== word),
  }));
  return { ...CONFIG, keywords };
}

spec('trigger dry run', (it) => {
  it('reports no changes for the same configuration', () => {
    const past = [typed('1', OWN), typed('2', 'chest pain'), pressed('3', '2'), pressed('4', '9')];
    const { triggers, same, moves } = dryRunTriggers(CONFIG, CONFIG, past);
    assert.equal([triggers, same, moves], [4, 4, []]);
  });

  it('reports the emergencies that a removed keyword would no longer raise', () => {
    const past = [typed('1', OWN), typed('1', OWN), typed('2', OWN), typed('3', '昏迷')];
    const report = dryRunTriggers(CONFIG, without(OWN), past);
    assert.equal(report.moves, [{ input: 'text', word: OWN, from: 'emergency', to: 'none', calls: 3 }]);
    assert.equal([report.triggers, report.same, report.emergenciesLost], [4, 1, ['1', '2']]);
    const joined = joinTriggerReports(report, report);
    assert.equal([joined.triggers, joined.moves[0]?.calls, joined.emergenciesLost], [8, 6, ['1', '2']]);
  });

  it('loses nothing with a keyword that a built-in sign covers', () => {
    assert.equal(dryRunTriggers(CONFIG, without('胸痛'), [typed('1', '胸痛')]).emergenciesLost, []);
  });

  it('ignores outcomes that the rules did not decide and emergencies that were undone', () => {
    const past = [
      typed('taken back', OWN, { isUndone: true }),
      typed('denied', OWN, { outcome: 'nothing' }),
      typed('an emergency already', OWN, { outcome: 'already' }),
      typed('no word', '', { outcome: 'nothing' }),
      { ...typed('dialled', '120'), input: 'number' },
      { ...typed('hot key', ''), input: 'hotKey' },
    ];
    const report = dryRunTriggers(CONFIG, without(OWN), past);
    assert.equal([report.triggers, report.same, report.emergenciesLost], [1, 0, []]);
  });

  it('reports matches that a lower confidence threshold would accept', () => {
    const keywords = CONFIG.keywords.map((rule) => ({ ...rule, confidenceMin: 0.2 }));
    const past = [typed('1', OWN, { confidence: 0.3, outcome: 'nothing' })];
    const { moves } = dryRunTriggers(CONFIG, { ...CONFIG, keywords }, past);
    assert.equal(moves, [{ input: 'text', word: OWN, from: 'none', to: 'emergency', calls: 1 }]);
  });

  it('evaluates a DTMF digit in the queue where the call would wait', () => {
    const here = { id: 'here', key: '1', departmentId: 'reception', action: { kind: 'callback' } } as const;
    const past = [
      pressed('1', '1'),
      pressed('2', '1', { call: { callId: '2', dialled: '65129114', caller: '', at: AT } }),
    ];
    const report = dryRunTriggers(CONFIG, { ...CONFIG, dtmf: [...CONFIG.dtmf, here] }, past);
    assert.equal(report.moves, [{ input: 'key', word: '1', from: 'emergency', to: 'callback', calls: 1 }]);
    assert.equal(report.emergenciesLost, ['1']);
  });
});
