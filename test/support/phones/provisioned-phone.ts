/** Adds a phone in the panel, and plugs in a scripted phone that has only its provisioning file. */
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import type { Credentials } from '#web-admin/features/telephony/phones/schemas.js';
import type { TestContext } from '../spec.js';
import type { StorySite } from '../site/story.js';
import { openVendorPhone, settingsFileOf, type Vendor } from './vendor-phone.js';

export async function provisionPhone(
  site: StorySite,
  t: TestContext,
  vendor: Vendor,
  extension: string,
  more: Partial<OpenUaCommand> = {},
) {
  const panel = await site.panel('operations');
  const mac = `02000000${extension}`;
  const { id, provisioningPath } = await panel.post<Credentials>('phones', { extension, vendor, mac });
  t.defer(() => panel.post('devices/delete/phones', { ids: [id] }).then(() => undefined));
  const url = `https://${site.addressOf()}:8443${provisioningPath!}/${settingsFileOf(vendor, mac)}`;
  const fetchFile = (): Promise<string> => site.box.runIn('phones', ['curl', '-sSkf', url], 15_000);
  const device = openVendorPhone(vendor, await fetchFile());
  const phone = await site.lab.plugIn(extension, { ...device.account, ...more });
  t.defer(() => site.lab.phones.command({ do: 'close', agent: extension }).then(() => undefined));
  return { id, device, phone, panel, fetchFile };
}
