/**
 * The tables, views and invented records of the reference HIS. As in many Chinese systems, the views' columns are the
 * initials of pinyin, codes are digits, and times have no zone.
 */
import type { Pool } from 'pg';
import { demoPatient } from '../demo-patients.js';
import { CLINICS } from '../demo-schedule.js';
import { REFERENCE_ACCOUNT } from './interfaces.js';

export interface HospitalSize {
  readonly patients: number;
  /** The appointments on each of the next 14 days. */
  readonly perDay: number;
}

const SCHEMA = `
CREATE TABLE patient (id text PRIMARY KEY, name text NOT NULL, sex int, born date, id_number text, mobile text, other_phone text,
  region text, is_dead int NOT NULL DEFAULT 0, changed timestamp NOT NULL);
CREATE INDEX ON patient (mobile);
CREATE INDEX ON patient (other_phone);
CREATE TABLE session (id serial PRIMARY KEY, day date, half int, clinic text, clinic_name text, doctor_id int, doctor text,
  grade int, room text, fee numeric(8, 2), places int, is_stopped boolean NOT NULL DEFAULT false);
CREATE TABLE appointment (id serial PRIMARY KEY, patient text NOT NULL REFERENCES patient, session int NOT NULL REFERENCES session,
  position int NOT NULL, state int NOT NULL DEFAULT 0);
CREATE UNIQUE INDEX ON appointment (session, position) WHERE state <> 9;
CREATE UNIQUE INDEX ON appointment (patient, session) WHERE state <> 9;
CREATE TABLE stay (id serial PRIMARY KEY, patient text REFERENCES patient, class int, clinic text, clinic_name text, diagnosis text,
  admitted timestamp, discharged timestamp);
CREATE TABLE report (id serial PRIMARY KEY, patient text REFERENCES patient, name text, state int, issued timestamp);

CREATE VIEW v_patient AS SELECT id AS brid, name AS xm, sex AS xb, born AS csrq, id_number AS sfzh, mobile AS sjhm,
  other_phone AS lxdh, region AS xzqh, is_dead AS swbz, changed AS xgsj FROM patient;
CREATE VIEW v_session AS SELECT id AS pbid, day AS jzrq, half AS sxw, clinic AS ksdm, clinic_name AS ksmc, doctor_id AS ysgh,
  doctor AS ysxm, grade AS yszc, room AS jzdd, fee AS ghf,
  places - (SELECT count(*) FROM appointment WHERE session = s.id AND state <> 9) AS syhs FROM session s WHERE NOT is_stopped;
CREATE VIEW v_appointment AS SELECT a.id AS yyh, p.id AS brid, p.name AS xm, mobile AS sjhm, other_phone AS lxdh, state AS zt,
  day AS jzrq, to_char(arrival, 'HH24:MI-') || to_char(arrival + '30 min', 'HH24:MI') AS jzsd, position AS jzxh, clinic AS ksdm,
  clinic_name AS ksmc, doctor_id AS ysgh, doctor AS ysxm, room AS jzdd, fee AS ghf
  FROM appointment a JOIN session s ON s.id = a.session JOIN patient p ON p.id = a.patient,
  LATERAL (SELECT interval '30 min' * (CASE half WHEN 1 THEN 16 ELSE 27 END + (position - 1) * 8 / places) AS arrival) t;
CREATE VIEW v_discharge AS SELECT s.id AS lsh, p.id AS brid, p.name AS xm, mobile AS sjhm, other_phone AS lxdh, class AS jzlx,
  clinic AS ksdm, clinic_name AS ksmc, diagnosis AS zddm, admitted AS rysj, discharged AS cysj
  FROM stay s JOIN patient p ON p.id = s.patient WHERE discharged IS NOT NULL;
CREATE VIEW v_report AS SELECT id AS bgh, patient AS brid, name AS xmmc, state AS zt, issued AS bgsj FROM report;

CREATE ROLE ${REFERENCE_ACCOUNT.username} LOGIN CONNECTION LIMIT 12 PASSWORD '${REFERENCE_ACCOUNT.password}';
GRANT SELECT ON v_patient, v_session, v_appointment, v_discharge, v_report TO ${REFERENCE_ACCOUNT.username};`;

const PATIENTS = `INSERT INTO patient SELECT id, family || given, CASE sex WHEN 'M' THEN 1 ELSE 2 END, "birthDate", "idNumber",
    phones[1], phones[2], "regionCode", 0, $2::date - 2 - substr(id, 2)::int % 360
  FROM json_to_recordset($1)
    AS (id text, family text, given text, sex text, "birthDate" date, "idNumber" text, phones text[], "regionCode" text)`;

const SESSIONS = `INSERT INTO session (day, half, clinic, clinic_name, doctor_id, doctor, grade, room, fee, places)
  SELECT $2::date + ahead, half, one ->> 'code', one ->> 'name', 1000 + n, (one #>> '{doctor,0}') || (one #>> '{doctor,1}'),
    2 - n % 2, one ->> 'room', 22.5 + n % 2 * 14.5, $3
  FROM json_array_elements($1) WITH ORDINALITY AS doctors (one, n), generate_series(1, 60) ahead, generate_series(1, 2) half
  ORDER BY ahead, half, n`;

/** Deals the patients out to the `$3` sessions of each day. The first one is left for visitors to book for. */
const APPOINTMENTS = `INSERT INTO appointment (patient, session, position)
  SELECT 'P' || lpad((1 + (n * 14 + day) % ($1 - 1))::text, 7, '0'), 1 + day * $3 + n % $3, 1 + n / $3
  FROM generate_series(0, 13) day, generate_series(0, $2 - 1) n ON CONFLICT DO NOTHING`;

const REPORTS = `INSERT INTO report (patient, name, state, issued)
  SELECT id, '血常规', 2, $1::date - interval '15 hours' FROM patient ORDER BY id LIMIT 20`;

/** @param today `YYYY-MM-DD`. The sessions start on the next day. */
export async function createDatabase(
  owner: Pool,
  { patients, perDay }: HospitalSize,
  today: string,
): Promise<void> {
  const sessionsPerDay = CLINICS.length * 2;
  const people = Array.from({ length: patients }, (_, index) => demoPatient(index));
  await owner.query(SCHEMA);
  await owner.query(PATIENTS, [JSON.stringify(people), today]);
  await owner.query(SESSIONS, [JSON.stringify(CLINICS), today, 20 + Math.ceil(perDay / sessionsPerDay)]);
  await owner.query(APPOINTMENTS, [patients, perDay, sessionsPerDay]);
  await owner.query(REPORTS, [today]);
  await owner.query('ANALYZE');
}
