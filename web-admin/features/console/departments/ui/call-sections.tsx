/** A department's numbers, hours and queue. */
import type { ReactNode } from 'react';
import { DEFAULT_RECORDING_POLICY } from '#cluster/base/recording-policy.ts';
import { followsCalendar } from '#cluster/base/hospital-calendar.ts';
import type { Settings } from '#cluster/schema/settings.ts';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, type Texts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useSaveLive } from '../../../platform/config-versions/ui/use-live-change.ts';
import { listAffected, withOneCalendar } from '../../../telephony/calendar/model/edit-calendar.ts';
import {
  putRow,
  removeRow,
  timesText,
  withEmergencyKey,
} from '../../../telephony/routing/model/edit-routing.ts';
import { FlowName } from '../../../telephony/routing/ui/flow-name.tsx';
import { departmentNames } from '../../../telephony/routing/ui/hours.tsx';
import { RuleForm } from '../../../telephony/routing/ui/rule-forms.tsx';
import type { SettingsResponse } from '../../settings/schemas.ts';
import { NumberField } from '../../settings/ui/settings-fields.tsx';
import { listWays } from '../model/department-rules.ts';
import { DepartmentForm, type Department } from './department-form.tsx';
import { Section, type SectionProps } from './section.tsx';

type Queue = Settings['queues'][number];

export function hoursText(t: Texts, { hours }: Department): string {
  if (hours === undefined) return t('rule.always');
  const daysText = (days: readonly number[]): string => {
    const names = days.map((day) => codeText(t, 'day', String(day)));
    const isRun = days.length > 2 && days.every((day, at) => day - at === days[0]);
    return isRun ? [names[0], names.at(-1)].join('–') : names.join(t('rule.dayJoin'));
  };
  return hours.weekly.map(({ days, ...time }) => `${daysText(days)} ${timesText([time])}`).join(' · ');
}

export function NumbersSection({ setup, department: { id }, mayEdit, save }: SectionProps): ReactNode {
  const { t, phone } = useTranslator();
  const { routing } = setup;
  const form = (close: () => void, at?: number): ReactNode => (
    <RuleForm
      section="numbers"
      routing={routing}
      at={at}
      {...(at === undefined && { preset: { departmentId: id } })}
      problems={[]}
      isLive
      put={(row) => save(withEmergencyKey(putRow(routing, 'numbers', at, row)))}
      remove={() => at !== undefined && save(removeRow(routing, 'numbers', at))}
      close={close}
    />
  );
  const numbers = [...routing.numbers.entries()]
    .filter(([, rule]) => rule.departmentId === id)
    .map(
      ([at, rule]) =>
        [
          phone(rule.number),
          <div key={JSON.stringify(rule)}>
            {rule.flowId === undefined ? (
              t(rule.isEmergency ? 'rule.emergency' : 'departmentPage.direct')
            ) : (
              <FlowName flowId={rule.flowId} />
            )}{' '}
            {/* A change to an emergency number deserves a dry run. */}
            {mayEdit && rule.isEmergency && (
              <div>
                <a href="#/routing">{t('departmentPage.inRouting')}</a>
              </div>
            )}
            {mayEdit && !rule.isEmergency && (
              <DialogButton size="small" label={t('common.edit')}>
                {(close) => form(close, at)}
              </DialogButton>
            )}
          </div>,
        ] as const,
    );
  const ways = listWays(setup, id).map((way) => t(`departmentWay.${way}`));
  return (
    <Section
      title={t('departmentPage.numbers')}
      action={t('rule.new')}
      mayEdit={mayEdit}
      facts={[...numbers, [t('departmentPage.ways'), ways.join(t('rule.keywordJoin'))]]}
    >
      {form}
    </Section>
  );
}

