/** Turns the rows of an imported list into contacts, or reports every bad line. */
import { dateTimeText } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { findDate, foldText } from '#cluster/base/written-text.js';
import type { CampaignsContract, CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { NumberPlan } from '#cluster/base/telephone-number.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { LIST_COLUMNS, type ListColumn } from '#cluster/schema/campaign-states.js';
import { isMobileNumber, listVariables } from '#cluster/rules/sms/model/sms-text.js';
import { businessErrors } from '../../errors.js';
import { findContradiction } from '../../patients/patient-index/decide-identity.js';
import { findWrittenTime, type WrittenTime } from '#cluster/base/written-time.js';
import { present } from '../../patients/connectors/records.js';
import { hasLink } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { findPatientNumber, invalid, offsetMsOf } from './campaign-rules.js';
import { outreachOf } from './model/settings.js';
import type { Contact } from './recipient-store.js';
import { campaignHints } from './model/hints.js';

type Cells = Readonly<Partial<Record<ListColumn, string>>>;
type Report = (column: ListColumn, problem: string, fix: string) => void;

const PROBLEMS_MAX = 2000;
const CELL_LENGTH_MAX = 64;
/** No zone changes its clocks on this day. */
const ANY_DAY = '2001-01-15';
/** A list may address a patient by the family name alone. */
const SALUTATION = /^(\p{Script=Han}+?)(?:先生|女士|小姐|小朋友|家长|家属|\*.*)$/u;

/** Returns the start and the end of a period as `HH:MM`, or the start alone. */
function clocksOf({ wallMs, endWallMs }: WrittenTime, zone: string): readonly string[] {
  return [wallMs, endWallMs ?? []].flat().map((ms) => dateTimeText(ms, zone).slice(11, 16));
}

/** A HIS often exports the day and the time in one column. Cells that disagree are left for the check to refuse. */
function splitDateTime(cells: Cells, zone: string): Cells {
  const { time, ...others } = cells;
  const found = findWrittenTime(time ?? cells.date ?? '', zone);
  if (found === undefined || (time !== undefined && findDate(cells.date ?? found.day) !== found.day))
    return cells;
  return { ...others, date: found.day, ...(found.hasTime && { time: clocksOf(found, zone).join('-') }) };
}

/** A row with a mistyped patient ID would let one patient's answer change another's appointment. */
function isAnotherPerson({ content }: Contact, patient: Patient | undefined): boolean {
  const name = content.values['name'];
  if (name === undefined || patient?.name === undefined) return false;
  const start = SALUTATION.exec(foldText(name))?.[1];
  if (start !== undefined) return !foldText(patient.name).startsWith(start);
  return (
    findContradiction({ id: patient.id, name }, patient, { corrects: 'none', hospitalAuthorities: [] }) !==
    undefined
  );
}

class ListReader {
  readonly #parts: CampaignParts;
  readonly #settings: CampaignSettings;
  readonly #plan: NumberPlan;
  readonly #used: readonly string[];

  constructor(parts: CampaignParts, settings: CampaignSettings, plan: NumberPlan, used: readonly string[]) {
    this.#parts = parts;
    this.#settings = settings;
    this.#plan = plan;
    this.#used = used;
  }

  read(key: string, cells: Cells, report: Report): Contact {
    const { keys } = this.#parts.his;
    const { number: written = '', patientId, appointmentId, ...given } = cells;
    this.#checkPresence(cells, report);
    const number = findPatientNumber({ phones: [written] }, this.#plan) ?? '';
    if (number === '') report('number', 'is not a telephone number', requestHints.phoneNumber.en);
    else if (!isMobileNumber(number) && this.#settings.channels.every((channel) => channel === 'sms'))
      report('number', 'cannot receive an SMS', requestHints.mobileNumber.en);
    const { date, time, endTime, startWallMs, expiresWallMs } = this.#readTime(cells, report);
    const isLinked = patientId !== undefined && appointmentId !== undefined && startWallMs !== undefined;
    return {
      key,
      content: {
        number,
        values: { ...given, ...present({ date, time, endTime }) },
        link: isLinked ? { patientId, id: appointmentId, startWallMs } : undefined,
      },
      patientRef: isLinked && keys.isReady ? keys.patientRef(patientId) : undefined,
      dueWallMs: startWallMs === undefined ? 0 : startWallMs - offsetMsOf(this.#settings),
      expiresWallMs,
    };
  }

  #checkPresence(cells: Cells, report: Report): void {
    const isLinked = cells.patientId !== undefined || cells.appointmentId !== undefined;
    for (const column of LIST_COLUMNS) {
      const cell = cells[column];
      if (cell !== undefined) {
        if (cell.length > CELL_LENGTH_MAX) report(column, 'is too long', campaignHints.valueTooLong.en);
        else if (hasLink(cell)) report(column, 'contains a link', campaignHints.linkInCell.en);
      } else if (this.#used.includes(column)) report(column, 'is missing', campaignHints.valueMissing.en);
      else if (isLinked && ['patientId', 'appointmentId', 'date', 'time'].includes(column))
        report(column, 'is missing', campaignHints.appointmentColumns.en);
    }
  }

  /** A reminder with a date and no time is useful until the end of that day. */
  #readTime(cells: Cells, report: Report) {
    const { timestamps, timeZone, nowWallMs } = this.#parts;
    const date = findDate(cells.date ?? '');
    const period = cells.time === undefined ? undefined : findWrittenTime(cells.time, timeZone, ANY_DAY);
    const [time, endTime] = period?.day === ANY_DAY ? clocksOf(period, timeZone) : [];
    const startWallMs =
      date?.length === 'YYYY-MM-DD'.length
        ? timestamps.find(`${date}${time ?? ''}`.replaceAll(/\D/g, ''))
        : undefined;
    const expiresWallMs = startWallMs && (time === undefined ? startWallMs + DAY_MS : startWallMs);
    if (cells.time !== undefined && time === undefined)
      report('time', 'is not a time', campaignHints.timeFormat.en);
    if (cells.date !== undefined && expiresWallMs === undefined)
      report('date', 'is not a date', campaignHints.dateFormat.en);
    if (expiresWallMs !== undefined && expiresWallMs <= nowWallMs())
      report('date', 'is in the past', campaignHints.pastVisit.en);
    return { date, time, endTime, startWallMs, expiresWallMs };
  }
}

/**
 * Returns the rows of a department's list whose appointment is not the department's. An unknown patient gets the same
 * answer, so that a list cannot be used to find out who is a patient. Without a feed, the index knows too little for that.
 */
async function listForeignLinks(
  { his }: CampaignParts,
  settings: CampaignSettings,
  contacts: readonly Contact[],
): Promise<ReadonlySet<Contact>> {
  const scope = await his.readScope(outreachOf(settings));
  const foreign = new Set<Contact>();
  if (scope.includes(undefined)) return foreign;
  for (const contact of contacts) {
    if (contact.patientRef === undefined) continue;
    const schedule = await his.findSchedule(contact.patientRef);
    const appointment = schedule?.appointments.find(({ id }) => id === contact.content.link?.id);
    if (appointment === undefined ? his.hasFeed : !scope.includes(appointment.department))
      foreign.add(contact);
  }
  return foreign;
}

/** @throws CAMPAIGN_BAD_CSV with `problems`, whose paths are `line:column`. */
export async function readList(
  parts: CampaignParts,
  campaignId: string,
  {
    settings,
    rows = [],
    problems: unread = [],
    isDryRun = false,
  }: ParamsOf<CampaignsContract['createCampaign']>,
): Promise<readonly Contact[]> {
  if (rows.length + unread.length === 0 && !isDryRun) throw invalid('csvBase64', campaignHints.csvFile.en);
  const { channels, templateId, smsText = '', callText = '' } = settings;
  const smsTemplate = channels.includes('sms') ? `${smsText} ${parts.sms.getTemplate(templateId)}` : '';
  const used = listVariables(
    `${smsTemplate} ${channels.some((channel) => channel !== 'sms') ? callText : ''}`,
  );
  // A list needs no HIS, but its rows are linked to the index if there is one.
  await parts.his.isReady();
  const reader = new ListReader(parts, settings, await parts.getNumberPlan(), used);
  const problems = [...unread];
  const firstLines = new Map<string, number>();
  const contacts = rows.map(({ line, cells }) => {
    const report: Report = (column, problem, fix) => {
      problems.push({ line, column, problem, fix });
    };
    const named = present(Object.fromEntries(LIST_COLUMNS.map((column, index) => [column, cells[index]])));
    const contact = reader.read(
      `${campaignId}.${String(line)}`,
      splitDateTime(named, parts.timeZone),
      report,
    );
    const identity = JSON.stringify(contact.content);
    const first = firstLines.get(identity);
    if (first === undefined) firstLines.set(identity, line);
    else if (contact.content.number !== '')
      report('number', 'is a duplicate', fillHint(campaignHints.repeatedLine, { line: first }));
    return contact;
  });
  const patients = await parts.his.findEach(contacts.flatMap(({ patientRef }) => patientRef ?? []));
  const foreign = await listForeignLinks(parts, settings, contacts);
  for (const [index, contact] of contacts.entries())
    if (foreign.has(contact))
      problems.push({
        line: rows[index]?.line ?? 0,
        column: 'appointmentId',
        problem: "is not an appointment in your department's clinics",
        fix: campaignHints.foreignAppointment.en,
      });
    else if (isAnotherPerson(contact, patients.get(contact.patientRef ?? '')))
      problems.push({
        line: rows[index]?.line ?? 0,
        column: 'patientId',
        problem: 'belongs to a patient with another name',
        fix: campaignHints.patientMismatch.en,
      });
  if (problems.length === 0) return contacts;
  throw businessErrors.CAMPAIGN_BAD_CSV({
    count: problems.length,
    problems: problems
      .toSorted((a, b) => a.line - b.line)
      .slice(0, PROBLEMS_MAX)
      .map(({ line, column, problem, fix }) => ({ path: `${String(line)}:${column}`, problem, fix })),
  });
}
