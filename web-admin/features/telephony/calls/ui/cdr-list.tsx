/** CDR search, call step details and CSV export. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, DatePicker, Drawer, Form, Input, Select, Switch, Table, Tag, Timeline } from 'antd';
import dayjs, { type Dayjs } from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { lastDays, periodOf, type Days } from '#cluster/base/calendar.ts';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.ts';
import { visibleSteps, describeStep, describeTrigger } from '../model/describe-call.ts';
import { findRecordedNumber } from '#web-admin/auth/model/mask-numbers.ts';
import { IvrDetail } from '../../flows/ui/flow-names.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { useI18n, codeText } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { LoadOlder, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { agentName, departmentName, hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { DialledNumber } from './dialled-number.tsx';
import { RevealNumber } from './reveal-number.tsx';

interface SearchValues {
  readonly days: Days;
  readonly number?: string;
  readonly department?: string;
  readonly isEmergency?: boolean;
}

function queryOf({ days, number, department, isEmergency }: SearchValues, zone: string) {
  return {
    ...periodOf(days, zone),
    ...(number === undefined || number === '' ? {} : { number }),
    ...(department === undefined ? {} : { department }),
    ...(isEmergency === true ? { emergency: true } : {}),
  };
}

export function CallSteps({
  callId,
  close,
}: {
  readonly callId: string;
  readonly close: () => void;
}): ReactNode {
  const translator = useTranslator();
  const { t, department, seat } = translator;
  const { account, settings } = useSite();
  const query = useQuery({
    queryKey: ['call', callId],
    queryFn: () => callApi('GET /api/calls/:callId', { params: { callId } }),
  });
  return (
    <Drawer open onClose={close} title={t('calls.ladder')} size={460}>
      <QueryResult query={query}>
        {({ call, steps, triggers }) => (
          <>
            <p>
              {call.caller === '' ? t('calls.withheld') : seat(call.caller)} → {call.dialled} ·{' '}
              {department(call.department ?? '')}{' '}
              <RevealNumber callId={callId} number={findRecordedNumber(call)} isLive={false} />
            </p>
            {call.recording === true && hasRole(account, ...REQUESTER_ROLES) ? (
              <p>
                <a href={`#/recordings/${callId}`}>{t('callAudio.open')}</a>
              </p>
            ) : null}
            <Timeline
              items={visibleSteps(steps).map((step) => ({
                content: (
                  <>
                    <b>{codeText(t, 'step', step.kind)}</b>{' '}
                    <span className="hint">
                      {timeText(step.wallMs, settings.zone)} · {step.node.toUpperCase()}
                    </span>
                    <div className="hint">
                      {step.kind.startsWith('ivr') ? (
                        <IvrDetail step={step} all={steps} />
                      ) : (
                        describeStep(step, translator)
                      )}
                    </div>
                  </>
                ),
              }))}
            />
            {triggers.length === 0 ? null : <b>{t('detail.triggers')}</b>}
            <ul className="plain">
              {triggers.map((trigger) => (
                <li key={trigger.triggerId}>
                  {describeTrigger(trigger, translator)}{' '}
                  <span className="hint">{timeText(trigger.wallMs, settings.zone)}</span>
                </li>
              ))}
            </ul>
          </>
        )}
      </QueryResult>
    </Drawer>
  );
}

interface SearchProps {
  /** The initial form values. */
  readonly first: SearchValues;
  readonly search: (wanted: SearchValues) => void;
}

/** Converts the days for the date picker, which works in the browser's time zone. */
function shownDays([first, last]: Days): [Dayjs, Dayjs] {
  return [dayjs(first), dayjs(last)];
}

function Search({ first, search }: SearchProps): ReactNode {
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
  const { message } = App.useApp();
  const [form] = Form.useForm<SearchValues>();
  const saveAll = (wanted: SearchValues): void => {
    download('POST /api/calls/csv', { body: queryOf(wanted, settings.zone) }, 'calls.csv').catch(
      (error: unknown) => void message.error(errorText(t, error)),
    );
  };
  return (
    <Form form={form} layout="inline" initialValues={first} onFinish={search} className="gap-below">
      <Form.Item
        name="days"
        label={t('records.days')}
        getValueProps={(days: Days) => ({ value: shownDays(days) })}
        getValueFromEvent={(_: unknown, days: Days) => days}
      >
        <DatePicker.RangePicker
          allowClear={false}
          className="input-days"
          format="YYYY-MM-DD"
          presets={[1, 7, 30, 90].map((days) => ({
            label: days === 1 ? t('records.today') : t('records.lastDays', { days }),
            value: () => shownDays(lastDays(days, nodeNowMs(), settings.zone)),
          }))}
        />
      </Form.Item>
      <Form.Item
        name="number"
        label={t('records.number')}
        rules={[{ pattern: /^\+?[\d ()./-]*$/, message: t('records.numberWrong') }]}
      >
        <Input allowClear maxLength={32} placeholder={t('records.numberHint')} className="input-short" />
      </Form.Item>
      <Form.Item name="department" label={t('calls.department')}>
        <Select
          allowClear
          className="select-short"
          options={directory.departments.map(({ id, names }) => ({ value: id, label: names[language] }))}
        />
      </Form.Item>
      <Form.Item name="isEmergency" label={t('records.emergencies')} valuePropName="checked">
        <Switch />
      </Form.Item>
      <span className="row-acts">
        <Button type="primary" htmlType="submit">
          {t('records.search')}
        </Button>
        <Button
          onClick={() => {
            // Export with the current form values, even without a prior search. The form shows its own validation
            // errors.
            form.validateFields().then(saveAll, () => undefined);
          }}
        >
          CSV
        </Button>
      </span>
    </Form>
  );
}

