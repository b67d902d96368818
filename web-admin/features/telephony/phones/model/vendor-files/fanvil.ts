/** For the V series and the X-U series, which read `sysConf`. Older models read only `VOIP_CONFIG_FILE`. Pure. */
import { EMERGENCY_RING_TEXT } from '#cluster/base/emergency-ring.js';
import { DIGIT_TIMEOUT_SECONDS, numberRules, planDialling } from './dial-plan.js';
import {
  elements,
  EXPIRES_SECONDS,
  formatOffset,
  keysOf,
  linesOf,
  RETRY_SECONDS,
  XML_DECLARATION,
  type FileRequest,
  type Line,
  type Phone,
  type Settings,
} from './settings.js';

function section(name: string, content: string, index?: number): string {
  return `<${name}${index === undefined ? '' : ` index="${String(index)}"`}>\n${content}</${name}>\n`;
}

function renderRule([number, rule]: readonly [number, string | undefined]): string {
  const settings = elements([
    // No source says what an empty rule matches, so an unused one holds a number that nobody dials.
    ['Number', rule ?? String(number).padStart(20, '0')],
    // Send an outgoing call as soon as it matches, on any line.
    ['ApplyToCall', 0],
    ['MatchToSend', 1],
    ['Line', -1],
  ]);
  return section('dialplan', settings, number);
}

function renderCall(phone: Phone): string {
  const dialPlan = planDialling(phone);
  // The phone bars nothing by default, and sends any other number at # or after the timeout.
  const dialling = elements([
    ['DialbyPound', Number(dialPlan.isHashSend)],
    ['DialFixedLength', 0],
    ['DialbyTimeout', 1],
    ['DialTimeoutvalue', DIGIT_TIMEOUT_SECONDS],
  ]);
  const ring = elements([
    ['Text', EMERGENCY_RING_TEXT],
    // On every line.
    ['Line', -1],
    ['RingType', 'Type 4'],
  ]);
  return [
    section('port', elements([['CallWaiting', 1]]), 1),
    section('basic', dialling),
    ...numberRules(dialPlan).map(renderRule),
    section('alertInfo', ring, 1),
  ].join('');
}

function renderLocale({ language, utcOffsetMinutes }: Phone): string {
  const date = elements([
    // In quarters of an hour.
    ['TimeZone', utcOffsetMinutes / 15],
    ['TimeZoneName', `UTC${formatOffset(utcOffsetMinutes)}`],
    ['EnableDST', 0],
  ]);
  const display = elements([['DefaultLanguage', language === 'zh' ? 'cn' : 'en']]);
  return `${section('display', display)}${section('date', date)}`;
}

function renderKeys(phone: Phone): string {
  const keys = keysOf(phone).map(({ number, label, code, line }) => {
    // A memory key that speed-dials.
    const key = elements([
      ['Type', 1],
      ['Value', `${code}@${String(line)}/f`],
      ['Title', label],
    ]);
    return section('Fkey', key, number);
  });
  return section('dssSide', keys.join(''), 1);
}

export function renderFanvil(phone: Phone, { url }: FileRequest): string {
  const { user, password, port, isEncrypted } = phone;
  const transport = isEncrypted ? 3 : 0;
  const line = ({ number, label, servers: [first = '', second = ''] }: Line): string => {
    const settings: Settings = [
      ['PhoneNumber', user],
      ['DisplayName', label],
      ['RegisterAddr', first],
      ['RegisterPort', port],
      ['RegisterUser', user],
      ['RegisterPswd', password],
      ['RegisterTTL', EXPIRES_SECONDS],
      ['Transport', transport],
      ['BackupAddr', second],
      ['BackupPort', port],
      ['BackupTransport', transport],
      ['BackupTTL', EXPIRES_SECONDS],
      ['MediaCrypto', Number(isEncrypted)],
      // SRTP is mandatory, not opportunistic.
      ['EnableOSRTP', 0],
      // TLS 1.2, the oldest version that the SIP engine accepts. Older firmware defaults to 1.0.
      ['TLSVersion', 2],
      ['DTMFMode', 1],
      ['EnableReg', 1],
    ];
    return section('line', elements(settings), number);
  };
  const source = elements([
    ['FlashServerIP', `https://${url}`],
    ['FlashFileName', '$mac.cfg'],
    // HTTPS, at each start.
    ['FlashProtocol', 5],
    ['FlashMode', 1],
    ['pnp', '<PNPEnable>0</PNPEnable>'],
    ['opt', '<DHCPOption>0</DHCPOption>'],
  ]);
  const sip = elements([
    ['RegFailInterval', RETRY_SECONDS],
    ['NotifyReboot', 0],
  ]);
  const sections = [
    elements([['Version', '2.0000000000']]),
    // The time server comes from DHCP.
    section('net', elements([['DHCPAutoTime', 1]])),
    section('ap', source),
    section('sip', `${sip}${linesOf(phone).map(line).join('')}`),
    section('call', renderCall(phone)),
    section('phone', renderLocale(phone)),
    section('dsskey', renderKeys(phone)),
  ];
  return `${XML_DECLARATION}${section('sysConf', sections.join(''))}`;
}
