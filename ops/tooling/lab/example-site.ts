/** Site configs that work unchanged, for the lab site and the example in the docs. */
import type { Layout } from '#cluster/base/site-layout.js';

const LOCATIONS = {
  site: { id: 'site', subnet: '10.77.0.0/24', gateway: '10.77.0.254' },
  dr: { id: 'dr', subnet: '10.78.0.0/24', gateway: '10.78.0.254' },
  witness: { id: 'witness', subnet: '10.79.0.0/24', gateway: '10.79.0.254' },
} as const;

const NODES = {
  a: { id: 'a', location: 'site', role: 'full', address: '10.77.0.1', serviceAddress: '10.77.0.11' },
  b: { id: 'b', location: 'site', role: 'full', address: '10.77.0.2', serviceAddress: '10.77.0.12' },
  d: { id: 'd', location: 'dr', role: 'full', address: '10.78.0.1', serviceAddress: '10.78.0.11' },
  e: { id: 'e', location: 'dr', role: 'full', address: '10.78.0.2', serviceAddress: '10.78.0.12' },
  w: { id: 'w', location: 'witness', role: 'witness', address: '10.79.0.1' },
} as const;

const NODES_OF_LAYOUT = {
  single: [{ ...NODES.a, address: NODES.a.serviceAddress }],
  pair: [NODES.a, NODES.b],
  'pair+dr': [NODES.a, NODES.b, NODES.d],
  'two-two-one': [NODES.a, NODES.b, NODES.d, NODES.e, NODES.w],
} as const;

/** Returns a site config as input for `parseSite`, which fills in the defaults. */
export function exampleSite(layout: Layout = 'pair+dr'): unknown {
  const nodes = NODES_OF_LAYOUT[layout];
  return structuredClone({
    version: 1,
    siteId: 'box',
    layout,
    locations: Object.values(LOCATIONS).filter(({ id }) => nodes.some(({ location }) => location === id)),
    hostName: 'wardline.hospital.example',
    nodes,
  });
}

/** Like `exampleSite`. Unless the layout is `single`, the primary site's key vault is on the separate host v. */
export function labSite(layout?: Layout): object {
  const site = exampleSite(layout) as object;
  return layout === 'single'
    ? site
    : { ...site, vaults: [{ id: 'v', location: 'site', address: '10.77.0.40' }] };
}
