/** API contract of the knowledge base. */
import Type, { type Static } from 'typebox';
import { filled, flag, frozen, nullable, strict, text, type Endpoint } from '#web-admin/http/endpoint.js';
import {
  ACTIONS,
  ARTICLE_EDITORS,
  ARTICLE_LIMITS,
  ARTICLE_READERS,
  LISTS,
  STATES,
} from './model/articles.js';

const category = filled(ARTICLE_LIMITS.category, 'Enter a category of at most 40 characters.');
const versionId = Type.Integer({
  minimum: 1,
  maximum: Number.MAX_SAFE_INTEGER,
  description: "Use the ID of one of the article's versions.",
});
const articleId = Type.String({
  pattern: '^[a-z0-9-]{1,40}$',
  description: 'Use an article ID of at most 40 characters from a-z, 0-9 and "-".',
});
const articleParams = Type.Object({ articleId }, strict);

const content = {
  title: filled(ARTICLE_LIMITS.title, 'Enter a title of at most 120 characters.'),
  category,
  keywords: text(ARTICLE_LIMITS.keywords, 'Enter keywords of at most 200 characters in total.', 0),
  html: text(ARTICLE_LIMITS.html, 'Enter the text of the article, and split it if it is very long.'),
  isMedication: flag,
  isPublic: Type.Optional(flag),
  expiresOn: Type.Optional(
    Type.String({
      pattern: '^\\d{4}-\\d\\d-\\d\\d$',
      description: 'Enter a date from today onwards, or leave it empty.',
    }),
  ),
};
export const ArticleContent = Type.Object(content, strict);
export type ArticleContent = Static<typeof ArticleContent>;

const version = {
  articleId: Type.String(),
  versionId: Type.Integer(),
  number: Type.Integer(),
  state: Type.Enum([...STATES]),
  title: Type.String(),
  category: Type.String(),
  isMedication: Type.Boolean(),
  isPublic: Type.Boolean({ description: 'Whether the chat bot shows the article to anyone who asks.' }),
  expiresOn: nullable(Type.String({ description: 'The last day on which agents see the article.' })),
  isExpired: Type.Boolean(),
  authorId: Type.String(),
  author: Type.String(),
  reviewer: nullable(Type.String({ description: 'Who approved or rejected the version.' })),
  comment: Type.String({ description: 'The reason for a rejection.' }),
  savedWallMs: Type.Number(),
};
const VersionView = frozen(Type.Object(version));
export type VersionView = Static<typeof VersionView>;

const ArticleSummary = frozen(Type.Object({ ...version, excerpt: Type.String() }));
export type ArticleSummary = Static<typeof ArticleSummary>;

const ArticleView = frozen(
  Type.Object({
    ...version,
    keywords: Type.String(),
    html: Type.String({ description: 'Sanitised HTML.' }),
    versions: Type.Array(VersionView, {
      description: 'The latest 100, newest first. Empty except for editors.',
    }),
  }),
);
export type ArticleView = Static<typeof ArticleView>;

const SearchRequest = Type.Object(
  {
    text: Type.Optional(text(100, 'Enter at most 100 characters to search for.', 0)),
    category: Type.Optional(category),
    list: Type.Optional(Type.Enum([...LISTS], { description: 'Choose one of the article lists.' })),
    page: Type.Optional(Type.Integer({ minimum: 1, maximum: 10_000, description: 'Enter a page number.' })),
  },
  strict,
);
export type SearchRequest = Static<typeof SearchRequest>;

const Overview = frozen(
  Type.Object({
    categories: Type.Array(Type.Object({ name: Type.String(), published: Type.Integer() })),
    review: Type.Integer(),
    draft: Type.Integer(),
    expiring: Type.Integer({ description: 'Published articles that have expired or will within 30 days.' }),
  }),
);
export type Overview = Static<typeof Overview>;

export const KNOWLEDGE_API = {
  'GET /api/articles': {
    summary: 'List the categories of the knowledge base, and count the articles that need an editor',
    access: ARTICLE_READERS,
    response: Overview,
  },
  'POST /api/articles/search': {
    summary: 'Search or list articles, 20 per page, by Chinese or English words, pinyin or pinyin initials',
    access: ARTICLE_READERS,
    body: SearchRequest,
    response: frozen(Type.Object({ articles: Type.Array(ArticleSummary), total: Type.Integer() })),
  },
  'POST /api/articles/suggestions': {
    summary: "Suggest up to three published articles for a caller's intent or words",
    access: ARTICLE_READERS,
    body: Type.Object({ text: text(500, 'Enter at most 500 characters of the conversation.') }, strict),
    response: frozen(Type.Object({ articles: Type.Array(ArticleSummary) })),
  },
  'POST /api/articles/import': {
    summary:
      'Import a Markdown, HTML, DOCX or CSV file as drafts; importing the same file again adds nothing',
    access: ARTICLE_EDITORS,
    bodyBytesMax: Math.ceil(1.4 * ARTICLE_LIMITS.fileBytes),
    body: Type.Object(
      {
        name: text(255, 'Choose a .md, .html, .docx or .csv file of at most 5 MB.'),
        base64: text(
          4 * Math.ceil(ARTICLE_LIMITS.fileBytes / 3),
          'Choose a .md, .html, .docx or .csv file of at most 5 MB.',
        ),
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
      { ...content, latestVersionId: Type.Optional(versionId), submit: Type.Optional(flag) },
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
          description: 'Choose submit, approve, reject, discard or withdraw.',
        }),
        comment: Type.Optional(text(500, 'Give a reason of at most 500 characters.')),
      },
      strict,
    ),
    response: ArticleView,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof KNOWLEDGE_API> {}
}
