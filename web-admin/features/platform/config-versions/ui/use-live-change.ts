/** Changes of a versioned configuration that get their green tick only once every node uses them. */
import { useQueryClient } from '@tanstack/react-query';
import { App } from 'antd';
import type { Routing } from '#cluster/schema/routing.ts';
import type { Settings } from '#cluster/schema/settings.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

type Kind = 'routing' | 'settings' | 'flows';

/** A node looks for a new version about once a second. */
const POLL_INTERVAL_MS = 400;
const POLLS_MAX = 15;
const WARNING_SECONDS = 15;

async function listPendingNodes(kind: Kind, version: number): Promise<readonly string[]> {
  for (let polls = 1; ; polls += 1) {
    const { pendingNodes, isUnderWay } = await callApi('GET /api/config-rollout', {
      query: { kind, version },
    });
    if (!isUnderWay || polls === POLLS_MAX) return pendingNodes;
    await new Promise((resolve) => {
      window.setTimeout(resolve, POLL_INTERVAL_MS);
    });
  }
}

/** Returns a function that waits for an activation or a rollback, and says whether it is live. */
export function useConfirmLive(
  kind: Kind,
): (activation: Promise<{ readonly version: number }>) => Promise<void> {
  const t = useTexts();
  const { message } = App.useApp();
  return async (activation) => {
    const { version } = await activation;
    const pending = await listPendingNodes(kind, version).catch(() => undefined);
    const nodes = pending?.join(', ').toUpperCase();
    if (nodes === '') void message.success(t('rollout.live'));
    else
      void message.warning(
        nodes === undefined ? t('rollout.unknown') : t('rollout.pending', { nodes }),
        WARNING_SECONDS,
      );
  };
}

/**
 * Returns a function that saves and activates a configuration. It reloads the page's data even after a failure, which may
 * mean that another user's change came first.
 * @param status The version that the page shows.
 */
export function useSaveLive(
  kind: 'routing' | 'settings',
  status: { readonly version: number; readonly refused: { readonly version: number } | null } | undefined,
): (config: Routing | Settings) => Promise<void> {
  const confirmLive = useConfirmLive(kind);
  const client = useQueryClient();
  const { refresh } = useSite();
  return async (config) => {
    try {
      const { version } = await ('departments' in config
        ? callApi('POST /api/routing/versions', { body: { config } })
        : callApi('POST /api/settings/versions', { body: { config } }));
      const query = { insteadOf: status?.refused?.version ?? status?.version ?? 0 };
      await confirmLive(
        callApi(`POST /api/${kind}/versions/:version/activate`, { params: { version }, query }),
      );
    } finally {
      refresh();
      await client.invalidateQueries({ queryKey: [kind] });
    }
  };
}
