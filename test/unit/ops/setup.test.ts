/** The setup service on a machine that is simulated. test/package/site/package-setup.test.ts kills the real one. */
import { once } from 'node:events';
import { request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { openLog } from '#cluster/base/log.js';
import { pkiErrors } from '#cluster/pki/errors.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseAnswers, parseFirstNodeAnswers, type Answers } from '#ops/init/answers.js';
import { assertStrongPassword } from '#ops/init/first-node.js';
import type { Membership, SetupMachine } from '#ops/init/machine-port.js';
import { namesToKeep, planConfigs } from '#ops/init/plan-configs.js';
import { Setup, type Progress } from '#ops/init/setup.js';
import { createAccess, createWizardServer } from '#ops/init/wizard-server.js';
import { membershipErrors } from '#ops/membership/errors.js';
import { SleeplessClock } from '#test/support/run-with-crashes.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import {
  findField,
  INITIAL_VALUES,
  toAnswers,
  type WizardValues,
} from '#web-admin/features/console/setup/model/wizard-values.js';

const [PIN, PASSWORD] = ['7c1e-94ab-03f6-d852-6be0-a739-4fd1-28c5', 'a password of the test'];
const VALUES: WizardValues = {
  ...INITIAL_VALUES,
  mainNumber: '0755-8392 3333',
  trunkHost: '203.0.113.5',
  name: 'li.na',
  password: PASSWORD,
  custodian1: 'Li Wei',
  custodian2: 'Zhang Min',
  pin: PIN,
};
const answersOf = (values: WizardValues, page = 3) =>
  parseFirstNodeAnswers(JSON.parse(JSON.stringify(toAnswers({ ...VALUES, ...values }, page))));
const FIRST = answersOf({});
const JOIN = parseAnswers({
  join: { token: `wl1-${'A'.repeat(51)}`, joinKey: 'K'.repeat(20) },
  keys: FIRST.keys,
});

const clock = new SleeplessClock();
const log = openLog({ name: 'setup', node: 'a', level: 'silent' });

/** What outlives a process: the progress file, and the changes that the steps have made. */
class Machine {
  readonly changes = new Set<string>();
  readonly writes: string[] = [];
  readonly faults = new Map<string, Error[]>();
  hasOtherRelease = false;
  #saved: string | undefined;
  #plans = 0;

