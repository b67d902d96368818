/** Names of flows and steps for other pages. This module does not load the editor. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { RecordedStep } from '#cluster/store/cdr/cdr-read-port.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import type { FlowNames } from '../api.ts';
import { stepName } from './flow-texts.ts';

/** Returns the active flows; none until they are loaded. */
export function useFlowNames(): FlowNames {
  return useQuery({ queryKey: ['flowNames'], queryFn: () => callApi('GET /api/flows/names') }).data ?? [];
}

export function FlowName({ flowId }: { readonly flowId: string }): ReactNode {
  const { language } = useI18n();
  return useFlowNames().find(({ id }) => id === flowId)?.names[language] ?? flowId;
}

/** Describes a call's IVR events in its CDR: the path through the flow, or how the caller left it. */
export function IvrDetail(props: {
  readonly step: RecordedStep;
  readonly all: readonly RecordedStep[];
}): ReactNode {
  const { t } = useI18n();
  const { flow: flowId = '', exit } = props.step.detail;
  const steps = useFlowNames().find(({ id }) => id === flowId)?.steps;
  const nameOf = ({ detail: { step = '' } }: RecordedStep): string =>
    stepName(t, steps?.find(({ id }) => id === step) ?? { id: step });
  if (exit !== undefined) return `${nameOf(props.step)} · ${codeText(t, 'flowLeft', exit)}`;
  const following = props.all.slice(props.all.indexOf(props.step));
  const end = following.findIndex(({ kind }) => kind !== 'ivrStep');
  return (
    <>
      <FlowName flowId={flowId} /> ·{' '}
      {following
        .slice(0, end < 0 ? undefined : end)
        .map(nameOf)
        .join(' → ')}
    </>
  );
}
