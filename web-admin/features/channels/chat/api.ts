/** API contract for the web chat's settings. Patients use the public listener, never this API. */
import Type from 'typebox';
import { editedSettings, frozen, nullable } from '#appliance/business/base/schemas.js';
import { ChatSettingsSchema } from '#cluster/schema/chat.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { CONFIG_BYTES_MAX, Done, type Endpoint } from '#web-admin/http/endpoint.js';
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

export const CHAT_API = {
  'GET /api/chat/settings': {
    summary: 'Get the web chat settings',
    access: CHAT_VIEWERS,
    response: Type.Object({ version: Type.Integer(), settings: ChatSettingsSchema }),
  },
  'POST /api/chat/settings': {
    summary: 'Replace the web chat settings',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(ChatSettingsSchema),
    response: Done,
  },
  'GET /api/chat/status': {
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
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CHAT_API> {}
}
