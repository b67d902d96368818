/** Gives each feature the parts that it declares, and adds its hooks, approval actions and routes to the server. */
import type { FastifyInstance } from 'fastify';
import type { ApprovalAction, BoundAction, Feature, Hooks } from './feature.js';
import { RouteRegistry, type RouteParts } from './http/route-registry.js';
import { routesOf } from './manifests.js';

/** The result lacks the other parts, but `defineFeature` has checked that the feature reads none of them. */
function selectParts(all: RouteParts, { needs }: Feature): RouteParts {
  return Object.fromEntries(needs.map((name) => [name, all[name]])) as unknown as RouteParts;
}

function bindAction(
  { isKnown, nameOf, listAuthors, execute, ...rule }: ApprovalAction<RouteParts>,
  parts: RouteParts,
): BoundAction {
  return {
    ...rule,
    ...(isKnown && { isKnown: isKnown.bind(undefined, parts) }),
    ...(nameOf && { nameOf: nameOf.bind(undefined, parts) }),
    ...(listAuthors && { listAuthors: listAuthors.bind(undefined, parts) }),
    ...(execute && { execute: execute.bind(undefined, parts) }),
  };
}

export function startFeatures(
  server: FastifyInstance,
  features: readonly Feature[],
  shared: Omit<RouteParts, 'hooks' | 'approvalActions'>,
): void {
  const hooks: Hooks[] = [];
  const approvalActions = new Map<string, BoundAction>();
  const all = { ...shared, hooks, approvalActions };
  const supplied = features.map((feature) => [feature, selectParts(all, feature)] as const);
  for (const [feature, parts] of supplied) {
    if (feature.hooks !== undefined) hooks.push(feature.hooks(parts));
    for (const [kind, action] of Object.entries(feature.approvals ?? {}))
      approvalActions.set(kind, bindAction(action, parts));
  }
  const registry = new RouteRegistry(server, shared);
  for (const [feature, parts] of supplied) {
    const state = feature.setUp?.(parts);
    for (const [key, route] of Object.entries(routesOf(feature))) registry.add(key, route, parts, state);
  }
}
