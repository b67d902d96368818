import {
  listDisturbedCalls,
  listLostEmergencies,
  listLostRows,
  listSecondStores,
  type Commit,
} from '#test/soak/lifecycle/checker.js';
import { assert, spec } from '#test/support/spec.js';

function commit(machine: string, term: number, startMs: number, more: Partial<Commit> = {}): Commit {
  return {
    machine,
    leadership: `term ${String(term)}`,
    isFenced: false,
    startMs,
    endMs: startMs + 1,
    ...more,
  };
}

const row = (id: string, sentMs: number) => ({ id, sentMs, acknowledgedMs: sentMs + 10 });
const replica = (machine: string, ...ids: string[]) => ({ machine, ids: new Set(ids) });
const call = (dialledMs: number, hasRung: boolean) => ({
  dialledMs,
  endMs: dialledMs + 100,
  status: hasRung ? 200 : 503,
  hasRung,
  isExternal: false,
});

const LOSS = { startMs: 5000, endMs: 5100, rpoMs: 1000 };

spec('the checker of the lifecycle soak test', (it) => {
  it('reports a store that commits during the term of another', () => {
    assert.equal(listSecondStores([commit('b', 2, 0), commit('a', 3, 10), commit('b', 2, 20)]), [
      'b (term 2) and a (term 3) were writable at the same time',
    ]);
  });

  it('accepts elections, a fenced store, and a slow probe that spans an election', () => {
    for (const commits of [
      [commit('b', 2, 0), commit('a', 3, 10), commit('b', 4, 20)],
      [commit('b', 2, 0), commit('a', 3, 10), commit('b', 2, 20, { isFenced: true })],
      [commit('b', 2, 0), commit('a', 3, 10, { endMs: 30 }), commit('b', 2, 20)],
    ])
      assert.equal(listSecondStores(commits), []);
  });

  it('reports a row that one replica lacks', () => {
    assert.equal(listLostRows([row('1', 0), row('2', 1)], [replica('a', '2'), replica('b', '1', '2')], []), [
      'a lacks 1 of 2 acknowledged rows, first 1',
    ]);
  });

  it('allows a loss only within the RPO, and only from all replicas', () => {
    const countAt = (sentMs: number): number =>
      listLostRows([row('1', sentMs)], [replica('d')], [LOSS]).length;
    assert.equal([3989, 3990, 5100, 5101].map(countAt), [1, 0, 0, 1]);
    assert.is(listLostRows([row('1', 4500)], [replica('a', '1'), replica('d')], [LOSS]).length, 1);
  });

  it('reports each call that a replacement has refused, lost, dropped or left without ringback', () => {
    const good = { status: 200, silenceMs: 4500, isDropped: false };
    const changes = [{}, { status: 503 }, { status: 0 }, { isDropped: true }, { silenceMs: 4501 }];
    assert.equal(
      listDisturbedCalls(
        changes.map((change) => ({ ...good, ...change })),
        4500,
      ),
      [
        'a call was not answered: status 503',
        'a call was not answered: status 0',
        'a call was dropped',
        'a caller heard no ringback for 4501 ms',
      ],
    );
  });

  it('reports an emergency call that rang nobody, even if the next one rings', () => {
    assert.equal(listLostEmergencies([call(0, true), call(1000, false), call(2000, true)]), [
      'an emergency call rang nobody: status 503 after 100 ms',
    ]);
  });
});
