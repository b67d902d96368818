/** The Models page and the agent's draft note in a browser, without a lab site. */
import { applyMigrations } from '#cluster/store/migrations.js';
import { EXAMPLE_DIRECTORY, exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { chatReply, serveModels, toneWav } from '#test/support/business/fake-models.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { exampleSpeechStatus } from '#test/support/panel/example-speech.js';
import { EMPTY_CONTROL } from '#test/support/panel/open-panel.js';
import { openPromptStore } from '#test/support/panel/open-prompt-store.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const COUNTS = { answered: 412, failed: 3, medianMs: 640, problem: null };

spec("the hospital's models in the panel", { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let server: Awaited<ReturnType<typeof serveModels>>;
  const shoot = (name: string) =>
    pages.page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/${name}.png` });

  before({ deadlineMs: 120_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    await applyMigrations(database, { nowWallMs: 0, deadlineMs: 30_000 });
    server = await serveModels(t);
    const { prompts } = openPromptStore(t);
    pages = await PagesBrowser.open({ roles: ['operations'], database, prompts, width: 1366, height: 768 });
    t.defer(() => pages.close());
  });

  it('are entered, approved and tested', async () => {
    const { page, panel } = pages;
    const models = { understanding: COUNTS, voice: { ...COUNTS, answered: 126, failed: 0 } };
    panel.answers.set('status', { ...(EMPTY_CONTROL['status'] as object), models });
    await pages.goTo('models');
    for (const name of ['language', 'voice'] as const)
      for (const [field, value] of Object.entries(server.settings[name]))
        await page.locator(`#models_${name}_${field}`).fill(value);
    for (const name of ['语义理解', '通话小结草稿', '自然语音'])
      await page.getByRole('switch', { name }).click();
    const save = () => page.getByRole('button', { name: /保\s*存/ }).click();
    await save();
    await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
    await approvePending(panel);
    await save();

    await page.getByRole('button', { name: '测试：语义理解' }).click();
    await page.getByText('MODEL_FAILED').waitFor();
    server.respond = () => ({ body: toneWav(500, 2.5) });
    await page.getByRole('button', { name: '测试：自然语音' }).click();
    await page.locator('audio[src]').waitFor();
    await shoot('models-test');
    await panel.tasks.find(({ name }) => name === 'natural prompts')!.run();
    for (const language of ['en', 'zh']) {
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByRole('progressbar').waitFor();
      assert.equal(await findViolations(page), []);
      await shoot(`models-${language}`);
    }
  });

  it('draft a note, which becomes part of the note only when the agent accepts it', async () => {
    const { page, panel } = pages;
    const pop = await prepareScreenPop(panel);
    await pages.changeUser(['agent']);
    const account = panel.identity.options.cache.accounts.at(-1)!.name;
    panel.answers.set('directory', {
      ...EXAMPLE_DIRECTORY,
      agents: [{ ...EXAMPLE_DIRECTORY.agents[0], account }],
    });
    await panel.live.refreshDirectory();
    const status = { interfaces: [{ id: 'his' }], speech: { status: exampleSpeechStatus() } };
    panel.answers.set('status', { ...(EMPTY_CONTROL['status'] as object), ...status });
    const line = { id: 'u1', speaker: 'caller', startWallMs: Date.now(), durationMs: 2000, marks: [] };
    panel.answers.set('transcript', { lines: [{ ...line, text: '我想把周三心内科的号改到周五' }] });
    await pop.show([callOf('c1', talkingAt('8001'))], [seatOf('8001', { callId: 'c1', state: 'talking' })]);
    const { nodes, seats, calls } = panel.live.siteSnapshot();
    const healthy = exampleSnapshot(0).nodes.map((node) => ({ ...node, speech: nodes[0]!.speech! }));
    await pages.goTo('seat', { nodes: healthy, seats, calls });

    const note = page.getByRole('textbox', { name: '通话小结' });
    const ask = () => page.getByRole('button', { name: '根据转写生成草稿' }).click();
    await note.fill('家属代办');
    await ask();
    await page.getByText('模型未能生成草稿').waitFor();
    server.respond = () =>
      chatReply({ request: '周三心内科改约', outcome: '已改到周五上午九点', followUp: '' });
    await ask();
    await page.getByText('已改到周五上午九点').waitFor();
    await shoot('suggested-note');
    assert.is(await note.inputValue(), '家属代办');
    await page.getByRole('button', { name: /^采\s*纳/ }).click();
    assert.is(await note.inputValue(), '家属代办\n来电事由：周三心内科改约\n处理结果：已改到周五上午九点');
  });
});
