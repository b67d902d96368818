/** The patient access report: everyone who has seen or handled one patient's data. */
import { Button, Empty, Flex, Form, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AccessReportView } from '#appliance/business/governance/access-report/schemas.ts';
import { periodOf, type Days } from '#cluster/base/calendar.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { useAction, useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { OptionalDaysPicker } from '#web-admin/ui/days-picker.tsx';
import { Field, TextField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { getTexts } from '#web-admin/ui/page-texts.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { describeAccess, readersOf, warningsOf, type Reader } from '../model/describe-accesses.ts';
import { ShortId } from '#web-admin/ui/short-id.tsx';

interface Values {
  readonly identifier: string;
  readonly days?: Days;
}

interface Result {
  readonly asked: Body<'POST /api/access-report'>;
  readonly report: AccessReportView;
}

function Report({ asked, report }: Result): ReactNode {
  const { t, language, dateTime } = useTranslator();
  const { send } = useAction();
  const texts = getTexts(language).messages;
  const save = (format: 'pdf' | 'csv'): void => {
    const body = { ...asked, format, language };
    send(() => download('POST /api/access-report/export', { body }, `access-report.${format}`));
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
        <Notice key={warning} type="warning" title={warning} />
      ))}
      {report.entries.length === 0 ? (
        <Empty description={t('accessReport.none')} />
      ) : (
        <>
          <h2 className="form-heading">{t('accessReport.readers')}</h2>
          <DataTable<Reader>
            rowKey="actor"
            rows={readersOf(report.entries)}
            pageSize={20}
            columns={[
              column(t('accessReport.who'), 'name'),
              column(t('accessReport.kind'), ({ isPartner }) =>
                t(isPartner ? 'accessReport.partner' : 'accessReport.staff'),
              ),
              column(t('accessReport.count'), 'count'),
              column(t('accessReport.last'), ({ lastWallMs }) => dateTime(lastWallMs)),
            ]}
          />
          <h2 className="form-heading">{t('accessReport.accesses')}</h2>
          <DataTable<AccessReportView['entries'][number]>
            rowKey="place"
            rows={report.entries}
            pageSize={20}
            columns={[
              column(t('auditPage.time'), ({ wallMs }) => dateTime(wallMs), { width: 170 }),
              column(t('accessReport.who'), 'actorName'),
              column(t('accessReport.what'), (entry) => describeAccess(entry, texts)),
              column(t('auditPage.subject'), ({ subject }) => <ShortId id={subject} />, {
                className: 'wrap-anywhere',
              }),
              column(t('auditPage.entry'), ({ place, isSigned }) => (
                <>
                  <span className="code">{place}</span>{' '}
                  {!isSigned && <Tag color="red">{t('auditPage.unsigned')}</Tag>}
                </>
              )),
            ]}
          />
        </>
      )}
    </>
  );
}

export function AccessReport(): ReactNode {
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
      <p className="hint">{t('accessReport.help')}</p>
      <Form
        form={form}
        layout="inline"
        className="gap-below"
        initialValues={{ identifier: '' }}
        onFinish={search}
      >
        <TextField name="identifier" label={t('accessReport.identifier')} maxLength={64} autoComplete="off" />
        <Field name="days" label={t('accessReport.period')}>
          <OptionalDaysPicker />
        </Field>
        <SubmitButton loading={isBusy}>{t('common.search')}</SubmitButton>
      </Form>
      {notice}
      {result && <Report asked={result.asked} report={result.report} />}
      <p className="hint gap-above">{t('accessReport.limits')}</p>
    </>
  );
}
