/**
 * The list of the archive's files in the store. It only grows: a file is current from when it is stored until a stored file
 * names it in `replaces`. So two registers, after a failback or a restore, are merged by their union.
 */
import { DAY_MS } from '../base/durations.js';
import { findJson } from '../base/json.js';
import { sum } from '../base/lists.js';
import { sha256Of } from '../base/sha256.js';
import type { Signature } from '../pki/signature.js';
import type { ArchiveManifest } from '../store/archive/archive-port.js';
import { SERIES_NAMES } from '../store/archive/series.js';
import type { DataKeyPort } from '../store/data-key-port.js';
import type { ReadLevel, Statement } from '../store/store-port.js';
import type { Store } from '../store/store.js';

export const MANIFEST_PURPOSE = 'archive manifest';

export interface ArchiveFile extends ArchiveManifest {
  /** Null for a draft, which waits for its copies. */
  readonly storedWallMs: number | null;
}

export interface SignedManifest {
  readonly manifest: ArchiveManifest;
  readonly signature: Signature;
}

/** A file whose signature and content this node's panel has verified. */
export interface KnownFile extends SignedManifest {
  /** Copied from the register, so that the node still lists the file if the register loses it. */
  readonly storedWallMs: number | null;
}

export interface Listing {
  /** The stored files that have not been replaced, the one with the latest rows first. */
  readonly current: readonly ArchiveFile[];
  readonly drafts: readonly ArchiveFile[];
  /** The stored file that has replaced each of the others, by SHA-256. */
  readonly successors: ReadonlyMap<string, ArchiveFile>;
  /** The current files that only this node's notes list as stored. */
  readonly forgotten: readonly KnownFile[];
}

/** Any writer of the store can change the register, so its readers check it against the signed manifests. */
export interface Verifier {
  /** Returns this node's files, by SHA-256. */
  readNotes(): Promise<ReadonlyMap<string, KnownFile>>;
  /** Returns undefined unless a panel of the site has signed the file. */
  findVerified(sha256: string): Promise<SignedManifest | undefined>;
}

const SUMMARY = 'SELECT COUNT(*) AS files, TOTAL(stored_wall_ms) AS times FROM archive_files';
const PAGE = `SELECT sha256, stored_wall_ms AS storedWallMs, manifest FROM archive_files WHERE sha256 > ?
  ORDER BY sha256 LIMIT ?`;
const PAGE_ROWS = 2000;

export function dateOf({ day }: Pick<ArchiveManifest, 'day'>): string {
  return new Date(day * DAY_MS).toISOString().slice(0, 10);
}

/** Safe to repeat. */
export function planRegister(
  { manifest, signature }: SignedManifest,
  storedWallMs: number | null,
): Statement {
  return [
    `INSERT INTO archive_files (sha256, stored_wall_ms, manifest, signature) VALUES (?, ?, ?, ?)
      ON CONFLICT DO UPDATE SET stored_wall_ms = IFNULL(stored_wall_ms, excluded.stored_wall_ms)`,
    manifest.sha256,
    storedWallMs,
    JSON.stringify(manifest),
    JSON.stringify(signature),
  ];
}

/** A site that is restored onto new machines has another CA, and must still accept the files of the old one. */
export function planKeepCa(dataKey: Pick<DataKeyPort, 'encrypt'>, ca: string): Statement {
  const sql = 'INSERT OR IGNORE INTO archive_keys (key_id, sealed) VALUES (?, ?)';
  return [sql, `ca ${sha256Of(ca)}`, dataKey.encrypt('archive_keys.sealed', ca)];
}

/** Omits a row that is not a manifest, and the series of a later release. */
function filesOf(
  row: { sha256: string; storedWallMs: number | null; manifest: string },
  verified: ArchiveManifest | undefined,
): readonly ArchiveFile[] {
  const manifest = verified ?? (findJson(row.manifest) as ArchiveManifest | null | undefined);
  const isValid =
    manifest?.sha256 === row.sha256 &&
    /^[0-9a-f]{64}$/.test(row.sha256) &&
    SERIES_NAMES.includes(manifest.series) &&
    Array.isArray(manifest.replaces);
  return isValid ? [{ ...manifest, storedWallMs: row.storedWallMs }] : [];
}

