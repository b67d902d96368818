/** Site configs that work unchanged, for the lab site and the example in the docs. */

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

/** Returns a site config as input for `parseSite`, which fills in the defaults. */
export function exampleSite(layout: 'pair+dr' | 'two-two-one' = 'pair+dr'): unknown {
  const isPair = layout === 'pair+dr';
  return structuredClone({
    version: 1,
    siteId: 'box',
    layout,
    locations: isPair ? [LOCATIONS.site, LOCATIONS.dr] : [LOCATIONS.site, LOCATIONS.dr, LOCATIONS.witness],
    hostName: 'wardline.hospital.example',
    nodes: isPair ? [NODES.a, NODES.b, NODES.d] : [NODES.a, NODES.b, NODES.d, NODES.e, NODES.w],
  });
}

/** Like `exampleSite`, with the primary site's key vault on the separate host v. */
export function labSite(layout?: 'pair+dr' | 'two-two-one'): object {
  return {
    ...(exampleSite(layout) as object),
    vaults: [{ id: 'v', location: 'site', address: '10.77.0.40' }],
  };
}
