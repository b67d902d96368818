/** Keeps the signing settings, which are versioned and encrypted in the store, and follows changes to them. */
import { isCertificate, trustedCasOf } from '#cluster/base/ca-file.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { trustsNewCa } from '#cluster/outbound/new-ca.js';
import { SIGNING_SECRETS } from '#cluster/schema/consent-types.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import { configHints } from '#cluster/schema/hints.js';
import { createDemoSigningCa, type DemoSigningCa } from '#firmware-config/secrets/demo-signing-ca.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { listSigningWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import type { DataContext } from '../../base/context.js';
import { defineSettings, type CopyOf } from '../../base/settings.js';
import { consentErrors } from './errors.js';
import type { ConsentSettingsView } from './schemas.js';
import { consentHints } from './model/hints.js';

type Field = keyof ConsentSettings;

export interface SigningConfig {
  readonly settings: ConsentSettings;
  /** Created when the settings are first saved. */
  readonly demoCa: DemoSigningCa;
}

export type ActiveConfig = SigningConfig & { readonly version: number };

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

/** @throws CONFIG_INVALID if a saved secret would be sent to a server that only a new CA vouches for. */
function withSavedSecrets(input: ConsentSettings, saved: ConsentSettings): ConsentSettings {
  const kept = SIGNING_SECRETS.filter(
    (name) =>
      input[name] === undefined &&
      saved[name] !== undefined &&
      DESTINATIONS[name].every((field) => input[field] === saved[field]),
  );
  const missing = kept.map((path) => ({ path, problem: 'is missing', fix: requestHints.newCa.en }));
  if (missing.length > 0 && trustsNewCa(saved, input)) throw invalidConfig('consents', missing);
  return { ...input, ...Object.fromEntries(kept.map((name) => [name, saved[name]])) };
}

export const consentSettings = defineSettings<ConsentSettings, Pick<SigningConfig, 'demoCa'>>({
  kind: 'consents',
  // Nothing is signed with these: see `getSigningConfig`.
  initial: { hospital: { zh: '', en: '' }, publicUrl: '', validHours: 0, provider: 'demo' },
  complete: (input, saved) => withSavedSecrets(input, saved.settings),
  findProblems,
  listWeakenings: listSigningWeakenings,
  toStored: ({ settings, demoCa = createDemoSigningCa() }) => ({ settings, demoCa }),
  fromStored: (document: SigningConfig) => document,
});

export const saveConsentSettings = consentSettings.save;

/** @throws CONSENT_NOT_SET_UP until the settings have been saved. */
export async function getSigningConfig(copy: CopyOf<typeof consentSettings>): Promise<ActiveConfig> {
  await copy.load();
  const { demoCa, ...active } = copy.active;
  if (demoCa === undefined) throw consentErrors.CONSENT_NOT_SET_UP();
  return { ...active, demoCa };
}

export async function readConsentSettings(context: DataContext): Promise<ConsentSettingsView> {
  const { version, settings } = await consentSettings.read(context);
  const secretNames: readonly string[] = SIGNING_SECRETS.filter((name) => name in settings);
  const shown = Object.entries(settings).filter(([name]) => !secretNames.includes(name));
  return {
    version,
    settings: version === 0 ? null : (Object.fromEntries(shown) as ConsentSettings),
    secretNames,
  };
}
