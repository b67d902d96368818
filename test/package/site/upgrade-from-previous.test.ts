/** The real release 1.4 upgrades a pair and a DR node in Debian containers to this checkout, during calls and other work. */
import { clock } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { HeldCalls } from '#test/support/containers/held-calls.js';
import {
  startPreviousReleaseSite,
  type PreviousReleaseSite,
} from '#test/support/containers/previous-release-site.js';
import { assertConnected, callEmergency, callReception } from '#test/support/containers/telephones.js';
import { WrittenRecords, type Writers } from '#test/support/containers/written-records.js';
import { assert, spec } from '#test/support/spec.js';

const HELD_CALLS = 4;
/** Leaves the machines' CPU to the upgrade. */
const PAUSE_MS = 2000;
const ADDRESSES = ['10.77.0.1', '10.77.0.2'];
const SERVICE_ADDRESSES = ['10.77.0.11', '10.77.0.12'];

spec('an upgrade from 1.4', { deadlineMs: 720_000 }, (it, before) => {
  let site: PreviousReleaseSite;
  let calls: HeldCalls;
  let records: WrittenRecords;
  /** For each node. */
  let panels: Writers[];
  let emergency: string;
  let shortEmergencies = 0;
  let roundsBetweenReleases = 0;

  const isOld = async (machine: Container): Promise<boolean> =>
    (await machine.run('readlink /opt/wardline')).includes(site.old.version);

  async function writeOnBothNodes(): Promise<void> {
    const isFirstNew = !(await isOld(site.a));
    // A write fails while its own node restarts.
    const [, second] = await Promise.allSettled(panels.map((writers) => records.write(writers)));
    if (isFirstNew && second?.status === 'fulfilled' && (await isOld(site.b))) roundsBetweenReleases += 1;
  }

  async function placeEmergencyCalls(): Promise<void> {
    for (const address of SERVICE_ADDRESSES) {
      await site.farm.command({ do: 'hangUp', call: await callEmergency(site.farm, address) });
      shortEmergencies += 1;
    }
  }

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await startPreviousReleaseSite(t, HELD_CALLS + 4, { hasDrNode: true });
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
    emergency = await callEmergency(farm);
    await site.assertSmsFlow();
  });

  it('passes, and each node answers emergency calls meanwhile', async () => {
    const ended = new AbortController();
    const repeat = async (work: () => Promise<void>): Promise<void> => {
      while (!ended.signal.aborted) await Promise.all([work(), clock.sleep(PAUSE_MS)]);
    };
    await Promise.all([
      site.upgrade().finally(() => ended.abort()),
      repeat(writeOnBothNodes),
      repeat(() => records.call()),
      repeat(placeEmergencyCalls),
    ]);
  });

  it('drops no call, and answers each new one', async () => {
    assert.is(await calls.countDropped(), 0);
    await assertConnected(site.farm, emergency);
    await site.farm.command({ do: 'hangUp', call: emergency });
    await records.assertCallsAnswered();
  });

  it('has the recordings of the calls before and during the upgrade', async () => {
    await calls.assertRecorded();
    const recordings = await site.operator.call('POST /api/recordings/search', { limit: 100 });
    assert.is(
      recordings.filter(({ durationMs }) => durationMs > 0).length,
      HELD_CALLS + 2 + shortEmergencies,
    );
  });

  it('loses no ticket, legal hold, audit entry or CDR, also of those that 1.4 wrote beside the new release', async () => {
    assert.ok(roundsBetweenReleases > 0);
    for (const writers of panels) await records.assertKept(writers);
  });

  it('keeps the package for a spare', async () => {
    for (const machine of site.machines)
      assert.is(await machine.run(`cmp /opt/wardline/package.deb ${site.current.path}`), '');
  });

  it('reports no forged row', () => site.assertSealsIntact());

  it('locks nobody out, and answers a call', () => site.assertInService(site.current));

  it('keeps a campaign running and an API key valid', () => site.assertSmsFlow());
});
