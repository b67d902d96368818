/** What a feature declares to put its work on the task list (docs/developer/tasks.md). */
import type { Statement } from '#cluster/store/store-port.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import type { DialReason } from '../access/index.js';
import type { Part } from './model/merge-tasks.js';
import type { TaskResult } from './model/results.js';
import type { PartView, TaskView } from './schemas.js';

export interface Report {
  readonly result: TaskResult;
  /** Returns the ID of the agent's answered call to a number. */
  readonly findCall: (number: string) => Promise<string | undefined>;
}

/** One piece of work, with what the user who has listed it can do. Each action writes its own audit entry. */
export interface TaskPart
  extends Part, Omit<PartView, 'key' | 'kind'>, Pick<TaskView, 'due' | 'name' | 'script'> {
  /** By default, that of its source. */
  readonly kind?: string;
  /** By default, the number is masked according to the user's roles. */
  readonly shownNumber?: string;
  /** The key of a text that says why the patient must not be called. */
  readonly doNotCallReason?: string;
  /** What the agent can record if this is the task's first part. */
  readonly results: readonly TaskResult[];
  /**
   * Reserves the work in its source, for example by postponing an automatic callback.
   * @returns false if the work is no longer available.
   */
  readonly reserve?: (forMs: number) => Promise<boolean>;
  /** Returns the number, and throws if it must not be called. Without it, the part offers no call. */
  readonly dial?: () => Promise<{ readonly number: string; readonly reason: DialReason }>;
  readonly onDialled?: () => Promise<void>;
  /** Receives every result that is recorded for the part's task. */
  readonly record?: (report: Report) => Promise<{ readonly isUnproven: boolean }> | Promise<void>;
  /** Ends the work after the result `handled`. Without it, the work ends in another way. */
  readonly finish?: () => Promise<void>;
}

export type ListedPart = TaskPart & { readonly kind: string; readonly key: string };

export interface TaskReader {
  readonly context: ServiceContext;
  readonly account: Actor;
}

export interface TaskSource {
  /**
   * Selects the open rows that the account may see, so that the store can sort, count and page them. A source without it
   * must have only a few parts. The parameters are unnumbered, and the columns are, in this order: the part's `id` and
   * `cause`, the first of its number's `partyHashes`, and its `department`, `category`, `isUrgent`, `wallMs`,
   * `renewedWallMs` (or `wallMs` again) and `assignee`.
   */
  readonly select?: (reader: TaskReader) => Statement;
  /** Returns the open parts that have these IDs of `select`, or all open parts of a source without `select`. */
  readonly list: (reader: TaskReader, ids: readonly string[]) => Promise<readonly TaskPart[]>;
  /** Lists the latest finished work. `assignee` is who has finished it. */
  readonly listDone?: (reader: TaskReader) => Promise<readonly TaskPart[]>;
}

/** Keyed by kind. */
export type TaskSources = Readonly<Record<string, TaskSource>>;
