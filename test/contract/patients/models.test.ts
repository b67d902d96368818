/** The hospital's own models, with the real routes and business process and a server that does as each test says. */
import {
  loadModelSettings,
  readModelSettings,
  saveModelSettings,
} from '#appliance/business/patients/models/index.js';
import type { ModelSettings } from '#appliance/business/patients/models/schemas.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { CustomPrompts } from '#appliance/call-control/prompts/custom-prompts.js';
import { NaturalValues } from '#appliance/call-control/prompts/natural-values.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { VoiceContract } from '#cluster/contracts/models.js';
import { aLawWav } from '#cluster/rules/speech/a-law-wav.js';
import type { ValueSegment } from '#cluster/rules/speech/model/speech-segment.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { BusinessNode, clientOf, resetStore } from '#test/support/business/business-node.js';
import { chatReply, serveModels, toneWav } from '#test/support/business/fake-models.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { openPromptStore } from '#test/support/panel/open-prompt-store.js';
import { callOf, prepareScreenPop, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const WAITS = 'PANEL_APPROVAL_REQUIRED';
const OFF = { understanding: false, notes: false, voice: false };

spec("the hospital's models", { deadlineMs: 30_000 }, (it, before) => {
  let node: BusinessNode;
  let panel: OpenedPanel;
  let server: Awaited<ReturnType<typeof serveModels>>;
  let store: ReturnType<typeof openPromptStore>;
  let agents: readonly [string, string];
  let operator: string;

  before({ deadlineMs: 30_000 }, async (t) => {
    const client = await openTestStore(t);
    await resetStore(client);
    node = new BusinessNode(t, client, createAdapter);
    server = await serveModels(t);
    store = openPromptStore(t);
    panel = await openPanel({ database: client, prompts: store.prompts });
    await panel.server.ready();
    const { show } = await prepareScreenPop(panel);
    agents = [await panel.logIn(['agent']), await panel.logIn(['agent'])];
    operator = await panel.logIn(['operations']);
    await show([callOf('c1', talkingAt('8001'))]);
  });

  async function post(path: string, payload: object, cookie = operator) {
    const headers = panel.headers(cookie);
    const response = await panel.server.inject({ method: 'POST', url: `/api/${path}`, headers, payload });
    const body = response.json<{ error?: ErrorBody; text?: string; isCorrect?: boolean }>();
    return { ...body, code: body.error?.code ?? 'done' };
  }

  async function use(changes: Partial<ModelSettings>): Promise<void> {
    const { version } = await readModelSettings(node.admin);
    await saveModelSettings(node.admin, {
      settings: { ...server.settings, ...changes },
      version,
      by: 'test',
    });
  }

  const speakAtAnyLength = () => ({ body: toneWav(500, 2.5, 8000) });

  it('get a new address, model or use only with a second person, and their key goes nowhere else', async () => {
    const language = { ...server.settings.language, apiKey: 's3cret' };
    const first = { language, uses: { ...OFF, understanding: true }, understandingDeadlineMs: 900 };
    const save = async (changes: object = {}) => {
      const { version } = await readModelSettings(node.admin);
      return (await post('models/settings', { ...first, ...changes, version })).code;
    };
    const variants = [
      { language: { ...language, url: 'https://other.example/v1' } },
      { language: { ...language, model: 'cloud/qwen' } },
      { language: { ...language, apiKey: 'mine' } },
      { uses: { ...first.uses, notes: true } },
      { voice: server.settings.voice },
    ];
    assert.is(await save({ language: undefined }), 'CONFIG_INVALID');
    assert.is(await save(), WAITS);
    assert.is((await post('models/test', { use: 'notes' })).code, 'MODEL_OFF');
    await approvePending(panel);
    for (const variant of variants) assert.is(await save(variant), WAITS, JSON.stringify(variant));
    assert.is(await save(), 'done');
    for (const variant of variants) assert.is(await save(variant), WAITS, JSON.stringify(variant));
    assert.is(await save({ language: server.settings.language, uses: OFF }), 'done');

    server.respond = () => chatReply('<think>{}</think>```json\n{"intent":"cancel"}\n```');
    assert.is((await post('models/test', { use: 'understanding' })).isCorrect, false);
    assert.is(server.received.at(-1)?.headers.authorization, 'Bearer s3cret');
    const shown = [
      await readModelSettings(node.admin),
      panel.identity.options.cache.approvals,
      panel.store.entries,
    ];
    assert.not.match(JSON.stringify(shown), 's3cret');
    for (const moved of [
      { url: 'https://other.example' },
      { caCertificate: createClusterCa('own').certificate },
    ]) {
      await use({ language });
      await use({ language: { ...server.settings.language, ...moved } });
      assert.is((await loadModelSettings(node.admin)).language?.apiKey, undefined);
    }
  });

  it("draft a note only for the call's agent, from a transcript without proofs, and store nothing", async () => {
    const draft = (cookie = agents[0]) => post('calls/c1/suggested-note', { language: 'zh' }, cookie);
    server.respond = () => chatReply({ request: '改约', outcome: '已改到周五', followUp: '' });
    await use({ uses: OFF });
    assert.is((await draft()).code, 'MODEL_OFF');
    await use({});
    panel.answers.set('transcript', { lines: [] });
    assert.is((await draft()).code, 'MODEL_NO_TRANSCRIPT');
    panel.answers.set('transcript', { lines: [{ speaker: 'caller', text: '改到周五，卡号是 6217 0001' }] });
    assert.is((await draft(agents[1])).code, 'PATIENT_NOT_SERVED');
    assert.is((await draft()).text, '来电事由：改约\n处理结果：已改到周五');
    assert.match(server.lastBody(), '改到周五,卡号是 […]"');
    assert.equal(await node.admin.store.read(['SELECT 1 FROM his_outbox']), []);

    server.respond = ({ body }) => ({ status: 500, body });
    const failed = await draft();
    await panel.clock.advance(1);
    assert.is(failed.code, 'MODEL_FAILED');
    assert.ok(panel.store.entries.some(({ action }) => action === 'noteSuggested'));
    assert.not.match(JSON.stringify([failed, panel.store.entries, panel.logged]), '周五');
  });

  it('speak built-in and typed prompts in the background, and leave uploaded ones', async () => {
    const { prompts, recordings } = store;
    const [typed, uploaded] = [
      { language: 'zh-CN', name: 'custom-hours' },
      { language: 'zh-CN', name: 'greeting' },
    ];
    const files = {
      recordings,
      recordingsIndex: `${recordings}/index.json`,
      naturalIndex: `${recordings}/natural.json`,
    };
    const naturalOnes = async (): Promise<readonly string[]> => {
      const played = await CustomPrompts.start({ files, clock: new FakeClock(), log: node.admin.log });
      const all = ['zh-CN/custom-hours', 'zh-CN/greeting', 'zh-CN/emergencyKey', 'en/emergencyKey'];
      return all.filter((prompt) => played.find(prompt)?.endsWith('.natural.wav'));
    };
    const runJob = () => panel.tasks.find(({ name }) => name === 'natural prompts')!.run();
    await prompts.replace(typed, toneWav(300, 1, 8000), 'li', '重[chong2]新开诊');
    await prompts.replace(uploaded, toneWav(400, 1, 8000), 'li');
    await use({});
    server.respond = speakAtAnyLength;
    await runJob();
    assert.equal(await naturalOnes(), ['zh-CN/custom-hours', 'zh-CN/emergencyKey']);
    assert.ok(server.received.some(({ body }) => body.includes('"input":"重新开诊"')));
    assert.is((await prompts.find(typed))?.length, 58 + 2.5 * 8000);

    server.respond = () => ({ status: 503 });
    await prompts.replace(typed, toneWav(350, 1, 8000), 'li', '停诊');
    assert.equal(await naturalOnes(), ['zh-CN/emergencyKey']);
    await runJob();
    assert.equal(await naturalOnes(), ['zh-CN/emergencyKey']);
    await use({ uses: OFF });
    await runJob();
    assert.equal(await naturalOnes(), []);
  });

  it('speak a value only once it has been fetched, and never get digits', async () => {
    const business = clientOf<VoiceContract>(node.business.callMethods);
    const values = new NaturalValues({ business, timeZone: 'Asia/Shanghai', clock: new FakeClock() });
    const doctor = { kind: 'name', text: '陈明' } as const;
    const digits = { kind: 'digits', digits: '4711' } as const;
    const secondsOf = (...said: ValueSegment[]): number =>
      (values.speak(said, 'zh', (missing) => aLawWav(new Uint8Array(8000 * missing.length)))!.length - 58) /
      8000;
    await use({});
    server.respond = () => ({ status: 503 });
    for (let count = 0; count < 3; count += 1) await values.fetch();
    assert.ok((await node.panel('status')).alarms.some(({ code }) => code === 'modelServerDown'));
    assert.is(secondsOf(doctor, digits), 2);

    await use({});
    server.respond = speakAtAnyLength;
    await values.fetch();
    assert.equal([secondsOf(doctor, digits), secondsOf(digits)], [3.5, 1]);
    assert.not(server.received.some(({ body }) => /4711|四七/.test(body.toString())));
    node.isServing = false;
    await values.fetch();
    assert.is(secondsOf(doctor), 1);
  });
});
