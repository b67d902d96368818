/** The rules for accounts. */
import type { ReactNode } from 'react';
import { findForbiddenCombination } from '#cluster/schema/roles.ts';
import type { AccountView } from '#web-admin/auth/session-view.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { TwoPeopleHelp } from './confirmations.tsx';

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

export default function AccountsPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/accounts');
  return (
    <Page title={t('nav.accounts')}>
      <QueryResult query={query}>{(accounts) => <NotSeparated accounts={accounts} />}</QueryResult>
      <TwoPeopleHelp />
    </Page>
  );
}
