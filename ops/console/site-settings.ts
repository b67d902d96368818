/** The fields of the site config that have no page in the panel, as lines of text. Pure. */
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { refusal } from './dialog.js';

const GROUPS = ['records', 'media', 'rtp', 'vrrp', 'callLink', 'raft', 'ports'] as const;
/** The machines would lose each other while a port between them changes. */
const OUTSIDE_PORTS = ['sip', 'sipTls', 'panel', 'public', 'partner'];

export function listSettings(site: Site): ReadonlyMap<string, string> {
  const exceptions = (site.outboundExceptions ?? []).map(({ address, port }) => `${address}:${String(port)}`);
  const settings = new Map([
    ['timeZone', site.timeZone],
    ['outboundExceptions', exceptions.join(' ')],
  ]);
  for (const { id, role, location, publicAddress = '' } of site.nodes)
    if (role === 'full' && site.nodes.filter((node) => node.location === location).length === 1)
      settings.set(`publicAddress.${id}`, publicAddress);
  for (const group of GROUPS)
    for (const [field, value] of Object.entries<unknown>({ ...site[group] }))
      if (typeof value === 'number' && (group !== 'ports' || OUTSIDE_PORTS.includes(field)))
        settings.set(`${group}.${field}`, String(value));
  return settings;
}

const parseNumber = (text = ''): number | string => (/^\d+$/.test(text) ? Number(text) : text);

/**
 * The changes are checked together, because some fields must agree.
 * @throws CONFIG_INVALID
 */
export function changeSettings(site: Site, changes: ReadonlyMap<string, string>): Site {
  const changed: Record<string, unknown> = { ...site };
  for (const [name, text] of changes) {
    if (!listSettings(site).has(name)) throw refusal(`There is no setting "${name}".`);
    const [group = '', field] = name.split('.');
    if (group === 'publicAddress')
      changed['nodes'] = (changed['nodes'] as Site['nodes']).map((node) =>
        node.id === field ? { ...node, publicAddress: text || undefined } : node,
      );
    else if (field !== undefined)
      changed[group] = { ...(changed[group] as object), [field]: parseNumber(text) };
    else if (name === 'timeZone') changed[name] = text;
    else
      changed[name] = (text.match(/[^\s,]+/g) ?? []).map((entry) => {
        const [address, port] = entry.split(':');
        return { address, port: parseNumber(port) };
      });
  }
  // This drops the fields that are undefined.
  return parseSite(JSON.parse(JSON.stringify(changed)));
}
