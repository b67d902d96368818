/** The Compliance page: live technical checks with their rules, and the export for an assessor. */
import { DownloadOutlined } from '@ant-design/icons';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Alert, App, Badge, Button, Flex, Table } from 'antd';
import type { ReactNode } from 'react';
import { callApi, download } from '#web-admin/ui/api.ts';
import { dateText, timeText } from '#web-admin/ui/clock.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import type { Check } from '../checks.ts';
import { describeCheck } from '../model/describe-check.ts';

const REFRESH_MS = 30_000;
/** In the order of the list, which puts what needs attention first. */
const STATES = ['notMet', 'unknown', 'met', 'notApplicable'] as const;
const BADGES = { notMet: 'error', unknown: 'warning', met: 'success', notApplicable: 'default' } as const;

function CheckTable({ checks }: { readonly checks: readonly Check[] }): ReactNode {
  const t = useTexts();
  const texts = getInstalled().messages[useI18n().language];
  const rows = STATES.flatMap((state) => checks.filter((check) => check.state === state)).map((check) => ({
    check,
    text: describeCheck(check, texts),
  }));
  return (
    <Table
      size="small"
      rowKey={({ check }) => check.id}
      dataSource={rows}
      pagination={false}
      columns={[
        {
          title: t('compliance.result'),
          width: 120,
          render: (_, { check, text }) => <Badge status={BADGES[check.state]} text={text.state} />,
        },
        {
          title: t('compliance.check'),
          width: '42%',
          render: (_, { text }) => (
            <>
              <b>{text.title}</b>
              <div className="hint">{text.rule}</div>
            </>
          ),
        },
        {
          title: t('compliance.finding'),
          render: (_, { text }) => (
            <>
              {text.findings.map((finding) => (
                <div key={finding}>{finding}</div>
              ))}
              <div className="hint">{text.fix}</div>
            </>
          ),
        },
      ]}
    />
  );
}

export default function CompliancePage(): ReactNode {
  const t = useTexts();
  const { language } = useI18n();
  const { settings } = useSite();
  const { message } = App.useApp();
  const query = useQuery({
    queryKey: ['compliance'],
    queryFn: () => callApi('GET /api/compliance'),
    refetchInterval: REFRESH_MS,
  });
  const save = useMutation({
    mutationFn: (wallMs: number) =>
      download(
        'GET /api/compliance/report.pdf',
        { query: { language } },
        `compliance-${dateText(wallMs, settings.zone)}-${language}.pdf`,
      ),
    onError: (error) => void message.error(errorText(t, error)),
    networkMode: 'always',
  });
  return (
    <>
      <h1>{t('compliance.title')}</h1>
      <Alert type="info" showIcon className="gap-below" title={t('compliance.help')} />
      <QueryResult query={query}>
        {({ checks, checkedWallMs }) => (
          <>
            <Flex wrap gap={24} align="center" className="gap-below">
              {STATES.map((state) => (
                <Badge
                  key={state}
                  status={BADGES[state]}
                  text={`${t(`complianceState.${state}`)} ${String(checks.filter((one) => one.state === state).length)}`}
                />
              ))}
              <span className="hint">
                {t('compliance.checkedAt', { time: timeText(checkedWallMs, settings.zone, true) })}
              </span>
              <Button
                icon={<DownloadOutlined aria-hidden />}
                loading={save.isPending}
                onClick={() => {
                  save.mutate(checkedWallMs);
                }}
              >
                {t('compliance.export')}
              </Button>
            </Flex>
            <CheckTable checks={checks} />
          </>
        )}
      </QueryResult>
      <p className="hint">{t('compliance.notChecked')}</p>
    </>
  );
}
