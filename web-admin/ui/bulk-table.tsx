/** A table whose rows can be searched, selected, and acted on together. */
import { App, Button, Flex, Input, Progress } from 'antd';
import { useRef, useState, type ComponentProps, type Key, type ReactNode } from 'react';
import { lowerText } from '#cluster/base/plain-text.ts';
import { maskNumber } from '#cluster/base/masks.ts';
import { toApiError } from './api.ts';
import { errorText } from './error-text.ts';
import { FormFrame } from './form-frame.tsx';
import { fixText, useI18n } from './i18n.tsx';
import { Notice } from './notice.tsx';
import { DataTable } from './table.tsx';

/** It has either `run` or `runAll`. They are methods, so that each action can declare the values of its own fields. */
export interface BulkAction<Row> {
  readonly label: string;
  readonly danger?: boolean;
  /** The consequences, for the dialog. */
  readonly note?: string;
  readonly appliesTo?: (row: Row) => boolean;
  readonly fields?: ReactNode;
  /** Sends the request for one row, so that each row gets the usual access check and audit entry. */
  run?(row: Row, values: object): Promise<unknown>;
  /** Changes all rows, or none. */
  runAll?(rows: readonly Row[], values: object): Promise<unknown>;
}

type BulkTableProps<Row extends object> = ComponentProps<typeof DataTable<Row>> & {
  readonly idOf: (row: Row) => string;
  readonly nameOf: (row: Row) => string;
  /** Leave it out if the server searches. */
  readonly search?: {
    readonly label: string;
    readonly textOf: (row: Row) => string;
    readonly initial?: string;
  };
  readonly actions: readonly BulkAction<Row>[];
  readonly reload: () => unknown;
};

const NAMES_SHOWN = 40;

/** Numbers and MAC addresses are found however they are grouped. */
const fold = (text: string): string => lowerText(text).replaceAll(/[:.-]/g, '');

/** A whole phone number also finds its masked form. Sheets pad a name of two characters with spaces. */
const hasWord = (text: string, word: string): boolean =>
  text.replaceAll(/\s+(?=\p{sc=Han})/gu, '').includes(word) || text.includes(maskNumber(word));

export function BulkTable<Row extends object>(props: BulkTableProps<Row>): ReactNode {
  const { idOf, nameOf, search, actions, reload, rows, ...table } = props;
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const [query, setQuery] = useState(search?.initial ?? '');
  const [keys, setKeys] = useState<readonly Key[]>([]);
  const [asked, setAsked] = useState<{ action: BulkAction<Row>; targets: readonly Row[]; skipped: number }>();
  const [failures, setFailures] = useState<readonly { id: string; name: string; reason: string }[]>([]);
  const [sent, setSent] = useState(0);
  const running = useRef<AbortController>(undefined);
  const words = fold(query).match(/\S+/g) ?? [];
  const found = rows.filter((row) => words.every((word) => hasWord(fold(search?.textOf(row) ?? ''), word)));
  // A row that the search hides is never acted on.
  const selected = found.filter((row) => keys.includes(idOf(row)));
  const perform = async (action: BulkAction<Row>, targets: readonly Row[], values: object): Promise<void> => {
    const { signal } = (running.current = new AbortController());
    await action.runAll?.(targets, values);
    const failed = [];
    let outage: unknown;
    for (const row of targets) {
      try {
        if (outage !== undefined) throw toApiError(outage);
        if (action.run === undefined) break;
        if (signal.aborted) throw new Error(t('selection.stopped'));
        await action.run(row, values).finally(() => setSent((count) => count + 1));
      } catch (problem) {
        const { status, body } = toApiError(problem);
        // Without a node, every further row would wait for its own timeout.
        if (status === 0 && body.retryable) outage = problem;
        const fixes = (body.fields ?? []).map((field) => fixText(language, field));
        const reason = body.code === 'PAGE' ? body.message : [errorText(t, problem), ...fixes].join(' ');
        failed.push({ id: idOf(row), name: nameOf(row), reason });
      }
    }
    setSent(0);
    setFailures(failed);
    setKeys(failed.map(({ id }) => id));
    if (failed.length < targets.length)
      void message.success(t('selection.done', { count: targets.length - failed.length }));
  };
  return (
    <>
      <Flex wrap gap={8} align="center" className="gap-below">
        {search && (
          <Input
            allowClear
            className="input-id"
            aria-label={search.label}
            placeholder={search.label}
            value={query}
            onChange={({ target }) => setQuery(target.value)}
          />
        )}
        {selected.length > 0 && (
          <Flex wrap gap={8} align="center" role="group" aria-label={t('selection.title')}>
            <span>{t('selection.selected', { count: selected.length })}</span>
            {selected.length < found.length && (
              <Button type="link" onClick={() => setKeys(found.map(idOf))}>
                {t('selection.selectAll', { count: found.length })}
              </Button>
            )}
            {actions.map((action) => {
              const targets = selected.filter((row) => action.appliesTo?.(row) ?? true);
              return (
                <Button
                  key={action.label}
                  danger={action.danger === true}
                  disabled={targets.length === 0}
                  onClick={() => setAsked({ action, targets, skipped: selected.length - targets.length })}
                >
                  {action.label}
                </Button>
              );
            })}
          </Flex>
        )}
      </Flex>
      {failures.length > 0 && (
        <Notice
          type="error"
          title={t('selection.failed', { count: failures.length })}
          action={<Button onClick={() => setFailures([])}>{t('common.dismiss')}</Button>}
          description={failures.map(({ id, name, reason }) => (
            <div key={id}>
              <b>{name}</b> {reason}
            </div>
          ))}
        />
      )}
      <DataTable<Row>
        {...table}
        {...(rows.length > 0 && { emptyText: t('selection.noMatch') })}
        rowKey={idOf}
        rows={found}
        {...(actions.length > 0 && {
          rowSelection: {
            selectedRowKeys: selected.map(idOf),
            onChange: (chosen) => setKeys(chosen),
            getCheckboxProps: (row) => ({
              disabled: false,
              'aria-label': t('selection.select', { name: nameOf(row) }),
            }),
            getTitleCheckboxProps: () => ({
              disabled: found.length === 0,
              'aria-label': t('selection.selectPage'),
            }),
          },
        })}
      />
      {asked && (
        <FormFrame
          title={asked.action.label}
          saveText={t('selection.confirm', { count: asked.targets.length })}
          send={(values) => perform(asked.action, asked.targets, values).finally(() => void reload())}
          close={() => {
            running.current?.abort();
            setAsked(undefined);
          }}
        >
          <p>
            {asked.targets.slice(0, NAMES_SHOWN).map(nameOf).join(' · ')}
            {asked.targets.length > NAMES_SHOWN && ' …'}
          </p>
          {asked.skipped > 0 && <p className="hint">{t('selection.skipped', { count: asked.skipped })}</p>}
          {asked.action.note !== undefined && <Notice type="warning" title={asked.action.note} />}
          {asked.action.fields}
          {sent > 0 && (
            <Progress
              aria-label={t('selection.title')}
              status="normal"
              percent={Math.floor((100 * sent) / asked.targets.length)}
            />
          )}
        </FormFrame>
      )}
    </>
  );
}
