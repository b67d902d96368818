/** Page for panel accounts and their roles. */
import { useQuery } from '@tanstack/react-query';
import { Alert, App, Button, Form, Input, Popconfirm, Select, Switch, Table, Tag, Typography } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AccountView } from '../../login/api.ts';
import { isApiClient } from '#web-admin/auth/model/roles.ts';
import { findForbiddenCombination, ROLES, type Role } from '#firmware-config/schema/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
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
  const { message } = App.useApp();
  const showCode = useShowCode();
  const { accountId, revision } = account;
  const reset = (): void => {
    callApi('PATCH /api/accounts/:accountId', {
      params: { accountId },
      body: { revision, resetSecondFactor: true },
    })
      .finally(again)
      .then(showCode, (error: unknown) => void message.error(errorText(t, error)));
  };
  return (
    <Popconfirm title={t('account.resetSure')} description={t('account.resetHelp')} onConfirm={reset}>
      <Button size="small">{t('account.reset')}</Button>
    </Popconfirm>
  );
}

function StateTag({ account: { isDisabled, awaits } }: { readonly account: AccountView }): ReactNode {
  const t = useTexts();
  if (isDisabled) return <Tag color="red">{t('account.disabled')}</Tag>;
  if (awaits === undefined || awaits === 'transcripts')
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
  const needed = { required: true, message: t('login.needed') };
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
      title={t(account === undefined ? 'account.add' : 'account.change')}
      initial={initial}
      send={(values) => save(account, values).then(showCode).finally(done)}
      close={close}
    >
      <Form.Item name="name" label={t('login.name')} rules={[needed]}>
        <Input disabled={account !== undefined} maxLength={32} autoComplete="off" />
      </Form.Item>
      <Form.Item name="displayName" label={t('first.displayName')} rules={[needed]}>
        <Input maxLength={64} autoComplete="off" />
      </Form.Item>
      <Form.Item
        name="roles"
        label={t('account.roles')}
        extra={t('account.rolesHelp')}
        rules={[
          needed,
          {
            // Mirrors the server's check to give earlier feedback. An account may keep the roles that it already has.
            validator: (_, roles: readonly string[] = []) =>
              findForbiddenCombination(roles).length > 0 && !isOfBefore(roles)
                ? Promise.reject(new Error(t('account.separated')))
                : Promise.resolve(),
          },
        ]}
      >
        <Select
          mode="multiple"
          options={ROLES.map((role) => ({ value: role, label: codeText(t, 'role', role) }))}
        />
      </Form.Item>
      <Form.Item name="departments" label={t('account.departments')} extra={t('account.departmentsHelp')}>
        <Select
          mode="multiple"
          options={directory.departments.map(({ id, names }) => ({ value: id, label: names[language] }))}
        />
      </Form.Item>
      {account === undefined ? null : (
        <Form.Item
          name="isDisabled"
          label={t('account.disabled')}
          extra={t('account.disabledHelp')}
          valuePropName="checked"
        >
          <Switch />
        </Form.Item>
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
    <Alert
      showIcon
      type="warning"
      title={t('account.notSeparated', { names: names.join(', ') })}
      description={t('account.notSeparatedHelp')}
      className="gap-below"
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
  const { message, modal } = App.useApp();
  const make = (): void => {
    callApi('POST /api/accounts/:accountId/key', { params: { accountId: account.accountId } }).then(
      ({ key }) => {
        again();
        void modal.success({
          title: t('account.keyMade', { name: account.displayName }),
          content: (
            <>
              <Typography.Paragraph copyable className="key">
                {key}
              </Typography.Paragraph>
              <p>{t('account.keyHelp')}</p>
            </>
          ),
        });
      },
      (error: unknown) => void message.error(errorText(t, error)),
    );
  };
  return (
    <Popconfirm title={t(account.hasKey ? 'account.keyAgainSure' : 'account.keySure')} onConfirm={make}>
      <Button size="small">{t('account.key')}</Button>
    </Popconfirm>
  );
}

function Accounts(): ReactNode {
  const t = useTexts();
  const { account: own } = useSite();
  const { message } = App.useApp();
  const query = useQuery({ queryKey: ['accounts'], queryFn: () => callApi('GET /api/accounts') });
  const again = (): void => void query.refetch();
  const [shown, setShown] = useState<{ readonly account: AccountView | undefined }>();
  const mayChange = hasRole(own, 'securityAdministrator');
  const revoke = ({ accountId }: AccountView): void => {
    callApi('POST /api/accounts/:accountId/revoke', { params: { accountId } }).then(
      () => {
        void message.success(t('account.revoked'));
      },
      (error: unknown) => {
        void message.error(errorText(t, error));
      },
    );
  };
  return (
    <>
      {mayChange ? (
        <Button
          type="primary"
          className="gap-below"
          onClick={() => {
            setShown({ account: undefined });
          }}
        >
          {t('account.add')}
        </Button>
      ) : null}
      <QueryResult query={query}>
        {(accounts) => (
          <>
            <NotSeparated accounts={accounts} />
            <Table<AccountView>
              size="small"
              rowKey="accountId"
              dataSource={[...accounts]}
              pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
              columns={[
                { title: t('login.name'), dataIndex: 'name' },
                { title: t('first.displayName'), dataIndex: 'displayName' },
                {
                  title: t('account.roles'),
                  dataIndex: 'roles',
                  render: (_, account) => <RoleTags account={account} />,
                },
                {
                  title: t('account.twoFactor'),
                  key: 'twoFactor',
                  render: (_, { hasTotp, passkeys }) =>
                    [hasTotp ? 'TOTP' : '', passkeys.length > 0 ? t('settings.passkeys') : '']
                      .filter(Boolean)
                      .join(' · '),
                },
                {
                  title: t('account.state'),
                  dataIndex: 'isDisabled',
                  render: (_, account) => <StateTag account={account} />,
                },
                {
                  title: '',
                  key: 'act',
                  render: (_, account) =>
                    mayChange ? (
                      <>
                        <Button
                          size="small"
                          onClick={() => {
                            setShown({ account });
                          }}
                        >
                          {t('account.change')}
                        </Button>{' '}
                        <Popconfirm
                          title={t('account.revokeSure')}
                          onConfirm={() => {
                            revoke(account);
                          }}
                        >
                          <Button size="small">{t('account.revoke')}</Button>
                        </Popconfirm>{' '}
                        {isApiClient(account.roles) ? <KeyButton account={account} again={again} /> : null}
                        {isApiClient(account.roles) || account.accountId === own.accountId ? null : (
                          <ResetButton account={account} again={again} />
                        )}
                      </>
                    ) : null,
                },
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
    <>
      <h1>{t('nav.accounts')}</h1>
      <TwoPeopleHelp />
      <Accounts />
    </>
  );
}
