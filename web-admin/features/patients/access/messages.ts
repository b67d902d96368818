import { en } from './messages.en.js';
import { zh } from './messages.zh.js';
import { PATIENT_ACCESS_FIXES } from './model/fixes-zh.js';

export const messages = { en, zh, fixes: PATIENT_ACCESS_FIXES };

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof zh> {}
}
