/** Web chat, as admin uses it. */
export { readChatSettings, saveChatSettings } from './chat-settings.js';
export { readChatCounts } from './count-chats.js';
