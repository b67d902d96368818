/** Builds the site snapshot from what the nodes have reported, once for all the requests and pages that need it. */
import type { Clock } from '#cluster/base/clock.js';
import { sum } from '#cluster/base/lists.js';
import type { SiteConfig } from '#firmware-config/schema/site.js';
import type { IdentityCache } from '../auth/identity-cache.js';
import { describeSite } from './build-site-snapshot.js';
import type { DirectoryCache } from './directory-cache.js';
import type { HelpRequests } from './help-requests.js';
import { reuseIfEqual } from './json-text.js';
import { followIncident } from './model/follow-incident.js';
import type { SeenNodes } from './seen-nodes.js';
import type { WatchedService } from './service-alarms.js';
import type { SiteSnapshot, UnattendedEmergencies } from './site-snapshot.js';

interface SiteSnapshotSources {
  readonly site: SiteConfig;
  readonly node: string;
  readonly seen: SeenNodes;
  readonly directory: DirectoryCache;
  readonly helpRequests: HelpRequests;
  readonly cache: Pick<IdentityCache, 'approvals'>;
  readonly services: () => readonly WatchedService[];
  /** Whether a page is receiving the snapshots. */
  readonly isWatched: () => boolean;
  readonly countUnattended: (snapshot: SiteSnapshot) => UnattendedEmergencies;
  readonly clock: Clock;
}

export class SiteSnapshotCache {
  readonly #sources: SiteSnapshotSources;
  #last: SiteSnapshot | undefined;
  #builtMs = -Infinity;

  constructor(sources: SiteSnapshotSources) {
    this.#sources = sources;
  }

  /** Returns the last snapshot if it is younger than `ageMsMax`, or else a new one. */
  get(ageMsMax: number): SiteSnapshot {
    const nowMs = this.#sources.clock.monotonicMs();
    if (this.#last === undefined || nowMs - this.#builtMs >= ageMsMax) {
      this.#last = this.#build(this.#last);
      this.#builtMs = nowMs;
    }
    return this.#last;
  }

  /** Call this when a source has changed. */
  invalidate(): void {
    this.#builtMs = -Infinity;
  }

  #build(before: SiteSnapshot | undefined): SiteSnapshot {
    const { site, node, seen, directory, helpRequests, cache, services, isWatched, clock } = this.#sources;
    const { departments, trunks } = directory.directory;
    const snapshot = describeSite({
      site,
      node,
      seen: seen.all,
      nowWallMs: clock.wallMs(),
      departmentIds: departments.map(({ id }) => id),
      emergencyDepartmentIds: departments
        .filter(({ isEmergency }) => isEmergency === true)
        .map(({ id }) => id),
      trunkLines: trunks.length === 0 ? undefined : sum(trunks.map(({ callsMax }) => callsMax)),
      approvals: cache.approvals,
      // The previous seats say since when each phone has been unreachable.
      seatsBefore: before?.seats ?? [],
      services: services(),
    });
    // An unchanged list keeps its identity, so it is not filtered and sent again. The comparison pays only for open pages.
    const reusable = isWatched() ? before : undefined;
    const unattended = this.#sources.countUnattended(snapshot);
    return {
      ...snapshot,
      ...(unattended.length > 0 && { emergencies: { ...snapshot.emergencies, unattended } }),
      seats: reusable === undefined ? snapshot.seats : reuseIfEqual(snapshot.seats, reusable.seats),
      calls: reusable === undefined ? snapshot.calls : reuseIfEqual(snapshot.calls, reusable.calls),
      incident: followIncident(before?.incident ?? null, snapshot),
      helpRequests: helpRequests.visible,
      directoryRevision: directory.revision,
    };
  }
}
