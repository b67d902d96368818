import { en } from './messages.en.js';
import { zh } from './messages.zh.js';
import { SURGE_FIXES } from './model/fixes-zh.js';

export const messages = { en, zh, fixes: SURGE_FIXES };

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof zh> {}
}