export function HoursSection({ setup: { routing }, department, mayEdit, save }: SectionProps): ReactNode {
  const translator = useTranslator();
  const { t, date, phone } = translator;
  const { id, closedTo, voicemail, onCallNumber, recording = DEFAULT_RECORDING_POLICY } = department;
  const whole = withOneCalendar(routing);
  const next = whole.calendar
    .toSorted((a, b) => a.first.localeCompare(b.first))
    .find(
      (entry) =>
        entry.kind === 'holiday' &&
        entry.last >= date(nodeNowMs()) &&
        listAffected(whole, entry).includes(id),
    );
  const usual = t(
    followsCalendar(routing, department) ? 'departmentPage.followsCalendar' : 'departmentPage.staysOpen',
  );
  return (
    <Section
      title={t('departmentPage.basics')}
      mayEdit={mayEdit}
      facts={[
        [t('rule.hours'), hoursText(t, department)],
        [
          t('departmentPage.nextHoliday'),
          <a key="calendar" href="#/calendar">
            {next === undefined ? usual : `${next.name ?? ''} ${next.first} – ${next.last}`}
          </a>,
        ],
        [t('rule.closedTo'), departmentNames(translator, routing, [closedTo]) || t('rule.closedPrompt')],
        [t('nav.voicemail'), t(voicemail === undefined ? 'voicemail.off' : `voicemailMode.${voicemail}`)],
        [t('rule.onCallNumber'), onCallNumber === undefined ? '' : phone(onCallNumber)],
        [t('rule.recording'), t(`recordingMode.${recording.mode}`)],
      ]}
    >
      {(close) => (
        <DepartmentForm
          routing={routing}
          department={department}
          close={close}
          save={(edited) =>
            save(putRow(routing, 'departments', routing.departments.indexOf(department), edited))
          }
        />
      )}
    </Section>
  );
}

export function QueueSection(
  props: SectionProps & { readonly status: NonNullable<SettingsResponse['status']> },
): ReactNode {
  const {
    setup: { routing },
    department: { id: departmentId },
    mayEdit,
    status,
  } = props;
  const translator = useTranslator();
  const { t, language } = translator;
  const save = useSaveLive('settings', status);
  const settings = status.config as Settings;
  const others = routing.departments.filter(({ id }) => id !== departmentId);
  const otherQueues = settings.queues.filter((one) => others.some(({ id }) => id === one.departmentId));
  const queue: Queue = settings.queues.find((one) => one.departmentId === departmentId) ?? {
    departmentId,
    ...TELEPHONY_DEFAULTS.queue,
  };
  const seconds = (ms: number | undefined): string =>
    ms === undefined ? t('settings.never') : t('common.seconds', { count: ms / 1000 });
  return (
    <Section
      title={t('common.queue')}
      mayEdit={mayEdit}
      facts={[
        [t('settings.strategy'), t(`strategy.${queue.strategy}`)],
        [t('settings.ring'), seconds(queue.ringMs)],
        [t('settings.maxWait'), seconds(queue.maxWaitMs)],
        [
          t('settings.overflowTo'),
          departmentNames(translator, routing, [queue.overflowTo]) || t('settings.closingAnnouncement'),
        ],
        [t('settings.callback'), seconds(queue.callbackAfterMs)],
        [t('settings.announce'), seconds(queue.announceEveryMs)],
      ]}
    >
      {(close) => (
        <FormFrame<Queue>
          revision={JSON.stringify(queue)}
          title={t('common.queue')}
          width={720}
          initial={queue}
          saveText={t('rollout.save')}
          send={(values) => save({ ...settings, queues: [...otherQueues, { ...values, departmentId }] })}
          close={close}
        >
          <div className="form-grid">
            <SelectField
              name="strategy"
              label={t('settings.strategy')}
              options={codeOptions(t, 'strategy', ['longestIdle', 'fewestCalls', 'ringAll'])}
            />
            <NumberField name={['ringMs']} limits="queues.ringMs" label="settings.ring" />
            <NumberField name={['maxWaitMs']} limits="queues.maxWaitMs" label="settings.maxWait" />
            <SelectField
              name="overflowTo"
              label={t('settings.overflowTo')}
              allowClear
              placeholder={t('settings.closingAnnouncement')}
              options={namedOptions(others, language)}
            />
            <NumberField
              name={['callbackAfterMs']}
              limits="queues.callbackAfterMs"
              label="settings.callback"
              isOptional
            />
            <NumberField
              name={['announceEveryMs']}
              limits="queues.announceEveryMs"
              label="settings.announce"
              isOptional
            />
          </div>
        </FormFrame>
      )}
    </Section>
  );
}
