/** The Hardware page against an in-memory panel. Screenshots are left in artefacts/panel-shots. */
import type { MachineView } from '#web-admin/features/site/machines/schemas.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { HEALTHY, ON_MAINS } from '#test/support/hardware/example-hardware.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { openEmptyStore } from '#test/support/store/test-tables.js';

const MACHINE: MachineView = {
  version: '1.2.0',
  system: 'Debian 12',
  cores: 4,
  memoryBytes: 8e9,
  bootWallMs: 0,
  wallMs: 0,
  isClockSynchronised: true,
  capacity: null,
  services: ['admin'],
  certificates: [],
  forecasts: [],
  restartRisks: [],
};

spec('the Hardware page', { deadlineMs: 120_000 }, (it) => {
  it('shows a power failure and a failing disk, and asks a second person for a new UPS', async (t) => {
    const database = await openEmptyStore(t);
    const pages = await PagesBrowser.open({ roles: ['operations'], database, width: 1366, height: 900 });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    panel.answers.set('hardwareStatus', {
      ...HEALTHY,
      power: { ...HEALTHY.power, reading: { ...ON_MAINS, supply: 'battery', chargePercent: 81 } },
      disks: [HEALTHY.disks[0], { ...HEALTHY.disks[1], health: 'failing' }],
      arrays: [{ ...HEALTHY.arrays[0], state: 'degraded', members: ['sda3'], failedMembers: ['sdb3'] }],
      start: {
        checkedWallMs: Date.now(),
        checks: [
          { topic: 'unlocking', finding: 'tpmRefuses', detail: '' },
          { topic: 'time', finding: 'synchronised', detail: '10.0.0.123' },
        ],
      },
    });
    for (const id of ['b', 'd']) panel.answers.set(`${id} hardwareStatus`, HEALTHY);
    for (const [language, suffix, text] of [
      ['zh', '.zh-CN', '即将损坏'],
      ['en', '', 'Failing'],
    ] as const) {
      await pages.goTo('hardware');
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByText(text, { exact: true }).waitFor();
      await page.getByRole('cell', { name: /Unlock with a new TPM/ }).waitFor();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/hardware${suffix}.png` });
      assert.equal(await findViolations(page), []);
    }

    await page.getByRole('button', { name: 'Set up the UPS' }).first().click();
    await page.click('.ant-modal .ant-select');
    await page.getByTitle('NUT server').click();
    await page.fill('#host', 'ups.example');
    await page.fill('#name', 'rack');
    await page.click('.ant-modal .ant-btn-primary');
    await page.getByText('Enter the IPv4 address').waitFor();
    await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/hardware-ups.png` });
    await page.fill('#host', '10.0.0.5');
    const refused = page.waitForResponse('**/api/hardware/a/ups');
    await page.click('.ant-modal .ant-btn-primary');
    assert.match(await (await refused).text(), /PANEL_APPROVAL_REQUIRED/);

    await page.route('**/api/nodes/a', (route) => route.fulfill({ json: MACHINE }));
    await pages.goTo('nodes/a');
    await page.getByRole('button', { name: 'Reboot' }).click();
    await page.getByRole('dialog').getByText('Machine A will wait for its recovery key').waitFor();
  });
});
