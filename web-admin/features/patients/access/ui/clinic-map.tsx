/** Gives the clinics and wards of the HIS to departments. */
import { Card, Empty, Tag } from 'antd';
import type { ReactNode } from 'react';
import { isMapped } from '#appliance/business/patients/access/model/clinic-scope.ts';
import { CLINIC_MAPPERS } from '#appliance/business/patients/access/model/roles.ts';
import type { ClinicMap, ClinicMapView } from '#appliance/business/patients/access/schemas.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, PageForm } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

type Clinic = ClinicMap['clinics'][number];
/** A clinic that is not mapped has no `departments`. */
type Row = Omit<Clinic, 'departments'> & Partial<Clinic>;

function DepartmentsField(props: Readonly<Record<'name' | 'label' | 'extra', string>>): ReactNode {
  const { language } = useTranslator();
  const options = namedOptions(useSite().directory.departments, language);
  return (
    <SelectField {...props} mode="multiple" showSearch={{ optionFilterProp: 'label' }} options={options} />
  );
}

/** @param clinic Absent for a clinic that the HIS has not sent yet. */
function ClinicButton({
  clinic,
  version,
  save,
}: {
  readonly clinic?: Row;
  readonly version: number;
  readonly save: (clinic: Clinic, version: string) => Promise<unknown>;
}): ReactNode {
  const t = useTexts();
  return (
    <DialogButton {...(clinic && { size: 'small' })} label={t(clinic ? 'common.edit' : 'clinicMap.add')}>
      {(close) => (
        <FormFrame<Clinic>
          title={clinic ? clinic.name || clinic.code : t('clinicMap.add')}
          initial={{ code: '', name: '', departments: [], ...clinic }}
          revision={String(version)}
          send={save}
          close={close}
        >
          <TextField
            name="code"
            label={t('clinicMap.code')}
            disabled={clinic !== undefined}
            maxLength={200}
          />
          <TextField name="name" label={t('clinicMap.clinic')} maxLength={200} />
          <DepartmentsField
            name="departments"
            label={t('clinicMap.departments')}
            extra={t('clinicMap.departmentsHelp')}
          />
        </FormFrame>
      )}
    </DialogButton>
  );
}

function MapEditor({
  map,
  reload,
}: {
  readonly map: ClinicMapView;
  readonly reload: () => Promise<unknown>;
}): ReactNode {
  const { t, department } = useTranslator();
  const mayEdit = useHasRole(...CLINIC_MAPPERS);
  const { unmapped, ...saved } = map;
  const save = (change: Partial<ClinicMap>, version: number) =>
    callApi('POST /api/clinic-map', {
      body: { ...saved, ...change, version } as Body<'POST /api/clinic-map'>,
    });
  const saveClinic = (clinic: Clinic, version: string): Promise<unknown> => {
    const clinics = [...saved.clinics.filter(({ code }) => code !== clinic.code), clinic];
    return save(
      { clinics: clinics.toSorted((a, b) => a.code.localeCompare(b.code)) },
      Number(version),
    ).finally(reload);
  };
  const departmentsOf = ({ departments }: Row): ReactNode => {
    if (departments === undefined) return <Tag color="orange">{t('clinicMap.unmapped')}</Tag>;
    return (
      departments.map(department).join(', ') || <span className="hint">{t('clinicMap.hospitalOnly')}</span>
    );
  };
  return (
    <>
      {!isMapped(map) && <Notice type="warning" title={t('clinicMap.notMapped')} />}
      <Card size="small" className="gap-below">
        <PageForm<Pick<ClinicMap, 'allClinics'>>
          name="clinicMap"
          initial={{ allClinics: map.allClinics }}
          mayEdit={mayEdit}
          version={map.version}
          save={save}
          reload={reload}
          savedText={t('clinicMap.saved')}
        >
          <DepartmentsField
            name="allClinics"
            label={t('clinicMap.allClinics')}
            extra={t('clinicMap.allClinicsHelp')}
          />
        </PageForm>
      </Card>
      <DataTable<Row>
        className="gap-below"
        rowKey="code"
        pageSize={50}
        rows={[...unmapped, ...map.clinics]}
        emptyText={<Empty description={t('clinicMap.none')} />}
        columns={[
          column(t('clinicMap.clinic'), ({ code, name }) => name || code),
          column(t('clinicMap.code'), 'code'),
          column(t('clinicMap.departments'), departmentsOf),
          column(
            t('common.action'),
            (one) => <ClinicButton clinic={one} version={map.version} save={saveClinic} />,
            {
              hidden: !mayEdit,
            },
          ),
        ]}
      />
      {mayEdit && <ClinicButton version={map.version} save={saveClinic} />}
    </>
  );
}

export function ClinicMapEditor(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/clinic-map');
  return (
    <>
      <p className="hint">{t('clinicMap.help')}</p>
      <QueryResult query={query}>{(map) => <MapEditor map={map} reload={query.refetch} />}</QueryResult>
    </>
  );
}
