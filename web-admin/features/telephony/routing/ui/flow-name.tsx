/** The names of the IVR flows to which calls can be routed. */
import type { ReactNode } from 'react';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useApi } from '#web-admin/ui/queries.tsx';

/** Returns the active flows; none until they are loaded. */
export function useFlowNames(): ApiResponse<'GET /api/flows/names'> {
  return useApi('GET /api/flows/names').data ?? [];
}

export function FlowName({ flowId }: { readonly flowId: string }): ReactNode {
  const { language } = useI18n();
  return useFlowNames().find(({ id }) => id === flowId)?.names[language] ?? flowId;
}
