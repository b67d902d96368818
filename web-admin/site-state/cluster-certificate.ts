/** The panel's cluster certificate. The panel runs without it, and finds it as soon as it has been installed. */
import { X509Certificate } from 'node:crypto';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';

const WARNING_MS = 30 * DAY_MS;

export class ClusterCertificate<Credentials extends { readonly cert: string }> {
  readonly #read: () => Promise<Credentials>;
  readonly #node: string;
  readonly #clock: Clock;
  #loaded: { readonly credentials: Credentials; readonly expiresWallMs: number } | undefined;
  #problem: string | undefined;

  constructor(read: () => Promise<Credentials>, node: string, clock: Clock) {
    this.#read = read;
    this.#node = node;
    this.#clock = clock;
  }

  /** False if the certificate is missing or has expired, so that no recorder or vault can be reached. */
  get isUsable(): boolean {
    return this.#loaded !== undefined && this.#loaded.expiresWallMs > this.#clock.wallMs();
  }

  /**
   * Returns the credentials. The same object is returned until the certificate is close to expiry and was replaced.
   * @throws PKI_UNREADABLE
   */
  async get(): Promise<Credentials> {
    if (this.#loaded !== undefined && this.#loaded.expiresWallMs - this.#clock.wallMs() > WARNING_MS)
      return this.#loaded.credentials;
    try {
      const credentials = await this.#read();
      if (this.#loaded === undefined || credentials.cert !== this.#loaded.credentials.cert)
        this.#loaded = {
          credentials,
          expiresWallMs: Date.parse(new X509Certificate(credentials.cert).validTo),
        };
    } catch (error) {
      this.#problem = describeErrorChain(error);
      if (this.#loaded === undefined) throw error;
    }
    return this.#loaded.credentials;
  }

  alarms(): readonly FeatureAlarm[] {
    const node = this.#node;
    if (this.#loaded === undefined)
      return this.#problem === undefined
        ? []
        : [
            {
              code: 'clusterCertificateMissing',
              severity: 'critical',
              params: { node, detail: this.#problem },
            },
          ];
    const leftMs = this.#loaded.expiresWallMs - this.#clock.wallMs();
    if (leftMs > WARNING_MS) return [];
    const params = { node, days: String(Math.max(0, Math.floor(leftMs / DAY_MS))) };
    return [{ code: 'clusterCertificateExpiring', severity: leftMs > 0 ? 'warning' : 'critical', params }];
  }
}
