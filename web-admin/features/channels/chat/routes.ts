/** Routes for the web chat's settings and status. */
import {
  readChatCounts,
  readChatSettings,
  saveChatSettings,
} from '#appliance/business/channels/chat/index.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { askEveryNode } from '../../patients/his/business-nodes.js';

export function addChatRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context } = parts;
  const { audit } = context;

  routes.add('GET /api/chat/settings', () => readChatSettings(context));

  routes.add('POST /api/chat/settings', async ({ body: { version, ...settings }, session: { account } }) => {
    await saveChatSettings(context, { settings, version, by: account.name });
    audit(account.accountId, 'chatSettingsSaved', settings.isEnabled ? 'enabled' : 'disabled', 'done', {
      chatOrigins: settings.allowedOrigins.join(' '),
      chatRetentionDays: String(settings.retentionDays),
    });
    return { done: true };
  });

  routes.add('GET /api/chat/status', async () => {
    const [nodes, counts] = await Promise.all([
      askEveryNode(parts, async (ask) => (await ask('status')).chat ?? null),
      readChatCounts(context),
    ]);
    return { ...counts, nodes };
  });
}
