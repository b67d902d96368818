import { en } from './messages.en.js';
import { zh } from './messages.zh.js';
import { AUDIT_FIXES } from './model/fixes-zh.js';

export const messages = { en, zh, fixes: AUDIT_FIXES };

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof zh> {}
}
