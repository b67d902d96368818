/** A request for two-person approval, with the decisions that the user may make. */
import { App, Card, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { mayDecide } from '#web-admin/auth/model/approval-actions.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { ApprovalReason } from '#web-admin/ui/approval-reason.tsx';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { errorText } from '#web-admin/ui/error-text.ts';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts, codeText, type Texts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { findApprovalRule } from '#web-admin/ui/installed-features.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { describeAction } from '../model/describe-action.ts';
import type { ApprovalView } from '../schemas.ts';

const WARNING_SECONDS = 10;
const COLOURS: Readonly<Record<string, string>> = { pending: 'gold', approved: 'green', refused: 'red' };

const isUnapplied = ({ outcome }: ApprovalView): boolean => outcome === 'lapsed' || outcome === 'failed';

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
      send={({ note = '' }) => decide(one, 'refuse', note).then(done)}
      close={close}
      saveText={t('approval.refuse')}
    >
      <TextAreaField name="note" label={t('approval.refuseWhy')} rows={3} maxLength={500} autoFocus />
    </FormFrame>
  );
}

function Decisions({ one, done }: DecisionProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { message } = App.useApp();
  /** Disables the buttons until the list shows the outcome. */
  const [isDecided, setDecided] = useState(false);
  const send = (decision: 'approve' | 'withdraw'): void => {
    setDecided(true);
    const tell = (decided: ApprovalView): void => {
      if (isUnapplied(decided)) void message.warning(outcomeText(t, decided), WARNING_SECONDS);
      done();
    };
    decide(one, decision).then(tell, (error: unknown) => {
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
        <SmallButton disabled={isDecided} onClick={() => send('withdraw')}>
          {t('common.withdraw')}
        </SmallButton>
      </>
    );
  if (!mayDecide(findApprovalRule(one.kind), account.roles)) return null;
  if (one.authorIds?.includes(account.accountId) === true)
    return <span className="hint">{t('approval.author')}</span>;
  return (
    <>
      <SmallButton type="primary" disabled={isDecided} onClick={() => send('approve')}>
        {t('approval.approve')}
      </SmallButton>{' '}
      <DialogButton size="small" danger disabled={isDecided} label={t('approval.refuse')}>
        {(close) => <Refusal one={one} done={done} close={close} />}
      </DialogButton>
    </>
  );
}

function Reason({ one }: Pick<DecisionProps, 'one'>): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  if (one.reason !== '') return <p>{codeText(t, 'recordPurpose', one.reason)}</p>;
  const mayExplain = one.state === 'pending' && one.requestedBy === account.accountId;
  return mayExplain ? (
    <ApprovalReason approvalId={one.approvalId} />
  ) : (
    <p className="hint">{t('approval.noReason')}</p>
  );
}

function outcomeText(t: Texts, { outcome, problem = '' }: ApprovalView): string {
  const cause = codeText(t, 'error', problem, { message: '', action: '', seconds: 1 });
  return outcome === undefined ? '' : t(`approvalOutcome.${outcome}`, { cause });
}

function Outcome({ one }: Pick<DecisionProps, 'one'>): ReactNode {
  const t = useTexts();
  if (one.outcome === undefined) return one.isUsable && <p>{t('approval.usable')}</p>;
  return <p className={isUnapplied(one) ? 'bad-text' : undefined}>{outcomeText(t, one)}</p>;
}

export function Approval({ one, done }: DecisionProps): ReactNode {
  const { t, word, department, dateTime } = useTranslator();
  const action = findApprovalRule(one.kind);
  const isOfNode = action?.about === 'node';
  const isOverride = one.kind === 'consoleOverride';
  const roles = action?.approvers.map((role) => codeText(t, 'role', role)).join(', ') ?? '';
  const subject = isOfNode ? one.subject.toUpperCase() : (one.subjectName ?? one.subject);
  return (
    <Card size="small" className="gap-below">
      <Tag color={COLOURS[one.state] ?? 'default'}>{codeText(t, 'approvalState', one.state)}</Tag>{' '}
      <b style={{ whiteSpace: 'pre-line', overflowWrap: 'anywhere' }}>
        {describeAction({ t, word, department }, one.kind, subject) ?? one.kind}
      </b>
      {action?.review && (
        <div>
          <a href={`#/${action.review.route}/${one.subject}`}>{t(action.review.text)}</a>
        </div>
      )}
      {isOverride ? <p>{t('approval.overrideHelp')}</p> : <Reason one={one} />}
      <p className="hint">
        {action && `${t(`approvalCategory.${action.category}`)} · `}
        {t('approval.by', { name: one.requestedByName, time: dateTime(one.requestedWallMs) })}
        {(one.state === 'pending' || one.isUsable) && !isOverride
          ? ` · ${t('approval.until', { time: dateTime(one.expiresWallMs) })}`
          : ''}
        {one.decidedByName === null ? '' : ` · ${t('approval.decidedBy', { name: one.decidedByName })}`}
      </p>
      {one.state === 'pending' ? <p className="hint">{t('approval.approvers', { roles })}</p> : null}
      <Outcome one={one} />
      {one.decisionNote === null ? null : <p>{t('approval.note', { note: one.decisionNote })}</p>}
      <Decisions one={one} done={done} />
    </Card>
  );
}
