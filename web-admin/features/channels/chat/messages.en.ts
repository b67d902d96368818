/** English UI text for the web chat's settings. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.webChat': 'Web chat',
  'webChat.help':
    'The chat on the hospital’s website or in WeChat. A bot answers from public articles, then hands over to an agent.',
  'webChat.disabled':
    'Web chat is off. Once an operator has entered the public address and enabled it, the snippet to embed appears here.',
  'webChat.listening': 'listener running',
  'webChat.notListening': 'listener not running',
  'webChat.openChats': 'Open chats',
  'webChat.publicArticles': 'Public articles',
  'webChat.refused': 'Refused requests',
  'webChat.noArticles':
    'The bot has no answers yet. In the knowledge base, mark the articles for patients as public.',
  'webChat.snippet': 'Add to your pages:',
  'webChat.page': 'Link for a WeChat menu or a QR code:',
  'webChat.qrCode': 'QR code of the chat page',
  'webChat.isEnabled': 'Enabled',
  'webChat.publicUrl': 'Public address',
  'webChat.publicUrlHelp': 'It must lead to the public port (8444 by default) of a service address.',
  'webChat.allowedOrigins': 'Allowed websites',
  'webChat.allowedOriginsHelp': 'One per line, such as https://www.hospital.example',
  'webChat.trustedProxies': 'Reverse proxies',
  'webChat.trustedProxiesHelp':
    'One IP address per line. Otherwise all patients behind a proxy share one rate limit.',
  'webChat.colour': 'Colour',
  'webChat.title.zh': 'Chinese title',
  'webChat.title.en': 'English title',
  'webChat.greeting.zh': 'Chinese greeting',
  'webChat.greeting.en': 'English greeting',
  'webChat.hasLookups': 'Appointment and report lookups',
  'webChat.lookupsHelp': 'They need an SMS code and the date of birth.',
  'webChat.noSms': 'Not offered until SMS is enabled.',
  'webChat.codeTemplate': 'SMS template for the code',
  'webChat.codeTemplateHelp': 'Cloud providers need a template whose only variable is {variable}.',
  'webChat.freeText': 'Built-in text',
  'webChat.openChatsMax': 'Maximum open chats',
  'webChat.openChatsMaxHelp': 'Chats with the bot count too.',
  'webChat.retentionDays': 'Retention in days',
  'webChat.retentionDaysHelp': 'Older chats and SMS conversations are deleted at once.',
  'webChat.saved': 'Saved. It takes effect within 10 seconds.',
  'alarm.business.publicListenerDown': 'The public listener of node {node} is not running',
  'alarm.business.publicListenerDown.next':
    'Patients cannot chat through this node. Restart the service “public” under System → Nodes, and read its log.',
  'error.CHAT_SETTINGS_CHANGED':
    'Another user has changed the web chat settings. Reload the page and make your change again.',
  'audit.chatSettingsSaved': 'Saved the web chat settings',
  'auditDetail.chatOrigins': 'allowed websites: {value}',
  'auditDetail.chatRetentionDays': 'kept for {value} days',
};
