import { PriorityPool } from '#appliance/call-control/media/priority-pool.js';
import { assert, spec } from '#test/support/spec.js';

const any = (): boolean => true;

spec('priority pool', (it) => {
  it('serves the highest rank first, then in arrival order', async () => {
    const turns = new PriorityPool(['line']);
    const line = await turns.acquire(0, any);
    const served: string[] = [];
    const wait = async (name: string, rank: number): Promise<void> => {
      const taken = await turns.acquire(rank, any);
      served.push(name);
      turns.release(taken);
    };
    const all = [
      wait('music', 0),
      wait('keys', 1),
      wait('caller', 0),
      wait('emergency', 2),
      wait('second', 2),
    ];
    turns.release(line);
    await Promise.all(all);
    assert.equal(served, ['emergency', 'second', 'keys', 'music', 'caller']);
  });

  it('picks a preferred resource, or any if none is preferred', async () => {
    const turns = new PriorityPool([1, 2]);
    assert.is(await turns.acquire(0, (one) => one === 2), 2);
    assert.is(await turns.acquire(0, (one) => one === 2), 1);
  });
});
