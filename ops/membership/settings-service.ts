/**
 * Takes settings from the panel, and keeps this machine's copy of them current. They have versions of their own, so that
 * a change on a node that is cut off can never outrank a revision of the membership.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '#cluster/base/clock.js';
import type { Client, Handlers } from '#cluster/base/contract.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type { DatedS3Settings, S3BackupContract } from '#cluster/contracts/recorder-replication.js';
import type {
  AppliedSettings,
  EncryptedSettings,
  MadeSettings,
  SavedSettings,
  SettingsPeerContract,
  SettingsStatus,
  SiteSettingsContract,
} from '#cluster/contracts/site-settings.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { opsErrors } from '../errors.js';
import { getFullState, stateFile } from './state-files.js';
import { decideRestored } from '../settings/decide-restored.js';
import type { SettingKinds } from '../settings/setting-kind.js';
import { readApplied, readSettings, settingsFile, stampOf } from './settings-files.js';

interface SettingsOptions {
  readonly node: NodeConfig;
  readonly loadKinds: () => Promise<SettingKinds>;
  readonly connect: (hostId: string) => Promise<Client<SettingsPeerContract>>;
  /** False for a machine that has been replaced, but whose key this process still accepts. */
  readonly isMember: (hostId: string) => Promise<boolean>;
  /** Starts `wardline apply` unless it is running, and does not wait for it. */
  readonly startApply: () => Promise<void>;
  /** This node's recorder, which keeps the settings of the S3 tier. */
  readonly recorder: Client<S3BackupContract>;
  readonly clock: Clock;
}

interface BackedUp {
  readonly settings: SavedSettings;
  /** Absent if the recorder did not answer. */
  readonly s3?: DatedS3Settings | undefined;
}

/** Most machines never make a backup. */
const loadKey = () => import('./settings-key.js');

export class SettingsService {
  readonly #options: SettingsOptions;
  readonly #inTurn = createSerialQueue();
  #startedMs = -Infinity;

  constructor(options: SettingsOptions) {
    this.#options = options;
  }

  /** The methods for the panel. */
  get handlers(): Handlers<SiteSettingsContract> {
    const { node, clock } = this.#options;
    return {
      readSettings: ({ names }) => this.#status(names),
      reviewSettings: ({ names }) => this.#review(names),
      settingRevision: async ({ name }) => {
        await this.#fetchFrom((await getFullState(node)).site);
        return stampOf(await readSettings(node), name);
      },
      checkSetting: async ({ name, value }) => ({ shown: (await this.#accept(name, value)).shown }),
      // `maintain` applies it, which leaves the panel time to answer before it may be restarted.
      changeSetting: ({ name, value: input }) =>
        this.#inTurn(async () => {
          const { value, shown } = await this.#accept(name, input);
          const settings = await readSettings(node);
          const version = Math.max(Math.floor(clock.wallMs()), (settings[name]?.version ?? 0) + 1);
          await settingsFile(node).write({ ...settings, [name]: { version, hostId: node.nodeId, value } });
          return { shown };
        }),
      backUpSettings: () => this.#backUp(),
      restoreSettings: ({ encrypted }) => this.#restore(encrypted),
    };
  }

  peerHandlers(hostId: string): Handlers<SettingsPeerContract> {
    const { node, isMember } = this.#options;
    return {
      fetchSettings: async ({ stamps }) => {
        const settings = (await isMember(hostId)) ? await this.#settingsFor(hostId) : {};
        return Object.fromEntries(
          Object.entries(settings).filter(([name]) => !stamps.includes(stampOf(settings, name))),
        );
      },
      appliedSettings: () => readApplied(node),
    };
  }

  /** Call it every few seconds. */
  async maintain(): Promise<void> {
    const { node, startApply, clock } = this.#options;
    const { site } = await stateFile(node).get();
    // A separate vault host is not among the nodes.
    if (!site.nodes.some(({ id }) => id === node.nodeId)) return;
    await this.#fetchFrom(site);
    const [settings, applied] = [await readSettings(node), await readApplied(node)];
    const isNew = Object.keys(settings).some((name) => applied[name]?.stamp !== stampOf(settings, name));
    const hasFailed = Object.values(applied).some(({ problem }) => problem !== undefined);
    if (!isNew && !(hasFailed && clock.monotonicMs() - this.#startedMs >= MINUTE_MS)) return;
    this.#startedMs = clock.monotonicMs();
    await startApply();
  }

  async #backUp(): Promise<EncryptedSettings> {
    const { node, loadKinds, recorder } = this.#options;
    const state = await stateFile(node).find();
    if (state === undefined) return { encrypted: null, made: {} };
    const [s3] = await Promise.all([recorder('datedS3').catch(() => undefined), this.#fetchFrom(state.site)]);
    const [settings, kinds] = [await readSettings(node), await loadKinds()];
    const made = Object.entries(settings).map(
      ([name, { version, value }]) =>
        [name, { version, shown: value === null ? null : kinds.get(name)?.show(value) }] as const,
    );
    return {
      encrypted: await (await loadKey()).encryptSettings(node, { settings, s3 } satisfies BackedUp),
      made: Object.fromEntries(made),
    };
  }

  /** Root has accepted these values before. They are not tested again, because their servers may be down too. */
  async #restore(encrypted: string): Promise<Record<'restored' | 'kept', string[]> | null> {
    const { node, loadKinds, recorder, clock } = this.#options;
    const state = await stateFile(node).find();
    const saved =
      state && ((await (await loadKey()).findDecryptedSettings(node, encrypted)) as BackedUp | undefined);
    if (state === undefined || saved === undefined) return null;
    const [kinds, s3] = await Promise.all([
      loadKinds(),
      // If the recorder does not answer, the panel lists the S3 tier among the lost settings.
      saved.s3?.settings ? recorder('adoptS3', { dated: saved.s3 }).catch(() => undefined) : undefined,
      this.#fetchFrom(state.site),
    ]);
    const settings = await this.#inTurn(async () => {
      const next = { ...(await readSettings(node)) };
      const now = { hostId: node.nodeId, nowWallMs: Math.floor(clock.wallMs()) };
      for (const [name, { restore }] of kinds) {
        const earlier = saved.settings[name];
        if (earlier !== undefined) next[name] = decideRestored(restore, earlier, next[name], now);
      }
      await settingsFile(node).write(next);
      return next;
    });
    const values = [...kinds.keys()].map((name) => [
      name,
      saved.settings[name]?.value,
      settings[name]?.value,
    ]);
    if (s3 !== undefined) values.push(['recordingStorage', saved.s3?.settings, s3.settings]);
    const result = { restored: [] as string[], kept: [] as string[] };
    for (const [name, earlier = null, value = null] of values)
      if (!isDeepStrictEqual(earlier, value)) result.kept.push(String(name));
      else if (value !== null) result.restored.push(String(name));
    return result;
  }

  async #fetchFrom({ nodes }: Site): Promise<void> {
    const sources = nodes.filter(({ id, role }) => role === 'full' && id !== this.#options.node.nodeId);
    await Promise.allSettled(sources.map(({ id }) => this.#fetch(id)));
  }

  async #fetch(hostId: string): Promise<void> {
    const { node, connect, isMember } = this.#options;
    if (!(await isMember(hostId))) return;
    const known = await readSettings(node);
    const stamps = Object.keys(known).map((name) => stampOf(known, name));
    const offered = await (await connect(hostId))('fetchSettings', { stamps });
    await this.#inTurn(async () => {
      const own = await readSettings(node);
      const newer = Object.entries(offered).filter(([name]) => stampOf(offered, name) > stampOf(own, name));
      if (newer.length > 0) await settingsFile(node).write({ ...own, ...Object.fromEntries(newer) });
    });
  }

