/** Lets a public article correct the understanding of a question that reads like a request. */
import type { Clock } from '#cluster/base/clock.js';
import { mayAskAboutRules, preferArticle } from '#cluster/rules/assistant/model/rule-questions.js';
import { Deadline } from '../../base/deadline.js';
import type { PublicArticles } from '../knowledge/public-articles.js';
import type { Understander } from './understander.js';

const DEADLINE_MS = 300;

export function withArticles(
  understander: Understander,
  articles: Pick<PublicArticles, 'answer'>,
  clock: Clock,
): Understander {
  return {
    readByRules: (text, context) => understander.readByRules(text, context),
    async understand(text, context) {
      const understanding = await understander.understand(text, context);
      // During a request, `understandReply` has set the questions apart.
      if ((context.open ?? 'other') !== 'other' || !mayAskAboutRules(text, understanding))
        return understanding;
      // Without the store, the first reading stands.
      const found = await new Deadline(clock, DEADLINE_MS).race(
        articles.answer(text).catch(() => undefined),
        undefined,
      );
      return preferArticle(understanding, found);
    },
  };
}
