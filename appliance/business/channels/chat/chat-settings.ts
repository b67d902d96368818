/** Keeps the web chat's settings, which are versioned in the store. */
import { isIPv4 } from 'node:net';
import { CONVERSATION_DAYS_DEFAULT } from '#cluster/store/tables/conversations.js';
import type { ChatSettings } from '#cluster/schema/chat.js';
import { configHints } from '#cluster/schema/hints.js';
import type { Problem } from '#cluster/schema/problems.js';
import { listChatWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import { defineSettings } from '../../base/settings.js';

const INITIAL: ChatSettings = {
  isEnabled: false,
  allowedOrigins: [],
  trustedProxies: [],
  title: { zh: '在线咨询', en: 'Online chat' },
  greeting: {
    zh: '您好，我是智能助手。请直接说出您的需要，例如“肚子疼挂什么科”，或选择下面的服务。',
    en: 'Hello, I am the automated assistant. Tell me what you need in your own words, or choose a service below.',
  },
  colour: '#0b6b74',
  hasLookups: true,
  allowsChanges: true,
  openChatsMax: 1000,
  retentionDays: CONVERSATION_DAYS_DEFAULT,
};

function findProblems({ isEnabled, publicUrl, allowedOrigins, trustedProxies }: ChatSettings): Problem[] {
  const fix = configHints.chatOrigin.en;
  const problems: Problem[] = [];
  if (publicUrl === undefined ? isEnabled : !URL.canParse(publicUrl))
    problems.push({ path: 'publicUrl', problem: 'is missing or invalid', fix });
  if (!allowedOrigins.every((origin) => URL.canParse(origin)))
    problems.push({ path: 'allowedOrigins', problem: 'contains an invalid address', fix });
  if (!trustedProxies.every((address) => isIPv4(address)))
    problems.push({
      path: 'trustedProxies',
      problem: 'contains an invalid address',
      fix: configHints.chatProxies.en,
    });
  return problems;
}

/** Writes the addresses as browsers do in the Origin header. */
function normalise(settings: ChatSettings): ChatSettings {
  const { publicUrl, allowedOrigins } = settings;
  return {
    ...settings,
    ...(publicUrl !== undefined && { publicUrl: new URL(publicUrl).origin }),
    allowedOrigins: allowedOrigins.map((origin) => new URL(origin).origin),
  };
}

export const chatSettings = defineSettings({
  kind: 'chat',
  initial: INITIAL,
  findProblems,
  listWeakenings: listChatWeakenings,
  toStored: ({ settings }) => normalise(settings),
});

export const { read: readChatSettings, save: saveChatSettings } = chatSettings;
