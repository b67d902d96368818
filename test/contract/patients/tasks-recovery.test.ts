/** The task list after the loss of a node, a promotion, a failback and a restore, with the real merge and the real backup. */
import type { TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { HELD_KINDS, HOLD_UNFINISHED, planHeldDecision } from '#cluster/dr/held-work.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { applyMigrations, MIGRATIONS } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { backUp, openBareNode } from '#test/support/backup/restore-site.js';
import { resetStore } from '#test/support/business/business-node.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { prepareScreenPop } from '#test/support/panel/screen-pop-site.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { copyTables } from '#test/support/store/copy-tables.js';
import { openMemoryStore, openRqlitedStore } from '#test/support/store/test-store.js';
import { planMessage, planMissedCall } from '#test/support/tickets/plan-calls.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const DEADLINE_MS = 10_000;
const NOW = Date.now();
const REPLICATED = /^(calls|call_steps|recording_parts|tickets|ticket_events|task_claims|config_versions)$/;

const callerOf = (callId: string, at: number) => ({
  callId,
  number: `+861350000000${String(at)}`,
  wallMs: NOW - 20 * MINUTE_MS + at,
});
const message = (callId: string, at: number) => planMessage(callerOf(callId, at));
const missed = (callId: string, at: number) => planMissedCall(callerOf(callId, at));

/** Opens a node's panel. Each panel of a test has the same two accounts. */
async function openAgents(t: TestContext, store: StorePort): Promise<readonly [User, User]> {
  const panel = await openTicketPanel(t, store, { clock: new FakeClock({ wallMs: NOW }) });
  const directory = panel.answers.get('directory');
  await prepareScreenPop(panel);
  panel.answers.set('directory', directory);
  await panel.live.refreshDirectory();
  return [await panel.user(['agent'], ['reception']), await panel.user(['agent'], ['reception'])];
}

const list = async (user: User): Promise<string[]> =>
  (await user<TaskList>('GET', 'tasks')).tasks.map(
    ({ parts, state }) => `${parts.map(({ key }) => key).join()} ${state}`,
  );

async function take(user: User, id: string): Promise<TaskView> {
  const { task, error } = await user<{ task: TaskView }>('POST', 'tasks/take', { id });
  assert.is(error?.code ?? task.id, id);
  return task;
}

async function handle(user: User, id: string): Promise<void> {
  const seen = (await take(user, id)).parts.map(({ key }) => key);
  assert.is((await user('POST', `tasks/${id}/result`, { result: 'handled', seen })).httpStatus, 200);
}

spec('tasks in a recovery', { deadlineMs: 120_000 }, (it, before) => {
  let primary: StorePort;
  let standby: StorePort;

  before({ deadlineMs: 60_000 }, async (t) => {
    [primary, standby] = await Promise.all([openRqlitedStore(t), openRqlitedStore(t)]);
    await Promise.all([resetStore(primary), resetStore(standby)]);
  });

  it('stay with their agent on the other node and at the DR site, and a failback keeps the work of both sites', async (t) => {
    await primary.execute(
      [...message('held', 1), ...message('doneAtHome', 2), ...message('doneAtDr', 3), missed('dismissed', 4)],
      DEADLINE_MS,
    );
    const [onA] = await openAgents(t, primary);
    await take(onA, 'voicemail.held');

    const [onB, colleagueOnB] = await openAgents(t, primary);
    assert.is((await list(onB))[0], 'voicemail.held,ticket.voicemail-held mine');
    assert.is((await list(colleagueOnB))[0], 'voicemail.held,ticket.voicemail-held taken');

    // The DR site gets nothing that follows.
    await copyTables(primary, standby, REPLICATED);
    await handle(colleagueOnB, 'voicemail.doneAtHome');
    await handle(colleagueOnB, 'missedCall.dismissed');
    await primary.execute([...message('lateMessage', 5), missed('lateCall', 6)], DEADLINE_MS);
    await take(colleagueOnB, 'missedCall.lateCall');

    await standby.execute(HOLD_UNFINISHED, DEADLINE_MS);
    const [atDr, colleagueAtDr] = await openAgents(t, standby);
    assert.equal(await list(atDr), [
      'voicemail.held,ticket.voicemail-held mine',
      'voicemail.doneAtHome,ticket.voicemail-doneAtHome open',
      'voicemail.doneAtDr,ticket.voicemail-doneAtDr open',
      'missedCall.dismissed open',
    ]);
    await handle(colleagueAtDr, 'voicemail.doneAtDr');

    assert.equal((await salvageRecords({ outdated: primary, current: standby }, NOW)).unmerged, []);
    assert.equal(await list(atDr), [
      'voicemail.held,ticket.voicemail-held mine',
      'voicemail.lateMessage,ticket.voicemail-lateMessage open',
      'missedCall.lateCall open',
    ]);
  });

  it('of a call list are not given out again after a failback if an agent of the old site has finished them', async (t) => {
    await Promise.all([resetStore(primary), resetStore(standby)]);
    let active = primary;
    const scene = await CampaignScene.open(t, {
      execute: (...request) => active.execute(...request),
      query: (...request) => active.query(...request),
    });
    const { a, b } = scene.site;
    const numbers = ['13922220001', '13922220002'];
    const id = await scene.start(
      {
        kind: 'list',
        smsText: '请按时复诊',
        callText: '请按时复诊',
        channels: ['agent'],
        departmentId: 'reception',
      },
      numbers,
    );
    await copyTables(primary, standby, /^(sms_|campaigns|campaign_recipients|config_)/);
    const reached = (await a.panel('takeCallTask', { id, agent: 'li' })).task!;
    await b.panel('finishCallTask', { id: reached.id, agent: 'li', result: 'reached', callId: 'answered' });

    await standby.execute(HOLD_UNFINISHED, DEADLINE_MS);
    active = standby;
    await salvageRecords({ outdated: primary, current: standby }, scene.nowWallMs);
    await standby.execute(
      HELD_KINDS.flatMap((kind) => planHeldDecision(kind, 'release', scene.nowWallMs)),
      DEADLINE_MS,
    );
    const takeAs = async (agent: string) => (await a.panel('takeCallTask', { id, agent })).task?.number;
    assert.equal(
      [await takeAs('wu'), await takeAs('ma')],
      [numbers.map((one) => `+86${one}`).find((one) => one !== reached.number), undefined],
    );
  });

  it('are open again after a restore, unless they were finished', async (t) => {
    const [source, bare] = [await openBareNode(t), await openBareNode(t)];
    await source.store.execute(
      [...message('held', 1), ...message('done', 2), missed('dismissed', 3), missed('waiting', 4)],
      DEADLINE_MS,
    );
    const [user] = await openAgents(t, source.store);
    await handle(user, 'voicemail.done');
    await handle(user, 'missedCall.dismissed');
    await take(user, 'voicemail.held');

    await (
      await backUp(source)
    )(bare);
    const [restored, colleague] = await openAgents(t, bare.store);
    assert.equal(await list(restored), [
      'voicemail.held,ticket.voicemail-held open',
      'missedCall.waiting open',
    ]);
    await handle(colleague, 'voicemail.held');
  });
});

spec('tasks after an upgrade from 1.4', { deadlineMs: 60_000 }, (it) => {
  it('include every caller whom 1.4 listed as missed, and those whom a node of 1.4 misses afterwards', async (t) => {
    const store = openMemoryStore(t);
    const options = { nowWallMs: NOW, deadlineMs: DEADLINE_MS };
    await applyMigrations(store, {
      ...options,
      migrations: MIGRATIONS.filter(({ version }) => version <= 78),
    });
    await store.execute(
      [
        planMissedCall({ ...callerOf('tooOld', 1), wallMs: NOW - 7 * DAY_MS }),
        planMissedCall({ ...callerOf('oldest', 2), wallMs: NOW - 7 * DAY_MS + 1 }),
        missed('reached', 3),
        planMissedCall({ ...callerOf('answered', 3), wallMs: NOW - 1, answeredWallMs: NOW }),
        missed('dismissed', 4),
        ["INSERT INTO call_steps VALUES ('dismissed', 0, ?, 'missedCallDismissed', '', '{}')", NOW],
        missed('taken', 5),
        ["INSERT INTO task_claims VALUES ('call taken', 'colleague', 'taken', ?)", NOW],
      ],
      DEADLINE_MS,
    );
    await applyMigrations(store, options);
    await store.execute([missed('during', 6)], DEADLINE_MS);
    const [user] = await openAgents(t, store);
    assert.equal(await list(user), [
      'missedCall.oldest open',
      'missedCall.taken taken',
      'missedCall.during open',
    ]);
  });
});
