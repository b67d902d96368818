/** Confirms the restart or reboot of a node. */
import type { ReactNode } from 'react';
import type { RestartScope } from '#cluster/contracts/host.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { CheckboxField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { OperationPreview } from '../../../platform/operations/ui/operation-progress.tsx';
import { RebootWarnings } from '../../hardware/ui/start-check.tsx';
import type { MachineView } from '../schemas.ts';

interface RestartDialogProps {
  readonly node: string;
  readonly scope: RestartScope;
  readonly machine: MachineView;
  readonly onStarted: (operationId: string) => void;
  readonly close: () => void;
}

export function RestartDialog({ node, scope, machine, onStarted, close }: RestartDialogProps): ReactNode {
  const t = useTexts();
  const kind = scope === 'reboot' ? 'nodeReboot' : 'nodeRestart';
  const start = async ({ acceptsRisks = false }): Promise<void> => {
    const started = await callApi('POST /api/nodes/:node/restart', {
      params: { node },
      body: { scope, acceptsRisks },
    });
    onStarted(started.operationId);
  };
  return (
    <FormFrame<{ acceptsRisks?: boolean }>
      title={t(`operationKind.${kind}`, { node: node.toUpperCase() })}
      saveText={t('common.start')}
      send={start}
      close={close}
    >
      <OperationPreview kind={kind} params={{ node }} />
      {scope === 'reboot' && <RebootWarnings node={node} />}
      {scope === 'reboot' && machine.services.includes('vault') ? (
        <Notice type="info" title={t('machine.vaultLocked')} />
      ) : null}
      {machine.restartRisks.map((risk) => (
        <Notice key={risk} type="warning" title={t(`restartRisk.${risk}`)} />
      ))}
      {machine.restartRisks.length === 0 ? null : (
        <CheckboxField name="acceptsRisks" label={t('restartRisk.accept')} />
      )}
    </FormFrame>
  );
}
