/** "Check this phone" on the Phones page. A screenshot is left in artefacts/panel-shots. */
import type { PhoneObservations, PhoneStep } from '#cluster/contracts/phone-check.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { EXAMPLE_PROFILE } from '#test/support/phones/example-phone.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const { seats, emergencyExternal, requireEncryption } = parseExampleCalls(parseSite(exampleSite())).telephony;
const seat = seats[9]!;
const DIALLED: Partial<Record<PhoneStep, string>> = { emergency: '*9', transfer: seat.extension };

spec('the phone check in the panel', { deadlineMs: 120_000 }, (it) => {
  it('says what to do next, names the setting behind a failure, and can be stopped', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 1000 });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const listed = (one: object) => ({ ...one, revision: '1', hasPassword: false });
    const options = listed({ emergencyExternal, requireEncryption });
    const follow = ({ step = 'call' }: { step?: PhoneStep }): PhoneObservations => {
      const dialled = DIALLED[step];
      return { call: 'up', wasEchoed: true, isConfirmed: true, hold: 'resumed', ...(dialled && { dialled }) };
    };
    panel.answers.set('devices', { version: 1, phones: [listed(seat)], trunks: [], options });
    panel.answers.set('deviceStatus', { version: 1, contacts: {}, channels: {} });
    panel.answers.set('blockedAudio', []);
    panel.answers.set('phoneSecrets', { ...seat, ...EXAMPLE_PROFILE });
    panel.answers.set('testDevice', []);
    for (const prefix of ['', 'a ', 'b ']) panel.answers.set(`${prefix}checkPhone`, follow);

    await pages.goTo('phones');
    await page.getByRole('button', { name: '检测话机' }).click();
    await page.getByRole('button', { name: '开始检测' }).click();
    await page.getByText('应发出 *99，话机只发出了 *9。').waitFor();
    await page.getByText('请先摘机，再拨 *11*1234*5678。').waitFor();
    await page.screenshot({
      path: `${projectRoot}/artefacts/panel-shots/phone-check.png`,
      animations: 'disabled',
    });
    assert.equal(await findViolations(page), []);
    await page.getByRole('button', { name: '停止检测' }).click();
    await page.getByText('检测已停止。').waitFor();
    assert.equal(
      panel.store.entries.map(({ action }) => action).filter((action) => action.startsWith('phoneCheck')),
      ['phoneCheckStarted', 'phoneCheckStopped'],
    );
  });
});
