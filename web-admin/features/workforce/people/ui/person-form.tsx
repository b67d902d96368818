/** One form for a person's account and agent. It has only the fields that the user's roles may change. */
import { App, Form } from 'antd';
import { useState, type ReactNode } from 'react';
import { findForbiddenCombination, ROLES, type Role } from '#cluster/schema/roles.ts';
import type { AccountView } from '#web-admin/auth/session-view.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { PasswordField, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useShowCode } from '../../../platform/accounts/ui/account-actions.tsx';
import { DepartmentsField, SkillsField } from '../../../telephony/phones/ui/duty-fields.tsx';
import { isSameSet, type Agent, type Person } from '../model/people.ts';
import { changeAccount, mayEditAccounts, mayEditAgent, rolesOf, sharesDepartments } from './changes.ts';

/** A person, or what to create. */
export type Edited = Person | 'agent' | 'account';

interface Values {
  readonly displayName: string;
  /** The username. */
  readonly name: string;
  readonly takesCalls: boolean;
  readonly id: string;
  readonly pin?: string;
  readonly departments: string[];
  readonly skills: string[];
  readonly language: 'zh' | 'en';
  readonly seatId: string | undefined;
  readonly roles: Role[];
  /** Absent if the account takes the agent's departments. */
  readonly visibleDepartments?: string[];
  readonly isDisabled?: boolean;
}

function initialOf(edited: Edited, seatIds: readonly string[]): Partial<Values> {
  const empty = { name: '', departments: [], visibleDepartments: [], skills: [], language: 'zh' as const };
  if (edited === 'account') return { ...empty, roles: [], takesCalls: false };
  if (edited === 'agent') return { ...empty, roles: ['agent'], takesCalls: true };
  const { agent, account, displayName, username = '', departments } = edited;
  return {
    ...empty,
    displayName,
    name: username,
    takesCalls: agent !== undefined,
    departments: [...departments],
    visibleDepartments: [...(account ?? edited).departments],
    // A username without an account may be that of a directory user, whose first login a local account would block.
    roles: username === '' ? ['agent'] : [],
    ...(account && { roles: rolesOf(account) as Role[], isDisabled: account.isDisabled }),
    ...(agent && {
      id: agent.id,
      skills: [...agent.skills],
      language: agent.language === 'en' ? 'en' : 'zh',
      seatId: seatIds.find((id) => id === agent.seatId),
    }),
  };
}

async function saveAccount(
  account: AccountView | undefined,
  values: Values,
  isRenamed: boolean,
): Promise<AccountView> {
  const {
    name,
    displayName,
    roles,
    isDisabled = false,
    visibleDepartments: departments = values.departments,
  } = values;
  if (account === undefined)
    return callApi('POST /api/accounts', { body: { name, displayName, roles, departments } });
  const changes = {
    ...(isRenamed && account.origin === 'local' && { displayName }),
    ...(!isSameSet(roles, rolesOf(account)) && { roles }),
    ...(!isSameSet(departments, account.departments) && { departments }),
    ...(isDisabled !== account.isDisabled && { isDisabled }),
  };
  return Object.keys(changes).length === 0 ? account : changeAccount(account, changes);
}

function saveAgent(agent: Agent | undefined, values: Values): Promise<unknown> {
  const { id, displayName, name, pin = '', departments, skills, language, seatId = '' } = values;
  return callApi('POST /api/staff/agents/:agentId', {
    params: { agentId: id },
    body: {
      name: displayName,
      departments,
      skills,
      language,
      seatId,
      ...(pin !== '' && { pin }),
      ...(name !== '' && { account: name }),
      ...(agent === undefined ? { isNew: true } : { revision: agent.revision }),
    },
  });
}

function AgentFields({ isNew }: { readonly isNew: boolean }): ReactNode {
  const t = useTexts();
  const { seats } = useSite().directory;
  return (
    <>
      <div className="form-row">
        <TextField
          name="id"
          label={t('staff.id')}
          extra={isNew ? t('staff.idHelp') : undefined}
          rules={[{ required: true, pattern: /^\d{1,16}$/, message: t('staff.idHelp') }]}
          disabled={!isNew}
          maxLength={16}
          inputMode="numeric"
          autoComplete="off"
        />
        <PasswordField
          name="pin"
          label={t(isNew ? 'staff.pin' : 'staff.newPin')}
          rules={[{ required: isNew, pattern: /^\d{4,16}$/, message: t('staff.pin') }]}
          maxLength={16}
          inputMode="numeric"
        />
      </div>
      <div className="form-row">
        <DepartmentsField />
        <SkillsField />
      </div>
      <div className="form-row">
        <SelectField
          name="seatId"
          label={t('people.usualSeat')}
          allowClear
          showSearch={{ optionFilterProp: 'label' }}
          options={seats.map(({ id, extension }) => ({ value: id, label: extension }))}
        />
        <SelectField
          name="language"
          label={t('staff.language')}
          options={[
            { value: 'zh', label: t('promptLanguage.zh-CN') },
            { value: 'en', label: t('promptLanguage.en') },
          ]}
        />
      </div>
    </>
  );
}

