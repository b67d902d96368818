/** Lists, validates and changes the interfaces for the panel. */
import type { InterfaceList } from '#cluster/contracts/business.js';
import { APPROVAL_LENGTH_MAX, type SampleRequest } from '#cluster/contracts/his-sample.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import type { DataContext } from '../../../base/context.js';
import { checkVersion, type CopyOf } from '../../../base/settings.js';
import { businessErrors } from '../../../errors.js';
import { hisHints } from '../../his/model/hints.js';
import { decideTest, describeChange, listChanges, planSample, type ConfigChange } from './config-changes.js';
import { storedInterfaces } from './stored-interfaces.js';

/** The validator loads the schema library, which a process that only runs its interfaces never needs. */
async function parse(
  input: unknown,
  saved: readonly InterfaceConfig[],
  sampled?: number,
): Promise<InterfaceConfig> {
  const { parseInterface } = await import('./parse-interface.js');
  return parseInterface(input, saved, sampled);
}

export class InterfaceConfigs {
  readonly #context: DataContext;
  readonly #copy: CopyOf<typeof storedInterfaces>;

  constructor(context: DataContext, copy: CopyOf<typeof storedInterfaces>) {
    this.#context = context;
    this.#copy = copy;
  }

  list(): InterfaceList {
    const { version, settings } = this.#copy.active;
    return {
      version,
      interfaces: settings.map((config) => ({
        config: { ...config, secrets: {} },
        secretNames: Object.keys(config.secrets),
      })),
    };
  }

  /**
   * Validates a config for a connection test. It gets its saved secrets only if all that the test uses is approved.
   * @throws CONFIG_INVALID
   */
  async prepareTest(
    input: unknown,
  ): Promise<{ readonly config: InterfaceConfig; readonly onlyConnects: boolean }> {
    const all = this.#copy.active.settings;
    const config = await parse(input, all);
    const decision = decideTest(
      config.kind,
      listChanges(
        all.find(({ id }) => id === config.id),
        config,
      ),
    );
    return {
      config: decision === 'approved' ? config : await parse(input, []),
      onlyConnects: decision === 'connection',
    };
  }

  /**
   * Validates a config for a sample.
   * @returns The config, or else the text that a second person must approve first.
   * @throws CONFIG_INVALID
   */
  async prepareSample(request: SampleRequest): Promise<InterfaceConfig | string> {
    const { index, input = '', answer, approved } = request;
    const all = this.#copy.active.settings;
    const config = await parse(request.config, all, index);
    // A pasted text is the operator's own.
    if (!('operations' in config) || config.kind === 'push' || answer !== undefined) return config;
    const changes = planSample(
      all.find(({ id }) => id === config.id),
      config,
      index,
      input.trim(),
    );
    const title = `${config.id} ${config.operations[index]?.name ?? ''}`;
    const subject = changes && this.#describe(title, changes, input);
    return subject === undefined || subject === approved ? config : subject;
  }

  /** @throws CONFIG_INVALID, PANEL_CONFLICT */
  async findNewDestination(input: unknown, editedVersion: number): Promise<string | null> {
    await this.#copy.readAtLeader();
    const { version, settings: interfaces } = this.#copy.active;
    checkVersion('interfaces', editedVersion, version);
    const config = await parse(input, interfaces);
    const changes = listChanges(
      interfaces.find(({ id }) => id === config.id),
      config,
    );
    return changes.length === 0 ? null : this.#describe(config.id, changes);
  }

  /** @throws CONFIG_INVALID, PANEL_CONFLICT */
  async put(input: unknown, editedVersion: number | undefined, by: string): Promise<void> {
    await storedInterfaces.change(this.#context, by, async (saved) => {
      const { version, settings: all } = saved;
      checkVersion('interfaces', editedVersion ?? version, version);
      const config = await parse(input, all);
      const index = all.findIndex(({ id }) => id === config.id);
      return { ...saved, settings: index < 0 ? [...all, config] : all.with(index, config) };
    });
  }

  /** @throws HIS_NO_SUCH_INTERFACE */
  async remove(id: string, by: string): Promise<void> {
    await storedInterfaces.change(this.#context, by, (saved) => {
      if (!saved.settings.some((one) => one.id === id)) throw businessErrors.HIS_NO_SUCH_INTERFACE({ id });
      return { ...saved, settings: saved.settings.filter((one) => one.id !== id) };
    });
  }

  /** Returns the text that the approver sees. Its keyed hash binds the approval to the values that are not shown. */
  #describe(title: string, changes: readonly ConfigChange[], input = ''): string {
    const [hash = ''] = this.#context.dataKey.hashes(JSON.stringify([changes, input]));
    const text = [title, ...changes.map(describeChange), `#${hash}`].join('\n');
    if (text.length <= APPROVAL_LENGTH_MAX) return text;
    throw invalidConfig('interface', [
      { path: 'operations', problem: 'has too many changes for one approval', fix: hisHints.fewerChanges.en },
    ]);
  }
}
