/** The names of the IVR flows to which calls can be routed, and of their steps. */
import type { ReactNode } from 'react';
import type { FlowStep } from '#cluster/rules/flows/model/flow-types.ts';
import { codeText, hasCodeText, useI18n, type Texts } from '#web-admin/ui/i18n.tsx';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useApi } from '#web-admin/ui/queries.tsx';

/** Returns the active flows; none until they are loaded. */
export function useFlowNames(): ApiResponse<'GET /api/flows/names'> {
  return useApi('GET /api/flows/names').data ?? [];
}

/** Returns the step's own name, the translated name of a template step, or its kind and number. */
export function stepName(t: Texts, { id, name }: Pick<FlowStep, 'id' | 'name'>): string {
  if (name !== undefined) return name;
  const [, kind = '', number = ''] = /^(\w+)-(\d+)$/.exec(id) ?? [];
  return hasCodeText('flowKind', kind)
    ? `${codeText(t, 'flowKind', kind)} ${number}`
    : codeText(t, 'flowTemplate', id);
}

export function FlowName({ flowId }: { readonly flowId: string }): ReactNode {
  const { language } = useI18n();
  return useFlowNames().find(({ id }) => id === flowId)?.names[language] ?? flowId;
}
