/** Page for panel accounts and their roles. */
import { App, Tag, Typography } from 'antd';
import { useState, type ReactNode } from 'react';
import { useAction } from '#web-admin/ui/actions.tsx';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import type { AccountView } from '#web-admin/auth/session-view.ts';
import { isApiClient } from '#appliance/business/base/model/roles.ts';
import { findForbiddenCombination, ROLES, type Role } from '#cluster/schema/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { RoleTags, TwoPeopleHelp } from './confirmations.tsx';

interface Values {
  readonly name: string;
  readonly displayName: string;
  readonly roles: Role[];
  readonly departments: string[];
  readonly isDisabled: boolean;
}

type SavedAccount = ApiResponse<'POST /api/accounts'>;

function save(account: AccountView | undefined, values: Values): Promise<SavedAccount> {
  const { name, isDisabled, ...fields } = values;
  if (account === undefined) return callApi('POST /api/accounts', { body: { ...fields, name } });
  return callApi('PATCH /api/accounts/:accountId', {
    params: { accountId: account.accountId },
    body: { ...fields, revision: account.revision, isDisabled },
  });
}

/** Returns a function that shows an account's enrolment code, if it has a new one. It cannot be retrieved later. */
function useShowCode(): (account: SavedAccount) => void {
  const t = useTexts();
  const { modal } = App.useApp();
  return ({ enrolmentCode, name, displayName, awaits }) => {
    if (enrolmentCode === undefined) return;
    void modal.success({
      title: t('account.codeMade', { name: displayName }),
      content: (
        <>
          <Typography.Paragraph copyable className="key">
            {enrolmentCode}
          </Typography.Paragraph>
          <p>{t('account.codeHelp', { name })}</p>
          {awaits === undefined || awaits === 'transcripts' ? null : <p>{t('account.codeThen')}</p>}
        </>
      ),
    });
  };
}

function ResetButton({
  account,
  again,
}: {
  readonly account: AccountView;
  readonly again: () => void;
}): ReactNode {
  const t = useTexts();
  const { send } = useAction();
  const showCode = useShowCode();
  const { accountId, revision } = account;
  const reset = (): void => {
    send(
      () =>
        callApi('PATCH /api/accounts/:accountId', {
          params: { accountId },
          body: { revision, resetSecondFactor: true },
        }).finally(again),
      showCode,
    );
  };
  return (
    <ConfirmButton
      size="small"
      label={t('account.reset')}
      question={t('account.resetSure')}
      description={t('account.resetHelp')}
      onConfirm={reset}
    />
  );
}

function StateTag({ account: { isDisabled, awaits } }: { readonly account: AccountView }): ReactNode {
  const t = useTexts();
  if (isDisabled) return <Tag color="red">{t('account.disabled')}</Tag>;
  if (awaits === undefined || awaits === 'transcripts' || awaits === 'key')
    return <Tag color="green">{t('account.enabled')}</Tag>;
  return <a href="#/approvals">{t(`account.awaits.${awaits}`)}</a>;
}

function AccountForm(props: {
  readonly account: AccountView | undefined;
  readonly close: () => void;
  readonly done: () => void;
}): ReactNode {
  const { account, close, done } = props;
  const { t, language } = useI18n();
  const { directory } = useSite();
  const showCode = useShowCode();
  const assigned = (account === undefined ? [] : [...account.roles, ...account.pendingRoles]) as Role[];
  const isOfBefore = (roles: readonly string[]): boolean =>
    roles.toSorted().join() === assigned.toSorted().join();
  const initial =
    account === undefined
      ? { departments: [], roles: [], isDisabled: false }
      : { ...account, departments: [...account.departments], roles: assigned };
  return (
    <FormFrame<Values>
      title={t(account === undefined ? 'account.add' : 'common.edit')}
      initial={initial}
      send={(values) => save(account, values).then(showCode).finally(done)}
      close={close}
    >
      <TextField
        name="name"
        label={t('login.name')}
        required
        disabled={account !== undefined}
        maxLength={32}
        autoComplete="off"
      />
      <TextField
        name="displayName"
        label={t('first.displayName')}
        required
        maxLength={64}
        autoComplete="off"
      />
      <SelectField
        name="roles"
        label={t('account.roles')}
        extra={t('account.rolesHelp')}
        required
        rules={[
          {
            // Mirrors the server's check to give earlier feedback. An account may keep the roles that it already has.
            validator: (_, roles: readonly string[] = []) =>
              findForbiddenCombination(roles).length > 0 && !isOfBefore(roles)
                ? Promise.reject(new Error(t('account.separated')))
                : Promise.resolve(),
          },
        ]}
        mode="multiple"
        options={ROLES.map((role) => ({ value: role, label: codeText(t, 'role', role) }))}
      />
      <SelectField
        name="departments"
        label={t('account.departments')}
        extra={t('account.departmentsHelp')}
        mode="multiple"
        options={namedOptions(directory.departments, language)}
      />
      {account === undefined ? null : (
        <SwitchField name="isDisabled" label={t('account.disabled')} extra={t('account.disabledHelp')} />
      )}
    </FormFrame>
  );
}

