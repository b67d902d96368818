/** Times the risk check of a composed call control. Half of the callers are on the block list. */
import { setImmediate } from 'node:timers/promises';
import { RiskLists } from '#appliance/call-control/risk/risk-lists.js';
import { FakeClock } from '#cluster/base/clock.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { FakeRiskStore } from '#test/support/fakes/fake-risk-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import type { BenchContext } from '../frame.js';

const LISTED = 100_000;
const RESTRICTED = 1000;
const CHECKS = 20_000;
const FIRST_NUMBER = 13_500_000_000;

export async function measureRiskCheck({ add }: BenchContext): Promise<void> {
  const [store, clock] = [new FakeRiskStore(), new FakeClock()];
  for (let index = 0; index < LISTED; index += 1)
    store.list(`+86${String(FIRST_NUMBER + 2 * index)}`, 'block');
  for (let index = 0; index < RESTRICTED; index += 1)
    store.restrict(`+86${String(FIRST_NUMBER - 1 - index)}`, 'challenge', clock.wallMs() + 1);

  let answeredMs: number | undefined;
  const query: FakeRiskStore['query'] = async (statement) => {
    if (answeredMs !== undefined) add('riskReloadPauseMs', performance.now() - answeredMs);
    const rows = await setImmediate(await store.query(statement));
    answeredMs = performance.now();
    return rows;
  };
  const node = new FakeCallNode('a', clock);
  const lists = new RiskLists({ query }, dataKey);
  await lists.refresh(clock.wallMs());
  node.riskLists = lists;

  for (let index = 0; index < CHECKS; index += 1) {
    const offset = (index * 7919) % (2 * LISTED);
    const party = { kind: 'trunk', trunkId: 'main', number: String(FIRST_NUMBER + offset) } as const;
    const startMs = performance.now();
    const screening = node.control.screening.check(party);
    add('riskCheckMs', performance.now() - startMs);
    if ((screening === 'block') !== (offset % 2 === 0)) throw new Error(`wrong decision for ${party.number}`);
  }
}
