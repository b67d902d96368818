/** Routes of the knowledge base. */
import Type from 'typebox';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import {
  applyAction,
  articleErrors,
  ArticleStore,
  convertFile,
  importArticles,
  saveVersion,
} from '#appliance/business/patients/knowledge/index.js';
import {
  ACTIONS,
  ARTICLE_EDITORS,
  ARTICLE_LIMITS,
  ARTICLE_READERS,
  findApprovalObstacle,
  isEditor,
  type ArticleAction,
} from '#appliance/business/patients/knowledge/model/articles.js';
import { knowledgeHints } from '#appliance/business/patients/knowledge/model/hints.js';
import {
  ArticleContent,
  ArticleSummary,
  ArticleView,
  category,
  Overview,
  SearchRequest,
  type VersionView,
} from '#appliance/business/patients/knowledge/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import { routeWith, type AuditAction } from '#web-admin/http/route.js';
import { importEndpoint, ImportRequest } from '#web-admin/http/run-import.js';
import type { Parts } from './feature.js';
import { importSheet } from './import.js';
import { hints } from './messages.js';

const AUDIT_ACTIONS: Readonly<Record<ArticleAction, AuditAction>> = {
  submit: 'articleSubmitted',
  approve: 'articlePublished',
  reject: 'articleRejected',
  discard: 'articleDiscarded',
  withdraw: 'articleWithdrawn',
};

export const versionId = Type.Integer({
  minimum: 1,
  maximum: Number.MAX_SAFE_INTEGER,
  description: hints.versionId.en,
});
export const articleId = Type.String({
  pattern: '^[a-z0-9-]{1,40}$',
  description: hints.articleId.en,
});
const articleParams = Type.Object({ articleId }, strict);

const detailOf = ({ articleId, number }: VersionView) => ({ articleId, articleVersion: String(number) });

