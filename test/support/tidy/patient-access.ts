/** Lists, from the source, every way to the patient index and to the HIS outbox that does not pass the patient-access module. */
import type { ProjectFiles } from '../project-files.js';
import { positionOf, select } from './tidy-check.js';

const PATIENTS = 'appliance/business/patients/';
const MODULE = `${PATIENTS}access/`;
/** The folders behind the module. */
const INTEGRATION = ['his', 'connectors', 'patient-index', 'his-outbox', 'appointments'];

/** The files that may touch the tables themselves, and why that discloses nothing and sends nothing. */
const KNOWN: Readonly<Record<string, string>> = {
  'appliance/business/features.ts': 'wires the module to the HIS integration',
  'appliance/business/main.ts': 'provides the adapters',
  'appliance/business/channels/attendance/count-attendance.ts': 'stores only counts by day',
  'appliance/business/channels/programmes/plans.ts': 'queues the refs of recent stays for a check',
};

/** These files of the HIS integration have types and pure functions, or reach no patient. */
const HARMLESS =
  /\/(?:connectors\/records|his\/model\/hints|patient-index\/decide-identity|appointments\/(?:index|schemas|slot-search))\.[jt]s$/;
const IMPORT = new RegExp(`from '([^']*/(?:${INTEGRATION.join('|')})/[^']*)'`, 'g');
const INDEX_SQL =
  /\b(?:FROM|JOIN|INTO|UPDATE)\s+his_(?:patients|items|lookup|reviews|messages)\b|'his_(?:patients|items)\.fields'/g;
const OUTBOX_SQL = /\b(?:INTO|UPDATE)\s+his_outbox\b/g;
const OUTBOX_CALL = /\boutbox\.(?:enqueue|sendNow)\(/g;
const HIS_WRITE = /\blink\.write\(/g;

/** Beside the module, the outbox is filled only by the handlers of methods that the panel reaches through `admit`. */
const WRITERS = [
  'his/feature.ts',
  'appointments/appointment-desk.ts',
  'appointments/register-patient.ts',
].map((file) => PATIENTS + file);

/** @param methods The names of the RPC methods that reach patients. */
export function findPatientBypasses(files: ProjectFiles, methods: readonly string[]): string[] {
  const sources = select(files, (path) => /^(?:appliance|web-admin)\/.*\.tsx?$/.test(path));
  const directCall = new RegExp(
    `(?:'business',|\\.business\\(|\\bask\\()\\s*'(?:${methods.join('|')})'|\\.business as\\b`,
    'g',
  );
  return sources.flatMap(([path, text]) => {
    const report = (
      pattern: RegExp,
      problem: string,
      isWrong: (match: RegExpExecArray) => boolean = () => true,
    ) =>
      [...text.matchAll(pattern)]
        .filter(isWrong)
        .map(({ index }) => `${positionOf(path, text, index)}: ${problem}`);
    const isInside = ['access', ...INTEGRATION].some((folder) => path.startsWith(`${PATIENTS}${folder}/`));
    const readsOutside = !isInside && !(path in KNOWN);
    const isBusinessImport = ([, from = '']: RegExpExecArray): boolean =>
      ((path.startsWith('appliance/') && !from.startsWith('#cluster/rules/')) ||
        from.startsWith('#appliance/')) &&
      !HARMLESS.test(from);
    return [
      readsOutside
        ? report(IMPORT, 'imports the HIS integration; use patients/access', isBusinessImport)
        : [],
      readsOutside ? report(INDEX_SQL, 'reads the patient index; use patients/access') : [],
      isInside ? [] : report(OUTBOX_SQL, 'writes to the HIS outbox; use patients/access'),
      path.startsWith(MODULE) || WRITERS.includes(path)
        ? []
        : report(OUTBOX_CALL, 'writes to the HIS; use patients/access'),
      !isInside || path === `${PATIENTS}his-outbox/write-outbox.ts`
        ? []
        : report(HIS_WRITE, 'writes to the HIS without the outbox'),
      path === `${MODULE}admit.ts` ? [] : report(directCall, 'calls a patient method; use admit'),
    ].flat();
  });
}
