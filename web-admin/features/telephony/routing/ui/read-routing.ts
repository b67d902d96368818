/** Reads the active routing from the API's response. Pure. */
import type { Routing } from '#cluster/schema/routing.ts';
import type { RoutingResponse } from '../schemas.ts';
import { readRouting } from '../model/edit-routing.ts';

const NO_ROUTING = readRouting({}) as Routing;

/** Returns the routing that the responding node uses, and its version. */
export function readActive({ status }: RoutingResponse): {
  readonly version: number;
  readonly routing: Routing;
} {
  // Call control has validated it, but another release may omit some lists.
  return { version: status?.version ?? 0, routing: readRouting(status?.config) ?? NO_ROUTING };
}
