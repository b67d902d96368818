import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import {
  completeRow,
  findRowProblems,
  nextRuleId,
  problemsAfter,
  putRow,
  readRouting,
  removeRow,
  withEmergencyKey,
} from '#web-admin/features/telephony/routing/model/edit-routing.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { routing } = parseExampleCalls(parseSite(exampleSite()));

spec('routing row edits', (it) => {
  it('add the emergency key once, and only if a number has an IVR flow', () => {
    const completed = withEmergencyKey(withEmergencyKey({ ...routing, dtmf: [] }));
    assert.equal(completed.dtmf, [{ id: 'key-1', key: '1', action: { kind: 'emergency' } }]);
    assert.equal(withEmergencyKey({ ...routing, dtmf: [], numbers: [] }).dtmf, []);
  });

  it('replace, append and remove rows without changing the original', () => {
    const [first, second] = routing.numbers;
    const row = { ...first, priority: 5 };
    assert.equal(putRow(routing, 'numbers', 0, row).numbers.slice(0, 2), [row, second]);
    assert.equal(putRow(routing, 'numbers', undefined, row).numbers.at(-1), row);
    assert.equal(removeRow(routing, 'numbers', 0).numbers[0], second);
    assert.is(routing.numbers[0], first);
  });

  it('generate a unique row ID', () => {
    const row = { id: 'number-1', number: '+861065120000', departmentId: 'reception' };
    assert.is(nextRuleId(routing, 'numbers'), 'number-1');
    assert.is(nextRuleId(putRow(routing, 'numbers', undefined, row), 'numbers'), 'number-2');
  });

  it('map validation problems to their row and field', () => {
    const problems = [
      { path: 'keywords[2].action.departmentId', fix: 'Name another.' },
      { path: 'numbers', fix: 'Mark one.' },
      { path: 'dtmf[0].key', fix: 'Give one.' },
    ];
    assert.equal(findRowProblems(problems, 'keywords'), [
      { at: 2, name: ['action', 'departmentId'], fix: 'Name another.' },
    ]);
    assert.equal(findRowProblems(problems, 'numbers'), []);
  });

  it('keep the problems of other rows, and renumber them after a removal', () => {
    const problems = ['numbers[1].number', 'numbers[4].id', 'dtmf[1].key', 'numbers'].map((path) => ({
      path,
      fix: '',
    }));
    const pathsAfter = (at: number, isGone: boolean): readonly string[] =>
      problemsAfter(problems, 'numbers', { at, isGone }).map(({ path }) => path);
    assert.equal(pathsAfter(1, false), ['numbers[4].id', 'dtmf[1].key', 'numbers']);
    assert.equal(pathsAfter(1, true), ['numbers[3].id', 'dtmf[1].key', 'numbers']);
    assert.equal(pathsAfter(9, true), ['numbers[1].number', 'numbers[4].id', 'dtmf[1].key', 'numbers']);
  });

  it('apply schema defaults to cleared fields and drop fields that do not apply', () => {
    const row = { id: 'k', key: '3', departmentId: null, action: { kind: 'department', priority: null } };
    const action = { kind: 'department', priority: 0, skills: [] };
    assert.equal(completeRow('dtmf', row), { id: 'k', key: '3', action });
    const other = { ...row, action: { kind: 'callback', departmentId: 'reception' } };
    assert.equal(completeRow('dtmf', other)['action'], { kind: 'callback' });
  });
});

spec('pasted routing JSON', (it) => {
  it('is completed with defaults, or rejected if malformed', () => {
    const short = { departments: [{ id: 'er', hours: { weekly: [] } }], numbers: [{ number: '120' }] };
    const read = readRouting(short);
    assert.equal(read?.numbers[0]?.skills, []);
    assert.equal(read?.departments[0]?.hours?.exceptions, []);
    assert.equal([read?.callers, read?.keywords], [[], []]);
    assert.equal(readRouting(routing), routing);
    for (const bad of [null, 7, [], 'text', { numbers: 5 }, { dtmf: [1] }])
      assert.is(readRouting(bad), undefined);
  });
});
