/** Tells the operator what the custodians must do next, until every vault has its keys. */
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import type { MembershipView } from '../schemas.ts';

export function VaultSteps({ steps }: { readonly steps: MembershipView['vaultSteps'] }): ReactNode {
  const t = useTexts();
  return steps.map(({ vaultId, hostId, otherHostId, step }) => {
    const names = {
      vault: vaultId.toUpperCase(),
      node: hostId.toUpperCase(),
      other: otherHostId?.toUpperCase() ?? '',
    };
    const isOnlyVaultEmpty = otherHostId === null && (step === 'restore' || step === 'findBackup');
    return (
      <Notice
        key={vaultId}
        type={isOnlyVaultEmpty ? 'error' : 'warning'}
        title={t(`vaultStep.${step}`, names)}
        description={
          <>
            <div>{t(`vaultStep.${step}.next`, names)}</div>
            {isOnlyVaultEmpty ? <div>{t('vaultStep.onlyVault')}</div> : null}
          </>
        }
      />
    );
  });
}
