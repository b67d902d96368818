/** Parses the string forms in a configuration that matches the schema, and checks the rules that span fields. */
import { isSameHost } from '../message/ip-address.js';
import { parseSipUri } from '../message/sip-uri.js';
import { labelAddresses } from './address-labels.js';
import { findControl, findHostPort, findListen, splitServiceAddress } from './address-texts.js';
import type { ConfigProblems } from './config-problems.js';
import type {
  ContinuityConfig,
  ControlListen,
  EngineConfig,
  ServiceAddress,
  SipListen,
} from './engine-config.js';

type Replace<T, Fields> = Omit<T, keyof Fields> & Fields;

/** A configuration that matches `CONFIG_SCHEMA`, with its defaults filled in. */
export type ValidConfig = Replace<
  EngineConfig,
  {
    control: readonly (string | ControlListen)[];
    listen: readonly (string | SipListen)[];
    serviceAddresses: readonly (string | ServiceAddress)[];
    outboundProxy?: string;
    metrics?: string;
    continuity?: Replace<ContinuityConfig, { own: string; partner: string }>;
  }
>;

function validated<T>(parsed: T | undefined): T {
  if (parsed === undefined) throw new Error('the schema accepted a string that cannot be parsed');
  return parsed;
}

function addTlsProblem(problems: ConfigProblems, path: string): void {
  const fix = 'Add --key-file and --cert-file (tls.keyFile and tls.certFile).';
  problems.add(path, 'TLS requires a key and a certificate', fix);
}

/** The `tls:HOST:PORT` form uses the SIP key and certificate. */
function resolveControls({ control, tls }: ValidConfig, problems: ConfigProblems): ControlListen[] {
  return control.map((item, index) => {
    if (typeof item !== 'string') return item;
    const { host: address, port, isTls } = validated(findControl(item));
    if (isTls && tls) return { address, port, tls: { keyFile: tls.keyFile, certFile: tls.certFile } };
    if (isTls) addTlsProblem(problems, `control[${String(index)}]`);
    return { address, port };
  });
}

function isSameSocket(a: SipListen, b: SipListen): boolean {
  return a.port !== 0 && a.port === b.port && a.protocol === b.protocol && isSameHost(a.address, b.address);
}

function findDuplicates<T>(items: readonly T[], isSame: (a: T, b: T) => boolean): string[] {
  return items.flatMap((item, index) =>
    items.slice(0, index).some((earlier) => isSame(earlier, item)) ? [String(index)] : [],
  );
}

function findConflicts(config: EngineConfig, problems: ConfigProblems): void {
  const { listen, tls, serviceAddresses, requestHandlers, continuity } = config;
  for (const [index, { protocol }] of listen.entries())
    if (protocol === 'tls' && tls === undefined) addTlsProblem(problems, `listen[${String(index)}]`);
  for (const index of findDuplicates(listen, isSameSocket))
    problems.add(`listen[${index}]`, 'duplicate socket', 'Remove one of the two.');
  for (const index of findDuplicates(
    serviceAddresses,
    (a, b) => a.id === b.id || isSameHost(a.address, b.address),
  ))
    problems.add(`serviceAddresses[${index}]`, 'duplicate ID or address', 'Make both unique.');
  for (const index of findDuplicates(requestHandlers, (a, b) => a.method === b.method))
    problems.add(`requestHandlers[${index}].method`, 'duplicate method', 'Keep one handler per method.');
  if (config.flowLink !== undefined && config.proxyKeyFile === undefined)
    problems.add('flowLink', 'needs a key', 'Set proxyKeyFile to the same file on both nodes.');
  if (
    continuity &&
    continuity.own.host === continuity.partner.host &&
    continuity.own.port === continuity.partner.port
  )
    problems.add('continuity.partner', 'is the same as continuity.own', "Write the partner's endpoint.");
}

export function resolveConfig(valid: ValidConfig, problems: ConfigProblems): EngineConfig {
  const { outboundProxy, metrics, continuity, ...unchanged } = valid;
  const serviceAddresses = valid.serviceAddresses.map((item) =>
    typeof item === 'string' ? splitServiceAddress(item) : item,
  );
  const listens = valid.listen.map((item) =>
    typeof item === 'string' ? { ...validated(findListen(item)), localNets: [] } : item,
  );
  const config: EngineConfig = {
    ...unchanged,
    control: resolveControls(valid, problems),
    listen: labelAddresses(listens, serviceAddresses),
    serviceAddresses,
    ...(outboundProxy !== undefined && { outboundProxy: parseSipUri(outboundProxy) }),
    ...(metrics !== undefined && { metrics: validated(findHostPort(metrics)) }),
    ...(continuity && {
      continuity: {
        ...continuity,
        own: validated(findHostPort(continuity.own)),
        partner: validated(findHostPort(continuity.partner)),
      },
    }),
  };
  findConflicts(config, problems);
  return config;
}
