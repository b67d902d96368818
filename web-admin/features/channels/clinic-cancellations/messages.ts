import { en } from './messages.en.js';
import { zh } from './messages.zh.js';
import { CLINIC_FIXES } from './model/fixes-zh.js';

export const messages = { en, zh, fixes: CLINIC_FIXES };

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof zh> {}
}
