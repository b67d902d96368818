/** Says whether a clinician has approved the emergency rules. */
import type { ReactNode } from 'react';
import type { FrameProps } from '#web-admin/ui/feature.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

/** Activating a routing version on the same page can end the approval. */
const POLL_MS = 15_000;

export function ApprovalNotice({ isBanner = false }: { readonly isBanner?: boolean }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { data } = useApi('GET /api/triage/approval', { refetchInterval: POLL_MS });
  if (data === undefined) return null;
  const { state, latest } = data;
  const values = latest === null ? {} : { ...latest, time: dateTime(latest.wallMs) };
  return (
    <Notice
      banner={isBanner}
      type={state === 'approved' ? 'success' : 'warning'}
      title={t(`triageApproval.${state}`, values)}
    />
  );
}

export function ApprovalStrip({ route }: FrameProps): ReactNode {
  return route === 'phrases' || route === 'speech' ? <ApprovalNotice isBanner /> : null;
}
