/** For T2, T4 and T5 phones (Auto Provisioning Guide, "Server Redundancy"). Pure. */
import { EMERGENCY_RING_TEXT } from '#cluster/base/emergency-ring.js';
import { DIGIT_TIMEOUT_SECONDS, numberRules, planDialling } from './dial-plan.js';
import {
  EXPIRES_SECONDS,
  formatOffset,
  keysOf,
  linesOf,
  prefixed,
  RETRY_SECONDS,
  type FileRequest,
  type Line,
  type Phone,
  type Settings,
} from './settings.js';

const SPEED_DIAL = 13;

export function renderYealink(phone: Phone, { url }: FileRequest): string {
  const { extension, user, password, port, isEncrypted, caUrl } = phone;
  // By default the phone rejects untrusted certificates, such as the nodes' self-signed ones.
  const trust: Settings =
    caUrl === undefined
      ? [['security.trust_certificates', 0]]
      : [
          ['trusted_certificates.url', caUrl],
          ['security.ca_cert', 2],
          ['security.trust_certificates', 1],
        ];
  const account = ({ number, label, servers }: Line): Settings =>
    prefixed(`account.${String(number)}.`, [
      ['enable', 1],
      ['label', label],
      ['display_name', extension],
      ['user_name', user],
      ['auth_name', user],
      ['password', password],
      ...servers.flatMap((address, index) =>
        prefixed(`sip_server.${String(index + 1)}.`, [
          ['address', address],
          ['port', port],
          ['transport_type', isEncrypted ? 2 : 0],
          ['expires', EXPIRES_SECONDS],
          ['retry_counts', 1],
        ]),
      ),
      // Register with both servers at once. A call goes to the second if the first does not respond.
      ['fallback.redundancy_type', 0],
      ['srtp_encryption', isEncrypted ? 2 : 0],
      ['subscribe_mwi', 1],
      // Keep-alives detect a connection that was lost in a takeover.
      ['nat.udp_update_enable', 1],
      ['nat.udp_update_time', 15],
      ['reg_fail_retry_interval', RETRY_SECONDS],
      // Show the identity in P-Asserted-Identity, which follows a transfer.
      ['cid_source', 4],
      ['cp_source', 0],
    ]);
  const dialPlan = planDialling(phone);
  const settings: Settings = [
    ...prefixed('static.', [
      ['auto_provision.server.url', `https://${url}`],
      ['auto_provision.dhcp_option.enable', 0],
      ['auto_provision.pnp_enable', 0],
      ...trust,
    ]),
    ['sip.notify_reboot_enable', 0],
    // Administrator's Guide, "Distinctive Ring Tones". Every model has Ring1.wav, the default, to Ring5.wav.
    ['distinctive_ring_tones.alert_info.1.text', EMERGENCY_RING_TEXT],
    ['distinctive_ring_tones.alert_info.1.ringer', 4],
    ['lang.gui', phone.language === 'zh' ? 'Chinese_S' : 'English'],
    ['local_time.time_zone', formatOffset(phone.utcOffsetMinutes)],
    ['local_time.summer_time', 0],
    ['call_waiting.enable', 1],
    // The phone bars nothing by default. %EMPTY% removes the rule of an earlier file.
    ...numberRules(dialPlan).map(
      ([number, rule = '%EMPTY%']) => [`dialplan.dialnow.rule.${String(number)}`, rule] as const,
    ),
    ['phone_setting.inter_digit_time', DIGIT_TIMEOUT_SECONDS],
    ['features.key_as_send', Number(dialPlan.isHashSend)],
    // By default, a speed-dial key that is pressed during a call transfers the caller instead of placing a new call.
    ['transfer.dsskey_deal_type', 0],
    ...keysOf(phone).flatMap(({ number, label, code, line }) =>
      prefixed(`linekey.${String(number)}.`, [
        ['type', SPEED_DIAL],
        ['line', line],
        ['value', code],
        ['label', label],
      ]),
    ),
    ...linesOf(phone).flatMap(account),
  ];
  return `#!version:1.0.0.1\n${settings.map(([key, value]) => `${key} = ${String(value)}\n`).join('')}`;
}
