/** The request and the approval of a promotion, a failback or a full-site drill. Needs no quorum. */
import { Button } from 'antd';
import { useState, type ReactNode } from 'react';
import type { DrAction } from '#ops/dr/contract.ts';
import { APPROVAL_READERS, mayRequest } from '#web-admin/auth/model/approval-actions.ts';
import { ApprovalRequest } from '#web-admin/ui/approval-request.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { findApprovalRule } from '#web-admin/ui/installed-features.ts';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';

interface Props {
  readonly action: DrAction | 'declareLost';
  /** The DR node, or the node that is lost. */
  readonly subject: string;
  readonly isRefused?: boolean;
  /** Called when this user has decided on a request. */
  readonly onDecided?: () => void;
}

const POLL_INTERVAL_MS = 1500;
const VALID_HOURS = 1;
export const DR_ACTIONS: readonly string[] = ['promote', 'promoteOverride', 'failback', 'fullSite'];

function Request({
  action,
  subject,
  isRefused = false,
  done,
}: Props & { readonly done: () => void }): ReactNode {
  const t = useTexts();
  /** The action that the user chose. It must not change while the form is open. */
  const [kind, setKind] = useState<Props['action']>();
  return (
    <>
      <Button
        danger={action === 'promote' || action === 'promoteOverride'}
        type={action === 'promoteOverride' || action === 'declareLost' ? 'default' : 'primary'}
        disabled={isRefused}
        onClick={() => {
          setKind(action);
        }}
      >
        {t(`promotion.ask.${action}`)}
      </Button>
      {kind === undefined ? null : (
        <ApprovalRequest
          title={t(`approvalAction.${kind}`, { subject: subject.toUpperCase() })}
          request={{ kind, subject, hours: VALID_HOURS }}
          onSent={done}
          close={() => setKind(undefined)}
        />
      )}
    </>
  );
}

export function useApprovals(isEnabled = true) {
  const { account } = useSite();
  return useApi('GET /api/approvals', {
    query: { limit: 50 },
    refetchInterval: POLL_INTERVAL_MS,
    enabled: isEnabled && hasRole(account, ...APPROVAL_READERS),
  });
}

export function TwoPeople(props: Props): ReactNode {
  const { action, subject, onDecided } = props;
  const { account } = useSite();
  const approvals = useApprovals();
  const again = (): void => void approvals.refetch();
  const decided = (): void => {
    again();
    onDecided?.();
  };
  const pending =
    approvals.data?.filter(
      ({ kind, state, subject: node }) =>
        state === 'pending' &&
        (action === 'declareLost' ? kind === action && node === subject : DR_ACTIONS.includes(kind)),
    ) ?? [];
  return (
    <>
      {pending.map((one) => (
        <Approval key={one.approvalId} one={one} done={decided} />
      ))}
      {mayRequest(findApprovalRule(action), account.roles) && !pending.some(({ kind }) => kind === action) ? (
        <Request {...props} done={again} />
      ) : null}
    </>
  );
}
