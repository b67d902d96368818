/** The live transcript, the keyword alert, the Speech page and the stored transcript in a browser, without a lab site. */
import type { KeywordQuality } from '#appliance/business/patients/speech/schemas.js';
import { encodeALaw } from '#cluster/base/tone.js';
import type { TranscriptLine } from '#cluster/contracts/transcript.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement } from '#cluster/store/store-port.js';
import { EXAMPLE_DIRECTORY, exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { exampleSpeechStatus } from '#test/support/panel/example-speech.js';
import { EMPTY_CONTROL, WALL_MS } from '#test/support/panel/open-panel.js';
import { requestSigned, startRecordingSite } from '#test/support/panel/recording-site.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const SCREEN = { width: 1366, height: 768 };
const DAY_MS = 86_400_000;
const LINE_MS = 5000;
const KINDS = { 发热: 'intent', 呼吸困难: 'negated', 抽搐: 'emergency' } as const;
const CONVERSATION = [
  '您好，医院服务中心，请问有什么可以帮您？',
  '孩子从昨天晚上开始发热，三十九度',
  '孩子现在精神怎么样？',
  '没有呼吸困难，就是刚才抽搐了一下',
  '好的，请不要挂机，我马上为您转急救坐席',
];

function linesFrom(startWallMs: number): readonly TranscriptLine[] {
  return CONVERSATION.map((text, index) => ({
    id: `u${String(index)}`,
    speaker: index % 2 === 0 ? 'agent' : 'caller',
    startWallMs: startWallMs + index * LINE_MS,
    durationMs: 200 * text.length,
    text,
    marks: Object.entries(KINDS).flatMap(([word, kind]) =>
      text.includes(word) ? { start: text.indexOf(word), end: text.indexOf(word) + word.length, kind } : [],
    ),
  }));
}

async function screenshot({ page }: PagesBrowser, name: string): Promise<void> {
  await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/${name}.png` });
}

/** Checks the page and saves its picture for the user guide, in both languages. */
async function check(pages: PagesBrowser, name: string, prepare: () => Promise<void>): Promise<void> {
  const violations = [];
  for (const language of ['en', 'zh']) {
    await pages.setLanguage(language);
    await prepare();
    violations.push(...(await findViolations(pages.page)));
    await screenshot(pages, language === 'zh' ? `${name}.zh-CN` : name);
  }
  assert.equal(violations, []);
}

function reportSpeech({ panel }: PagesBrowser, speech: object | undefined): void {
  panel.answers.set('status', {
    ...(EMPTY_CONTROL['status'] as object),
    interfaces: [{ id: 'his' }],
    speech,
  });
}

spec('the transcript in the workspace', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let show: (call: object | undefined, seat?: object) => Promise<void>;
  /** The lines that call control has. */
  let known: readonly TranscriptLine[] = [];
  const lines = linesFrom(Date.now() - 30_000);
  const untilLines = (count: number): Promise<unknown> =>
    waitFor(
      `${String(count)} lines are shown`,
      async () => (await pages.page.locator('.transcript-line').count()) === count,
      // This may include loading the page.
      { deadlineMs: 30_000 },
    );
  const untilCommand = (method: string): Promise<unknown> =>
    waitFor(method, () => pages.panel.commands.findLast((one) => one.method === method)?.params ?? false);

  before({ deadlineMs: 120_000 }, async (t) => {
    pages = await PagesBrowser.open({ roles: ['agent'], ...SCREEN });
    t.defer(() => pages.close());
    const { panel } = pages;
    const pop = await prepareScreenPop(panel);
    panel.answers.set('directory', {
      ...EXAMPLE_DIRECTORY,
      agents: [{ ...EXAMPLE_DIRECTORY.agents[0], account: 'someone-0' }],
      dispositions: [
        { code: '1', names: { zh: '已解决', en: 'Resolved' } },
        { code: '2', names: { zh: '需要回访', en: 'Follow-up needed' } },
      ],
    });
    await panel.live.refreshDirectory();
    panel.answers.set('transcript', () => {
      const after = panel.commands.at(-1)?.params['after'];
      return { lines: known.slice(known.findIndex(({ id }) => id === after) + 1), disposition: '2' };
    });
    panel.records.push({ callId: 'c1', direction: 'inbound', caller: '1', department: 'reception' } as never);
    show = async (call, seat = { state: 'talking' }) => {
      const fields = { ...talkingAt('8001'), recording: 'recording', openedWallMs: Date.now() - 40_000 };
      const calls =
        call === undefined ? [] : [callOf('c1', { ...fields, transcriptLines: known.length, ...call })];
      await pop.show(calls, [seatOf('8001', { callId: 'c1', ...seat })]);
      const { nodes, seats, calls: shown } = panel.live.siteSnapshot();
      const speech = nodes[0]?.speech;
      const healthy = exampleSnapshot(0).nodes.map((node) =>
        speech === undefined ? node : { ...node, speech },
      );
      await pages.show({ nodes: healthy, seats, calls: shown });
    };
    await pages.goTo('seat');
  });

  it('is hidden while speech is off, and asks for nothing', async () => {
    await show({});
    await pages.page.locator('.call-note').waitFor();
    assert.is(await pages.page.getByRole('region', { name: '转写' }).count(), 0);
    assert.not(pages.panel.commands.some(({ method }) => method === 'transcript'));
  });

  it('shows new lines as they come, and keeps the earlier ones when another process takes the call over', async () => {
    reportSpeech(pages, { status: exampleSpeechStatus() });
    known = lines.slice(0, 2);
    await show({});
    await untilLines(2);
    known = lines.slice(2, 3);
    await show({});
    await untilLines(3);
    known = lines.slice(2);
    await show({});
    await untilLines(5);
    assert.equal(await pages.page.locator('.transcript-caller mark').allInnerTexts(), Object.keys(KINDS));
  });

  it('escalates or dismisses a keyword alert with one key press', async () => {
    const { panel, page } = pages;
    panel.answers.set('escalate', { outcome: 'done' });
    panel.answers.set('dismissKeywordAlert', { isDismissed: true });
    known = lines;
    await check(pages, 'transcript', async () => {
      await show({
        keywordAlert: { ruleId: 'emergency', phrase: '抽搐', sinceWallMs: lines[4]!.startWallMs - 1000 },
      });
      await untilLines(5);
      await page.getByText('王秀英').first().waitFor();
    });
    await page.keyboard.press('Alt+KeyE');
    assert.equal(await untilCommand('escalate'), { call: 'c1' });
    await page.getByText('已转为急救，请勿挂机').waitFor();
    await page.keyboard.press('Alt+KeyI');
    assert.equal(await untilCommand('dismissKeywordAlert'), { call: 'c1', isFalseAlarm: true });
  });

  it('reminds the agent of an emergency caller on hold', async () => {
    await check(pages, 'emergency-held', async () => {
      await show({ isEmergency: true, emergencyAlert: { kind: 'held', sinceWallMs: Date.now() - 65_000 } });
      await pages.page
        .getByText(/Your emergency caller is still on hold|您的急救来电仍处于保持状态/)
        .waitFor();
    });
  });

  it('warns when recognition fails', async () => {
    reportSpeech(pages, { problem: 'not responding' });
    await show({});
    await pages.page.getByText('语音识别暂不可用').waitFor();
    assert.is(await pages.page.locator('.transcript-line').count(), 5);
    reportSpeech(pages, { status: exampleSpeechStatus() });
  });

  it('fetches the last line in wrap-up, offers the disposition, and then forgets the text', async () => {
    const { panel, page } = pages;
    panel.answers.set('commandSeat', { outcome: 'dispositionOk' });
    await show(undefined, { state: 'wrapUp' });
    await page.getByRole('button', { name: /建议小结：需要回访/ }).waitFor();
    known = [...lines, { ...lines[4]!, id: 'late', text: '再见' }];
    await untilLines(6);
    await page.keyboard.press('Alt+Digit0');
    assert.equal(await untilCommand('commandSeat'), {
      seat: 'seat-8001',
      command: 'disposition',
      numbers: ['2'],
    });
    await show(undefined, { state: 'ready', callId: undefined });
    await untilLines(0);
    assert.equal(
      pages.errors.filter((error) => !/status of [45]\d\d/.test(error)),
      [],
    );
  });
});

/** Returns the records of a spoken phrase, and of what followed it after the given delays. */
function hitOf(
  wallMs: number,
  [word, source, outcome]: readonly string[],
  { answerMs, escalateMs, isFalse }: { answerMs?: number; escalateMs?: number; isFalse?: boolean },
): Statement[] {
  const callId = `call ${String(wallMs)}`;
  const trigger = (atMs: number, ...values: readonly (string | number | null)[]): Statement => [
    `INSERT INTO trigger_log (trigger_id, call_id, wall_ms, node, confidence, reason, input, word, source, outcome, undone_wall_ms)
      VALUES (?, ?, ?, 'a', 1, 'rule', ?, ?, ?, ?, ?)`,
    String(atMs),
    callId,
    atMs,
    ...values,
  ];
  const answer = (afterMs: number): Statement => [
    "INSERT INTO call_steps VALUES (?, ?, ?, 'answered', 'a', '{}')",
    callId,
    afterMs,
    wallMs + afterMs,
  ];
  return [
    trigger(wallMs, 'speech', word!, source!, outcome!, isFalse === true ? wallMs + 1 : null),
    ...(source === 'conversation' ? [answer(-20_000)] : []),
    ...(escalateMs === undefined ? [] : [trigger(wallMs + escalateMs, 'hotKey', '', 'call', 'done', null)]),
    ...(answerMs === undefined ? [] : [answer(answerMs)]),
  ];
}

spec('the Speech page', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let insert: (statements: readonly Statement[]) => Promise<void>;
  const poll = async (): Promise<void> => {
    pages.panel.live.start();
    pages.panel.live.stop();
    await pages.panel.clock.advance(1);
  };

  before({ deadlineMs: 120_000 }, async (t) => {
    const { client } = await startRqlited(t);
    await applyMigrations(client, { nowWallMs: Date.now(), deadlineMs: 30_000 });
    insert = (statements) => client.execute(statements, 30_000);
    pages = await PagesBrowser.open({
      roles: ['supervisor'],
      database: client,
      ...SCREEN,
      peer: async (nodeId) => ({ ...(await pages.panel.live.snapshot()), nodeId }),
    });
    t.defer(() => pages.close());
  });

  it('says how to enable speech when no node has it', async () => {
    await poll();
    await pages.goTo('speech');
    await pages.page.getByText('尚未安装语音包').waitFor();
    await pages.page.getByText('该时段内没有识别到急症关键词').waitFor();
    assert.equal(await findViolations(pages.page), []);
    await screenshot(pages, 'speech-off');
  });

  it('counts emergency hits, false alarms, and the time until an emergency agent answered', async () => {
    await insert([
      ...hitOf(WALL_MS - 100_000, ['昏迷', 'queue', 'done'], { answerMs: 3000 }),
      ...hitOf(WALL_MS - 200_000, ['昏迷', 'ivr', 'done'], { isFalse: true }),
      ...hitOf(WALL_MS - 300_000, ['胸痛', 'conversation', 'alerted'], { escalateMs: 4000, answerMs: 9000 }),
      // This call was later transferred to a colleague, but never escalated.
      ...hitOf(WALL_MS - 400_000, ['胸痛', 'conversation', 'alerted'], { answerMs: 60_000 }),
      ...hitOf(WALL_MS - 500_000, ['发热', 'ivr', 'moved'], { answerMs: 30_000 }),
      ...hitOf(WALL_MS - DAY_MS, ['昏迷', 'queue', 'done'], { answerMs: 4000 }),
    ]);
    const response = await pages.page.evaluate(() =>
      fetch('/api/speech/keywords?days=1').then((one) => one.json()),
    );
    const { total, routed, days } = response as KeywordQuality;
    assert.equal(total, {
      hits: 4,
      falseAlarms: 1,
      tooLate: 0,
      answered: 2,
      answerMedianMs: 3000,
      answerP95Ms: 9000,
    });
    assert.equal([routed, days.map(({ hits }) => hits)], [1, [4]]);
  });

  it('shows the nodes, the trends and what was skipped', async () => {
    const { panel, page } = pages;
    const words = ['胸痛', '昏迷', '呼吸困难', '胸痛', '抽搐'];
    await insert(
      Array.from({ length: 60 }, (_, index) =>
        hitOf(
          WALL_MS - Math.round(index ** 1.3 * 2_600_000) - 600_000,
          [
            words[index % 5]!,
            ['queue', 'ivr', 'conversation'][index % 3]!,
            index % 3 === 2 ? 'alerted' : 'done',
          ],
          index % 7 === 0
            ? { isFalse: true }
            : {
                answerMs: 2500 + ((index * 37) % 23) * 170 + (index % 3 === 2 ? 4000 : 0),
                ...(index % 3 === 2 ? { escalateMs: 2000 } : {}),
              },
        ),
      ).flat(),
    );
    for (const [minute, load] of [0.2, 0.3, 1, 0.6, 0.34].entries()) {
      const { counts } = exampleSpeechStatus();
      const agent = { ...counts.agent, skipped: minute < 2 ? 0 : 12 };
      reportSpeech(pages, { status: exampleSpeechStatus({ load, counts: { ...counts, agent } }) });
      await poll();
      await panel.tasks.find(({ name }) => name === 'speech load')!.run();
      await panel.clock.advance(minute < 4 ? 150_000 : 0);
    }
    await check(pages, 'speech', async () => {
      await pages.show({});
      await page.locator('.chart canvas').nth(3).waitFor();
    });
    await page.locator('.chart canvas').last().scrollIntoViewIfNeeded();
    await screenshot(pages, 'speech-load');
    assert.equal(await page.locator('td .bad-text').allInnerTexts(), ['12', '12', '12']);
    assert.equal(pages.errors, []);
  });
});

/** Returns 2 s of audio in which each party is as loud as syllables are while that party speaks. */
function speechLike(lines: readonly TranscriptLine[], startWallMs: number): Uint8Array {
  return Uint8Array.from({ length: 32_000 }, (_, index) => {
    const [speaker, wallMs] = [index < 16_000 ? 'caller' : 'agent', startWallMs + (index % 16_000) / 8];
    const isSpeaking = lines.some(
      (line) =>
        line.speaker === speaker && wallMs >= line.startWallMs && wallMs < line.startWallMs + line.durationMs,
    );
    return encodeALaw(
      isSpeaking ? Math.round(16_000 * Math.sin(index) * Math.sin(wallMs / 70) * Math.sin(wallMs / 530)) : 0,
    );
  });
}

spec('the stored transcript', { deadlineMs: 120_000 }, (it) => {
  it('is shown beside the player, which plays from a line that is clicked', async (t) => {
    const site = await startRecordingSite(t);
    const [officer, manager] = [await site.logIn('complianceOfficer'), await site.logIn('dutyManager')];
    const startWallMs = Date.now() - 3_600_000;
    const lines = linesFrom(startWallMs + 500);
    const audio = Array.from({ length: 13 }, (_, seq) => startWallMs + 2000 * seq).map((wallMs) => ({
      startWallMs: wallMs,
      durationMs: 2000,
      data: speechLike(lines, wallMs),
    }));
    await site.storePart({ partId: 'p1', callId: 'c1', generation: 1 }, audio);
    await site.addTranscript('c1', lines);
    const request = { callId: 'c1', reason: '急救来电复核', caseNumber: 'ZL-2026-0412' };
    const { requestId, grant } = await requestSigned(officer, request);
    await manager.call(`recording-requests/${requestId}/decision`, {
      decision: 'approve',
      approval: manager.sign(grant),
    });

    const pages = await PagesBrowser.open({ roles: ['complianceOfficer'], ...SCREEN });
    t.defer(() => pages.close());
    const { page } = pages;
    await page.route(/\/api\/(contacts|recordings|playbacks|retention)\//, async (route) => {
      const asked = route.request();
      const { range } = asked.headers();
      const response = await officer.send(
        asked.method() as 'GET',
        asked.url().replace(/^.*?\/api\//, ''),
        (asked.postDataJSON() as object | null) ?? undefined,
        range === undefined ? {} : { range },
      );
      const headers = Object.fromEntries(
        Object.entries(response.headers).map(([name, value]) => [name, String(value)]),
      );
      await route.fulfill({ status: response.statusCode, headers, body: response.rawPayload });
    });
    await pages.goTo('contacts/c1');
    await check(pages, 'stored-transcript', async () => {
      await pages.show({});
      await page.getByRole('button', { name: /^(Play|播\s?放)$/ }).click();
      await page.locator('.player-callee path[d^=M]').waitFor();
      await page.getByRole('button', { name: '0:15' }).click();
      await page.locator('[aria-current=true] .mark-emergency').waitFor();
      await page.locator('audio').evaluate((element) => (element as unknown as { pause(): void }).pause());
    });
    const seconds = await page
      .locator('audio')
      .evaluate((element) => (element as unknown as { currentTime: number }).currentTime);
    assert.ok(seconds >= 15.5, String(seconds));
  });
});
