/** Shows whether a live call is being recorded. */
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';

const COLOURS: Readonly<Record<string, string>> = {
  recording: 'magenta',
  notice: 'blue',
  paused: 'gold',
  failed: 'red',
};

export function RecordingTag({ status }: { readonly status: string }): ReactNode {
  const t = useTexts();
  return <Tag color={COLOURS[status] ?? 'default'}>{codeText(t, 'recordingStatus', status)}</Tag>;
}
