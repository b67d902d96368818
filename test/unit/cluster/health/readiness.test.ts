import { FakeClock } from '../../../../cluster/base/clock.js';
import { Fitness } from '../../../../cluster/health/readiness.js';
import { assert, spec } from '../../../support/spec.js';

spec('whether a node may be given an address', (it) => {
  const look = async (
    selfTest: string | undefined | Error,
    hasTwin = false,
    fault?: string,
  ): Promise<string> => {
    const fitness = new Fitness({
      readSelfTest: () => (selfTest instanceof Error ? Promise.reject(selfTest) : Promise.resolve(selfTest)),
      hasTwin: () => Promise.resolve(hasTwin),
      findFault: () => fault,
      clock: new FakeClock(),
    });
    const whyNow = (): string => fitness.why ?? 'it may';
    assert.is(whyNow(), 'it has just started');
    await fitness.look();
    return whyNow();
  };

  it('it may when it has heard itself', async () => {
    assert.is(await look('{"why":null}'), 'it may');
  });

  it('it may not, and says why, for as long as something speaks against it', async () => {
    assert.match(await look(undefined), /no call to itself yet/);
    assert.is(
      await look('{"why":"a call through its media relay is silent"}'),
      'a call through its media relay is silent',
    );
    assert.match(await look(new Error('away')), /live state does not answer/);
    assert.match(await look('{"why":null}', true), /another machine answers/);
    const fault = 'its rtpengine does not work';
    assert.is(await look('{"why":null}', false, fault), fault);
  });

  it('a twin that is gone is not held against it for ever', async () => {
    const clock = new FakeClock();
    let hasTwin = true;
    const asked: number[] = [];
    const fitness = new Fitness({
      readSelfTest: () => Promise.resolve('{}'),
      hasTwin: () => {
        asked.push(clock.monotonicMs());
        return Promise.resolve(hasTwin);
      },
      findFault: () => undefined,
      clock,
    });
    await fitness.look();
    hasTwin = false;
    await fitness.look();
    assert.ok(fitness.why);
    await clock.advance(10_000);
    await fitness.look();
    assert.is(fitness.why, undefined);
    await clock.advance(10_000);
    await fitness.look();
    assert.is(asked.length, 2, 'who is alone is not asked again');
  });
});
