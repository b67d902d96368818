/** The pages for chats and SMS conversations in a browser, on a real store. The agent uses only the keyboard. */
import { join } from 'node:path';
import { planAddMessage } from '#appliance/business/channels/conversations/index.js';
import { FakeClock } from '#cluster/base/clock.js';
import { findOutOfView } from '#test/support/browser/find-clipped.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { openInboxScene } from '#test/support/panel/inbox-scene.js';
import { FAMILY_NUMBER } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { waitFor } from '#test/support/wait.js';

const MARKUP = '<img src=x onerror=alert(1)>';

spec('conversations in a browser', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let scene: Awaited<ReturnType<typeof openInboxScene>>;

  const log = () => pages.page.getByRole('log');
  const showSeats = (): Promise<void> =>
    pages.show({ seats: pages.panel.live.siteSnapshot().seats, calls: [] });
  const press = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await pages.page.keyboard.press(key);
  };

  /** Checks a view's accessibility and takes its screenshot in both languages, ending in English. */
  async function inspect(name: string, route: string, prepare: () => Promise<unknown>): Promise<void> {
    for (const language of ['zh', 'en']) {
      await pages.goTo(route);
      await pages.setLanguage(language);
      await showSeats();
      await prepare();
      const violations = await findViolations(pages.page);
      const file = `${name}${language === 'zh' ? '.zh-CN' : ''}.png`;
      await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', file) });
      assert.equal(violations, []);
    }
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    pages = await PagesBrowser.open({
      roles: ['agent', 'supervisor'],
      departments: ['reception', 'pharmacy'],
      displayName: '王芳',
      clock: new FakeClock({ wallMs: Date.now() }),
      database,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    await pages.panel.server.ready();
    scene = await openInboxScene(t, database, pages.panel);
    await scene.queueChat('chat', '孩子明天上午复查，需要空腹吗？', {
      phone: FAMILY_NUMBER,
      patientRef: 'mother',
    });
    await scene.dispatch(['1001']);
    await scene.centre.smsReply({ from: FAMILY_NUMBER, text: '请问停车场在哪个门？' });
    await waitFor('the SMS has an agent', async () => {
      await scene.nodes.tick();
      await scene.dispatch(['1001']);
      return (
        (await database.query(["SELECT 1 FROM conversations WHERE state = 'active'"], 'weak', 10_000))
          .length === 2
      );
    });
    await scene.write('urgent', '我爸胸口疼，出了很多汗');
    await scene.dispatch(['1001']);
    const reply = { id: 'r', sender: 'agent', author: '1001', text: '请立即拨打120' } as const;
    await scene.conversations.write([
      planAddMessage(dataKey, 'urgent', { ...reply, wallMs: pages.panel.clock.wallMs() }),
    ]);
    await scene.queueChat('waiting');
    await scene.dispatch(['1001']);
  });

  it('sends a canned and a typed reply, and shows the card and the history', async () => {
    const { page } = pages;
    await pages.goTo('seat');
    await showSeats();
    await log().getByText('需要空腹吗').waitFor();
    await press('Alt+V');
    await page.locator('.composer textarea:focus').waitFor();
    await page.keyboard.type('/问候');
    await page.getByRole('option', { name: /问候/ }).waitFor();
    await press('Enter', 'Enter');
    await page.keyboard.type('需要空腹 8 小时，可以少量喝水。');
    await press('Enter');
    await waitFor(
      'both replies are stored',
      async () => (await scene.conversations.readMessages('chat')).length === 5,
    );
    await scene.write('chat', '好的，那早上的药还吃吗？');
    await scene.dispatch(['1001']);
    await log().getByText('药还吃吗').waitFor();
    assert.match(await log().innerText(), /很高兴为您服务[^]*少量喝水[^]*药还吃吗/);
    await inspect('conversation', 'seat', async () => {
      await page.locator('.patient-card', { hasText: '王秀英' }).waitFor();
      await page.locator('.contact-history button').waitFor();
      await log().getByText('药还吃吗').waitFor();
    });
    await page.locator('.contact-history button').press('Enter');
    await page.getByRole('dialog').getByText('停车场').waitFor();
    await press('Escape');
  });

  it('keeps the reply and the patient in place when an emergency arrives, with one strip', async () => {
    const { page, panel } = pages;
    const needed = ['.patient-card h2', '.composer textarea', '.composer-actions', '.conversation-actions'];
    const place = () => page.locator('.composer textarea').boundingBox();
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    assert.equal(await findOutOfView(page, ...needed), []);
    panel.answers.set('deskAbilities', { canBook: false, canCancel: false, canRegister: false });
    panel.answers.set('deskSchedule', { appointments: [], openChanges: [], isStale: false });
    await press('Alt+A');
    assert.equal(await findOutOfView(page, '.desk-patient', ...needed), []);
    await press('Alt+A');
    await page.locator('.desk-open').waitFor({ state: 'detached' });
    const calm = await place();
    const oldestWallMs = Date.now();
    const unattended = [{ departmentId: 'reception', count: 1, oldestWallMs }];
    const { seats, emergencies } = panel.live.siteSnapshot();
    await scene.write('urgent', '他现在喘不上气');
    await scene.dispatch(['1001']);
    await pages.show({
      seats,
      calls: [],
      emergencies: { ...emergencies, waiting: 1, oldestWallMs, unattended },
    });
    await page.getByText('Open emergencies: 1').waitFor();
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/conversation-strip.png') });
    assert.equal(await findOutOfView(page, ...needed), []);
    assert.equal(await place(), calm);
    const signals = ':is(.site-light-emergency, .ant-alert-error):visible:not(.emergency-strip *)';
    assert.is(await page.locator(signals).count(), 0);
    await page.locator('.conversation-emergency').click();
    await log().getByText('喘不上气').waitFor();
    assert.equal(
      await findOutOfView(page, ...needed.slice(1), '.emergency-strip a', '.message:last-child'),
      [],
    );
    await page.locator('.conversation-tabs button').nth(1).click();
    await log().getByText('药还吃吗').waitFor();
    await showSeats();
  });

  it('keeps a draft for each conversation, shows markup as text, transfers and ends', async () => {
    const { page } = pages;
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await scene.write('urgent', MARKUP);
    await scene.dispatch(['1001']);
    await page.locator('.composer textarea').fill('草稿');
    await press('Alt+V');
    await page.locator('.composer textarea:focus:placeholder-shown').waitFor();
    await page.getByRole('button', { name: /^SMS/ }).press('Enter');
    await log().getByText('停车场').waitFor();
    await press('F9');
    await page.locator('.conversation-choices button:focus').waitFor();
    await press('1');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await page.locator('.conversation-emergency').press('Enter');
    await log().getByText(MARKUP).waitFor();
    assert.is(await log().locator('img').count(), 0);
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/conversation-emergency.png') });
    await scene.dispatch(['1001', '1002']);
    await press('F8');
    await page.locator('.conversation-choices button:focus').waitFor();
    assert.equal(await findViolations(page), []);
    await press('ArrowDown', 'ArrowDown', 'Enter');
    await page.locator('.conversation-emergency').waitFor({ state: 'hidden' });
    assert.equal(await scene.whereAre('urgent'), ['1002']);
    await page.locator('.conversation-tabs button').nth(1).press('Enter');
    await page.locator('.composer textarea', { hasText: '草稿' }).waitFor();
    await scene.write('chat', '我妈突然很难受');
    await scene.dispatch(['1001']);
    await page.getByText('Ask the patient, and press F4').waitFor();
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/conversation-hint.png') });
    const escalated = page.waitForResponse(/chat\/emergency$/);
    await press('F4');
    assert.is((await escalated).status(), 200);
  });

  it('lists the conversations for a supervisor, who edits a limit and the canned replies', async () => {
    const { page } = pages;
    await scene.queueChat('late', '这个药饭前吃还是饭后吃');
    await scene.setSeats('ready', 'talking');
    await scene.dispatch(['1001', '1002']);
    await inspect('conversations', 'supervisor', () =>
      page.locator('.console-lists tbody .plain-link').nth(3).waitFor(),
    );
    await page
      .getByRole('row', { name: /李娜.*Emergency/ })
      .locator('.plain-link')
      .click();
    await log().getByText('胸口疼').waitFor();
    await press('Escape');
    await page.getByTitle('Change limit').first().click();
    await page.getByRole('spinbutton').fill('5');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('button', { name: '/ 5' }).waitFor();
    await pages.goTo('canned-replies');
    await page.getByRole('button', { name: 'Edit Pharmacy' }).click();
    await page.getByRole('button', { name: 'Add a reply' }).click();
    await page.getByRole('textbox', { name: 'Title' }).fill('取药');
    await page.getByRole('textbox', { name: 'Text' }).fill('请到门诊一楼药房取药。');
    assert.equal(await findViolations(page), []);
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/canned-replies.png') });
    await page.getByRole('button', { name: 'Save' }).click();
    await page.locator('.ant-card', { hasText: '请到门诊一楼药房取药。' }).waitFor();
    // The agent's panels may still ask about a conversation that has just been passed on.
    assert.equal(
      pages.errors.filter((error) => !error.includes('404')),
      [],
    );
  });

  it('keeps sounding for an emergency during a call, lets the agent take it, and asks for an outcome', async () => {
    const { page, panel } = pages;
    const dialog = page.getByRole('dialog');
    const shoot = async (name: string): Promise<void> => {
      assert.equal(await findViolations(page), []);
      await page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/${name}.png`) });
    };
    await scene.conversations.write([['DELETE FROM conversations'], ['DELETE FROM emergencies']]);
    await scene.setSeats('talking', 'loggedOut');
    await scene.dispatch(['1001']);
    await pages.goTo('seat');
    await pages.setLanguage('zh');
    const seats = panel.live.siteSnapshot().seats.map((seat) => ({ ...seat, callId: 'k' }));
    await pages.show({ seats, calls: [] });
    await page.evaluate('window.tones = 0; OscillatorNode.prototype.stop = () => { window.tones += 1; }; 0');
    await scene.write('night', '我爸晕倒了叫不醒');
    await scene.dispatch(['1001']);
    await page.getByText('有急救会话无人接待').waitFor();
    await waitFor('the sound repeats', () => page.evaluate<boolean>('window.tones >= 2'), {
      deadlineMs: 40_000,
    });
    await shoot('conversation-offer');
    await page.getByRole('button', { name: '我来回复' }).press('Enter');
    await log().getByText('叫不醒').waitFor();
    await page.getByText('不是来电者的').waitFor();
    const strip = page.locator('.emergency-strip');
    await strip.getByText('有急救会话等待您回复').waitFor();
    assert.is(await strip.getByText('暂无等待处理的急救').isVisible(), false);
    await page.locator('.composer textarea').fill('请稍等');
    await page.locator('.composer textarea').press('Enter');
    await strip.getByText('暂无等待处理的急救').waitFor();
    await press('F9');
    await dialog.getByText('回复患者不等于处理完毕').waitFor();
    await page.locator('.conversation-choices button:focus').waitFor();
    await shoot('conversation-outcome');
    await press('1');
    await dialog.waitFor({ state: 'hidden' });
    assert.equal(await scene.whereAre('night'), ['1001']);
    await press('F9');
    await page.locator('.conversation-choices button:focus').waitFor();
    await press('3');
    await dialog.getByText('选择小结代码').waitFor();
    await page.locator('.conversation-choices button:focus').waitFor();
    await press('1');
    await page.locator('.conversation-emergency').waitFor({ state: 'hidden' });
    assert.equal(await scene.whereAre('night'), ['ended']);
  });
});