export function setUp({ identity, store, clock, settings }: Parts) {
  const nameOf = (accountId: string): string => identity.options.cache.nameOf(accountId);
  const articles = new ArticleStore({ store, clock, zone: settings.zone, nameOf });
  let isConverting = false;
  const convert: typeof convertFile = (...file) => {
    if (isConverting) throw articleErrors.ARTICLE_IMPORT_BUSY();
    isConverting = true;
    return convertFile(...file).finally(() => {
      isConverting = false;
    });
  };
  return { articles, convert };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/articles': route({
    summary: 'List the categories of the knowledge base, and count the articles that need an editor',
    access: ARTICLE_READERS,
    response: Overview,
    handle: ({ articles, account }) => articles.overview(account),
  }),
  'POST /api/articles/search': route({
    summary: 'Search or list articles, 20 per page, by Chinese or English words, pinyin or pinyin initials',
    access: ARTICLE_READERS,
    priority: 'interactive',
    body: SearchRequest,
    response: frozen(Type.Object({ articles: Type.Array(ArticleSummary), total: Type.Integer() })),
    handle: ({ articles, account, body }) =>
      articles.search(isEditor(account.roles) ? body : { ...body, list: 'published' }),
  }),
  'POST /api/articles/suggestions': route({
    summary: "Suggest up to three published articles for a caller's intent or words",
    access: ARTICLE_READERS,
    priority: 'interactive',
    body: Type.Object({ text: text(500, hints.conversation.en) }, strict),
    response: frozen(Type.Object({ articles: Type.Array(ArticleSummary) })),
    handle: async ({ articles, body }) => ({ articles: await articles.suggest(body.text) }),
  }),
  'POST /api/articles/import': route({
    summary: 'Import a Markdown, HTML or DOCX file as a draft; importing the same file again adds nothing',
    access: ARTICLE_EDITORS,
    bodyBytesMax: Math.ceil(1.4 * ARTICLE_LIMITS.fileBytes),
    body: Type.Object(
      {
        name: text(255, knowledgeHints.importFile.en),
        base64: text(4 * Math.ceil(ARTICLE_LIMITS.fileBytes / 3), knowledgeHints.importFile.en),
        category,
        submit: Type.Optional(flag),
      },
      strict,
    ),
    response: Type.Object({
      added: Type.Integer(),
      existing: Type.Integer({ description: 'Articles that an earlier import of this file has added.' }),
      imagesRemoved: Type.Integer(),
    }),
    async handle({ convert, articles, account, body, audit }) {
      const content = Buffer.from(body.base64, 'base64');
      const { articles: found, imagesRemoved, problems } = await convert(body.name, content, body.category);
      if (problems.length > 0) throw articleErrors.ARTICLE_BAD_FILE({ problems });
      const { added, existing } = await importArticles(articles, account, { content, found }, body.submit);
      audit('articlesImported', body.name, { articleCount: String(added) });
      return { added, existing, imagesRemoved };
    },
  }),
  'POST /api/articles/import-sheet': route({
    summary:
      'Preview a sheet with one article in each row, or accept the preview and add the new ones as drafts',
    access: ARTICLE_EDITORS,
    ...importEndpoint(Type.Object({ added: Type.Integer() })),
    body: Type.Object({ ...ImportRequest.properties, category, submit: Type.Optional(flag) }, strict),
    async handle({ convert, articles, account, workers, job, body, audit }) {
      const state = body.submit === true ? 'review' : 'draft';
      const defaults = { category: body.category, state, author: account.accountId } as const;
      const response = await importSheet(articles, convert, defaults, { workers, job, body });
      if (response.result !== undefined)
        audit('articlesImported', body.category, { articleCount: String(response.result.added) });
      return response;
    },
  }),
  'GET /api/articles/:articleId': route({
    summary: 'Get the published version of an article; an editor may ask for any version',
    access: ARTICLE_READERS,
    priority: 'interactive',
    params: articleParams,
    query: Type.Object({ versionId: Type.Optional(versionId) }, strict),
    response: ArticleView,
    handle: ({ articles, account, params: { articleId }, query }) =>
      isEditor(account.roles)
        ? articles.getVersion(articleId, query.versionId)
        : articles.getPublished(articleId),
  }),
  'POST /api/articles/:articleId/versions': route({
    summary:
      'Save a new version after latestVersionId, or without it create an article with an ID of your choice',
    access: ARTICLE_EDITORS,
    params: articleParams,
    bodyBytesMax: 8 * ARTICLE_LIMITS.html,
    body: Type.Object(
      {
        ...ArticleContent.properties,
        latestVersionId: Type.Optional(versionId),
        submit: Type.Optional(flag),
      },
      strict,
    ),
    response: ArticleView,
    async handle({ articles, account, params: { articleId }, body, audit }) {
      const saved = await saveVersion(articles, account, articleId, body);
      const action = body.submit === true ? 'articleSubmitted' : 'articleSaved';
      audit(action, saved.title, detailOf(saved));
      return saved;
    },
  }),
  'POST /api/articles/:articleId/versions/:versionId': route({
    summary: 'Submit, approve, reject, discard or withdraw a version',
    access: ARTICLE_EDITORS,
    params: Type.Object({ articleId, versionId }, strict),
    body: Type.Object(
      {
        action: Type.Enum([...ACTIONS], {
          description: hints.reviewAction.en,
        }),
        comment: Type.Optional(text(500, requestHints.reason.en)),
      },
      strict,
    ),
    response: ArticleView,
    async handle({ identity, articles, account, params, body, audit }) {
      const action = AUDIT_ACTIONS[body.action];
      const changed = await applyAction(articles, account, { ...params, ...body }, (version) => {
        const detail = detailOf(version);
        assertSecondPerson(identity, {
          decision: 'article',
          ownError: articleErrors.ARTICLE_OWN_VERSION,
          approverId: account.accountId,
          requesterIds: version.authorIds,
          subject: version.title,
          detail,
        });
        const obstacle = findApprovalObstacle(version, account);
        if (obstacle === undefined) return;
        audit(action, version.title, detail, 'refused');
        throw articleErrors[obstacle]();
      });
      audit(action, changed.title, detailOf(changed));
      return changed;
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
