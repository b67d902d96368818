/** The patient access report: everyone who has seen or handled one patient's data. */
import { Alert, App, Button, DatePicker, Empty, Flex, Form, Input, Table, Tag } from 'antd';
import dayjs from 'dayjs';
import { useState, type ReactNode } from 'react';
import { periodOf, type Days } from '#cluster/base/calendar.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi, download } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import type { AccessReportView } from '../api.ts';
import { describeAccess, readersOf, warningsOf, type Reader } from '../model/describe-accesses.ts';

interface Values {
  readonly identifier: string;
  readonly days?: Days;
}

interface Result {
  readonly asked: Body<'POST /api/access-report'>;
  readonly report: AccessReportView;
}

const EXPORT_TIMEOUT_MS = 60_000;
const PAGINATION = { pageSize: 20, hideOnSinglePage: true, showSizeChanger: false };

function Report({ asked, report }: Result): ReactNode {
  const { t, language } = useI18n();
  const { zone } = useSite().settings;
  const { message } = App.useApp();
  const texts = getInstalled().messages[language];
  const save = (format: 'pdf' | 'csv'): void => {
    const body = { ...asked, format, language };
    download('POST /api/access-report/export', { body }, `access-report.${format}`, EXPORT_TIMEOUT_MS).catch(
      (error: unknown) => void message.error(errorText(t, error)),
    );
  };
  return (
    <>
      <Flex wrap gap={8} align="center" className="gap-below">
        <b>{report.patient}</b>
        {(['pdf', 'csv'] as const).map((format) => (
          <Button key={format} onClick={() => save(format)}>
            {t('accessReport.export', { format: format.toUpperCase() })}
          </Button>
        ))}
      </Flex>
      {warningsOf(report, texts).map((warning) => (
        <Alert key={warning} type="warning" showIcon className="gap-below" title={warning} />
      ))}
      {report.entries.length === 0 ? (
        <Empty description={t('accessReport.none')} />
      ) : (
        <>
          <h2 className="form-heading">{t('accessReport.readers')}</h2>
          <Table<Reader>
            size="small"
            rowKey="actor"
            dataSource={readersOf(report.entries)}
            pagination={PAGINATION}
            columns={[
              { title: t('accessReport.who'), dataIndex: 'name' },
              {
                title: t('accessReport.kind'),
                render: (_, { isPartner }) => t(isPartner ? 'accessReport.partner' : 'accessReport.staff'),
              },
              { title: t('accessReport.count'), dataIndex: 'count' },
              {
                title: t('accessReport.last'),
                render: (_, { lastWallMs }) => timeText(lastWallMs, zone, true),
              },
            ]}
          />
          <h2 className="form-heading">{t('accessReport.accesses')}</h2>
          <Table<AccessReportView['entries'][number]>
            size="small"
            rowKey="place"
            dataSource={report.entries}
            pagination={PAGINATION}
            columns={[
              {
                title: t('auditPage.time'),
                width: 170,
                render: (_, { wallMs }) => timeText(wallMs, zone, true),
              },
              { title: t('accessReport.who'), dataIndex: 'actorName' },
              { title: t('accessReport.what'), render: (_, entry) => describeAccess(entry, texts) },
              { title: t('auditPage.subject'), dataIndex: 'subject', className: 'wrap-anywhere' },
              {
                title: t('auditPage.entry'),
                render: (_, { place, isSigned }) => (
                  <>
                    <span className="code">{place}</span>{' '}
                    {!isSigned && <Tag color="red">{t('auditPage.unsigned')}</Tag>}
                  </>
                ),
              },
            ]}
          />
        </>
      )}
    </>
  );
}

export default function AccessReportPage(): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const [form] = Form.useForm<Values>();
  const { isBusy, notice, send } = useSubmission();
  const [result, setResult] = useState<Result>();
  const search = ({ identifier, days }: Values): void => {
    const asked = { identifier: identifier.trim(), ...(days && periodOf(days, zone)) };
    setResult(undefined);
    send(
      () => callApi('POST /api/access-report', { body: asked }),
      (report) => setResult({ asked, report }),
    );
  };
  return (
    <>
      <h1>{t('accessReport.title')}</h1>
      <p className="hint">{t('accessReport.help')}</p>
      <Form
        form={form}
        layout="inline"
        className="gap-below"
        initialValues={{ identifier: '' }}
        onFinish={search}
      >
        <Form.Item name="identifier" label={t('accessReport.identifier')}>
          <Input maxLength={64} autoComplete="off" />
        </Form.Item>
        <Form.Item
          name="days"
          label={t('accessReport.period')}
          getValueProps={(days: Days | undefined) => ({ value: days?.map((day) => dayjs(day)) })}
          getValueFromEvent={(value: unknown, days: Days) => (value === null ? undefined : days)}
        >
          <DatePicker.RangePicker className="input-days" format="YYYY-MM-DD" />
        </Form.Item>
        <Button type="primary" htmlType="submit" loading={isBusy}>
          {t('accessReport.search')}
        </Button>
      </Form>
      {notice}
      {result && <Report asked={result.asked} report={result.report} />}
      <p className="hint gap-above">{t('accessReport.limits')}</p>
    </>
  );
}
