/** A request for two-person approval, with the decisions that the user may make. */
import { App, Button, Card, Form, Input, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { mayDecide } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { findApprovalRule } from '#web-admin/ui/installed-features.ts';
import type { ApprovalView } from '../api.ts';

const COLOURS: Readonly<Record<string, string>> = { pending: 'gold', approved: 'green', refused: 'red' };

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
  if (!mayDecide(findApprovalRule(one.kind), account.roles)) return null;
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
  const action = findApprovalRule(one.kind);
  const isOfNode = action?.about === 'node';
  const isOverride = one.kind === 'consoleOverride';
  const roles = action?.approvers.map((role) => codeText(t, 'role', role)).join(', ') ?? '';
  const subject = isOfNode ? one.subject.toUpperCase() : one.subject;
  const at = (wallMs: number): string => timeText(wallMs, settings.zone, true);
  return (
    <Card size="small" className="gap-below">
      <Tag color={COLOURS[one.state] ?? 'default'}>{codeText(t, 'approvalState', one.state)}</Tag>{' '}
      <b>{codeText(t, 'approvalAction', one.kind, { subject })}</b>
      {action?.review && (
        <div>
          <a href={`#/${action.review.route}/${one.subject}`}>{t(action.review.text)}</a>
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
