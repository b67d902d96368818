/** The layouts of a site, and which of its nodes vote in the store's Raft group. Pure. */

interface Located {
  readonly location: string;
}

export const LAYOUT_NAMES = ['single', 'pair', 'pair+dr', 'two-two-one'] as const;

export type Layout = (typeof LAYOUT_NAMES)[number];

/** The numbers of nodes that each layout allows at each location. */
export const LAYOUTS: Readonly<Record<Layout, Readonly<Record<string, readonly number[]>>>> = {
  single: { site: [1], dr: [0, 1], witness: [0] },
  // A pair whose DR node has not joined yet. Either node takes over calls, but the store needs both.
  pair: { site: [2], dr: [0], witness: [0] },
  'pair+dr': { site: [2], dr: [1], witness: [0] },
  // The witness joins last. Until then the store needs three of the four nodes.
  'two-two-one': { site: [2], dr: [2], witness: [0, 1] },
};

export function countNodesAt(nodes: readonly Located[], location: string): number {
  return nodes.filter((node) => node.location === location).length;
}

/** Returns the layout that these nodes form, or undefined if they form none. */
export function layoutOf(nodes: readonly Located[]): Layout | undefined {
  return LAYOUT_NAMES.find((name) =>
    Object.entries(LAYOUTS[name]).every(([location, counts]) =>
      counts.includes(countNodesAt(nodes, location)),
    ),
  );
}

/** The DR node of a `single` site does not vote, because every WAN outage would then stop the store. */
export function votersOf<Node extends Located>(nodes: readonly Node[]): readonly Node[] {
  return layoutOf(nodes) === 'single' ? nodes.filter(({ location }) => location === 'site') : nodes;
}
