/** The user's own account. */
import type { ReactNode } from 'react';
import { KEY_HOLDER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { OwnApprovalKeys } from '../../../recording/keys/ui/own-approval-keys.tsx';
import { OwnAccount } from './own-account.tsx';

export default function AccountPage(): ReactNode {
  return (
    <Page title={useTexts()('settings.own')}>
      {useHasRole(...KEY_HOLDER_ROLES) && <OwnApprovalKeys />}
      <div className="nodes">
        <OwnAccount />
      </div>
    </Page>
  );
}
