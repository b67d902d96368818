/** Page for panel accounts and their roles. */
import { useQuery } from '@tanstack/react-query';
import { Alert, App, Button, Form, Input, Popconfirm, Select, Switch, Table, Tag, Typography } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AccountView } from '../../login/api.ts';
import { isApiClient } from '../../../auth/model/roles.ts';
import { findForbiddenCombination, ROLES, type Role } from '../../../../firmware-config/schema/roles.ts';
import { callApi } from '../../../ui/api.ts';
import { errorText } from '../../../ui/error-text.ts';
import { FormFrame } from '../../../ui/form-frame.tsx';
import { useI18n, useTexts, codeText } from '../../../ui/i18n.tsx';
import { QueryResult } from '../../../ui/notice.tsx';
import { hasRole, useSite } from '../../../ui/site-context.ts';

interface Values {
  readonly name: string;
  readonly displayName: string;
  readonly password?: string;
  readonly roles: Role[];
  readonly departments: string[];
  readonly isDisabled: boolean;
  readonly resetSecondFactor: boolean;
}

function save(account: AccountView | undefined, values: Values): Promise<AccountView> {
  const { name, password = '', isDisabled, resetSecondFactor, ...fields } = values;
  const withPassword = password === '' ? {} : { password };
  if (account === undefined)
    return callApi('POST /api/accounts', { body: { ...fields, name, ...withPassword } });
  return callApi('PATCH /api/accounts/:accountId', {
    params: { accountId: account.accountId },
    body: {
      ...fields,
      ...withPassword,
      revision: account.revision,
      isDisabled,
      ...(resetSecondFactor ? { resetSecondFactor } : {}),
    },
  });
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
  const isOfBefore = (roles: readonly string[]): boolean =>
    roles.toSorted().join() === account?.roles.toSorted().join();
  const initial =
    account === undefined
      ? { departments: [], roles: [], isDisabled: false }
      : { ...account, departments: [...account.departments], roles: [...account.roles] as Role[] };
  return (
    <FormFrame<Values>
      title={t(account === undefined ? 'account.add' : 'account.change')}
      initial={{ ...initial, resetSecondFactor: false }}
      send={(values) => save(account, values).finally(done)}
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
      <Form.Item
        name="password"
        label={t(account === undefined ? 'account.password' : 'account.newPassword')}
        dependencies={['roles']}
        rules={[
          ({ getFieldValue }) => ({
            required: account === undefined && !isApiClient(getFieldValue('roles') as readonly string[]),
            min: 12,
            message: t('first.passwordHelp'),
          }),
        ]}
      >
        <Input.Password autoComplete="new-password" maxLength={128} />
      </Form.Item>
      {account === undefined ? null : (
        <>
          <Form.Item name="isDisabled" label={t('account.disabled')} valuePropName="checked">
            <Switch />
          </Form.Item>
          <Form.Item name="resetSecondFactor" label={t('account.resetSecond')} valuePropName="checked">
            <Switch />
          </Form.Item>
        </>
      )}
    </FormFrame>
  );
}

/**
 * Warns about accounts that combine separated roles, as the first account does until other users take over its extra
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
                  render: (roles: readonly string[]) =>
                    roles.map((role) => <Tag key={role}>{codeText(t, 'role', role)}</Tag>),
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
                  render: (isDisabled: boolean) => (
                    <Tag color={isDisabled ? 'red' : 'green'}>
                      {t(isDisabled ? 'account.disabled' : 'account.enabled')}
                    </Tag>
                  ),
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
      <Accounts />
    </>
  );
}
