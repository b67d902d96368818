/** Makes a PAdES B-T document (ETSI EN 319 142-1): lays it out, signs it, time-stamps the signature and verifies the result. */
import { Attribute, SignedAndUnsignedAttributes, type ContentInfo } from 'pkijs';
import type { SignedPdf } from '#cluster/contracts/consents.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import type { SigningConfig } from '../consent-settings.js';
import { OID, signCms, toContentInfo, toDer } from './cms.js';
import type { SignJob } from './jobs.js';
import { layOutDocument } from './lay-out-document.js';
import { endWithSignature } from './pdf-signature.js';
import { remoteKey } from './remote-key.js';
import { softwareKey, type SigningKey } from './signing-key.js';
import { fetchTimeStamp } from './time-stamp.js';
import { tokenKey } from './token-key.js';
import { verifyPdf } from './verify-pdf.js';

type OpenKey = (config: SigningConfig, connector: Connector) => SigningKey | Promise<SigningKey>;

const PROVIDERS: Readonly<Record<ConsentSettings['provider'], OpenKey>> = {
  demo: ({ demoCa }) => softwareKey(demoCa.signer, demoCa.root),
  pkcs11: ({ settings }) => tokenKey(settings),
  remote: ({ settings }, connector) => remoteKey(connector, settings),
};

async function step<T>(name: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    throw new Error(`${name} failed`, { cause });
  }
}

/** @throws Unless the result is valid. */
export async function signDocument(job: SignJob, connector: Connector): Promise<SignedPdf> {
  const { config, isRetry, nowWallMs } = job;
  const { provider, trustedRoots = '' } = config.settings;
  const stamp = (data: Uint8Array): Promise<ContentInfo> =>
    step('the time-stamp service', () => fetchTimeStamp(connector, config, data, nowWallMs));
  if (isRetry) await stamp(Buffer.from('connection test'));
  const file = await endWithSignature(await layOutDocument(job), nowWallMs, async (content) => {
    const { signed, signer } = await step('the signing provider', async () =>
      signCms(await PROVIDERS[provider](config, connector), content),
    );
    const token = await stamp(signer.signature.valueBlock.valueHexView);
    const attributes = [new Attribute({ type: OID.timeStampToken, values: [token.toSchema()] })];
    signer.unsignedAttrs = new SignedAndUnsignedAttributes({ type: 1, attributes });
    return toDer(toContentInfo(signed));
  });
  const verified = await verifyPdf(
    file,
    provider === 'demo' ? `${trustedRoots}\n${config.demoCa.root}` : trustedRoots,
  );
  if ('cause' in verified)
    throw new Error(`the new signature does not verify (${verified.verification.result})`, {
      cause: verified.cause,
    });
  return { ...verified, pdf: file.toString('base64') };
}
