/**
 * The acceptance test of electronic signatures. An agent sends a form, the patient signs it in a phone-sized browser and
 * the clinician countersigns; poppler and OpenSSL then check the result. The screenshots are left in artefacts/panel-shots.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { listConsents, readConsentSettings } from '#appliance/business/patients/consents/index.js';
import { FakeClock } from '#cluster/base/clock.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations, type Violation } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { setPublicAddress } from '#test/support/browser/set-public-address.js';
import { catchSms, CODE, SIGNING_LINK } from '#test/support/business/consent-patient.js';
import { nextTotp, openConsentScene, type ConsentScene } from '#test/support/business/consent-scene.js';
import { NUMBER } from '#test/support/business/his-scene.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { SigningPeers } from '#test/support/pki/signing-peers.js';
import { projectRoot } from '#test/support/project-files.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const SHOTS = join(projectRoot, 'artefacts/panel-shots');
const CALL_ID = 'a-0001';
const VERIFY_STAMP =
  'openssl ts -verify -token_in -in time-stamp.der -data signature-value.bin -CAfile root.pem';
const LANGUAGES = [
  ['zh', '.zh-CN'],
  ['en', ''],
] as const;

spec('electronic signatures in a browser', { deadlineMs: 120_000 }, (it, before) => {
  const violations: Violation[] = [];
  let pages: PagesBrowser;
  let scene: ConsentScene;
  let peers: SigningPeers;
  let link = '';
  let pdf = Buffer.alloc(0);

  const button = (name: string): Locator => pages.page.getByRole('button', { name, exact: true }).last();
  const openTab = (at: number): Promise<void> => pages.page.getByRole('tab').nth(at).click();
  const fill = (label: string, text: string): Promise<void> =>
    pages.page.getByLabel(label, { exact: true }).fill(text);

  async function choose(label: string, option: string): Promise<void> {
    await pages.page.getByLabel(label, { exact: true }).click();
    await pages.page.locator('.ant-select-dropdown:visible').getByTitle(option).last().click();
  }

  async function look(page: Page, name: string, fullPage = false): Promise<void> {
    violations.push(...(await findViolations(page)));
    await page.screenshot({ path: join(SHOTS, `consent-${name}.png`), fullPage });
  }

  async function upload(content: Buffer, result: string): Promise<void> {
    const file = { name: 'consent.pdf', mimeType: 'application/pdf', buffer: content };
    await pages.page.locator('input[type=file]').setInputFiles(file);
    await pages.page.getByText(result).waitFor();
  }

  before(async (t) => {
    const store = (await startRqlited(t)).client;
    scene = await openConsentScene(t, store);
    peers = await SigningPeers.start(makeFolder(t));
    t.defer(() => peers.close());
    const clock = new FakeClock({ wallMs: Date.now() });
    const roles = ['dutyManager', 'clinician'];
    pages = await PagesBrowser.open({
      roles,
      displayName: '陈明',
      width: 1366,
      height: 768,
      database: store,
      clock,
    });
    t.defer(() => pages.close());
    scene.connect(pages.panel);
    await pages.goTo('consents');
    await pages.setLanguage('en');
    await pages.show({});
  });

  it('sets up a PKCS#11 token and a template', async () => {
    const { publicUrl, module, certificates, pin, timeStampUrl, trustedRoots } = peers.settingsFor('rsa');
    await setPublicAddress(pages, publicUrl);
    await pages.goTo('consents');
    await openTab(3);
    await pages.page.getByText('PKCS#11 token', { exact: true }).click();
    const values = {
      "Hospital's name in Chinese": '示范医院',
      "Hospital's name in English": 'Demo Hospital',
      'PKCS#11 module': module,
      'Token label': 'signing',
      'Key label': 'rsa',
      PIN: pin,
      'Certificate and intermediate CAs': certificates,
      'Time-stamp service address': timeStampUrl,
    };
    for (const [label, value = ''] of Object.entries(values)) await fill(label, value);
    await button('Save').click();
    await pages.page.locator('.ant-form-item-explain-error').getByText('Fill in this field').waitFor();
    await fill('Trusted root certificates', trustedRoots!);
    await pages.submit('**/api/consents/settings', () => button('Save').click());
    await approvePending(pages.panel);
    await button('Save').click();
    await button('Test the saved settings').waitFor();
    await openTab(1);
    await button('New template').click();
    await choose('Load a version or a sample', 'remote consultation');
    await button('Save as a new version').click();
    await button('Authorisation of a remote consultation').waitFor();
    assert.is((await readConsentSettings(scene.b.node.admin)).settings?.provider, 'pkcs11');
  });

  it('sends the form from the workspace during a call', async () => {
    const { panel, page } = pages;
    const { show } = await prepareScreenPop(panel);
    scene.connect(panel);
    const agents = EXAMPLE_DIRECTORY.agents
      .slice(0, 1)
      .map((one) => ({ ...one, id: '1001', account: 'someone-0' }));
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, agents });
    const caller = { kind: 'trunk', trunkId: 't', number: NUMBER };
    await show(
      [callOf(CALL_ID, { ...talkingAt('8001'), caller, openedWallMs: Date.now() })],
      [seatOf('8001', { state: 'talking', callId: CALL_ID })],
    );
    const { calls, seats } = panel.live.siteSnapshot();
    await pages.goTo('seat');
    await page.reload();
    await pages.show({ calls, seats });
    await button('Consent forms').click();
    await choose('Form', 'remote consultation');
    await choose('Clinician', '陈明');
    await fill('Details', '示范省人民医院心内科');
    await look(page, 'workspace');
    link = await catchSms(scene.readTexts, SIGNING_LINK, () => button('Send by SMS').click());
    assert.is((await listConsents(scene.b.node.admin))[0]?.callId, CALL_ID);
  });

  it('is signed by hand on a phone', async (t) => {
    const screen = { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true };
    const context = await pages.page
      .context()
      .browser()!
      .newContext({ ...screen, locale: 'en' });
    t.defer(() => context.close());
    const phone = await context.newPage();
    await phone.goto(new URL(link, scene.b.url).href);
    const code = await catchSms(scene.readTexts, CODE, () => phone.getByText('Send the code').tap());
    await phone.getByLabel('SMS code').fill(code);
    await look(phone, 'code');
    await phone.getByText('Continue').tap();
    const touch = await context.newCDPSession(phone);
    const draw = async (): Promise<void> => {
      await phone.locator('canvas').scrollIntoViewIfNeeded();
      const { x, y } = (await phone.locator('canvas').boundingBox())!;
      // The strokes of 王, as the coordinates of their ends and middles.
      for (const stroke of [
        [120, 34, 160, 30, 200, 28],
        [128, 68, 160, 66, 192, 63],
        [160, 31, 161, 66, 159, 102],
        [108, 106, 160, 102, 216, 104],
      ]) {
        for (const at of [0, 2, 4]) {
          const touchPoints = [{ x: x + stroke[at]!, y: y + stroke[at + 1]! }];
          await touch.send('Input.dispatchTouchEvent', {
            type: at === 0 ? 'touchStart' : 'touchMove',
            touchPoints,
          });
        }
        await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      }
      await phone.getByRole('checkbox').check();
    };
    await draw();
    await look(phone, 'phone', true);
    // Chromium may take a tap after a fast stroke for the end of a fling, and then sends no click.
    await phone.getByText('中文').click();
    await phone.getByText('远程会诊授权书').waitFor();
    await draw();
    await look(phone, 'phone.zh-CN', true);
    assert.is(await phone.evaluate('document.documentElement.scrollWidth'), 360);
    await phone.getByText('同意并签署').click();
    await phone.getByText('您的签名已提交').waitFor();
    assert.is((await phone.goto(new URL(link, scene.a.url).href))?.status(), 410);
  });

  it('is countersigned, and then verified by pdfsig and openssl ts, which refuse one changed byte', async () => {
    const { page } = pages;
    await pages.goTo('consents');
    await page.getByRole('link', { name: 'remote consultation' }).click();
    await page.getByRole('img', { name: 'Drawn signature' }).waitFor();
    await button('Countersign').click();
    await fill('New code from your authenticator', await nextTotp(pages.panel));
    await button('Countersign').click();
    await scene.until('the EMR has the form', () => scene.his.count('consent') === 1);
    await page.getByText('Filed in the EMR').waitFor();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      button('Download evidence').click(),
    ]);
    const files = unzipSync(await readFile(await download.path()));
    const signature = Buffer.from(files['consent/signature-value.bin']!);
    pdf = Buffer.from(files['consent/document.pdf']!);
    assert.match(Buffer.from(files['record.json']!).toString(), /"callId": "a-0001"[^]*consentCountersigned/);

    assert.match(
      peers.check('pdfsig a.pdf', { 'a.pdf': pdf }),
      /ETSI.CAdES.detached[^]*Total document signed[^]*Signature is Valid/,
    );
    assert.match(
      peers.check('pdftotext a.pdf -', {}),
      /王珅[^]*a-0001[^]*示范省人民医院心内科[^]*Authenticator code/,
    );
    peers.check(`pdftoppm -r 80 -png -singlefile a.pdf ${join(SHOTS, 'consent-pdf')}`, {});
    const stamp = Buffer.from(files['consent/time-stamp.der']!);
    for (const part of [signature, stamp]) assert.ok(pdf.includes(part.toString('hex')));
    assert.match(
      peers.check(VERIFY_STAMP, { 'time-stamp.der': stamp, 'signature-value.bin': signature }),
      'Verification: OK',
    );

    const change = (content: Buffer, at: number): Buffer =>
      Buffer.from(content).fill(content[at] === 0x31 ? 0x32 : 0x31, at, at + 1);
    const altered = change(pdf, pdf.lastIndexOf('endstream') - 20);
    assert.match(peers.check('pdfsig b.pdf', { 'b.pdf': altered }), 'Digest Mismatch');
    assert.match(
      peers.check(VERIFY_STAMP, { 'signature-value.bin': change(signature, 9) }),
      'Verification: FAILED',
    );
    await pages.goTo('consents');
    await openTab(2);
    await upload(altered, 'the file was changed');
    await upload(
      change(pdf, pdf.indexOf(stamp.toString('hex')) + 2 * stamp.length - 9),
      'time stamp is not valid',
    );
    await upload(Buffer.concat([pdf, Buffer.from('\n')]), 'the file was changed');
    await upload(Buffer.from('%PDF-1.3'), 'has no digital signature');
  });

  it('shows the pages accessibly in both languages, and records a withdrawal', async () => {
    const { page } = pages;
    for (const [language, suffix] of LANGUAGES) {
      await pages.goTo('consents');
      await pages.setLanguage(language);
      await pages.show({});
      await openTab(3);
      await page.locator('#signing_module').waitFor();
      await look(page, `settings${suffix}`);
      await openTab(2);
      await upload(pdf, 'test-tsa');
      await look(page, `verify${suffix}`);
      await openTab(1);
      await page.getByRole('tabpanel').locator('.ant-btn-link').click();
      await page.getByRole('dialog').waitFor();
      await look(page, `template${suffix}`);
      await page.keyboard.press('Escape');
      await openTab(0);
      await look(page, `list${suffix}`);
      await page.getByRole('tabpanel').getByRole('link').click();
      await page.locator('.consent-drawing').waitFor();
      await look(page, `form${suffix}`);
    }
    await button('Record a withdrawal').click();
    await fill('Reason', 'The patient has called.');
    await button('Record a withdrawal').click();
    await page.getByRole('heading', { name: 'Withdrawn' }).waitFor();
    assert.equal(violations, []);
  });
});
