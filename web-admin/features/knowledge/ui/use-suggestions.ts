/** Suggests articles for the agent's call. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { callApi } from '../../../ui/api.ts';
import { useLivePart } from '../../../ui/live.ts';
import type { ArticleSummary } from '../api.ts';

const TEXT_MAX = 500;

/** The last suggestions stay until the conversation brings up another subject, or the contact ends. */
export function useSuggestions(callId: string | undefined): readonly ArticleSummary[] {
  const intent = useLivePart(({ snapshot }) => {
    const call = snapshot?.calls.find((one) => one.callId === callId);
    return call?.keywordAlert?.phrase ?? '';
  });
  const text = intent.trim().slice(-TEXT_MAX);
  // A failure needs no message, because the agent can still search.
  const { data } = useQuery({
    queryKey: ['articleSuggestions', callId, text],
    queryFn: () => callApi('POST /api/articles/suggestions', { body: { text } }),
    enabled: text !== '',
  });
  const [last, setLast] = useState<{ readonly callId: string | undefined; readonly articles: readonly ArticleSummary[] }>();
  if (data !== undefined && data.articles.length > 0 && data.articles !== last?.articles)
    setLast({ callId, articles: data.articles });
  return last !== undefined && last.callId === callId ? last.articles : [];
}
