/**
 * The shadow drill: checks the DR site, then restores, promotes and calls an isolated copy of it (ops/shadow). The copy
 * remembers the outcome of each step, so any node can resume the drill.
 */
import { OperatingError } from '#cluster/base/errors.js';
import type { Findings, Step, StepContext } from '#ops/runner/plan.js';
import { PROMOTION_STEPS, type ShadowStep } from '#ops/shadow/contract.js';
import { findDifferences, readSummary } from '#ops/shadow/store-summary.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { retryFor, type DrillSite } from './drill-site.js';
import { drillErrors } from './errors.js';
import { checkRecordings, checkServices, checkStore, checkVaults } from './health-check.js';

const STEP_DEADLINE_MS = 180_000;
/** A large store takes long to restore and recover. The instance has shorter timeouts for everything else. */
const INSTANCE_DEADLINE_MS = 1_800_000;
/** A request is repeated for this long, so that the drill survives a restart of the DR node's panel. */
const PATIENCE_MS = 30_000;
const COMPARED_MS = 30 * 86_400_000;
const MIB = 1024 * 1024;
/** The restored database and its snapshot, the two copies that the recovery writes, and one for growth. */
const STORE_COPIES = 5;
const SPARE_BYTES = 128 * MIB;

/** Returns undefined in the layout `single`, for which the DR drills are not built. */
export function findDrNodeId({ nodes }: Pick<SiteSnapshot, 'nodes'>): string | undefined {
  if (nodes.filter(({ location }) => location === 'site').length < 2) return undefined;
  return nodes.find(({ location, role }) => location === 'dr' && role === 'full')?.nodeId;
}

function sinceOf({ findings }: StepContext): number {
  return Number(findings['readProduction']?.['countedSinceWallMs'] ?? 0);
}

class ShadowDrill {
  readonly #site: DrillSite;
  readonly #node: string;

  constructor(site: DrillSite, node: string) {
    this.#site = site;
    this.#node = node;
  }

  /** The drill leaves the reserve untouched that the recorder keeps for the real store and journals. */
  async checkRoom(): Promise<Findings> {
    const { command, archives } = this.#site;
    const node = this.#node;
    const [{ own, storeBytes, freeBytes }, recorders] = await Promise.all([
      command(node, 'node', 'drStatus'),
      archives.refresh(),
    ]);
    if (own.phase !== 'waiting') throw drillErrors.DRILL_DR_SERVING();
    const usableBytes = recorders.find(({ id }) => id === node)?.status?.disk.freeBytes ?? freeBytes;
    const freeMib = Math.floor(Math.min(freeBytes, usableBytes) / MIB);
    const neededMib = Math.ceil((STORE_COPIES * storeBytes + SPARE_BYTES) / MIB);
    if (freeMib < neededMib) throw drillErrors.DRILL_DR_DISK_FULL({ node, freeMib, neededMib });
    return { freeMib, neededMib };
  }

  /** The isolated instance has its own rtpengine, but a real promotion would use this one. */
  async checkMedia(): Promise<Findings> {
    const { fault } = await this.#site.command(this.#node, 'calls', 'selfTest');
    if (fault !== undefined) throw drillErrors.DRILL_DR_MEDIA_BROKEN({ node: this.#node, problem: fault });
    return { hasTwoWayAudio: true };
  }

  async readProduction({ signal }: StepContext): Promise<Findings> {
    const countedSinceWallMs = Math.floor(this.#site.clock.wallMs()) - COMPARED_MS;
    const summary = await this.#retry(signal, () => readSummary(this.#site.store.port, countedSinceWallMs));
    return { countedSinceWallMs, ...summary };
  }

  /** A record is lost with the primary site while it waits in a journal there, and until the DR replica has it. */
  async measureRpo(context: StepContext): Promise<Findings> {
    const { storeLagMs = 0 } = await checkStore(this.#site, this.#node, context);
    const { nodes } = await this.#site.poll(context.signal);
    const ages = nodes.filter(({ location }) => location === 'site').map((node) => node.backlogAgeMs);
    const journalLagMs = Math.round(Math.max(0, ...ages));
    return { storeLagMs, journalLagMs, rpoMs: Number(storeLagMs) + journalLagMs };
  }

  async compare(context: StepContext): Promise<Findings> {
    const { readProduction: before = {}, restoreCopy: copy = {} } = context.findings;
    const after = await this.#retry(context.signal, () =>
      readSummary(this.#site.store.port, sinceOf(context)),
    );
    const differences = findDifferences(before, copy, after).map(
      (name) => `${name} ${String(copy[name])} ≠ ${String(after[name])}`,
    );
    if (differences.length > 0) throw drillErrors.DRILL_COPY_DIFFERS({ differences: differences.join(', ') });
    return after;
  }

  async runInInstance(step: ShadowStep, context: StepContext): Promise<Findings> {
    const { operationId, signal } = context;
    const request = { operationId, step, sinceWallMs: sinceOf(context) };
    for (;;) {
      const { findings, failure } = await this.#retry(signal, () =>
        this.#site.command(this.#node, 'shadow', 'runStep', request),
      );
      if (failure !== undefined) throw new OperatingError({ ...failure, retryable: false });
      if (findings !== undefined) return findings;
    }
  }

  async removeInstance({ operationId, signal }: StepContext): Promise<void> {
    await this.#retry(signal, () =>
      this.#site.command(this.#node, 'shadow', 'removeInstance', { operationId }),
    );
  }

  async removeMarker({ signal }: StepContext): Promise<void> {
    await this.#retry(signal, () => this.#site.store.writeOnce([['DELETE FROM drill_marker']]));
  }

  #retry<T>(signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    return retryFor(this.#site.clock, PATIENCE_MS, signal, work);
  }
}

export function shadowSteps(site: DrillSite): readonly Step[] {
  const node = findDrNodeId(site.snapshot()) ?? '';
  const drill = new ShadowDrill(site, node);
  const step = (id: string, run: Step['run']): Step => ({ id, deadlineMs: STEP_DEADLINE_MS, run });
  const inInstance = (id: ShadowStep): Step => ({
    id,
    deadlineMs: INSTANCE_DEADLINE_MS,
    run: (context) => drill.runInInstance(id, context),
  });
  return [
    step(`checkDrRoom:${node}`, () => drill.checkRoom()),
    step(`checkDrMedia:${node}`, () => drill.checkMedia()),
    step('checkDrToken', () => checkVaults(site, 'dr')),
    step(`checkServices:${node}`, (context) => checkServices(site, node, context)),
    { ...step('checkRecordings', () => checkRecordings(site)), continuesOnFailure: true },
    step('readProduction', (context) => drill.readProduction(context)),
    {
      ...step('measureRpo', (context) => drill.measureRpo(context)),
      undo: (context) => drill.removeMarker(context),
    },
    { ...inInstance('createInstance'), undo: (context) => drill.removeInstance(context) },
    inInstance('restoreCopy'),
    { ...step('compareCopy', (context) => drill.compare(context)), continuesOnFailure: true },
    inInstance('startInstance'),
    // The suffix gives the steps titles that do not read like a real promotion.
    ...PROMOTION_STEPS.map((id) => ({ ...inInstance(id), id: `${id}InCopy` })),
    inInstance('placeQueueCall'),
    inInstance('placeEmergencyCall'),
    inInstance('decryptRecording'),
    step('removeInstance', async (context) => {
      await drill.removeInstance(context);
      await drill.removeMarker(context);
      return {};
    }),
  ];
}
