/** Reads the state of every machine, and decides whether the site may be upgraded. It changes nothing. */
import type { OperatingError } from '#cluster/base/errors.js';
import type { Client } from '#cluster/base/contract.js';
import type { HostSummary, MembershipContract } from '#cluster/contracts/membership.js';
import type { UpgradeContract, UpgradeStatus } from '#cluster/contracts/upgrade.js';
import { compareVersions } from '#ops/release/release.js';
import { upgradeErrors } from '#ops/upgrade/errors.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { findFaults, type DrillSite } from '../drills/drill-site.js';
import { DRILL_AGE_MS_MAX, failoverKindsOf } from '../drills/drills.js';
import { findRestartRisks, isServing, type RestartRisk } from '../machines/node-drain.js';
import type { Operations } from '../../platform/operations/operations.js';

export interface UpgradeServices {
  readonly site: DrillSite;
  /** This node's host service, which passes requests on to the others. */
  readonly host: Client<MembershipContract & UpgradeContract>;
  readonly operations: Pick<Operations, 'list'>;
}

export interface Machine extends HostSummary {
  /** Undefined if its host service does not respond. */
  readonly status: UpgradeStatus | undefined;
  readonly faults: readonly string[];
  /** What its restart would cost the site now. */
  readonly risks: readonly RestartRisk[];
}

export interface Readiness {
  /** In the order in which they are upgraded. */
  readonly machines: readonly Machine[];
  readonly hasRecentDrill: boolean;
  readonly interruptsCalls: boolean;
}

export interface Refusal {
  readonly error: OperatingError;
  readonly isOverridable: boolean;
}

const DRILLS_READ = 100;

export function listFaults({ nodes }: SiteSnapshot, hostId: string, status?: UpgradeStatus): string[] {
  const ofNode = nodes.filter(({ nodeId }) => nodeId === hostId).flatMap((node) => findFaults(node));
  return [...new Set([...ofNode, ...(status?.stoppedServices ?? [])])];
}

/**
 * A standby node comes first, so that a bad release is found before any call is moved. Hosts without a panel come last,
 * because they get their passwords from a full node.
 */
function rankOf(snapshot: SiteSnapshot, { id, role }: HostSummary): number {
  return role === 'full' ? Number(isServingNode(snapshot, id)) : 2;
}

function isServingNode({ nodes }: SiteSnapshot, id: string): boolean {
  return nodes.some((node) => node.nodeId === id && isServing(node));
}

async function hasRecentDrill({ site, operations }: UpgradeServices): Promise<boolean> {
  const kinds = failoverKindsOf(site.snapshot());
  const drills = await Promise.all(
    kinds.map((kind) => operations.list({ kind, limit: DRILLS_READ }).catch(() => [])),
  );
  const sinceWallMs = site.clock.wallMs() - DRILL_AGE_MS_MAX;
  return drills.flat().some(({ state, endedWallMs = 0 }) => state === 'passed' && endedWallMs > sinceWallMs);
}

export async function readReadiness(services: UpgradeServices): Promise<Readiness> {
  const { site, host } = services;
  const { hosts } = await host('membership');
  const [snapshot, ...statuses] = await Promise.all([
    site.poll(),
    ...hosts.map(({ id }) => host('upgradeStatus', { hostId: id }).catch(() => undefined)),
  ]);
  const machines = hosts.map((one, index) => {
    const status = statuses[index];
    const isDraining = snapshot.nodes.some((node) => node.nodeId === one.id && node.isDraining);
    return {
      ...one,
      status,
      risks: one.role === 'full' ? findRestartRisks(snapshot, one.id) : [],
      faults: [...listFaults(snapshot, one.id, status), ...(isDraining ? ['draining'] : [])],
    };
  });
  return {
    machines: machines.toSorted((one, other) => rankOf(snapshot, one) - rankOf(snapshot, other)),
    hasRecentDrill: await hasRecentDrill(services),
    interruptsCalls: machines.some(
      (one) => isServingNode(snapshot, one.id) && one.risks.some((risk) => risk !== 'quorumLost'),
    ),
  };
}

/** Returns a list such as `a: recorder, b: draining`. */
export function describeAll(machines: readonly Machine[], field: 'faults' | 'risks'): string {
  return machines.flatMap((machine) => machine[field].map((one) => `${machine.id}: ${one}`)).join(', ');
}

/** Pure. */
export function decideRefusals({ machines, hasRecentDrill }: Readiness, version: string): readonly Refusal[] {
  const refusals: Refusal[] = [];
  const refuse = (error: OperatingError, isOverridable = false): number =>
    refusals.push({ error, isOverridable });
  const down = machines.filter(({ status }) => status === undefined).map(({ id }) => id);
  if (down.length > 0) refuse(upgradeErrors.UPGRADE_HOST_DOWN({ hosts: down.join(', ') }));
  if (!machines.some(({ status }) => status?.uploaded === version))
    refuse(upgradeErrors.UPGRADE_NO_PACKAGE({ version }));

  // Machines that already run the release are left over from an upgrade that could not be rolled back.
  const releases = [...new Set(machines.flatMap(({ status }) => status?.release ?? []))];
  const others = releases.filter((release) => release !== version);
  const active = others.length === 0 ? releases[0] : others.find((one) => compareVersions(one, version) > 0);
  if (active !== undefined) refuse(upgradeErrors.UPGRADE_NOT_NEWER({ version, active }));
  if (others.length > 1) refuse(upgradeErrors.UPGRADE_MIXED_RELEASES({ releases: others.join(', ') }), true);

  const faults = describeAll(machines, 'faults');
  if (faults !== '') refuse(upgradeErrors.UPGRADE_SITE_UNHEALTHY({ faults }), true);
  if (!hasRecentDrill) refuse(upgradeErrors.UPGRADE_NO_DRILL(), true);
  return refusals;
}

/** @throws The first refusal that applies. */
export function assertMayUpgrade(readiness: Readiness, version: string, isOverride: boolean): void {
  const refusal = decideRefusals(readiness, version).find(
    ({ isOverridable }) => !isOverride || !isOverridable,
  );
  if (refusal !== undefined) throw refusal.error;
}
