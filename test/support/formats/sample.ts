/** Reads the frozen samples of what each release has stored. test/contract/formats/README.md describes them. */
import { execFileSync } from 'node:child_process';
import { createReadStream, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { SqliteDatabase } from '#cluster/archive/sqlite-database.js';
import { decryptBackup, readBackupKey } from '#cluster/openpgp/backup.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { KitFiles } from '#ops/backup/contract.js';
import { backupKeyName, openKit } from '#ops/backup/recovery-kit.js';
import { projectRoot } from '../project-files.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';

export const SAMPLES_FOLDER = `${projectRoot}/test/contract/formats/samples`;
export const PASSPHRASE = 'the kit of an invented hospital';
export const ATTACHMENT = 'An attachment of a ticket.';
/** The caller of the one CDR that is in the archive. */
export const ARCHIVED_CALLER = '13800138066';

/** The sample's own audit log has three entries, and one that was waiting in the hospital's inbox. */
export const LOG_SIZE = 4;

/** The content of `sample.json`. */
export interface SampleInfo {
  readonly release: string;
  /** The certificates of the CAs that have signed its recordings, archive files and audit logs. */
  readonly cas: string;
  readonly backupId: string;
  readonly recording: { readonly callId: string; readonly partId: string };
  /** If the sample has an archive, two entries of this audit log are in it. */
  readonly logId: string;
  /** The SHA-256 of the attachment on the backup target, which release 1.0 does not have. */
  readonly attachment?: string;
}

export interface Sample extends SampleInfo {
  readonly folder: string;
  readonly kit: KitFiles;
  readonly backupFile: string;
}

/** Returns the format of a version, such as `1.4` for `1.4.2`. */
export const formatOf = (version: string): string => version.split('.').slice(0, 2).join('.');

export function listFormats(): readonly string[] {
  return readdirSync(SAMPLES_FOLDER)
    .map(formatOf)
    .toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }));
}

export const sampleFileOf = (format: string): string => `${SAMPLES_FOLDER}/${format}.tar.gz`;

/** @returns A temporary folder with the sample's files. */
export function unpack(t: TestContext, file: string): string {
  const folder = makeFolder(t);
  execFileSync('tar', ['-xzf', file, '--no-same-owner', '-C', folder]);
  return folder;
}

/** Opens a sample of release 1.0 or later. */
export async function openSample(t: TestContext, file: string): Promise<Sample> {
  const folder = unpack(t, file);
  const info = JSON.parse(readFileSync(`${folder}/sample.json`, 'utf8')) as SampleInfo;
  const onTarget = `${folder}/target/box/store/${info.backupId}.tar.gz.gpg`;
  return {
    ...info,
    folder,
    kit: await openKit(readFileSync(`${folder}/kit.asc`, 'utf8'), PASSPHRASE),
    backupFile: existsSync(onTarget) ? onTarget : `${folder}/backup.tar.gz.gpg`,
  };
}

/** Takes rqlited's database out of the sample's backup, and returns its path. */
export async function extractDatabase({ folder, kit, backupFile }: Sample): Promise<string> {
  const armored = Object.entries(kit).filter(([name]) => name.startsWith('backup-key-'));
  const keys = await Promise.all(armored.map(([, text]) => readBackupKey(text)));
  const getKey = (keyId: string) => keys.find((key) => key.armored === kit[backupKeyName(keyId)])!;
  const input = await buffer(decryptBackup(createReadStream(backupFile), getKey));
  mkdirSync(`${folder}/store`, { recursive: true });
  execFileSync('tar', ['-xzf', '-', '--no-same-owner', '-C', `${folder}/store`, 'store.sqlite'], { input });
  return `${folder}/store/store.sqlite`;
}

/** Opens a database file as a store. A write changes the file. */
export function openDatabase(t: TestContext, path: string): StorePort {
  const database = new SqliteDatabase(path);
  database.exec('PRAGMA synchronous = OFF');
  t.defer(() => {
    database.close();
  });
  return {
    execute: async (statements) => {
      for (const [sql, ...values] of statements) database.run(sql, ...values);
    },
    query: async ([sql, ...values]) => database.all(sql, ...values).map((row) => ({ ...row })),
  };
}
