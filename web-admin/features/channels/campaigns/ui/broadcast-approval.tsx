/** Requests a second person's approval of a broadcast, and shows that request next to the preview. */
import { Button } from 'antd';
import { useState, type ReactNode } from 'react';
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.ts';
import { ApprovalRequest } from '#web-admin/ui/approval-request.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PAGE_SIZE } from '#web-admin/ui/long-list.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { BROADCAST_MANAGERS } from '../model/roles.ts';
import { countOf, isPending } from './progress.tsx';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';

const REQUEST_HOURS = 24;

export function BroadcastApproval(props: {
  readonly campaign: CampaignProgress;
  readonly reload: () => void;
}): ReactNode {
  const { campaign, reload } = props;
  const t = useTexts();
  const { account } = useSite();
  const [isAsking, setAsking] = useState(false);
  const query = useApi('GET /api/approvals', { query: { limit: PAGE_SIZE } });
  const again = (): void => {
    void query.refetch();
    reload();
  };
  useReloadOnChange(again);
  const request = query.data?.find(({ kind, subject }) => kind === 'broadcast' && subject === campaign.id);
  const mayAsk = hasRole(account, ...BROADCAST_MANAGERS) && request?.state !== 'pending';
  return (
    <>
      {request && <Approval key={request.approvalId} one={request} done={again} />}
      {mayAsk && (
        <Button
          type="primary"
          className="gap-below"
          disabled={countOf(campaign, isPending) === 0}
          onClick={() => setAsking(true)}
        >
          {t('campaign.askApproval')}
        </Button>
      )}
      {isAsking && (
        <ApprovalRequest
          title={t('campaign.askApproval')}
          request={{ kind: 'broadcast', subject: campaign.id, hours: REQUEST_HOURS }}
          initialReason={campaign.settings.name}
          onSent={again}
          close={() => setAsking(false)}
        >
          <p>{t('campaign.approvalHelp')}</p>
        </ApprovalRequest>
      )}
    </>
  );
}
