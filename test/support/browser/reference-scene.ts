/**
 * A new site beside the reference hospital's PostgreSQL, booking service and SMS provider: two business processes and a
 * panel, on a store that has only the wizard's routing. The test plays the part of call control. It is 10:00.
 */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { dayOf } from '#cluster/base/calendar.js';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { PROGRAMME_PAGE_CONTRACT } from '#cluster/contracts/programmes.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { Store } from '#cluster/store/store.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { referenceInterfaces } from '#ops/tooling/lab/his/reference/interfaces.js';
import { ReferenceHis } from '#ops/tooling/lab/his/reference/reference-his.js';
import { CloudSmsProvider } from '#ops/tooling/lab/sms/cloud-sms-provider.js';
import { maskLiveCalls } from '#web-admin/auth/model/mask-numbers.js';
import { BusinessNode, clientOf } from '../business/business-node.js';
import { connectDeskPanel } from '../business/desk-scene.js';
import { planWizardConfigs } from '../fakes/wizard-site.js';
import { findFreePort } from '../free-port.js';
import { EMPTY_CONTROL } from '../panel/open-panel.js';
import { projectRoot } from '../project-files.js';
import type { TestContext } from '../spec.js';
import { startRqlited } from '../store/rqlited-group.js';
import { CAN_CALL } from '../tickets/ticket-site.js';
import { notYet, waitFor } from '../wait.js';
import { PagesBrowser } from './pages-browser.js';

const HOST = '127.0.0.1';
const POLL_MS = 21_000;
const WAIT = { deadlineMs: 40_000, intervalMs: 200 };
const BOOK = `INSERT INTO appointment (patient, session, position)
  SELECT $1, id, 1 + (SELECT count(*) FROM appointment WHERE session = s.id) FROM session s WHERE doctor = $2 ORDER BY id LIMIT 1`;
const UNSETTLED =
  "SELECT purpose, state, problem FROM sms_messages WHERE state NOT IN ('delivered', 'received')";

const numberOf = (patient: number): string => demoPatient(patient).phones[0]!;

