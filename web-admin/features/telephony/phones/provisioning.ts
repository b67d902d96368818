/**
 * Serves desk phones their configuration. A MAC address is printed on the phone and visible on the LAN, so it proves
 * nothing. A device gets its files either with its own secret key in the URL, or from the IP address for which an operator
 * has just approved it. The files contain that URL, and its first use ends the approval (docs/adr/0060).
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { isOperatingError } from '#cluster/base/errors.js';
import type { PhoneProfile, PhoneSecrets } from '#cluster/contracts/call-control-devices.js';
import type { Statement } from '#cluster/store/store-port.js';
import { panelErrors } from '#web-admin/errors.js';
import type { DeviceRequest } from './schemas.js';
import { deviceErrors } from './errors.js';
import type { Parts } from './feature.js';
import { findMac, renderPhoneFile } from './model/phone-files.js';
import type { Phone } from './model/vendor-files/settings.js';

const APPROVAL_MS = 1_800_000;
/** Anyone can send these requests, and each one reaches call control and the store. */
const PER_SECOND_MAX = { address: 10, all: 50 };
/** Further unknown devices of the same second share one commit, so that a flood cannot occupy the store. */
const NOTES_PER_SECOND_MAX = 3;
const WAITING_MAX = 500;
const USER_AGENT_LENGTH_MAX = 120;
const HOST = /^[A-Za-z0-9.-]{1,253}(:\d{1,5})?$/;

const TABLE = 'provisioning_requests';
const NOTE = `INSERT INTO ${TABLE} (mac, address, user_agent, seen_wall_ms, is_served) VALUES (?, ?, ?, ?, ?)
  ON CONFLICT (mac, address) DO UPDATE
  SET user_agent = excluded.user_agent, seen_wall_ms = excluded.seen_wall_ms, is_served = excluded.is_served`;
const APPROVE = `INSERT INTO ${TABLE} (mac, address, user_agent, seen_wall_ms, approved_key, approved_until_wall_ms)
  VALUES (?, ?, '', ?, ?, ?) ON CONFLICT (mac, address) DO UPDATE
  SET is_served = 0, approved_key = excluded.approved_key, approved_until_wall_ms = excluded.approved_until_wall_ms`;
const END_APPROVALS = `UPDATE ${TABLE} SET approved_until_wall_ms = 0 WHERE mac = ?`;
const FORGET_OTHER_ADDRESSES = `DELETE FROM ${TABLE} WHERE mac = ? AND address <> ? AND is_served = 1`;
const PRUNE = `DELETE FROM ${TABLE} WHERE is_served = 0 AND approved_until_wall_ms < ? AND rowid NOT IN
  (SELECT rowid FROM ${TABLE} WHERE is_served = 0 ORDER BY seen_wall_ms DESC LIMIT ${String(WAITING_MAX)})`;
const LIST = `SELECT mac, address, user_agent AS userAgent, seen_wall_ms AS seenWallMs,
    CASE WHEN is_served = 1 THEN 'provisioned' WHEN approved_until_wall_ms > ? THEN 'approved' ELSE 'waiting' END AS state /* 'provisioned' | 'approved' | 'waiting' */
  FROM ${TABLE} ORDER BY seen_wall_ms DESC`;

const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest();

/** An approval names the key for which it was given, so it ends when the device is revoked or moves to another seat. */
const keyIdOf = ({ provisioningKey }: Phone): string => sha256(provisioningKey).toString('hex');

function isProvisioned(phone: PhoneSecrets & PhoneProfile): phone is Phone {
  return [phone.mac, phone.vendor, phone.password, phone.provisioningKey].every((one) => one !== undefined);
}

export class Provisioning {
  readonly #parts: Parts;
  /** The requests of the current second. */
  #counted = { second: 0, all: 0, notes: 0, byAddress: new Map<string, number>() };

