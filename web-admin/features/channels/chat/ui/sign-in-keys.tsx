/** The keys whose tokens sign patients in, what a developer needs to make such tokens, and what became of those that arrived. */
import { Typography } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { ChatSettings, TrustedKey } from '#cluster/schema/chat.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, DialogButton } from '#web-admin/ui/buttons.tsx';
import { TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable, QueryTable } from '#web-admin/ui/table.tsx';

const REFRESH_MS = 5000;

function KeyDialog({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<Omit<TrustedKey, 'fingerprint'>>
      title={t('chatSignIn.add')}
      width={680}
      send={(body) => callApi('POST /api/chat/keys', { body: { ...body, issuer: body.issuer.trim() } })}
      close={close}
    >
      <p className="hint">{t('chatSignIn.addHelp')}</p>
      <TextField notBlank name="name" label={t('chatSignIn.name')} maxLength={64} />
      <TextField notBlank name="issuer" label={t('chatSignIn.issuer')} placeholder="hospital-wechat" />
      <TextAreaField
        notBlank
        name="publicKey"
        label={t('chatSignIn.publicKey')}
        rows={5}
        placeholder="-----BEGIN PUBLIC KEY-----"
      />
    </FormFrame>
  );
}

function Outcomes(): ReactNode {
  const t = useTexts();
  const { data } = useApi('GET /api/chat/status', { refetchInterval: REFRESH_MS });
  const totals = new Map<string, number>();
  for (const [outcome, count] of data?.nodes.flatMap(({ result }) => Object.entries(result?.signIns ?? {})) ??
    [])
    totals.set(outcome, (totals.get(outcome) ?? 0) + count);
  return (
    <>
      <h2 className="gap-above">{t('chatSignIn.outcomes')}</h2>
      <DataTable<readonly [string, number]>
        rowKey={([outcome]) => outcome}
        loading={data === undefined}
        rows={[...totals].sort(([, a], [, b]) => b - a)}
        emptyText={t('chatSignIn.noTokens')}
        columns={[
          column(t('chatSignIn.outcome'), ([outcome]) => codeText(t, 'signInOutcome', outcome)),
          column(t('chatSignIn.count'), ([, count]) => count),
        ]}
      />
    </>
  );
}

export function SignInKeys({ settings }: { readonly settings: ChatSettings }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/chat/keys');
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  const { isBusy, notice, send } = useSubmission();
  const { isEnabled, publicUrl = '' } = settings;
  const reload = (): void => void query.refetch();
  const removal = ({ fingerprint }: TrustedKey): ReactNode => (
    <ConfirmButton
      size="small"
      disabled={isBusy}
      label={t('common.remove')}
      question={t('chatSignIn.removeAsk')}
      okText={t('common.remove')}
      onConfirm={() =>
        send(() => callApi('DELETE /api/chat/keys/:fingerprint', { params: { fingerprint } }), reload)
      }
    />
  );
  const facts = [
    [t('chatSignIn.audience'), publicUrl],
    [t('chatSignIn.link'), `${publicUrl}/chat/#token=JWT`],
  ].map(([label, text]) => ({
    label,
    children: (
      <Typography.Text code copyable>
        {text}
      </Typography.Text>
    ),
  }));
  return (
    <>
      <p className="hint">{t('chatSignIn.help')}</p>
      {isEnabled ? (
        <FactList className="gap-below" items={facts} />
      ) : (
        <Notice type="warning" title={t('chatSignIn.disabled')} />
      )}
      {mayEdit && (
        <DialogButton type="primary" className="gap-below" label={t('chatSignIn.add')} onClosed={reload}>
          {(close) => <KeyDialog close={close} />}
        </DialogButton>
      )}
      {notice}
      <QueryTable<TrustedKey>
        query={query}
        rowKey="fingerprint"
        emptyText={t('chatSignIn.none')}
        columns={[
          column(t('chatSignIn.name'), 'name'),
          column(t('chatSignIn.issuer'), 'issuer'),
          column(t('chatSignIn.fingerprint'), 'fingerprint', { className: 'wrap-anywhere' }),
          column(t('chatSignIn.actions'), removal, { hidden: !mayEdit }),
        ]}
      />
      <Outcomes />
    </>
  );
}
