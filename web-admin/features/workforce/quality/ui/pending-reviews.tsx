/** Sampling, and the sampled calls that wait for the user's score. */
import { App, Button, Form } from 'antd';
import { useState, type ReactNode } from 'react';
import { lastDays, periodOf, type Days } from '#cluster/base/calendar.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useAction, useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton, SubmitButton } from '#web-admin/ui/buttons.tsx';
import { Field, IntegerField, SelectField } from '#web-admin/ui/fields.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable, type Column } from '#web-admin/ui/table.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { CallsDialog } from '../../../recording/recordings/ui/request-forms.tsx';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { useCallColumns, useOwnDepartments } from './parts.tsx';

type Pending = ApiResponse<'GET /api/quality/pending'>[number];

interface SampleValues {
  readonly days: Days;
  readonly department?: string;
  readonly agent?: string;
  readonly count: number;
}

function SampleForm({ reload }: { readonly reload: () => void }): ReactNode {
  const t = useTexts();
  const { account, directory, settings } = useSite();
  const { message } = App.useApp();
  const departments = useOwnDepartments();
  const [form] = Form.useForm<SampleValues>();
  const { isBusy, notice, send } = useSubmission({ form });
  const agents = directory.agents
    .filter((agent) => supervises(account, agent.departments))
    .map(({ id, name }) => ({ value: id, label: `${name} ${id}` }));
  const sample = ({ days, ...values }: SampleValues): void =>
    send(
      () => callApi('POST /api/quality/samples', { body: { ...values, ...periodOf(days, settings.zone) } }),
      ({ sampled }) => {
        if (sampled === 0) void message.warning(t('quality.sampledNone'), 6);
        else void message.success(t('quality.sampled', { count: sampled }));
        reload();
      },
    );
  return (
    <>
      <Form
        name="sample"
        form={form}
        layout="inline"
        requiredMark={false}
        className="form-wrapped gap-below"
        initialValues={{ days: lastDays(7, nodeNowMs(), settings.zone), count: 5 }}
        onFinish={sample}
      >
        <Field name="days">
          <DaysPicker aria-label={t('records.days')} />
        </Field>
        <SelectField
          name="department"
          label={t('calls.department')}
          allowClear
          className="select-short"
          popupMatchSelectWidth={false}
          placeholder={t('quality.any')}
          options={departments}
        />
        <SelectField
          name="agent"
          label={t('common.agent')}
          allowClear
          showSearch={{ optionFilterProp: 'label' }}
          className="select-short"
          placeholder={t('quality.any')}
          options={agents}
        />
        <IntegerField name="count" label={t('quality.count')} required min={1} max={50} />
        <SubmitButton loading={isBusy}>{t('quality.sample')}</SubmitButton>
      </Form>
      {notice}
    </>
  );
}

export function PendingReviews(): ReactNode {
  const t = useTexts();
  const { send } = useAction();
  const query = useApi('GET /api/quality/pending');
  const reload = (): void => void query.refetch();
  useReloadOnChange(reload);
  const [requestedIds, setRequestedIds] = useState<string[]>();
  const ungrantedIds = (query.data ?? [])
    .filter(({ access }) => access !== 'approved' && access !== 'pending' && access !== 'unsigned')
    .map(({ callId }) => callId);
  const skip = (callId: string): void => {
    send(() => callApi('DELETE /api/quality/reviews/:callId', { params: { callId } }), reload);
  };
  const columns: Column<Pending>[] = [
    ...useCallColumns<Pending>(),
    column(t('callAudio.access'), ({ access }) =>
      access === 'none' ? t('quality.notRequested') : codeText(t, 'grantState', access),
    ),
    column(t('common.actions'), ({ callId, access }) => (
      <span className="row-acts">
        <SmallButton
          type={access === 'approved' ? 'primary' : 'default'}
          href={`#/quality/${encodeURIComponent(callId)}`}
        >
          {t('quality.review')}
        </SmallButton>
        <ConfirmButton
          size="small"
          label={t('quality.skip')}
          question={t('quality.skipSure')}
          onConfirm={() => skip(callId)}
        />
      </span>
    )),
  ];
  return (
    <>
      <SampleForm reload={reload} />
      {ungrantedIds.length === 0 ? null : (
        <p>
          <Button onClick={() => setRequestedIds(ungrantedIds)}>
            {t('quality.requestAll', { count: ungrantedIds.length })}
          </Button>{' '}
          <span className="hint">{t('quality.requestHelp')}</span>
        </p>
      )}
      <QueryTable query={query} emptyText={t('quality.nonePending')} rowKey="callId" columns={columns} />
      {requestedIds === undefined ? null : (
        <CallsDialog
          callIds={requestedIds}
          reason={t('nav.quality')}
          done={reload}
          close={() => setRequestedIds(undefined)}
        />
      )}
    </>
  );
}