  readonly #deferredNotes: Statement[] = [];

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** @throws PROVISIONING_NO_FILE, whatever the reason, so that the response reveals nothing about a MAC address. */
  async serve(
    request: FastifyRequest,
    reply: FastifyReply,
    name: string,
    key?: string,
  ): Promise<FastifyReply> {
    const { identity, clock } = this.#parts;
    const fileName = name.toLowerCase();
    const mac = findMac(fileName);
    const { host = '', 'user-agent': userAgent = '' } = request.headers;
    if (mac === undefined || !HOST.test(host)) throw deviceErrors.PROVISIONING_NO_FILE({});
    const address = request.ip.replace(/^::ffff:/, '');
    this.#count(address);
    const phone = await this.#findPhone(mac);
    const hasKey = phone !== undefined && timingSafeEqual(sha256(key ?? ''), sha256(phone.provisioningKey));
    const isAllowed = hasKey || (phone !== undefined && (await this.#isApproved(phone, address)));
    const file = isAllowed ? renderPhoneFile(phone, fileName, host, userAgent) : undefined;
    const nowMs = Math.floor(clock.wallMs());
    const note = (isServed: number): Statement => [
      NOTE,
      mac,
      address,
      userAgent.slice(0, USER_AGENT_LENGTH_MAX),
      nowMs,
      isServed,
    ];
    if (!isAllowed) await this.#noteWaiting(note(0), [PRUNE, nowMs]);
    if (phone === undefined || file === undefined) throw deviceErrors.PROVISIONING_NO_FILE({});
    if (file.hasSecrets) {
      identity.audit('', 'phoneProvisioned', phone.id, 'done', { mac, deviceAddress: address });
      if (hasKey) await this.#endApproval(mac);
      const ended: Statement[] = hasKey ? [[END_APPROVALS, mac]] : [];
      await this.#write([note(1), [FORGET_OTHER_ADDRESSES, mac, address], ...ended]);
    }
    return reply.type(`${file.type}; charset=utf-8`).send(file.content);
  }

  /**
   * Lets the device at this address fetch the phone's files without its key, for a limited time.
   * @returns The phone's MAC address.
   */
  async approve(id: string, address: string): Promise<string> {
    const { commands, store, seals, clock } = this.#parts;
    const phone = await commands.ask('calls', 'phoneSecrets', { id });
    if (!isProvisioned(phone)) throw deviceErrors.DEVICE_NOT_PROVISIONED({ extension: phone.extension });
    const { mac } = phone;
    const nowMs = Math.floor(clock.wallMs());
    await seals.put('phone_approvals', {
      mac,
      address,
      key_id: keyIdOf(phone),
      until_wall_ms: nowMs + APPROVAL_MS,
    });
    await store.writeOnce([
      [END_APPROVALS, mac],
      [APPROVE, mac, address, nowMs, keyIdOf(phone), nowMs + APPROVAL_MS],
    ]);
    return mac;
  }

  async listRequests(): Promise<DeviceRequest[]> {
    const { store, clock } = this.#parts;
    return [...(await store.readLatest([LIST, clock.wallMs()]))];
  }

  #count(address: string): void {
    const second = Math.floor(this.#parts.clock.monotonicMs() / 1000);
    if (second !== this.#counted.second) this.#counted = { second, all: 0, notes: 0, byAddress: new Map() };
    const { all, byAddress } = this.#counted;
    const own = byAddress.get(address) ?? 0;
    if (own >= PER_SECOND_MAX.address || all >= PER_SECOND_MAX.all)
      throw panelErrors.PANEL_TOO_MANY_REQUESTS({ seconds: 1 });
    byAddress.set(address, own + 1);
    this.#counted.all += 1;
  }

  async #noteWaiting(note: Statement, prune: Statement): Promise<void> {
    this.#counted.notes += 1;
    if (this.#counted.notes <= NOTES_PER_SECOND_MAX) await this.#write([note, prune]);
    else if (this.#deferredNotes.push(note) === 1)
      this.#parts.clock.schedule(1000, () => void this.#write([...this.#deferredNotes.splice(0), prune]));
  }

  async #findPhone(mac: string): Promise<Phone | undefined> {
    try {
      const phone = await this.#parts.commands.ask('calls', 'phoneSecrets', { mac });
      return isProvisioned(phone) ? phone : undefined;
    } catch (error) {
      if (isOperatingError(error, 'DEVICE_NOT_FOUND')) return undefined;
      throw error;
    }
  }

  /** Without the store's leader, nothing counts as approved. */
  async #isApproved(phone: Phone, address: string): Promise<boolean> {
    const { seals, clock } = this.#parts;
    const [keyId, nowMs] = [keyIdOf(phone), clock.wallMs()];
    const approval = (await seals.read('phone_approvals', 'weak').catch(() => [])).find(
      ({ mac }) => mac === phone.mac,
    );
    return approval?.address === address && approval.key_id === keyId && approval.until_wall_ms > nowMs;
  }

  async #endApproval(mac: string): Promise<void> {
    const { seals, log } = this.#parts;
    try {
      if ((await seals.read('phone_approvals', 'weak')).some((row) => row.mac === mac))
        await seals.update('phone_approvals', { mac }, () => undefined);
    } catch (error) {
      log.warn({ err: error }, 'cannot end the approval of a phone; it will expire');
    }
  }

  /** A device with its key is served even while the store is read-only. */
  async #write(statements: readonly Statement[]): Promise<void> {
    const { store, log } = this.#parts;
    await store.writeOnce(statements).catch((error: unknown) => {
      log.warn({ err: error }, 'cannot record a provisioning request');
    });
  }
}
