/**
 * A hospital configuration with many seats, for benchmarks. Half of the seats belong to each node, and there is no
 * wrap-up.
 */
import type { Layout } from '#cluster/base/site-layout.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { hashPin, makeHa1 } from '#firmware-config/secrets/telephony-secrets.js';
import type { SiteNodeId } from './test-box.js';

export interface LargeSeat {
  readonly extension: string;
  readonly agent: string;
  readonly node: SiteNodeId;
}

export const PASSWORD = 'bench';
export const PIN = '4711';
const FIRST = 8001;
const COST = { N: 1024, r: 8, p: 1 };

export function largeSeats(count: number, layout: Layout = 'pair+dr'): readonly LargeSeat[] {
  return Array.from({ length: count }, (_, index) => ({
    extension: String(FIRST + index),
    agent: String(1001 + index),
    node: index % 2 === 0 || layout === 'single' ? 'a' : 'b',
  }));
}

/**
 * Builds the routing and telephony configuration for `count` seats.
 * @param emergencySeats Number of seats per node that also take emergency calls.
 * @param more Overrides for the telephony configuration.
 */
export function largeHospital(
  count: number,
  emergencySeats: number,
  more: object = {},
  layout?: Layout,
): CallConfigs {
  const departments = exampleRouting.departments.map(({ id, names }) => ({ id, names }));
  const routing = parseRouting({ ...exampleRouting, departments });
  const base = exampleTelephony(layout) as { readonly realm: string };
  const pinHash = hashPin(PIN, Buffer.alloc(16, 7), COST);
  const seats = largeSeats(count, layout).map(({ extension, node }, index) => ({
    id: `seat-${extension}`,
    extension,
    user: extension,
    media: 'rtp',
    skills: [],
    dispatchNode: node,
    ha1: makeHa1(extension, base.realm, PASSWORD),
    departments: ['reception', 'emergency'],
    takesEmergencies: index < emergencySeats * 2,
  }));
  const agents = largeSeats(count).map(({ agent }) => ({
    id: agent,
    name: `Agent ${agent}`,
    pinHash,
    departments: [],
    skills: [],
  }));
  const telephony = { ...base, seats, agents, wrapUpMs: 0, testCallsEverySeconds: 0, ...more };
  return { routing, telephony: parseTelephony(telephony, { routing, site: parseSite(exampleSite(layout)) }) };
}
