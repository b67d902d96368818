import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { planDrillCalls } from '#ops/shadow/plan-calls.js';
import { ShadowService } from '#ops/shadow/shadow-service.js';
import { findDifferences } from '#ops/shadow/store-summary.js';
import { assert, spec } from '#test/support/spec.js';

function openService() {
  const clock = new FakeClock();
  const effects = new Set<string>();
  let runs = 0;
  const service = new ShadowService({
    createInstance: (id) => ({
      run: async () => ({ runs: (runs += 1) }),
      stop: async () => void effects.add(`stop ${id}`),
    }),
    removeFiles: async () => void effects.add('remove files'),
    clock,
    log: openLog({ name: 'test', level: 'silent' }),
  });
  return { service, clock, effects };
}

spec('the shadow service', (it) => {
  it('runs a step once, although a resumed drill asks again', async () => {
    const { service } = openService();
    await service.runStep('one', 'createInstance', 0);
    assert.equal(await service.runStep('one', 'createInstance', 0), { findings: { runs: 1 } });
  });

  it('removes the instance of a drill that has stopped sending requests', async () => {
    const { service, clock, effects } = openService();
    await service.runStep('one', 'createInstance', 0);
    await clock.advance(50_000);
    await service.runStep('one', 'restoreCopy', 0);
    effects.clear();
    await clock.advance(50_000);
    assert.equal([...effects], []);
    await clock.advance(20_000);
    assert.equal([...effects], ['stop one', 'remove files']);
    assert.is((await service.runStep('one', 'startInstance', 0)).failure?.code, 'SHADOW_INSTANCE_LOST');
  });

  it('creates no instance for a request that arrives after the abort', async () => {
    const { service } = openService();
    await service.remove('one');
    assert.is((await service.runStep('one', 'createInstance', 0)).failure?.code, 'SHADOW_INSTANCE_LOST');
  });

  it("replaces an earlier drill's instance, and ignores that drill's late cleanup", async () => {
    const { service, effects } = openService();
    await service.runStep('one', 'createInstance', 0);
    await service.runStep('two', 'createInstance', 0);
    await service.remove('one');
    assert.equal([effects.has('stop one'), effects.has('stop two')], [true, false]);
  });
});

spec('the comparison with production', (it) => {
  const before = { callRecords: 10, recordingParts: 5, auditEntries: 7, configDigest: 'old' };
  const after = { ...before, callRecords: 12, configDigest: 'new' };

  it('accepts a copy that was made while production changed', () => {
    assert.equal(findDifferences(before, { ...before, callRecords: 11 }, after), []);
  });

  it('names missing rows, extra rows and an unknown configuration', () => {
    const copy = { callRecords: 9, recordingParts: 6, auditEntries: 7, configDigest: 'other' };
    assert.equal(findDifferences(before, copy, after), ['callRecords', 'recordingParts', 'configDigest']);
  });
});

spec("the configuration of a drill's calls", (it) => {
  it('works for prefix rules, required skills, closed departments and unrecorded emergencies', () => {
    const departments = exampleRouting.departments.map((one) => ({ ...one, recording: { mode: 'never' } }));
    const numbers = [
      { id: 'inside', number: '120', departmentId: 'emergency', isEmergency: true },
      { id: 'range', number: '+86106512*', departmentId: 'complaints', skills: ['english'] },
    ];
    const stored = { routing: { ...exampleRouting, departments, numbers }, settings: {} };
    const { routing, telephony, numbers: dialled } = planDrillCalls(parseSite(exampleSite()), stored);
    assert.equal([dialled.ordinary, dialled.emergency], ['+861065129999', '120']);
    assert.equal(telephony.seats[0]?.skills, ['english']);
    assert.not.ok(routing.departments.some(({ hours }) => hours !== undefined));
    assert.is(routing.departments[0]?.recording, undefined);
    assert.ok(telephony.trunks.every(({ kind, host }) => kind === 'static' && host.startsWith('127.')));
  });
});
