/** The requests and views of the knowledge base. */
import Type, { type Static } from 'typebox';
import { filled, flag, frozen, nullable, strict, text } from '../../base/schemas.js';
import { ARTICLE_LIMITS, LISTS, STATES } from './model/articles.js';

export const category = filled(ARTICLE_LIMITS.category, 'Enter a category of at most 40 characters.');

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

export const ArticleSummary = frozen(Type.Object({ ...version, excerpt: Type.String() }));
export type ArticleSummary = Static<typeof ArticleSummary>;

export const ArticleView = frozen(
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

export const SearchRequest = Type.Object(
  {
    text: Type.Optional(text(100, 'Enter at most 100 characters to search for.', 0)),
    category: Type.Optional(category),
    list: Type.Optional(Type.Enum([...LISTS], { description: 'Choose one of the article lists.' })),
    page: Type.Optional(Type.Integer({ minimum: 1, maximum: 10_000, description: 'Enter a page number.' })),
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
