/** An agent's request for help: the agent's button, and the notice that supervisors see on every page. */
import type { ReactNode } from 'react';
import { findAgent } from '#appliance/business/base/model/directory-lookups.ts';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import type { FrameProps } from '#web-admin/ui/feature.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ShortcutButton } from '../../../telephony/agents/ui/shortcut-button.tsx';

export function HelpButton(): ReactNode {
  const t = useTexts();
  const { account, directory } = useSite();
  const { send } = useAction();
  const ownId = findAgent(directory, account.name)?.id;
  const request = useLivePart(({ snapshot }) =>
    snapshot?.helpRequests?.find(({ agentId }) => agentId === ownId),
  );
  const isOpen = request?.state === 'open';
  const toggle = (): void => {
    send(() => callApi(isOpen ? 'DELETE /api/help-request' : 'POST /api/help-request'));
  };
  return (
    <>
      <ShortcutButton
        keys="Alt+S"
        label={t(isOpen ? 'help.cancel' : 'help.ask')}
        danger={isOpen}
        onPress={toggle}
      />
      <span role="status">
        {isOpen ? (
          <>
            {t('help.waiting')} <Elapsed sinceWallMs={request.requestedWallMs} />
          </>
        ) : null}
        {request?.state === 'acknowledged' ? t('help.acknowledgedBy', { name: request.by }) : null}
      </span>
    </>
  );
}

export function HelpStrip({ route }: FrameProps): ReactNode {
  const { t, agent } = useTranslator();
  const { account } = useSite();
  const names = useLivePart(({ snapshot }) =>
    (snapshot?.helpRequests ?? [])
      .filter(({ state, departmentIds }) => state === 'open' && supervises(account, departmentIds))
      .map(({ agentId }) => agent(agentId))
      .join(', '),
  );
  return names === '' || route === 'supervisor' ? null : (
    <div className="strip strip-warn" role="alert">
      {t('help.asks', { name: names })} <a href="#/supervisor">{t('help.open')}</a>
    </div>
  );
}
