/**
 * Implements `npm start`: runs a lab site in the foreground, shows its status and shuts it down on request.
 *
 * Invariant: everything that was started is removed before this returns, even if start-up fails or is interrupted.
 */
import { readFile } from 'node:fs/promises';
import { get } from 'node:https';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { serveRpc, type RpcServer } from '#cluster/base/local-rpc.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { findPartner, type Site } from '#firmware-config/derive/site-nodes.js';
import type { RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { opsErrors } from '../../../errors.js';
import { applyAttach, checkAttach, planAttach, undoAttach } from '../attach.js';
import { inspectBox, type BoxStatus } from '../box-status.js';
import { Box } from '../box.js';
import { serveDemoPage, type DemoServer } from '../demo-page/demo-server.js';
import { DemoSession, viewPatient, type DemoPhones } from '../demo-page/demo-session.js';
import type { DemoFacts } from '../demo-page/protocol.js';
import { requestVisitorCall, seedDemo, seedDespitePowerCuts, startDemoAgents } from '../demo/lab-demo.js';
import { DEMO_OPERATIONS, runOperation } from '../demo/operations.js';
import { setUpAsStaff } from '../demo/staff-set-up.js';
import { retrySetUp } from '../retry-set-up.js';
import { LabChat } from '../chat/lab-chat.js';
import { findDemoPatients } from '../his/demo-patients.js';
import { LabHis } from '../his/lab-his.js';
import { cancelDemoClinic, waitForFirstPoll } from '../sms/demo-clinic-cancellation.js';
import { createDemoCampaigns } from '../sms/demo-campaigns.js';
import { sendDemoSms } from '../sms/demo-sms.js';
import { saveDemoSurgePlan } from '../traffic/demo-surge.js';
import { enableDemoSurveys } from '../demo/demo-surveys.js';
import { enableDemoConsents } from '../chat/demo-consents.js';
import { releaseDemoReports } from '../chat/demo-reports.js';
import { EVERY_ADDRESS, LOOPBACK, PanelForwarder, type PanelListen } from '../panel/panel-forwarder.js';
import { commandSocketOf, panelSocketOf, STATE_ROOT } from '../state-folder.js';
import { renderStatus } from '../status-table.js';
import { NO_IMPAIRMENT } from '../wan/impairment.js';
import { systemRng } from '#cluster/base/rng.js';
import { prepareDemoSpeech, type DemoSpeech } from '../traffic/demo-speech.js';
import { HospitalTraffic } from '../traffic/hospital-traffic.js';
import { TextTraffic } from '../traffic/text-traffic.js';
import { renderTraffic } from '../traffic/traffic-report.js';
import { LabMethods } from './lab-methods.js';
import type { StartArguments } from './start-arguments.js';
import { StopRequestedError, type StopRequest } from './stop-request.js';

export interface StartOptions {
  readonly boxId: string;
  readonly site: Site;
  readonly args: StartArguments;
  readonly speech?: RecogniserSetting | undefined;
  readonly rqlited: string;
  readonly rqlitedMajor?: number;
  readonly nodeProgram: string;
  readonly projectRoot: string;
  /** Folder that receives the nodes' logs when the lab site stops. */
  readonly logArchive: string | undefined;
  readonly clock: Clock;
  readonly stop: StopRequest;
  readonly print: (text: string) => void;
  /** Shows continuously updated lines below the printed output. Does nothing if the output is not a terminal. */
  readonly showLive: (lines: readonly string[]) => void;
  /** Whether the lines passed to `showLive` are visible. */
  readonly isLive: boolean;
}

const LEADER_TIMEOUT_MS = 15_000;
const STATUS_TIMEOUT_MS = 10_000;
const POLL_INTERVAL_MS = 200;
const PANEL_TIMEOUT_MS = 5000;
const HISTORY_TIMEOUT_MS = 45_000;
/** Time for a visitor's first note. The simulated agents end their own wrap-up after seconds. */
const WRAP_UP_MS = 180_000;
const IVR_SHARE = 0.25;
const TALK_MS_MEAN = 14_000;
/** The site looks up the other patients when they call. */
const FED_PATIENTS = 20;
const SAMPLE_PAGE_PORT = 8080;
const DEMO_PAGE_PORT = 8088;
const SINGLE_MODE_HINT =
  'one node, no failover and no DR: for those, start without --single on a machine, a VM or a container with --privileged';

/** Returns the host addresses that the panel listens on. Pure. */
export function planPanelListen(args: StartArguments, port: number): readonly PanelListen[] {
  const { panelListen } = args;
  const own = { address: LOOPBACK, port, mayMove: true };
  if (panelListen === undefined) return [own];
  const { address } = panelListen;
  const wanted = { address, port: panelListen.port ?? port, mayMove: panelListen.port === undefined };
  // These addresses already cover loopback.
  return address === EVERY_ADDRESS || address === LOOPBACK ? [wanted] : [own, wanted];
}

/** Demo accounts need no credentials, so they are offered only if no option can expose the panel. Pure. */
export function decideDemoLogin({ panelListen, attach }: StartArguments): boolean {
  return panelListen === undefined && attach === undefined;
}

/** Checks whether a panel responds. The placeholder for an unavailable panel responds with 502. */
function hasPanel(url: string): Promise<boolean> {
  return new Promise((resolve) => {
    // The certificate is self-signed and the connection is local.
    const options = { timeout: PANEL_TIMEOUT_MS, agent: false, rejectUnauthorized: false };
    const request = get(url, options, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    request.on('timeout', () => request.destroy());
    request.on('error', () => {
      resolve(false);
    });
  });
}

class BoxStart {
  readonly #options: StartOptions;
  readonly #box: Box;
  readonly #panel: PanelForwarder;
  readonly #his: LabHis;
  readonly #chat: LabChat;
  readonly #methods: LabMethods;
  /** The DR node that completes its start after the demo is ready. A DR pair must first agree on its addresses. */
  readonly #lateNodeId: string | undefined;
  readonly #stopDemo = new AbortController();
  #sampleUrl: string | undefined;
  #panelUrls: readonly string[] = [];
  #firstCode: string | undefined;
  #commands: RpcServer | undefined;
  #demoPage: DemoServer | undefined;
  #phones: DemoPhones | undefined;
  #history: DemoFacts['history'] = 'none';
  #isAttached = false;
  #traffic: HospitalTraffic | undefined;
  #texts: TextTraffic | undefined;

  constructor(options: StartOptions) {
    const { boxId, site, args, rqlited, rqlitedMajor, nodeProgram, projectRoot, clock } = options;
    this.#options = options;
    this.#box = new Box({
      boxId,
      site,
      clock,
      rqlited,
      ...(rqlitedMajor === undefined ? {} : { rqlitedMajor }),
      ...(args.attach === undefined ? {} : { attach: args.attach.interface }),
      guestNetwork: args.attach?.address,
      speech: options.speech,
      wan: NO_IMPAIRMENT,
      hasPublicListener: true,
      hasDemoLogin: decideDemoLogin(args),
      ...(decideDemoLogin(args) && { wrapUpMs: WRAP_UP_MS }),
      ...(args.hospital !== 'reference' && { demoLanguage: args.language ?? 'zh' }),
      nodeProgram,
      projectRoot,
      logArchive: options.logArchive,
      report: (message) => {
        this.#printEvent(message);
      },
    });
    this.#his = new LabHis(this.#box, clock);
    this.#chat = new LabChat(this.#box, clock, this.#his);
    this.#methods = new LabMethods({
      box: this.#box,
      his: this.#his,
      clock,
      status: () => this.#status(),
      report: (message) => {
        this.#printEvent(message);
      },
      stop: options.stop.ask,
    });
    this.#lateNodeId = site.nodes.find(
      ({ id, location, role }) => location === 'dr' && role === 'full' && findPartner(site, id) === undefined,
    )?.id;
    const addresses = site.nodes.flatMap(({ serviceAddress }) => serviceAddress ?? []);
    const { panel: port } = site.ports;
    this.#panel = new PanelForwarder({
      hubNamespace: this.#box.plan.hub.namespace,
      hub: { socket: panelSocketOf(boxId), addresses, port },
      listen: planPanelListen(args, DEFAULTS.ports.panel),
      nodeProgram,
      clock,
    });
  }

  /** Runs all start-up steps, then prints the status table. */
  async bringUp(): Promise<void> {
    const { boxId, clock, args, projectRoot } = this.#options;
    if (args.attach !== undefined) await checkAttach(args.attach, this.#box.plan, clock);
    await this.#box.start(async (work) => {
      await this.#step(work);
      // The page opens after the first step, which fails if this site is already running.
      if (this.#demoPage === undefined) await this.#step(() => this.#openDemoPage());
    }, this.#lateNodeId);
    // The remaining steps mostly wait, so they overlap with these.
    const history = decideDemoLogin(args) ? this.#addHistory() : undefined;
    const speechPrepared = prepareDemoSpeech(`${projectRoot}/artefacts/prompts`, clock);
    // A failure is thrown where the speech is needed.
    speechPrepared.catch(() => undefined);
    await this.#step(() => this.#findLeader());
    const hisStarted = this.#startHis();
    if (args.attach !== undefined) await this.#attach();
    await this.#step(async () => {
      this.#panelUrls = await this.#panel.open();
      const [url = ''] = this.#panelUrls;
      const note = (await hasPanel(url)) ? '' : ' (no node answers there yet)';
      this.#firstCode = await this.#findFirstCode();
      return `panel: ${this.#panelUrls.join(' and ')}${note}`;
    });
    if (args.panelListen !== undefined) {
      const { address } = args.panelListen;
      this.#options.print(`          anyone who can reach ${address} can try to log in there`);
    }
    await this.#step(() => hisStarted);
    const chatStarted = this.#startChat();
    this.#commands = await serveRpc(commandSocketOf(boxId), this.#methods.all());
    const speech = await speechPrepared;
    const traffic = this.#createTraffic(speech);
    this.#traffic = traffic;
    await this.#step(() => traffic.start());
    await this.#step(() => chatStarted);
    if (history !== undefined) await this.#step(() => history);
    if (args.callsPerMinute > 0) {
      this.#texts = new TextTraffic({ url: this.#sampleUrl, his: this.#his, clock, rng: systemRng() });
      this.#texts.start();
    }
    const status = await this.#firstStatus();
    this.#options.stop.throwIfRequested();
    this.#phones = { ...traffic.getSoftphones(), speech };
    this.#options.print(`\n${renderStatus(status)}\n\n${this.#renderHints()}`);
    void this.#keepShowing(traffic);
    void this.#startDrSite().then(() => (decideDemoLogin(args) ? this.#startDemo() : undefined));
  }

  /** Aborts a start in progress by powering the machines off repeatedly until `bringUp` settles. */
  async abandon(isUp: Promise<unknown>): Promise<void> {
    const { clock } = this.#options;
    this.#stopDemo.abort();
    const over = isUp.then(
      () => true,
      () => true,
    );
    do await this.#box.cutPower();
    while (!(await Promise.race([over, clock.sleep(POLL_INTERVAL_MS).then(() => false)])));
  }

  /** Undoes `bringUp` in reverse order. Idempotent. */
  async takeDown(): Promise<void> {
    const { print, clock, args } = this.#options;
    if (!this.#box.exists) return;
    const startMs = clock.monotonicMs();
    this.#options.showLive([]);
    this.#stopDemo.abort();
    this.#demoPage?.close();
    this.#texts?.stop();
    await this.#traffic?.stop();
    await this.#commands?.close();
    await this.#chat.stop();
    await this.#his.stop();
    await this.#panel.close();
    if (this.#isAttached) {
      await undoAttach(this.#box.plan, clock);
      print(`          detached from ${args.attach?.interface ?? ''}: nothing is left on it`);
    }
    await this.#box.stop();
    const seconds = ((clock.monotonicMs() - startMs) / 1000).toFixed(1).padStart(6);
    print(`${seconds} s  box taken down`);
  }

  async #step(work: () => Promise<string>): Promise<void> {
    const { clock, stop, print } = this.#options;
    stop.throwIfRequested();
    const startMs = clock.monotonicMs();
    const message = await work();
    stop.throwIfRequested();
    print(`${((clock.monotonicMs() - startMs) / 1000).toFixed(1).padStart(6)} s  ${message}`);
  }

  /** Prints a runtime event with the time of day. */
  #printEvent(message: string): void {
    const { print, clock, stop } = this.#options;
    if (!stop.isRequested) print(`${new Date(clock.wallMs()).toTimeString().slice(0, 8)}  ${message}`);
  }

  async #findLeader(): Promise<string> {
    const { clock, site, stop } = this.#options;
    const endMs = clock.monotonicMs() + LEADER_TIMEOUT_MS;
    while (clock.monotonicMs() < endMs && !stop.isRequested) {
      const rafts = await Promise.all(
        site.nodes.map(async ({ id }) => (await this.#box.inspect(id).catch(() => undefined))?.raft),
      );
      const leader = rafts[0]?.leaderId;
      if (leader !== undefined && leader !== '' && rafts.every((raft) => raft?.leaderId === leader))
        return `durable state: ${leader} leads, ${String(rafts.length)} voters agree`;
      await clock.sleep(POLL_INTERVAL_MS);
    }
    return 'durable state: no agreed leader yet';
  }

  async #attach(): Promise<void> {
    const { clock, site, args, print } = this.#options;
    const { attach } = args;
    if (attach === undefined) return;
    const plan = planAttach(this.#box.plan, site, attach);
    await this.#step(async () => {
      // Set first, because attaching may fail halfway.
      this.#isAttached = true;
      await applyAttach(plan, this.#box.plan, clock);
      return `attached to ${attach.interface}:`;
    });
    for (const message of plan.messages) print(`          ${message}`);
  }

  /** Never rejects: calls do not depend on the HIS. */
  async #startHis(): Promise<string> {
    const { clock, args } = this.#options;
    const isReference = args.hospital === 'reference';
    const describe = (error: unknown): string => `demo HIS: not connected: ${describeErrorChain(error)}`;
    try {
      await this.#his.start(args.hospital);
      await retrySetUp(clock, () => (isReference ? this.#his.connectCloudSms() : this.#his.connectSms()));
      await retrySetUp(clock, () => this.#his.connectModels());
      await sendDemoSms(this.#box, this.#his);
    } catch (error) {
      return describe(error);
    }
    retrySetUp(clock, () => saveDemoSurgePlan(this.#box)).catch((error: unknown) => {
      this.#printEvent(describe(error));
    });
    const fed = isReference
      ? waitForFirstPoll(this.#box, clock)
      : this.#his.ask('feed', { patients: FED_PATIENTS }).then(() => this.#his.ask('feedIrregular'));
    fed
      .then(() => this.#his.ask('feedEncounters', { kind: 'discharge', from: 40, count: 3 }))
      .then(() => this.#his.ask('feedEncounters', { kind: 'visit', from: 43, count: 3 }))
      .then(() => createDemoCampaigns(this.#box, clock, args.language))
      .then(() => cancelDemoClinic(this.#box, this.#his, clock))
      .catch((error: unknown) => {
        this.#printEvent(describe(error));
      });
    return isReference
      ? 'reference HIS: views in PostgreSQL and a booking service; cloud SMS provider'
      : 'demo HIS: invented patients, connected by HL7 v2; demo SMS centre';
  }

  /** Never rejects: calls do not depend on the web chat. */
  async #startChat(): Promise<string> {
    try {
      this.#sampleUrl = await this.#chat.start(SAMPLE_PAGE_PORT, this.#options.args.panelListen?.address);
      const url = this.#sampleUrl;
      // The reference hospital's reports have other names and marks.
      const releases = this.#options.args.hospital === 'reference' ? [] : [releaseDemoReports];
      await Promise.all(
        [enableDemoSurveys, enableDemoConsents, ...releases].map((enable) =>
          retrySetUp(this.#options.clock, () => enable(this.#box, url)),
        ),
      );
      return `sample hospital page: ${this.#sampleUrl}`;
    } catch (error) {
      return `sample hospital page: not started: ${describeErrorChain(error)}`;
    }
  }

  /**
   * Adds what a visitor needs at once: the assistant's data, and a week for the reports. Never rejects: `#startDemo` adds what is missing.
   */
  #addHistory(): Promise<string> {
    const signal = AbortSignal.any([this.#stopDemo.signal, AbortSignal.timeout(HISTORY_TIMEOUT_MS)]);
    return seedDemo(
      this.#box,
      ['specialties', 'articles', 'surveys', 'today', 'lastWeek'],
      signal,
      this.#options.args,
    ).then(
      () => 'demo data: a week of history',
      () => 'demo data: the history continues in the background',
    );
  }

  /** Never rejects: the user may switch the node off meanwhile. */
  async #startDrSite(): Promise<void> {
    const node = this.#lateNodeId;
    if (node === undefined) return;
    this.#printEvent(`DR site: starting the remaining services of node ${node}`);
    const outcome = await this.#box.startRemaining(node).then(
      () => 'started',
      (error: unknown) => `its start was interrupted: ${describeErrorChain(error)}`,
    );
    this.#printEvent(`DR site: ${outcome}`);
  }

  /** Never rejects: calls do not depend on the demo data. */
  async #startDemo(): Promise<void> {
    const { signal } = this.#stopDemo;
    const { clock, args } = this.#options;
    startDemoAgents(this.#box, clock, signal);
    void setUpAsStaff(this.#box, this.#panelUrls[0] ?? '', args, clock, signal)
      .then(() => 'alert channel and voicemail grant added', describeErrorChain)
      .then((outcome) => {
        this.#printEvent(`demo staff: ${outcome}`);
      });
    this.#printEvent('demo data: adding samples in the background');
    this.#history = 'adding';
    try {
      await seedDespitePowerCuts(this.#box, clock, signal, args);
      if (signal.aborted) return;
      this.#history = 'complete';
      this.#printEvent('demo data: complete');
    } catch (error) {
      this.#history = 'incomplete';
      this.#printEvent(
        `demo data: incomplete, so some pages stay empty until the next start: ${describeErrorChain(error)}`,
      );
    }
    await this.#traffic?.dialVacantNumber();
    for (const [name, start] of Object.entries(DEMO_OPERATIONS))
      this.#printEvent(
        `${name}: ${await runOperation(this.#box, start, clock, signal).catch(describeErrorChain)}`,
      );
  }

  async #openDemoPage(): Promise<string> {
    const { clock, args, projectRoot } = this.#options;
    const session = new DemoSession({
      box: this.#box,
      methods: this.#methods.all(),
      findPhones: () => this.#phones,
      clock,
      requestCall: () => requestVisitorCall(this.#box, this.#stopDemo.signal, args),
      sendDoubtfulReports: () => this.#his.ask('feedDoubtful'),
      readSms: async (number) =>
        (await this.#his.ask('smsReceived')).filter(({ to }) => to.endsWith(number)).map(({ text }) => text),
      takeSeat: (isTaken) => {
        if (this.#traffic !== undefined) this.#traffic.isSeatTaken = isTaken;
      },
      freeSeatForChat: () => this.#traffic?.freeSeatForChat(),
      facts: () => ({
        isSeatTaken: this.#traffic?.isSeatTaken === true,
        seatCallers: findDemoPatients(this.#traffic?.visitorCaller ?? '').map(viewPatient),
        panelUrl: this.#panelUrls[0] ?? '',
        hospitalUrl: this.#sampleUrl,
        hasDemoLogin: decideDemoLogin(args),
        history: this.#history,
        sampleLanguage: args.language ?? 'zh',
        seats: this.#traffic?.report().seats.map(({ extension, state }) => ({ extension, state })) ?? [],
      }),
    });
    this.#demoPage = await serveDemoPage(session, `${projectRoot}/artefacts/demo-page`, DEMO_PAGE_PORT);
    return `demo page: ${this.#demoPage.url} shows the nodes coming up`;
  }

  #createTraffic(speech: DemoSpeech): HospitalTraffic {
    const { clock, site, args } = this.#options;
    const pair = site.nodes.filter(({ location, role }) => location === 'site' && role === 'full');
    const drSite = site.nodes.filter(({ location, role }) => location === 'dr' && role === 'full');
    return new HospitalTraffic({
      box: this.#box,
      settings: {
        callsPerMinute: args.callsPerMinute,
        talkMsMean: TALK_MS_MEAN,
        ivrShare: IVR_SHARE,
        nodes: pair.map(({ id }) => id),
      },
      addresses: Object.fromEntries(pair.map(({ id, serviceAddress }) => [id, serviceAddress ?? ''])),
      drAddresses: Object.fromEntries(drSite.map(({ id, serviceAddress }) => [id, serviceAddress ?? ''])),
      speech,
      hasImsLine: args.hospital === 'reference',
      hasPbx: args.hospital === 'group',
      hasGuests: args.attach !== undefined,
      clock,
      rng: systemRng(),
      report: (message) => {
        this.#printEvent(message);
      },
    });
  }

  async #keepShowing(traffic: HospitalTraffic): Promise<void> {
    const { clock, showLive, isLive } = this.#options;
    for (let second = 1; ; second += 1) {
      await clock.sleep(1000);
      if (this.#options.stop.isRequested) return;
      const lines = renderTraffic(traffic.report());
      showLive(['', ...lines]);
      // When the output is not a terminal, log one summary line per minute.
      if (!isLive && second % 60 === 0)
        this.#printEvent(lines.slice(0, 2).join(',').replaceAll(/\s+/g, ' ').trim());
    }
  }

  /** Reads the one-time code for the first account from the panel log of the first node. */
  async #findFirstCode(): Promise<string | undefined> {
    const [first] = this.#options.site.nodes;
    const path = `${this.#box.stateFolder}/${first?.id ?? ''}/log/admin.log`;
    const printed = await readFile(path, 'utf8').catch(() => '');
    return /one-time code ([A-Z2-7-]+)$/m.exec(printed)?.[1];
  }

  /**
   * Retries until every node responds. On a host with few cores, a machine that has just booted may be slow without
   * being broken.
   */
  async #firstStatus(): Promise<BoxStatus> {
    const { clock, stop } = this.#options;
    const endMs = clock.monotonicMs() + STATUS_TIMEOUT_MS;
    for (;;) {
      const status = await this.#status();
      const isWhole = status.nodes.every(({ inspection }) => inspection !== undefined);
      if (isWhole || stop.isRequested || clock.monotonicMs() > endMs) return status;
      await clock.sleep(POLL_INTERVAL_MS);
    }
  }

  #status(): Promise<BoxStatus> {
    return inspectBox(this.#box, this.#options.site, this.#panelUrls);
  }

  #renderHints(): string {
    const { boxId, args } = this.#options;
    const [url = ''] = this.#panelUrls;
    const rows = [
      ['panel', url],
      ...(decideDemoLogin(args)
        ? [['', 'click a demo account to log in; or, before the first demo login:'] as const]
        : []),
      ...(this.#firstCode === undefined
        ? []
        : [['', `one-time code ${this.#firstCode} makes the first account`] as const]),
      ['HIS', 'npm run lab -- his hung        or: down, garbage, up, received'],
      [
        'speech',
        args.speech === undefined
          ? 'off; to enable it: npm start -- --speech'
          : 'on; log in as Agent to read what the callers say',
      ],
      [
        'samples',
        args.language === 'en'
          ? 'in English; for Chinese: npm start -- --language zh'
          : 'in Chinese; for English: npm start -- --language en',
      ],
      ['faults', 'npm run lab -- kill a          all of them: npm run lab -- --help'],
      ['status', 'npm run lab -- status'],
      args.isSingle
        ? (['single', SINGLE_MODE_HINT] as const)
        : (['inside', `ip netns exec wl-${boxId}-phones bash`] as const),
      ['logs', `${this.#box.stateFolder}/a/log`],
    ] as const;
    const lines = rows.map(([what, how]) => `  ${what.padEnd(8)}${how}`);
    const start = `  Start here: ${this.#demoPage?.url ?? ''}  (call the hospital, cut the power, take the tour)`;
    return `${lines.join('\n')}\n\n${start}\n\n  Ctrl-C takes everything down.\n`;
  }
}

/**
 * Starts a lab site and resolves after it has been shut down.
 * @throws Any error that prevented the start.
 */
export async function runStart(options: StartOptions): Promise<void> {
  const { stop } = options;
  const start = new BoxStart(options);
  try {
    const isUp = start.bringUp();
    await Promise.race([isUp, stop.whenRequested]);
    if (stop.isRequested) await start.abandon(isUp);
    await stop.whenRequested;
  } catch (error) {
    if (/no space left on device/i.test(describeErrorChain(error)))
      throw opsErrors.LAB_DISK_FULL({ folder: STATE_ROOT });
    if (!(error instanceof StopRequestedError)) throw error;
  } finally {
    await start.takeDown();
  }
}