function AccountFields(props: {
  readonly account: AccountView | undefined;
  readonly agent: Agent | undefined;
  readonly hasAgentFields: boolean;
}): ReactNode {
  const { account, agent, hasAgentFields } = props;
  const { t, language } = useI18n();
  const { directory } = useSite();
  const isExternal = account !== undefined && account.origin !== 'local';
  const isShared = hasAgentFields && (account === undefined || sharesDepartments(account, agent));
  // Mirrors the server's check to give earlier feedback. An account may keep the roles that it already has.
  const validator = (_: unknown, roles: readonly string[] = []): Promise<void> =>
    findForbiddenCombination(roles).length === 0 || (account && isSameSet(roles, rolesOf(account)))
      ? Promise.resolve()
      : Promise.reject(new Error(t('account.separated')));
  return (
    <>
      <SelectField
        name="roles"
        label={t('account.roles')}
        extra={t('account.rolesHelp')}
        required={account !== undefined || !hasAgentFields}
        rules={[{ validator }]}
        mode="multiple"
        disabled={isExternal}
        options={codeOptions(t, 'role', ROLES)}
      />
      {!isShared && (
        <SelectField
          name="visibleDepartments"
          label={t('people.visibleDepartments')}
          extra={t('account.departmentsHelp')}
          mode="multiple"
          disabled={isExternal}
          options={namedOptions(directory.departments, language)}
        />
      )}
      {account !== undefined && (
        <SwitchField name="isDisabled" label={t('account.disabled')} extra={t('account.disabledHelp')} />
      )}
    </>
  );
}

export function PersonForm(props: {
  readonly edited: Edited;
  readonly accounts: readonly AccountView[];
  readonly reload: () => unknown;
  readonly close: () => void;
}): ReactNode {
  const { edited, accounts, reload, close } = props;
  const t = useTexts();
  const { message } = App.useApp();
  const { account: user, directory } = useSite();
  const showCode = useShowCode();
  const [form] = Form.useForm<Values>();
  const person: Partial<Person> = typeof edited === 'string' ? {} : edited;
  const { agent } = person;
  // If the agent is refused after the account was saved, the next attempt continues from that account.
  const [saved, setSaved] = useState(person.account);
  const initial = initialOf(
    edited,
    directory.seats.map(({ id }) => id),
  );
  const { name = '', takesCalls } = {
    ...initial,
    ...(Form.useWatch([], form) as Partial<Values> | undefined),
  };
  const account = saved?.name === name.toLowerCase() ? saved : undefined;
  const other = account ? undefined : accounts.find((one) => one.name === name.toLowerCase());
  const hasAgentFields = takesCalls === true && mayEditAgent(user, agent);
  const hasAccountFields = mayEditAccounts(user) && (!hasAgentFields || (name !== '' && other === undefined));
  const send = async (values: Values): Promise<void> => {
    if (hasAccountFields && values.roles.length > 0) {
      const next = await saveAccount(account, values, values.displayName !== person.displayName);
      if (account === undefined) showCode(next);
      setSaved(next);
    }
    if (hasAgentFields) await saveAgent(agent, values);
    if (hasAgentFields || hasAccountFields) void message.success(t('staff.saved'));
  };
  const nameHelp = other ? t('people.linksTo', { name: other.displayName }) : t('people.nameHelp');
  return (
    <FormFrame<Values>
      title={person.displayName ?? t(edited === 'agent' ? 'staff.add' : 'account.add')}
      width={640}
      form={form}
      initial={initial}
      send={(values) => send(values).finally(reload)}
      close={close}
    >
      <div className="form-row">
        <TextField
          name="displayName"
          label={t('first.displayName')}
          notBlank
          maxLength={64}
          autoComplete="off"
        />
        <TextField
          name="name"
          label={t('login.name')}
          extra={hasAgentFields ? nameHelp : undefined}
          required={!hasAgentFields}
          disabled={typeof edited !== 'string' && !(agent && hasAgentFields)}
          maxLength={128}
          autoComplete="off"
        />
      </div>
      {initial.takesCalls === false && mayEditAgent(user) && (
        <SwitchField name="takesCalls" label={t('people.takesCalls')} />
      )}
      {hasAgentFields && <AgentFields isNew={agent === undefined} />}
      {hasAccountFields && <AccountFields account={account} agent={agent} hasAgentFields={hasAgentFields} />}
    </FormFrame>
  );
}