function callIdOf({ callId }: Cdr): string {
  return callId;
}

export function CdrWriter(): ReactNode {
  const { t, language } = useI18n();
  const { settings, directory } = useSite();
  const { seat } = useTranslator();
  const [wanted, setWanted] = useState<SearchValues>(() => ({
    days: lastDays(1, nodeNowMs(), settings.zone),
  }));
  const [chosen, setChosen] = useState<string>();
  const read = (last: Cdr | undefined): Promise<readonly Cdr[]> => {
    const before = last === undefined ? {} : { beforeMs: last.openedWallMs, beforeId: last.callId };
    const body = { ...queryOf(wanted, settings.zone), ...before, limit: PAGE_SIZE };
    return callApi('POST /api/calls/search', { body });
  };
  const { query, found, isWhole, readOlder } = useLongList(['cdrs', wanted, settings.zone], read, callIdOf);
  const duration = (ms: number | null, isEstimated: boolean): string =>
    ms === null ? '' : `${isEstimated ? '≈ ' : ''}${durationText(ms)}`;
  const columns = [
    {
      title: t('records.opened'),
      key: 'opened',
      render: (_: unknown, { openedWallMs, callId }: Cdr) => (
        <button
          type="button"
          className="plain-link"
          onClick={() => {
            setChosen(callId);
          }}
        >
          {timeText(openedWallMs, settings.zone, wanted.days[0] !== wanted.days[1])}
        </button>
      ),
    },
    {
      title: t('calls.caller'),
      key: 'caller',
      render: (_: unknown, { caller }: Cdr) => (caller === '' ? t('calls.withheld') : seat(caller)),
    },
    {
      title: t('calls.dialled'),
      key: 'dialled',
      render: (_: unknown, call: Cdr) => <DialledNumber call={call} />,
    },
    {
      title: t('calls.department'),
      key: 'department',
      render: (_: unknown, { department, isEmergency }: Cdr) => (
        <>
          {isEmergency ? <Tag color="red">{t('emergency.title')}</Tag> : null}
          {departmentName(directory, department, language)}
        </>
      ),
    },
    {
      title: t('records.agent'),
      key: 'taker',
      render: (_: unknown, { agent }: Cdr) => agentName(directory, agent),
    },
    {
      title: t('calls.waited'),
      key: 'waited',
      render: (_: unknown, { waitedMs, isEndEstimated, answeredWallMs }: Cdr) =>
        duration(waitedMs, isEndEstimated && answeredWallMs === null),
    },
    {
      title: t('records.talked'),
      key: 'talked',
      render: (_: unknown, { talkedMs, isEndEstimated, answeredWallMs }: Cdr) =>
        duration(talkedMs, isEndEstimated && answeredWallMs !== null),
    },
    {
      title: t('records.end'),
      key: 'end',
      render: (_: unknown, { endReason, endedWallMs }: Cdr) =>
        endedWallMs === null ? t('records.open') : codeText(t, 'end', endReason ?? ''),
    },
    { title: t('calls.node'), key: 'node', render: (_: unknown, { node }: Cdr) => node.toUpperCase() },
  ];
  return (
    <>
      <Search
        first={wanted}
        search={(next) => {
          // For an unchanged query, keep the current results until the response arrives.
          if (JSON.stringify(next) === JSON.stringify(wanted)) void query.refetch();
          else setWanted(next);
        }}
      />
      <QueryResult query={query} isEmpty={(calls) => calls.length === 0} emptyText={t('records.none')}>
        {() => (
          <>
            <Table<Cdr>
              size="small"
              rowKey="callId"
              columns={columns}
              dataSource={found}
              pagination={{ pageSize: 50, showSizeChanger: false, hideOnSinglePage: true }}
              scroll={{ x: 'max-content' }}
            />
            <LoadOlder isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </QueryResult>
      {chosen === undefined ? null : (
        <CallSteps
          callId={chosen}
          close={() => {
            setChosen(undefined);
          }}
        />
      )}
    </>
  );
}
