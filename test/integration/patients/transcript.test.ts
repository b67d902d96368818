/**
 * The transcript of a real call, with a scripted FunASR server. The call arrives at node A, and node B serves the pages.
 * The tests continue one call, in order.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { KeywordQuality } from '#appliance/business/patients/speech/schemas.js';
import type { ControlCall } from '#cluster/contracts/call-control-status.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { linkDemoAgent } from '#ops/tooling/lab/demo-login.js';
import type { StoredTranscriptView } from '#web-admin/features/recording/recordings/schemas.js';
import { CallLab, rings } from '#test/support/box/call-lab.js';
import {
  clock,
  makeTestBox,
  NODE_ADDRESSES,
  RELAXED_TIMERS,
  runRedisCommand,
  SERVICE_ADDRESSES,
} from '#test/support/box/test-box.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { MAIN_NUMBER, StorySite, type ConnectedCall } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { FakeFunAsr } from '#test/support/speech/fake-funasr.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 30_000, intervalMs: 200 };
/** Every sentence contains this name, which occurs nowhere else. */
const NAME = '欧阳晓翀';
const SAID = {
  greeting: `${NAME}您好`,
  fever: `${NAME}从昨晚开始发热`,
  paused: `${NAME}的卡号是六二二二`,
  falseAlarm: `${NAME}昏迷了`,
  afterTakeover: `${NAME}现在抽搐了`,
};
const ALL_VALUES = `local all = {} for _, key in ipairs(redis.call('KEYS', '*')) do
  local read = ({ hash = 'HVALS', string = 'GET', set = 'SMEMBERS' })[redis.call('TYPE', key).ok]
  all[#all + 1] = read and redis.call(read, key) or key end return all`;

/** Returns a text as UTF-8, as JSON escapes, and in base64 at each of its three alignments. */
function formsOf(text: string): readonly string[] {
  const bytes = Buffer.from(text);
  const escaped = Array.from(text, (character) => `\\u${character.charCodeAt(0).toString(16)}`).join('');
  return [text, escaped, ...[0, 1, 2].map((skip) => bytes.toString('base64', skip, skip + bytes.length - 3))];
}

