/** All people, with the search and the actions for several at once. */
import { useState, type ReactNode } from 'react';
import { isPlainAgent } from '#web-admin/auth/model/plain-agent.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { BulkTable } from '#web-admin/ui/bulk-table.tsx';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { Slip } from '../../../platform/accounts/schemas.ts';
import { RoleTags } from '../../../platform/accounts/ui/confirmations.tsx';
import { SLIPS_TIMEOUT_MS, SlipsDialog } from '../../../platform/accounts/ui/slips.tsx';
import { DepartmentsField, SkillsField } from '../../../telephony/phones/ui/duty-fields.tsx';
import type { Agent, Person } from '../model/people.ts';
import {
  changeDuties,
  mayEditAccounts,
  mayEditAgent,
  mayOffboard,
  offboard,
  offboardingTextOf,
  rolesOf,
} from './changes.ts';
import { StateTag } from './person-page.tsx';

function useBulkActions(showSlips: (slips: readonly Slip[]) => void) {
  const { t } = useTranslator();
  const { account: user } = useSite();
  const appliesTo = ({ agent }: Person): boolean => agent !== undefined && mayEditAgent(user, agent);
  const withDepartments = {
    appliesTo,
    fields: <DepartmentsField required />,
    ...(!mayEditAccounts(user) && { note: t('people.agentsOnly') }),
  };
  const duties = [
    {
      ...withDepartments,
      label: t('people.setDepartments'),
      run: (person: Person, values: Pick<Agent, 'departments'>) => changeDuties(user, person, values),
    },
    {
      ...withDepartments,
      label: t('people.addDepartments'),
      run: (person: Person, { departments }: Pick<Agent, 'departments'>) =>
        changeDuties(user, person, { departments: [...person.departments, ...departments] }),
    },
    {
      label: t('people.addSkills'),
      appliesTo,
      fields: <SkillsField required />,
      run: (person: Person, { skills }: Pick<Agent, 'skills'>) =>
        changeDuties(user, person, { skills: [...(person.agent?.skills ?? []), ...skills] }),
    },
  ];
  const newSlips = {
    label: t('people.newSlips'),
    note: t('people.newSlipsHelp'),
    appliesTo: ({ state, account }: Person) =>
      state === 'notEnrolled' && account?.origin === 'local' && isPlainAgent(rolesOf(account)),
    async runAll(people: readonly Person[]) {
      const body = { accountIds: people.flatMap(({ account }) => account?.accountId ?? []) };
      showSlips(await callApi('POST /api/accounts/enrolment-slips', { body }, SLIPS_TIMEOUT_MS));
    },
  };
  const leave = {
    label: t('people.leave'),
    danger: true,
    note: t(offboardingTextOf(user)),
    appliesTo: (person: Person) => mayOffboard(user, person),
    run: (person: Person) => offboard(user, person),
  };
  const allowed = [...(mayEditAgent(user) ? duties : []), ...(mayEditAccounts(user) ? [newSlips] : [])];
  return allowed.length === 0 ? [] : [...allowed, leave];
}

export function PeopleTable({
  people,
  reload,
}: {
  readonly people: readonly Person[];
  readonly reload: () => unknown;
}): ReactNode {
  const { t, department, skill } = useTranslator();
  const { seats } = useSite().directory;
  const [slips, setSlips] = useState<readonly Slip[]>();
  const actions = useBulkActions(setSlips);
  const departmentsOf = ({ departments }: Person): string => departments.map(department).join(' · ');
  const skillsOf = ({ agent }: Person) => agent?.skills.map(skill).join(' · ');
  const extensionOf = ({ agent }: Person) => seats.find(({ id }) => id === agent?.seatId)?.extension;
  const textOf = (person: Person): string =>
    [
      person.displayName,
      person.key,
      person.username,
      departmentsOf(person),
      skillsOf(person),
      extensionOf(person),
      t(`personState.${person.state}`),
      ...(person.account ? rolesOf(person.account) : []).map((role) => codeText(t, 'role', role)),
    ].join(' ');
  return (
    <>
      <BulkTable<Person>
        rows={people}
        idOf={({ key }) => key}
        nameOf={({ displayName }) => displayName}
        search={{ label: t('people.search'), textOf }}
        actions={actions}
        reload={reload}
        pageSize={50}
        columns={[
          column(
            t('first.displayName'),
            ({ key, displayName }) => <a href={`#/people/${key}`}>{displayName}</a>,
            { className: 'no-wrap' },
          ),
          column(t('staff.id'), ({ agent }) => agent?.id),
          column(t('login.name'), 'username', { responsive: ['md'] }),
          column(t('account.roles'), ({ account }) => account && <RoleTags account={account} />, {
            hidden: people.every(({ account }) => account === undefined),
          }),
          column(t('staff.departments'), departmentsOf),
          column(t('staff.skills'), skillsOf, { responsive: ['lg'] }),
          column(t('people.usualSeat'), extensionOf, { responsive: ['lg'] }),
          column(t('account.state'), ({ state }) => <StateTag state={state} />),
        ]}
      />
      {slips !== undefined && (
        <SlipsDialog kind="enrolment" slips={slips} close={() => setSlips(undefined)} />
      )}
    </>
  );
}
