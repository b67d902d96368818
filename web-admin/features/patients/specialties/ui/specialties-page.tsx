/** The page on which specialties are mapped to clinics and queues, and on which a clinician approves the table. */
import { Button, Flex } from 'antd';
import { useMemo, type ReactNode } from 'react';
import { proposeRows } from '#appliance/business/patients/specialties/model/offers.ts';
import { SPECIALTY_EDITORS } from '#appliance/business/patients/specialties/model/roles.ts';
import { listChanged, listUnapproved } from '#appliance/business/patients/specialties/model/rows.ts';
import type {
  KnownClinic,
  SpecialtyRow,
  SpecialtyTable,
} from '#appliance/business/patients/specialties/schemas.ts';
import { findSpecialty } from '#cluster/rules/specialties/model/catalogue.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { TryBox } from '../../../telephony/routing/ui/try-box.tsx';
import './specialties.css';
import { SpecialtyRows } from './specialty-rows.tsx';

interface EditorProps {
  readonly table: SpecialtyTable;
  /** Undefined for a user who may only read. */
  readonly save: ((rows: readonly SpecialtyRow[]) => Promise<unknown>) | undefined;
}

/** An unchanged draft can be approved again, for example after an upgrade has changed the built-in complaints. */
function Approval({ table, save, reload }: EditorProps & { readonly reload: () => unknown }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { isBusy, send } = useAction();
  const mayApprove = useHasRole('clinician');
  const { approved, revision } = table;
  const count = listUnapproved(table).length;
  const status =
    approved === null
      ? t('specialties.unapproved')
      : t('specialties.approved', {
          version: approved.version,
          by: approved.by,
          time: dateTime(approved.wallMs),
        });
  const approve = (): Promise<unknown> =>
    callApi('POST /api/specialties/versions', { body: { revision } }).finally(() => void reload());
  const buttons = (
    <Flex gap="small">
      {save && approved && count > 0 && (
        <ConfirmButton
          disabled={isBusy}
          label={t('specialties.discard')}
          question={t('specialties.discardSure')}
          onConfirm={() => send(() => save(approved.rows))}
        />
      )}
      {mayApprove && (
        <ConfirmButton
          type="primary"
          disabled={isBusy}
          label={t('specialties.approve')}
          question={t('specialties.approveSure')}
          onConfirm={() => send(approve)}
        />
      )}
    </Flex>
  );
  return (
    <Notice
      type={approved !== null && count === 0 ? 'success' : 'warning'}
      title={count === 0 ? status : `${status} ${t('specialties.pending', { count })}`}
      action={buttons}
    />
  );
}

function Proposal({
  table,
  clinics,
  save,
}: EditorProps & { readonly clinics: readonly KnownClinic[] }): ReactNode {
  const { t, language } = useTranslator();
  const { isBusy, send } = useAction();
  const { departments } = useSite().directory;
  const { draft } = table;
  const proposed = useMemo(() => proposeRows(draft, clinics, departments), [draft, clinics, departments]);
  const gained = listChanged(draft, proposed).map((code) => findSpecialty(code)?.[language] ?? code);
  const mapped = new Set(proposed.flatMap((row) => row.clinics.map(({ code }) => code)));
  const unmatched = clinics.filter(({ code }) => !mapped.has(code)).map(({ code, name }) => name || code);
  const listOf = (names: readonly string[]) => ({ names: names.join(t('rule.keywordJoin')) });
  return (
    <>
      {clinics.length === 0 && <Notice type="info" title={t('specialties.noClinics')} />}
      {save && gained.length > 0 && (
        <Notice
          type="info"
          title={t('specialties.proposal', listOf(gained))}
          action={
            <Button loading={isBusy} onClick={() => send(() => save(proposed))}>
              {t('specialties.propose')}
            </Button>
          }
        />
      )}
      {unmatched.length > 0 && <p className="hint">{t('specialties.unmatched', listOf(unmatched))}</p>}
    </>
  );
}

function Editor({
  table,
  reload,
}: Pick<EditorProps, 'table'> & { readonly reload: () => unknown }): ReactNode {
  const t = useTexts();
  const clinics = useApi('GET /api/specialties/clinics');
  const saveRows = (rows: readonly SpecialtyRow[]): Promise<unknown> =>
    callApi('POST /api/specialties', {
      body: { revision: table.revision, rows } as Body<'POST /api/specialties'>,
    }).finally(reload);
  const save = useHasRole(...SPECIALTY_EDITORS) ? saveRows : undefined;
  return (
    <>
      <Approval table={table} save={save} reload={reload} />
      <QueryResult query={clinics}>
        {(known) => <Proposal table={table} clinics={known} save={save} />}
      </QueryResult>
      <div className="specialties">
        <SpecialtyRows table={table} clinics={clinics.data ?? []} save={save} />
        <TryBox initial={t('specialties.samples')} />
      </div>
    </>
  );
}

export default function SpecialtiesPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/specialties');
  return (
    <Page title={t('nav.specialties')} help={t('specialties.help')}>
      <QueryResult query={query}>{(table) => <Editor table={table} reload={query.refetch} />}</QueryResult>
    </Page>
  );
}
