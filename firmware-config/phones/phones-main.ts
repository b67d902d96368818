/**
 * Writes provisioning files for desk phones, with both service addresses and the DR site.
 *
 *     node dist/firmware-config/phones/phones-main.js SITE.json --telephony FILE --routing FILE \
 *       --phones LIST --kind yealink|baresip [--authority URL] --to DIR
 *
 * LIST has one line per phone with its extension and plain-text password, because the telephony config holds only
 * hashes. URL is where a Yealink phone downloads the certificate of the CA that signed the nodes' certificates.
 */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { describeErrorChain, isOperatingError } from '../../cluster/base/errors.js';
import { configErrors } from '../errors.js';
import { readCallConfigs, readSite } from '../load/read-config.js';
import { planPhones, type Phone, type PhoneSecret } from './plan-phones.js';
import { renderBaresip, renderYealink } from './render-phone.js';

/** Renderers by phone type. Each returns a file name and its contents. */
const KINDS: Readonly<
  Record<string, (phone: Phone, authority?: string) => readonly [name: string, content: string]>
> = {
  yealink: (phone, authority) => [`${phone.extension}.cfg`, renderYealink(phone, authority)],
  baresip: (phone) => [`${phone.extension}.accounts`, renderBaresip(phone)],
};

const USAGE =
  'usage: phones-main.js SITE.json --telephony FILE --routing FILE --phones LIST --kind yealink|baresip ' +
  '[--authority URL] --to DIR\n';

function readList(text: string): readonly PhoneSecret[] {
  const lines = text.split('\n').map((line) => line.trim());
  return lines.flatMap((line, index) => {
    if (line === '' || line.startsWith('#')) return [];
    const [extension, password, ...rest] = line.split(/\s+/);
    if (extension === undefined || password === undefined || rest.length > 0)
      throw configErrors.CONFIG_BAD_ARGUMENT({
        problem: `line ${String(index + 1)} of the phone list is not "EXTENSION PASSWORD"`,
      });
    return [{ extension, password }];
  });
}

async function main(): Promise<number> {
  const text = { type: 'string' } as const;
  const options = { telephony: text, routing: text, phones: text, kind: text, authority: text, to: text };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const { telephony, routing, phones, kind = '', authority, to } = values;
  const [sitePath, ...rest] = positionals;
  const render = Object.hasOwn(KINDS, kind) ? KINDS[kind] : undefined;
  const isWhole =
    telephony !== undefined && routing !== undefined && phones !== undefined && to !== undefined;
  if (!isWhole || sitePath === undefined || rest.length > 0 || render === undefined) {
    process.stderr.write(USAGE);
    return 2;
  }
  const site = await readSite(sitePath);
  const calls = await readCallConfigs({ telephony, routing }, site);
  const planned = planPhones(site, calls.telephony, readList(await readFile(phones, 'utf8')));
  await mkdir(to, { recursive: true });
  for (const [name, content] of planned.map((phone) => render(phone, authority)))
    await writeFile(join(to, name), content, { mode: 0o600 });
  process.stdout.write(`${String(planned.length)} phones written to ${to}\n`);
  return 0;
}

try {
  process.exitCode = await main();
} catch (error) {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exitCode = 1;
}
