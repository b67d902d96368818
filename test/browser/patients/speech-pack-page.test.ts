/** Uploading, installing, trying and declining a speech pack on the Speech page. */
import { aLawWav } from '#cluster/rules/speech/a-law-wav.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { exampleSpeechStatus } from '#test/support/panel/example-speech.js';
import { EMPTY_CONTROL, NO_PROMPTS } from '#test/support/panel/open-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makePack, makePackNode } from '#test/support/speech/fake-pack.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

spec('the speech pack in the panel', { deadlineMs: 120_000 }, (it) => {
  it('is uploaded, installed, tried and declined', async (t) => {
    const { client: database } = await startRqlited(t);
    await applyMigrations(database, { nowWallMs: Date.now(), deadlineMs: 30_000 });
    const { speechPacks, testSpeechPack, useSpeech } = makePackNode(t);
    const prompts = { ...NO_PROMPTS, speak: async () => ({ wav: Buffer.alloc(800), readings: [] }) };
    const pages = await PagesBrowser.open({ roles: ['operations'], database, speechPacks, prompts });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    panel.answers.set('useSpeech', useSpeech).set('testSpeechPack', testSpeechPack);
    panel.answers.set('testSpeech', { heard: '孩子今天胸痛', isEmergency: true, ms: 900 });
    panel.answers.set('status', {
      ...(EMPTY_CONTROL['status'] as object),
      speech: { status: exampleSpeechStatus() },
    });
    panel.live.start();
    panel.live.stop();
    await panel.clock.advance(1);
    const press = (name: string | RegExp) => page.getByRole('button', { name }).click();
    const upload = (buffer: Buffer) =>
      page
        .locator('input[accept=".pack"]:enabled')
        .setInputFiles({ name: 'speech.pack', mimeType: '', buffer });

    await pages.goTo('speech');
    await page.getByText('单独配置的识别引擎').waitFor();
    const pack = await makePack(t, 'whisper-small');
    for (const [file, reason] of [
      [Buffer.from('something else'), '不是适用于本版本的语音包'],
      [await makePack(t, 'own', 'minilm', null), '请向供应商索取已签名的语音包'],
      [pack.subarray(0, -1), '文件不完整或已损坏'],
    ] as const) {
      await upload(file);
      assert.not.match(await page.getByText(reason).innerText(), /[a-z]/);
    }
    await upload(pack);
    await Promise.all([
      page.waitForResponse((one) => one.url().endsWith('/speech/pack') && !one.ok()),
      press('安装到所有节点'),
    ]);
    await approvePending(panel);
    await press('安装到所有节点');
    await page.getByText('A · 已安装').waitFor();
    await press('语音测试');
    await page.getByText('识别为“孩子今天胸痛”，用时 900 毫秒，已按急救来电排队').waitFor();
    panel.answers.set('testMeaning', { keywords: ['胸痛'], verdict: 'emergency' });
    const clip = (name: string, seconds: number) => ({
      name,
      mimeType: 'audio/wav',
      buffer: aLawWav(Buffer.alloc(8000 * seconds, Uint8Array.of(0xaa, 0xaa, 0xaa, 0x2a, 0x2a, 0x2a))),
    });
    await page
      .locator('input[multiple]')
      .setInputFiles([clip('孩子今天胸痛.wav', 2), clip('0412.wav', 4), clip('long.wav', 13)]);
    await page.getByText('long.wav 超过 12 秒').waitFor();
    await page.getByLabel('实际内容: 0412.wav').fill('孩子昨天胸痛');
    await press('开始评测');
    await page.getByRole('row', { name: /2 \/ 2 8% 2 \/ 2，误报 0 .* 0.30 秒/ }).waitFor();
    assert.equal(await findViolations(page), []);
    await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/speech-pack.png`, fullPage: true });
    await press('不使用语音识别');
    await press(/确\s?定/);
    await page.getByText('本站点已确认不使用语音识别').waitFor();
    await panel.tasks.find(({ name }) => name === 'speech-pack')!.run();
  });
});