export async function openReferenceScene(t: TestContext) {
  const { client: database } = await startRqlited(t);
  const store = new Store(database, new RealClock());
  const { routing } = planWizardConfigs();
  await applyMigrations(database, { nowWallMs: 0, deadlineMs: 60_000 });
  await store.configVersions.addFirst('routing', withChecksum('routing', routing), 'setup');
  const nodes = ['a', 'b'].map(() => new BusinessNode(t, database, createAdapter));
  const listAlive = () => nodes.filter(({ storeState }) => storeState === 'up');
  const skip = (ms: number): void => {
    for (const node of nodes) node.clock.skipMs(ms);
  };
  const tick = () => Promise.all(listAlive().map((node) => node.tick()));
  // The pages take the date from the browser's clock, so the nodes must stay on the same day.
  const shiftMs = Date.parse(`${dayOf(Date.now(), 'Asia/Shanghai')}T10:00:00+08:00`) - Date.now();
  for (const node of nodes) node.clock.shiftMs = shiftMs;
  const { clock } = nodes[0]!;

  const address = { host: HOST, databasePort: await findFreePort(), servicePort: await findFreePort() };
  const his = await ReferenceHis.start({ ...address, clock, patients: 50, perDay: 0 });
  t.defer(() => his.close());
  const cloud = new CloudSmsProvider(clock);
  t.defer(() => cloud.close());

  let control: ReadonlyMap<string, unknown> = new Map(Object.entries(EMPTY_CONTROL));
  const pages = await PagesBrowser.open({
    roles: ['operations'],
    database,
    clock: new FakeClock({ wallMs: Math.floor(clock.wallMs()) }),
    // Like the service address, the panel moves to a node that is up.
    async serve(service, method, params) {
      const answer =
        service === 'business' ? listAlive()[0]!.business.panelMethods[method] : control.get(method);
      return typeof answer === 'function' ? (answer as (params: unknown) => unknown)(params) : answer;
    },
    width: 1366,
    height: 900,
  });
  t.defer(() => pages.close());
  const { page, panel } = pages;
  control = panel.answers;
  const showCall = await connectDeskPanel(panel, nodes[0]!);
  panel.answers.set('routing', { config: routing, version: 1, refused: null });
  const directory = panel.answers.get('directory') as { readonly agents: readonly object[] };
  await pages.goTo('interfaces');

  const until = <T>(what: string, probe: () => T) => waitFor(what, () => tick().then(probe), WAIT);
  const listUnsettled = () => store.readLatest([UNSETTLED]);
  const settle = () =>
    until('every SMS has its outcome', async () =>
      (await listUnsettled()).every(({ state }) => !['waiting', 'sending', 'sent'].includes(state)),
    );
  const poll = async (): Promise<void> => {
    // A message that is being sent would look abandoned after a few such steps.
    await settle();
    skip(POLL_MS);
    await tick();
  };
  const findSms = (patient: number, words: string) =>
    cloud.smsReceived().find(({ to, text }) => to === numberOf(patient) && text.includes(words));
  /** The function resolves to the whole message that contains the words. */
  const awaitSms = (step: () => Promise<unknown>) => async (patient: number, words: string) => {
    const probe = async () => {
      if (findSms(patient, words) !== undefined) return true;
      await step();
      return notYet([await listUnsettled(), cloud.smsReceived().toReversed()]);
    };
    await waitFor(`patient ${patient} is told ${words}`, probe, WAIT);
    await settle();
    return findSms(patient, words)!.text;
  };
  const day = dayOf(clock.wallMs() + DAY_MS, 'Asia/Shanghai');

  return {
    pages,
    page,
    his,
    cloud,
    numberOf,
    /** Lets the interval of the polls pass. */
    poll,
    interfaces: referenceInterfaces(address),
    cloudUrl: `http://${HOST}:${await cloud.listen(HOST, 0)}`,
    tomorrow: { day, written: day.replace(/^\d+-0?(\d+)-0?(\d+)$/, '$1月$2日') },
    /** Books tomorrow morning in the HIS itself. */
    bookAtCounter: (patient: number, doctor: string) => his.sql(BOOK, demoPatient(patient).id, doctor),
    listRequests: () => his.received().map(({ type, patientId }) => `${type} ${patientId}`),
    listUnsent: () => settle().then(listUnsettled),
    shoot: (name: string) =>
      page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/reference-${name}.png` }),
    async workAs(role: string, route: string): Promise<void> {
      await pages.changeUser([role], ['reception']);
      const account = panel.identity.options.cache.accounts.find(({ roles }) =>
        roles.includes('agent'),
      )?.name;
      panel.answers.set('directory', {
        ...directory,
        ...CAN_CALL,
        departments: routing.departments,
        agents: [{ ...directory.agents[0], account }],
      });
      await panel.live.refreshDirectory();
      await pages.goTo(route);
    },
    async showCall(patient: number, phase: 'ringing' | 'talking'): Promise<void> {
      await showCall('c1', numberOf(patient), phase);
      const { nodes: shown, seats, calls } = panel.live.siteSnapshot();
      await pages.show({ nodes: shown.slice(0, 1), seats, calls: maskLiveCalls(calls, ['agent']) });
    },
    untilSms: awaitSms(tick),
    pollUntilSms: awaitSms(poll),
    untilShown: (hasText: RegExp, refresh?: () => Promise<void>) =>
      until(
        `a row shows ${String(hasText)}`,
        async () =>
          (await page.locator('tr', { hasText }).first().isVisible()) ||
          notYet(await refresh?.().then(() => page.locator('tr').allInnerTexts())),
      ),
    reply: async (patient: number, text: string) => cloud.smsReply({ from: numberOf(patient), text }),
    /** Opens the link of a message in the patient's own browser. */
    async openLink(text: string) {
      const phone = await page.context().browser()!.newPage();
      const serve = clientOf<typeof PROGRAMME_PAGE_CONTRACT>(nodes[1]!.business.publicMethods);
      await phone.route('**', async (route, request) => {
        const token = request.url().split('/f/')[1] ?? 'none';
        const { status, html } = await serve('followUpPage', {
          token,
          body: request.postData() ?? '',
          language: 'zh',
        });
        await route.fulfill({ status, body: html, contentType: 'text/html' });
      });
      await phone.goto(/https:\S+/.exec(text)![0]);
      return phone;
    },
    /** Cuts off the node that polls after its first write to the index. */
    async failDuringPoll(): Promise<void> {
      let writer: BusinessNode | undefined;
      for (const node of nodes)
        node.beforeWrite = (statements) => {
          if (writer === node) node.storeState = 'lost';
          if (statements.some(([sql]) => sql.includes('INTO his_items'))) writer ??= node;
          return undefined;
        };
      await waitFor('a node has failed', () => poll().then(() => listAlive().length === 1), WAIT);
    },
    async recover(): Promise<void> {
      for (const node of nodes) Object.assign(node, { beforeWrite: undefined, storeState: 'up' });
      await poll();
    },
  };
}
