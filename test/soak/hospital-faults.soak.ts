/**
 * The hospital under a seeded schedule of faults. Clients log what the site has acknowledged, and at the end a checker
 * compares their logs with what the site, the HIS and the SMS centre hold. A failed step does not end the run.
 */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { LabChat } from '#ops/tooling/lab/chat/lab-chat.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import type { Metrics } from '#test/bench/figures.js';
import type { BenchContext } from '#test/bench/frame.js';
import { DrSite } from '#test/support/box/dr-site.js';
import { clock } from '#test/support/box/test-box.js';
import { LabBroadcast } from '#test/support/business/lab-broadcast.js';
import { logArchive } from '#test/support/daemon-logs.js';
import { projectRoot } from '#test/support/project-files.js';
import { BUG_TYPES } from '#test/support/site/log-errors.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { readLogErrors } from './hospital/audit.js';
import { Day, SLOW } from './hospital/day.js';
import { AssistantChats } from './hospital-faults/assistant-chats.js';
import { decideVerdict, KINDS, type Evidence, type Kind } from './hospital-faults/checker.js';
import { ClientLog, collectStored, type RecordClient } from './hospital-faults/client-log.js';
import { EmergencyCalls } from './hospital-faults/emergency-calls.js';
import { FaultInjector } from './hospital-faults/fault-injector.js';
import { plantAndCatch } from './hospital-faults/plant.js';
import {
  collectReceived,
  createRecordClients,
  type PlantingClient,
} from './hospital-faults/record-clients.js';
import { EXTENSIONS, RecordedCalls } from './hospital-faults/recorded-calls.js';
import { describeFault, planSchedule, type Fault } from './hospital-faults/schedule.js';
import { accessLabSite, type SiteAccess } from './hospital-faults/site-access.js';

export const name = 'hospital-faults';
export const metrics: Metrics = {
  acknowledged: { unit: 'entries', help: 'records that the site has acknowledged, of each kind' },
  unknown: { unit: 'entries', help: 'requests without a definite answer, of each kind' },
  received: { unit: 'messages', help: 'SMS and booking requests that reached a peer' },
  recordings: { unit: 'calls', help: 'recordings that were played' },
  lostWithinRpo: { unit: 'entries', help: 'records that were lost with the disks of the primary site' },
};
export const trials = { full: 1, quick: 1 };
export const deadlineMs = 60 * 60_000;
export const quickMs = 15 * 60_000;

/** The time without a fault before each one. */
const STEADY_MS = { full: 15_000, quick: 1000 };
const INTERVAL_MS = { record: 4000, call: 8000, emergency: 15_000 };
/** The demo HIS has only a few hundred slots. */
const BOOKING_INTERVAL_MS = { full: 20_000, quick: 8000 };
const SMS_PER_SECOND = 2;
/** The broadcast outlasts the run. */
const RECIPIENTS = { full: 5000, quick: 1500 };
const UNSENT_NOTICES = "SELECT COUNT(*) FROM sms_messages WHERE state = 'waiting' AND purpose = 'notice'";

class FaultRun {
  readonly #log = new ClientLog();
  readonly #day: Day;
  readonly #site: DrSite;
  readonly #his: LabHis;
  readonly #access: SiteAccess;
  readonly #chat: LabChat;
  readonly #calls: RecordedCalls;
  readonly #emergencies: EmergencyCalls;
  readonly #assistant: AssistantChats;
  readonly #records: readonly PlantingClient[];
  readonly #injector: FaultInjector;
  readonly #rng: Rng;
  #evidence: Evidence | undefined;

  constructor(day: Day, site: DrSite, seed: string) {
    this.#day = day;
    this.#site = site;
    this.#his = new LabHis(site.box, clock);
    this.#access = accessLabSite(site.box, this.#his);
    this.#chat = new LabChat(site.box, clock);
    this.#calls = new RecordedCalls(site);
    this.#emergencies = new EmergencyCalls(site);
    this.#assistant = new AssistantChats(this.#access);
    this.#records = createRecordClients(this.#access);
    this.#injector = new FaultInjector(day, site, this.#access, {
      sendBurst: () => {
        for (const client of [...this.#records, this.#emergencies]) this.#send(client);
      },
      untilAcknowledged: () => this.#untilAcknowledged(KINDS),
    });
    this.#rng = seededRng(`clients ${seed}`);
  }