/**
 * Warns about accounts that combine separated roles, as the founders' do until other users take over their extra
 * roles.
 */
function NotSeparated({ accounts }: { readonly accounts: readonly AccountView[] }): ReactNode {
  const t = useTexts();
  const names = accounts
    .filter(({ roles, isDisabled }) => !isDisabled && findForbiddenCombination(roles).length > 0)
    .map(({ displayName }) => displayName);
  return names.length === 0 ? null : (
    <Notice
      type="warning"
      title={t('account.notSeparated', { names: names.join(', ') })}
      description={t('account.notSeparatedHelp')}
    />
  );
}

/** Creates an API key and shows it once. It cannot be retrieved later. */
function KeyButton({
  account,
  again,
}: {
  readonly account: AccountView;
  readonly again: () => void;
}): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  const { send } = useAction();
  const make = (): void => {
    send(
      () => callApi('POST /api/accounts/:accountId/key', { params: { accountId: account.accountId } }),
      ({ key, checkCode }) => {
        again();
        void modal.success({
          title: t('account.keyMade', { name: account.displayName }),
          content: (
            <>
              <Typography.Paragraph copyable className="key">
                {key}
              </Typography.Paragraph>
              <p>{t('account.keyHelp')}</p>
              <p>{t('account.keyThen', { code: checkCode })}</p>
            </>
          ),
        });
      },
    );
  };
  return (
    <ConfirmButton
      size="small"
      label={t('account.key')}
      question={t(account.hasKey ? 'account.keyAgainSure' : 'account.keySure')}
      onConfirm={make}
    />
  );
}

function Accounts(): ReactNode {
  const t = useTexts();
  const { account: own } = useSite();
  const { send } = useAction();
  const query = useApi('GET /api/accounts');
  const again = (): void => void query.refetch();
  const [shown, setShown] = useState<{ readonly account: AccountView | undefined }>();
  const mayChange = hasRole(own, 'securityAdministrator');
  const revoke = ({ accountId }: AccountView): void => {
    send(
      () => callApi('POST /api/accounts/:accountId/revoke', { params: { accountId } }),
      t('account.revoked'),
    );
  };
  return (
    <>
      {mayChange ? (
        <ActionButton
          action="account.add"
          type="primary"
          className="gap-below"
          onClick={() => {
            setShown({ account: undefined });
          }}
        />
      ) : null}
      <QueryResult query={query}>
        {(accounts) => (
          <>
            <NotSeparated accounts={accounts} />
            <DataTable<AccountView>
              rowKey="accountId"
              rows={accounts}
              pageSize={50}
              columns={[
                column(t('login.name'), 'name'),
                column(t('first.displayName'), 'displayName'),
                column(t('account.roles'), (account) => <RoleTags account={account} />),
                column(t('account.twoFactor'), ({ hasTotp, passkeys }) =>
                  [hasTotp ? 'TOTP' : '', passkeys.length > 0 ? t('settings.passkeys') : '']
                    .filter(Boolean)
                    .join(' · '),
                ),
                column(t('account.state'), (account) => <StateTag account={account} />),
                column('', (account) =>
                  mayChange ? (
                    <>
                      <SmallButton onClick={() => setShown({ account })}>{t('common.edit')}</SmallButton>{' '}
                      <ConfirmButton
                        size="small"
                        label={t('account.revoke')}
                        question={t('account.revokeSure')}
                        onConfirm={() => revoke(account)}
                      />{' '}
                      {isApiClient(account.roles) ? <KeyButton account={account} again={again} /> : null}
                      {isApiClient(account.roles) || account.accountId === own.accountId ? null : (
                        <ResetButton account={account} again={again} />
                      )}
                    </>
                  ) : null,
                ),
              ]}
            />
          </>
        )}
      </QueryResult>
      {shown === undefined ? null : (
        <AccountForm
          account={shown.account}
          close={() => {
            setShown(undefined);
          }}
          done={again}
        />
      )}
    </>
  );
}

export default function AccountsPage(): ReactNode {
  const t = useTexts();
  return (
    <Page title={t('nav.accounts')}>
      <TwoPeopleHelp />
      <Accounts />
    </Page>
  );
}
