/** Dialogs that request a recording or a time range, or break glass. */
import { Checkbox, DatePicker, Slider } from 'antd';
import dayjs from 'dayjs';
import { useState, type ReactNode } from 'react';
import { instantOf } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { durationText } from '#web-admin/ui/clock.ts';
import {
  CheckboxField,
  Field,
  IntegerField,
  SelectField,
  TextAreaField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { DATE_COMPONENTS } from '#web-admin/ui/date-fields.tsx';
import { ApprovalKeyGuard, useApprovalKey } from '../../keys/ui/approval-key.tsx';
import type { RecordingView } from '../schemas.ts';
import { useSignRequest } from './use-sign-request.ts';

interface DialogProps {
  readonly close: () => void;
  readonly done: () => void;
}

interface RecordingDialogProps extends DialogProps {
  readonly recording: RecordingView;
}

interface Terms {
  readonly reason: string;
  readonly caseNumber: string;
  readonly hours: number;
  readonly export?: boolean;
}

const HOURS = 24;

function ReasonField(): ReactNode {
  const t = useTexts();
  return (
    <TextAreaField
      name="reason"
      label={t('approval.why')}
      extra={t('grant.reasonHelp')}
      notBlank
      rows={2}
      maxLength={500}
      autoFocus
    />
  );
}

function TermsFields(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const needed = { required: true, message: t('login.needed') };
  return (
    <>
      <ApprovalKeyGuard hint={t('grant.signLater')} />
      <ReasonField />
      <TextField
        name="caseNumber"
        label={t('grant.caseNumber')}
        rules={[{ ...needed, whitespace: true }]}
        maxLength={100}
        placeholder={t('grant.caseHelp')}
      />
      <IntegerField name="hours" label={t('approval.hours')} required min={1} max={168} />
      {hasRole(account, 'complianceOfficer') ? (
        <CheckboxField name="export" label={t('grant.withExport')} />
      ) : null}
    </>
  );
}

export function RequestDialog({ recording, close, done }: RecordingDialogProps): ReactNode {
  const { t, dateTime, phone } = useTranslator();
  const sign = useSignRequest(done);
  const { callId, startedWallMs, endedWallMs } = recording;
  const seconds = Math.ceil((endedWallMs - startedWallMs) / 1000);
  const [part, setPart] = useState<number[]>();
  const [first = 0, last = seconds] = part ?? [];
  const range =
    part === undefined ? {} : { from: startedWallMs + first * 1000, to: startedWallMs + last * 1000 };
  return (
    <FormFrame<Terms>
      title={t('grant.title')}
      initial={{ hours: HOURS }}
      send={(terms) =>
        callApi('POST /api/recording-requests', { body: { ...terms, callId, ...range } }).then(sign)
      }
      close={close}
      saveText={t('approval.send')}
    >
      <p className="hint">
        {dateTime(startedWallMs)} · {phone(recording.call?.caller ?? '')} · {durationText(first * 1000)}–
        {durationText(last * 1000)}
      </p>
      <TermsFields />
      <Checkbox
        checked={part !== undefined}
        onChange={({ target }) => setPart(target.checked ? [0, seconds] : undefined)}
      >
        {t('grant.onlyPart')}
      </Checkbox>
      {part === undefined ? null : (
        <Slider
          range
          max={seconds}
          value={part}
          onChange={setPart}
          ariaLabelForHandle={[t('grant.partStart'), t('grant.partEnd')]}
          tooltip={{ formatter: (value = 0) => durationText(value * 1000) }}
        />
      )}
    </FormFrame>
  );
}

/** Requests several whole recordings in one grant. */
export function CallsDialog(
  props: DialogProps & { readonly callIds: string[]; readonly reason: string },
): ReactNode {
  const { callIds, reason, close, done } = props;
  const t = useTexts();
  const sign = useSignRequest(done);
  return (
    <FormFrame<Terms>
      title={t('grant.title')}
      initial={{ hours: HOURS, reason }}
      send={(terms) => callApi('POST /api/recording-requests', { body: { ...terms, callIds } }).then(sign)}
      close={close}
      saveText={t('approval.send')}
    >
      <TermsFields />
    </FormFrame>
  );
}

interface RangeTerms extends Terms {
  /** Local times of the hospital. */
  readonly range: readonly [string, string];
  readonly department?: string;
}

export function RangeDialog({ close, done }: DialogProps): ReactNode {
  const { t, language, dateTime } = useTranslator();
  const { account, directory, settings } = useSite();
  const sign = useSignRequest(done);
  const seesAll = hasRole(account, 'complianceOfficer', 'dutyManager');
  const departments = directory.departments.filter(({ id }) => seesAll || account.departments.includes(id));
  const agoText = (ms: number): string => dateTime(nodeNowMs() - ms);
  const send = ({ range, ...terms }: RangeTerms): Promise<void> => {
    const [from = 0, to = 0] = range.map((time) => instantOf(time, settings.zone));
    return callApi('POST /api/recording-requests', { body: { ...terms, from, to } }).then(sign);
  };
  return (
    <FormFrame<RangeTerms>
      title={t('grant.rangeTitle')}
      initial={{ hours: HOURS, range: [agoText(3_600_000), agoText(0)] }}
      send={send}
      close={close}
      saveText={t('approval.send')}
    >
      <Field
        name="range"
        label={t('grant.range')}
        getValueProps={(range: readonly string[]) => ({ value: range.map((time) => dayjs(time)) })}
        getValueFromEvent={(_: unknown, range: readonly string[]) => range}
      >
        <DatePicker.RangePicker
          showTime
          allowClear={false}
          components={DATE_COMPONENTS}
          format="YYYY-MM-DD HH:mm:ss"
        />
      </Field>
      <SelectField
        name="department"
        label={t('calls.department')}
        required={!seesAll}
        allowClear={seesAll}
        placeholder={seesAll ? t('grant.allDepartments') : ''}
        options={namedOptions(departments, language)}
      />
      <TermsFields />
    </FormFrame>
  );
}

export function BreakGlassDialog({ recording, close, done }: RecordingDialogProps): ReactNode {
  const t = useTexts();
  const { signStatement } = useApprovalKey();
  const send = async ({ reason }: Pick<Terms, 'reason'>): Promise<void> => {
    const body = { callId: recording.callId, reason, breakGlass: true, hours: 1 };
    const { requestId, grant } = await callApi('POST /api/recording-requests', { body });
    const route = 'POST /api/recording-requests/:requestId/decision';
    const params = { requestId };
    try {
      await callApi(route, { params, body: { decision: 'approve', approval: await signStatement(grant) } });
    } catch (error) {
      // No other user can sign this request, so it must not stay pending.
      await callApi(route, { params, body: { decision: 'withdraw' } }).catch(() => undefined);
      throw error;
    }
    done();
  };
  return (
    <FormFrame<Pick<Terms, 'reason'>>
      title={t('breakGlass.title')}
      send={send}
      close={close}
      saveText={t('breakGlass.confirm')}
    >
      <Notice type="warning" title={t('breakGlass.warning')} />
      <ApprovalKeyGuard />
      <ReasonField />
    </FormFrame>
  );
}
