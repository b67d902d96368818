/**
 * The files through which rqlited's launcher (firmware-config/services/rqlited-launcher.ts) reports its Raft member,
 * and is told what to do with it at the next start. An order names the member's tag, so it never applies to a later member.
 */
import { dirname } from 'node:path';
import { findFileText, replaceFile } from '../base/durable-file.js';
import type { SnapshotReport } from '../contracts/node-service.js';

export interface LaunchedMember {
  readonly raftId: string;
  /** Drawn at random when the Raft directory was created. It is `original` for a directory without a tag. */
  readonly tag: string;
  /** The directory started empty and has not been verified yet, so rqlited runs without a vote. */
  readonly isLearner: boolean;
}

/** The user of rqlited reads the files. */
const READABLE = { mode: 0o644 };
/** It is strict because on a witness root reads the file, which the user of rqlited could link to another. */
const REPORT = /^([\w.-]+) (original|[\da-f]{8}) (learner|member)\n$/;
const SNAPSHOT_REPORT = /^(repaired|membersUnknown|unrepairable) ([\d-]+)\n$/;

/** Reads the launcher's line on the snapshots, which is empty if it has found nothing to report. */
export function findSnapshotReport(line: string): SnapshotReport | undefined {
  const [, state, detail] = SNAPSHOT_REPORT.exec(line) ?? [];
  if (detail === undefined) return undefined;
  return state === 'repaired'
    ? { state, wallMs: Number(detail) }
    : { state: state as 'membersUnknown' | 'unrepairable', snapshotId: detail };
}

export class MemberFiles {
  readonly #folder: string;
  readonly #launched: string;

  /** @param files The paths that the launcher is given. */
  constructor(files: { readonly epoch: string; readonly launched: string }) {
    this.#folder = dirname(files.epoch);
    this.#launched = files.launched;
  }

  /** Returns undefined if rqlited has not been started since the machine booted. */
  async find(): Promise<LaunchedMember | undefined> {
    const [, raftId, tag, role] = REPORT.exec((await findFileText(`${this.#launched}.member`)) ?? '') ?? [];
    return raftId === undefined || tag === undefined
      ? undefined
      : { raftId, tag, isLearner: role === 'learner' };
  }

  async findSnapshotReport(): Promise<SnapshotReport | undefined> {
    return findSnapshotReport((await findFileText(`${this.#launched}.snapshot`)) ?? '');
  }

  /** Notes that the site has a store. From now on an empty directory joins that store, and never starts another. */
  async markFounded(): Promise<void> {
    const path = `${this.#folder}/founded`;
    if ((await findFileText(path)) === undefined) await replaceFile(path, '', READABLE);
  }

  /** @param order `accept` makes a learner an ordinary member. `rebuild` sets the directory aside, and starts a new learner. */
  order(order: 'accept' | 'rebuild', { tag }: LaunchedMember): Promise<void> {
    return replaceFile(`${this.#folder}/${order}`, `${tag}\n`, READABLE);
  }

  /** Whether rqlited must be restarted to carry out an order. */
  async hasOrder({ tag, isLearner }: LaunchedMember): Promise<boolean> {
    const has = async (order: string): Promise<boolean> =>
      (await findFileText(`${this.#folder}/${order}`))?.trim() === tag;
    return (await has('rebuild')) || (isLearner && (await has('accept')));
  }
}
