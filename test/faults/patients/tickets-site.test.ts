/** A closed department's voicemail, its ticket and the missed calls on a lab site, with a node failure at the end. */
import type { TicketSummary, TicketView } from '#appliance/business/patients/tickets/schemas.js';
import type { TaskList } from '#appliance/business/patients/tasks/schemas.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { Routing } from '#cluster/schema/routing.js';
import { linkDemoAgent } from '#ops/tooling/lab/demo-login.js';
import { CallLab } from '#test/support/box/call-lab.js';
import {
  clock,
  makeTestBox,
  NODE_ADDRESSES,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
} from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const example = parseExampleCalls(parseSite(labSite()), true);
const linked = { ...example, telephony: linkDemoAgent(example.telephony) };
const { box } = makeTestBox({ calls: linked, hasDemoLogin: true, site: RELAXED_TIMERS });
const SLOW = { deadlineMs: 45_000, intervalMs: 1000 };
const MAIN = '01065129000';
const PHARMACY = '01065129777';
const PDF = Buffer.from('%PDF-1.7 invoice');

spec('tickets and voicemail in the lab', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let panel: RecordingClient;
  /** The path of an urgent ticket, which is overdue after a minute. */
  let urgent: string;

  const lampShows = (count: number): Promise<unknown> =>
    waitFor(
      `the message lamp shows ${String(count)}`,
      async () => {
        const notices = (await lab.phones.command({ do: 'notices', agent: '8001' })) as readonly {
          body: string;
        }[];
        return (
          notices.at(-1)?.body.includes(`Voice-Message: ${String(count)}/0`) === true ||
          notYet(notices.at(-1))
        );
      },
      SLOW,
    );

  before({ deadlineMs: 150_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ policy: { kind: 'answer', afterMs: 0 } });
    await lab.plugIn('8001');
    panel = await RecordingClient.logIn(box, SERVICE_ADDRESSES.b);
    for (const role of ['agent', 'supervisor'] as const) await panel.call(role, 'session/demo', { role });
    const { config } = await lab.request<{ config: Routing }>('a', 'routing');
    const closed = { hours: { weekly: [], exceptions: [] }, voicemail: 'afterHours' };
    const departments = config.departments.map((one) =>
      one.id === 'pharmacy' ? { ...one, ...closed } : one,
    );
    const numbers = [
      { id: 'pharmacy', number: `+86${PHARMACY.slice(1)}`, departmentId: 'pharmacy' },
      ...config.numbers,
    ];
    const proposal = { config: { ...config, departments, numbers }, by: 'test', note: '' };
    const { version } = await lab.request<{ version: number }>('a', 'proposeRouting', proposal);
    await waitFor(
      'the routing is active',
      () => lab.request('a', 'activateRouting', { version, by: 'test' }).catch(notYet),
      SLOW,
    );
    const targets = [{ priority: 'urgent', responseMinutes: 1, resolutionMinutes: 60 }];
    await panel.call('dutyManager', 'ticket-settings', { targets }, 'PUT');
    const ticket = {
      requestKey: 'k',
      type: 'complaint',
      priority: 'urgent',
      department: 'reception',
      subject: 'late',
    };
    urgent = `tickets/${(await panel.call<TicketSummary>('agent', 'tickets', ticket)).ticketId}`;
  });

  it('stores an attachment on both nodes and at the DR site', async () => {
    await panel.call('agent', `${urgent}/attachments`, {
      name: 'invoice.pdf',
      base64: PDF.toString('base64'),
    });
    const { sha256 } = (await panel.call<TicketView>('agent', urgent)).attachments[0]!;
    for (const node of ['a', 'b', 'd']) {
      const command = await box.commandOn(node, [
        'sha256sum',
        `/var/lib/wardline/admin/attachments/${sha256}`,
      ]);
      assert.match(await box.runIn('his', command), `${sha256} `);
    }
  });

  it('copies a typed prompt to the DR node', async () => {
    await panel.call('dutyManager', 'prompts/zh-CN/custom-leave', { text: '请留言。' }, 'PUT');
    const typed = await panel.download('dutyManager', 'prompts/zh-CN/custom-leave');
    const atDr = await RecordingClient.logIn(box, NODE_ADDRESSES['d']!);
    await waitFor(
      'the DR node has the audio',
      () =>
        atDr
          .download('dutyManager', 'prompts/zh-CN/custom-leave')
          .then((wav) => wav.equals(typed) || notYet(wav.length), notYet),
      SLOW,
    );
  });

  it('lights the message lamp until the ticket of a voicemail is resolved', async () => {
    await lab.phones.command({
      do: 'subscribe',
      agent: '8001',
      to: '8009',
      event: 'message-summary',
      expires: 600,
    });
    const call = await lab.trunk.call('carrier', PHARMACY, '13800138000');
    await waitFor(
      'the message is being recorded',
      async () => {
        const calls = await lab.request<readonly { recording: string }[]>('a', 'calls');
        return calls[0]?.recording === 'recording' || notYet(calls);
      },
      SLOW,
    );
    await clock.sleep(3000);
    await lab.trunk.command({ do: 'hangUp', call });
    const search = () =>
      panel.call<{ tickets: TicketSummary[] }>('supervisor', 'tickets/search', { search: '13800138000' });
    const { ticketId, revision } = await waitFor(
      'the ticket exists',
      async () => (await search()).tickets[0] ?? notYet('none'),
      SLOW,
    );
    // Without its callback, only the message can keep the lamp on.
    await lab.endCallbacks();
    await clock.sleep(1000);
    await lampShows(1);
    await panel.call(
      'supervisor',
      `tickets/${ticketId}`,
      { revision, change: { status: 'resolved' } },
      'PATCH',
    );
    await lampShows(0);
  });

  it('lists an abandoned call until the agent has called back', async () => {
    const call = await lab.trunk.call('carrier', MAIN, '13900139000');
    await clock.sleep(1000);
    await lab.trunk.command({ do: 'hangUp', call });
    const list = async () =>
      (await panel.call<TaskList>('agent', 'tasks')).tasks.filter(({ id }) => id.startsWith('missedCall'));
    const task = await waitFor('the call is listed', async () => (await list())[0] ?? notYet('none'), SLOW);
    await lab.logIn({ extension: '8001', hz: 0 }, '1001');
    const dial = () => panel.call<{ outcome: string }>('agent', `tasks/${task.id}/call`, {});
    await waitFor(
      'the agent dials',
      () => dial().then(({ outcome }) => outcome === 'done' || notYet(outcome), notYet),
      SLOW,
    );
    const isUp = ({ progress }: { progress: string }): boolean => progress === 'up';
    const { id } = await lab.until(lab.phones, '8001', undefined, isUp, "the agent's phone answers itself");
    await waitFor('the list is empty', async () => (await list()).length === 0 || notYet(await list()), SLOW);
    await lab.phones.command({ do: 'hangUp', call: id });
  });

  it('keeps the ticket, its owner and its one escalation when a node dies, and escalates the next one', async () => {
    const escalations = async (path: string): Promise<number> =>
      (await panel.call<TicketView>('agent', path)).events.filter(({ kind }) => kind === 'escalated').length;
    await waitFor('the ticket is escalated', async () => (await escalations(urgent)) > 0, SLOW);
    const ticket = { requestKey: 'next', type: 'complaint', priority: 'urgent', department: 'reception' };
    const { ticketId } = await panel.call<TicketSummary>('agent', 'tickets', ticket);
    await box.kill('a');
    const next = () => escalations(`tickets/${ticketId}`);
    await waitFor('the next ticket is escalated', async () => (await next().catch(() => 0)) > 0, {
      ...SLOW,
      deadlineMs: 90_000,
    });
    assert.equal([await escalations(urgent), await next()], [1, 1]);
    const { owner, concerned, attachments } = await panel.call<TicketView>('agent', urgent);
    assert.equal([owner, concerned], ['complaints', 'reception']);
    const { sha256 } = attachments[0]!;
    assert.ok(PDF.equals(await panel.download('agent', `${urgent}/attachments/${sha256}`)));
  });
});
