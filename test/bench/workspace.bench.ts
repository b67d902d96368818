/**
 * Measures the agent workspace from a browser, on a lab site with 100,000 tickets and 5,000 articles. The mixer is
 * measured afterwards, on loopback.
 */
import { ArticleStore } from '#appliance/business/patients/knowledge/index.js';
import { seededRng } from '#cluster/base/rng.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { isOver, rings } from '#test/support/box/call-lab.js';
import { openSeedWriter } from '#test/support/box/seed-writer.js';
import { clock } from '#test/support/box/test-box.js';
import {
  logInToDemo,
  openWorkspaceSite,
  requestInPage,
  type WorkspaceSite,
} from '#test/support/browser/workspace-site.js';
import { measureMixerCores } from '#test/support/media-lab/mixer-load.js';
import { MAIN_NUMBER } from '#test/support/site/story.js';
import { seedTickets, TICKET_LIST_QUERIES } from '#test/support/tickets/seed-tickets.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';

export const name = 'workspace';
export const metrics: Metrics = {
  searchMs: {
    unit: 'ms',
    help: 'response time of an article search in Chinese, pinyin or initials, in the browser',
  },
  ticketListMs: { unit: 'ms', help: "response time of a supervisor's ticket list or search, in the browser" },
  controlMs: {
    unit: 'ms',
    help: 'time from a click on Answer or Hang up until the phone has the SIP request',
  },
  mixerCoresAt10: { unit: 'cores', help: 'CPU of the mixer process with ten three-party conferences' },
};
/** Rounds of all queries, and calls. */
export const trials = { full: 20, quick: 4 };

const TICKETS = 100_000;
const ARTICLES = 5000;
/** Finding an article's search terms takes about 20 ms, so the others are copies. */
const DISTINCT_ARTICLES = 200;
const SENTENCES = 40;

const COMMON = '患者 医生 门诊 检查 预约 报告 住院 费用 医保 用药 复诊 注意 建议 及时 携带 症状'.split(' ');
const SUBJECTS =
  `胸痛 发热 咳嗽 头晕 腹泻 皮疹 骨折 哮喘 失眠 贫血 高血压 糖尿病 心内科 呼吸困难 胃镜 超声 核磁共振 疫苗 体检
  产检 化疗 透析 输血 麻醉 康复 病理 探视 陪护 押金 退费 挂号 转诊 过敏 空腹 造影 视力 牙痛 中医 针灸 营养`.split(
    /\s+/,
  );
/** The text is repetitive, so each of these matches between a tenth of the articles and all of them. */
const QUERIES = [
  '胸痛',
  '痛',
  '患者',
  '呼吸困难',
  '医保 报告',
  'xiongtong',
  'huanzhe',
  'tangniaob',
  'gxy',
  '发热了怎么办',
];

/** Adds articles of about 600 characters. */
async function seedArticles(store: StorePort): Promise<void> {
  const rng = seededRng('articles');
  const pick = (words: readonly string[]): string => words[rng.integer(0, words.length - 1)] ?? '';
  const versions = Array.from({ length: DISTINCT_ARTICLES }, (_, index) => {
    const subjects = Array.from({ length: 5 }, () => pick(SUBJECTS));
    const sentence = (): string =>
      `${pick(subjects)}${Array.from({ length: 6 }, () => pick(COMMON)).join('')}。`;
    return {
      articleId: `seed-${String(index)}`,
      state: 'published' as const,
      author: 'seed',
      title: `${subjects[0] ?? ''}${pick(COMMON)}须知`,
      category: pick(COMMON),
      keywords: subjects.slice(1, 3).join(' '),
      html: Array.from({ length: SENTENCES }, () => `<p>${sentence()}</p>`).join(''),
      isMedication: false,
    };
  });
  await new ArticleStore({
    store: new Store(store, clock),
    clock,
    zone: 'Asia/Shanghai',
    nameOf: String,
  }).add(versions);
  const columns = `number, state, revision, changed_wall_ms, saved_wall_ms, author, is_medication, category, title,
    keywords, html, terms`;
  const copy = `INSERT INTO article_versions (article_id, ${columns})
    SELECT ? || article_id, ${columns} FROM article_versions WHERE article_id LIKE 'seed-%'`;
  for (let copies = 1; copies < ARTICLES / DISTINCT_ARTICLES; copies += 1)
    await store.execute([[copy, `copy-${String(copies)}-`]], 60_000);
}

async function measureQueries(context: BenchContext, { browser }: WorkspaceSite): Promise<void> {
  const supervisor = await browser.openOther();
  await logInToDemo(supervisor, '坐席主管');
  await supervisor.goTo('knowledge');
  for (let trial = 0; trial < context.trials && !context.signal.aborted; trial += 1) {
    for (const text of QUERIES) {
      const { answer, ms } = await requestInPage<{ total: number }>(browser.page, 'POST', 'articles/search', {
        text,
      });
      if (answer.total < ARTICLES / 100)
        throw new Error(`${text} finds only ${String(answer.total)} articles`);
      context.add('searchMs', ms);
    }
    for (const filter of TICKET_LIST_QUERIES)
      context.add(
        'ticketListMs',
        (await requestInPage(supervisor.page, 'POST', 'tickets/search', filter)).ms,
      );
  }
  await supervisor.page.close();
}

/** The softphone answers as soon as it has the NOTIFY. The browser shares the host's clock. */
async function measureControl(
  context: BenchContext,
  { lab, phone, browser: { page } }: WorkspaceSite,
): Promise<void> {
  await page.evaluate(
    "addEventListener('click', (event) => (globalThis.clickWallMs = Date.now() - performance.now() + event.timeStamp), true)",
  );
  const click = async (keys: string, call: string, moment: 'up' | 'over'): Promise<void> => {
    await page.locator(`button[aria-keyshortcuts="${keys}"]`).click();
    const { times } = await lab.until(
      lab.phones,
      phone.extension,
      call,
      ({ progress }) => progress === moment,
      `the call is ${moment}`,
    );
    const sinceMs = (await lab.phones.nowMs()) - (times[moment] ?? 0);
    const arrivedWallMs = clock.wallMs() - sinceMs;
    context.add('controlMs', arrivedWallMs - (await page.evaluate<number>('clickWallMs')));
  };
  for (let trial = 0; trial < context.trials && !context.signal.aborted; trial += 1) {
    const caller = await lab.trunk.call('carrier', MAIN_NUMBER, String(13_800_170_000 + trial));
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the phone rings');
    // An agent needs about a second to react, in which the page loads the caller's data.
    await clock.sleep(1000);
    await click('Alt+Enter', id, 'up');
    await clock.sleep(1000);
    await click('Alt+Q', id, 'over');
    await lab.until(lab.trunk, 'carrier', caller, isOver, 'the caller is hung up');
    await page.locator('button[aria-keyshortcuts="Alt+1"]').click();
  }
}

export async function run(context: BenchContext): Promise<void> {
  await withCleanUp(async (defer) => {
    const site = await openWorkspaceSite(defer);
    const store = openSeedWriter(site.box);
    await seedTickets(store, DataKey.parse(site.box.dataKey), TICKETS, clock.wallMs());
    context.log(`${String(TICKETS)} tickets`);
    await seedArticles(store);
    context.log(`${String(ARTICLES)} articles`);
    await measureQueries(context, site);
    await measureControl(context, site);
  });
  await withCleanUp(async (defer) => {
    context.add('mixerCoresAt10', await measureMixerCores({ defer }));
  });
}
