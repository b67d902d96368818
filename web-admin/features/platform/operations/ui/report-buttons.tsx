/** Downloads the signed report of a finished operation. */
import { DownloadOutlined } from '@ant-design/icons';
import { Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { dayOf } from '#cluster/base/calendar.ts';
import type { Operation } from '#ops/runner/plan.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { download } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

const FORMATS = ['zh', 'en', 'json'] as const;

export function ReportButtons({ operation }: { readonly operation: Operation }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { operationId, kind, startedWallMs, endedWallMs } = operation;
  const name = `${kind}-${dayOf(startedWallMs, settings.zone)}-${operationId.slice(-8)}`;
  const { isBusy, send } = useAction();
  const [chosen, setChosen] = useState<string>();
  const save = (format: (typeof FORMATS)[number]) =>
    format === 'json'
      ? download('GET /api/operations/:operationId/report.json', { params: { operationId } }, `${name}.json`)
      : download(
          'GET /api/operations/:operationId/report.pdf',
          { params: { operationId }, query: { language: format } },
          `${name}-${format}.pdf`,
        );
  if (endedWallMs === undefined) return null;
  return (
    <Space size="small" wrap>
      {FORMATS.map((format) => (
        <SmallButton
          key={format}
          icon={<DownloadOutlined />}
          loading={isBusy && chosen === format}
          onClick={() => {
            setChosen(format);
            send(() => save(format));
          }}
        >
          {t(`report.download.${format}`)}
        </SmallButton>
      ))}
    </Space>
  );
}
