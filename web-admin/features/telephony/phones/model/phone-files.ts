/** The names of the provisioning files, and the vendor's renderer for each. Pure. */
import { renderFanvil } from './vendor-files/fanvil.js';
import { renderGrandstream } from './vendor-files/grandstream.js';
import { renderPoly } from './vendor-files/poly.js';
import { XML_DECLARATION, type Phone } from './vendor-files/settings.js';
import { renderYealink } from './vendor-files/yealink.js';

export interface PhoneFile {
  readonly type: 'text/plain' | 'text/xml';
  readonly content: string;
  readonly hasSecrets: boolean;
}

export function provisioningPathOf(key: string): string {
  return `/provision/${key}`;
}

/** Returns the MAC address in the name of a per-device file of any vendor. */
export function findMac(fileName: string): string | undefined {
  const [, plain, prefixed] =
    /^(?:([0-9a-f]{12})(?:-wardline)?\.cfg|cfg([0-9a-f]{12})\.xml)$/.exec(fileName) ?? [];
  const mac = plain ?? prefixed;
  // Poly's default file, which every Poly phone asks for.
  return mac === '000000000000' ? undefined : mac;
}

/**
 * Renders one of the phone's files. Each configuration also moves the phone to its own secret URL.
 * @param host The host and port at which the phone has reached the panel.
 * @returns Undefined if the phone's vendor has no file of this name.
 */
export function renderPhoneFile(
  phone: Phone,
  fileName: string,
  host: string,
  userAgent: string,
): PhoneFile | undefined {
  const { mac, vendor, provisioningKey } = phone;
  const url = `${host}${provisioningPathOf(provisioningKey)}`;
  const settingsFile = {
    yealink: { name: `${mac}.cfg`, type: 'text/plain', render: renderYealink },
    fanvil: { name: `${mac}.cfg`, type: 'text/xml', render: renderFanvil },
    grandstream: { name: `cfg${mac}.xml`, type: 'text/xml', render: renderGrandstream },
    poly: { name: `${mac}-wardline.cfg`, type: 'text/xml', render: renderPoly },
  } as const;
  const { name, type, render } = settingsFile[vendor];
  if (fileName === name) return { type, content: render(phone, { url, userAgent }), hasSecrets: true };
  if (vendor !== 'poly' || fileName !== `${mac}.cfg`) return undefined;
  // Poly's master file only names the other files.
  const master = `<APPLICATION APP_FILE_PATH="sip.ld" CONFIG_FILES="${name}" MISC_FILES=""/>\n`;
  return { type, content: `${XML_DECLARATION}${master}`, hasSecrets: false };
}
