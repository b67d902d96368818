/** What an import would do: its problems, and the rows under the field of each column. */
import { Button, Flex, Select, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { ImportPreview, ImportRequest } from '../http/run-import.ts';
import { fixText, useI18n, useTexts } from './i18n.tsx';
import { Notice } from './notice.tsx';
import { column, DataTable } from './table.tsx';

type Mapping = Pick<ImportRequest, 'sheet' | 'headingLine' | 'columns'>;
type Row = ImportPreview['rows'][number];

interface PreviewProps {
  readonly preview: ImportPreview;
  readonly isBusy: boolean;
  readonly remap: (mapping: Mapping) => void;
}

const COLORS = { add: 'green', change: 'blue', unchanged: 'default', invalid: 'red' };
const CHOICES_SHOWN = 20;
const HEADING_LINES = 30;

export function choicesText(choices: readonly string[] = []): string {
  return choices.slice(0, CHOICES_SHOWN).join(' · ') + (choices.length > CHOICES_SHOWN ? ' …' : '');
}

function Problems({ preview: { problems, fields, counts } }: Pick<PreviewProps, 'preview'>): ReactNode {
  const { t, language } = useI18n();
  const rows = problems.map((one, key) => ({ ...fields.find(({ key }) => key === one.field), ...one, key }));
  return (
    <section aria-label={t('common.problem')} className="gap-below">
      <Notice
        type="error"
        title={t('import.problems', { count: counts.problems })}
        description={counts.problems > rows.length && t('import.firstShown', { count: rows.length })}
      />
      <DataTable<(typeof rows)[number]>
        rows={rows}
        pageSize={20}
        columns={[
          column(t('common.line'), ({ line }) => (line === 0 ? '' : String(line)), { width: 60 }),
          column(t('import.column'), ({ title, field }) => title ?? field, { width: 140 }),
          column(t('common.text'), 'value', { width: 200 }),
          column(t('common.problem'), (problem) => (
            <>
              {fixText(language, problem)}{' '}
              <span className="hint">
                {problem.hint?.key === 'import.unknownName' && choicesText(problem.choices)}
              </span>
            </>
          )),
        ]}
      />
    </section>
  );
}

export function SheetChoice({
  preview: { sheets, sheet, headingLine },
  isBusy,
  remap,
}: PreviewProps): ReactNode {
  const t = useTexts();
  return (
    <>
      {sheets.length > 1 && (
        <Select
          aria-label={t('import.sheet')}
          prefix={t('import.sheet')}
          disabled={isBusy}
          popupMatchSelectWidth={false}
          value={sheet}
          options={sheets.map((label, value) => ({ label, value }))}
          onChange={(chosen) => remap({ sheet: chosen })}
        />
      )}
      <Select
        aria-label={t('import.headings')}
        disabled={isBusy}
        popupMatchSelectWidth={false}
        value={headingLine}
        options={Array.from({ length: HEADING_LINES + 1 }, (_, line) => ({
          value: line,
          label: line === 0 ? t('import.noHeadings') : t('import.headingLine', { line }),
        }))}
        onChange={(chosen) => remap({ sheet, headingLine: chosen })}
      />
    </>
  );
}

export function Preview({ preview, isBusy, remap }: PreviewProps): ReactNode {
  const t = useTexts();
  const { sheet, headingLine, hiddenRows, totalLines, columns, fields, rows, counts } = preview;
  const options = [
    { value: '', label: t('import.leaveOut') },
    ...fields.map(({ key, title }) => ({ value: key, label: title })),
  ];
  const assign = (at: number, chosen: string): void => {
    const next = columns.map(({ field, candidates }) =>
      candidates.length > 0 ? '?' : field === chosen ? '' : field,
    );
    next[at] = chosen;
    remap({ sheet, headingLine, columns: next });
  };
  const filled = columns.flatMap(({ heading, field }, at) =>
    field !== '' || heading !== '' || rows.some(({ cells }) => cells[at] !== '')
      ? { at, field, name: heading || t('import.columnNumber', { number: at + 1 }) }
      : [],
  );
  // The other problems may follow from an open question, so they wait for the answers.
  const questions = columns.flatMap(({ heading, candidates }, at) =>
    candidates.length === 0 ? (
      []
    ) : (
      <Notice
        key={at}
        type="warning"
        title={t('import.question', { name: heading })}
        action={
          <Flex gap={8}>
            {[...candidates, ''].map((key) => (
              <Button key={key} disabled={isBusy} onClick={() => assign(at, key)}>
                {options.find(({ value }) => value === key)?.label}
              </Button>
            ))}
          </Flex>
        }
      />
    ),
  );
  const leftOut = filled.flatMap(({ field, name }) => (field === '' ? name : []));
  const warnings = [
    preview.warning ?? [],
    leftOut.length > 0 ? t('import.leftOut', { names: leftOut.join(' · ') }) : [],
    hiddenRows > 0 ? t('import.hiddenRows', { count: hiddenRows }) : [],
    totalLines.length > 0 ? t('import.totalLines', { lines: totalLines.join(', ') }) : [],
  ].flat();
  return (
    <>
      {questions.length > 0 ? (
        questions
      ) : counts.problems > 0 ? (
        <Problems preview={preview} />
      ) : (
        <Notice
          type="info"
          title={t(counts.add + counts.change > 0 ? 'import.plan' : 'import.nothingNew', counts)}
        />
      )}
      {questions.length === 0 && warnings.length > 0 && <Notice type="warning" title={warnings.join(' ')} />}
      <DataTable<Row>
        rowKey="line"
        rows={rows}
        pageSize={6}
        scroll={{ x: 'max-content' }}
        columns={[
          column(t('common.line'), ({ line }) => String(line)),
          column(t('common.action'), ({ action, reason }) => (
            <Tag color={COLORS[action]}>{reason ?? t(`importAction.${action}`)}</Tag>
          )),
          ...filled.map(({ at, field, name }) =>
            column<Row>(
              <Flex vertical gap={4}>
                {name}
                <Select
                  size="small"
                  aria-label={t('import.importAs', { name })}
                  disabled={isBusy}
                  popupMatchSelectWidth={false}
                  value={columns[at]?.candidates.length === 0 ? field : null}
                  options={options}
                  onChange={(chosen) => assign(at, chosen)}
                />
              </Flex>,
              ({ cells }) => <span className={field === '' ? 'hint' : ''}>{cells[at]}</span>,
              { key: at },
            ),
          ),
        ]}
      />
      {counts.add + counts.change + counts.unchanged > rows.length && (
        <p className="hint">{t('import.firstShown', { count: rows.length })}</p>
      )}
    </>
  );
}
