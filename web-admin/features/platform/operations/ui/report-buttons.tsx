/** Downloads the signed report of a finished operation. */
import { DownloadOutlined } from '@ant-design/icons';
import { useMutation } from '@tanstack/react-query';
import { App, Button, Space } from 'antd';
import type { ReactNode } from 'react';
import type { Operation } from '#ops/runner/plan.ts';
import { download } from '#web-admin/ui/api.ts';
import { dateText } from '#web-admin/ui/clock.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

const FORMATS = ['zh', 'en', 'json'] as const;

export function ReportButtons({ operation }: { readonly operation: Operation }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { message } = App.useApp();
  const { operationId, kind, startedWallMs, endedWallMs } = operation;
  const name = `${kind}-${dateText(startedWallMs, settings.zone)}-${operationId.slice(-8)}`;
  const save = useMutation({
    mutationFn: (format: (typeof FORMATS)[number]) =>
      format === 'json'
        ? download(
            'GET /api/operations/:operationId/report.json',
            { params: { operationId } },
            `${name}.json`,
          )
        : download(
            'GET /api/operations/:operationId/report.pdf',
            { params: { operationId }, query: { language: format } },
            `${name}-${format}.pdf`,
          ),
    onError: (error) => void message.error(errorText(t, error)),
    networkMode: 'always',
  });
  if (endedWallMs === undefined) return null;
  return (
    <Space size="small" wrap>
      {FORMATS.map((format) => (
        <Button
          key={format}
          size="small"
          icon={<DownloadOutlined />}
          loading={save.isPending && save.variables === format}
          onClick={() => {
            save.mutate(format);
          }}
        >
          {t(`report.download.${format}`)}
        </Button>
      ))}
    </Space>
  );
}
