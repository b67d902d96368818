/**
 * Lists what one record of a file does to the index. The index writer reports each row that it plans: at the upload, for the
 * approver, and again when the record is stored. By then the index may have changed, and a record that would change a patient
 * or a report in a way that the approver has not seen is refused. Pure.
 */
import { isDeepStrictEqual } from 'node:util';
import type { FileChange, FileChangeKind } from '#cluster/contracts/his-bulk.js';
import { IdentityError } from '../../connectors/his-adapter.js';
import { areSameNumbers, type KeyOf } from '../patient-numbers.js';
import { reportOf, type ReportHistory } from '../report-history.js';
import { patientOf, type PatientRecord } from '../update-patient.js';

type Field = FileChange['fields'][number];
type Owner = Pick<FileChange, 'patientId' | 'name'>;

/** A row as it is before the record. */
export interface Known<Content> {
  readonly content: Content;
  /** Marks a row that a file has added, or has changed in a way that its approver saw. Any other write removes it. */
  readonly fileTag: number | undefined;
}

const KINDS: Readonly<Record<string, FileChangeKind>> = {
  phones: 'phone',
  birthDate: 'birthDate',
  idNumber: 'idNumber',
  name: 'name',
  isDeceased: 'isDeceased',
  deathDate: 'isDeceased',
};
/** A short message can withdraw a long report. New values are never cut. */
const BEFORE_LENGTH_MAX = 2000;
const UNSEEN = 'the record would change more than the approver saw; load it again';

function textOf(value: unknown): string {
  if (value === undefined || value === false) return '';
  if (typeof value === 'string') return value;
  return value instanceof Object ? Object.values(value).map(textOf).join(', ') : JSON.stringify(value);
}

function compare(before: object, after: object): readonly Field[] {
  const [old, now] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...now.keys(), ...old.keys()])]
    .map((field) => ({ field, before: textOf(old.get(field)), after: textOf(now.get(field)) }))
    .filter((one) => one.field !== 'id' && one.before !== one.after)
    .map((one) => ({ ...one, before: one.before.slice(0, BEFORE_LENGTH_MAX) }));
}

function listTexts({ heads, lines }: ReportHistory): readonly string[] {
  return [
    ...heads.flatMap(({ title, text = '' }) => [title, text]),
    ...lines.flatMap(({ versions }) => versions.flatMap(({ label, text = '' }) => [label, text])),
  ];
}

/** Shows the lines that differ, and the new texts that another version hides, because a later record could reveal them. */
function compareReports(before: ReportHistory | undefined, after: ReportHistory): readonly Field[] {
  const { text: oldText = '', marks: oldMarks, ...old } = { ...(before && reportOf(before)) };
  const { text = '', marks, ...now } = reportOf(after);
  const oldTexts = new Set(before && listTexts(before));
  const hidden = listTexts(after).filter(
    (one) => !oldTexts.has(one) && !`${now.title}\n${text}`.includes(one),
  );
  const without = (from: string, other: string): string => {
    const others = new Set(other.split('\n'));
    return from
      .split('\n')
      .filter((line) => !others.has(line))
      .join('\n');
  };
  return compare(
    { ...old, text: without(oldText, text), ...oldMarks },
    { ...now, text: without(text, oldText), hiddenText: hidden, ...marks },
  );
}

export class RecordCheck {
  readonly changes: FileChange[] = [];
  readonly #tag: number;
  readonly #shown: readonly FileChange[] | undefined;

  /** @param shown What the approver saw of this record. Without it, the plan is a preview, and must not be executed. */
  constructor(tag: number, shown?: readonly FileChange[]) {
    this.#tag = tag;
    this.#shown = shown;
  }