  async #settingsFor(hostId: string): Promise<SavedSettings> {
    const { node, loadKinds } = this.#options;
    const role = (await stateFile(node).get()).site.nodes.find(({ id }) => id === hostId)?.role;
    const settings = await readSettings(node);
    if (role === 'full') return settings;
    if (role === undefined || Object.keys(settings).length === 0) return {};
    const kinds = await loadKinds();
    return Object.fromEntries(
      Object.entries(settings).filter(([name]) => kinds.get(name)?.isForWitness === true),
    );
  }

  async #accept(name: string, input: unknown): Promise<Readonly<Record<'value' | 'shown', unknown>>> {
    const { node, loadKinds, clock } = this.#options;
    const { site } = await getFullState(node);
    const kind = (await loadKinds()).get(name);
    if (kind === undefined)
      throw opsErrors.HOST_BAD_COMMAND({ field: 'name', problem: 'expected the name of a setting' });
    if (input === null) return { value: null, shown: null };
    const value = await kind.accept(input, { site, node, settings: await readSettings(node), clock });
    return { value, shown: kind.show(value) };
  }

  async #status(names: readonly string[]): Promise<SettingsStatus> {
    const { node, loadKinds, clock } = this.#options;
    const state = await stateFile(node).find();
    if (state === undefined) return { isManaged: false, shown: {}, revisions: {}, waiting: [] };
    const shown: Record<string, unknown> = {};
    const [settings, kinds] = [await readSettings(node), await loadKinds()];
    for (const name of names) {
      const [kind, value] = [kinds.get(name), settings[name]?.value];
      if (value === undefined)
        shown[name] = await kind?.showDefault?.({ site: state.site, node, settings, clock });
      else shown[name] = value === null ? null : kind?.show(value);
    }
    const waiting = await Promise.all(state.site.nodes.map(({ id }) => this.#findWaiting(id, names)));
    const revisions = Object.fromEntries(names.map((name) => [name, stampOf(settings, name)]));
    return { isManaged: true, shown, revisions, waiting: waiting.flat() };
  }

  async #review(names: readonly string[]): Promise<{ made: MadeSettings; failingHostIds: string[] }> {
    const { node } = this.#options;
    const saved = Object.entries(await readSettings(node)).filter(([name]) => names.includes(name));
    if (saved.length === 0) return { made: {}, failingHostIds: [] };
    const { shown, waiting } = await this.#status(saved.map(([name]) => name));
    return {
      made: Object.fromEntries(saved.map(([name, { version }]) => [name, { version, shown: shown[name] }])),
      // Another machine that reports no problem may only be off.
      failingHostIds: waiting
        .filter(({ hostId, problem }) => problem !== undefined || hostId === node.nodeId)
        .map(({ hostId }) => hostId),
    };
  }

  async #findWaiting(hostId: string, names: readonly string[]): Promise<SettingsStatus['waiting']> {
    const { node, connect } = this.#options;
    const settings = await this.#settingsFor(hostId);
    const due = names.filter((name) => Object.hasOwn(settings, name));
    if (due.length === 0) return [];
    const applied =
      hostId === node.nodeId
        ? await readApplied(node)
        : await connect(hostId)
            .then((ask) => ask('appliedSettings'))
            .catch((): AppliedSettings => ({}));
    if (due.some((name) => applied[name]?.stamp !== stampOf(settings, name))) return [{ hostId }];
    const [problem] = due.flatMap((name) => applied[name]?.problem ?? []);
    return problem === undefined ? [] : [{ hostId, problem }];
  }
}
