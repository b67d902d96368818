/** The user's draft, with undo and redo. Each change is saved to the store, so any node and browser can continue it. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { Flows } from '#cluster/rules/flows/model/flow-types.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useLeaveWarning } from '#web-admin/ui/leave-warning.ts';
import type { FlowsDraft } from '../schemas.ts';

const SAVE_DELAY_MS = 800;
const RETRY_DELAY_MS = 5000;
const UNDO_STEPS_MAX = 100;

/** Null means that there is no draft. */
type Draft = FlowsDraft | null;

interface History {
  readonly past: readonly Draft[];
  readonly present: Draft;
  readonly future: readonly Draft[];
  /** The field of the last change. */
  readonly field?: string | undefined;
}

export interface DraftControl {
  readonly draft: Draft;
  readonly saving: 'saved' | 'saving' | 'failed';
  /**
   * @param config Null discards the draft.
   * @param field Consecutive changes of the same field are undone together.
   */
  readonly change: (config: Flows | null, field?: string) => void;
  readonly undo: (() => void) | undefined;
  readonly redo: (() => void) | undefined;
}

/** Requests are sent one at a time, so that an older draft cannot overwrite a newer one. */
let lastSave: Promise<unknown> = Promise.resolve();

function save(draft: Draft, accountId: string): Promise<void> {
  const saved = lastSave.then(async () => {
    await (draft === null
      ? callApi('DELETE /api/flows/draft')
      : callApi('POST /api/flows/draft', { body: draft }));
    if (findUnsavedInput('flows', accountId) === draft) keepUnsavedInput('flows', accountId, undefined);
  });
  lastSave = saved.catch(() => undefined);
  return saved;
}

/** Waits for a save that is still under way, because the page may just have been closed and reopened. */
export async function loadDraft(): Promise<{ readonly draft: Draft }> {
  await lastSave;
  return callApi('GET /api/flows/draft');
}

function useAutoSave(draft: Draft, stored: Draft, accountId: string): DraftControl['saving'] {
  const [saved, setSaved] = useState(stored);
  const [failures, setFailures] = useState(0);
  // After a request has been sent, even a return to the saved draft must be sent.
  const sent = useRef(stored);
  useEffect(() => {
    if (draft === saved && draft === sent.current) {
      keepUnsavedInput('flows', accountId, undefined);
      setFailures(0);
      return undefined;
    }
    keepUnsavedInput('flows', accountId, draft);
    const send = (): void => {
      sent.current = draft;
      save(draft, accountId).then(
        () => {
          setSaved(draft);
          setFailures(0);
        },
        () => {
          setFailures((count) => count + 1);
        },
      );
    };
    const timer = window.setTimeout(send, failures === 0 ? SAVE_DELAY_MS : RETRY_DELAY_MS);
    return () => {
      window.clearTimeout(timer);
    };
  }, [accountId, draft, failures, saved]);
  useEffect(
    () => () => {
      // If this fails, the draft stays in memory and is saved when the page is opened again.
      const unsaved = findUnsavedInput('flows', accountId) as Draft | undefined;
      if (unsaved !== undefined) save(unsaved, accountId).catch(() => undefined);
    },
    [accountId],
  );
  return failures > 0 ? 'failed' : draft === saved ? 'saved' : 'saving';
}

/** @param stored The draft that was in the store when the page was opened. */
export function useFlowsDraft(stored: Draft, activeVersion: number): DraftControl {
  const { accountId } = useSite().account;
  const [{ past, present, future }, setHistory] = useState<History>(() => {
    const unsaved = findUnsavedInput('flows', accountId) as Draft | undefined;
    return { past: [], present: unsaved === undefined ? stored : unsaved, future: [] };
  });
  useLeaveWarning(present !== null);
  const saving = useAutoSave(present, stored, accountId);
  const change = useCallback<DraftControl['change']>(
    (config, field) => {
      setHistory((before) => ({
        past:
          field !== undefined && field === before.field
            ? before.past
            : [...before.past, before.present].slice(-UNDO_STEPS_MAX),
        present: config === null ? null : { basedOn: before.present?.basedOn ?? activeVersion, config },
        future: [],
        field,
      }));
    },
    [activeVersion],
  );
  const undo = (): void => {
    setHistory({ past: past.slice(0, -1), present: past.at(-1) ?? null, future: [present, ...future] });
  };
  const redo = (): void => {
    setHistory({ past: [...past, present], present: future[0] ?? null, future: future.slice(1) });
  };
  return {
    draft: present,
    saving,
    change,
    undo: past.length === 0 ? undefined : undo,
    redo: future.length === 0 ? undefined : redo,
  };
}
