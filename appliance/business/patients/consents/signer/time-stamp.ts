/** Gets RFC 3161 time stamps. verify-pdf.ts checks their imprint, signature and certificate. */
import { randomBytes } from 'node:crypto';
import { Integer, type OctetString } from 'asn1js';
import {
  AlgorithmIdentifier,
  MessageImprint,
  SignedData,
  TimeStampReq,
  TimeStampResp,
  TSTInfo,
  type ContentInfo,
} from 'pkijs';
import type { Connector } from '#cluster/outbound/connector.js';
import { basicAuthorization, sendHttp } from '#cluster/outbound/http.js';
import type { SigningConfig } from '../consent-settings.js';
import { OID, sha256Of, signCms, toContentInfo, toDer } from './cms.js';
import { softwareKey } from './signing-key.js';

const TIMEOUT_MS = 8000;
/** From the arc that ITU-T X.660 reserves for examples. */
const DEMO_POLICY = '2.999.1';

/** The first byte keeps it positive and its encoding minimal. */
const randomInteger = (): Integer => new Integer({ valueHex: randomBytes(12).fill(0x40, 0, 1) });

export function parseTimeStamp(token: ContentInfo): { readonly signed: SignedData; readonly info: TSTInfo } {
  const signed = new SignedData({ schema: token.content as unknown });
  const { eContentType, eContent } = signed.encapContentInfo;
  if (eContentType !== OID.timeStampInfo || eContent === undefined) throw new Error('it is not a time stamp');
  return { signed, info: TSTInfo.fromBER(eContent.getValue()) };
}

function imprintOf(hashedMessage: OctetString): MessageImprint {
  return new MessageImprint({
    hashAlgorithm: new AlgorithmIdentifier({ algorithmId: OID.sha256 }),
    hashedMessage,
  });
}

/** Returns a time-stamp token for `data`. Without a service, the demo CA stamps it with this node's time. */
export async function fetchTimeStamp(
  connector: Connector,
  { settings, demoCa }: SigningConfig,
  data: Uint8Array,
  nowWallMs: number,
): Promise<ContentInfo> {
  const { timeStampUrl, timeStampUsername: username, timeStampPassword = '' } = settings;
  const messageImprint = imprintOf(sha256Of(data));
  if (timeStampUrl === undefined) {
    const genTime = new Date(nowWallMs - (nowWallMs % 1000));
    const info = new TSTInfo({
      version: 1,
      policy: DEMO_POLICY,
      messageImprint,
      serialNumber: randomInteger(),
      genTime,
    });
    const { signed } = await signCms(
      softwareKey(demoCa.timeStamper, demoCa.root),
      toDer(info),
      OID.timeStampInfo,
    );
    return toContentInfo(signed);
  }
  const nonce = randomInteger();
  const { status, body } = await sendHttp(connector, {
    method: 'POST',
    url: new URL(timeStampUrl),
    headers: {
      'content-type': 'application/timestamp-query',
      ...(username !== undefined && { authorization: basicAuthorization(username, timeStampPassword) }),
    },
    body: toDer(new TimeStampReq({ version: 1, messageImprint, nonce, certReq: true })),
    tls: { ca: settings.caCertificate },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  if (status !== 200) throw new Error(`it answered HTTP ${String(status)}`);
  const { status: outcome, timeStampToken: token } = TimeStampResp.fromBER(new Uint8Array(body));
  if (token === undefined) throw new Error(`it refused the request with status ${String(outcome.status)}`);
  if (parseTimeStamp(token).info.nonce?.toBigInt() !== nonce.toBigInt())
    throw new Error('it answered another request');
  return token;
}
