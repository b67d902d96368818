/** The list of legal holds, and the forms that place one and request its release. */
import { App, Button, DatePicker, Form, Input, Radio, Table, Tag } from 'antd';
import type { Dayjs } from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useState, type ReactNode } from 'react';
import { periodOf } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { HoldView } from '../api.ts';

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
  return (
    <Form.Item
      name="reason"
      label={t('retention.reason')}
      rules={[{ required: true, whitespace: true, message: t('login.needed') }]}
    >
      <Input.TextArea rows={3} maxLength={500} />
    </Form.Item>
  );
}

/** A button that opens a dialog. */
export function DialogButton(props: {
  readonly label: string;
  readonly children: (close: () => void) => ReactNode;
}): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        size="small"
        onClick={() => {
          setOpen(true);
        }}
      >
        {props.label}
      </Button>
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
  const needed = [{ required: true, whitespace: true, message: t('login.needed') }];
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
          <Form.Item name="scope" label={t('hold.scope')}>
            <Radio.Group
              options={[
                { value: 'days', label: t('hold.days') },
                { value: 'call', label: t('hold.oneCall') },
              ]}
            />
          </Form.Item>
          {scope === 'call' ? (
            <Form.Item key="callId" name="callId" label={t('retention.callId')} rules={needed}>
              <Input maxLength={64} />
            </Form.Item>
          ) : (
            <Form.Item
              key="days"
              name="days"
              label={t('hold.dates')}
              rules={[{ required: true, message: t('login.needed') }]}
            >
              <DatePicker.RangePicker format="YYYY-MM-DD" />
            </Form.Item>
          )}
        </>
      ) : null}
      <Form.Item name="caseNumber" label={t('hold.caseNumber')} rules={needed}>
        <Input maxLength={100} />
      </Form.Item>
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
    void message.success(t('hold.releaseSent'));
    done();
  };
  return (
    <FormFrame
      title={t('approvalAction.releaseHold', { subject: holdId })}
      initial={{}}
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
  const t = useTexts();
  const { account, settings } = useSite();
  const at = (wallMs: number | null): string => timeText(wallMs ?? 0, settings.zone, true);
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
    <Table<HoldView>
      size="small"
      scroll={{ x: true }}
      rowKey="holdId"
      pagination={{ hideOnSinglePage: true, showSizeChanger: false }}
      locale={{ emptyText: <span className="hint">{t('hold.none')}</span> }}
      dataSource={[...holds]}
      columns={[
        { title: t('hold.caseNumber'), dataIndex: 'holdId' },
        {
          title: t('hold.scope'),
          render: (_, { callId, fromWallMs, toWallMs }) =>
            callId === null ? `${at(fromWallMs)} – ${at(toWallMs)}` : <code>{callId}</code>,
        },
        { title: t('retention.reason'), dataIndex: 'reason' },
        {
          title: t('hold.placedBy'),
          render: (_, { placedByName, placedWallMs }) => (
            <>
              {placedByName} <div className="hint">{at(placedWallMs)}</div>
            </>
          ),
        },
        { title: t('daemon.state'), render: (_, hold) => stateOf(hold) },
      ]}
    />
  );
}