  /**
   * @returns The row's new tag.
   * @throws IdentityError
   */
  notePatient(
    known: Known<PatientRecord> | undefined,
    record: PatientRecord,
    keyOf: KeyOf,
  ): number | undefined {
    const [before, after] = [known && patientOf(known.content), patientOf(record)];
    const owner = { patientId: after.id, name: before?.name ?? after.name ?? '', itemId: '' };
    const fields = compare(before ?? {}, after).filter(
      ({ field }) => field !== 'phones' || !areSameNumbers(before?.phones, after.phones, keyOf),
    );
    if (known === undefined)
      return this.#noteRow(known, [{ kind: 'newPatient', isNew: true, ...owner, fields }]);
    const byKind = Map.groupBy(fields, ({ field }) => KINDS[field] ?? 'details');
    return this.#noteRow(
      known,
      [...byKind].map(([kind, own]) => ({ kind, isNew: false, ...owner, fields: own })),
    );
  }

  /** Like `notePatient`. */
  noteReport(
    owner: Owner,
    known: Known<ReportHistory> | undefined,
    history: ReportHistory,
  ): number | undefined {
    const fields = compareReports(known?.content, history);
    const change = { kind: 'report', isNew: known === undefined, ...owner, fields } as const;
    return this.#noteRow(known, fields.length === 0 ? [] : [{ ...change, itemId: reportOf(history).id }]);
  }

  /**
   * Each value of these items follows its latest event, so the file replaces nothing that the HIS has said since the upload.
   * @param isStated False for another patient's item that the record takes over. Its earlier values may be unknown.
   * @throws IdentityError
   */
  noteItem(
    item: Owner & Pick<FileChange, 'kind' | 'itemId'>,
    before: object | undefined,
    after: object,
    isStated: boolean,
  ): void {
    const change = { ...item, isNew: isStated && before === undefined, fields: compare(before ?? {}, after) };
    if (change.fields.length === 0 && !change.isNew) return;
    if (!isStated) this.#assertShown((one) => isSameSubject(one, change));
    this.changes.push(change);
  }

  /**
   * After a merge, the numbers of either record lead to the data of both, so the approver must have seen both as they are.
   * @returns Whether the rows keep their tags, because this file has added both.
   * @throws IdentityError
   */
  noteMerge(merged: Known<PatientRecord>, survivor: Known<PatientRecord>, isNew: boolean): boolean {
    const [from, to] = [patientOf(merged.content), patientOf(survivor.content)];
    const fields = (['id', 'name', 'birthDate', 'idNumber', 'phones'] as const)
      .map((field) => ({ field, before: textOf(from[field]), after: textOf(to[field]) }))
      .filter(({ before, after }) => before + after !== '');
    const change = {
      kind: 'merge',
      isNew,
      patientId: from.id,
      name: from.name ?? '',
      itemId: '',
      fields,
    } as const;
    const isOwn =
      [merged, survivor].every(({ fileTag }) => fileTag === this.#tag) &&
      this.#shown?.some((one) => isSameSubject(one, { ...change, isNew: true })) === true;
    if (!isOwn) this.#assertShown((one) => isDeepStrictEqual(one, change));
    this.changes.push(change);
    return isOwn;
  }

  /** The upload compares each record with the index, not with the file's earlier records, so the file's own rows are exempt. */
  #noteRow(known: Known<unknown> | undefined, changes: readonly FileChange[]): number | undefined {
    const isOwn = known?.fileTag === this.#tag;
    if (!isOwn) for (const change of changes) this.#assertShown((one) => isSameSubject(one, change));
    this.changes.push(...changes);
    return isOwn || changes.length > 0 ? this.#tag : undefined;
  }

  #assertShown(isMatch: (shown: FileChange) => boolean): void {
    if (this.#shown?.some(isMatch) === false) throw new IdentityError('fileChange', UNSEEN);
  }
}

function isSameSubject(a: FileChange, b: FileChange): boolean {
  return a.kind === b.kind && a.isNew === b.isNew && a.patientId === b.patientId && a.itemId === b.itemId;
}
