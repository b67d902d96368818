/** Names of flows and steps for other pages. This module does not load the editor. */
import type { ReactNode } from 'react';
import type { RecordedStep } from '#cluster/store/cdr/cdr-read-port.ts';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { useFlowNames, FlowName, stepName } from '../../routing/ui/flow-name.tsx';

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
