/** A pair in its busiest hour, whose agents also open lists all the time, while other programs take the cores. */
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import process from 'node:process';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { registration } from '#ops/tooling/lab/his/demo-messages.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { diesWithParent } from '#ops/tooling/lab/shell.js';
import { withBusySite, type BusySite } from '#test/bench/hospital/busy-site.js';
import { FIRST_FED_PATIENT, HL7_PER_SECOND, RAMP_MS } from '#test/bench/hospital/plan.js';
import { ANSWER_METRIC, describeSamples, type Sample } from '#test/bench/hospital/samples.js';
import { clock, SITE_NODES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SATURATED_MS = 45_000;
const LIMIT_MS = 400_000;
const DRAIN_MS = 90_000;
const LIST_MS = 5000;
/** Neither the callers nor the busy hour's own feed have these patients. */
const CHANGED_PATIENTS = Array.from({ length: 20 }, (_, index) => 50_000 + index);
const VERSIONS = 3;
const FED_PATIENTS = Math.floor((((RAMP_MS + SATURATED_MS) / 1000) * HL7_PER_SECOND) / 3);
const log = (line: string): void => void process.stdout.write(`${line}\n`);

/** Each loop is a session of its own, and so gets as much of the CPU as a panel. The calls keep their priority. */
async function saturateCores(forMs: number): Promise<void> {
  const [file, ...words] = diesWithParent(['sh', '-c', 'while :; do :; done']);
  const loops = Array.from({ length: availableParallelism() }, () =>
    spawn(file, words, { detached: true, stdio: 'ignore' }),
  );
  await clock.sleep(forMs);
  for (const loop of loops) loop.kill('SIGKILL');
}

const phoneOf = (index: number, version: number): string =>
  `137${String(version)}${String(index).padStart(7, '0')}`;

/** Registers each patient several times with a new number. All messages have the same time, so only their order decides. */
async function feedChanges({ his, box }: BusySite): Promise<void> {
  const now = new Timestamps(box.site.timeZone).format(clock.wallMs());
  const change = async (index: number): Promise<void> => {
    for (let version = 1; version <= VERSIONS; version += 1) {
      const phone = phoneOf(index, version);
      const { type, body } = registration({ ...demoPatient(index), phones: [phone] }, now);
      const message = `MSH|^~\\&|DEMO-HIS||WARDLINE||${now}||${type.join('^')}|${phone}|P|2.5.1\r${body}`;
      assert.is((await his.ask('send', { message })).code, 'AA');
    }
  };
  await Promise.all(CHANGED_PATIENTS.map(change));
}

/** Checks the patients of `feedChanges`, and those whom the busy hour's own feed has sent until the end of the overload. */
async function untilIndexed({ box }: BusySite): Promise<void> {
  const endMs = clock.monotonicMs() + DRAIN_MS;
  const until = (index: number, isComplete: (card: PatientCard) => boolean): Promise<unknown> =>
    waitFor(
      `patient ${String(index)} is complete`,
      async () => {
        const request = { identifier: demoPatient(index).id, refresh: false };
        const { cards } = await box.requestBusiness(SITE_NODES[index % 2]!, 'patientCards', request);
        return cards.some(isComplete) || notYet(cards);
      },
      { deadlineMs: Math.max(1, endMs - clock.monotonicMs()), intervalMs: 500 },
    );
  for (const index of CHANGED_PATIENTS)
    await until(index, ({ patient }) => patient.phones?.join() === phoneOf(index, VERSIONS));
  for (let fed = 0; fed < FED_PATIENTS; fed += 1)
    await until(
      FIRST_FED_PATIENT + fed,
      ({ reports, medication }) => reports.length > 0 && medication.length > 0,
    );
}

/** A long poll that fails has no time, and is reported only by its problem. */
const isHungOrReset = ({ metric, problem }: Sample): boolean =>
  problem !== undefined && (metric === ANSWER_METRIC || /silent|ECONNRESET|hang up/.test(problem));

spec('a pair on saturated cores', { deadlineMs: LIMIT_MS + 30_000 }, (it) => {
  it('answers every request within 10 s, loses no call, and indexes every HL7 message in order', async () => {
    const options = {
      layout: 'pair',
      usesDefaults: true,
      measuredMsMax: SATURATED_MS,
      listMs: LIST_MS,
      log,
      signal: AbortSignal.timeout(LIMIT_MS),
    } as const;
    await withBusySite(options, async (site) => {
      log(`the last chat reached its agent after ${Math.max(...site.assignmentsMs).toFixed(0)} ms`);
      const measurement = site.measure(SATURATED_MS);
      await clock.sleep(RAMP_MS);
      await Promise.all([feedChanges(site), saturateCores(SATURATED_MS)]);
      const [samples, cpu] = await Promise.all([measurement.samples, measurement.cpu]);
      for (const line of describeSamples(samples)) log(line);
      log([...cpu].map(([metric, value]) => `${metric} ${value.toFixed(0)}`).join(', '));
      const failedCalls = await measurement.failedCalls;
      const startMs = clock.monotonicMs();
      await untilIndexed(site);
      log(`the HL7 backlog was indexed and checked in ${(clock.monotonicMs() - startMs).toFixed(0)} ms`);

      assert.ok((cpu.get('unusedCorePercent') ?? 100) < 5, 'the cores were not saturated');
      assert.equal(describeSamples(samples.filter(isHungOrReset)), []);
      assert.equal([failedCalls, cpu.get('endedProcesses')], [0, 0]);
    });
  });
});