  /** Starts the service. It dies at the moment with that number, of which each action has one before and one after it. */
  start(diesAt = Infinity) {
    const death: { now?: () => void } = {};
    const died = new Promise<'died'>((resolve) => (death.now = () => resolve('died')));
    let moment = 0;
    const pass = (): Promise<void> =>
      (moment += 1) < diesAt ? Promise.resolve() : new Promise(() => death.now?.());
    const act = async <T>(work: () => T): Promise<T> => {
      await pass();
      const result = work();
      await pass();
      return result;
    };
    const change = (name: string) =>
      act(() => {
        const fault = this.faults.get(name)?.shift();
        if (fault !== undefined) throw fault;
        this.changes.add(name);
      });
    const lost = () => Promise.reject(membershipErrors.SETUP_SECRET_NEEDED({ secret: 'secret' }));
    const membership = (nodeId: string) => ({ node: { nodeId }, hasVault: true }) as Membership;
    const machine: SetupMachine = {
      planFirstNode: () =>
        act(() => {
          const joinKey = `site-${String((this.#plans += 1))}`;
          return { membership: membership(joinKey), result: { joinKey } };
        }),
      prepareApplication: ({ token }) => act(() => ({ token, proof: 'proof', siteProof: 'site' })),
      ensureRelease: async (_application, onProgress) => {
        if (!this.hasOtherRelease || this.changes.has('release')) return;
        onProgress({ version: '2', percent: 40 });
        await change('release');
        await new Promise(() => death.now?.());
      },
      awaitAdmission: async (_application, onWaiting) => {
        await change('admission');
        onWaiting('d', 'five words');
        return act(() => membership('d'));
      },
      saveMembership: ({ node }) => change(`member of ${node.nodeId}`),
      startServices: () => change('services'),
      holdCeremony: (_node, keys) =>
        keys === undefined ? lost() : change('keys').then(() => ({ ceremony: 'record' })),
      createAdministrator: (_node, account) =>
        account === undefined
          ? lost()
          : change('administrator').then(() => ({ founderCodes: ['two', 'three'] })),
      placeTestCall: () => change('testCall'),
      placeTrunkCall: () => change('trunkCall'),
    };
    const save = (progress: Progress | undefined) =>
      act(() => {
        this.#saved = progress && JSON.stringify(progress);
        this.writes.push(this.#saved ?? '');
      });
    const saved = this.#saved === undefined ? undefined : (JSON.parse(this.#saved) as Progress);
    const setup = new Setup({ machine, saved, save, clock, log });
    const install = (answers: Answers) =>
      Promise.race([died, setup.install(answers).then(() => setup.settle())]);
    return { setup, install };
  }

  async restart(): Promise<Setup> {
    const { setup } = this.start();
    setup.resume({});
    await setup.settle();
    return setup;
  }
}

const statesOf = ({ view }: Setup): string => view.steps.map(({ id, state }) => `${id} ${state}`).join(', ');

spec('the setup', (it) => {
  for (const [name, answers, changes] of [
    ['a first node', FIRST, ['services', 'keys', 'administrator', 'testCall', 'trunkCall']],
    ['a joining machine', JOIN, ['admission', 'services', 'keys']],
  ] as const)
    it(`leaves ${name} unchanged or finishes it, at whichever moment it is killed`, async () => {
      let moment = 1;
      for (; ; moment += 1) {
        const machine = new Machine();
        if ((await machine.start(moment).install(answers)) !== 'died') break;
        const setup = await machine.restart();
        const { phase, mayFinish, steps } = setup.view;
        if (phase === 'new') assert.is(machine.changes.size, 0);
        else assert.ok(mayFinish, statesOf(setup));
        for (const { problem } of steps)
          assert.is(problem?.code ?? 'SETUP_SECRET_NEEDED', 'SETUP_SECRET_NEEDED');

        await setup.install(answers);
        await setup.settle();
        const { joinKey = 'd', ceremony } = setup.view.result;
        assert.not.match(statesOf(setup), /pending|running|failed/);
        assert.equal([...machine.changes].toSorted(), [...changes, `member of ${joinKey}`].toSorted());
        assert.is(ceremony, 'record');
        for (const secret of [PIN, PASSWORD, 'KKKK']) assert.not.ok(machine.writes.join().includes(secret));
      }
      assert.ok(moment > 20);
    });

  it("shows the download of the site's release, outlasts a silent site, and continues after the restart", async () => {
    const machine = new Machine();
    machine.hasOtherRelease = true;
    machine.faults.set('release', [
      pkiErrors.PKI_PEER_UNREACHABLE({ peer: 'the site', address: 'a', problem: 'silence' }),
    ]);
    const { setup, install } = machine.start();
    assert.is(await install(JOIN), 'died');
    assert.equal([setup.view.isApplying, setup.view.release], [false, { version: '2', percent: 40 }]);
    assert.ok((await machine.restart()).view.mayFinish);
  });

  it("shows why the site's release was refused, and takes another token", async () => {
    const machine = new Machine();
    machine.hasOtherRelease = true;
    machine.faults.set('release', [
      membershipErrors.JOIN_RELEASE_REFUSED({ version: '2', problem: 'unsigned' }),
    ]);
    const { setup, install } = machine.start();
    await install(JOIN);
    const { phase, release, problem } = setup.view;
    assert.equal([phase, release, problem?.code], ['new', undefined, 'JOIN_RELEASE_REFUSED']);
  });

  it('stops at services that do not start, and does not let the owner finish before a retry', async () => {
    const machine = new Machine();
    machine.faults.set('services', [new Error('no space left')]);
    const { setup, install } = machine.start();
    await install(FIRST);
    assert.match(statesOf(setup), /services failed, keys pending/);
    assert.not.ok(setup.view.mayFinish);
    setup.retry({});
    await setup.settle();
    assert.not.match(statesOf(setup), /pending|failed/);
  });

  it('places no further call through the carrier at a later boot', async () => {
    const machine = new Machine();
    machine.faults.set('trunkCall', [new Error('not routed')]);
    await machine.start().install(FIRST);
    const setup = await machine.restart();
    assert.match(statesOf(setup), /trunkCall failed/);
    assert.ok(setup.view.mayFinish);
  });

  it('accepts only one of two browsers that install at once', async () => {
    const { setup } = new Machine().start();
    const first = setup.install(FIRST);
    await assertRejects(setup.install(FIRST), /under way/);
    await first;
    await assertRejects(setup.install(JOIN), /under way/);
  });

  it('reports an unreachable site to the person who joins, but waits for it after a power cut', async () => {
    const machine = new Machine();
    const silence = pkiErrors.PKI_PEER_UNREACHABLE({ peer: 'the site', address: 'a', problem: 'silence' });
    machine.faults.set('admission', [silence, silence, silence]);
    const { setup, install } = machine.start();
    await assertRejects(install(JOIN), /silence/);
    assert.is(setup.view.phase, 'new');
    assert.is(await machine.start(5).install(JOIN), 'died');
    const { view } = await machine.restart();
    assert.ok(view.mayFinish && view.offersCeremony);
  });
});

spec("the wizard's server", (it) => {
  it('runs a method only for the code, however it was typed, and serves no other file', async (t) => {
    const access = { ...createAccess(clock.wallMs()), code: 'ABIO-2345-WXYZ' };
    const calls: unknown[] = [];
    const server = createWizardServer(access, '/nonexistent', { install: (params) => calls.push(params) });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.defer(() => void server.close());
    const { port } = server.address() as AddressInfo;
    const send = (path: string, code?: string, body = '{"a":1}') =>
      new Promise((resolve, reject) => {
        const headers = code === undefined ? {} : { 'x-setup-code': code };
        const options = { host: '127.0.0.1', port, path, method: 'POST', headers, agent: false };
        request({ ...options, rejectUnauthorized: false }, (response) =>
          resolve(response.resume().statusCode),
        )
          .on('error', reject)
          .end(body);
      });
    for (const code of [undefined, '', 'ABIO-2345-WXYY', 'ABIO-2345'])
      assert.is(await send('/setup/install', code), 400);
    assert.is(await send('/setup/install', access.code, '{'), 400);
    for (const path of ['/setup/constructor', '/assets/../../package.json'])
      assert.is(await send(path, access.code), 302);
    assert.equal(calls, []);
    assert.is(await send('/setup/install', 'a810 2345 wxyz'), 200);
    assert.equal(calls, [{ a: 1 }]);
  });
});

spec("the wizard's fields", (it) => {
  const network = { address: '10.0.0.5', subnet: '10.0.0.0/24', gateway: '10.0.0.1' };
  const check = async (values: WizardValues, page: number) => {
    const answers = answersOf(values, page);
    planConfigs(answers, network, '0'.repeat(64));
    await assertStrongPassword(answers, 'hospital');
  };

  it('keep the names of a rebuilt site and of a vault that had moved, and create no keys', () => {
    const vaults = [{ id: 'b', location: 'site', vaultId: 'old' }];
    const earlier = namesToKeep(parseSite({ ...(exampleSite() as object), siteId: 'renji', vaults }));
    const { siteId, nodeId, keys, ...answers } = answersOf({});
    const plan = (change: object) =>
      planConfigs({ ...answers, ...change }, { ...network, earlier }, '0'.repeat(64));
    const { site } = plan({});
    assert.equal([site.siteId, findVault(site, 'b')?.id], ['renji', 'old']);
    assert.throws(() => plan({ siteId: 'hospital' }), /siteId/);
    assert.throws(() => plan({ nodeId: 'a' }), /nodeId/);
    assert.throws(() => plan({ keys: {} }), /would create new keys/);
  });

  it("keep a rebuilt site's retention, ports and outbound exceptions", () => {
    const outboundExceptions = [{ address: '10.77.0.30', port: 25 }];
    const changed = {
      records: { keepYears: 41 },
      ports: { panel: 443 },
      timeZone: 'Asia/Urumqi',
      outboundExceptions,
    };
    const earlier = namesToKeep(parseSite({ ...(exampleSite() as object), ...changed }));
    const { siteId, nodeId, keys, ...answers } = answersOf({});
    const plan = (change: object) =>
      planConfigs({ ...answers, ...change }, { ...network, earlier }, '0'.repeat(64)).site;
    const site = plan({});
    assert.equal(
      [site.records.keepYears, site.ports.panel, site.outboundExceptions, site.layout],
      [41, 443, outboundExceptions, 'single'],
    );
    assert.is(site.timeZone, answers.timeZone, 'the wizard shows the earlier zone, and its answer counts');
  });

  it('take numbers as they are printed, and the area code from the main number', () => {
    const { areaCode, departments, trunk } = answersOf({ emergencyNumber: '（0755）83920120' });
    assert.equal(
      [areaCode, departments.map(({ numbers }) => numbers), trunk?.callerId],
      ['755', [['120', '+8675583920120'], ['+8675583923333']], '+8675583923333'],
    );
    assert.is(answersOf({ mainNumber: '021 64370045' }).areaCode, '21');
  });

  it('are refused on their own page, and not on an earlier one', async () => {
    const mistakes: readonly (readonly [WizardValues, string])[] = [
      [{ serviceAddress: '10.9.9.9' }, 'serviceAddress'],
      [{ phoneNetworks: '10.20.0.0/22，phones' }, 'phoneNetworks'],
      [{ gateway: '10.9.9.1' }, 'gateway'],
      [{ timeServer: 'ntp server' }, 'timeServer'],
      [{ dnsServers: '10.0.0.53，dns' }, 'dnsServers'],
      [{ mainNumber: '4001234567' }, 'areaCode'],
      [{ emergencyNumber: 'ambulance' }, 'emergencyNumber'],
      [{ emergencyNumber: '075583923333' }, 'mainNumber'],
      [{ trunkHost: 'the carrier' }, 'trunkHost'],
      [{ trunkUser: 'hospital' }, 'trunkPassword'],
      [{ trunkDomain: 'sip:ims' }, 'trunkDomain'],
      [{ trunkLogin: 'a b' }, 'trunkLogin'],
      [{ trunkLogin: 'a@ims' }, 'trunkUser'],
      [{ name: '' }, 'name'],
      [{ password: 'password1234' }, 'password'],
      [{ custodian2: 'Li Wei' }, 'custodian2'],
      [{ custodian2: ' li wei' }, 'custodian2'],
      [{ pin: '1234' }, 'pin'],
      [{ pin: '12345678' }, 'pin'],
    ];
    for (const [values, name] of mistakes) {
      const page = findField(name)?.page ?? -1;
      if (page > 0) await check(values, page - 1);
      const paths = await check(values, page).then(
        () => [],
        (error: unknown) =>
          (error as { details: { problems: { path: string }[] } }).details.problems.map(({ path }) => path),
      );
      assert.ok(
        paths.some((path) => findField(path)?.name === name),
        `${name}: ${paths.join()}`,
      );
    }
  });
});
