/** Web chat, as the panel uses it. */
export { readChatSettings, saveChatSettings } from './chat-settings.js';
export { readChatCounts } from './count-chats.js';
