/** Page for panel accounts, their roles and the audit log. */
import { useQuery } from '@tanstack/react-query';
import {
  Alert,
  App,
  Button,
  Form,
  Input,
  Popconfirm,
  Select,
  Switch,
  Table,
  Tabs,
  Tag,
  Typography,
} from 'antd';
import { useState, type ReactNode } from 'react';
import type { AuditEntryView } from '../api.ts';
import type { AccountView } from '../../login/api.ts';
import { isApiClient } from '../../../auth/model/roles.ts';
import { describeAudit } from '../model/describe-audit.ts';
import { findForbiddenCombination, ROLES, type Role } from '../../../../firmware-config/schema/roles.ts';
import { callApi } from '../../../ui/api.ts';
import { errorText } from '../../../ui/error-text.ts';
import { timeText } from '../../../ui/clock.ts';
import { FormFrame } from '../../../ui/form-frame.tsx';
import { useI18n, useTexts, codeText } from '../../../ui/i18n.tsx';
import { LoadOlder, PAGE_SIZE, useLongList } from '../../../ui/long-list.tsx';
import { QueryResult } from '../../../ui/notice.tsx';
import { hasRole, useSite } from '../../../ui/site-context.ts';
import { useTranslator } from '../../../ui/use-translator.ts';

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

/**
 * Fetches a page of the audit log.
 * @param last The oldest entry so far. Its millisecond is included, because another entry may share it.
 */
function readAudit(last: AuditEntryView | undefined): Promise<readonly AuditEntryView[]> {
  const before = last === undefined ? {} : { before: last.wallMs + 1 };
  return callApi('GET /api/audit', { query: { ...before, limit: PAGE_SIZE } });
}

function entryIdOf({ entryId }: AuditEntryView): string {
  return entryId;
}

function Audit(): ReactNode {
  const translator = useTranslator();
  const { t } = translator;
  const { settings } = useSite();
  const { query, found, isWhole, readOlder } = useLongList(['audit'], readAudit, entryIdOf);
  return (
    <QueryResult query={query} isEmpty={(entries) => entries.length === 0}>
      {() => (
        <>
          <Table<AuditEntryView>
            size="small"
            rowKey="entryId"
            dataSource={[...found]}
            pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
            columns={[
              {
                title: t('audit.time'),
                dataIndex: 'wallMs',
                render: (wallMs: number) => timeText(wallMs, settings.zone, true),
              },
              { title: t('calls.node'), dataIndex: 'node', render: (node: string) => node.toUpperCase() },
              { title: t('audit.actor'), dataIndex: 'actorName' },
              {
                title: t('audit.action'),
                dataIndex: 'action',
                render: (action: string, { detail }) => (
                  <>
                    {codeText(t, 'audit', action)}
                    {describeAudit(detail, translator).map((line) => (
                      <div key={line} className="hint">
                        {line}
                      </div>
                    ))}
                  </>
                ),
              },
              { title: t('audit.subject'), dataIndex: 'subject' },
              {
                title: t('audit.outcome'),
                dataIndex: 'outcome',
                render: (outcome: string) => (
                  <Tag color={outcome === 'done' ? 'green' : 'red'}>{codeText(t, 'outcome', outcome)}</Tag>
                ),
              },
            ]}
          />
          <LoadOlder isWhole={isWhole} readOlder={readOlder} />
        </>
      )}
    </QueryResult>
  );
}

export default function AccountsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const items = [
    {
      key: 'accounts',
      label: t('nav.accounts'),
      children: <Accounts />,
      roles: ['securityAdministrator', 'auditAdministrator', 'auditor'],
    },
    {
      key: 'audit',
      label: t('audit.title'),
      children: <Audit />,
      roles: ['auditAdministrator', 'auditor', 'complianceOfficer'],
    },
  ];
  return (
    <>
      <h1>{t('nav.accounts')}</h1>
      <Tabs
        items={items
          .filter(({ roles }) => hasRole(account, ...roles))
          .map(({ key, label, children }) => ({ key, label, children }))}
      />
    </>
  );
}
