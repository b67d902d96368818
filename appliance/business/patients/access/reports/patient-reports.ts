/** Finds an identified patient's reports, and those among them that the patient may read now. */
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Patient, Report, ReportKind } from '#cluster/contracts/patient.js';
import { capabilitiesOf } from '#cluster/schema/his-capabilities.js';
import type { Deadline } from '../../../base/deadline.js';
import type { FeatureContext } from '../../../base/feature.js';
import { HisError } from '../../connectors/his-adapter.js';
import type { HisParts } from '../../his/feature.js';
import type { IndexedItem, IndexedPatient } from '../../patient-index/index-reader.js';
import type { FoundItems } from '../../patient-index/patient-directory.js';
import { isVoid } from '../../patient-index/report-history.js';
import { decideRelease, findKindOf, isReady, isSensitive, releasesAny } from '../model/report-release.js';
import type { ReportRelease } from '../schemas.js';
import { readReportRelease } from './release-settings.js';
import { createLink, LINK_MINUTES } from './report-links.js';

/** @param page A link to Wardline's own page, in place of one to the hospital's portal. */
export type SendReportLink = (
  patient: Patient,
  callerNumber: string,
  key: string,
  page?: { readonly link: string; readonly validMinutes: number },
) => Promise<'done' | 'refused'>;

export interface ReportParts extends HisParts {
  readonly sendReportLink: SendReportLink;
}

export interface OwnReport {
  readonly ref: string;
  /** YYYY-MM-DD. */
  readonly date: string;
  /** Undefined if the name is sensitive: a call can be overheard, and agents read chats. */
  readonly title: string | undefined;
  readonly kind: ReportKind | undefined;
  readonly isReady: boolean;
  /** The report with its findings, if the patient may read it. */
  readonly released: Report | undefined;
}

interface OwnReports {
  readonly reports: readonly OwnReport[];
  /** The HIS may have changed or withdrawn a report without Wardline knowing, so none is released. */
  readonly isStale: boolean;
  /** See `FoundItems`. */
  readonly isPartial: boolean;
  readonly releasesNone: boolean;
}

const REPORT_DAYS = 90;
const REPORTS_MAX = 20;

export class PatientReports {
  readonly #context: FeatureContext;
  readonly #parts: ReportParts;

  constructor(context: FeatureContext, parts: ReportParts) {
    this.#context = context;
    this.#parts = parts;
  }

  /** Returns the valid reports of the last 90 days, newest first. */
  async listRecent(patient: IndexedPatient, deadline: Deadline): Promise<FoundItems<'report'>> {
    const fromWallMs = this.#context.clock.wallMs() - REPORT_DAYS * DAY_MS;
    const found = await this.#parts.directory.listItems(patient, 'report', deadline);
    const items = found.items
      .filter(({ item }) => !isVoid(item.status) && item.wallMs >= fromWallMs)
      .toSorted((a, b) => b.item.wallMs - a.item.wallMs)
      .slice(0, REPORTS_MAX);
    return { ...found, items };
  }

