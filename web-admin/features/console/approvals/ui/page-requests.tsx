import type { ReactNode } from 'react';
import { PAGE_SIZE } from '#web-admin/ui/long-list.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';

export default function PageRequests(props: {
  readonly ids: readonly string[];
  readonly done: () => void;
}): ReactNode {
  const { data = [] } = useApi('GET /api/approvals', { query: { limit: PAGE_SIZE } });
  return data
    .filter(({ approvalId }) => props.ids.includes(approvalId))
    .map((one) => <Approval key={one.approvalId} one={one} done={props.done} />);
}
