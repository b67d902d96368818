import { FakeClock } from '#cluster/base/clock.js';
import { Readiness } from '#cluster/health/readiness.js';
import { assert, spec } from '#test/support/spec.js';

spec('node readiness', (it) => {
  const check = async (
    selfTest: string | undefined | Error,
    hasDuplicateNode = false,
    fault?: string,
  ): Promise<string> => {
    const readiness = new Readiness({
      readSelfTest: () => (selfTest instanceof Error ? Promise.reject(selfTest) : Promise.resolve(selfTest)),
      hasDuplicateNode: () => Promise.resolve(hasDuplicateNode),
      findFault: () => fault,
      clock: new FakeClock(),
    });
    const whyNow = (): string => readiness.why ?? 'it may';
    assert.is(whyNow(), 'it has just started');
    await readiness.check();
    return whyNow();
  };

  it('is ready after a successful self-test', async () => {
    assert.is(await check('{"why":null}'), 'it may');
  });

  it('is not ready while there is a fault, and gives the reason', async () => {
    assert.match(await check(undefined), /not completed a self-test yet/);
    assert.is(
      await check('{"why":"a call through its media relay is silent"}'),
      'a call through its media relay is silent',
    );
    assert.match(await check(new Error('unavailable')), /live state is not responding/);
    assert.match(await check('{"why":null}', true), /another machine is using its IP address/);
    const fault = 'its rtpengine service is down';
    assert.is(await check('{"why":null}', false, fault), fault);
  });

  it('becomes ready again once a duplicate node is gone', async () => {
    const clock = new FakeClock();
    let hasDuplicateNode = true;
    const asked: number[] = [];
    const readiness = new Readiness({
      readSelfTest: () => Promise.resolve('{}'),
      hasDuplicateNode: () => {
        asked.push(clock.monotonicMs());
        return Promise.resolve(hasDuplicateNode);
      },
      findFault: () => undefined,
      clock,
    });
    await readiness.check();
    hasDuplicateNode = false;
    await readiness.check();
    assert.ok(readiness.why);
    await clock.advance(10_000);
    await readiness.check();
    assert.is(readiness.why, undefined);
    await clock.advance(10_000);
    await readiness.check();
    assert.is(asked.length, 2, 'a unique address is not checked again');
  });
});
