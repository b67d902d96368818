/** How many conversations an agent has, and the form for the agent's limit. */
import type { ReactNode } from 'react';
import { LIMIT_MAX } from '#appliance/business/channels/inbox/model/limits.ts';
import type { InboxAgent } from '#appliance/business/channels/inbox/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

export function AgentLimit(props: { readonly agent: InboxAgent; readonly reload: () => void }): ReactNode {
  const { t, agent } = useTranslator();
  const { agentId, revision, active, limit, isOnline } = props.agent;
  const save = (values: { limit: number }): Promise<unknown> =>
    callApi('PUT /api/inbox/agents/:agentId', {
      params: { agentId },
      body: { limit: values.limit, revision },
    }).finally(props.reload);
  return (
    <DialogButton
      type="link"
      size="small"
      title={t('inbox.changeLimit')}
      label={`${isOnline || active > 0 ? String(active) : t('inbox.isOffline')} / ${String(limit)}`}
    >
      {(close) => (
        <FormFrame title={agent(agentId)} initial={{ limit }} send={save} close={close}>
          <IntegerField
            name="limit"
            label={t('inbox.limit')}
            extra={t('inbox.limitsHelp')}
            required
            min={0}
            max={LIMIT_MAX}
          />
        </FormFrame>
      )}
    </DialogButton>
  );
}
