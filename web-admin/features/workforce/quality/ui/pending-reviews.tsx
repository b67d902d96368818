/** Sampling, and the sampled calls that wait for the user's score. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Form, InputNumber, Popconfirm, Select, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { lastDays, periodOf, type Days } from '#cluster/base/calendar.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { CallsDialog } from '../../../recording/recordings/ui/request-forms.tsx';
import { supervises } from '#web-admin/auth/model/supervised.ts';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { column, useCallColumns, useOwnDepartments } from './parts.tsx';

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
  const { isBusy, notice, send } = useSubmission(form);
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
        <Form.Item name="days">
          <DaysPicker />
        </Form.Item>
        <Form.Item name="department" label={t('calls.department')}>
          <Select
            allowClear
            className="select-short"
            popupMatchSelectWidth={false}
            placeholder={t('quality.any')}
            options={departments}
          />
        </Form.Item>
        <Form.Item name="agent" label={t('records.agent')}>
          <Select
            allowClear
            showSearch={{ optionFilterProp: 'label' }}
            className="select-short"
            placeholder={t('quality.any')}
            options={agents}
          />
        </Form.Item>
        <Form.Item
          name="count"
          label={t('quality.count')}
          rules={[{ required: true, message: t('login.needed') }]}
        >
          <InputNumber min={1} max={50} precision={0} />
        </Form.Item>
        <Button type="primary" htmlType="submit" loading={isBusy}>
          {t('quality.sample')}
        </Button>
      </Form>
      {notice}
    </>
  );
}

export function PendingReviews(): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const query = useQuery({
    queryKey: ['pending-reviews'],
    queryFn: () => callApi('GET /api/quality/pending'),
  });
  const reload = (): void => void query.refetch();
  useReloadOnChange(reload);
  const [requestedIds, setRequestedIds] = useState<string[]>();
  const ungrantedIds = (query.data ?? [])
    .filter(({ access }) => access !== 'approved' && access !== 'pending' && access !== 'unsigned')
    .map(({ callId }) => callId);
  const skip = (callId: string): void => {
    callApi('DELETE /api/quality/reviews/:callId', { params: { callId } }).then(
      reload,
      (error: unknown) => void message.error(errorText(t, error)),
    );
  };
  const columns = [
    ...useCallColumns<Pending>(),
    column<Pending>(t('callAudio.access'), ({ access }) =>
      access === 'none' ? t('quality.notRequested') : codeText(t, 'grantState', access),
    ),
    column<Pending>(t('console.actions'), ({ callId, access }) => (
      <span className="row-acts">
        <Button
          size="small"
          type={access === 'approved' ? 'primary' : 'default'}
          href={`#/quality/${encodeURIComponent(callId)}`}
        >
          {t('quality.review')}
        </Button>
        <Popconfirm title={t('quality.skipSure')} onConfirm={() => skip(callId)}>
          <Button size="small">{t('quality.skip')}</Button>
        </Popconfirm>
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
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('quality.nonePending')}>
        {(all) => (
          <Table size="small" rowKey="callId" columns={columns} dataSource={all} pagination={false} />
        )}
      </QueryResult>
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
