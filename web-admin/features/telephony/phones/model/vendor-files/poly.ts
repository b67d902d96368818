/** For VVX, CCX and Edge E phones with UC Software. Pure. */
import { EMERGENCY_RING_TEXT } from '#cluster/base/emergency-ring.js';
import { DIGIT_TIMEOUT_SECONDS, planDialling, type DialPlan } from './dial-plan.js';
import {
  EXPIRES_SECONDS,
  keysOf,
  linesOf,
  prefixed,
  XML_DECLARATION,
  type FileRequest,
  type Line,
  type Phone,
  type Settings,
} from './settings.js';

/** The least that the phone accepts. */
const RETRY_SECONDS = 10;

/** The default digit map is North American, and sends a string as soon as it matches or can no longer match. */
function dialSettings({ complete, codeForms }: DialPlan): Settings {
  const open = ['N', '+N', ...codeForms].map((form) => form.replaceAll('N', 'xx.'));
  const rules = [...complete, ...open.flatMap((rule) => [`${rule}T`, `${rule}#`])];
  return prefixed('dialplan.', [
    ['digitmap', rules.join('|')],
    ['digitmap.timeOut', rules.map(() => DIGIT_TIMEOUT_SECONDS).join('|')],
    // Wait for the Send key.
    ['impossibleMatchHandling', 2],
    ['removeEndOfDial', 1],
  ]);
}

function keySettings(phone: Phone): Settings {
  // A macro cannot name the line on which it dials, so there are no keys for the DR site.
  const onFirstLine = keysOf(phone).filter(({ line }) => line === 1);
  const keys = onFirstLine.flatMap(({ label, code, isForCalls }, index) =>
    prefixed(`softkey.${String(index + 1)}.`, [
      ['enable', 1],
      ['label', label],
      ['action', `${code}$Tinvite$`],
      ['use.idle', Number(!isForCalls)],
      ['use.active', Number(isForCalls)],
      ['use.hold', Number(isForCalls)],
    ]),
  );
  return [['feature.enhancedFeatureKeys.enabled', 1], ...keys];
}

export function renderPoly(phone: Phone, { url }: FileRequest): string {
  const { extension, user, password, port, isEncrypted } = phone;
  const srtp = Number(isEncrypted);
  const registration = ({ number, label, servers }: Line): Settings =>
    prefixed(`reg.${String(number)}.`, [
      ['address', user],
      ['label', label],
      ['displayName', extension],
      ['auth.userId', user],
      ['auth.password', password],
      ...servers.flatMap((address, index) =>
        prefixed(`server.${String(index + 1)}.`, [
          ['address', address],
          ['port', port],
          ['transport', isEncrypted ? 'TLS' : 'UDPOnly'],
          ['expires', EXPIRES_SECONDS],
          ['register', 1],
          ['registerRetry.baseTimeOut', RETRY_SECONDS],
        ]),
      ),
      ['srtp.enable', srtp],
      ['srtp.offer', srtp],
      ['srtp.require', srtp],
    ]);
  const device = { 'prov.serverType': 'HTTPS', 'prov.serverName': url, 'dhcp.bootSrvUseOpt': 'Static' };
  const settings: Settings = [
    ['device.set', 1],
    // A device parameter is ignored without its ".set" companion.
    ...Object.entries(device).flatMap(([key, value]) =>
      prefixed(`device.${key}`, [
        ['', value],
        ['.set', 1],
      ]),
    ),
    ['voIpProt.SIP.alertInfo.1.value', EMERGENCY_RING_TEXT],
    ['voIpProt.SIP.alertInfo.1.class', 'custom1'],
    ['se.rt.custom1.type', 'ring'],
    ['se.rt.custom1.ringer', 'ringer9'],
    ['se.rt.custom1.callWait', 'callWaitingLong'],
    ['tcpIpApp.sntp.gmtOffset', phone.utcOffsetMinutes * 60],
    ['tcpIpApp.sntp.gmtOffset.overrideDHCP', 1],
    ['tcpIpApp.sntp.daylightSavings.enable', 0],
    ['call.callWaiting.enable', 1],
    ['msg.mwi.1.subscribe', extension],
    ...dialSettings(planDialling(phone)),
    // A language other than English needs a dictionary from Poly's firmware, which Wardline does not serve.
    ...keySettings({ ...phone, language: 'en' }),
    ...linesOf(phone).flatMap(registration),
  ];
  const attributes = settings.map(([key, value]) => `  ${key}="${String(value)}"\n`).join('');
  return `${XML_DECLARATION}<polycomConfig>\n<wardline\n${attributes}/>\n</polycomConfig>\n`;
}
