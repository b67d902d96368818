/** One consent form: its history, its content, the countersignature and the downloads. */
import { Alert, App, Button, Card, Col, Row, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { SIGNATURE_PAD, STATES_BEFORE } from '#cluster/schema/consent-types.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { authenticateWithPasskey } from '#web-admin/ui/passkeys.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { ConsentStatus } from '../schemas.ts';
import { CONSENT_OFFICERS } from '#appliance/business/patients/consents/model/roles.ts';
import { ReasonDialog, StateTag } from './common.tsx';
import { ShortId } from '#web-admin/ui/short-id.tsx';
import { shortenIds } from '#cluster/base/formats.ts';

const REFRESH_MS = 5000;

interface StatusProps {
  readonly status: ConsentStatus;
}

function Content({ status: { id, state } }: StatusProps): ReactNode {
  const { t, language } = useI18n();
  const query = useApi('GET /api/consents/:id/content', {
    params: { id },
    queryKey: ['consents', id, 'content', state],
  });
  return (
    <QueryResult query={query}>
      {({ patientName, patientId, texts, details, signature, reason }) => (
        <Card size="small" title={`${patientName} ${patientId}`}>
          <p className="typed-text">{texts[signature?.language ?? language]}</p>
          {details !== '' && (
            <p className="typed-text">
              <b>{t('consents.details')}</b> {details}
            </p>
          )}
          {signature !== null && (
            <p>
              <b>{t(`signerRelation.${signature.relation}`)}</b> {signature.name}
              {signature.drawing !== '' && (
                <svg
                  className="consent-drawing"
                  role="img"
                  aria-label={t('consents.drawing')}
                  viewBox={[0, 0, SIGNATURE_PAD.width, SIGNATURE_PAD.height].join(' ')}
                >
                  <path d={signature.drawing} />
                </svg>
              )}
            </p>
          )}
          {reason !== '' && (
            <p className="typed-text">
              <b>{t('consents.reason')}</b> {reason}
            </p>
          )}
        </Card>
      )}
    </QueryResult>
  );
}

function CountersignDialog({ id, close }: { readonly id: string; readonly close: () => void }): ReactNode {
  const t = useTexts();
  const { hasTotp, passkeys } = useSite().account;
  const params = { id };
  const countersign = async ({ code = '' }: { code?: string }): Promise<unknown> => {
    if (code !== '' || passkeys.length === 0)
      return callApi('POST /api/consents/:id/countersign', { params, body: hasTotp ? { code } : {} });
    const passkey = await authenticateWithPasskey(
      await callApi('POST /api/consents/:id/passkey-options', { params }),
    );
    return callApi('POST /api/consents/:id/countersign', { params, body: { passkey } });
  };
  return (
    <FormFrame
      title={t('consents.countersign')}
      saveText={t('consents.countersign')}
      send={countersign}
      close={close}
    >
      <p>{t('consents.countersignHelp')}</p>
      {hasTotp && (
        <TextField
          name="code"
          label={t('consents.code')}
          extra={passkeys.length > 0 && t('consents.orPasskey')}
          inputMode="numeric"
          autoComplete="one-time-code"
          maxLength={6}
        />
      )}
      {!hasTotp && (
        <p className="hint">{t(passkeys.length > 0 ? 'consents.withPasskey' : 'consents.noFactor')}</p>
      )}
    </FormFrame>
  );
}

function History({ status, mayRead }: StatusProps & { readonly mayRead: boolean }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const { notice, send } = useSubmission();
  const { id, state, callId, events, documents, clinician, expiresWallMs } = status;
  const save = (kind: 'consent' | 'withdrawal'): void =>
    send(() =>
      download('GET /api/consents/:id/documents/:kind', { params: { id, kind } }, `${kind}-${id}.pdf`),
    );
  return (
    <>
      <Card size="small" className="gap-below" title={t('consents.history')}>
        {events.map(({ kind, wallMs, by }) => (
          <div key={`${kind} ${String(wallMs)}`}>
            {dateTime(wallMs)} <b>{t(`consentEvent.${kind}`)}</b> {by ?? t('consents.patient')}
          </div>
        ))}
        {state === 'sent' && (
          <div className="hint">{t('consents.validUntil', { time: dateTime(expiresWallMs) })}</div>
        )}
        {state === 'signed' && <div className="hint">{t('consents.waitsFor', { name: clinician.name })}</div>}
        {callId !== null && (
          <div>
            {t('consents.call')}{' '}
            {hasRole(account, ...REQUESTER_ROLES) ? (
              <a className="consent-link" href={`#/contacts/${callId}`}>
                {shortenIds(callId)}
              </a>
            ) : (
              <ShortId id={callId} />
            )}
          </div>
        )}
      </Card>
      {documents.map(({ kind, signedWallMs, problem, emr }) => (
        <Card key={kind} size="small" className="gap-below" title={t(`consentDocument.${kind}`)}>
          {signedWallMs === null ? (
            <Alert
              showIcon
              type={problem === null ? 'info' : 'warning'}
              title={t('consents.pendingHelp')}
              description={problem}
            />
          ) : (
            <>
              <div>{t('consents.stampedAt', { time: dateTime(signedWallMs) })}</div>
              <p>{codeText(t, 'consentEmr', emr)}</p>
              {mayRead && <Button onClick={() => save(kind)}>{t('consents.download')}</Button>}
            </>
          )}
        </Card>
      ))}
      {notice}
    </>
  );
}

function Detail({ status, refresh }: StatusProps & { readonly refresh: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const { account } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const [dialog, setDialog] = useState<'countersign' | 'cancel' | 'withdraw'>();
  const { id, state, titles, clinician, isDemo } = status;
  const params = { id };
  const isClinician = clinician.accountId === account.accountId && hasRole(account, 'clinician');
  const mayRead = isClinician || hasRole(account, ...CONSENT_OFFICERS);
  const close = (): void => {
    setDialog(undefined);
    refresh();
  };
  const resend = (): void =>
    send(
      () => callApi('POST /api/consents/:id/resend', { params }),
      () => {
        void message.success(t('consents.linkSent'));
        refresh();
      },
    );
  const exportEvidence = (): void =>
    send(() => download('GET /api/consents/:id/evidence', { params }, `evidence-${id}.zip`));
  return (
    <>
      <h1>
        {titles[language]} <StateTag state={state} />
      </h1>
      {isDemo && <Notice type="warning" title={t('consents.demo')} />}
      <Space wrap className="gap-below">
        {isClinician && state === 'signed' && (
          <Button type="primary" onClick={() => setDialog('countersign')}>
            {t('consents.countersign')}
          </Button>
        )}
        {STATES_BEFORE.resent.includes(state) && (
          <Button disabled={isBusy} onClick={resend}>
            {t(state === 'sent' || state === 'expired' ? 'consents.resend' : 'consents.resendReceipt')}
          </Button>
        )}
        {STATES_BEFORE.cancelled.includes(state) && (
          <Button onClick={() => setDialog('cancel')}>{t('consents.cancel')}</Button>
        )}
        {STATES_BEFORE.withdrawn.includes(state) && (
          <Button onClick={() => setDialog('withdraw')}>{t('consents.withdraw')}</Button>
        )}
        {mayRead && (
          <Button disabled={isBusy} onClick={exportEvidence}>
            {t('consents.evidence')}
          </Button>
        )}
      </Space>
      {notice}
      <Row gutter={[16, 16]}>
        {mayRead && (
          <Col xs={24} lg={14}>
            <Content status={status} />
          </Col>
        )}
        <Col xs={24} lg={10}>
          <History status={status} mayRead={mayRead} />
        </Col>
      </Row>
      {dialog === 'countersign' && <CountersignDialog id={id} close={close} />}
      {(dialog === 'cancel' || dialog === 'withdraw') && (
        <ReasonDialog
          action={dialog}
          send={(body) => callApi(`POST /api/consents/:id/${dialog}`, { params, body })}
          close={close}
        />
      )}
    </>
  );
}

export function ConsentDetail({ id }: { readonly id: string }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/consents/:id', {
    params: { id },
    // Each refusal is audited.
    refetchInterval: ({ state }) => state.data !== undefined && REFRESH_MS,
  });
  return (
    <>
      <p>
        <a href="#/consents">{t('consents.back')}</a>
      </p>
      <QueryResult query={query}>
        {(status) => <Detail status={status} refresh={() => void query.refetch()} />}
      </QueryResult>
    </>
  );
}