  /** Only the clients' logs, if the run has not reached the check. */
  get evidence(): Partial<Evidence> {
    return this.#evidence ?? { attempts: this.#log.attempts };
  }

  async run(schedule: readonly Fault[]): Promise<void> {
    const day = this.#day;
    const broadcast = await this.#start();
    const running = [...this.#records, this.#calls, this.#emergencies, this.#assistant].map((client) =>
      day.repeat(client.kind, this.#intervalMsOf(client.kind), async () => this.#send(client)),
    );
    // A mistake in the set-up would otherwise show only after the whole schedule.
    await this.#untilAcknowledged([...this.#records, this.#assistant].map(({ kind }) => kind));
    await broadcast.start();
    for (const fault of schedule) {
      await clock.sleep(STEADY_MS[day.length], day.context.signal);
      await day.step(describeFault(fault), () => this.#injector.inject(fault));
      this.#restorePhones(fault);
    }
    await day.step('use the primary site', () => this.#untilAcknowledged(KINDS));
    day.endTraffic();
    await Promise.all(running);
    await day.step('finish the requests', () => this.#finish());
    await day.step('check the records', () => this.#check());
    await day.step('read the logs', () => this.#checkLogs());
    await day.step('plant losses and duplicates', async () => {
      const caught = await plantAndCatch(this.#access, this.#records, this.#log.attempts);
      day.log(`  caught: ${caught.join(', ')}`);
    });
  }

  async stop(): Promise<void> {
    this.#day.endTraffic();
    await this.#chat.stop();
    await this.#his.stop();
    await this.#site.stop();
  }

  async #start(): Promise<LabBroadcast> {
    await this.#site.start();
    await this.#calls.start();
    const broadcast = await LabBroadcast.prepare(this.#site.box, this.#his, RECIPIENTS[this.#day.length]);
    await this.#his.connectSms(SMS_PER_SECOND);
    this.#assistant.url = await this.#chat.start();
    // One demo account sends the notices of the whole run.
    const { settings, version } = await this.#access.runService('a', 'readSmsSettings');
    await this.#access.runService('a', 'saveSmsSettings', {
      settings: { ...settings, recipientsPerUser: 100_000 },
      version,
      by: 'soak',
    });
    this.#day.log('the site is up');
    return broadcast;
  }

  #intervalMsOf(kind: Kind): number {
    if (kind === 'booking' || kind === 'assistant') return BOOKING_INTERVAL_MS[this.#day.length];
    if (kind === 'emergency') return INTERVAL_MS.emergency;
    return kind === 'recording' ? INTERVAL_MS.call : INTERVAL_MS.record;
  }

  #send(client: RecordClient): void {
    this.#log.start(client, this.#rng.pick(this.#injector.servingNodes));
  }

  /** Runs in the background. If it does not help, the wait for the next recording fails. */
  #restorePhones({ kind }: Fault): void {
    const restore = async (): Promise<void> => {
      if (kind !== 'promotion') await this.#site.registerPhones();
      await this.#calls.restoreSeats(this.#injector.servingNodes[0]!);
    };
    restore().catch((error: unknown) => this.#day.log(`  the agents are not ready: ${String(error)}`));
  }

  /** A site that refused everything would pass the checker. */
  async #untilAcknowledged(kinds: readonly Kind[]): Promise<void> {
    const sinceWallMs = clock.wallMs();
    const probe = () => {
      const stalled = kinds.filter(
        (kind) => (this.#log.list(kind, 'acknowledged').at(-1)?.wallMs ?? 0) < sinceWallMs,
      );
      const describe = (kind: Kind) => [kind, this.#log.list(kind).at(-1), this.#log.unprepared.get(kind)];
      return stalled.length === 0 || notYet(stalled.map(describe));
    };
    // After a promotion, the callbacks to lost callers go first. The lab answers none, so each holds a seat for 15 s.
    await waitFor('a record of every kind is acknowledged', probe, { deadlineMs: 150_000, intervalMs: 250 });
  }

  async #finish(): Promise<void> {
    await this.#log.settle();
    const isQuiet = async () => {
      const [[unsent] = []] = await this.#access.query(UNSENT_NOTICES);
      const calls = (await this.#site.box.requestCallControl('a', 'calls')).length;
      return (unsent === 0 && calls === 0) || notYet({ unsent, calls });
    };
    await waitFor('every notice is sent and every call has ended', isQuiet, { ...SLOW, deadlineMs: 45_000 });
  }

  async #check(): Promise<void> {
    const [day, log] = [this.#day, this.#log];
    const { attempts } = log;
    let playbacks: Evidence['playbacks'] = [];
    const [stored] = await Promise.all([
      collectStored(this.#records, attempts),
      day.step('play the recordings', async () => {
        playbacks = await this.#calls.playAll(log.list('recording', 'acknowledged'));
      }),
    ]);
    const received = await collectReceived(this.#access);
    const contacts = await collectStored([this.#calls, this.#emergencies, this.#assistant], attempts);
    const { siteLosses } = this.#injector;
    this.#evidence = { attempts, stored: [...stored, ...contacts], received, playbacks, siteLosses };
    const { violations, lostWithinRpo } = decideVerdict(this.#evidence);

    for (const kind of KINDS) {
      const [acknowledged, unknown] = [
        log.list(kind, 'acknowledged').length,
        log.list(kind, 'unknown').length,
      ];
      const refused = log.list(kind, 'refused').length;
      day.log(`  ${kind}: ${JSON.stringify({ acknowledged, unknown, refused })}`);
      day.context.add('acknowledged', acknowledged);
      day.context.add('unknown', unknown);
    }
    day.log(
      `  SMS that the site marks as uncertain: ${String(stored.filter((one) => one.isUncertain).length)}`,
    );
    day.context.add('received', received.length);
    day.context.add('recordings', playbacks.length);
    day.context.add('lostWithinRpo', lostWithinRpo.length);
    for (const { kind, key } of lostWithinRpo) day.log(`  ${kind} ${key} was lost within the RPO`);
    for (const { kind, key, problem, detail } of violations)
      day.log(`  ${kind} ${key} ${problem}: ${detail}`);
    day.expectNone('violations', violations);
  }

  /** Faults make services fail, so only a programming error fails the run. */
  async #checkLogs(): Promise<void> {
    const errors = await readLogErrors(this.#day);
    for (const line of [...new Set(this.#site.warnings), ...errors]) this.#day.log(`  ${line.slice(0, 300)}`);
    const isDefect = (line: string): boolean => BUG_TYPES.some((type) => line.includes(`.log: ${type}: `));
    this.#day.expectNone('programming errors in the logs', errors.filter(isDefect));
  }
}

export async function run(context: BenchContext): Promise<void> {
  const seed = process.env['WARDLINE_SEED'] ?? randomBytes(4).toString('hex');
  const schedule = planSchedule(seed, context.quick ? 'quick' : 'full');
  const plan = [`WARDLINE_SEED=${seed}`, ...schedule.map(describeFault)].join('\n  ');
  context.log(plan);
  const logs =
    logArchive ?? `${projectRoot}/artefacts/soak-logs/${encodeURIComponent(seed)}-${String(Date.now())}`;
  const site = await DrSite.create({
    hasRecordingPolicy: true,
    hasRelaxedTimers: true,
    extensions: EXTENSIONS,
    box: { hasPublicListener: true, hasSteppedClock: true, logArchive: logs },
  });
  const day = new Day(site.box, context);
  const faultRun = new FaultRun(day, site, seed);
  await day.step('the run', async () => {
    await Promise.race([faultRun.run(schedule), once(context.signal, 'abort')]);
    context.signal.throwIfAborted();
  });
  await mkdir(logs, { recursive: true });
  await writeFile(`${logs}/evidence.json`, JSON.stringify({ seed, schedule, ...faultRun.evidence }));
  await faultRun.stop();
  day.assertPassed(`${plan}\nThe logs and the evidence are in ${logs}`);
  if (logArchive === undefined) await rm(logs, { recursive: true });
}
