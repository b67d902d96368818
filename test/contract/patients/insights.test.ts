/** From the assistant's turns to the Insights page and back to an answer, on a test store. */
import { InsightsFeature } from '#appliance/business/patients/insights/feature.js';
import { readCounts } from '#appliance/business/patients/insights/index.js';
import { QUESTION_LIMITS, type Turn } from '#appliance/business/patients/insights/model/insights.js';
import type { UnansweredQuestion } from '#appliance/business/patients/insights/schemas.js';
import type { ArticleView } from '#appliance/business/patients/knowledge/schemas.js';
import { readSpecialties } from '#appliance/business/patients/specialties/index.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { addDemoArticles } from '#ops/tooling/lab/demo/articles.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel } from '#test/support/tickets/ticket-site.js';
import { notYet, waitFor } from '#test/support/wait.js';

const TABLES = ['assistant_contacts', 'assistant_counts', 'unanswered_questions'];

spec("the assistant's insights", { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  const select = (sql: string) => store.query([sql], 'weak', 5000);

  async function openScene(t: TestContext) {
    await resetStore(store);
    await store.execute(
      TABLES.map((table) => [`DELETE FROM ${table}`]),
      5000,
    );
    const openNode = () =>
      new BusinessNode(t, store, () => Promise.reject(new Error('this test has no HIS')));
    const [a, b] = [openNode(), openNode()];
    const panel = await openTicketPanel(t, store);
    const record = (node: BusinessNode, contactId: string, turn: Partial<Turn>): void =>
      node.features
        .find((one) => one instanceof InsightsFeature)!
        .record({ contactId, channel: 'chat', outcome: 'waiting', step: 'request', ...turn });
    const untilRows = (from: string, count: number) =>
      waitFor(`${from} has ${String(count)} rows`, async () => {
        const { length } = await select(`SELECT 1 FROM ${from}`);
        return length === count || notYet(length);
      });
    const ask = (contactId: string, text: string, kind: UnansweredQuestion['kind'] = 'question'): void =>
      record(a, contactId, { department: 'reception', unanswered: { text, kind } });
    const listFor = async (roles: readonly string[], departments: readonly string[] = []) => {
      const headers = panel.headers(await panel.logIn(roles, departments));
      const response = await panel.server.inject({ url: '/api/insights/questions', headers });
      return response.statusCode === 200 ? response.json<UnansweredQuestion[]>() : [];
    };
    return { a, b, panel, record, untilRows, ask, listFor };
  }

  before(async (t) => {
    store = await openTestStore(t);
  });

  it('counts each contact once, across a store outage and a takeover', async (t) => {
    const { a, b, record, untilRows } = await openScene(t);
    a.storeState = 'lost';
    record(a, 'booked', { step: 'time', specialty: '03.04' });
    record(a, 'gave up', { step: 'identity' });
    record(a, 'handed over', { outcome: 'completed', step: 'answer' });
    await waitFor('a write has failed', () => a.transactions > 0);
    a.storeState = 'up';
    await untilRows('assistant_contacts', 3);
    record(b, 'booked', { outcome: 'completed', step: 'confirmation' });
    record(b, 'booked', { step: 'request' });
    record(b, 'handed over', { outcome: 'agent', step: 'department' });
    await untilRows("assistant_contacts WHERE outcome = 'agent'", 1);

    const countAfter = async (ms: number) => {
      for (const node of [a, b]) node.clock.skipMs(ms);
      await Promise.all([a.tick(), b.tick()]);
      const counts = await readCounts(a.admin, ['2000-01-01', '2999-01-01']);
      return counts.map(({ measure, value, contacts }) => `${measure} ${value} ${String(contacts)}`).sort();
    };
    const ended = ['agent department 1', 'outcome agent 1', 'outcome completed 1', 'specialty 03.04 1'];
    const all = [...ended, 'outcome waiting 1', 'waiting identity 1'].sort();
    assert.equal(await countAfter(0), ended);
    assert.equal(await countAfter(6 * MINUTE_MS), all);
    assert.equal(await countAfter(HOUR_MS), all);
    assert.equal(await select('SELECT 1 FROM assistant_contacts'), []);
  });

  it('shows a question without identifiers to the roles that need it, for 14 days', async (t) => {
    const { a, panel, ask, untilRows, listFor } = await openScene(t);
    ask('1', '我叫王建国，能借轮椅吗');
    ask('2', '我叫李秀英,能借轮椅吗？');
    ask('3', '降压药能掰开吗', 'medication');
    ask('4', '睡觉磨牙看什么科', 'specialty');
    await untilRows("unanswered_questions WHERE text LIKE 'enc:%'", 4);

    const [first] = await listFor(['dutyManager']);
    assert.match(first!.text, /^我…，能借轮椅吗？?$/);
    assert.is(first!.contacts, 2);
    const kindsFor = async (...account: Parameters<typeof listFor>) =>
      (await listFor(...account)).map(({ kind }) => kind).sort();
    assert.equal(await kindsFor(['supervisor'], ['reception']), ['medication', 'question', 'specialty']);
    assert.equal(await kindsFor(['supervisor'], ['complaints']), []);
    assert.equal(await kindsFor(['pharmacist', 'agent'], ['reception']), ['medication']);
    assert.equal(await kindsFor(['clinician', 'operations']), ['specialty']);
    assert.equal(await kindsFor(['agent', 'operations'], ['reception']), []);
    assert.is(panel.store.entries.filter(({ action }) => action === 'questionsViewed').length, 4);
    const outsider = await panel.user(['supervisor'], ['complaints']);
    assert.is((await outsider('POST', `insights/questions/${first!.questionKey}/dismissal`)).httpStatus, 404);

    a.clock.skipMs(14 * DAY_MS + HOUR_MS);
    await a.tick();
    assert.equal(await select('SELECT 1 FROM unanswered_questions'), []);
  });

  it('stops storing questions at the limits of a contact and of a day', async (t) => {
    const { ask, untilRows, listFor } = await openScene(t);
    const flood = `WITH RECURSIVE flood (id) AS (SELECT 1 UNION SELECT id + 1 FROM flood LIMIT ?)
      INSERT INTO unanswered_questions (contact_key, question_key, asked_wall_ms, kind, text)
      SELECT id, 'flood', ?, 'question', '' FROM flood`;
    await store.execute([[flood, QUESTION_LIMITS.perDay - 4, Date.now()]], 5000);
    for (const text of ['有轮椅吗', '有食堂吗', '有超市吗', '有翻译吗']) ask('talkative', text);
    ask('long', '啊'.repeat(5000));
    ask('late', '有厕所吗');
    await untilRows('assistant_contacts', 3);
    const texts = (await listFor(['dutyManager'])).map(({ text }) => text).sort();
    assert.equal(texts, ['', '啊'.repeat(QUESTION_LIMITS.characters), '有超市吗', '有轮椅吗', '有食堂吗']);
  });

  it("answers a question about the rules for cancelling, and leaves a patient's own request alone", async (t) => {
    const { a } = await openScene(t);
    await addDemoArticles(a.admin);
    const read = async (text: string) => {
      const { understanding, answer } = await a.panel('trySentence', { text });
      return [understanding.intent, answer?.quoted?.id];
    };
    // The first question loads the articles.
    assert.equal(await read('请问医院几点上班'), ['question', 'demo-hours']);
    assert.equal(await read('退号有什么规定'), ['question', 'demo-appointments']);
    assert.equal(await read('能帮我把明天的号退了吗'), ['cancel', undefined]);
  });

  it('turns questions into drafts, which answer only after the usual approval', async (t) => {
    const { a, panel, ask, untilRows, listFor } = await openScene(t);
    for (const text of ['能借轮椅吗', '有没有推人的小车子', '睡觉磨牙']) ask(text, text);
    await untilRows('unanswered_questions', 3);
    const keys = new Map(
      (await listFor(['dutyManager'])).map(({ text, questionKey }) => [text, questionKey]),
    );
    const [author, reviewer] = [await panel.user(['dutyManager']), await panel.user(['supervisor'])];
    const use = (question: string, kind: string, body: object) =>
      author<ArticleView>('POST', `insights/questions/${keys.get(question)!}/${kind}`, {
        text: question,
        ...body,
      });
    const approve = ({ articleId, versionId }: ArticleView) =>
      reviewer('POST', `articles/${articleId}/versions/${String(versionId)}`, { action: 'approve' });
    const spokenFor = async (text: string) => (await a.panel('trySentence', { text })).answer?.quoted?.spoken;

    const refused = await use('能借轮椅吗', 'article', { text: '张三能借轮椅吗' });
    assert.is(refused.error?.fields?.[0]?.path, 'text');
    const { articleId, versionId, title, category } = await use('能借轮椅吗', 'article', {});
    const written = await author<ArticleView>('POST', `articles/${articleId}/versions`, {
      title,
      category,
      keywords: '',
      html: '<p>门诊大厅免费借用。</p>',
      spoken: '请到大厅。',
      isMedication: false,
      isPublic: true,
      latestVersionId: versionId,
      submit: true,
    });
    assert.is(await spokenFor('请问医院有轮椅可以借吗'), undefined);
    await approve(written);
    assert.is(await spokenFor('请问医院有轮椅可以借吗'), '请到大厅。');

    const extended = await use('有没有推人的小车子', 'article', { articleId });
    assert.is(await spokenFor('有没有推人的小车子'), undefined);
    await approve(extended);
    assert.is(await spokenFor('有没有推人的小车子'), '请到大厅。');
    await reviewer('POST', `articles/${articleId}/versions/${String(extended.versionId)}`, {
      action: 'withdraw',
    });
    assert.is(await spokenFor('请问医院有轮椅可以借吗'), undefined);

    await use('睡觉磨牙', 'specialty', { code: '12' });
    const { draft, approved } = await readSpecialties(a.admin);
    assert.equal([draft.find(({ code }) => code === '12')?.examples, approved], [['睡觉磨牙'], null]);
    assert.equal(await select('SELECT DISTINCT text FROM unanswered_questions'), [{ text: '' }]);
  });
});
