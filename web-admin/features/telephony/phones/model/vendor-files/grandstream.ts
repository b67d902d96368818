/** For GXP and GRP phones. Each setting has one P-value for the first account and another for the second. Pure. */
import { EMERGENCY_RING_TEXT } from '#cluster/base/emergency-ring.js';
import { DIGIT_TIMEOUT_SECONDS, planDialling, type DialPlan } from './dial-plan.js';
import {
  elements,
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

/** The GXP21xx models number the modes of their fixed keys from 10, and those of all other keys from 0, as GRP does. */
const FIXED_KEYS = { GXP2130: 3, GXP2135: 8, GXP2140: 4, GXP2160: 6, GXP2170: 12 } as const;

/** The phone refuses a string that matches no rule, and its default has none for `*8*8005` or a login. */
function renderDialPlan({ complete, codeForms, isHashSend }: DialPlan): string {
  const withHash = isHashSend ? [] : codeForms.map((form) => `${form}#`);
  const rules = [...complete, 'N', '\\+N', ...codeForms, ...withHash];
  return `{ ${rules.join(' | ').replaceAll('N', 'x+')} }`;
}

function keySettings(phone: Phone, userAgent: string): Settings {
  const [, fixedKeys = 0] = Object.entries(FIXED_KEYS).find(([model]) => userAgent.includes(model)) ?? [];
  return keysOf(phone).flatMap(({ number, label, code, line }): Settings => {
    // The P-values of keys 1 to 6 lie in two other ranges than those of the later keys.
    const at = (ofKey1: number, ofKey7: number): string =>
      `P${String(number < 7 ? ofKey1 + 2 * (number - 1) : ofKey7 + 4 * (number - 7))}`;
    return [
      // Speed dial. Accounts are numbered from 0.
      [at(1363, 23_800), number <= fixedKeys ? 10 : 0],
      [at(1364, 23_801), line - 1],
      [at(1465, 23_802), label],
      [at(1466, 23_803), code],
    ];
  });
}

export function renderGrandstream(phone: Phone, { url, userAgent }: FileRequest): string {
  const { mac, extension, user, password, port, isEncrypted } = phone;
  const dialPlan = planDialling(phone);
  const account = ({ number, label, servers }: Line): Settings => {
    const [first = '', second = ''] = servers.map((server) => `${server}:${String(port)}`);
    const values = {
      active: [271, 401, 1],
      name: [270, 417, label],
      server: [47, 402, first],
      secondServer: [2312, 2412, second],
      user: [35, 404, user],
      authUser: [36, 405, user],
      password: [34, 406, password],
      displayName: [3, 407, extension],
      expiresMinutes: [32, 412, 2],
      transport: [130, 448, isEncrypted ? 2 : 0],
      srtp: [183, 443, isEncrypted ? 2 : 0],
      // With TLS the default is "sips", which would also demand TLS on the other leg of a call.
      uriScheme: [2329, 2429, 0],
      // The first rule of "Match Incoming Caller ID", which also matches the text of Alert-Info.
      ringRule: [1488, 1494, EMERGENCY_RING_TEXT],
      ringTone: [1489, 1495, 3],
      retrySeconds: [138, 471, RETRY_SECONDS],
      subscribesToMwi: [99, 415, 1],
      dialPlan: [290, 459, renderDialPlan(dialPlan)],
      digitTimeoutSeconds: [85, 491, DIGIT_TIMEOUT_SECONDS],
      isHashSend: [72, 492, Number(dialPlan.isHashSend)],
      // The phone would execute its own star codes instead of sending them.
      hasLocalCodes: [191, 420, 0],
      // "Disable Call Waiting": 1 is "No".
      callWaiting: [26_063, 26_163, 1],
    } as const;
    return Object.values(values).map(([one, two, value]) => [`P${String(number === 1 ? one : two)}`, value]);
  };
  const settings: Settings = [
    // Provision over HTTPS from this server, and ignore DHCP options 43 and 66 from now on.
    ['P212', 2],
    ['P237', url],
    ['P145', 0],
    // Accept a resync without a challenge, as the other vendors do. It only makes the phone fetch its own URL.
    ['P4428', 1],
    ['P1362', phone.language],
    ['P64', 'customize'],
    // As in POSIX, the offset is positive west of Greenwich.
    ['P246', `MTZ${formatOffset(-phone.utcOffsetMinutes)}`],
    ...keySettings(phone, userAgent),
    ...linesOf(phone).flatMap(account),
  ];
  const config = `<config version="1">\n${elements(settings)}</config>\n`;
  return `${XML_DECLARATION}<gs_provision version="1">\n<mac>${mac}</mac>\n${config}</gs_provision>\n`;
}
