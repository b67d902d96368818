/** Tests changes to the call-handling settings on a running site. */
import type { Settings } from '#firmware-config/schema/settings.js';
import { CallLab, isOver, type Phone } from '#test/support/box/call-lab.js';
import { makeTestBox, SITE_NODES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const PATIENT = '13800138000';
const BREAK = { code: '77', names: { zh: '培训', en: 'Training' } };
const HURRIED = { departmentId: 'reception', strategy: 'longestIdle', ringMs: 3000, maxWaitMs: 10_000 };

interface Status {
  readonly version: number;
  readonly config: Settings;
}

spec('hospital settings', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let seat: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    seat = await lab.plugIn('8012');
    await lab.logIn(seat, '1012');
  });

  const isServedBy = async (version: number): Promise<void> => {
    for (const node of SITE_NODES)
      await waitFor(`${node} uses version ${String(version)}`, async () => {
        const status = await lab.request<Status>(node, 'settings');
        return status.version === version || notYet(status.version);
      });
  };

  /** Sends the not-ready command to both nodes and returns the outcome from the one that dispatches the seat. */
  const takeBreak = async (): Promise<string> => {
    const request = { seat: `seat-${seat.extension}`, command: 'notReady', numbers: [BREAK.code] };
    const heard = await Promise.all(
      SITE_NODES.map((node) => lab.request<{ outcome: string }>(node, 'commandSeat', request)),
    );
    return heard.find(({ outcome }) => outcome !== 'notNow')?.outcome ?? 'notNow';
  };

  it('take effect on both nodes without a restart, as does a rollback', async () => {
    await isServedBy(1);
    const { config } = await lab.request<Status>('a', 'settings');
    assert.is(await takeBreak(), 'unknownCode');
    const queues = [...config.queues.filter(({ departmentId }) => departmentId !== 'reception'), HURRIED];
    const wanted = { ...config, queues, notReadyReasons: [...config.notReadyReasons, BREAK] };
    const { version } = await lab.request<Status>('b', 'proposeSettings', { config: wanted, by: 'li' });
    await lab.request('b', 'activateSettings', { version, by: 'li' });
    await isServedBy(version);
    assert.is(await takeBreak(), 'notReadyOk');
    const id = await lab.trunk.call('carrier', MAIN, PATIENT);
    await lab.until(lab.trunk, 'carrier', id, isOver, 'the call ends after the maximum wait', 30_000);
    await waitFor('the CDR has the end reason', async () => {
      const [row] = await lab.query(`SELECT end_reason FROM calls WHERE caller LIKE '%${PATIENT}'`);
      return row?.[0] === 'maxWait' || notYet(row);
    });
    await lab.request('a', 'rollBackSettings', { by: 'wang' });
    await isServedBy(1);
    assert.is(await takeBreak(), 'unknownCode');
  });
});
