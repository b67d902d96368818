/** The list of people, or the page of the one whom the address names. */
import { Empty } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { findForbiddenCombination } from '#cluster/schema/roles.ts';
import { APPROVAL_READERS } from '#web-admin/auth/model/approval-actions.ts';
import type { AccountView } from '#web-admin/auth/session-view.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { IMPORT_TIMEOUT_MS, ImportDialog } from '#web-admin/ui/import-dialog.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { ACCOUNT_READERS } from '../../../platform/accounts/model/roles.ts';
import { GroupConfirmation, Slips } from '../../../platform/accounts/ui/slips.tsx';
import { listPeople } from '../model/people.ts';
import { mayEditAccounts, mayEditAgent } from './changes.ts';
import { PeopleTable } from './people-table.tsx';
import { PersonForm, type Edited } from './person-form.tsx';
import { PersonPage } from './person-page.tsx';
import { useUnfinished } from './todo.tsx';
import { Unfinished } from './unfinished.tsx';

const REFRESH_MS = 10_000;
/** Other pages link to this in place of a person, to open the empty form. */
const NEW_AGENT = 'new-agent';

/** A confirmer who may not list the accounts still sees those that are waiting. */
function usePeople() {
  const { account: user, directory, refresh } = useSite();
  const [readsAll, readsWaiting] = [hasRole(user, ...ACCOUNT_READERS), hasRole(user, ...APPROVAL_READERS)];
  const all = useApi('GET /api/accounts', { enabled: readsAll, refetchInterval: REFRESH_MS });
  const waiting = useApi('GET /api/confirmations', { enabled: readsWaiting, refetchInterval: REFRESH_MS });
  const unfinished = useUnfinished(({ withoutAccount }) => withoutAccount);
  const accounts = all.data ?? waiting.data?.waiting.map(({ account }) => account) ?? [];
  return {
    query: readsAll ? all : undefined,
    confirmations: waiting.data,
    accounts,
    people: listPeople(
      directory.agents,
      accounts,
      ({ id }) => readsAll || unfinished.data?.includes(id) === true,
    ),
    reload: async (): Promise<void> => {
      refresh();
      await Promise.all([
        readsAll && all.refetch(),
        readsWaiting && waiting.refetch(),
        unfinished.isEnabled && unfinished.refetch(),
      ]);
    },
  };
}

/** The founders combine separated roles until other users take over their extra ones. */
function NotSeparated({ accounts }: { readonly accounts: readonly AccountView[] }): ReactNode {
  const t = useTexts();
  const names = accounts.flatMap(({ roles, isDisabled, displayName }) =>
    isDisabled || findForbiddenCombination(roles).length === 0 ? [] : displayName,
  );
  const title = t('account.notSeparated', { names: names.join(', ') });
  return (
    names.length > 0 && <Notice type="warning" title={title} description={t('account.notSeparatedHelp')} />
  );
}

function ListHead({
  add,
  reload,
}: {
  readonly add: (edited: Edited) => void;
  readonly reload: () => unknown;
}): ReactNode {
  const t = useTexts();
  const { account: user } = useSite();
  const [isImporting, setImporting] = useState(false);
  const [hasAgents, hasAccounts] = [mayEditAgent(user), mayEditAccounts(user)];
  const part = hasAgents ? 'agents' : 'accounts';
  return (
    <PageHead title={t('nav.people')}>
      <span className="row-acts">
        {(hasAgents || hasAccounts) && (
          <ActionButton action="people.import" onClick={() => setImporting(true)} />
        )}
        {hasAccounts && <ActionButton action="account.add" onClick={() => add('account')} />}
        {hasAgents && <ActionButton action="staff.add" type="primary" onClick={() => add('agent')} />}
      </span>
      {isImporting && (
        <ImportDialog
          title={t('people.import')}
          help={t(`people.import.${hasAgents && hasAccounts ? 'all' : part}`)}
          send={(body) => callApi('POST /api/people/import', { body }, IMPORT_TIMEOUT_MS)}
          onImported={reload}
          renderResult={({ slips }) => (
            <>
              <Unfinished reload={reload} />
              <Slips kind="enrolment" slips={slips} />
            </>
          )}
          close={() => setImporting(false)}
        />
      )}
    </PageHead>
  );
}

export default function PeoplePage(): ReactNode {
  const t = useTexts();
  const [location] = useLocation();
  const [, , key = ''] = location.split('/');
  const { query, confirmations, accounts, people, reload } = usePeople();
  const [edited, setEdited] = useState<Edited | undefined>(key === NEW_AGENT ? 'agent' : undefined);
  const isList = key === '' || key === NEW_AGENT;
  const person = people.find((one) => one.key === key || (one.account && `@${one.account.name}`) === key);
  const content = (): ReactNode => {
    if (isList) return <PeopleTable people={people} reload={reload} />;
    if (person === undefined)
      return (
        <Empty description={t('people.notFound')}>
          <a href="#/people">{t('people.all')}</a>
        </Empty>
      );
    return <PersonPage key={person.key} person={person} reload={reload} edit={() => setEdited(person)} />;
  };
  return (
    <>
      {isList && <ListHead add={setEdited} reload={reload} />}
      {isList && <Unfinished reload={reload} />}
      {isList && confirmations !== undefined && <GroupConfirmation view={confirmations} done={reload} />}
      {query === undefined ? content() : <QueryResult query={query}>{content}</QueryResult>}
      {isList && <NotSeparated accounts={query?.data ?? []} />}
      {edited !== undefined && (
        <PersonForm edited={edited} accounts={accounts} reload={reload} close={() => setEdited(undefined)} />
      )}
    </>
  );
}
