/** Records of calls: searched, read step by step, taken along for a spreadsheet. */
import { App, Button, DatePicker, Drawer, Form, Input, Select, Switch, Table, Tag, Timeline } from 'antd';
import dayjs, { type Dayjs } from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useCallback, useState, type ReactNode } from 'react';
import type { CallRecord } from '../../../../cluster/store/cdr/cdr-read-port.ts';
import { findTold, tellStep, tellTrigger } from '../model/describe-call.ts';
import { lastDays, periodOf, type Days } from '../model/whole-days.ts';
import { ask, save } from '../../../ui/api.ts';
import { errorText } from '../../../ui/error-text.ts';
import { durationText, timeText } from '../../../ui/clock.ts';
import { useSpoken, wordOf } from '../../../ui/i18n.tsx';
import { nodeNowMs } from '../../../ui/live.ts';
import { OlderOnes, PAGE, useLongList } from '../../../ui/long-list.tsx';
import { Shown } from '../../../ui/notice.tsx';
import { callTakerName, departmentName, useSite } from '../../../ui/site-context.ts';
import { useAsked } from '../../../ui/use-query.ts';
import { useSpeech } from '../../../ui/use-speech.ts';

interface Wanted {
  readonly days: Days;
  readonly number?: string;
  readonly department?: string;
  readonly isEmergency?: boolean;
}

function queryOf({ days, number, department, isEmergency }: Wanted, zone: string) {
  return {
    ...periodOf(days, zone),
    ...(number === undefined || number === '' ? {} : { number }),
    ...(department === undefined ? {} : { department }),
    ...(isEmergency === true ? { emergency: true } : {}),
  };
}

function Ladder({ callId, close }: { readonly callId: string; readonly close: () => void }): ReactNode {
  const speech = useSpeech();
  const { t, department, seat } = speech;
  const { settings } = useSite();
  const read = useCallback(() => ask('GET /api/calls/:callId', { params: { callId } }), [callId]);
  const [asked, again] = useAsked(read);
  return (
    <Drawer open onClose={close} title={t('calls.ladder')} size={460}>
      <Shown asked={asked} again={again}>
        {({ call, steps, triggers }) => (
          <>
            <p>
              {call.caller === '' ? t('calls.withheld') : seat(call.caller)} → {call.dialled} ·{' '}
              {department(call.department ?? '')}
            </p>
            <Timeline
              items={findTold(steps).map((step) => ({
                content: (
                  <>
                    <b>{wordOf(t, 'step', step.kind)}</b>{' '}
                    <span className="hint">
                      {timeText(step.wallMs, settings.zone)} · {step.node.toUpperCase()}
                    </span>
                    <div className="hint">{tellStep(step, speech)}</div>
                  </>
                ),
              }))}
            />
            {triggers.length === 0 ? null : <b>{t('told.triggers')}</b>}
            <ul className="plain">
              {triggers.map((trigger) => (
                <li key={trigger.triggerId}>
                  {tellTrigger(trigger, speech)}{' '}
                  <span className="hint">{timeText(trigger.wallMs, settings.zone)}</span>
                </li>
              ))}
            </ul>
          </>
        )}
      </Shown>
    </Drawer>
  );
}

interface SearchProps {
  /** With what it begins. */
  readonly first: Wanted;
  readonly search: (wanted: Wanted) => void;
}

/** As the calendar has them, in which a day is one of the browser. */
function shownDays([first, last]: Days): [Dayjs, Dayjs] {
  return [dayjs(first), dayjs(last)];
}

function Search({ first, search }: SearchProps): ReactNode {
  const { t, language } = useSpoken();
  const { directory, settings } = useSite();
  const { message } = App.useApp();
  const [form] = Form.useForm<Wanted>();
  const saveAll = (wanted: Wanted): void => {
    save('POST /api/calls/csv', { body: queryOf(wanted, settings.zone) }, 'calls.csv').catch(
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
        <Input allowClear maxLength={32} className="input-short" />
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
            // As the form stands now, also when nobody has searched by it; it says itself what is wrong in it.
            form.validateFields().then(saveAll, () => undefined);
          }}
        >
          CSV
        </Button>
      </span>
    </Form>
  );
}

function callIdOf({ callId }: CallRecord): string {
  return callId;
}

export function CallRecords(): ReactNode {
  const { t, language } = useSpoken();
  const { settings, directory } = useSite();
  const { seat } = useSpeech();
  const [wanted, setWanted] = useState<Wanted>(() => ({ days: lastDays(1, nodeNowMs(), settings.zone) }));
  const [chosen, setChosen] = useState<string>();
  const read = useCallback(
    (last: CallRecord | undefined) => {
      const before = last === undefined ? {} : { beforeMs: last.openedWallMs, beforeId: last.callId };
      const body = { ...queryOf(wanted, settings.zone), ...before, limit: PAGE };
      return ask('POST /api/calls/search', { body });
    },
    [wanted, settings.zone],
  );
  const { asked, again, found, isWhole, readOlder } = useLongList(read, callIdOf);
  const duration = (ms: number | null): string => (ms === null ? '' : durationText(ms));
  const columns = [
    {
      title: t('records.opened'),
      key: 'opened',
      render: (_: unknown, { openedWallMs, callId }: CallRecord) => (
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
      render: (_: unknown, { caller }: CallRecord) => (caller === '' ? t('calls.withheld') : seat(caller)),
    },
    { title: t('calls.dialled'), dataIndex: 'dialled', key: 'dialled' },
    {
      title: t('calls.department'),
      key: 'department',
      render: (_: unknown, { department, isEmergency }: CallRecord) => (
        <>
          {isEmergency ? <Tag color="red">{t('emergency.title')}</Tag> : null}
          {departmentName(directory, department, language)}
        </>
      ),
    },
    {
      title: t('records.callTaker'),
      key: 'taker',
      render: (_: unknown, { callTaker }: CallRecord) => callTakerName(directory, callTaker),
    },
    {
      title: t('calls.waited'),
      key: 'waited',
      render: (_: unknown, { waitedMs }: CallRecord) => duration(waitedMs),
    },
    {
      title: t('records.talked'),
      key: 'talked',
      render: (_: unknown, { talkedMs }: CallRecord) => duration(talkedMs),
    },
    {
      title: t('records.end'),
      key: 'end',
      render: (_: unknown, { endReason, endedWallMs }: CallRecord) =>
        endedWallMs === null ? t('records.open') : wordOf(t, 'end', endReason ?? ''),
    },
    { title: t('calls.node'), key: 'node', render: (_: unknown, { node }: CallRecord) => node.toUpperCase() },
  ];
  return (
    <>
      <Search
        first={wanted}
        search={(next) => {
          // The same again: what is there stays until the answer has come.
          if (JSON.stringify(next) === JSON.stringify(wanted)) again();
          else setWanted(next);
        }}
      />
      <Shown
        asked={asked}
        again={again}
        isEmpty={(calls) => calls.length === 0}
        emptyText={t('records.none')}
      >
        {() => (
          <>
            <Table<CallRecord>
              size="small"
              rowKey="callId"
              columns={columns}
              dataSource={found}
              pagination={{ pageSize: 50, showSizeChanger: false, hideOnSinglePage: true }}
              scroll={{ x: 'max-content' }}
            />
            <OlderOnes isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </Shown>
      {chosen === undefined ? null : (
        <Ladder
          callId={chosen}
          close={() => {
            setChosen(undefined);
          }}
        />
      )}
    </>
  );
}
