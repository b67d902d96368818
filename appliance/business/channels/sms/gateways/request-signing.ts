/** What the signatures of Aliyun and Tencent Cloud share. Pure. */
import { createHmac } from 'node:crypto';
import { sha256Of } from '#cluster/base/sha256.js';

export const hmac = (key: string | Buffer, text: string): Buffer =>
  createHmac('sha256', key).update(text).digest();

/**
 * @param url Its query must be in canonical form.
 * @param headers In lower case and in alphabetical order.
 */
export function hashRequest(url: URL, headers: Readonly<Record<string, string>>, body: string): string {
  const lines = Object.entries(headers).map(([name, value]) => `${name}:${value}\n`);
  return sha256Of(
    [
      'POST',
      url.pathname,
      url.search.slice(1),
      lines.join(''),
      Object.keys(headers).join(';'),
      sha256Of(body),
    ].join('\n'),
  );
}
