/** Lists, validates and changes the interfaces for the panel. */
import type { InterfaceList } from '#cluster/contracts/business.js';
import { identityFieldsOf, isList } from '#cluster/schema/his-catalogue.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import type { DataContext } from '../../../base/context.js';
import { describeNewDestination, listChangedFields, showUrl } from '../../../base/new-destination.js';
import { checkVersion, type CopyOf } from '../../../base/settings.js';
import { businessErrors } from '../../../errors.js';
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

/** A template could put the password into a field that the platform repeats in its response. */
function passwordTemplatesOf(config: InterfaceConfig): string {
  if (!('operations' in config)) return '';
  const envelope = config.kind === 'soap' ? config.envelope : '';
  const templates = [envelope, ...config.operations.map(({ path = '', template = '' }) => path + template)];
  const using = templates.filter((template) => template.includes('{{password'));
  return using.length === 0 ? '' : JSON.stringify([envelope, ...using]);
}

/**
 * Returns the parts of a mapping that decide whose records are read and which numbers are theirs, keyed by operation. With
 * them, one operator could have a patient's codes sent to another phone. A query for slots counts, because it can ask for anything.
 */
function identityMappingOf(config: InterfaceConfig | undefined): Readonly<Record<string, string>> {
  if (config === undefined || !('operations' in config)) return {};
  const wrapping = [
    config.kind === 'soap' && config.envelope,
    config.kind === 'sql' ? undefined : config.payloadPath,
  ];
  const mapping: Record<string, string> = {};
  for (const { name, action, path, template, itemsPath, fields, translations } of config.operations) {
    const identity = identityFieldsOf(name).map((field) => [fields[field], translations?.[field]]);
    if (isList(name))
      mapping[name] =
        JSON.stringify([wrapping, action, path, template, itemsPath, identity]) + (mapping[name] ?? '');
  }
  return mapping;
}

/** Lets the approver see the changed queries and fields. The template of a service is left out, because it may contain a key. */
function showChangedMappings(saved: InterfaceConfig | undefined, config: InterfaceConfig): readonly string[] {
  const changed = listChangedFields(identityMappingOf(saved), identityMappingOf(config));
  const operations =
    'operations' in config ? config.operations.filter(({ name }) => changed.includes(name)) : [];
  return operations.map(({ name, template, itemsPath, fields }) => {
    const pairs = identityFieldsOf(name).flatMap((field) =>
      field in fields ? `${field} ← ${fields[field] ?? ''}` : [],
    );
    return `[${[config.kind === 'sql' ? template : itemsPath, ...pairs].join('; ')}]`;
  });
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
  if (config.kind === 'push') return {};
  if (config.kind === 'sql') {
    const { engine, username, host, port, name, isTls } = config.database;
    return { host: `${engine}://${username}@${host}:${String(port)}/${name}`, isTls, caCertificate };
  }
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

const approvedPartOf = (config: InterfaceConfig | undefined) => ({
  ...receiverOf(config),
  ...identityMappingOf(config),
});

function sendersOf(config: InterfaceConfig | undefined): readonly string[] {
  return config?.kind === 'hl7' || config?.kind === 'push' ? (config.inbound?.sources ?? []) : [];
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
   * Validates a config for a connection test. It gets its saved secrets only if its destination is the approved one.
   * @param sampled The index of the operation of which a sample is taken. The mapping must then be the approved one too.
   * @throws CONFIG_INVALID
   */
  async complete(input: unknown, sampled?: number): Promise<InterfaceConfig> {
    const all = this.#copy.active.settings;
    const config = await parse(input, all, sampled);
    const saved = all.find(({ id }) => id === config.id);
    const describe = sampled === undefined ? receiverOf : approvedPartOf;
    // A listener sends its secrets nowhere.
    const isApproved =
      config.kind === 'push' || listChangedFields(describe(saved), describe(config)).length === 0;
    return isApproved ? config : parse(input, [], sampled);
  }

  /** @throws CONFIG_INVALID, PANEL_CONFLICT */
  async findNewDestination(input: unknown, editedVersion: number): Promise<string | null> {
    await this.#copy.readAtLeader();
    const { version, settings: interfaces } = this.#copy.active;
    checkVersion('interfaces', editedVersion, version);
    const config = await parse(input, interfaces);
    const saved = interfaces.find(({ id }) => id === config.id);
    // A sender of the live feed can change a patient's number, and so receive that patient's codes.
    const added = sendersOf(config).filter((one) => !sendersOf(saved).includes(one));
    const next = { ...approvedPartOf(config), senders: added.length > 0 && `← ${added.join(', ')}` };
    const shown = [
      `${config.id}:`,
      next.host,
      showUrl(next.url),
      showUrl(next.tokenUrl),
      next.senders || undefined,
      ...showChangedMappings(saved, config),
    ];
    return describeNewDestination(this.#context.dataKey, shown, approvedPartOf(saved), next);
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
}
