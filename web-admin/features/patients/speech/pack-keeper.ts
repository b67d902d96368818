/**
 * Keeps this node on the site's speech pack (docs/developer/speech.md#the-pack). A pack becomes the site's only after
 * one node has verified and tested it, and every other node does the same before it gives up the models that it has.
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { pullFile, type Collection } from '#cluster/files/replicate.js';
import type { Job } from '#cluster/jobs/job.js';
import { speechSetupErrors } from '#ops/speech/errors.js';
import {
  bytesOf,
  checkPack,
  describePack,
  type EntryReader,
  type Pack,
  type PackEntry,
} from '#ops/speech/pack-file.js';
import type { OfferedPack } from '#ops/speech/pack-folder.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { readPeerFile } from '#web-admin/site-state/peer-commands.js';
import type { PackProgress } from './schemas.js';

type KeeperParts = Pick<
  RouteParts,
  'clock' | 'commands' | 'context' | 'isTaskRunner' | 'live' | 'peers' | 'settings' | 'speechPacks'
>;

export interface SpeechChoice {
  readonly pack?: Pack;
  readonly isDeclined: boolean;
}

const KIND = 'speech';
/** Verifying and testing a pack takes seconds of CPU and a gigabyte of memory. */
const RETRY_MS = 5 * MINUTE_MS;
const ALARM_AFTER_MS = 10 * MINUTE_MS;

function parseChoice(json = '{}'): SpeechChoice {
  const { pack, isDeclined = false } = JSON.parse(json) as Partial<SpeechChoice>;
  return { isDeclined, ...(pack !== undefined && { pack: checkPack(pack) }) };
}

export async function readSpeechChoice({ context }: Pick<KeeperParts, 'context'>): Promise<SpeechChoice> {
  const versions = context.settingsVersions;
  return parseChoice((await versions.findActiveAtLeader(KIND).catch(() => versions.findActive(KIND)))?.json);
}

function failureOf(id: string, error: unknown): PackProgress {
  const code = isOperatingError(error) ? error.code : 'SPEECH_PACK_REFUSED';
  return { id, state: 'failed', percent: 0, code, problem: describeErrorChain(error) };
}

export class PackKeeper {
  readonly job: Job = {
    name: 'speech-pack',
    topics: ['config_versions'],
    run: () => this.#inTurn(() => this.#follow()),
  };
  /** How far this node is with the site's pack. */
  progress: PackProgress | null = null;
  /** The installation that was started here, until its pack is the site's. */
  installation: PackProgress | null = null;
  readonly #parts: KeeperParts;
  readonly #inTurn = createSerialQueue();
  #confirmed: string | undefined;
  #attemptedMs = -Infinity;
  #failingSinceMs = Infinity;

  constructor(parts: KeeperParts) {
    this.#parts = parts;
  }

  alarms(): readonly FeatureAlarm[] {
    const { clock, settings } = this.#parts;
    if (clock.monotonicMs() - this.#failingSinceMs < ALARM_AFTER_MS) return [];
    return [{ code: 'speechPackMissing', severity: 'warning', params: { node: settings.node } }];
  }

  /** Returns at once. `installation` and the audit log show the outcome. */
  install(offer: OfferedPack, actor: string): void {
    this.installation = { id: offer.pack.id, state: 'copying', percent: 0 };
    void this.#inTurn(() => this.#install(offer, actor));
    this.#followSoon();
  }

  async decline(isDeclined: boolean, actor: string): Promise<void> {
    await this.#save((choice) => ({ ...choice, isDeclined }), actor);
    this.#followSoon();
  }

  #followSoon(): void {
    // The job repeats a run that fails, and logs it.
    this.job.run().catch(() => undefined);
  }

