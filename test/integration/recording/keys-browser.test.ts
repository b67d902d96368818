/** Approval keys in a real browser, and the Keys and Retention pages, against the lab's vaults. */
import { isStoreReady, makeTestBox, NODE_ADDRESSES, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { HOST_NAME, PanelBrowser } from '#test/support/browser/panel-browser.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const ENGLISH = { language: 'en', theme: 'light', width: 1440, height: 1100 };
const CHINESE = { ...ENGLISH, language: 'zh', theme: 'dark' };
const DEVICE = {
  protocol: 'ctap2',
  transport: 'internal',
  hasResidentKey: true,
  hasUserVerification: true,
  isUserVerified: true,
} as const;

function click({ page }: PanelBrowser, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).last().click();
}

async function logIn(browser: PanelBrowser, role: string): Promise<void> {
  await browser.page.goto(`https://${SERVICE_ADDRESSES.a}:8443/`);
  await browser.setDisplay(ENGLISH);
  await browser.page.getByRole('button', { name: role }).click();
  await browser.page.locator('nav').waitFor();
}

async function openOwnAccount(browser: PanelBrowser): Promise<void> {
  await browser.goTo('my-account');
  await browser.page.locator('.ant-table').waitFor();
}

/** Moves the session to the host name, where passkeys work and the browser key does not exist, and enrols a passkey. */
async function switchToPasskey(browser: PanelBrowser): Promise<void> {
  const { page } = browser;
  const url = `https://${HOST_NAME}:8443/`;
  const cookies = await page.context().cookies();
  await page.context().addCookies(cookies.map(({ name, value }) => ({ name, value, url, secure: true })));
  await page.goto(url);
  await browser.setDisplay(ENGLISH);
  const devices = await page.context().newCDPSession(page);
  await devices.send('WebAuthn.enable');
  await devices.send('WebAuthn.addVirtualAuthenticator', { options: DEVICE });
  await openOwnAccount(browser);
  await page.locator('#name').fill('laptop');
  await page.locator('#name').press('Enter');
  await click(browser, 'Use passkey “laptop”');
  await page.getByRole('row', { name: /Passkey · laptop.*Active/ }).waitFor();
}

/** The lab's vaults pin every key at once, so the page is shown the keys as pending. */
async function endorseLastKey(browser: PanelBrowser): Promise<void> {
  const { page } = browser;
  const keys = await page.evaluate(() => fetch('/api/approval-keys').then((response) => response.text()));
  await page.route('**/api/approval-keys', (route) =>
    route.fulfill({ contentType: 'application/json', body: keys.replaceAll('"pinned"', '"pending"') }),
  );
  await browser.goTo('keys');
  await click(browser, 'Endorse');
  await page.getByRole('checkbox').check();
  await browser.screenshot('endorse-form');
  await click(browser, 'Endorse');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
}

spec('keys and retention in the browser', { deadlineMs: 280_000 }, (it) => {
  it('a browser key and a passkey shorten a period, and a second person releases a hold', async (t) => {
    const { box } = makeTestBox({ hasDemoLogin: true });
    t.defer(() => box.stop());
    await box.start();
    await waitFor('the store is ready', () => isStoreReady(box, NODE_ADDRESSES['a']!), {
      deadlineMs: 60_000,
    });
    const officer = await PanelBrowser.open(box, { named: SERVICE_ADDRESSES.a });
    t.defer(() => officer.close());
    const admin = await officer.openOther();
    await logIn(officer, 'Compliance');
    await logIn(admin, 'Security');
    await switchToPasskey(admin);

    await officer.goTo('retention');
    await click(officer, 'Change periods');
    await officer.page.fill('#inpatient', '25');
    await officer.page.fill('#reason', 'New provincial rule');
    await click(officer, 'Save');
    await click(officer, 'Sign');
    await officer.page.getByText('1 of 2 signatures').waitFor();
    await click(officer, 'Change format');
    await officer.page.locator('#inpatient').getByText('G.711').click();
    await officer.page.fill('#reason', 'Inpatient calls are kept in the original');
    await officer.screenshot('codecs-form');
    await click(officer, 'Save');
    await officer.page.locator('.ant-statistic', { hasText: /Inpatient\s*G\.711/ }).waitFor();
    await click(officer, 'Place hold');
    for (const [index, day] of ['2026-01-01', '2026-03-31'].entries()) {
      await officer.page.locator('.ant-picker input').nth(index).fill(day);
      await officer.page.keyboard.press('Enter');
    }
    await officer.page.fill('#caseNumber', '2026-民初-117');
    await officer.page.fill('#reason', 'Court order');
    await officer.screenshot('hold-form');
    await click(officer, 'Save');
    await click(officer, 'Request release');
    await officer.page.fill('#reason', 'Case closed');
    await officer.page.locator('.ant-modal-footer .ant-btn-primary').click();
    await officer.page.getByText('Release awaiting approval').waitFor();

    for (const display of [CHINESE, ENGLISH]) {
      await admin.setDisplay(display);
      await openOwnAccount(admin);
      await admin.screenshot(`approval-keys-${display.language}`);
      for (const route of ['keys', 'retention']) {
        await admin.goTo(route === 'keys' ? 'keys/vaults' : route);
        await admin.page
          .getByText(route === 'keys' ? /Software token|软件令牌/ : '2026-民初-117')
          .first()
          .waitFor();
        await admin.screenshot(`${route}-${display.language}`);
        assert.equal(await admin.findViolations(), []);
      }
    }
    await click(admin, 'Sign');
    await admin.page.locator('.ant-statistic', { hasText: /Inpatient\s*25/ }).waitFor();
    await admin.goTo('approvals');
    await click(admin, 'Approve');
    await officer.page.getByText(/^Released /).waitFor();

    await endorseLastKey(officer);
    await officer.goTo('nodes');
    await officer.page.locator('.node-services', { hasText: 'Key vault' }).evaluate((one) => {
      Object.assign(one, { open: true });
    });
    await officer.page.getByRole('row', { name: /Key vault.*Running/ }).waitFor();
    const live = await officer.page.evaluate(() => fetch('/api/live').then((response) => response.text()));
    assert.not.match(live, /"code":"(recorder|vault|cluster|retention)/);

    await admin.goTo('keys/vaults');
    await click(admin, 'Rotate keys');
    await click(admin, 'OK');
    await admin.page.getByText('Decrypt only').first().waitFor();
    assert.equal([...officer.errors, ...admin.errors], []);
  });
});
