import { auditTakeover } from '#appliance/call-control/failover/model/takeover-report.js';
import {
  combineCallStatements,
  planCallStatements,
  type CallRow,
} from '#appliance/call-control/cdr/plan-call-statements.js';
import { assert, spec } from '#test/support/spec.js';

const ROW: CallRow = {
  call_id: 'c1',
  node: 'a',
  generation: 3,
  revision: 70,
  direction: 'inbound',
  caller: '1',
  dialled: '2',
  number_hashes: null,
  department: null,
  priority: 0,
  is_emergency: 1,
  opened_wall_ms: 5,
  answered_wall_ms: null,
  ended_wall_ms: null,
  waited_ms: null,
  talked_ms: null,
  seat: null,
  agent: null,
  end_reason: null,
  mos: null,
  recording: null,
};

spec('SQL statements for calls', (it) => {
  it('replace a row only with a higher generation and revision', () => {
    const [statement, ...others] = planCallStatements({ kind: 'call', data: { row: ROW } });
    assert.is(others.length, 0);
    const [sql, ...parameters] = statement ?? [''];
    assert.match(
      sql,
      /^INSERT INTO calls \(call_id, generation, revision, .*ON CONFLICT \(call_id\) DO UPDATE SET generation = /,
    );
    assert.match(
      sql,
      /WHERE \(excluded\.generation, excluded\.revision\) > \(calls\.generation, calls\.revision\)$/,
    );
    assert.is(sql.split('?').length - 1, parameters.length);
    assert.not.match(sql, /disposition/);
    assert.equal(parameters.slice(0, 4), ['c1', 3, 70, 'a']);
  });

  it('insert a step once, with JSON detail, in the same transaction as its row', () => {
    const step = {
      call_id: 'c1',
      step_no: 9,
      wall_ms: 8,
      kind: 'offered',
      node: 'a',
      detail: { seat: '12' },
    };
    const [alone] = planCallStatements({ kind: 'call-step', data: step });
    assert.match(alone?.[0] ?? '', /^INSERT INTO call_steps .* ON CONFLICT DO NOTHING$/);
    assert.equal(alone?.slice(1), ['c1', 9, 8, 'offered', 'a', '{"seat":"12"}']);
    assert.equal(planCallStatements({ kind: 'call', data: { row: ROW, step } }).at(1), alone);
  });

  it('combine into two: the newest row of each call, and all steps', () => {
    const stepOf = (call_id: string, step_no: number) => ({
      call_id,
      step_no,
      wall_ms: 8,
      kind: 'offered',
      node: 'a',
      detail: {},
    });
    const entries = [
      { row: ROW, step: stepOf('c1', 1) },
      { row: { ...ROW, call_id: 'c2' }, step: stepOf('c2', 2) },
      { row: { ...ROW, generation: 4, revision: 1 }, step: stepOf('c1', 3) },
      // A late row from a process with an older generation.
      { row: { ...ROW, revision: 99 } },
    ];
    const combined = combineCallStatements(
      entries.flatMap((data) => planCallStatements({ kind: 'call', data })),
    );
    assert.is(combined.length, 2);
    const [steps, rows] = combined;
    assert.match(rows?.[0] ?? '', /VALUES \(\?.*\), \(\?[^()]*\) ON CONFLICT \(call_id\) DO UPDATE/);
    const columns = Object.keys(ROW).length;
    assert.equal(
      [rows?.slice(1, 4), rows?.slice(columns + 1, columns + 4)],
      [
        ['c2', 3, 70],
        ['c1', 4, 1],
      ],
    );
    assert.match(steps?.[0] ?? '', /VALUES \(\?.*\), \(\?.*\), \(\?[^()]*\) ON CONFLICT DO NOTHING$/);
    assert.equal([steps?.[2], steps?.[8], steps?.[14]], [1, 2, 3]);
  });

  it("let a newer disposition replace an older one, even before the call's row arrives", () => {
    const data = { callId: 'c1', node: 'a', code: 'fever', wallMs: 7 };
    const [statement] = planCallStatements({ kind: 'call-disposition', data });
    assert.match(statement?.[0] ?? '', /WHERE excluded\.disposition_wall_ms >= COALESCE/);
    assert.equal(statement?.slice(1), ['c1', 'a', 0, 0, 'fever', 7]);
  });

  it('record only the first undo of a trigger', () => {
    const [statement] = planCallStatements({ kind: 'trigger-undone', data: { triggerId: 't1', wallMs: 7 } });
    assert.match(statement?.[0] ?? '', /undone_wall_ms IS NULL$/);
    assert.equal(statement?.slice(1), [7, 't1']);
  });

  it('write a takeover to the audit log once', () => {
    const note = {
      homeNodeId: 'a',
      from: 'a',
      to: 'b',
      generation: 2,
      atWallMs: 7.5,
      isPlanned: false,
      kept: 12,
      lost: 1,
      tookMs: 340,
    };
    const [statement] = planCallStatements({ kind: 'audit', data: auditTakeover(note) });
    assert.match(statement?.[0] ?? '', /^INSERT INTO audit_inbox .* ON CONFLICT DO NOTHING$/s);
    assert.equal(statement?.slice(1), [
      'takeover-a-b-2-7',
      'b',
      7,
      '',
      'callsTakenOver',
      'a',
      'done',
      '{"from":"a","to":"b","kept":"12","lost":"1","tookMs":"340"}',
    ]);
    assert.is(auditTakeover({ ...note, isPlanned: true }).action, 'callsMoved');
  });

  it('reject unknown entry kinds', () => {
    for (const kind of ['note', 'toString', '']) {
      assert.throws(() => planCallStatements({ kind, data: {} }), /not a call entry kind/, kind);
    }
  });
});
