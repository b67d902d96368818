/** The list of legal holds, and the forms that place one and request its release. */
import { App, DatePicker, Form, Tag } from 'antd';
import type { Dayjs } from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { periodOf } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, RadioField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { HoldView } from '../schemas.ts';
import { ShortId } from '#web-admin/ui/short-id.tsx';
import { DATE_COMPONENTS } from '#web-admin/ui/date-fields.tsx';

export interface DialogProps {
  readonly close: () => void;
  readonly done: () => void;
}

interface HoldValues {
  readonly scope?: 'call' | 'days';
  readonly callId?: string;
  readonly days?: readonly [Dayjs, Dayjs];
  readonly caseNumber: string;
  readonly reason: string;
}

const RELEASE_REQUEST_HOURS = 72;

export function ReasonField(): ReactNode {
  const t = useTexts();
  return <TextAreaField name="reason" label={t('common.reason')} notBlank rows={3} maxLength={500} />;
}

/** A button that opens a dialog. */
export function DialogButton(props: {
  readonly label: string;
  readonly children: (close: () => void) => ReactNode;
}): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <SmallButton onClick={() => setOpen(true)}>{props.label}</SmallButton>
      {isOpen
        ? props.children(() => {
            setOpen(false);
          })
        : null}
    </>
  );
}

/** Without `callId`, the user enters a call ID or a range of days. */
export function HoldForm({ callId, close, done }: DialogProps & { readonly callId?: string }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const [form] = Form.useForm<HoldValues>();
  const scope = Form.useWatch('scope', form);
  const scopeOf = ({ days, callId: entered = '' }: HoldValues) => {
    if (days === undefined) return { callId: callId ?? entered.trim() };
    const { from, to } = periodOf([days[0].format('YYYY-MM-DD'), days[1].format('YYYY-MM-DD')], zone);
    return { fromWallMs: from, toWallMs: to };
  };
  const send = async (values: HoldValues): Promise<void> => {
    const body = { ...scopeOf(values), caseNumber: values.caseNumber.trim(), reason: values.reason };
    await callApi('POST /api/retention/holds', { body });
    done();
  };
  return (
    <FormFrame<HoldValues>
      form={form}
      title={t('hold.place')}
      initial={{ scope: 'days' }}
      send={send}
      close={close}
    >
      <p className="hint">{t('hold.help')}</p>
      {callId === undefined ? (
        <>
          <RadioField
            name="scope"
            label={t('hold.scope')}
            options={[
              { value: 'days', label: t('hold.days') },
              { value: 'call', label: t('hold.oneCall') },
            ]}
          />
          {scope === 'call' ? (
            <TextField key="callId" name="callId" label={t('common.callId')} notBlank maxLength={64} />
          ) : (
            <Field key="days" name="days" label={t('hold.dates')} required>
              <DatePicker.RangePicker components={DATE_COMPONENTS} format="YYYY-MM-DD" />
            </Field>
          )}
        </>
      ) : null}
      <TextField name="caseNumber" label={t('hold.caseNumber')} notBlank maxLength={100} />
      <ReasonField />
    </FormFrame>
  );
}

function ReleaseForm({ holdId, close, done }: DialogProps & Pick<HoldView, 'holdId'>): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const send = async ({ reason }: { readonly reason: string }): Promise<void> => {
    const body = { kind: 'releaseHold', subject: holdId, reason, hours: RELEASE_REQUEST_HOURS } as const;
    await callApi('POST /api/approvals', { body });
    void message.info(t('hold.releaseSent'));
    done();
  };
  return (
    <FormFrame
      title={t('approvalAction.releaseHold', { subject: holdId })}
      send={send}
      close={close}
      saveText={t('approval.send')}
    >
      <p className="hint">{t('hold.releaseHelp')}</p>
      <ReasonField />
    </FormFrame>
  );
}

export function HoldTable({
  holds,
  done,
}: {
  readonly holds: readonly HoldView[];
  readonly done: () => void;
}): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const at = (wallMs: number | null): string => dateTime(wallMs ?? 0);
  const stateOf = ({ holdId, releasedWallMs, isReleaseRequested }: HoldView): ReactNode => {
    if (releasedWallMs !== null) return <Tag>{t('hold.released', { time: at(releasedWallMs) })}</Tag>;
    return (
      <span className="row-acts">
        <Tag color="green">{t('hold.active')}</Tag>
        {isReleaseRequested ? <a href="#/approvals">{t('hold.releasePending')}</a> : null}
        {!isReleaseRequested && hasRole(account, 'complianceOfficer') ? (
          <DialogButton label={t('hold.release')}>
            {(close) => <ReleaseForm holdId={holdId} close={close} done={done} />}
          </DialogButton>
        ) : null}
      </span>
    );
  };
  return (
    <DataTable<HoldView>
      scroll={{ x: true }}
      rowKey="holdId"
      pageSize={10}
      emptyText={<span className="hint">{t('hold.none')}</span>}
      rows={holds}
      columns={[
        column(t('hold.caseNumber'), 'holdId'),
        column(t('hold.scope'), ({ callId, fromWallMs, toWallMs }) =>
          callId === null ? `${at(fromWallMs)} – ${at(toWallMs)}` : <ShortId id={callId} />,
        ),
        column(t('common.reason'), 'reason'),
        column(t('hold.placedBy'), ({ placedByName, placedWallMs }) => (
          <>
            {placedByName} <div className="hint">{at(placedWallMs)}</div>
          </>
        )),
        column(t('daemon.state'), stateOf),
      ]}
    />
  );
}
