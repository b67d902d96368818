/** The specialty table. It marks what the draft adds to the approved version, and what it removes. */
import { Flex, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import {
  isOffered,
  listUnapproved,
  rowOf,
  withRow,
} from '#appliance/business/patients/specialties/model/rows.ts';
import type {
  KnownClinic,
  SpecialtyRow,
  SpecialtyTable,
} from '#appliance/business/patients/specialties/schemas.ts';
import { findSpecialty, SPECIALTIES, type Specialty } from '#cluster/rules/specialties/model/catalogue.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { listChanges } from '../../triage/model/compare-versions.ts';

interface RowsProps {
  readonly table: SpecialtyTable;
  readonly clinics: readonly KnownClinic[];
  /** Undefined for a user who may only read. */
  readonly save: ((rows: readonly SpecialtyRow[]) => Promise<unknown>) | undefined;
}

type Values = Omit<SpecialtyRow, 'code' | 'clinics'> & { readonly clinics: readonly string[] };

const SEARCH = { optionFilterProp: 'label' };

function RowForm(props: {
  readonly specialty: Specialty;
  readonly row: SpecialtyRow;
  readonly clinics: readonly KnownClinic[];
  readonly save: (row: SpecialtyRow) => Promise<unknown>;
  readonly close: () => void;
}): ReactNode {
  const { specialty, row, close } = props;
  // This one sends the revision from which the fields were filled, also after the table has been reloaded.
  const [save] = useState(() => props.save);
  const { t, language } = useTranslator();
  const { departments } = useSite().directory;
  // A clinic that the HIS has not named lately stays in the list.
  const known = new Map([...row.clinics, ...props.clinics].map((clinic) => [clinic.code, clinic]));
  return (
    <FormFrame<Values>
      title={specialty[language]}
      initial={{ ...row, clinics: row.clinics.map(({ code }) => code) }}
      send={(values) =>
        save({ ...values, code: row.code, clinics: values.clinics.flatMap((code) => known.get(code) ?? []) })
      }
      close={close}
    >
      <SelectField
        name="clinics"
        label={t('specialties.clinics')}
        extra={t('specialties.clinicsHelp')}
        mode="multiple"
        showSearch={SEARCH}
        options={[...known.values()].map(({ code, name }) => ({ value: code, label: `${name} (${code})` }))}
      />
      <SelectField
        name="departmentId"
        label={t('specialties.queue')}
        extra={t('specialties.queueHelp')}
        allowClear
        showSearch={SEARCH}
        options={namedOptions(departments, language)}
      />
      <SelectField
        name="phrases"
        label={t('specialties.phrases')}
        extra={t('specialties.phrasesHelp')}
        mode="tags"
        open={false}
        tokenSeparators={['、', '，', ',']}
      />
      <SelectField
        name="examples"
        label={t('specialties.examples')}
        extra={t('specialties.examplesHelp')}
        mode="tags"
        open={false}
      />
    </FormFrame>
  );
}

function Changes(props: {
  readonly before: readonly string[];
  readonly after: readonly string[];
}): ReactNode {
  return (
    <Flex wrap gap={4}>
      {listChanges(props.before, props.after).map(({ item, change }, at) => (
        <Tag key={at} className="specialty-entry" color={change === 'kept' ? 'default' : 'orange'}>
          {change === 'removed' ? <del>{item}</del> : change === 'added' ? <ins>{item}</ins> : item}
        </Tag>
      ))}
    </Flex>
  );
}

export function SpecialtyRows({ table, clinics, save }: RowsProps): ReactNode {
  const { t, language, department } = useTranslator();
  const { draft, approved } = table;
  const changed = listUnapproved(table);
  const hasRow = (code: string): boolean => isOffered(rowOf(draft, code));
  const rankOf = ({ code }: Specialty): number => Number(changed.includes(code)) * 2 + Number(hasRow(code));
  const cell = (code: string, read: (row: SpecialtyRow) => readonly string[]): ReactNode => (
    <Changes before={read(rowOf(approved?.rows ?? [], code))} after={read(rowOf(draft, code))} />
  );
  const absenceOf = ({ substitute = '' }: Specialty): string =>
    hasRow(substitute)
      ? t('specialties.substitute', { name: findSpecialty(substitute)?.[language] ?? substitute })
      : t('specialties.notOffered');
  const editButton = (specialty: Specialty): ReactNode =>
    save && (
      <DialogButton
        size="small"
        label={t('common.edit')}
        aria-label={`${t('common.edit')} ${specialty[language]}`}
      >
        {(close) => (
          <RowForm
            specialty={specialty}
            row={rowOf(draft, specialty.code)}
            clinics={clinics}
            save={(row) => save(withRow(draft, row))}
            close={close}
          />
        )}
      </DialogButton>
    );
  return (
    <DataTable<Specialty>
      rowKey="code"
      rows={SPECIALTIES.toSorted((a, b) => rankOf(b) - rankOf(a))}
      columns={[
        column(t('specialties.specialty'), (specialty) => (
          <>
            {specialty[language]}{' '}
            {changed.includes(specialty.code) && <Tag color="orange">{t('specialties.changed')}</Tag>}
          </>
        )),
        column(t('specialties.clinics'), (specialty) => (
          <>
            {cell(specialty.code, (row) => row.clinics.map(({ code, name }) => name || code))}
            {!hasRow(specialty.code) && <span className="hint">{absenceOf(specialty)}</span>}
          </>
        )),
        column(t('specialties.queue'), ({ code }) => (
          <>
            {cell(code, ({ departmentId }) => (departmentId === undefined ? [] : [department(departmentId)]))}
            {hasRow(code) && rowOf(draft, code).departmentId === undefined && (
              <span className="hint">{t('specialties.generalQueue')}</span>
            )}
          </>
        )),
        column(t('specialties.words'), ({ code }) => cell(code, (row) => [...row.phrases, ...row.examples])),
        column(t('common.action'), editButton, { hidden: save === undefined }),
      ]}
    />
  );
}
