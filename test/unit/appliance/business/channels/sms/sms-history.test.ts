import { hideConsentLinks, readTest } from '#appliance/business/channels/sms/sms-history.js';
import { SMS_FIELD } from '#appliance/business/channels/sms/sms-rows.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows } from '#test/support/store/test-tables.js';

cases('the text that staff read', (text: string) => hideConsentLinks(text), [
  ['has no consent link', `签署 h.cn/c/${'a-_9'.repeat(5)}Zz。`, '签署 h.cn/c/***。'],
  ['has no short follow-up link', 'h.cn/f/Ab3-_xyz h.cn/f/12345678', 'h.cn/f/*** h.cn/f/***'],
  ['keeps any other link', 'h.cn/map/12345678', 'h.cn/map/12345678'],
]);

const SENT_MS = 1_000_000;
const HIDDEN = { wallMs: SENT_MS, text: null };

cases(
  'the reply that an operator sees after a test message',
  async ({ text = ' OK! ', test, reply }: { text?: string; test?: Row; reply?: Row }, t) => {
    const context = await openTableContext(t, ['sms_messages']);
    const sealed = context.dataKey.encrypt(SMS_FIELD, JSON.stringify({ number: '138', text }));
    await putRows(
      context.store.port,
      'sms_messages',
      { id: 'test', purpose: 'test', state: 'sent', number_hash: 'n', claimed_wall_ms: SENT_MS, ...test },
      { id: 'reply', state: 'received', number_hash: 'n', created_wall_ms: SENT_MS, sealed, ...reply },
    );
    return (await readTest(context, 'test')).reply;
  },
  [
    ['has the word that the page asks for', {}, { wallMs: SENT_MS, text: 'OK!' }],
    ['has no text that starts with it', { text: 'ok, but my result?' }, HIDDEN],
    ['has no text that ends with it', { text: 'my HIV test' }, HIDDEN],
    ["is not another number's", { reply: { number_hash: 'other' } }, null],
    ["is not the hospital's own message", { reply: { state: 'sent' } }, null],
    ['is not an earlier one', { reply: { created_wall_ms: SENT_MS - 1 } }, null],
    ['is not one after 15 minutes', { reply: { created_wall_ms: SENT_MS + 15 * MINUTE_MS + 1 } }, null],
    ['is none for any other message', { test: { purpose: 'reminder' } }, null],
  ],
);
