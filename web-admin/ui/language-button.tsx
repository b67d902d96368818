/** Switches to the other language, and is labelled in that language. */
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { useAction } from './actions.tsx';
import { useI18n } from './i18n.tsx';

export function LanguageButton(): ReactNode {
  const { language, setLanguage } = useI18n();
  const { send } = useAction();
  return (
    <Button
      type="text"
      onClick={() => {
        send(() => setLanguage(language === 'zh' ? 'en' : 'zh'));
      }}
      lang={language === 'zh' ? 'en' : 'zh-CN'}
    >
      {language === 'zh' ? 'English' : '中文'}
    </Button>
  );
}