  async #save(change: (choice: SpeechChoice) => SpeechChoice, actor: string): Promise<void> {
    await this.#parts.context.settingsVersions.change(
      KIND,
      (json) => JSON.stringify(change(parseChoice(json))),
      actor,
    );
  }

  /** Never rejects. */
  async #install({ pack, origin, read }: OfferedPack, actor: string): Promise<void> {
    const { context, speechPacks, clock } = this.#parts;
    const { id } = pack;
    const report = (progress: PackProgress): void => void (this.installation = progress);
    const subject = describePack(pack);
    try {
      const damaged = await this.#fetch(pack, new Map([[origin, read]]), report);
      if (damaged !== undefined)
        throw speechSetupErrors.SPEECH_PACK_DAMAGED({ problem: `${damaged.path} is damaged` });
      report({ id, state: 'testing', percent: 100 });
      await this.#test(pack);
      // The image's pack must not replace one that a person has chosen meanwhile.
      await this.#save(
        (choice) => (actor === CONSOLE_ACTOR ? { pack, ...choice } : { ...choice, pack }),
        actor,
      );
      this.#confirmed = undefined;
      this.progress = { id, state: 'installed', percent: 100 };
      this.installation = null;
      context.audit(actor, 'speechPackInstalled', subject, 'done', {});
      if (origin === 'uploaded') await speechPacks.removeUpload();
    } catch (error) {
      report(failureOf(id, error));
      context.audit(actor, 'speechPackInstalled', subject, 'refused', {});
    }
    this.#attemptedMs = clock.monotonicMs();
  }

  /** The host service runs the test, because a child of this process could read the site's keys. */
  async #test(pack: Pack): Promise<void> {
    const { commands, speechPacks } = this.#parts;
    await speechPacks.writeSettings(pack);
    for (;;) {
      const { isOver, problem } = await commands.ask('host', 'testSpeechPack', { packId: pack.id });
      if (problem !== undefined) throw speechSetupErrors.SPEECH_PACK_TEST_FAILED({ problem });
      if (isOver) return;
    }
  }

  /** A replica may be days behind, and must not turn speech off. So the leader confirms each change. */
  async #findChoice(): Promise<SpeechChoice | undefined> {
    const versions = this.#parts.context.settingsVersions;
    const isOwnChange = this.progress !== null && this.#confirmed === undefined;
    if (isOwnChange || (await versions.findActive(KIND))?.json !== this.#confirmed)
      this.#confirmed = (await versions.findActiveAtLeader(KIND))?.json;
    return this.#confirmed === undefined ? undefined : parseChoice(this.#confirmed);
  }

  /** A new site takes the pack of its image. A site that already has a recogniser keeps that. */
  async #adoptBundled(): Promise<void> {
    const { speechPacks, isTaskRunner, live, context, clock } = this.#parts;
    const isIdle = this.installation === null || this.installation.state === 'failed';
    if (!isIdle || clock.monotonicMs() - this.#attemptedMs < HOUR_MS) return;
    const offer = (await speechPacks.listOffers()).find(({ origin }) => origin === 'bundled');
    if (offer === undefined || !isTaskRunner()) return;
    const nodes = live.siteSnapshot().nodes.filter(({ role }) => role === 'full');
    const isDeaf = nodes.every(
      ({ isControlReachable, speech }) => isControlReachable && speech === undefined,
    );
    if (isDeaf && (await context.settingsVersions.findActiveAtLeader(KIND)) === undefined)
      this.install(offer, CONSOLE_ACTOR);
  }

  async #follow(): Promise<void> {
    const { commands, speechPacks } = this.#parts;
    const choice = await this.#findChoice();
    if (choice === undefined) {
      await this.#adoptBundled();
      // Only a refused pack can be left to remove.
      if (this.installation?.state !== 'failed') return;
    }
    const { pack, isDeclined } = choice ?? parseChoice();
    const { packId: inUse } = await commands.ask('host', 'useSpeech', { isDeclined });
    await speechPacks.keepOnly([inUse, pack?.id]);
    if (pack !== undefined) {
      if (this.#isDue(pack)) await this.#obtain(pack, inUse === pack.id);
      if (this.progress?.state !== 'installed') return;
      await commands.ask('host', 'useSpeech', { isDeclined, packId: pack.id });
      await speechPacks.keepOnly([pack.id]);
    }
    this.#failingSinceMs = Infinity;
  }

  #isDue({ id }: Pack): boolean {
    const { live, settings, clock } = this.#parts;
    if (this.progress?.id !== id || this.progress.state === 'waiting') return true;
    // The recogniser fails if one of its files has been damaged on the disk.
    const states = [this.progress.state, live.findControlStatus(settings.node)?.speech?.status?.state];
    return states.includes('failed') && clock.monotonicMs() - this.#attemptedMs >= RETRY_MS;
  }

  async #obtain(pack: Pack, isInUse: boolean): Promise<void> {
    const { clock } = this.#parts;
    const { id } = pack;
    const report = (progress: PackProgress): void => void (this.progress = progress);
    try {
      if ((await this.#fetch(pack, await this.#listSources(id), report)) === undefined) {
        report({ id, state: 'testing', percent: 100 });
        if (!isInUse) await this.#test(pack);
        report({ id, state: 'installed', percent: 100 });
      } else report({ id, state: 'waiting', percent: 0 });
    } catch (error) {
      report(failureOf(id, error));
    }
    this.#attemptedMs = clock.monotonicMs();
    // It is cleared once the pack is in use.
    this.#failingSinceMs = Math.min(this.#failingSinceMs, this.#attemptedMs);
  }

  /** Returns the nearest source first: a pack file on this machine, the partner, and then the other location. */
  async #listSources(id: string): Promise<ReadonlyMap<string, EntryReader>> {
    const { speechPacks, live, settings, peers } = this.#parts;
    const offers = (await speechPacks.listOffers()).filter(({ pack }) => pack.id === id);
    const sources = new Map<string, EntryReader>(offers.map(({ origin, read }) => [origin, read]));
    const { nodes } = live.siteSnapshot();
    const here = nodes.find(({ nodeId }) => nodeId === settings.node)?.location;
    const others = nodes
      .filter(({ nodeId, role, state }) => nodeId !== settings.node && role === 'full' && state !== 'silent')
      .sort((a, b) => Number(a.location !== here) - Number(b.location !== here));
    for (const { nodeId } of others)
      sources.set(nodeId, ({ path }, offset) =>
        readPeerFile(peers, nodeId, { kind: 'speechPack', sha256: id, path, offset }),
      );
    return sources;
  }

  /** @returns The first file that no source has intact, if there is one. */
  async #fetch(
    pack: Pack,
    sources: ReadonlyMap<string, EntryReader>,
    report: (progress: PackProgress) => void,
  ): Promise<PackEntry | undefined> {
    const { speechPacks } = this.#parts;
    const missing = await speechPacks.listMissing(pack);
    const files: Pick<Collection<PackEntry>, 'sourcesOf' | 'copy'> = {
      sourcesOf: () => [...sources.keys()],
      copy: (entry, source) =>
        speechPacks.copy(pack, entry, async (_, offset) => {
          const left = bytesOf(missing.slice(missing.indexOf(entry))) - offset;
          report({
            id: pack.id,
            state: 'copying',
            percent: Math.floor(100 * (1 - left / bytesOf(pack.files))),
          });
          return (await sources.get(source)?.(entry, offset)) ?? Buffer.of();
        }),
    };
    for (const entry of missing) if (!(await pullFile(files, entry))) return entry;
    return undefined;
  }
}
