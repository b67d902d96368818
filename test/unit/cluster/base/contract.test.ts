import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Value } from 'typebox/value';
import { RealClock } from '#cluster/base/clock.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { CALL_CONTROL_CONTRACT } from '#cluster/contracts/call-control.js';
import {
  implement,
  method,
  socketClient,
  type Client,
  type Contract,
  type Handlers,
} from '#cluster/base/contract.js';
import { NODE_SERVICE_CONTRACT } from '#cluster/contracts/node-service.js';
import { findInvalidParam, integer, optional, text, type InvalidParam } from '#cluster/base/params.js';
import { SIP_ENGINE_CONTRACT } from '#cluster/contracts/sip-engine.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const CONTRACT = {
  ping: method({}).returns<{ readonly isUp: boolean }>(),
  repeat: method({ word: text(5), times: optional(integer(1)) }).returns<string>(),
};

const handlers: Handlers<typeof CONTRACT> = {
  ping: () => ({ isUp: true }),
  repeat: ({ word, times = 1 }) => word.repeat(times),
};

const invalidParamError = ({ field, expected }: InvalidParam): Error => new Error(`${field}: ${expected}`);

async function connect(t: TestContext): Promise<Client<typeof CONTRACT>> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-contract-'));
  t.defer(() => rm(folder, { recursive: true }));
  const path = join(folder, 'rpc.sock');
  const server = await serveRpc(path, implement(CONTRACT, handlers, invalidParamError));
  t.defer(() => server.close());
  return socketClient<typeof CONTRACT>({ path, deadlineMs: 10_000, clock: new RealClock() });
}

// The build fails if a line marked @ts-expect-error compiles.
spec('RPC contracts', (it) => {
  it('returns typed results and ignores parameters added by a newer release', async (t) => {
    const request = await connect(t);
    assert.is((await request('ping')).isUp, true);
    const params = { word: 'ab', times: 2, addedLater: true };
    assert.is(await request('repeat', params), 'abab');
  });

  it('rejects a wrong call at compile time and at run time, naming the field', async (t) => {
    const request = await connect(t);
    // @ts-expect-error The method does not exist.
    await assertRejects(request('pong'), /pong/);
    // @ts-expect-error A required parameter is missing.
    await assertRejects(request('repeat'), /word: a string of 1 to 5 characters/);
    // @ts-expect-error A parameter has the wrong type.
    await assertRejects(request('repeat', { word: 'a', times: '2' }), /times: an integer of at least 1/);
  });

  it('rejects a handler table that lacks a method or returns the wrong type', () => {
    // @ts-expect-error The handler of `repeat` is missing.
    const incomplete: Handlers<typeof CONTRACT> = { ping: handlers.ping };
    assert.throws(() => implement(CONTRACT, incomplete, invalidParamError), /"repeat" has no handler/);
    // @ts-expect-error A required field of the result is undefined.
    implement(CONTRACT, { ...handlers, ping: () => ({ isUp: undefined }) }, invalidParamError);
  });

  it('names a nested field by its path', () => {
    const params = { change: { kind: 'putTrunk' }, by: 'li.na' };
    assert.is(findInvalidParam(CALL_CONTROL_CONTRACT.changeStaff.params, params)?.field, 'change.kind');
  });

  it('accepts the same values as typebox for every parameter of every contract', () => {
    const strings = ['', 'a', 'a'.repeat(2000), 'a'.repeat(2001), '𠮷'.repeat(2000), '𠮷'.repeat(2001)];
    const numbers = [-1, 0, 0.5, 1, 2, 2 ** 53];
    const objects = [{}, { kind: 'putSeat' }, { kind: 'other' }, { kind: 'putAgent', pin: 1 }];
    const values = [...strings, ...numbers, ...objects, null, true, [], ['1'], [1]];
    const contracts: readonly Contract[] = [
      CALL_CONTROL_CONTRACT,
      NODE_SERVICE_CONTRACT,
      SIP_ENGINE_CONTRACT,
    ];
    for (const [name, { params }] of contracts.flatMap((contract) => Object.entries(contract)))
      for (const schema of [params, ...Object.values(params.properties ?? {})])
        for (const value of values)
          assert.is(
            findInvalidParam(schema, value) === undefined,
            Value.Check(schema, value),
            `${name}: ${JSON.stringify(value)} as ${schema.description}`,
          );
  });
});
