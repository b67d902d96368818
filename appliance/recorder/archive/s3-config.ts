/** This node's S3 settings. They contain a secret, so they are kept in the recorder's folder and not in the store. */
import { isCertificate } from '#cluster/base/ca-file.js';
import type { Clock } from '#cluster/base/clock.js';
import type { Handlers } from '#cluster/base/contract.js';
import { findJsonFile, replaceFile } from '#cluster/base/durable-file.js';
import type { DatedS3Settings, S3BackupContract } from '#cluster/contracts/recorder-replication.js';
import type { S3Settings } from '#cluster/contracts/recorder.js';
import { archiveErrors } from './errors.js';
import type { BucketSettings } from './s3-bucket.js';
import { KeyedMutex } from './keyed-mutex.js';

function isEndpoint(text: string): boolean {
  return /^https?:\/\/[^/?#@\s]+\/?$/.test(text) && URL.canParse(text);
}

export class S3Config {
  readonly #path: string;
  readonly #clock: Clock;
  readonly #writes = new KeyedMutex();
  #current: DatedS3Settings;

  private constructor(path: string, clock: Clock, current: DatedS3Settings) {
    this.#path = path;
    this.#clock = clock;
    this.#current = current;
  }

  static async open(path: string, clock: Clock): Promise<S3Config> {
    const saved = (await findJsonFile(path)) as DatedS3Settings | undefined;
    return new S3Config(path, clock, saved ?? { settings: null, updatedWallMs: 0 });
  }

  get current(): DatedS3Settings {
    return this.#current;
  }

  get backupHandlers(): Handlers<S3BackupContract> {
    return {
      datedS3: () => this.#current,
      adoptS3: ({ dated }) => this.adopt(dated as DatedS3Settings).then(() => this.#current),
    };
  }

  /**
   * Checks settings from the panel, and fills in the stored secret if they have none.
   * @throws RECORDING_BAD_PARAM
   */
  parse(input: S3Settings): BucketSettings {
    const { endpoint, region, bucket, accessKeyId, caCertificate, ageDays } = input;
    const stored = this.#current.settings;
    const storedSecret = stored?.accessKeyId === accessKeyId ? stored.secretAccessKey : '';
    const secretAccessKey = input.secretAccessKey ?? storedSecret;
    const checks = [
      ['endpoint', isEndpoint(endpoint), 'an address without a path, such as https://s3.example.org:9000'],
      ['region', /^[\w-]+$/.test(region), 'a name such as us-east-1'],
      [
        'bucket',
        /^[a-z0-9][a-z0-9.-]+[a-z0-9]$/.test(bucket),
        '3 to 63 lower-case letters, digits, dots or hyphens',
      ],
      ['accessKeyId', /^[!-~]+$/.test(accessKeyId), 'an access key without spaces'],
      ['secretAccessKey', secretAccessKey !== '', 'the secret of this access key'],
      [
        'caCertificate',
        caCertificate === undefined || isCertificate(caCertificate),
        'a certificate in PEM format',
      ],
    ] as const;
    for (const [field, isValid, expected] of checks) {
      if (!isValid) throw archiveErrors.RECORDING_BAD_PARAM({ field, expected });
    }
    const settings = { endpoint, region, bucket, accessKeyId, secretAccessKey, ageDays };
    return caCertificate === undefined ? settings : { ...settings, caCertificate };
  }

  set(settings: BucketSettings | null): Promise<void> {
    const updatedWallMs = Math.max(this.#clock.wallMs(), this.#current.updatedWallMs + 1);
    return this.adopt({ settings, updatedWallMs });
  }

  /** Stores settings if they are newer than the current ones. */
  adopt(candidate: DatedS3Settings): Promise<void> {
    return this.#writes.run('', async () => {
      if (candidate.updatedWallMs <= this.#current.updatedWallMs) return;
      await replaceFile(this.#path, JSON.stringify(candidate));
      this.#current = candidate;
    });
  }
}