spec('the transcript of a call in the lab', { deadlineMs: 90_000 }, (it, before) => {
  const funasr = new FakeFunAsr();
  const { routing, telephony } = parseExampleCalls(parseSite(labSite()), true, true);
  const { box } = makeTestBox({
    hasDemoLogin: true,
    calls: { routing, telephony: linkDemoAgent(telephony) },
    site: RELAXED_TIMERS,
    speech: funasr.setting,
  });
  let site: StorySite;
  let agent: PanelBrowser;
  let client: RecordingClient;
  let call: ConnectedCall;
  let callId: string;

  const shown = (): Promise<readonly string[]> => agent.page.locator('.transcript-line p').allInnerTexts();
  const say = async (text: string, speaker: 'caller' | 'agent' = 'caller'): Promise<void> => {
    const [farm, , leg] = call[speaker];
    await funasr.say(farm, leg, text);
    await agent.page.locator(`.transcript-${speaker}`, { hasText: text }).waitFor();
  };
  const command = (name: string): Promise<unknown> =>
    site.lab.request('a', 'commandSeat', { seat: 'seat-8005', command: name });

  before({ deadlineMs: 180_000 }, async (t) => {
    await funasr.start(t);
    const lab = await CallLab.start(t, box);
    site = new StorySite(box, lab);
    await lab.openCarrier();
    const phone = await site.registerPhone('8005');
    await lab.logIn(phone, '1001');
    agent = await PanelBrowser.open(box);
    t.defer(() => agent.close());
    agent.page.setDefaultTimeout(20_000);
    await agent.page.goto(`https://${SERVICE_ADDRESSES.b}:8443/#/seat`);
    await agent.page.getByRole('button', { name: /^坐\s?席$/ }).click();
    await agent.page.locator('.my-seat').waitFor();
    await waitFor(
      'the recogniser is ready',
      async () => {
        const { speech } = await box.requestCallControl('a', 'status');
        return speech?.status?.state === 'ready' || notYet(speech);
      },
      { deadlineMs: 20_000 },
    );
    client = await RecordingClient.open(box, NODE_ADDRESSES['b']!);
    const callerLeg = await site.dial(MAIN_NUMBER, '13800130133');
    await lab.until(lab.phones, '8005', undefined, rings, 'the notice has ended', 30_000);
    call = await site.answer(phone, callerLeg);
    callId = (await lab.request<readonly ControlCall[]>('a', 'calls'))[0]!.callId;
  });

  it('shows both speakers on the other node, and nothing that is said during a pause', async () => {
    await say(SAID.greeting, 'agent');
    await say(SAID.fever);
    // The suggestion stays hidden until wrap-up.
    await agent.page
      .locator('.wrap-up button', { hasText: '建议小结：需要回访' })
      .waitFor({ state: 'attached' });
    await command('pauseRecording');
    await agent.page.getByText('录音已暂停，这段对话不显示也不保存').waitFor();
    await funasr.say(site.lab.trunk, call.callerLeg, SAID.paused);
    await waitFor('the sentence is recognised', () => funasr.script.length === 0, SLOW);
    await command('record');
    await say(SAID.falseAlarm);
    assert.equal(await shown(), [SAID.greeting, SAID.fever, SAID.falseAlarm]);
  });

  it('marks a false alarm with one key', async () => {
    await agent.page.getByText('检测到急症关键词：昏迷').waitFor();
    await agent.page.keyboard.press('Alt+KeyI');
    await agent.page.locator('.keyword-alert').waitFor({ state: 'detached' });
    await agent.page.getByText('已标记为误报').waitFor();
    assert.is((await site.lab.request<readonly ControlCall[]>('a', 'calls'))[0]?.isEmergency, false);
  });

  it('has no spoken text in Redis', async () => {
    const { redisOwn } = parseSite(labSite()).ports;
    const values = await runRedisCommand(box, 'a', redisOwn, 'EVAL', ALL_VALUES, '0');
    assert.ok(values.includes('昏迷'), 'the search finds the configured phrase in the call state');
    assert.equal(
      formsOf(NAME).filter((form) => values.includes(form)),
      [],
    );
  });

  it('continues after a takeover, and escalates with one key', async () => {
    const emergencyPhone = await site.logInAgent('8002', 'b');
    // The partner copies a stored line within about 2 s.
    await clock.sleep(3000);
    await box.kill('a');
    await site.untilCallCount('b', 1);
    await site.lab.waitForTwoWayAudio(call.caller, call.agent);
    await say(SAID.afterTakeover);
    assert.equal(await shown(), [SAID.greeting, SAID.fever, SAID.falseAlarm, SAID.afterTakeover]);
    await agent.page.getByText('检测到急症关键词：抽搐').waitFor();
    await agent.page.keyboard.press('Alt+KeyE');
    await site.answer(emergencyPhone, call.callerLeg);
    await site.lab.untilConversations();
    await site.lab.trunk.command({ do: 'hangUp', call: call.callerLeg });
  });

  it('counts both hits for the Speech page', async () => {
    const { total } = await waitFor(
      'the escalated call is counted',
      async () => {
        const quality = await client.call<KeywordQuality>('dutyManager', 'speech/keywords');
        return quality.total.answered > 0 ? quality : notYet(quality.total);
      },
      SLOW,
    );
    assert.equal([total.hits, total.falseAlarms, total.answered], [2, 1, 1]);
  });

  it('has stored the lines from both nodes with the recording', async () => {
    await waitFor(
      'the transcript parts of both nodes are indexed',
      async () => {
        const parts = (await client.search({ callId }))[0]?.parts ?? [];
        return (
          new Set(parts.flatMap(({ isTranscript, node }) => (isTranscript ? node : []))).size === 2 ||
          notYet(parts)
        );
      },
      SLOW,
    );
    await client.grant({ callId });
    const { playbackId } = await client.openPlayback(callId);
    const stored = await client.call<StoredTranscriptView>(
      'complianceOfficer',
      `playbacks/${playbackId}/transcript`,
    );
    assert.equal(
      [stored.lines.map(({ text }) => text), stored.isIncomplete],
      [[SAID.greeting, SAID.fever, SAID.falseAlarm, SAID.afterTakeover], false],
    );
  });

  it('has written no spoken text to any disk or log', async () => {
    // The disks are ext4 images, so the search includes deleted files, the store and the audit log.
    const controls = ['transcriptViewed', '"isTranscript":true', 'recorder is ready'];
    const search = 'sync; tar -Scf - -C "$0" . 2>/dev/null | LC_ALL=C grep -aoF "$1" | sort -u';
    const patterns = [...formsOf(NAME), ...controls].join('\n');
    const { stdout } = await promisify(execFile)('sh', ['-c', search, box.stateFolder, patterns]);
    assert.equal(stdout.trim().split('\n').sort(), controls.sort());
  });

  it('has logged no browser errors', () => {
    assert.equal(
      agent.errors.filter((error) => !/status of [45]\d\d/.test(error)),
      [],
    );
  });
});
