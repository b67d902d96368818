/** Tells when the security fixes end for the versions that the site's machines run. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { addDays, utcDayOf } from '#cluster/base/calendar.js';
import { findEndOfSupport } from '#ops/release/end-of-support.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { messages } from './messages.js';
import { PARTS, SupportView, type SupportedPart } from './schemas.js';

const NEEDS = ['clock', 'commands', 'live', 'peers', 'vaults'] as const;
type Parts = PartsOf<typeof NEEDS>;

/** A hospital plans its purchases a year ahead. */
const NOTICE_DAYS = 365;

interface Machine {
  readonly hostId: string;
  readonly versions?: Readonly<Record<SupportedPart['part'], string | null>>;
}

function readMachines({ commands, live, peers, vaults }: Parts): Promise<Machine[]> {
  const { node, nodes } = live.siteSnapshot();
  const hostIds = new Set([...nodes.map(({ nodeId }) => nodeId), ...vaults.all.map(({ hostId }) => hostId)]);
  return Promise.all(
    [...hostIds].map(async (hostId): Promise<Machine> => {
      const request = ['host', 'inspectHost', { hostId }] as const;
      // A witness or vault host has no panel, so this node's host service asks it.
      const isPeer =
        hostId !== node && nodes.some(({ nodeId, role }) => nodeId === hostId && role === 'full');
      const found = await (isPeer ? peers.command(hostId, ...request) : commands.ask(...request)).catch(
        () => undefined,
      );
      if (found?.versions === undefined) return { hostId };
      const rqlite = found.store !== null && 'version' in found.store ? found.store.version : null;
      return { hostId, versions: { ...found.versions, rqlite } };
    }),
  );
}

function decideState(lastDay: string | undefined, today: string): SupportedPart['state'] {
  if (lastDay === undefined) return 'undated';
  if (lastDay < today) return 'ended';
  return lastDay <= addDays(today, NOTICE_DAYS) ? 'ending' : 'supported';
}

function listParts(machines: readonly Machine[], today: string): SupportedPart[] {
  return PARTS.flatMap((part) =>
    [...new Set(machines.flatMap(({ versions }) => versions?.[part] ?? []))].map((version) => {
      const lastDay = part === 'debian' || part === 'node' ? findEndOfSupport(part, version) : undefined;
      const hostIds = machines
        .filter(({ versions }) => versions?.[part] === version)
        .map(({ hostId }) => hostId);
      return { part, version, hostIds, lastDay: lastDay ?? null, state: decideState(lastDay, today) };
    }),
  );
}

const route = routeWith<Parts>();

const routes = {
  'GET /api/end-of-support': route({
    summary: "List the versions on the site's machines, and when their security fixes end",
    access: OPERATOR_ROLES,
    response: SupportView,
    async handle({ parts, clock }) {
      const machines = await readMachines(parts);
      return {
        parts: listParts(machines, utcDayOf(clock.wallMs())),
        silent: machines.filter(({ versions }) => versions === undefined).map(({ hostId }) => hostId),
      };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

export const endOfSupport = defineFeature(NEEDS, { routes, messages });
