/** Leads to the other language, and says so in it. */
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { useSpoken } from './i18n.tsx';

export function LanguageButton(): ReactNode {
  const { language, setLanguage } = useSpoken();
  return (
    <Button
      type="text"
      onClick={() => {
        setLanguage(language === 'zh' ? 'en' : 'zh');
      }}
      lang={language === 'zh' ? 'en' : 'zh-CN'}
    >
      {language === 'zh' ? 'English' : '中文'}
    </Button>
  );
}
