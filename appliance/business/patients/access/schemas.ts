/** The map from the HIS's clinics and wards to departments, the limits of self-service, and the release of reports. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { editedSettings, filled, frozen, strict, text, type Frozen } from '../../base/schemas.js';
import { accessHints } from './model/hints.js';

const departments = Type.Array(text(64, requestHints.listedValue.en), {
  maxItems: 100,
  description: requestHints.values.en,
});

const MAP_FIELDS = {
  /** The departments that work for every clinic, such as a central appointment desk. */
  allClinics: departments,
  /** A clinic without departments is reached only by hospital-wide roles and by `allClinics`. */
  clinics: Type.Array(
    Type.Object(
      {
        code: filled(200, accessHints.hisCode.en),
        name: text(200, accessHints.name200.en, 0),
        departments,
      },
      strict,
    ),
    { maxItems: 2000, description: accessHints.clinics.en },
  ),
};

export const EditedClinicMap = editedSettings(Type.Object(MAP_FIELDS));
export type EditedClinicMap = Frozen<Static<typeof EditedClinicMap>>;
export type ClinicMap = Omit<EditedClinicMap, 'version'>;

export const ClinicMapView = frozen(
  Type.Object({
    ...EditedClinicMap.properties,
    unmapped: Type.Array(Type.Object({ code: Type.String(), name: Type.String() }), {
      description: 'The clinics and wards of recent appointments and stays that the map lacks.',
    }),
  }),
);
export type ClinicMapView = Static<typeof ClinicMapView>;

/** Identifies the appointment that a reminder announces. */
export interface AppointmentLink {
  readonly patientId: string;
  readonly id: string;
  readonly startWallMs: number;
}

const limit = (max: number) =>
  Type.Integer({
    minimum: 1,
    maximum: max,
    description: fillHint(requestHints.numberBetween, { min: 1, max }),
  });

/** See docs/administrator/self-service-limits.md. */
export const SelfServiceLimits = Type.Object(
  {
    codesPerSource: limit(1000),
    codesPerChannel: limit(10_000),
    upcomingPerPatient: limit(100),
    upcomingPerPhone: limit(100),
    patientsPerPhone: limit(20),
    cancellationsPerPhone: limit(100),
    noShowsPerPhone: limit(100),
  },
  strict,
);
export type SelfServiceLimits = Static<typeof SelfServiceLimits>;

const names = Type.Array(filled(200, accessHints.name200.en), {
  maxItems: 500,
  description: accessHints.names500.en,
});

const KindRelease = Type.Object(
  {
    isReleased: Type.Boolean(),
    /** The hospital states that its system flags every critical result, so an empty flag means "not critical". */
    flagsAllCritical: Type.Boolean(),
    /** The hospital states that these are of this kind and not sensitive, where the HIS does not say. */
    examinations: names,
  },
  strict,
);

/** See docs/administrator/patient-reports.md. */
export const ReportRelease = Type.Object(
  {
    /** Plain HTTP is only for the demo, on the loopback interface. */
    publicUrl: Type.String({
      pattern: '^((https://[\\w.-]+|http://(localhost|127\\.0\\.0\\.1))(:\\d{1,5})?/?)?$',
      maxLength: 200,
      description: accessHints.reportUrl.en,
    }),
    kinds: Type.Object(
      { laboratory: KindRelease, imaging: KindRelease, functional: KindRelease, pathology: KindRelease },
      { ...strict, description: accessHints.reportKinds.en },
    ),
    sensitiveWords: names,
  },
  strict,
);
export type ReportRelease = Static<typeof ReportRelease>;

const VERDICTS = [
  'released',
  'notFinal',
  'sensitive',
  'critical',
  'kindUnknown',
  'kindWithheld',
  'sensitivityUnknown',
  'resultsUnread',
  'criticalUnknown',
  'incomplete',
] as const;

export const ReleasePreview = Type.Object({
  title: Type.String(),
  verdict: Type.Enum(VERDICTS),
  count: Type.Integer(),
});
export type ReleasePreview = Static<typeof ReleasePreview>;
