import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { AnswerLevel } from '#cluster/schema/questionnaire-codes.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';

/** Shows nothing for a normal answer. */
export function LevelTag({ level }: { readonly level: AnswerLevel }): ReactNode {
  const t = useTexts();
  if (level === 'normal') return null;
  return <Tag color={level === 'emergency' ? 'error' : 'warning'}>{t(`programmeLevel.${level}`)}</Tag>;
}
