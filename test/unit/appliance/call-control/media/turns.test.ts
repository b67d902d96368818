import { Turns } from '../../../../../appliance/call-control/media/turns.js';
import { assert, spec } from '../../../../support/spec.js';

const any = (): boolean => true;

spec('turns at the media relay', (it) => {
  it('go to the highest rank first, then to who came first', async () => {
    const turns = new Turns(['line']);
    const line = await turns.take(0, any);
    const served: string[] = [];
    const wait = async (name: string, rank: number): Promise<void> => {
      const taken = await turns.take(rank, any);
      served.push(name);
      turns.give(taken);
    };
    const all = [
      wait('music', 0),
      wait('keys', 1),
      wait('caller', 0),
      wait('emergency', 2),
      wait('second', 2),
    ];
    turns.give(line);
    await Promise.all(all);
    assert.equal(served, ['emergency', 'second', 'keys', 'music', 'caller']);
  });

  it('take what works, and anything when nothing does', async () => {
    const turns = new Turns([1, 2]);
    assert.is(await turns.take(0, (one) => one === 2), 2);
    assert.is(await turns.take(0, (one) => one === 2), 1);
  });
});
