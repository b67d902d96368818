/** Carries out the faults of a schedule in a lab site, and repairs the site as its operators would. */
import type { PromotionView } from '#web-admin/features/site/promotion/schemas.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { failuresOf, findingOf, type DrSite } from '#test/support/box/dr-site.js';
import { clock, isEverythingInSync, SITE_NODES } from '#test/support/box/test-box.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { SLOW, type Day } from '../hospital/day.js';
import type { SiteLoss } from './checker.js';
import type { Fault } from './schedule.js';
import type { SiteAccess } from './site-access.js';

/** A client on a busy machine notices an answer this late. A promotion takes much longer. */
const ANSWER_DELAY_MS = 2000;
const CLOCK_TOLERANCE_MS = 30_000;
const FAILBACK = { deadlineMs: 180_000, intervalMs: 1000 };

interface Clients {
  readonly sendBurst: () => void;
  /** Waits until the site has acknowledged a new record of every kind. */
  readonly untilAcknowledged: () => Promise<void>;
}

export class FaultInjector {
  readonly siteLosses: SiteLoss[] = [];
  /** The nodes that the clients use. */
  servingNodes: readonly string[] = SITE_NODES;
  readonly #day: Day;
  readonly #box: Box;
  readonly #site: DrSite;
  readonly #access: SiteAccess;
  readonly #clients: Clients;

  constructor(day: Day, site: DrSite, access: SiteAccess, clients: Clients) {
    this.#day = day;
    this.#box = site.box;
    this.#site = site;
    this.#access = access;
    this.#clients = clients;
  }

  /** Returns when the fault is over and, except after a promotion, the site is in sync. */
  async inject(fault: Fault): Promise<void> {
    if (fault.kind === 'promotion') return this.#promote(fault);
    try {
      await this.#burst(fault.leadMs);
      await this.#disturb(fault);
    } finally {
      await this.#untilInSync();
    }
  }

  async #burst(leadMs: number): Promise<void> {
    this.#clients.sendBurst();
    await clock.sleep(leadMs);
  }

  async #disturb(fault: Exclude<Fault, { kind: 'promotion' }>): Promise<void> {
    const box = this.#box;
    switch (fault.kind) {
      case 'kill':
        await box.kill(fault.node);
        await clock.sleep(fault.forMs);
        return this.#powerOn(fault.node);
      case 'crash':
        await box.killService(fault.node, fault.service);
        // The supervisor must have noticed, or the site would still seem to be in sync.
        return clock.sleep(1000);
      case 'partition':
        if (fault.cut === 'cable') await box.unplug(fault.node);
        else
          for (const other of this.#access.nodes)
            if (other !== fault.node) await box.partition(fault.node, other);
        await clock.sleep(fault.forMs);
        return box.heal();
      case 'pause':
        return box.freeze(fault.node, fault.forMs);
      case 'fullDisk':
        return this.#fillDisk(fault.node, fault.forMs);
      case 'clockStep':
        return this.#stepClock(fault.node, fault.offsetMs, fault.forMs);
      case 'failback':
        return this.#failBack();
    }
  }

  async #powerOn(node: string): Promise<void> {
    await this.#box.powerOn(node).catch((error: unknown) => {
      // The lab fails back for only ten seconds, and `untilInSync` tries again.
      if (!this.#box.isOn(node)) throw error;
    });
  }

  async #untilInSync(): Promise<void> {
    const probe = async () => (await this.#box.failBackAll()) && isEverythingInSync(this.#box);
    await waitFor('everything is in sync', probe, SLOW);
  }

  async #fillDisk(node: string, forMs: number): Promise<void> {
    const box = this.#box;
    try {
      await box.fillDisk(node);
      await this.#burst(forMs);
    } finally {
      await box.freeDisk(node);
    }
    const failed = (await box.status(node)).services.filter(({ state }) => state === 'Failed');
    if (failed.length > 0) {
      this.#day.log(
        `  rebooting node ${node}, which has given up ${failed.map(({ name }) => name).join(', ')}`,
      );
      await box.kill(node);
      await this.#powerOn(node);
    }
  }

  async #stepClock(node: string, offsetMs: number, forMs: number): Promise<void> {
    const box = this.#box;
    try {
      await box.stepClock(node, offsetMs);
      await this.#burst(forMs);
      const shownMs = (await box.requestNode(node, 'drStatus')).own.wallMs - clock.wallMs();
      if (Math.abs(shownMs - offsetMs) > CLOCK_TOLERANCE_MS)
        throw new Error(`the clock has moved by ${String(shownMs)} ms`);
    } finally {
      await box.stepClock(node, 0);
    }
  }

  async #promote({ areDisksLost, wanCutMs, leadMs }: Extract<Fault, { kind: 'promotion' }>): Promise<void> {
    const [box, site] = [this.#box, this.#site];
    if (wanCutMs > 0) {
      for (const node of SITE_NODES) await box.partition(node, 'd');
      await this.#burst(wanCutMs);
    }
    await this.#burst(leadMs);
    const fromWallMs = clock.wallMs();
    await site.cutPower();
    const toWallMs = clock.wallMs() + ANSWER_DELAY_MS;
    await box.heal();
    if (areDisksLost) for (const node of SITE_NODES) await box.replaceDisk(node);
    this.servingNodes = ['d'];
    await site.untilSiteIsSilent();
    const promotion = await site.operate('promote');
    const rpoMs = Number(findingOf(promotion, 'rpoMs') ?? 0);
    this.siteLosses.push({ fromWallMs, toWallMs, rpoMs, areDisksLost });
    this.#day.log(`  the report states an RPO of ${String(rpoMs)} ms`);
    this.#day.expectNone('failed steps of the promotion', failuresOf(promotion));
  }

  async #failBack(): Promise<void> {
    const access = this.#access;
    // What an old node acknowledges before it is fenced must not be lost either.
    this.servingNodes = ['d', ...access.nodes];
    await Promise.all([
      this.#day.step('use the promoted site', this.#clients.untilAcknowledged),
      ...SITE_NODES.map((node) => this.#powerOn(node)),
    ]);
    this.#day.log('  the old nodes are on');
    const haveRejoined = async () => {
      const { refusal } = await access.panel<PromotionView>('d', 'dutyManager', 'promotion');
      return refusal === null || notYet(refusal);
    };
    await waitFor('the old nodes have rejoined', haveRejoined, SLOW);
    // The first step also waits for the old nodes' panels, which start last. An operator would start it again.
    const tryFailback = async () => {
      const operation = await this.#site.operate('failback');
      const failures = failuresOf(operation);
      if (!failures.some((one) => one.startsWith('checkRejoined'))) return operation;
      this.#day.log(`  ${failures.join()}`);
      return notYet(failures);
    };
    const failback = await waitFor('the failback has begun', tryFailback, FAILBACK);
    this.servingNodes = SITE_NODES;
    this.#day.log(`  merged rows: ${JSON.stringify(findingOf(failback, 'mergedRows'))}`);
    this.#day.expectNone('failed steps of the failback', failuresOf(failback));
    // Without the old disks, nothing shows which of the held messages were sent.
    const decision = this.siteLosses.at(-1)?.areDisksLost === true ? 'dismiss' : 'release';
    for (const kind of ['sms', 'recipients']) {
      const decide = () => access.panel('d', 'dutyManager', 'promotion/held', { kind, decision });
      await waitFor('the held work is decided', decide, SLOW);
    }
  }
}
