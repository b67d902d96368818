import type { Contract } from '#web-admin/http/contract.js';
import { FEATURES, routesOf } from '#web-admin/manifests.js';

/** The routes of all features, keyed by method and path. */
export const CONTRACT = Object.fromEntries(
  FEATURES.flatMap((feature) => Object.entries(routesOf(feature))),
) as unknown as Readonly<Contract>;
