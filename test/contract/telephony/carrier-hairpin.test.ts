import { RealClock } from '#cluster/base/clock.js';
import { HostedAgents } from '#ops/softphone/hosted-agents.js';
import type { HostPort } from '#ops/softphone/sip-wire.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const address = '127.0.0.1';
const MARK = '00abcdef;encoding=hex';

spec('a carrier that hairpins a test call', (it) => {
  for (const keepsMark of [true, false])
    it(`${keepsMark ? 'keeps' : 'removes'} its mark`, async (t) => {
      const farm = await UaFarm.start(undefined, new RealClock());
      t.defer(() => farm.stop());
      const server = await farm.open({ agent: 'receiver', address, server: { address, port: 9 } });
      const carrier = await farm.open({
        agent: 'carrier',
        address,
        server,
        policy: { kind: 'return', keepsMark },
      });
      await farm.open({ agent: 'dialler', address, server: carrier });
      await farm.call('dialler', 'receiver', undefined, { headers: [['User-to-User', MARK]] });
      const { id } = await waitFor('the call returns', async () => (await farm.calls('receiver'))[0]);
      assert.is(JSON.stringify(await farm.command({ do: 'invite', call: id })).includes(MARK), keepsMark);
    });

  it('closes its media sockets if it is closed before the call has ended', async (t) => {
    const countSockets = () => process.getActiveResourcesInfo().filter((one) => one === 'UDPWrap').length;
    const before = countSockets();
    const agents = new HostedAgents({ clock: new RealClock(), rng: t.rng, onEvent: () => undefined });
    t.defer(() => agents.close());
    const open = async (agent: string, server: HostPort, kind: 'ring' | 'return') =>
      (await agents.execute({ do: 'open', agent, address, server, policy: { kind } })) as HostPort;
    const receiver = await open('receiver', { address, port: 9 }, 'ring');
    await open('dialler', await open('carrier', receiver, 'return'), 'ring');
    await agents.execute({ do: 'call', agent: 'dialler', to: 'receiver' });
    await waitFor('the call returns', async () => {
      return ((await agents.execute({ do: 'calls', agent: 'receiver' })) as CallReport[])[0];
    });
    agents.close();
    await waitFor('no socket is left', () => countSockets() <= before, { deadlineMs: 2000 });
  });
});
