import { setImmediate } from 'node:timers/promises';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { InterfaceLink } from '#appliance/business/patients/connectors/interfaces/interface-link.js';
import { PollLease } from '#appliance/business/patients/connectors/polling/poll-lease.js';
import type { FakeClock } from '#cluster/base/clock.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { createContext, createExchange, fhirConfig, serveHttp } from '#test/support/business/web-adapters.js';
import { assert, spec } from '#test/support/spec.js';

/** Each second leaves time for a request to the store. */
async function passSeconds(clock: FakeClock, seconds: number): Promise<void> {
  for (let left = seconds; left > 0; left -= 1) {
    for (let turn = 0; turn < 5; turn += 1) await setImmediate();
    await clock.advance(1000);
  }
}

spec('asking a HIS that sends nothing', (it) => {
  it('leaves it idle for as long as each poll has taken', async () => {
    const { clock, log } = createContext();
    const link = new InterfaceLink({ clock, log, breakerOpenMs: 1000 } as never);
    const startsMs: number[] = [];
    const polls = [8000, 1000, 1000].map((ms) =>
      link.pollInTurn(() => {
        startsMs.push(clock.monotonicMs());
        return clock.sleep(ms);
      }),
    );
    await passSeconds(clock, 30);
    await Promise.all(polls);
    const [first = 0, second = 0, third = 0] = startsMs;
    assert.ok(second - first >= 16_000 && third - second >= 2000);
  });

  it('stays with one node during a slow answer, and moves once that node is silent', async (t) => {
    const context = await openTableContext(t, ['his_poll_lease']);
    const [a, b] = [new PollLease(context), new PollLease(context)];
    await a.take();
    const waiting = a.keepDuring(() => context.clock.sleep(58_000));
    await passSeconds(context.clock, 60);
    await waiting;
    assert.is(await b.take(), false);
    await passSeconds(context.clock, 45);
    assert.equal([await b.take(), await a.take()], [true, false]);
  });

  it('finds an identifier on a FHIR server, and no stranger if the server ignores it', async (t) => {
    const [system, value] = [fhirConfig('').idNumberSystem, '11010519491231002X'];
    const entry = [{ id: 'p1', identifier: [{ system, value }] }, { id: 'p2' }].map((one) => ({
      resource: { resourceType: 'Patient', ...one },
    }));
    const { url, received } = await serveHttp(t, () => ({
      body: { resourceType: 'Bundle', type: 'searchset', entry },
    }));
    const adapter = await createAdapter(fhirConfig(url), createContext());
    const found = [
      await adapter.findPatientsByIdNumber!(value, createExchange()),
      await adapter.findPatientsById!('p2', createExchange()),
    ];
    assert.is(
      found
        .flat()
        .map(({ id }) => id)
        .join(),
      'p1,p2',
    );
    assert.equal(
      received.map(({ url: { searchParams } }) => searchParams.get('identifier') ?? searchParams.get('_id')),
      [`${system}|${value}`, 'p2'],
    );
  });
});
