/** The real release 1.0 upgrades a pair of Debian containers to this checkout, during calls and other work. */
import { clock } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { HeldCalls } from '#test/support/containers/held-calls.js';
import { startRelease10Site, type Release10Site } from '#test/support/containers/release-1.0-site.js';
import { callReception } from '#test/support/containers/telephones.js';
import { WrittenRecords, type Writers } from '#test/support/containers/written-records.js';
import { assert, spec } from '#test/support/spec.js';

const HELD_CALLS = 4;
/** Leaves the machines' CPU to the upgrade. */
const PAUSE_MS = 2000;
const ADDRESSES = ['10.77.0.1', '10.77.0.2'];

spec('an upgrade from 1.0', { deadlineMs: 480_000 }, (it, before) => {
  let site: Release10Site;
  let calls: HeldCalls;
  let records: WrittenRecords;
  /** For each node. */
  let panels: Writers[];
  let roundsBetweenReleases = 0;

  const isOld = async (machine: Container): Promise<boolean> =>
    (await machine.run('readlink /opt/wardline')).includes(site.old.version);

  async function writeOnBothNodes(): Promise<void> {
    const isFirstNew = !(await isOld(site.a));
    // A write fails while either node restarts, because the store of a pair needs both.
    const [, second] = await Promise.allSettled(panels.map((writers) => records.write(writers)));
    if (isFirstNew && second?.status === 'fulfilled' && (await isOld(site.b))) roundsBetweenReleases += 1;
  }

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await startRelease10Site(t, HELD_CALLS + 1);
    const { farm, operator, phones, sessionOf } = site;
    panels = await Promise.all(
      ADDRESSES.map(async (address) => ({
        dutyManager: await sessionOf('dutyManager').connectTo(address),
        complianceOfficer: await sessionOf('complianceOfficer').connectTo(address),
      })),
    );
    records = await WrittenRecords.prepare(farm, operator);
    for (const writers of panels) await records.write(writers);
    await records.call();
    await callReception(farm);
    calls = new HeldCalls(farm, operator, phones, HELD_CALLS);
    await calls.dial();
  });

  it('passes, and follows no link that a service planted before', async () => {
    const ended = new AbortController();
    const repeat = async (work: () => Promise<void>): Promise<void> => {
      while (!ended.signal.aborted) await Promise.all([work(), clock.sleep(PAUSE_MS)]);
    };
    await Promise.all([
      site.upgrade().finally(() => ended.abort()),
      repeat(writeOnBothNodes),
      repeat(() => records.call()),
    ]);
  });

  it('drops no call, and answers each new one', async () => {
    assert.is(await calls.countDropped(), 0);
    await records.assertCallsAnswered();
  });

  it('has the recordings of the calls before and during the upgrade', async () => {
    await calls.assertRecorded();
    const recordings = await site.operator.call('POST /api/recordings/search', { limit: 100 });
    assert.is(recordings.filter(({ durationMs }) => durationMs > 0).length, HELD_CALLS + 1);
  });

  it('loses no ticket, legal hold, audit entry or CDR, also of those that 1.0 wrote beside the new release', async () => {
    assert.ok(roundsBetweenReleases > 0);
    for (const writers of panels) await records.assertKept(writers);
  });

  it('seals the existing rows without an alarm, and moves the TOTP secrets to the seal key', () =>
    site.untilSealed());

  it('locks nobody out, and answers a call', () => site.assertInService(site.current));

  it('gives the business process its own store login', () => site.assertOwnBusinessLogin());
});
