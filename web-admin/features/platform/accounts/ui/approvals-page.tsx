/** Page for two-person approvals. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Card, Form, Input, InputNumber, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApprovalView } from '../api.ts';
import { findApprovalAction, mayRequest, mayDecide } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { LoadOlder, PAGE_SIZE, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { isRecordingKind, REQUEST_READER_ROLES } from '../../../recording/recordings/model/access-request.ts';
import { RecordingInbox } from '../../../recording/recordings/ui/request-list.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { Confirmations, TwoPeopleHelp } from './confirmations.tsx';

const REFRESH_MS = 5000;
const COLOURS: Readonly<Record<string, string>> = { pending: 'gold', approved: 'green', refused: 'red' };

interface RequestValues {
  readonly subject: string;
  readonly reason: string;
  readonly hours: number;
}

function Request({ close, done }: { readonly close: () => void; readonly done: () => void }): ReactNode {
  const t = useTexts();
  const needed = [{ required: true, message: t('login.needed') }];
  return (
    <FormFrame<RequestValues>
      title={t('approval.ask')}
      initial={{ hours: 24 }}
      send={(values) => callApi('POST /api/approvals', { body: { kind: 'general', ...values } }).then(done)}
      close={close}
      saveText={t('approval.send')}
    >
      <Form.Item name="subject" label={t('approval.what')} rules={needed}>
        <Input maxLength={200} />
      </Form.Item>
      <Form.Item name="reason" label={t('approval.why')} rules={needed}>
        <Input.TextArea rows={3} maxLength={500} />
      </Form.Item>
      <Form.Item name="hours" label={t('approval.hours')} rules={needed}>
        <InputNumber min={1} max={168} precision={0} />
      </Form.Item>
    </FormFrame>
  );
}

function Refusal({ one, close, done }: DecisionProps & { readonly close: () => void }): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<{ readonly note?: string }>
      title={t('approval.refuse')}
      initial={{}}
      send={({ note = '' }) => decide(one, 'refuse', note).then(done)}
      close={close}
      saveText={t('approval.refuse')}
    >
      <Form.Item name="note" label={t('approval.refuseWhy')}>
        <Input.TextArea rows={3} maxLength={500} autoFocus />
      </Form.Item>
    </FormFrame>
  );
}

interface DecisionProps {
  readonly one: ApprovalView;
  readonly done: () => void;
}

function decide(
  { approvalId }: ApprovalView,
  decision: 'approve' | 'refuse' | 'withdraw',
  note = '',
): Promise<ApprovalView> {
  return callApi('POST /api/approvals/:approvalId/decision', {
    params: { approvalId },
    body: { decision, note },
  });
}

function Decisions({ one, done }: DecisionProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { message } = App.useApp();
  const [isRefusing, setRefusing] = useState(false);
  /** Disables the buttons until the list shows the outcome. */
  const [isDecided, setDecided] = useState(false);
  const send = (decision: 'approve' | 'withdraw'): void => {
    setDecided(true);
    decide(one, decision).then(done, (error: unknown) => {
      setDecided(false);
      void message.error(errorText(t, error));
      // Reload the list, because another user may have decided first.
      done();
    });
  };
  if (one.state !== 'pending') return null;
  if (one.requestedBy === account.accountId)
    return (
      <>
        <span className="hint">{t('approval.other')}</span>{' '}
        <Button
          size="small"
          disabled={isDecided}
          onClick={() => {
            send('withdraw');
          }}
        >
          {t('approval.withdraw')}
        </Button>
      </>
    );
  if (!mayDecide(one.kind, account.roles)) return null;
  return (
    <>
      <Button
        size="small"
        type="primary"
        disabled={isDecided}
        onClick={() => {
          send('approve');
        }}
      >
        {t('approval.approve')}
      </Button>{' '}
      <Button
        size="small"
        danger
        disabled={isDecided}
        onClick={() => {
          setRefusing(true);
        }}
      >
        {t('approval.refuse')}
      </Button>
      {isRefusing ? (
        <Refusal
          one={one}
          done={done}
          close={() => {
            setRefusing(false);
          }}
        />
      ) : null}
    </>
  );
}

