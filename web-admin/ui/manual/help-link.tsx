/** Links into the manual. They open another tab, so that a call or an unsaved form stays as it is. */
import { QuestionCircleOutlined } from '@ant-design/icons';
import type { ComponentProps, ReactNode } from 'react';
import type { Topic } from '../../manual/model/topics.ts';
import { useI18n, useTexts, type Language } from '../i18n.tsx';

export const MANUAL_ROOT = '/manual/';

/** The index page forwards to the topic's guide, and stays if there is none. */
export function manualUrl(language: Language, topic?: Topic): string {
  const index = `${MANUAL_ROOT}index${language === 'zh' ? '.zh-CN' : ''}.html`;
  return topic === undefined ? index : `${index}?topic=${encodeURIComponent(topic)}`;
}

export function HelpLink({ topic, ...props }: ComponentProps<'a'> & { readonly topic: Topic }): ReactNode {
  return <a {...props} href={manualUrl(useI18n().language, topic)} target="_blank" rel="noopener" />;
}

export function HelpButton({ route }: { readonly route: string }): ReactNode {
  const t = useTexts();
  return (
    <HelpLink topic={`page.${route}`} className="help-button" title={t('manual.help')}>
      <QuestionCircleOutlined aria-hidden />
      <span className="finder-keys">{t('manual.help')}</span>
    </HelpLink>
  );
}
