/** The patient card. It only displays what it is given, so any page can use it. */
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { axisTimeText } from '#cluster/base/formats.ts';
import { lastArrivalOf } from '#cluster/rules/appointments/model/visit-time.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTimeOfDay } from '#web-admin/ui/clock.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { CardView, PatientSummary } from '../schemas.ts';
import './screen-pop.css';
import { DoubtText } from './doubt-text.tsx';

const ROWS_SHOWN = 3;
const COLOURS: Readonly<Record<string, string>> = {
  booked: 'cyan',
  confirmed: 'green',
  unconfirmed: 'gold',
  final: 'green',
  corrected: 'orange',
  withdrawn: 'red',
  pending: 'gold',
  preliminary: 'gold',
};

/** The name, sex and age, and whether the caller has proved this identity. */
export function PatientName({ patient }: { readonly patient: PatientSummary }): ReactNode {
  const t = useTexts();
  const { name, sex, age, isVerified, isMatched, isDeceased, deathDate } = patient;
  const facts = [sex === null ? [] : t(`patientSex.${sex}`), age === null ? [] : t('patient.age', { age })];
  return (
    <>
      <b className="patient-name">{name === '' ? t('patient.noName') : name}</b>
      <span>{facts.flat().join(' · ')}</span>
      {isDeceased && (
        <Tag color="red">
          {t('patient.deceased')} {deathDate}
        </Tag>
      )}
      {isVerified ? <Tag color="green">{t('patient.verified')}</Tag> : null}
      {isMatched ? <Tag color="blue">{t('patient.matched')}</Tag> : null}
    </>
  );
}

interface SectionProps {
  readonly title: string;
  readonly rows: readonly ReactNode[];
}

/** A titled list of `li` elements that shows only the first few until the user expands it. */
export function PatientSection({ title, rows }: SectionProps): ReactNode {
  const t = useTexts();
  const [showsAll, setShowsAll] = useState(false);
  return (
    <section className="patient-section">
      <h3>{title}</h3>
      {rows.length === 0 ? (
        <p className="hint">{t('common.none')}</p>
      ) : (
        <ul>{showsAll ? rows : rows.slice(0, ROWS_SHOWN)}</ul>
      )}
      {showsAll || rows.length <= ROWS_SHOWN ? null : (
        <SmallButton type="link" onClick={() => setShowsAll(true)}>
          {t('patient.showAll', { count: rows.length })}
        </SmallButton>
      )}
    </section>
  );
}

function DataAge({ asOfWallMs }: Pick<CardView, 'asOfWallMs'>): ReactNode {
  const t = useTexts();
  const nowMs = useTimeOfDay();
  if (asOfWallMs === null) return t('patient.asOfUnknown');
  const minutes = Math.floor((nowMs - asOfWallMs) / 60_000);
  if (minutes < 1) return t('patient.asOfNow');
  if (minutes < 120) return t('patient.asOfMinutes', { count: minutes });
  const hours = Math.floor(minutes / 60);
  return hours < 48
    ? t('patient.asOfHours', { count: hours })
    : t('patient.asOfDays', { count: Math.floor(hours / 24) });
}

/** Puts the upcoming appointments first, earliest first, and then the others, latest first. */
function inOrderOfInterest(appointments: CardView['appointments'], nowMs: number): CardView['appointments'] {
  const latestFirst = appointments.toSorted((a, b) => b.startWallMs - a.startWallMs);
  const upcoming = latestFirst.filter(
    ({ status, ...time }) => lastArrivalOf(time) >= nowMs && status !== 'cancelled' && status !== 'requested',
  );
  return [...upcoming.toReversed(), ...latestFirst.filter((one) => !upcoming.includes(one))];
}

interface PatientCardProps {
  readonly card: CardView;
  /** How the agent has checked the caller's identity, if at all. */
  readonly checkedBy?: string | undefined;
  /** Without it, reports cannot be opened. */
  readonly openReport?: ((reportRef: string) => void) | undefined;
  /** Shown below the reports. */
  readonly children?: ReactNode;
}

export function PatientCard({ card, checkedBy, openReport, children }: PatientCardProps): ReactNode {
  const { t, minute, phone } = useTranslator();
  const { zone } = useSite().settings;
  const { patient, appointments, reports, asOfWallMs } = card;
  const identifiers = [
    [t('patient.id'), patient.patientId],
    [t('patient.idNumber'), patient.idNumber],
    [t('common.phone'), patient.phones.map(phone).join(', ')],
  ].filter(([, value]) => value !== '');
  return (
    <div className="patient-card">
      <h2>
        <PatientName patient={patient} />
        {patient.isVerified || checkedBy ? null : <Tag color="gold">{t('patient.notVerified')}</Tag>}
        {!patient.isVerified && checkedBy && <Tag>{t('patient.checked', { method: checkedBy })}</Tag>}
      </h2>
      {patient.isDeceased && <Notice type="warning" title={t('patient.deceasedHint')} />}
      <p className="patient-facts hint">
        {identifiers.map((pair) => (
          <span key={pair[0]}>{pair.join(' ')}</span>
        ))}
        <span>
          <DataAge asOfWallMs={asOfWallMs} />
        </span>
      </p>
      <PatientSection
        title={t('patient.appointments')}
        rows={inOrderOfInterest(appointments, nodeNowMs()).map(
          ({ ref, startWallMs, endWallMs, queueNumber, department, doctor, whereabouts, status, doubt }) => (
            <li key={ref}>
              <time>
                {minute(startWallMs)}
                {endWallMs !== undefined && `-${axisTimeText(endWallMs, zone)}`}
              </time>
              <span>
                {[
                  whereabouts && (whereabouts.name ?? t('campus.unstated')),
                  department,
                  doctor,
                  queueNumber && t('patient.queueNumber', { queueNumber }),
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
              <Tag color={COLOURS[status] ?? 'default'}>{codeText(t, 'appointmentStatus', status)}</Tag>
              {doubt && <DoubtText doubt={doubt} />}
            </li>
          ),
        )}
      />
      <PatientSection
        title={t('patient.reports')}
        rows={reports.map(({ ref, wallMs, date, title, status }) => (
          <li key={ref}>
            <time>{date ?? minute(wallMs)}</time>
            {title === '' ? <span className="hint">{t('patient.withheld')}</span> : <span>{title}</span>}
            {openReport === undefined || ['pending', 'cancelled', 'withdrawn'].includes(status) ? null : (
              <SmallButton aria-label={`${t('common.open')} ${title}`} onClick={() => openReport(ref)}>
                {t('common.open')}
              </SmallButton>
            )}
            <Tag color={COLOURS[status] ?? 'default'}>{codeText(t, 'reportStatus', status)}</Tag>
          </li>
        ))}
      />
      {children}
    </div>
  );
}
