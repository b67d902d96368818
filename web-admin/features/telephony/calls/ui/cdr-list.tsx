/** CDR search, call step details and CSV export. */
import { Button, Drawer, Form, Tag, Timeline } from 'antd';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { lastDays, periodOf, type Days } from '#cluster/base/calendar.ts';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { Field, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { visibleSteps, describeStep, describeTrigger } from '../model/describe-call.ts';
import { findRecordedNumber } from '#web-admin/auth/model/mask-numbers.ts';
import { IvrDetail } from '../../flows/ui/flow-names.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { useI18n, codeText } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { LongListResult, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { departmentName, hasRole, useSite } from '#web-admin/ui/site-context.ts';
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
  const query = useApi('GET /api/calls/:callId', { params: { callId } });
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

function Search({ first, search }: SearchProps): ReactNode {
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
  const { send } = useAction();
  const [form] = Form.useForm<SearchValues>();
  const saveAll = (wanted: SearchValues): void => {
    send(() => download('POST /api/calls/csv', { body: queryOf(wanted, settings.zone) }, 'calls.csv'));
  };
  return (
    <Form form={form} layout="inline" initialValues={first} onFinish={search} className="gap-below">
      <Field name="days" label={t('records.days')}>
        <DaysPicker />
      </Field>
      <TextField
        name="number"
        label={t('common.number')}
        rules={[{ pattern: /^\+?[\d ()./-]*$/, message: t('records.numberWrong') }]}
        allowClear
        maxLength={32}
        placeholder={t('records.numberHint')}
        className="input-short"
      />
      <SelectField
        name="department"
        label={t('calls.department')}
        allowClear
        className="select-short"
        options={namedOptions(directory.departments, language)}
      />
      <SwitchField name="isEmergency" label={t('records.emergencies')} />
      <span className="row-acts">
        <SubmitButton>{t('common.search')}</SubmitButton>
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
  const { t, language, agent } = useTranslator();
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
  const list = useLongList(['cdrs', wanted, settings.zone], read, callIdOf);
  const duration = (ms: number | null, isEstimated: boolean): string =>
    ms === null ? '' : `${isEstimated ? '≈ ' : ''}${durationText(ms)}`;
  const columns: Column<Cdr>[] = [
    column(t('records.opened'), ({ openedWallMs, callId }) => (
      <button
        type="button"
        className="plain-link"
        onClick={() => {
          setChosen(callId);
        }}
      >
        {timeText(openedWallMs, settings.zone, wanted.days[0] !== wanted.days[1])}
      </button>
    )),
    column(t('calls.caller'), ({ caller }) => (caller === '' ? t('calls.withheld') : seat(caller))),
    column(t('calls.dialled'), (call) => <DialledNumber call={call} />),
    column(t('calls.department'), ({ department, isEmergency }) => (
      <>
        {isEmergency ? <Tag color="red">{t('common.emergency')}</Tag> : null}
        {departmentName(directory, department, language)}
      </>
    )),
    column(t('common.agent'), (row) => agent(row.agent)),
    column(t('calls.waited'), ({ waitedMs, isEndEstimated, answeredWallMs }) =>
      duration(waitedMs, isEndEstimated && answeredWallMs === null),
    ),
    column(t('records.talked'), ({ talkedMs, isEndEstimated, answeredWallMs }) =>
      duration(talkedMs, isEndEstimated && answeredWallMs !== null),
    ),
    column(t('records.end'), ({ endReason, endedWallMs }) =>
      endedWallMs === null ? t('records.open') : codeText(t, 'end', endReason ?? ''),
    ),
    column(t('calls.node'), ({ node }) => node.toUpperCase()),
  ];
  return (
    <>
      <Search
        first={wanted}
        search={(next) => {
          // For an unchanged query, keep the current results until the response arrives.
          if (JSON.stringify(next) === JSON.stringify(wanted)) void list.query.refetch();
          else setWanted(next);
        }}
      />
      <LongListResult list={list} emptyText={t('records.none')}>
        <DataTable
          rowKey="callId"
          columns={columns}
          rows={list.found}
          pageSize={50}
          scroll={{ x: 'max-content' }}
        />
      </LongListResult>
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
