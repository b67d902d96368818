/** Parts of an article that the workspace and the library both show. */
import { Tag } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { VersionView } from '#appliance/business/patients/knowledge/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { ArticleState } from '#appliance/business/patients/knowledge/model/articles.ts';
import './knowledge.css';

const TYPING_PAUSE_MS = 150;
const COLOURS: Partial<Record<ArticleState, string>> = { published: 'green', review: 'gold' };

/** Returns the value once it has stopped changing, so that not every keystroke starts a search. */
export function useSettled(value: string, pauseMs = TYPING_PAUSE_MS): string {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = window.setTimeout(() => setSettled(value), pauseMs);
    return () => window.clearTimeout(timer);
  }, [value, pauseMs]);
  return settled;
}

export function ArticleText({ html }: { readonly html: string }): ReactNode {
  // The server has sanitised the HTML (sanitise.ts), and the content security policy forbids inline scripts.
  return <div className="article-text" dangerouslySetInnerHTML={{ __html: html }} />;
}

export function StateTag({
  version: { state, isExpired, comment },
}: {
  readonly version: VersionView;
}): ReactNode {
  const t = useTexts();
  if (state === 'published' && isExpired) return <Tag color="red">{t('article.expired')}</Tag>;
  if (state === 'draft' && comment !== '') return <Tag color="red">{t('article.rejected')}</Tag>;
  return <Tag color={COLOURS[state] ?? 'default'}>{t(`articleState.${state}`)}</Tag>;
}

export function ArticleTags({ version }: { readonly version: VersionView }): ReactNode {
  const t = useTexts();
  return (
    <>
      {version.isMedication && <Tag color="cyan">{t('article.medication')}</Tag>}{' '}
      {version.isPublic && <Tag>{t('article.public')}</Tag>}
    </>
  );
}