export function Approval({ one, done }: DecisionProps): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const action = findApprovalAction(one.kind);
  const isOfNode = action?.about === 'node';
  const isOverride = one.kind === 'consoleOverride';
  const roles = action?.approvers.map((role) => codeText(t, 'role', role)).join(', ') ?? '';
  const subject = isOfNode ? one.subject.toUpperCase() : one.subject;
  const at = (wallMs: number): string => timeText(wallMs, settings.zone, true);
  return (
    <Card size="small" className="gap-below">
      <Tag color={COLOURS[one.state] ?? 'default'}>{codeText(t, 'approvalState', one.state)}</Tag>{' '}
      <b>{codeText(t, 'approvalAction', one.kind, { subject })}</b>
      {one.kind === 'broadcast' && (
        <div>
          <a href={`#/broadcasts/${one.subject}`}>{t('campaign.review')}</a>
        </div>
      )}
      {one.kind === 'sharingAgreement' && (
        <div>
          <a href={`#/sharing/${one.subject}`}>{t('sharing.review')}</a>
        </div>
      )}
      <p>{isOverride ? t('approval.overrideHelp') : codeText(t, 'recordPurpose', one.reason)}</p>
      <p className="hint">
        {t('approval.by', { name: one.requestedByName, time: at(one.requestedWallMs) })}
        {(one.state === 'pending' || one.isUsable) && !isOverride
          ? ` · ${t('approval.until', { time: at(one.expiresWallMs) })}`
          : ''}
        {one.decidedByName === null ? '' : ` · ${t('approval.decidedBy', { name: one.decidedByName })}`}
      </p>
      {one.state === 'pending' ? <p className="hint">{t('approval.approvers', { roles })}</p> : null}
      {one.isUsable ? <p>{t('approval.usable')}</p> : null}
      {one.decisionNote === null ? null : <p>{t('approval.note', { note: one.decisionNote })}</p>}
      <Decisions one={one} done={done} />
    </Card>
  );
}

/**
 * Fetches a page of approvals.
 * @param last The oldest request so far. Its millisecond is included, because another request may share it.
 */
function readApprovals(last: ApprovalView | undefined): Promise<readonly ApprovalView[]> {
  const before = last === undefined ? {} : { before: last.requestedWallMs + 1 };
  return callApi('GET /api/approvals', { query: { ...before, limit: PAGE_SIZE } });
}

function approvalIdOf({ approvalId }: ApprovalView): string {
  return approvalId;
}

export default function ApprovalsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const [isAsking, setAsking] = useState(false);
  const { query, found, isWhole, readOlder } = useLongList(['approvals'], readApprovals, approvalIdOf);
  const people = useQuery({
    queryKey: ['confirmations'],
    queryFn: () => callApi('GET /api/confirmations'),
    refetchInterval: REFRESH_MS,
  });
  const again = (): void => void Promise.all([query.refetch(), people.refetch()]);
  useReloadOnChange(again);
  const others = found.filter(
    ({ kind, state }) => !isRecordingKind(kind) && (kind !== 'consoleOverride' || state !== 'pending'),
  );
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.approvals')}</h1>
        {mayRequest('general', account.roles) ? (
          <Button
            type="primary"
            onClick={() => {
              setAsking(true);
            }}
          >
            {t('approval.ask')}
          </Button>
        ) : null}
      </div>
      <TwoPeopleHelp />
      {people.data?.overrides.map((one) => (
        <Approval key={one.approvalId} one={one} done={again} />
      ))}
      {people.data === undefined ? null : <Confirmations view={people.data} done={again} />}
      {hasRole(account, ...REQUEST_READER_ROLES) ? <RecordingInbox /> : null}
      <QueryResult
        query={query}
        isEmpty={() => isWhole && others.length === 0}
        emptyText={t('approval.none')}
      >
        {() => (
          <>
            {others.map((one) => (
              <Approval key={one.approvalId} one={one} done={again} />
            ))}
            <LoadOlder isWhole={isWhole} readOlder={readOlder} />
          </>
        )}
      </QueryResult>
      {isAsking ? (
        <Request
          close={() => {
            setAsking(false);
          }}
          done={again}
        />
      ) : null}
    </>
  );
}
