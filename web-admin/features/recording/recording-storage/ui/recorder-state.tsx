/** The room that a node has for recordings, and what it has not copied yet. */
import { Alert } from 'antd';
import type { ReactNode } from 'react';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { FactList } from '#web-admin/ui/layout.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { NodeStorage } from '../schemas.ts';

export function RecorderState({ disk, backlog, problem }: NodeStorage): ReactNode {
  const { t, span } = useTranslator();
  if (disk === null)
    return (
      <Alert
        type="warning"
        showIcon
        className="gap-above"
        title={t('storage.unreachable')}
        description={problem}
      />
    );
  const backlogItems = backlog.map(({ target, parts, bytes, oldestAgeMs }) => ({
    label: target === 's3' ? t('storage.toS3') : t('storage.toNode', { node: target.toUpperCase() }),
    children:
      parts === 0
        ? t('storage.upToDate')
        : t('storage.backlog', { parts, size: bytesText(bytes), age: span(oldestAgeMs) }),
  }));
  return (
    <FactList
      className="gap-above"
      items={[
        { label: t('storage.used'), children: bytesText(disk.usedBytes) },
        { label: t('storage.free'), children: bytesText(disk.freeBytes) },
        ...backlogItems,
      ]}
    />
  );
}
