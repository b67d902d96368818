import { StaffConfig } from '#appliance/call-control/config/staff-config.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { checkStaffChange } from '#firmware-config/changes/check-staff-change.js';
import { checkTelephony } from '#firmware-config/validate/check-telephony.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { staffOf, revisionOf } from '#firmware-config/derive/staff.js';
import type { OneStaffChange } from '#cluster/schema/telephony.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { FakeConfigVersions } from '#test/support/fakes/fake-config-versions.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const { telephony: given, routing } = parseExampleCalls(site);

class Node {
  kept: unknown;
  readonly reported: Telephony[] = [];
  readonly versioned: StaffConfig;

  constructor(configVersions: FakeConfigVersions, kept?: unknown) {
    this.kept = kept;
    this.versioned = new StaffConfig({
      given,
      configVersions,
      clock: new FakeClock(),
      log: openLog({ name: 'test', destination: { write: () => true } }),
      file: { read: async () => this.kept, write: async (value) => void (this.kept = value) },
      check: async (staff) => checkStaffChange(staff, given, { routing, site }),
      checkCompatible: (telephony) => {
        const problems = checkTelephony(telephony, { routing, site });
        if (problems.length > 0) throw invalidConfig('staff', problems);
      },
      acceptTogether: () => Promise.resolve(false),
      onStaff: (telephony) => this.reported.push(telephony),
    });
  }
}

const wang = given.agents[0];
const putWang = (changes: object): OneStaffChange => {
  const { id = '', name = '', departments = [], skills = [], language = 'zh' } = wang ?? {};
  const agent = { id, name, departments, skills, language };
  return { kind: 'putAgent', agent: { ...agent, ...changes } };
};

spec('staff configuration', (it) => {
  it('applies a change on both nodes without a restart, and after a restart without the store', async () => {
    const configVersions = new FakeConfigVersions();
    const [a, b] = [new Node(configVersions), new Node(configVersions)];
    await a.versioned.open();
    await b.versioned.open();
    await a.versioned.change(putWang({ name: '王芳芳', skills: ['english'] }), 'li.na');
    for (const node of [a, b]) {
      await node.versioned.accepted.poll();
      await node.versioned.change(putWang({ name: '王芳芳', skills: ['english'] }), 'li.na');
      const [first] = node.reported.at(-1)?.agents ?? [];
      assert.equal([first?.name, first?.pinHash], ['王芳芳', wang?.pinHash], 'the PIN is kept');
    }
    configVersions.isUnavailable = true;
    const again = new Node(configVersions, b.kept);
    assert.is((await again.versioned.open()).agents[0]?.name, '王芳芳');
  });

  it('rejects an invalid change, names the field and changes nothing', async () => {
    const configVersions = new FakeConfigVersions();
    const { versioned, reported } = new Node(configVersions);
    await versioned.open();
    const wrong: readonly (readonly [OneStaffChange, RegExp])[] = [
      [putWang({ departments: ['nowhere'] }), /agents\[0\]\.departments\[0\]: there is no department/],
      [putWang({ id: '2001' }), /agents\[12\]\.pinHash/],
      [putWang({ name: '' }), /agents\[0\]\.name/],
    ];
    for (const [change, recorded] of wrong) await assertRejects(versioned.change(change, 'li.na'), recorded);
    for (const { id } of given.seats.slice(0, 3))
      await versioned.change(
        { kind: 'putSeat', seat: { id, departments: [], skills: [], takesEmergencies: false } },
        'li.na',
      );
    const last = { id: given.seats[3]?.id ?? '', departments: [], skills: [], takesEmergencies: false };
    await assertRejects(
      versioned.change({ kind: 'putSeat', seat: last }, 'li.na'),
      /no seat takes emergency calls/,
    );
    assert.is(reported.at(-1)?.seats.filter(({ takesEmergencies }) => takesEmergencies).length, 1);
  });

  it('treats panel accounts as case-insensitive and unique', async () => {
    const { versioned } = new Node(new FakeConfigVersions());
    await versioned.open();
    await versioned.change(putWang({ account: 'Li.Na' }), 'li.na');
    assert.is(versioned.telephony.agents[0]?.account, 'li.na');
    const second = { id: given.agents[1]?.id ?? '', account: 'LI.NA' };
    await assertRejects(
      versioned.change(putWang(second), 'li.na'),
      /agents\[1\]\.account: "li\.na" is already used by/,
    );
  });

  it('rejects a change while an entry that an older release allowed is invalid', async () => {
    const configVersions = new FakeConfigVersions();
    const { versioned } = new Node(configVersions);
    await versioned.open();
    const agents = given.agents.map((one, index) => (index === 1 ? { ...one, name: '' } : one));
    const old = JSON.stringify({ seal: 'of before', config: { ...staffOf(given), agents } });
    await configVersions.change('staff', () => old, 'li.na');
    await assertRejects(versioned.change(putWang({ name: '王芳芳' }), 'li.na'), /agents\[1\]\.name/);
    assert.is((await configVersions.findActive('staff'))?.json, old);
  });

  it('rejects a change that is based on a stale revision', async () => {
    const { versioned } = new Node(new FakeConfigVersions());
    await versioned.open();
    const [before] = versioned.telephony.agents;
    const seen = before === undefined ? '' : revisionOf(before);
    await versioned.change({ ...putWang({ name: '王芳芳' }), seen }, 'li.na');
    const late = { ...putWang({ skills: ['english'] }), seen };
    await assertRejects(versioned.change(late, 'zhang'), /"1001" was changed or removed by another user/);
    assert.is(versioned.telephony.agents[0]?.name, '王芳芳');
    const [seat] = staffOf(versioned.telephony).seats;
    if (seat === undefined) throw new TypeError('no seat');
    const wider = { ...seat, skills: ['english'] };
    await versioned.change({ kind: 'putSeat', seat: wider, seen: revisionOf(seat) }, 'li.na');
    await assertRejects(
      versioned.change({ kind: 'putSeat', seat, seen: revisionOf(seat) }, 'li'),
      /by another user/,
    );
    await assertRejects(versioned.change({ kind: 'removeAgent', id: '1001', seen }, 'li'), /by another user/);
  });

  it('accepts a change to a seat that was added to the setup later', async () => {
    const configVersions = new FakeConfigVersions();
    const { versioned } = new Node(configVersions);
    await versioned.open();
    const [first, ...others] = staffOf(given).seats;
    if (first === undefined) throw new TypeError('no seat');
    // The config as it was stored before the seat was added.
    const before = withChecksum('staff', { ...staffOf(given), seats: others });
    await configVersions.change('staff', () => before, 'li.na');
    const seat = { ...first, skills: ['english'] };
    const change = { kind: 'putSeat' as const, seat, seen: revisionOf(first) };
    await versioned.change(change, 'li.na');
    assert.equal(staffOf(versioned.telephony).seats[0]?.skills, ['english']);
  });

  it('removes an agent', async () => {
    const { versioned } = new Node(new FakeConfigVersions());
    await versioned.open();
    await versioned.change({ kind: 'removeAgent', id: wang?.id ?? '' }, 'li.na');
    assert.is(versioned.telephony.agents.length, given.agents.length - 1);
  });
});
