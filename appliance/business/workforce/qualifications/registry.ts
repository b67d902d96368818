/** Checks licences against the hospital's registry endpoint (docs/integrator/licence-registry.md). */
import { nowOf } from '#cluster/base/clock.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { revisionOf } from '#cluster/base/sha256.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { sendHttp } from '#cluster/outbound/http.js';
import { trustsNewCa } from '#cluster/outbound/new-ca.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { RegistryResult } from '#cluster/schema/qualifications.js';
import type { DataContext } from '../../base/context.js';
import type { QualificationContext } from './access.js';
import { detailsOf, planSetting, TOUCH, type LicenceRow } from './qualification-store.js';
import { RegistryInput } from './schemas.js';

/** A field is empty if it is not used. */
type Registry = Required<RegistryInput>;

interface Question {
  readonly number: string;
  readonly name: string;
  readonly scope: string;
  readonly expiresOn: string;
}

const TIMEOUT_MS = 5000;
const RESPONSE_BYTES_MAX = 64 * 1024;
const SELECT = "SELECT json FROM qualification_settings WHERE name = 'registry' AND json <> ''";

export async function hasRegistry(context: DataContext): Promise<boolean> {
  return (await context.store.readLatest([SELECT])).length > 0;
}

export async function readRegistryRevision(context: DataContext): Promise<string> {
  return revisionOf(await context.store.readLatest([SELECT]));
}

/** @throws DATA_KEY_WRONG, DATA_KEY_DAMAGED_VALUE */
export async function findRegistry(context: DataContext): Promise<Registry | undefined> {
  const [row] = await context.store.readLatest([SELECT]);
  return row && (JSON.parse(context.dataKey.decrypt('qualification_settings.json', row.json)) as Registry);
}

/** An empty URL removes the registry. The stored Authorization header is kept only for the same address and CA. */
export async function saveRegistry(context: DataContext, input: RegistryInput): Promise<void> {
  const { url, caCertificate = '' } = input;
  const before = await findRegistry(context);
  const authorization = input.authorization ?? (before?.url === url ? before.authorization : '');
  if (input.authorization === undefined && authorization !== '' && trustsNewCa(before ?? {}, input))
    throw badField('authorization', 'it is missing', requestHints.newCa.en);
  const registry = JSON.stringify({ url, authorization, caCertificate });
  const json = url === '' ? '' : context.dataKey.encrypt('qualification_settings.json', registry);
  return context.store.write([planSetting(context, 'registry', json)]);
}

export async function askRegistry(
  connector: Connector,
  { url, authorization, caCertificate }: Registry,
  question: Question,
): Promise<string> {
  const request = {
    method: 'POST',
    url: new URL(url),
    headers: {
      'content-type': 'application/json; charset=utf-8',
      ...(authorization !== '' && { authorization }),
    },
    body: JSON.stringify(question),
    tls: caCertificate === '' ? {} : { ca: caCertificate },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  } as const;
  const { status, body } = await sendHttp(connector, request, RESPONSE_BYTES_MAX);
  if (status !== 200) throw new Error(`HTTP ${String(status)}`);
  return body.toString();
}

/** The errors never quote the response, so the endpoint cannot be used to read other servers. */
function parseResult(text: string, question: Question): RegistryResult {
  let answer: { readonly number?: unknown; readonly status?: unknown; readonly expiresOn?: unknown } | null;
  try {
    answer = JSON.parse(text.replace(/^\uFEFF/, '')) as typeof answer;
  } catch {
    throw new Error('the response is not JSON');
  }
  if (answer?.number !== question.number)
    throw new Error('"number" in the response is not the one requested');
  const { status, expiresOn } = answer;
  if (status === 'valid')
    return (expiresOn ?? question.expiresOn) === question.expiresOn ? 'valid' : 'expiryDiffers';
  if (status === 'revoked' || status === 'suspended') return 'revoked';
  if (status === 'notFound') return status;
  throw new Error('"status" in the response is not valid, revoked, suspended or notFound');
}

/**
 * Asks the registry and records its answer. `valid` counts as a re-verification but never as the first one, and only
 * `revoked` stops calls: an outage or a gap in the registry's data is left to a person.
 * @param accountId The user who asked, or empty for the scheduled check.
 * @throws The errors of the store and the data key.
 */
export async function checkWithRegistry(
  context: QualificationContext,
  registry: Registry,
  licence: LicenceRow,
  name: string,
  accountId: string,
): Promise<{ readonly result: RegistryResult; readonly problem: string }> {
  const question = {
    number: detailsOf(context, licence).number,
    name,
    scope: licence.scope,
    expiresOn: licence.expires_on,
  };
  const { result, problem } = await askRegistry(context.connector, registry, question)
    .then((text) => ({ result: parseResult(text, question), problem: '' }))
    .catch((error: unknown) => ({
      result: 'failed' as const,
      problem: (error as Error).message.slice(0, 200),
    }));
  const update = (changes: string, condition: string): Statement => [
    `UPDATE licences SET ${changes}, ${TOUCH} WHERE licence_id = ?2 AND ${condition}`,
    nowOf(context.clock),
    licence.licence_id,
  ];
  const effects: Partial<Record<RegistryResult, Statement>> = {
    valid: update("verified_wall_ms = ?1, decided_by = '', comment = ''", "state = 'verified'"),
    revoked: update("state = 'revoked', decided_by = '', comment = ''", "state IN ('pending', 'verified')"),
  };
  const effect = effects[result];
  await context.store.write([
    update(`registry_result = '${result}', registry_wall_ms = ?1`, 'true'),
    ...(effect ? [effect] : []),
  ]);
  // An outage would otherwise fill the audit log.
  if (result !== 'failed' || accountId !== '')
    context.audit(accountId, 'licenceRegistryChecked', licence.agent_id, 'done', {
      licence: licence.licence_id,
      registryResult: result,
    });
  return { result, problem };
}
