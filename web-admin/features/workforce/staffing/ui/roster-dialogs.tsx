/** The dialogs of the roster page: an agent's shifts on one day, an agent's availability, and the rules. */
import { Form, Select, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import type { RosterAgent, RosterView } from '#appliance/business/workforce/staffing/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, IntegerField, SelectField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { agentName, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { Hours } from '#appliance/business/workforce/staffing/model/shifts.ts';
import { DAY_SLOTS, range, timeOf } from '#appliance/business/workforce/staffing/model/week.ts';
import { dayText, hoursText, useToday } from './parts.tsx';
import { DateField } from '#web-admin/ui/date-fields.tsx';

const STARTS = range(DAY_SLOTS).map((slot) => ({ value: timeOf(slot) }));
const TIMES = { from: STARTS, to: [...STARTS.slice(1), { value: '24:00' }] };
const OFFICE_HOURS = { from: '08:00', to: '16:00' };
const LIMITS = [
  'weeklyHoursMax',
  'shiftHoursMax',
  'restHoursMin',
  'consecutiveDaysMax',
  'shrinkagePercent',
] as const;

function HoursFields({ row }: { readonly row: number }): ReactNode {
  const t = useTexts();
  return (['from', 'to'] as const).map((name) => (
    <SelectField
      key={name}
      name={[row, name]}
      showSearch
      aria-label={t(`roster.${name}`)}
      options={TIMES[name]}
    />
  ));
}

export function DayDialog(props: {
  readonly week: string;
  readonly date: string;
  readonly agent: RosterAgent;
  readonly patterns: readonly Hours[];
  readonly close: () => void;
}): ReactNode {
  const { week, date, agent, patterns, close } = props;
  const t = useTexts();
  const { directory } = useSite();
  const [form] = Form.useForm<{ shifts: Hours[] }>();
  const ofDay = agent.shifts.filter((shift) => shift.date === date);
  const save = ({ shifts }: { shifts: Hours[] }): Promise<unknown> => {
    // The day's shifts go first, so that the server's field paths match the form's rows.
    const all = [
      ...shifts.map((hours) => ({ ...hours, date })),
      ...agent.shifts.filter((shift) => shift.date !== date),
    ];
    return callApi('PUT /api/rosters/:week/agents/:agentId', {
      params: { week, agentId: agent.agentId },
      body: {
        revision: agent.revision,
        shifts: all.map((one) => ({ date: one.date, from: one.from, to: one.to })),
      },
    });
  };
  return (
    <FormFrame
      form={form}
      title={`${agentName(directory, agent.agentId)} · ${dayText(t, date)}`}
      initial={{ shifts: ofDay.map(({ from, to }) => ({ from, to })) }}
      send={save}
      close={close}
    >
      {[...new Set(ofDay.flatMap(({ violations }) => violations))].map((violation) => (
        <p key={violation} className="bad-text">
          {t(`violation.${violation}`)}
        </p>
      ))}
      <Space wrap className="gap-below">
        {[...patterns, undefined].map((pattern, at) => (
          <SmallButton
            key={at}
            onClick={() => form.setFieldValue('shifts', pattern === undefined ? [] : [pattern])}
          >
            {pattern === undefined ? t('roster.dayOff') : hoursText(pattern)}
          </SmallButton>
        ))}
      </Space>
      <p className="hint">{t('roster.overnightHelp')}</p>
      <FormRows name="shifts" add="roster.addShift" fresh={patterns[0] ?? OFFICE_HOURS}>
        {(row) => <HoursFields row={row} />}
      </FormRows>
    </FormFrame>
  );
}

interface AvailabilityValues {
  weeklyHoursMax?: number | null;
  unavailable: (Hours & { days: number[] })[];
  leave: { first: string; last: string }[];
}

export function AvailabilityDialog(props: {
  readonly agent: RosterAgent;
  readonly close: () => void;
}): ReactNode {
  const { agentId, availability } = props.agent;
  const { t, agent } = useTranslator();
  const today = useToday();
  const weekdays = range(7).map((day) => ({ value: day + 1, label: codeText(t, 'day', String(day + 1)) }));
  const save = ({ weeklyHoursMax, unavailable, leave }: AvailabilityValues): Promise<unknown> =>
    callApi('PUT /api/availability/:agentId', {
      params: { agentId },
      body: {
        revision: availability.revision,
        unavailable,
        leave,
        ...(typeof weeklyHoursMax === 'number' ? { weeklyHoursMax } : {}),
      },
    });
  return (
    <FormFrame<AvailabilityValues>
      title={t('roster.availabilityOf', { name: agent(agentId) })}
      width={600}
      initial={{
        weeklyHoursMax: availability.weeklyHoursMax ?? null,
        unavailable: availability.unavailable.map((one) => ({ ...one, days: [...one.days] })),
        leave: [...availability.leave],
      }}
      send={save}
      close={props.close}
    >
      <IntegerField
        name="weeklyHoursMax"
        label={t('roster.weeklyHoursMax')}
        extra={t('roster.ownHoursHelp')}
      />
      <h3 className="form-heading">{t('roster.unavailable')}</h3>
      <FormRows name="unavailable" add="roster.addPeriod" fresh={{ days: [7], from: '00:00', to: '24:00' }}>
        {(row) => (
          <>
            <Field name={[row, 'days']} className="form-days">
              <Select mode="multiple" aria-label={t('roster.weekdays')} options={weekdays} />
            </Field>
            <HoursFields row={row} />
          </>
        )}
      </FormRows>
      <h3 className="form-heading">{t('roster.leave')}</h3>
      <FormRows name="leave" add="roster.addLeave" fresh={{ first: today, last: today }}>
        {(row) =>
          (['first', 'last'] as const).map((name) => (
            <DateField key={name} name={[row, name]} aria-label={t(`roster.${name}`)} />
          ))
        }
      </FormRows>
    </FormFrame>
  );
}

type RulesValues = Record<(typeof LIMITS)[number], number> & { patterns: Hours[] };

export function RulesDialog({
  rules,
  close,
}: {
  readonly rules: RosterView['rules'];
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const [revision] = useState(rules.revision);
  return (
    <FormFrame<RulesValues>
      title={t('roster.rules')}
      initial={{ ...rules, patterns: [...rules.patterns] }}
      send={(values) => callApi('PUT /api/roster-rules', { body: { ...values, revision } })}
      close={close}
    >
      <div className="roster-limits">
        {LIMITS.map((name) => (
          <IntegerField key={name} name={name} label={t(`roster.${name}`)} />
        ))}
      </div>
      <h3 className="form-heading">{t('roster.patterns')}</h3>
      <p className="hint">{t('roster.overnightHelp')}</p>
      <FormRows name="patterns" add="roster.addShift" fresh={OFFICE_HOURS}>
        {(row) => <HoursFields row={row} />}
      </FormRows>
    </FormFrame>
  );
}
