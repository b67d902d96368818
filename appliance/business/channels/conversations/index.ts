/** The statements that write to a conversation. */
export { planAddMessage, planEndConversation } from './conversation-rows.js';
