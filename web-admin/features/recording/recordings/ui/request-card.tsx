/** A request for recordings. Its terms are rendered from the grant, which is exactly what both people sign. */
import { Button, Card, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { timeText } from '#web-admin/ui/clock.ts';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ApprovalKeyGuard, useApprovalKey } from '../../keys/ui/approval-key.tsx';
import type { RequestView } from '../schemas.ts';
import type { RequestState } from '../model/access-request.ts';
import { ShortId } from '#web-admin/ui/short-id.tsx';
import { shortenIds } from '#cluster/base/formats.ts';

const COLOURS: Readonly<Record<string, string>> = {
  unsigned: 'gold',
  pending: 'gold',
  approved: 'green',
  refused: 'red',
};
const DECIDE = 'POST /api/recording-requests/:requestId/decision';

interface RequestProps {
  readonly request: RequestView;
  readonly done: () => void;
}

function StateTag({ state }: { readonly state: RequestState }): ReactNode {
  const t = useTexts();
  return <Tag color={COLOURS[state] ?? 'default'}>{t(`grantState.${state}`)}</Tag>;
}

function scopeText(t: Texts, { grant, recordedWallMs }: RequestView, zone: string): string {
  const { callIds, fromWallMs, toWallMs } = grant;
  const range = { from: timeText(fromWallMs, zone, true), to: timeText(toWallMs, zone, true) };
  if (grant.kind === 'voicemail') return t('grant.voicemailScope');
  if (callIds === undefined) return t('grant.every', range);
  if (recordedWallMs === null || callIds.length > 1)
    return t('grant.listed', { from: range.from, to: range.to, count: callIds.length });
  const time = timeText(recordedWallMs, zone, true);
  if (fromWallMs === 0 && toWallMs > grant.notBeforeWallMs + 3_600_000) return t('grant.whole', { time });
  return t('grant.part', fromWallMs === 0 ? { ...range, from: time } : range);
}

function Decisions({ request, done }: RequestProps): ReactNode {
  const t = useTexts();
  const { signStatement } = useApprovalKey();
  const { isBusy, notice, send } = useSubmission();
  const [isRefusing, setRefusing] = useState(false);
  const { requestId, grant, decisions } = request;
  const params = { requestId };
  const signing = decisions.find((one) => one === 'sign' || one === 'approve');
  const sign = async (decision: 'sign' | 'approve'): Promise<unknown> =>
    callApi(DECIDE, { params, body: { decision, approval: await signStatement(grant) } });
  const ending = decisions.find((one) => one === 'withdraw' || one === 'revoke');
  return (
    <>
      {notice}
      {signing === undefined ? null : (
        <ApprovalKeyGuard>
          <Button type="primary" loading={isBusy} onClick={() => send(() => sign(signing), done)}>
            {t(`grant.${signing}`)}
          </Button>{' '}
        </ApprovalKeyGuard>
      )}
      {decisions.includes('refuse') ? (
        <Button disabled={isBusy} onClick={() => setRefusing(true)}>
          {t('approval.refuse')}
        </Button>
      ) : null}
      {ending === undefined ? null : (
        <SmallButton
          loading={isBusy}
          onClick={() => send(() => callApi(DECIDE, { params, body: { decision: ending } }), done)}
        >
          {t(ending === 'withdraw' ? 'common.withdraw' : 'grant.revoke')}
        </SmallButton>
      )}
      {isRefusing ? (
        <FormFrame<{ readonly note?: string }>
          title={t('approval.refuse')}
          send={({ note = '' }) => callApi(DECIDE, { params, body: { decision: 'refuse', note } }).then(done)}
          close={() => setRefusing(false)}
          saveText={t('approval.refuse')}
        >
          <TextAreaField name="note" label={t('approval.refuseWhy')} rows={3} maxLength={500} autoFocus />
        </FormFrame>
      ) : null}
    </>
  );
}

function Terms({ request }: Pick<RequestProps, 'request'>): ReactNode {
  const { t, department, dateTime } = useTranslator();
  const { account, settings } = useSite();
  const { grant, listenerNames } = request;
  const isVoicemail = grant.kind === 'voicemail';
  const departments = grant.mailbox === undefined ? request.departments : [grant.mailbox];
  const callId = grant.callIds?.length === 1 ? grant.callIds[0] : undefined;
  const call = hasRole(account, ...REQUESTER_ROLES) ? (
    <a href={`#/contacts/${callId ?? ''}`}>{shortenIds(callId ?? '')}</a>
  ) : (
    <ShortId id={callId ?? ''} />
  );
  const permits = grant.actions.includes('export') ? 'grant.playExport' : 'grant.playOnly';
  const names = departments.map(department).join(', ');
  const items = [
    { label: t('grant.scope'), children: scopeText(t, request, settings.zone) },
    {
      label: t('calls.department'),
      children: grant.callIds === undefined && !isVoicemail ? t('grant.allDepartments') : names || '–',
    },
    ...(callId === undefined ? [] : [{ label: t('common.callId'), children: call }]),
    ...(isVoicemail
      ? [{ label: t('voicemail.listeners'), children: listenerNames.join(', ') }]
      : [
          { label: t('grant.caseNumber'), children: grant.caseNumber },
          { label: t('grant.actions'), children: t(permits, { count: grant.usesMax }) },
        ]),
    { label: t('grant.expires'), children: dateTime(grant.expiresWallMs) },
  ];
  return <FactList column={{ xs: 1, sm: 1, md: 1, lg: 2, xl: 2, xxl: 3 }} items={items} />;
}

export function RequestCard({ request, done }: RequestProps): ReactNode {
  const { t, dateTime } = useTranslator();
  const { grant, state, decidedByName, decisionNote, revokedByName } = request;
  const time = dateTime(request.requestedWallMs);
  const history = [
    decidedByName === null || state === 'withdrawn' || grant.isBreakGlass
      ? []
      : t('approval.decidedBy', { name: decidedByName }),
    revokedByName === null ? [] : t('grant.revokedBy', { name: revokedByName }),
    decisionNote === null ? [] : t('approval.note', { note: decisionNote }),
  ].flat();
  return (
    <Card size="small" className="gap-below recording-request">
      <StateTag state={state} /> {grant.isBreakGlass ? <Tag color="red">{t('breakGlass.title')}</Tag> : null}{' '}
      <b>{t('approval.by', { name: request.requestedByName, time })}</b>
      <p>{grant.kind === 'voicemail' ? t('grant.voicemailReason') : grant.reason}</p>
      <Terms request={request} />
      <p className="hint">{history.join(' · ')}</p>
      <Decisions request={request} done={done} />
    </Card>
  );
}
