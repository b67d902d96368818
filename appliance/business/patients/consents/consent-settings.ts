/** Keeps the signing settings, which are versioned and encrypted in the store, and follows changes to them. */
import { isCertificate, trustedCasOf } from '#cluster/base/ca-file.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { trustsNewCa } from '#cluster/outbound/new-ca.js';
import type { StoredConfig } from '#cluster/store/config/config-versions-port.js';
import { SIGNING_SECRETS } from '#cluster/schema/consent-types.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import { configHints } from '#cluster/schema/hints.js';
import { createDemoSigningCa, type DemoSigningCa } from '#firmware-config/secrets/demo-signing-ca.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import type { BusinessClientContext, DataContext } from '../../base/context.js';
import { announceSettings, StoredSettings, type SettingsEdit } from '../../base/stored-settings.js';
import { consentErrors } from './errors.js';
import type { ConsentSettingsView } from './schemas.js';
import { consentHints } from './model/hints.js';

export interface SigningConfig {
  readonly settings: ConsentSettings;
  readonly demoCa: DemoSigningCa;
}

type Field = keyof ConsentSettings;
export type ActiveConfig = SigningConfig & { readonly version: number };

const KIND = 'consents';

const REQUIRED: Readonly<Record<ConsentSettings['provider'], readonly Field[]>> = {
  demo: [],
  pkcs11: ['module', 'tokenLabel', 'keyLabel', 'pin', 'certificates', 'timeStampUrl', 'trustedRoots'],
  remote: ['serviceUrl', 'credentialId', 'timeStampUrl', 'trustedRoots'],
};

/** A saved secret is dropped when one of these fields changes, because it would be disclosed to the new destination. */
const DESTINATIONS: Readonly<Record<(typeof SIGNING_SECRETS)[number], readonly Field[]>> = {
  pin: ['provider', 'module', 'tokenLabel', 'serviceUrl'],
  password: ['serviceUrl'],
  timeStampPassword: ['timeStampUrl'],
};

function isReadable(pem: string): boolean {
  const certificates = trustedCasOf(pem);
  return certificates.length > 0 && certificates.every(isCertificate);
}

function* findProblems(settings: ConsentSettings): Generator<Problem> {
  const { provider, publicUrl, serviceUrl, timeStampUrl, trustedRoots } = settings;
  for (const path of REQUIRED[provider])
    if (settings[path] === undefined)
      yield { path, problem: 'is missing', fix: consentHints.providerField.en };
  for (const path of ['certificates', 'trustedRoots', 'caCertificate'] as const) {
    const pem = settings[path];
    if (pem !== undefined && !isReadable(pem))
      yield { path, problem: 'cannot be read', fix: configHints.certificates.en };
  }
  for (const [path, url] of Object.entries({ publicUrl, serviceUrl, timeStampUrl })) {
    // A time stamp is signed, and its request has only a hash.
    const needsTls = path === 'timeStampUrl' ? settings.timeStampUsername !== undefined : provider !== 'demo';
    if (url === undefined) continue;
    if (!URL.canParse(url) || (needsTls && !/^(?:https:|http:\/\/127\.0\.0\.1[:/])/.test(url)))
      yield { path, problem: 'is invalid or not encrypted', fix: consentHints.httpsUrl.en };
  }
  if (provider === 'demo' && timeStampUrl !== undefined && trustedRoots === undefined)
    yield {
      path: 'trustedRoots',
      problem: 'is missing',
      fix: consentHints.timeStampRoot.en,
    };
}

export class ConsentSettingsStore extends StoredSettings<ActiveConfig | undefined> {
  constructor(context: DataContext) {
    super(context, KIND, undefined);
  }

  get view(): ConsentSettingsView {
    if (this.active === undefined) return { version: 0, settings: null, secretNames: [] };
    const { version, settings } = this.active;
    const secretNames: readonly string[] = SIGNING_SECRETS.filter((name) => name in settings);
    const shown = Object.entries(settings).filter(([name]) => !secretNames.includes(name));
    return { version, settings: Object.fromEntries(shown) as ConsentSettings, secretNames };
  }

  /** @throws CONSENT_NOT_SET_UP */
  async get(): Promise<ActiveConfig> {
    await this.load();
    if (this.active === undefined) throw consentErrors.CONSENT_NOT_SET_UP();
    return this.active;
  }

  /** @throws CONFIG_INVALID, CONSENT_SETTINGS_CHANGED */
  async put(input: ConsentSettings, editedVersion: number, by: string): Promise<void> {
    const rewrite = async (): Promise<string> => {
      await this.readAtLeader();
      const { version = 0, settings: saved = input, demoCa = createDemoSigningCa() } = this.active ?? {};
      if (version !== editedVersion) throw consentErrors.CONSENT_SETTINGS_CHANGED();
      const kept = SIGNING_SECRETS.filter((name) =>
        DESTINATIONS[name].every((field) => input[field] === saved[field]),
      );
      const settings = { ...Object.fromEntries(kept.map((name) => [name, saved[name]])), ...input };
      const problems = [...findProblems(settings)];
      for (const path of trustsNewCa(saved, input) ? kept : [])
        if (saved[path] !== undefined && input[path] === undefined)
          problems.push({ path, problem: 'is missing', fix: requestHints.newCa.en });
      if (problems.length > 0) throw invalidConfig('signing', problems);
      return JSON.stringify({ settings, demoCa } satisfies SigningConfig);
    };
    await this.save(rewrite, by);
  }

  protected parse({ version, json }: StoredConfig): ActiveConfig {
    return { ...(JSON.parse(json) as SigningConfig), version };
  }
}

export async function readConsentSettings(context: DataContext): Promise<ConsentSettingsView> {
  const stored = new ConsentSettingsStore(context);
  await stored.refresh();
  return stored.view;
}

/**
 * An omitted secret is kept, unless its destination has changed.
 * @throws CONFIG_INVALID, CONSENT_SETTINGS_CHANGED
 */
export async function saveConsentSettings(
  context: BusinessClientContext,
  { settings, version, by }: SettingsEdit<ConsentSettings>,
): Promise<ConsentSettingsView> {
  const stored = new ConsentSettingsStore(context);
  await stored.put(settings, version, by);
  await announceSettings(context);
  return stored.view;
}
