/**
 * Connects an in-memory panel and two business processes to one real store. The ACD's decisions are call control's own,
 * on seats that the test sets.
 */
import { Conversations } from '#appliance/business/channels/conversations/feature.js';
import { planAddMessage } from '#appliance/business/channels/conversations/index.js';
import { InboxFeature } from '#appliance/business/channels/inbox/feature.js';
import { SmsFeature } from '#appliance/business/channels/sms/feature.js';
import type { Seat, SeatState } from '#appliance/call-control/acd/model/seat.js';
import type { AdminControl } from '#appliance/call-control/api/admin-control.js';
import { conversationMethods } from '#appliance/call-control/api/conversation-methods.js';
import { openLog } from '#cluster/base/log.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import { planOpenConversation } from '#appliance/business/channels/conversations/conversation-rows.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { dispatchSettingsOf } from '#firmware-config/derive/dispatch-settings.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { EXAMPLE_DIRECTORY } from '../browser/example-snapshot.js';
import { SmsScene } from '../business/sms-scene.js';
import { parseExampleCalls } from '../example-calls.js';
import { connector } from '../loopback-connector.js';
import type { TestContext } from '../spec.js';
import { dataKey } from '../store/test-data-key.js';
import { waitFor } from '../wait.js';
import type { OpenedPanel } from './open-panel.js';
import { prepareScreenPop, seatOf } from './screen-pop-site.js';
import { SpecialtiesFeature } from '#appliance/business/patients/specialties/feature.js';
import { TriageFeature } from '#appliance/business/patients/triage/feature.js';
import type { ModelAccess } from '#cluster/rules/triage/triage-client.js';
import { withSettings } from '../business/data-context.js';
import { readings } from '../readings.js';

/** Call control refuses to call this number back. */
export const BARRED_NUMBER = '13900000007';
const HOST = '127.0.0.1';
const { routing, telephony } = parseExampleCalls(parseSite(labSite()), true);
/** The first two accounts that log in. */
const AGENTS = [
  { id: '1001', name: '王芳', departments: ['reception'], account: 'someone-0' },
  { id: '1002', name: '李娜', departments: ['reception', 'pharmacy'], account: 'someone-1' },
];

export async function openInboxScene(t: TestContext, store: StorePort, panel: OpenedPanel) {
  const centre = new DemoSmsCentre();
  t.defer(() => centre.close());
  const port = await centre.listen(HOST, 0);
  const nodes = await SmsScene.open(t, store, { kind: 'smpp', host: HOST, port, ...DEMO_SMS_LOGIN });
  const tables = ['conversations', 'department_settings', 'tickets'];
  await store.execute(
    tables.map((table) => [`DELETE FROM ${table}`]),
    10_000,
  );
  for (const node of [nodes.a, nodes.b])
    await waitFor('the node is bound', async () => (await node.panel('status')).sms?.health === 'up');

  const { answers, clock, live } = panel;
  const context = withSettings({
    nodeId: 'a',
    timeZone: 'Asia/Shanghai',
    store: new Store(store, nodes.a.clock),
    dataKey,
    isServing: () => true,
    connector,
    clock,
    log: openLog({ name: 'business', level: 'silent' }),
  });
  const conversations = new Conversations(context);
  const model: { askModel: ModelAccess['askModel'] } = { askModel: () => Promise.resolve(null) };
  const inbox = new InboxFeature(context, conversations, {
    sms: new SmsFeature(context, () => Promise.resolve(new Map())),
    triage: new TriageFeature(context, {
      askModel: (text) => model.askModel(text),
      clock: nodes.a.clock,
      readings,
    }),
    specialties: new SpecialtiesFeature(context, { readings, listClinics: () => Promise.resolve([]) }),
    planReply: () => Promise.resolve(undefined),
  });

  const { show } = await prepareScreenPop(panel);
  const { departments, numberPlan } = routing;
  const { dispositions } = telephony;
  const agents = AGENTS.map((agent) => ({ skills: [], ...agent }));
  answers.set('directory', { ...EXAMPLE_DIRECTORY, departments, agents, dispositions, numberPlan });
  const state = {
    node: 'a',
    settings: dispatchSettingsOf(telephony, routing),
    seats: {} as Record<string, Seat>,
  };
  const callbacks: string[] = [];
  const control = {
    acd: { state },
    dialPlan: { routing },
    seats: { nodes: ['a'], isHolder: () => true },
    trunks: { list: () => [] },
    callbacks: {
      requestForConversation: (_: string, { number }: { number: string }) =>
        !number.endsWith(BARRED_NUMBER) && callbacks.push(number) > 0,
    },
  } as unknown as AdminControl;
  const asked = (): never => panel.commands.at(-1)?.params as never;
  for (const [name, handle] of Object.entries(conversationMethods(control, () => clock.wallMs())))
    answers.set(name, () => handle(asked()));
  answers.set('queueSms', () => nodes.a.panel('queueSms', asked()));
  answers.set('escalateConversation', () => nodes.a.panel('escalateConversation', asked()));
  // The panel then reads and dispatches only in `dispatch`.
  answers.set('waitForConversations', () => new Promise(() => undefined));

  const setSeats = async (...states: readonly SeatState[]): Promise<void> => {
    const seats = AGENTS.map(({ id, departments: departmentIds }, index) => {
      const agentId = states[index] === 'loggedOut' ? undefined : id;
      const fields = { agentId, departmentIds, state: states[index], skills: {}, idleSinceWallMs: index };
      return seatOf(id.replace(/^1/, '8'), { ...fields, stateSinceWallMs: clock.wallMs() }) as Seat;
    });
    state.seats = Object.fromEntries(seats.map((seat) => [seat.seatId, seat]));
    await show([], seats);
  };
  await setSeats('ready', 'ready');

  let written = 0;
  /** Stores a patient's chat message, as the chat feature does. */
  const write = async (id: string, text: string, known: Partial<Conversation> = {}): Promise<void> => {
    const wallMs = clock.wallMs();
    await conversations.write([
      planOpenConversation(dataKey, {
        id,
        channel: 'chat',
        state: 'bot',
        language: 'zh',
        createdWallMs: wallMs,
        ...known,
      }),
      planAddMessage(dataKey, id, { id: `p-${String((written += 1))}`, sender: 'patient', text, wallMs }),
    ]);
    await inbox.onPatientMessage((await conversations.find(id))!, text);
  };

  return {
    centre,
    nodes,
    model,
    inbox,
    conversations,
    callbacks,
    setSeats,
    write,
    queueChat: async (id: string, text = '你好', known: Partial<Conversation> = {}): Promise<void> => {
      await write(id, text, known);
      await inbox.handOver(id);
    },
    /** Lets time pass, during which these agents have the workspace open, and then runs the panel's task. */
    dispatch: async (present: readonly string[], afterMs = 1000): Promise<void> => {
      await clock.advance(afterMs);
      live.workspaces.merge(present);
      await panel.tasks.find(({ name }) => name === 'conversations')?.run();
    },
    /** Returns the agent of each active conversation, and the state of the others. */
    whereAre: async (...ids: readonly string[]): Promise<readonly unknown[]> =>
      (await Promise.all(ids.map((id) => conversations.find(id)))).map((one) =>
        one?.state === 'active' ? one.agent : one?.state,
      ),
  };
}
