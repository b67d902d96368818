/** The accounts that await confirmation or review, and the explanation of the two-person rule. */
import { Collapse, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import type { AccountView } from '#web-admin/auth/session-view.ts';
import type { WaitingAccount } from '../schemas.ts';
import { GroupConfirmation } from './slips.tsx';

const TOPICS = ['rule', 'setUp', 'lostPhone', 'clinic', 'disaster'] as const;

const namesOf = (people: WaitingAccount['voters']): string =>
  people.map(({ displayName }) => displayName).join(', ');

export function TwoPeopleHelp(): ReactNode {
  const t = useTexts();
  const children = TOPICS.map((topic) => (
    <p key={topic}>
      <b>{t(`twoPeople.${topic}`)}</b> {t(`twoPeople.${topic}.text`)}
    </p>
  ));
  return <Collapse size="small" className="gap-below" items={[{ label: t('twoPeople.title'), children }]} />;
}

export function RoleTags({ account }: { readonly account: AccountView }): ReactNode {
  const t = useTexts();
  return (
    <>
      {account.roles.map((role) => (
        <Tag key={role}>{codeText(t, 'role', role)}</Tag>
      ))}
      {account.pendingRoles.map((role) => (
        <Tag key={role} color="gold">
          {t('confirmation.pendingRole', { role: codeText(t, 'role', role) })}
        </Tag>
      ))}
    </>
  );
}

function ConfirmDialog({
  account,
  close,
}: {
  readonly account: AccountView;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const { accountId, displayName: name } = account;
  return (
    <FormFrame<{ readonly checkCode: string }>
      title={t('confirmation.of', { name })}
      send={(body) => callApi('POST /api/accounts/:accountId/confirmation', { params: { accountId }, body })}
      close={close}
      saveText={t('confirmation.confirm')}
    >
      <p>
        {account.name} <RoleTags account={account} />
      </p>
      <p>{t(account.hasKey ? 'confirmation.askKey' : 'confirmation.ask', { name })}</p>
      <TextField
        name="checkCode"
        label={t('confirmation.checkCode')}
        required
        autoComplete="off"
        autoFocus
        maxLength={20}
      />
    </FormFrame>
  );
}

export function Confirmations(props: {
  readonly view: ApiResponse<'GET /api/confirmations'>;
  readonly done: () => void;
}): ReactNode {
  const { waiting, confirmers } = props.view;
  const t = useTexts();
  const { account: own } = useSite();
  const [confirming, setConfirming] = useState<AccountView>();
  const nextStepOf = ({ account, isEnrolled, voters, votesNeeded }: WaitingAccount): ReactNode => {
    if (!isEnrolled) return t('confirmation.notEnrolled');
    const remaining = confirmers.filter(({ accountId }) =>
      [account, ...voters].every((one) => one.accountId !== accountId),
    );
    if (voters.length + remaining.length < votesNeeded)
      return (
        <>
          {t('confirmation.atConsole')}{' '}
          <code>Accounts and join key → Confirm an account: {account.name}</code>
        </>
      );
    if (remaining.every(({ accountId }) => accountId !== own.accountId))
      return t('confirmation.waitingFor', { names: namesOf(remaining) });
    return (
      <SmallButton type="primary" onClick={() => setConfirming(account)}>
        {t('confirmation.confirm')}
      </SmallButton>
    );
  };
  const section = (awaits: NonNullable<AccountView['awaits']>): ReactNode => {
    const rows = waiting.filter(({ account }) => account.awaits === awaits);
    if (rows.length === 0) return null;
    return (
      <section className="gap-below">
        <h2>{t(`confirmation.list.${awaits}`)}</h2>
        <p className="hint">{t(`confirmation.list.${awaits}.help`)}</p>
        <DataTable<WaitingAccount>
          rowKey={({ account }) => account.accountId}
          rows={rows}
          pageSize={10}
          columns={[
            column(t('first.displayName'), ({ account }) => `${account.displayName} (${account.name})`),
            column(t('account.roles'), ({ account }) => <RoleTags account={account} />),
            column(t('confirmation.sponsors'), ({ sponsors }) => sponsors.join(', ')),
            column(
              t('confirmation.votes'),
              ({ voters, votesNeeded }) =>
                `${String(voters.length)}/${String(votesNeeded)} ${namesOf(voters)}`,
            ),
            column(t('confirmation.next'), nextStepOf, { width: '34%' }),
          ]}
        />
      </section>
    );
  };
  return (
    <>
      {confirmers.length < 2 ? <Notice type="warning" title={t('confirmation.alone')} /> : null}
      <GroupConfirmation {...props} />
      {section('confirmation')}
      {section('patientData')}
      {section('review')}
      {section('transcripts')}
      {section('key')}
      {confirming === undefined ? null : (
        <ConfirmDialog
          account={confirming}
          close={() => {
            setConfirming(undefined);
            props.done();
          }}
        />
      )}
    </>
  );
}
