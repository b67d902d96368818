/** The one web service of the reference HIS: SOAP 1.1, with a method that takes a service code and XML in a string. */
import type { IncomingMessage } from 'node:http';
import { DOMParser, onWarningStopParsing } from '@xmldom/xmldom';
import type { Pool } from 'pg';
import { REFERENCE_ACCOUNT } from './interfaces.js';

export interface ServiceRequest {
  readonly code: string;
  readonly xml: string;
  readonly field: (name: string) => string;
}

interface Trade {
  /** The required elements, in the order of the statement's parameters. */
  readonly takes: Readonly<Record<string, RegExp>>;
  /** It returns no row if the request is refused. */
  readonly sql: string;
  readonly refusal: string;
}

const SOAP = 'http://schemas.xmlsoap.org/soap/envelope/';
const SERVICE = 'http://tempuri.org/';
const [NUMBER, PATIENT] = [/^\d{1,9}$/, /^P\d{7}$/];

const changeTo = (state: 1 | 9): Trade => ({
  takes: { YYH: NUMBER, BRID: PATIENT },
  sql: `UPDATE appointment SET state = ${String(state)} WHERE id = $1 AND patient = $2 AND state IN (0, 1) RETURNING id AS yyh`,
  refusal: '预约不存在或已取消',
});

const TRADES = new Map<string, Trade>(
  Object.entries({
    PING: { takes: {}, sql: 'SELECT', refusal: '' },
    BOOK: {
      takes: { PBID: NUMBER, BRID: PATIENT, GHF: /^\d+\.\d\d$/, JZRQ: /^\d{4}-\d\d-\d\d$/ },
      sql: `INSERT INTO appointment (patient, session, position)
        SELECT p.id, s.id, place FROM session s, patient p, generate_series(1, places) place
        WHERE s.id = $1 AND p.id = $2 AND fee = $3 AND day = $4 AND NOT is_stopped
          AND place NOT IN (SELECT position FROM appointment WHERE session = $1 AND state <> 9)
        ORDER BY place LIMIT 1 ON CONFLICT DO NOTHING RETURNING id AS yyh`,
      refusal: '号源已满、已停诊、重复预约，或与排班不符',
    },
    CONFIRM: changeTo(1),
    CANCEL: changeTo(9),
    // It does not look for an existing record, so a careless client registers a patient twice.
    REGISTER: {
      takes: {
        XM: /^.{2,30}$/,
        XB: /^[12]$/,
        CSRQ: /^\d{4}-\d\d-\d\d$/,
        SFZH: /^\d{17}[\dX]$/,
        SJHM: /^1\d{10}$/,
        CZSJ: /^[\d-]{10} [\d:]{8}$/,
      },
      sql: `INSERT INTO patient (id, name, sex, born, id_number, mobile, changed)
        VALUES ('P' || (SELECT 9000000 + count(*) FROM patient), $1, $2, $3, $4, $5, $6) RETURNING id AS brid`,
      refusal: '',
    },
  }),
);

const parse = (xml: string) =>
  new DOMParser({ onError: onWarningStopParsing }).parseFromString(xml, 'text/xml');

const envelope = (body: string): string =>
  `<?xml version="1.0" encoding="utf-8"?><soap:Envelope xmlns:soap="${SOAP}"><soap:Body>${body}</soap:Body></soap:Envelope>`;

export const CLIENT_FAULT = envelope(
  '<soap:Fault><faultcode>soap:Client</faultcode><faultstring>服务器无法读取请求</faultstring></soap:Fault>',
);

/** @throws Unless the method, the headers, the namespaces and both layers of XML are right. */
export function parseRequest({ method, url, headers }: IncomingMessage, body: string): ServiceRequest {
  const isAddressed =
    method === 'POST' && url === '/Booking.asmx' && headers['soapaction'] === `"${SERVICE}Process"`;
  if (!isAddressed || !/^text\/xml; ?charset=utf-8$/i.test(headers['content-type'] ?? ''))
    throw new Error('the request is not for this service');
  const call = parse(body)
    .getElementsByTagNameNS(SOAP, 'Body')
    .item(0)
    ?.getElementsByTagNameNS(SERVICE, 'Process')
    .item(0);
  const [code = '', xml = ''] = ['code', 'xml'].map(
    (name) => call?.getElementsByTagNameNS(SERVICE, name).item(0)?.textContent ?? '',
  );
  const inner = parse(xml);
  return { code, xml, field: (name) => inner.getElementsByTagName(name).item(0)?.textContent ?? '' };
}

async function carryOut(owner: Pool, { code, field }: ServiceRequest): Promise<object> {
  const trade = TRADES.get(code);
  if (field('KEY') !== REFERENCE_ACCOUNT.serviceKey) return { code: -1, msg: '授权失败' };
  if (trade === undefined) return { code: -2, msg: '交易代码不存在' };
  const [wrong] = Object.entries(trade.takes).find(([name, format]) => !format.test(field(name))) ?? [];
  if (wrong !== undefined) return { code: -3, msg: `参数错误：${wrong}` };
  const [row] = (await owner.query<{ yyh?: number }>(trade.sql, Object.keys(trade.takes).map(field))).rows;
  if (row === undefined) return { code: -4, msg: trade.refusal };
  const visit = await owner.query<object>('SELECT jzrq::text, jzsd, jzxh FROM v_appointment WHERE yyh = $1', [
    row.yyh,
  ]);
  return { code: 0, msg: '成功', ...row, ...visit.rows[0] };
}

/** Returns the response. A refusal is a result code under HTTP 200. */
export async function answerRequest(owner: Pool, request: ServiceRequest): Promise<string> {
  const elements = Object.entries(await carryOut(owner, request)).map(
    ([name, value]) => `<${name.toUpperCase()}>${String(value)}</${name.toUpperCase()}>`,
  );
  const result = `<Response>${elements.join('')}</Response>`.replaceAll('<', '&lt;');
  return envelope(
    `<ProcessResponse xmlns="${SERVICE}"><ProcessResult>${result}</ProcessResult></ProcessResponse>`,
  );
}
