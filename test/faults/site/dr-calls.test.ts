/**
 * Call handling through a promotion, a failback and a power cut (continuity rule 19e). The carrier and the phones are
 * configured once with all three addresses and are told nothing afterwards.
 */
import { chmod, writeFile } from 'node:fs/promises';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { HospitalTraffic } from '#ops/tooling/lab/traffic/hospital-traffic.js';
import { CallLab, CARRIER_HZ, rings, type Phone } from '#test/support/box/call-lab.js';
import {
  clock,
  DR_ADDRESSES,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  SITE_NODES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { parseExampleCalls, plainTelephony } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const MAIN = '01065129000';
const SUBSCRIBER = { username: '861065129000', password: 'of the carrier', expiresSeconds: 120 };
const FALLBACKS = [SERVICE_ADDRESSES.b, DR_ADDRESSES.d].map((address) => ({ address, port: 5060 }));
const [TALKING, WAITING, AT_DR, AFTER_FAILBACK] = [
  '13800138001',
  '13800138002',
  '13800138003',
  '13800138004',
];
const SLOW = { deadlineMs: 60_000, intervalMs: 500 };
/** A phone refreshes its registration after half of this, which is how it finds a site that has restarted. */
const EXPIRES_SECONDS = 60;

/** The example hospital, with a main trunk that the DR site registers. */
function configs(passwordFile: string) {
  const site = parseSite(exampleSite());
  const { routing } = parseExampleCalls(site, true);
  const example = plainTelephony() as { readonly trunks: readonly object[] };
  const main = {
    ...example.trunks[0],
    kind: 'registering',
    drWay: 'registers',
    user: SUBSCRIBER.username,
    passwordFile,
  };
  const changed = { ...example, trunks: [main, example.trunks[1]], testCallsEverySeconds: 0 };
  return { routing, telephony: parseTelephony(changed, { routing, site }) };
}

/** Cuts the power of the primary site and promotes the DR site, with the node service's commands that the plan uses. */
async function loseSiteAndPromote(box: Box): Promise<void> {
  await Promise.all(SITE_NODES.map((id) => box.kill(id)));
  const promotion = { promotionId: 'test', isOverride: false };
  await waitFor('the promotion is accepted', () => box.requestNode('d', 'promote', promotion), SLOW);
  await waitFor(
    'the store is ready',
    async () => (await box.requestNode('d', 'drStatus')).own.isStoreReady,
    SLOW,
  );
  await box.requestNode('d', 'advanceDr', { phase: 'serving' });
}

spec('calls through a promotion and a failback', { deadlineMs: 150_000 }, (it, before) => {
  let box: Box;
  let lab: CallLab;
  let phone: Phone;

  const query = (sql: string, node = 'd') => lab.query(sql, node as SiteNodeId);

  const untilRows = (sql: string, rows: readonly unknown[], node = 'd'): Promise<unknown> =>
    waitFor(
      sql,
      async () => {
        const found = await query(sql, node);
        return JSON.stringify(found) === JSON.stringify(rows) || notYet(found);
      },
      SLOW,
    );

  const untilSeat = (node: string, extension: string, expected: string): Promise<unknown> =>
    waitFor(
      `${extension} is ${expected} on ${node}`,
      async () => {
        const seat = (await box.requestCallControl(node, 'seats')).find((one) => one.extension === extension);
        return `${String(seat?.agentId)} ${String(seat?.state)}` === expected || notYet(seat);
      },
      SLOW,
    );

  async function answer(): Promise<string> {
    const { id } = await lab.until(
      lab.phones,
      phone.extension,
      undefined,
      rings,
      'the seat rings',
      SLOW.deadlineMs,
    );
    await lab.phones.command({ do: 'answer', call: id });
    return id;
  }

  async function hearEachOther(patient: string, agent: string): Promise<void> {
    await lab.waitForTwoWayAudio(
      [lab.trunk, 'carrier', patient, CARRIER_HZ],
      [lab.phones, phone.extension, agent, phone.hz],
    );
  }

  async function finish(patient: string, node: string): Promise<void> {
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await untilSeat(node, phone.extension, '1005 wrapUp');
    await box.requestCallControl(node, 'commandSeat', { seat: 'seat-8005', command: 'ready' });
  }

  async function serveCallback(number: string, node: string): Promise<void> {
    const agent = await answer();
    const { id, dialled } = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the patient is dialled');
    assert.ok(dialled.endsWith(number), dialled);
    await lab.trunk.command({ do: 'answer', call: id });
    await hearEachOther(id, agent);
    await finish(id, node);
  }

  before(async (t) => {
    const folder = makeFolder(t);
    await chmod(folder, 0o755);
    await writeFile(`${folder}/carrier.password`, `${SUBSCRIBER.password}\n`, { mode: 0o644 });
    ({ box } = makeTestBox({ calls: configs(`${folder}/carrier.password`) }));
    lab = await CallLab.start(t, box);
    await lab.openCarrier({
      subscriber: SUBSCRIBER,
      fallbacks: FALLBACKS,
      policy: { kind: 'return', prefix: '+861065129' },
    });
    phone = await lab.plugIn('8005', { fallbacks: FALLBACKS });
    await lab.phones.register(phone.extension, EXPIRES_SECONDS);
    await lab.logIn(phone, '1005');
  });

  it('keeps the login, calls back the cut-off callers and answers new calls at the DR site', async () => {
    const talking = await lab.trunk.call('carrier', MAIN, TALKING);
    await hearEachOther(talking, await answer());
    await lab.trunk.call('carrier', MAIN, WAITING);
    await untilRows("SELECT count(*) FROM calls WHERE department = 'reception'", [[2]]);
    assert.equal((await box.requestCallControl('d', 'drStatus')).registeredTrunkIds, []);
    await loseSiteAndPromote(box);

    for (const number of [TALKING, WAITING]) await serveCallback(number, 'd');
    const { registeredTrunkIds, recovered } = await box.requestCallControl('d', 'drStatus');
    assert.equal([registeredTrunkIds, recovered], [['main'], { logins: 1, callbacks: 2, closedCdrs: 2 }]);
    assert.is((await box.requestCallControl('d', 'runSiteTestCall', {})).outcome, 'ok');
    await untilRows(
      "SELECT count(*) FROM calls WHERE end_reason = 'siteLost' AND ended_wall_ms >= opened_wall_ms",
      [[2]],
    );
  });

  it('finishes its call on failback, and the primary site takes the next with the login', async () => {
    await Promise.all(SITE_NODES.map((id) => box.powerOn(id)));
    await waitFor(
      'the old nodes vote again',
      () => box.requestNode('d', 'advanceDr', { phase: 'returning' }),
      SLOW,
    );
    const atDr = await lab.trunk.call('carrier', MAIN, AT_DR);
    const agent = await answer();
    await waitFor(
      'the DR site stands down',
      () => box.requestNode('d', 'advanceDr', { phase: 'waiting' }),
      SLOW,
    );
    await waitFor('the trunk is unregistered', async () => {
      const status = await box.requestCallControl('d', 'drStatus');
      return (status.registeredTrunkIds.length === 0 && status.calls === 1) || notYet(status);
    });
    await hearEachOther(atDr, agent);
    await finish(atDr, 'd');

    await untilSeat('a', phone.extension, '1005 ready');
    const patient = await lab.trunk.call('carrier', MAIN, AFTER_FAILBACK);
    await hearEachOther(patient, await answer());
    assert.is((await box.requestCallControl('d', 'drStatus')).calls, 0);
    await untilRows(
      "SELECT count(*), count(ended_wall_ms) FROM calls WHERE direction = 'inbound'",
      [[4, 3]],
      'a',
    );
    await untilRows('SELECT state, count(*) FROM queue_entries GROUP BY state', [['done', 2]], 'a');
  });

  it('restores the login and calls back after both site nodes lost power', async () => {
    await Promise.all(SITE_NODES.map((id) => box.kill(id)));
    await Promise.all(SITE_NODES.map((id) => box.powerOn(id)));
    await lab.phones.register(phone.extension, EXPIRES_SECONDS);
    await serveCallback(AFTER_FAILBACK, 'a');
  });
});

spec('the demonstration hospital after the loss of its primary site', { deadlineMs: 150_000 }, (it) => {
  it('is answered by the agents at the DR site', async (t) => {
    const { box } = makeTestBox({ isAllDay: true, hasRecordingPolicy: true });
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
    const traffic = new HospitalTraffic({
      box,
      clock,
      rng: t.rng,
      addresses: SERVICE_ADDRESSES,
      drAddresses: DR_ADDRESSES,
      hasGuests: false,
      report: () => undefined,
      settings: { callsPerMinute: 20, talkMsMean: 2000, nodes: SITE_NODES },
    });
    t.defer(() => traffic.stop());
    await traffic.start();
    const untilAnswered = (count: number): Promise<unknown> =>
      waitFor(
        'callers hear agents',
        () => traffic.report().waitsMs.length >= count || notYet(traffic.report()),
        SLOW,
      );
    await untilAnswered(1);
    await loseSiteAndPromote(box);
    await untilAnswered(traffic.report().waitsMs.length + 3);
    await waitFor(
      'a call is recorded',
      async () =>
        (await box.requestCallControl('d', 'calls')).some(({ recording }) => recording === 'recording'),
      SLOW,
    );
    // Every agent is still logged in.
    assert.equal(
      (await box.requestCallControl('d', 'seats')).filter(({ agentId }) => agentId === undefined),
      [],
    );
  });
});
