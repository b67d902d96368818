/** The requests and views of the knowledge base. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { filled, flag, frozen, nullable, strict, text } from '../../base/schemas.js';
import { ARTICLE_LIMITS, LISTS, STATES } from './model/articles.js';
import { knowledgeHints } from './model/hints.js';

export const category = filled(ARTICLE_LIMITS.category, knowledgeHints.category.en);

const content = {
  title: filled(ARTICLE_LIMITS.title, requestHints.title.en),
  category,
  keywords: text(ARTICLE_LIMITS.keywords, knowledgeHints.keywords.en, 0),
  html: text(ARTICLE_LIMITS.html, knowledgeHints.text.en),
  isMedication: flag,
  isPublic: Type.Optional(flag),
  spoken: Type.Optional(text(ARTICLE_LIMITS.spoken, knowledgeHints.spoken.en, 0)),
  examples: Type.Optional(text(ARTICLE_LIMITS.examples, knowledgeHints.examples.en, 0)),
  smsText: Type.Optional(text(ARTICLE_LIMITS.smsText, knowledgeHints.smsText.en, 0)),
  expiresOn: Type.Optional(
    Type.String({
      pattern: '^\\d{4}-\\d\\d-\\d\\d$',
      description: knowledgeHints.expiry.en,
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
  isPublic: Type.Boolean({ description: 'Whether the assistant shows the article to anyone who asks.' }),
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

export const ArticleSummary = frozen(Type.Object({ ...version, excerpt: Type.String() }));
export type ArticleSummary = Static<typeof ArticleSummary>;

export const ArticleView = frozen(
  Type.Object({
    ...version,
    keywords: Type.String(),
    html: Type.String({ description: 'Sanitised HTML.' }),
    spoken: Type.String({
      description: 'What the assistant reads out. If empty, it reads the first sentences.',
    }),
    examples: Type.String({ description: 'Questions that the article answers, one on each line.' }),
    smsText: Type.String({ description: 'What an agent may send to a caller. Empty if there is none.' }),
    authorIds: Type.Array(Type.String(), {
      description:
        'The accounts whose unreviewed changes it contains, none of which may approve it. Empty except for editors.',
    }),
    versions: Type.Array(VersionView, {
      description: 'The latest 100, newest first. Empty except for editors.',
    }),
  }),
);
export type ArticleView = Static<typeof ArticleView>;

export const SearchRequest = Type.Object(
  {
    text: Type.Optional(text(100, knowledgeHints.search.en, 0)),
    category: Type.Optional(category),
    isPublic: Type.Optional(flag),
    list: Type.Optional(Type.Enum([...LISTS], { description: knowledgeHints.articleList.en })),
    page: Type.Optional(Type.Integer({ minimum: 1, maximum: 10_000, description: knowledgeHints.page.en })),
  },
  strict,
);
export type SearchRequest = Static<typeof SearchRequest>;

export const Overview = frozen(
  Type.Object({
    categories: Type.Array(Type.Object({ name: Type.String(), published: Type.Integer() })),
    review: Type.Integer(),
    draft: Type.Integer(),
    expiring: Type.Integer({ description: 'Published articles that have expired or will within 30 days.' }),
  }),
);
export type Overview = Static<typeof Overview>;
