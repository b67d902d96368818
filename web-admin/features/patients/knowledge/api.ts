/** API contract of the knowledge base. */
import Type from 'typebox';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import {
  ArticleContent,
  ArticleSummary,
  ArticleView,
  category,
  Overview,
  SearchRequest,
} from '#appliance/business/patients/knowledge/schemas.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import {
  ACTIONS,
  ARTICLE_EDITORS,
  ARTICLE_LIMITS,
  ARTICLE_READERS,
} from '#appliance/business/patients/knowledge/model/articles.js';
import { knowledgeHints } from '#appliance/business/patients/knowledge/model/hints.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

const versionId = Type.Integer({
  minimum: 1,
  maximum: Number.MAX_SAFE_INTEGER,
  description: hints.versionId.en,
});
const articleId = Type.String({
  pattern: '^[a-z0-9-]{1,40}$',
  description: hints.articleId.en,
});
const articleParams = Type.Object({ articleId }, strict);

export const KNOWLEDGE_API = {
  'GET /api/articles': {
    summary: 'List the categories of the knowledge base, and count the articles that need an editor',
    access: ARTICLE_READERS,
    response: Overview,
  },
  'POST /api/articles/search': {
    summary: 'Search or list articles, 20 per page, by Chinese or English words, pinyin or pinyin initials',
    access: ARTICLE_READERS,
    priority: 'interactive',
    body: SearchRequest,
    response: frozen(Type.Object({ articles: Type.Array(ArticleSummary), total: Type.Integer() })),
  },
  'POST /api/articles/suggestions': {
    summary: "Suggest up to three published articles for a caller's intent or words",
    access: ARTICLE_READERS,
    priority: 'interactive',
    body: Type.Object({ text: text(500, hints.conversation.en) }, strict),
    response: frozen(Type.Object({ articles: Type.Array(ArticleSummary) })),
  },
  'POST /api/articles/import': {
    summary:
      'Import a Markdown, HTML, DOCX or CSV file as drafts; importing the same file again adds nothing',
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
  },
  'GET /api/articles/:articleId': {
    summary: 'Get the published version of an article; an editor may ask for any version',
    access: ARTICLE_READERS,
    priority: 'interactive',
    params: articleParams,
    query: Type.Object({ versionId: Type.Optional(versionId) }, strict),
    response: ArticleView,
  },
  'POST /api/articles/:articleId/versions': {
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
  },
  'POST /api/articles/:articleId/versions/:versionId': {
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
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof KNOWLEDGE_API> {}
}
