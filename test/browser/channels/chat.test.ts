/** The chat widget and its settings page in a browser, against real listeners and business processes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { readChatSettings } from '#appliance/business/channels/chat/index.js';
import { planAddMessage } from '#appliance/business/channels/conversations/index.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { launchBrowser } from '#test/support/browser/launch-browser.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { openChatScene, type ChatScene } from '#test/support/business/chat-scene.js';
import { projectRoot } from '#test/support/project-files.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { waitFor } from '#test/support/wait.js';

const DEADLINE_MS = 100_000;
const DESKTOP = { viewport: { width: 1366, height: 768 } };
const WECHAT = {
  viewport: { width: 375, height: 667 },
  isMobile: true,
  hasTouch: true,
  locale: 'zh-CN',
  userAgent:
    'Mozilla/5.0 (Linux; Android 10) AppleWebKit/537.36 Chrome/86.0 Mobile Safari/537.36 MicroMessenger/8.0',
};
const INJECTION = '<img src=x onerror="window.hacked=1"><script>window.hacked=1</script>';

let store: StorePort;
let browser: Browser;
let scene: ChatScene;

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const shown = (page: Page, text: string): Locator => page.getByRole('log').getByText(text);

async function say(page: Page, text: string): Promise<void> {
  await page.locator('textarea').fill(text);
  await page.keyboard.press('Enter');
}

async function shoot(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/${name}.png`) });
  assert.equal(await findViolations(page), []);
}

async function sendAsAgent(text: string): Promise<void> {
  const [row] = await store.query(
    ['SELECT id FROM conversations ORDER BY revision DESC LIMIT 1'],
    'weak',
    5000,
  );
  const message = { id: text, sender: 'agent', text, wallMs: Date.now() } as const;
  await store.execute([planAddMessage(dataKey, String(row?.['id']), message)], 5000);
  await scene.b.node.panel('announceConversations');
}

spec('web chat in a browser', { deadlineMs: DEADLINE_MS }, (it, before) => {
  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    store = (await startRqlited(t)).client;
    const widget = readFileSync(join(projectRoot, 'artefacts/programs/chat-widget.js'));
    scene = await openChatScene(t, store, { widget });
    browser = await launchBrowser({
      isHeadlessShell: true,
      args: ['--disable-features=LocalNetworkAccessChecks'],
    });
    t.defer(() => browser.close());
  });

  it('looks up an appointment in both languages, and continues after a reload', async () => {
    const texts = [
      {
        query: '',
        suffix: '.zh-CN',
        open: '在线咨询',
        lookup: '查询我的预约',
        phone: '请输入就诊人在本院登记',
        code: '短信验证码',
        birth: '就诊人的出生日期',
      },
      {
        query: '?lang=en',
        suffix: '',
        open: 'Online chat',
        lookup: 'My appointments',
        phone: 'To protect',
        code: 'a code by SMS',
        birth: 'date of birth',
      },
    ];
    for (const [index, { query, suffix, open, lookup, phone, code, birth }] of texts.entries()) {
      const page = await browser.newPage(DESKTOP);
      await page.goto(`${scene.a.url}${query}`);
      await button(page, open).click();
      await button(page, lookup).click();
      await shown(page, phone).waitFor();
      await say(page, '13800138000');
      await shown(page, code).waitFor();
      await page.reload();
      await shown(page, code).waitFor();
      await say(page, await scene.readCode(index + 1));
      await shown(page, birth).waitFor();
      await say(page, '19800517');
      await shown(page, '心内科').waitFor();
      await page.locator('#sms:not(:empty)').waitFor();
      await shoot(page, `chat-widget${suffix}`);
      await page.close();
    }
  });

  it('books by words and buttons in both languages, and a double click confirms nothing', async () => {
    const runs = [
      {
        options: WECHAT,
        path: 'chat/',
        name: 'chat-booking.zh-CN',
        request: '我要挂后天消化内科的号',
        texts: {
          phone: '手机号',
          code: '短信验证码',
          birth: '出生日期',
          confirm: '确认办理',
          done: '预约成功',
        },
      },
      {
        options: { viewport: WECHAT.viewport, locale: 'en-GB' },
        path: 'chat/?lang=en',
        name: 'chat-booking',
        request: 'Book gastroenterology in 4 days',
        texts: {
          phone: 'To protect',
          code: 'a code by SMS',
          birth: 'date of birth',
          confirm: 'Go ahead',
          done: 'is booked',
        },
      },
    ];
    for (const [index, { options, path, name, request, texts }] of runs.entries()) {
      const phone = `1390000200${String(index)}`;
      scene.his.patients = [
        ...scene.his.patients,
        { id: phone, name: '张敏', birthDate: '1975-03-02', phones: [phone] },
      ];
      const page = await browser.newPage(options);
      await page.goto(`${scene.a.url}${path}`);
      await say(page, request);
      await page.getByRole('button', { name: '10:00' }).click();
      await shown(page, texts.phone).waitFor();
      await say(page, phone);
      await shown(page, texts.code).waitFor();
      const sms = () => scene.centre.smsReceived().find(({ to }) => to.endsWith(phone))?.text;
      await say(page, /\d{6}/.exec(await waitFor('the code arrives', sms))![0]);
      await shown(page, texts.birth).waitFor();
      await page.clock.install();
      // A running clock could pass the moment of the pause before the browser gets the command.
      const pauseWallMs = Date.now();
      await page.clock.setFixedTime(pauseWallMs);
      await page.clock.pauseAt(pauseWallMs);
      await page.clock.setSystemTime(pauseWallMs);
      await say(page, '1975-03-02');
      // Two taps are not always reported as a double click, so the new button must not be usable at once.
      assert.ok(await button(page, texts.confirm).isDisabled());
      await page.clock.resume();
      await waitFor('the button is enabled', () => button(page, texts.confirm).isEnabled());
      await button(page, texts.confirm).dispatchEvent('click', { detail: 2 });
      await shoot(page, name);
      assert.is(scene.his.count('book'), index);
      await button(page, texts.confirm).click();
      await shown(page, texts.done).waitFor();
      await page.close();
    }
    assert.equal(
      scene.his.received.filter((one) => one.startsWith('book')),
      ['book GAST-2-10', 'book GAST-4-10'],
    );
  });

  it('works on another website only if that is allowed, and under a strict content security policy', async () => {
    const page = await browser.newPage(DESKTOP);
    const listener = new URL(scene.b.url).origin;
    await page.route(`${scene.a.url}embed`, (route) =>
      route.fulfill({
        headers: { 'content-type': 'text/html', 'content-security-policy': `default-src ${listener}` },
        body: `<html lang="en"><body><script src="${listener}/chat/widget.js" async></script>`,
      }),
    );
    const [error] = await Promise.all([page.waitForEvent('pageerror'), page.goto(`${scene.a.url}embed`)]);
    assert.match(error.message, 'PUBLIC_ORIGIN_REFUSED');
    await scene.configure({ allowedOrigins: [scene.a.url] });
    await page.reload();
    await button(page, 'Online chat').press('Enter');
    await page.keyboard.type('opening hours\n');
    await shown(page, '发热门诊').waitFor();
    assert.is((await page.getByRole('dialog').boundingBox())?.width, 380);
    await page.keyboard.press('Escape');
    await sendAsAgent('Are you there?');
    await page.locator('button:focus', { hasText: '1 new messages' }).waitFor();
    await page.close();
  });

  it('fills a phone, shows markup as text, and keeps every message once across an outage and a failover', async () => {
    const page = await browser.newPage(WECHAT);
    page.on('dialog', (dialog) => void dialog.accept());
    await page.goto(`${scene.a.url}chat/`);
    await say(page, '门诊几点上班？');
    await shown(page, '发热门诊').waitFor();
    await shoot(page, 'chat-phone');
    assert.equal(await page.getByRole('main').boundingBox(), { x: 0, y: 0, ...WECHAT.viewport });
    await button(page, '转人工').click();
    await page.getByText('正在排队').waitFor();
    await sendAsAgent(INJECTION);
    await shown(page, INJECTION).waitFor();
    // The first message is stored, but no answer reaches the browser.
    await page.route('**/chat/send', (route) =>
      route
        .fetch()
        .then(() => route.abort())
        .catch(() => undefined),
    );
    await say(page, '第一条');
    await say(page, '第二条');
    await page.getByText('正在重新连接').waitFor();
    await page.reload();
    scene.failOver();
    await page.unroute('**/chat/send');
    await say(page, '第三条');
    await shown(page, '发送中').last().waitFor({ state: 'detached' });
    await button(page, '结束咨询').click();
    await shown(page, '本次咨询已结束').waitFor();
    const own = await page.locator('.patient p').allTextContents();
    assert.equal(own, ['门诊几点上班？', '转人工', '第一条', '第二条', '第三条']);
    assert.is(await page.evaluate('window.hacked'), undefined);
    await button(page, '开始新的咨询').click();
    assert.equal([await page.locator('.row').count(), await page.evaluate('localStorage.length')], [1, 0]);
    await page.close();
  });

  it('says that a node is busy, repeats the message, and shows the node an emergency that waits behind it', async () => {
    for (const [query, busy] of [
      ['', '当前繁忙'],
      ['?lang=en', 'It is busy'],
    ] as const) {
      const page = await browser.newPage(query === '' ? WECHAT : { ...WECHAT, locale: 'en' });
      await page.route('**/chat/send', (route) =>
        route.request().postData()?.includes('救命') === true
          ? route.continue()
          : route.fulfill({ status: 503, headers: { 'retry-after': '1' }, json: { code: 'PUBLIC_BUSY' } }),
      );
      await page.goto(`${scene.b.url}chat/${query}`);
      await say(page, '门诊几点上班？');
      await page.getByText(busy).waitFor();
      await say(page, '救命');
      await shown(page, '120').first().waitFor();
      assert.equal(await page.locator('.patient p').allTextContents(), ['门诊几点上班？', '救命']);
      await page.close();
    }
  });

  it('tells the patient to call 120 after an emergency keyword, and takes a number for a callback', async () => {
    const page = await browser.newPage(WECHAT);
    await page.goto(`${scene.b.url}chat/`);
    await say(page, '我爸胸口疼');
    await shown(page, '请立即拨打 120').waitFor();
    const number = page.getByLabel('留下电话号码');
    await number.fill('1380');
    await button(page, '立即回电').click();
    await page.getByText('带区号的固定电话').waitFor();
    await shoot(page, 'chat-emergency');
    await number.fill('13800138000');
    await button(page, '立即回电').click();
    await number.waitFor({ state: 'hidden' });
    assert.is(await page.locator('.row.bot').count(), 1);
    await page.close();
  });

  it('calls a verified patient back with one tap', async () => {
    const page = await browser.newPage(WECHAT);
    await page.goto(`${scene.b.url}chat/`);
    await say(page, '门诊几点上班？');
    await page.locator('.row.bot').nth(1).waitFor();
    const verify =
      'UPDATE conversations SET phone = ? WHERE created_wall_ms = (SELECT MAX(created_wall_ms) FROM conversations)';
    await store.execute([[verify, dataKey.encrypt('conversations.phone', '+8613812345678')]], 5000);
    await say(page, '我胸口疼');
    await button(page, '立即回电').waitFor();
    assert.is(await page.getByLabel('留下电话号码').inputValue(), '+86138****5678');
    await button(page, '立即回电').click();
    await shown(page, '13812345678').waitFor();
    await page.close();
  });

  it('lets an operator change the settings, and shows a wrong value on its field', async (t) => {
    const pages = await PagesBrowser.open({
      roles: ['operations'],
      displayName: '李娜',
      width: 1366,
      height: 768,
      database: store,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const { node, listener } = scene.b;
    await listener.refresh();
    for (const name of ['status', 'reloadSettings'])
      panel.answers.set(name, () => node.business.panelMethods[name]?.(panel.commands.at(-1)?.params ?? {}));
    const heartbeat = setInterval(() => void listener.refresh(), 5000);
    t.defer(() => clearInterval(heartbeat));
    await pages.goTo('web-chat');
    await pages.setLanguage('en');
    await pages.show({});
    await page.getByLabel('Allowed websites').fill('www.hospital.example/index');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.locator('.ant-form-item-explain-error', { hasText: 'without a path' }).waitFor();
    await page.getByLabel('Allowed websites').fill('https://www.hospital.example');
    await page.getByLabel('Reverse proxies').fill('10.20.0.8');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
    await approvePending(panel);
    assert.equal((await readChatSettings(node.admin)).settings.allowedOrigins, [
      'https://www.hospital.example',
    ]);
    await page.getByText('A: listener running').waitFor();
    // The user guide's screenshots show a site whose other nodes answer too.
    const nodes = ['a', 'b', 'd'].map((nodeId) => ({ nodeId, result: { isListening: true, refused: 0 } }));
    await page.route('**/api/chat/status', (route) =>
      route.fulfill({ json: { nodes, openChats: 12, publicArticles: 4 } }),
    );
    for (const [language, suffix] of [
      ['en', ''],
      ['zh', '.zh-CN'],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByText('https://chat.hospital.example/chat/widget.js').waitFor();
      await page.locator('.ant-statistic').first().waitFor();
      await shoot(page, `web-chat${suffix}`);
    }
  });
});
