/** The button on an offline node's card that begins its replacement. */
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';

export function ReplaceButton(props: { readonly hostId: string; readonly onClick: () => void }): ReactNode {
  const { hostId, onClick } = props;
  const t = useTexts();
  const mayReplace = useHasRole(...OPERATOR_ROLES);
  const { data } = useApi('GET /api/membership', { enabled: mayReplace });
  if (!mayReplace || data?.isManaged !== true) return null;
  const isInvited = data.invitations.some(({ host, state }) => host.id === hostId && state !== 'released');
  return (
    <p>
      <SmallButton disabled={isInvited} onClick={onClick}>
        {t('membership.replace')}
      </SmallButton>
    </p>
  );
}
