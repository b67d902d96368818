/** Validates the config of one interface, on its own and against the others. */
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { InterfaceSchema, type InterfaceConfig } from '#cluster/schema/interfaces.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { checkDraft, checkMapping } from '../mapped/check-mapping.js';
import { hisHints } from '../../his/model/hints.js';

/** Returns every URL and host in a config. */
function addressesOf(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, member]) =>
    typeof member === 'string' && /^host$|url$/i.test(name)
      ? [URL.canParse(member) ? new URL(member).origin : member]
      : addressesOf(member),
  );
}

/** A saved password is not kept for a new address, because that would disclose it. The private key is never sent. */
function withSavedSecrets(config: InterfaceConfig, saved: InterfaceConfig | undefined): InterfaceConfig {
  const known = addressesOf(saved);
  const isSamePeer = saved?.kind === config.kind && addressesOf(config).every((one) => known.includes(one));
  const kept = Object.entries(saved?.secrets ?? {}).filter(([name]) => isSamePeer || name === 'privateKey');
  const secrets = Object.entries({ ...Object.fromEntries(kept), ...config.secrets });
  return { ...config, secrets: Object.fromEntries(secrets.filter(([, value]) => value !== '')) };
}

function checkCertificates({ certificate, caCertificate, secrets }: InterfaceConfig): Problem[] {
  const problems: Problem[] = [];
  const read = <T>(path: string, pem: string | undefined, parse: (pem: string) => T): T | undefined => {
    try {
      return pem === undefined ? undefined : parse(pem);
    } catch {
      problems.push({
        path,
        problem: 'cannot be read',
        fix: hisHints.pemWithoutPassphrase.en,
      });
      return undefined;
    }
  };
  read('caCertificate', caCertificate, (pem) => new X509Certificate(pem));
  const own = read('certificate', certificate, (pem) => new X509Certificate(pem));
  const key = read<KeyObject>('secrets.privateKey', secrets.privateKey, createPrivateKey);
  if (problems.length === 0 && own !== undefined && (key === undefined || !own.checkPrivateKey(key)))
    problems.push({
      path: 'secrets.privateKey',
      problem: key === undefined ? 'is missing' : 'does not belong to the certificate',
      fix: hisHints.privateKey.en,
    });
  return problems;
}

function portOf(config: InterfaceConfig): number | undefined {
  return config.kind === 'hl7' || config.kind === 'push' ? config.inbound?.port : undefined;
}

function checkAgainstOthers(config: InterfaceConfig, others: readonly InterfaceConfig[]): Problem[] {
  return others.flatMap((other) => {
    if (!config.isEnabled || !other.isEnabled) return [];
    const problems: Problem[] = [];
    const shared = config.uses.filter((use) => other.uses.includes(use));
    if (shared.length > 0)
      problems.push({
        path: 'uses',
        problem: `the interface "${other.id}" is already used for ${shared.join(', ')}`,
        fix: hisHints.sharedUse.en,
      });
    if (portOf(config) !== undefined && portOf(config) === portOf(other))
      problems.push({
        path: 'inbound.port',
        problem: `the interface "${other.id}" already listens on this port`,
        fix: hisHints.anotherPort.en,
      });
    return problems;
  });
}

function checkUrl(path: string, url: string): Problem[] {
  return URL.canParse(url) ? [] : [{ path, problem: 'is not a valid URL', fix: requestHints.hostAndPort.en }];
}

/** A path must stay below the URL, which the approver takes for the whole destination. */
function checkRequestPath({ path }: { readonly path: string }, index: number): Problem[] {
  if (!/(\.|%2e){2}/i.test(path)) return [];
  return [
    {
      path: `requests[${String(index)}].path`,
      problem: 'leads out of the URL',
      fix: hisHints.pathWithoutParent.en,
    },
  ];
}

function checkKind(config: InterfaceConfig): Problem[] {
  if (config.kind === 'hl7' && config.uses.includes('encounters'))
    return [
      {
        path: 'uses',
        problem: 'an HL7 interface cannot be asked for encounters',
        fix: hisHints.removeUse.en,
      },
    ];
  if (config.kind === 'http')
    return [...checkUrl('url', config.url), ...config.requests.flatMap(checkRequestPath)];
  if (config.kind === 'sql') return [];
  if (config.kind === 'fhir' && config.oauth !== undefined)
    return [...checkUrl('url', config.url), ...checkUrl('oauth.tokenUrl', config.oauth.tokenUrl)];
  if ('url' in config) return checkUrl('url', config.url);
  if (config.kind === 'hl7' && config.inbound === undefined && config.outbound === undefined)
    return [{ path: 'inbound', problem: 'is missing', fix: hisHints.direction.en }];
  const isTls =
    config.inbound?.isTls === true || (config.kind === 'push' && config.inbound.needsClientCertificate);
  if (isTls && config.certificate === undefined)
    return [{ path: 'certificate', problem: 'is missing', fix: hisHints.listenerCertificate.en }];
  if (config.inbound?.needsClientCertificate === true && config.caCertificate === undefined)
    return [
      {
        path: 'caCertificate',
        problem: 'is missing',
        fix: hisHints.sendersCa.en,
      },
    ];
  return [];
}

/**
 * @param saved The saved interfaces, which may include the one that the input replaces.
 * @param sampled The index of the operation of which a sample is taken. The mapping may then be unfinished.
 * @returns The config with its defaults and the secrets that it keeps.
 * @throws CONFIG_INVALID
 */
export function parseInterface(
  input: unknown,
  saved: readonly InterfaceConfig[],
  sampled?: number,
): InterfaceConfig {
  const kind = typeof input === 'object' && input !== null && 'kind' in input ? input.kind : undefined;
  const schema = InterfaceSchema.anyOf.find((form) => form.properties.kind.const === kind);
  if (schema === undefined) {
    const kinds = InterfaceSchema.anyOf.map((form) => form.properties.kind.const).join(', ');
    throw invalidConfig('interface', [
      { path: 'kind', problem: 'is unknown', fix: fillHint(configHints.useOneOf, { choices: kinds }) },
    ]);
  }
  const checked = checkAgainstSchema(schema, input);
  if (checked.problems.length > 0) throw invalidConfig('interface', checked.problems);
  const entered = checked.config as InterfaceConfig;
  const config = withSavedSecrets(
    entered,
    saved.find(({ id }) => id === entered.id),
  );
  const others = saved.filter(({ id }) => id !== config.id);
  const problems = [...checkKind(config), ...checkCertificates(config)];
  if ('operations' in config)
    problems.push(...(sampled === undefined ? checkMapping(config) : checkDraft(config, sampled)));
  if (sampled === undefined) problems.push(...checkAgainstOthers(config, others));
  if (problems.length > 0) throw invalidConfig('interface', problems);
  return config;
}
