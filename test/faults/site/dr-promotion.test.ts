/**
 * A promotion and a failback with the WAN cut before the loss and again when the old nodes return (rules 7, 20, 22 and
 * 24). The story of the same name covers them without these faults.
 */
import type { Operation } from '../../../ops/runner/plan.js';
import type { ApprovalView } from '../../../web-admin/features/accounts/api.js';
import type { PromotionView } from '../../../web-admin/features/promotion/api.js';
import { assertRejects } from '../../support/assert.js';
import { CallLab, CARRIER_HZ, isOver, rings, type Phone } from '../../support/box/call-lab.js';
import { findClosedRecords, queryStore, type Rows } from '../../support/box/store-query.js';
import {
  isStoreReady,
  makeTestBox,
  NODE_ADDRESSES,
  SERVICE_ADDRESSES,
  SITE_NODES,
  type SiteNodeId,
} from '../../support/box/test-box.js';
import { RecordingClient } from '../../support/panel/recording-client.js';
import { assert, spec } from '../../support/spec.js';
import { notYet, waitFor } from '../../support/wait.js';

const { box } = makeTestBox({ isAllDay: true, hasDemoLogin: true });
const DR_ADDRESS = '10.78.0.11';
const MAIN = '01065129000';
/** The numbers of all callers start with these digits. */
const CALLERS = '1380013700';
const FALLBACKS = [SERVICE_ADDRESSES.b, DR_ADDRESS].map((address) => ({ address, port: 5060 }));
const WAIT = { deadlineMs: 60_000, intervalMs: 300 };

const queryDr = (sql: string): Promise<Rows> => queryStore(box, sql, 'd' as SiteNodeId);

async function cutWan(): Promise<void> {
  for (const id of SITE_NODES) await box.partition(id, 'd');
}

/** One person requests the action, and another approves it. */
async function approve(panel: RecordingClient, kind: PromotionView['action']): Promise<void> {
  await panel.call('operations', 'session/demo', { role: 'operations' });
  const request = { kind, subject: 'd', reason: 'test', hours: 1 };
  const { approvalId } = await panel.call<ApprovalView>('operations', 'approvals', request);
  await panel.call('dutyManager', `approvals/${approvalId}/decision`, { decision: 'approve' });
}

function viewWhen(
  panel: RecordingClient,
  what: string,
  fits: (view: PromotionView) => boolean,
): Promise<PromotionView> {
  return waitFor(
    what,
    async () => {
      const view = await panel.call<PromotionView>('dutyManager', 'promotion');
      return fits(view) ? view : notYet(view);
    },
    WAIT,
  );
}

function operationWhen(panel: RecordingClient, fits: (operation: Operation) => boolean): Promise<Operation> {
  return waitFor(
    'the operation has come far enough',
    async () => {
      const { operationId } = await panel.call<PromotionView>('dutyManager', 'promotion');
      const operation = await panel.call<Operation>('dutyManager', `operations/${operationId ?? ''}`);
      return fits(operation) ? operation : notYet(operation.steps);
    },
    WAIT,
  );
}

const isDone = (id: string) => (operation: Operation) =>
  operation.steps.some((step) => step.id === id && step.state === 'done');

spec('DR promotion and failback', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let drPanel: RecordingClient;
  let phone: Phone;

  /** Connects a caller to the agent, with audio both ways, and hangs up. */
  async function talk(to: Phone, lastDigit: number): Promise<void> {
    const patient = await lab.trunk.call('carrier', MAIN, `${CALLERS}${String(lastDigit)}`);
    const { id } = await lab.until(lab.phones, to.extension, undefined, rings, 'a seat rings', 30_000);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(
      [lab.trunk, 'carrier', patient, CARRIER_HZ],
      [lab.phones, to.extension, id, to.hz],
    );
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, to.extension, id, isOver, 'the call ends at the seat');
  }

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ fallbacks: FALLBACKS, policy: { kind: 'return', prefix: '+861065129' } });
    phone = await lab.plugIn('8005', { fallbacks: FALLBACKS });
    await lab.logIn(phone, '1005');
    await talk(phone, 1);
    await findClosedRecords(queryDr, CALLERS, 1);
    await waitFor('the DR replica has caught up', () => isStoreReady(box, NODE_ADDRESSES['d']!), WAIT);
  });

  it('promotes without the records that the WAN cut held back, and only once', async () => {
    await lab.reset([phone]);
    await cutWan();
    await talk(phone, 2);
    await lab.closedRecords(CALLERS, 2, 'a');
    for (const id of SITE_NODES) await box.kill(id);
    await box.heal();
    drPanel = await RecordingClient.logIn(box, DR_ADDRESS);
    const view = await viewWhen(drPanel, 'the site is silent', ({ action }) => action === 'promote');
    assert.equal([view.hasQuorum, view.refusal], [false, null]);
    await assertRejects(approve(drPanel, 'failback'), /DR_NOT_PROMOTED/);

    await approve(drPanel, 'promote');
    await operationWhen(drPanel, isDone('openCalls'));
    await talk(phone, 3);
    await assertRejects(approve(drPanel, 'promoteOverride'), /DR_ALREADY_PROMOTED/);
    // The call that was made during the WAN cut is only on the lost disks.
    await findClosedRecords(queryDr, CALLERS, 2);
    const { steps } = await operationWhen(drPanel, ({ state }) => state !== 'running');
    assert.equal(
      steps.filter(({ state }) => state !== 'done'),
      [],
    );
  });

  it('keeps the store when the old nodes return, first with the WAN cut', async () => {
    await cutWan();
    for (const id of ['b', 'a']) await box.powerOn(id);
    await waitFor('the old nodes have a quorum', () => lab.query('SELECT 1').then(() => true, notYet), WAIT);
    await box.heal();
    const view = await viewWhen(drPanel, 'they have rejoined', ({ refusal }) => refusal === null);
    assert.equal([view.epoch, view.action, view.phase], [1, 'failback', 'serving']);
    for (const id of SITE_NODES) assert.is((await box.nodeStatus(id)).isFenced, true);
    await findClosedRecords(queryDr, CALLERS, 3);
  });

  it('fails back from the panel of a fenced node, with one CDR for every call', async () => {
    const panel = await RecordingClient.logIn(box, SERVICE_ADDRESSES.a);
    await approve(panel, 'failback');
    const { steps } = await operationWhen(
      drPanel,
      ({ kind, state }) => kind === 'failback' && state !== 'running',
    );
    assert.equal(
      steps.filter(({ state }) => state !== 'done'),
      [],
    );
    await assertRejects(approve(drPanel, 'promote'), /DR_SITE_ANSWERS/);

    await box.kill('d');
    const later = await lab.plugIn('8011');
    await lab.dialCode(phone, '*12');
    await lab.logIn(later, '1011');
    await talk(later, 4);
    await lab.closedRecords(CALLERS, 4, 'b');
  });
});
