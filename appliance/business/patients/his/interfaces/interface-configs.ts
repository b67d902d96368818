/** Keeps the interface configuration, which is versioned and encrypted in the store, and follows changes to it. */
import { randomBytes } from 'node:crypto';
import type { InterfaceList } from '#cluster/contracts/business.js';
import type { StoredConfig } from '#cluster/store/config/config-versions-port.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import type { DataContext } from '../../../base/context.js';
import { describeNewDestination, listChangedFields, showUrl } from '../../../base/new-destination.js';
import { StoredSettings } from '../../../base/stored-settings.js';
import { businessErrors } from '../../../errors.js';

const KIND = 'interfaces';

interface Stored {
  /**
   * The key of all refs and lookup hashes. It is kept here, encrypted, instead of being derived from the site data key, so
   * that the index stays usable when the data key changes or a backup is restored at another site.
   */
  readonly indexKey: string;
  readonly interfaces: readonly InterfaceConfig[];
}

export interface ActiveInterfaces extends Stored {
  readonly version: number;
}

/** The validator loads the schema library, which a process that only runs its interfaces never needs. */
async function parse(input: unknown, saved: readonly InterfaceConfig[]): Promise<InterfaceConfig> {
  const { parseInterface } = await import('./parse-interface.js');
  return parseInterface(input, saved);
}

/** A SOAP template could put the password into a field that the platform repeats in its response. */
function passwordTemplatesOf(config: InterfaceConfig): string {
  if (config.kind !== 'soap') return '';
  const templates = [config.envelope, ...config.operations.map(({ template }) => template)];
  const using = templates.filter((template) => template.includes('{{password'));
  return using.length === 0 ? '' : JSON.stringify([config.envelope, ...using]);
}

function receiverOf(config: InterfaceConfig | undefined): {
  readonly url?: string;
  readonly tokenUrl?: string | undefined;
  readonly passwordTemplates?: string;
  readonly host?: string;
  readonly isTls?: boolean;
  readonly caCertificate?: string | undefined;
} {
  if (config === undefined) return {};
  const { caCertificate } = config;
  if (config.kind !== 'hl7')
    return {
      url: config.url,
      passwordTemplates: passwordTemplatesOf(config),
      tokenUrl: config.kind === 'fhir' ? config.oauth?.tokenUrl : undefined,
      caCertificate,
    };
  if (config.outbound === undefined) return {};
  const { host, port, isTls } = config.outbound;
  return { host: `${host}:${String(port)}`, isTls, caCertificate };
}

function sendersOf(config: InterfaceConfig | undefined): readonly string[] {
  return config?.kind === 'hl7' ? (config.inbound?.sources ?? []) : [];
}

export class InterfaceConfigs extends StoredSettings<ActiveInterfaces | undefined> {
  readonly #dataKey: DataContext['dataKey'];

  constructor(context: DataContext) {
    super(context, KIND, undefined);
    this.#dataKey = context.dataKey;
  }

  list(): InterfaceList {
    const { version = 0, interfaces = [] } = this.active ?? {};
    return {
      version,
      interfaces: interfaces.map((config) => ({
        config: { ...config, secrets: {} },
        secretNames: Object.keys(config.secrets),
      })),
    };
  }

  /**
   * Validates a config for a connection test. It gets its saved secrets only if its destination is the approved one.
   * @throws CONFIG_INVALID
   */
  async complete(input: unknown): Promise<InterfaceConfig> {
    const all = this.active?.interfaces ?? [];
    const config = await parse(input, all);
    const saved = all.find(({ id }) => id === config.id);
    const isApproved = listChangedFields(receiverOf(saved), receiverOf(config)).length === 0;
    return isApproved ? config : parse(input, []);
  }

  /** @throws CONFIG_INVALID, HIS_CONFIG_CHANGED */
  async findNewDestination(input: unknown, editedVersion: number): Promise<string | null> {
    await this.readAtLeader();
    const { version = 0, interfaces = [] } = this.active ?? {};
    if (editedVersion !== version) throw businessErrors.HIS_CONFIG_CHANGED();
    const config = await parse(input, interfaces);
    const saved = interfaces.find(({ id }) => id === config.id);
    // A sender of the live feed can change a patient's number, and so receive that patient's codes.
    const added = sendersOf(config).filter((one) => !sendersOf(saved).includes(one));
    const next = { ...receiverOf(config), senders: added.length > 0 && `← ${added.join(', ')}` };
    const shown = [
      `${config.id}:`,
      next.host,
      showUrl(next.url),
      showUrl(next.tokenUrl),
      next.senders || undefined,
    ];
    return describeNewDestination(this.#dataKey, shown, receiverOf(saved), next);
  }

  /** @throws CONFIG_INVALID, HIS_CONFIG_CHANGED */
  put(input: unknown, editedVersion: number | undefined, by: string): Promise<void> {
    return this.#change(by, async (saved) => {
      if (editedVersion !== undefined) {
        await this.readAtLeader();
        if (editedVersion !== (this.active?.version ?? 0)) throw businessErrors.HIS_CONFIG_CHANGED();
      }
      const config = await parse(input, saved);
      const index = saved.findIndex(({ id }) => id === config.id);
      return index < 0 ? [...saved, config] : saved.with(index, config);
    });
  }

  /** @throws HIS_NO_SUCH_INTERFACE */
  remove(id: string, by: string): Promise<void> {
    return this.#change(by, (saved) => {
      if (!saved.some((one) => one.id === id)) throw businessErrors.HIS_NO_SUCH_INTERFACE({ id });
      return saved.filter((one) => one.id !== id);
    });
  }

  async #change(
    by: string,
    change: (saved: Stored['interfaces']) => Stored['interfaces'] | Promise<Stored['interfaces']>,
  ): Promise<void> {
    const rewrite = async (json: string | undefined): Promise<string> => {
      const stored: Stored =
        json === undefined
          ? { indexKey: randomBytes(32).toString('hex'), interfaces: [] }
          : (JSON.parse(json) as Stored);
      return JSON.stringify({ ...stored, interfaces: await change(stored.interfaces) });
    };
    await this.save(rewrite, by);
  }

  protected parse({ version, json }: StoredConfig): ActiveInterfaces {
    return { ...(JSON.parse(json) as Stored), version };
  }
}