function listingOf(registered: readonly ArchiveFile[], notes: ReadonlyMap<string, KnownFile>): Listing {
  const isStored = ({ storedWallMs }: Pick<KnownFile, 'storedWallMs'>): boolean => storedWallMs !== null;
  const listed = new Set(registered.filter(isStored).map(({ sha256 }) => sha256));
  const forgotten = [...notes.values()].filter((note) => isStored(note) && !listed.has(note.manifest.sha256));
  const stored = [
    ...registered.filter(isStored),
    ...forgotten.map(({ manifest, storedWallMs }) => ({ ...manifest, storedWallMs })),
  ];
  const successors = new Map(
    stored
      .toSorted((a, b) => a.replaces.length - b.replaces.length)
      .flatMap((file) => file.replaces.map((sha256) => [sha256, file] as const)),
  );
  const isKept = ({ sha256 }: ArchiveManifest): boolean => !successors.has(sha256);
  return {
    current: stored.filter(isKept).sort((a, b) => b.toWallMs - a.toWallMs),
    drafts: registered.filter(
      (file) => !isStored(file) && !isStored(notes.get(file.sha256) ?? file) && isKept(file),
    ),
    successors,
    forgotten: forgotten.filter(({ manifest }) => isKept(manifest)),
  };
}

export class Register {
  readonly #store: Store;
  readonly #verifier: Verifier;
  #known: { readonly summary: string; readonly listing: Listing } | undefined;

  constructor(store: Store, verifier: Verifier) {
    this.#store = store;
    this.#verifier = verifier;
  }

  /**
   * Returns the same object for as long as nothing has changed.
   * @throws STORE_...
   */
  async read(level: ReadLevel = 'none'): Promise<Listing> {
    const totals = await this.#store.readOnce([SUMMARY], level);
    const notes = await this.#verifier.readNotes();
    // A writer can keep the store's totals as they are, so the notes count too.
    const notedTimes = sum([...notes.values()].map(({ storedWallMs }) => storedWallMs ?? 0));
    const summary = JSON.stringify([totals, notedTimes]);
    if (this.#known?.summary === summary) return this.#known.listing;
    const files: ArchiveFile[] = [];
    for (let after: string | undefined = ''; after !== undefined;) {
      const rows: readonly Parameters<typeof filesOf>[0][] = await this.#store.readOnce(
        [PAGE, after, PAGE_ROWS],
        level,
      );
      files.push(...rows.flatMap((row) => filesOf(row, notes.get(row.sha256)?.manifest)));
      after = rows[PAGE_ROWS - 1]?.sha256;
    }
    // Verifying every signature would take minutes, so only those are checked that would hide one of this node's files.
    for (const [index, file] of files.entries()) {
      if (notes.has(file.sha256) || !file.replaces.some((sha256) => notes.has(sha256))) continue;
      const verified = await this.#verifier.findVerified(file.sha256);
      files[index] = { ...file, replaces: [], ...verified?.manifest };
    }
    const listing = listingOf(files, notes);
    this.#known = { summary, listing };
    return listing;
  }

  /** Returns the CAs of `planKeepCa`, except any that was written without the data key. */
  async readKeptCas(dataKey: Pick<DataKeyPort, 'decrypt'>): Promise<readonly string[]> {
    const sql = "SELECT sealed FROM archive_keys WHERE key_id GLOB 'ca *'";
    return (await this.#store.readReplica([sql])).flatMap(({ sealed }) => {
      try {
        return sealed === '' ? [] : dataKey.decrypt('archive_keys.sealed', sealed);
      } catch {
        return [];
      }
    });
  }

  /** The result has not been verified. */
  async findSigned(sha256: string): Promise<SignedManifest | undefined> {
    const [row] = await this.#store.readLatest([
      'SELECT manifest, signature FROM archive_files WHERE sha256 = ?',
      sha256,
    ]);
    return (
      row && ({ manifest: findJson(row.manifest), signature: findJson(row.signature) } as SignedManifest)
    );
  }
}