  /** Applies the present rules to the present state of each report. No decision is kept. */
  async list(patient: IndexedPatient, deadline: Deadline): Promise<OwnReports> {
    const [rules, found] = await Promise.all([
      readReportRelease(this.#context),
      this.listRecent(patient, deadline),
    ]);
    const released = found.isStale
      ? undefined
      : await deadline.race(this.#findReleased(patient, found, rules), undefined);
    const reports = found.items.map(({ ref, item }) => ({
      ref,
      date:
        item.date?.length === 'YYYY-MM-DD'.length ? item.date : dayOf(item.wallMs, this.#context.timeZone),
      title: item.title === '' || isSensitive(item, rules) ? undefined : item.title,
      kind: findKindOf(item, rules),
      isReady: isReady(item),
      released: released?.find(({ id }) => id === item.id),
    }));
    return {
      reports,
      isStale: released === undefined,
      isPartial: found.isPartial,
      releasesNone: !releasesAny(rules),
    };
  }

  /** Returns undefined if the hospital releases nothing, or the patient could not get the page's code. */
  async createLink(callId: string, patient: IndexedPatient) {
    const rules = await readReportRelease(this.#context);
    const number = releasesAny(rules)
      ? await this.#parts.identity.findCodeNumber(callId, patient)
      : undefined;
    if (number === undefined) return undefined;
    const token = await createLink(this.#context, callId, { patientRef: patient.ref, number });
    return { link: `${new URL(rules.publicUrl).origin}/r/${token}`, number };
  }

  /** Like `createLink`, and sends the link by SMS. Safe to repeat. */
  async sendLink(callId: string, patient: IndexedPatient): Promise<'done' | 'refused' | undefined> {
    const created = await this.createLink(callId, patient);
    if (created === undefined) return undefined;
    const { link, number } = created;
    return this.#parts.sendReportLink(patient.patient, number, sha256Of(link), {
      link,
      validMinutes: LINK_MINUTES,
    });
  }

  /** Returns undefined if the HIS has failed. */
  async #findReleased(
    patient: IndexedPatient,
    { items, answer }: FoundItems<'report'>,
    rules: ReportRelease,
  ): Promise<readonly Report[] | undefined> {
    const { links } = this.#parts;
    // A poll notices neither a deleted row nor every change to an old one, so it cannot rule out a withdrawal.
    const isFed =
      links.all.some(({ config }) => capabilitiesOf(config).includes('receiveReports')) &&
      links.all.every(({ adapter }) => adapter.pollReports === undefined);
    if (patient.patient.isDeceased === true || (answer === undefined && !isFed)) return [];
    // The listed items have no text yet.
    const candidates = items.filter(({ item }) =>
      ['incomplete', 'resultsUnread'].includes(decideRelease(item, rules)),
    );
    if (candidates.length === 0) return [];
    const current = await (answer === undefined
      ? this.#readIndexed(patient, candidates)
      : this.#readAnswered(patient, candidates, answer));
    return current?.filter((report) => decideRelease(report, rules) === 'released');
  }

  async #readIndexed(
    patient: IndexedPatient,
    candidates: readonly IndexedItem<'report'>[],
  ): Promise<Report[] | undefined> {
    const isHeld = await this.#parts.heldReports.findMatcher();
    if (isHeld === undefined) return undefined;
    if (isHeld(patient.patient.id)) return [];
    // An HL7 report's ID is the order number and the examination, and a faulty message may lack the latter.
    const undisputed = candidates.filter(({ item }) => !isHeld(item.id.replace(/\^.*/, '')));
    const reads = undisputed.map(async ({ ref }) => {
      const all = await this.#parts.directory.latest.listItems(patient, 'report', ref);
      return all.filter((one) => one.ref === ref).map(({ item }) => item);
    });
    return (await Promise.all(reads)).flat();
  }

  /**
   * The index keeps a report that the HIS no longer lists, which is how many systems withdraw one. So the findings come from
   * the answer itself, which must have the report exactly once, and in no older version than the index.
   */
  async #readAnswered(
    { patient }: IndexedPatient,
    candidates: readonly IndexedItem<'report'>[],
    answer: NonNullable<FoundItems<'report'>['answer']>,
  ): Promise<readonly Report[] | undefined> {
    const link = this.#parts.links.findFor('reports');
    const readWhole = link?.adapter.readWholeReports?.bind(link.adapter);
    const ids = candidates.map(({ item }) => item.id);
    try {
      const reports =
        link && readWhole
          ? await link.query((exchange) => readWhole(patient, ids, exchange))
          : answer.flatMap((event) => (event.kind === 'report' ? event.report : []));
      return candidates.flatMap(({ item }) => {
        const [only, ...others] = reports.filter(({ id }) => id === item.id);
        return only !== undefined && others.length === 0 && only.wallMs >= item.wallMs ? only : [];
      });
    } catch (error) {
      if (error instanceof HisError) return undefined;
      throw error;
    }
  }
}
