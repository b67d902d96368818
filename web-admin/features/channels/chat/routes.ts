/** Routes for the web chat's settings and status. Patients use the public listener, never this API. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { editedSettings, frozen, nullable, SavedVersion } from '#appliance/business/base/schemas.js';
import {
  readChatCounts,
  readChatSettings,
  saveChatSettings,
} from '#appliance/business/channels/chat/index.js';
import { ChatSettingsSchema } from '#cluster/schema/chat.js';
import { CONFIG_BYTES_MAX } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { askEveryNode } from '../../patients/his/business-nodes.js';
import type { Parts } from './feature.js';
import { CHAT_VIEWERS } from './model/roles.js';

const NodeStatus = Type.Object({
  nodeId: Type.String(),
  result: nullable(
    Type.Object({
      isListening: Type.Boolean(),
      refused: Type.Integer({ description: 'Requests refused since the business process started.' }),
    }),
  ),
});

const route = routeWith<Parts>();

export const routes = {
  'GET /api/chat/settings': route({
    summary: 'Get the web chat settings',
    access: CHAT_VIEWERS,
    response: Type.Object({ version: Type.Integer(), settings: ChatSettingsSchema }),
    handle: ({ context }) => readChatSettings(context),
  }),
  'POST /api/chat/settings': route({
    summary: 'Replace the web chat settings; a new address, website, proxy or code template needs approval',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(ChatSettingsSchema),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...settings }, audit }) {
      const saved = await withWeakeningApproval(parts, account, (approved) =>
        saveChatSettings(context, { settings, version, by: account.name, approved }),
      );
      audit('chatSettingsSaved', settings.isEnabled ? 'enabled' : 'disabled', {
        chatOrigins: settings.allowedOrigins.join(' '),
        chatRetentionDays: String(settings.retentionDays),
      });
      return { version: saved };
    },
  }),
  'GET /api/chat/status': route({
    summary:
      "Get the public listener's state on every node, and count the open chats and the public articles",
    access: [...CHAT_VIEWERS, 'integration'],
    response: frozen(
      Type.Object({
        nodes: Type.Array(NodeStatus),
        openChats: Type.Integer(),
        publicArticles: Type.Integer(),
      }),
    ),
    async handle({ parts, context }) {
      const [nodes, counts] = await Promise.all([
        askEveryNode(parts, async (ask) => (await ask('status')).chat ?? null),
        readChatCounts(context),
      ]);
      return { ...counts, nodes };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
