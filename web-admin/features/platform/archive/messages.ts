import { en } from './messages.en.js';
import { zh } from './messages.zh.js';

export const messages = { en, zh };

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof zh> {}
}
