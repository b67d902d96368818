/** Reads views in real PostgreSQL and MariaDB servers. The account may write, so that only Wardline keeps it from doing so. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { machine, tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  createMappedAdapter,
  createTransport,
} from '#appliance/business/patients/connectors/mapped/mapped-adapter.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import { createContext, createExchange, outcomeOf, sqlConfig } from '#test/support/business/web-adapters.js';
import { findFreePort } from '#test/support/free-port.js';
import { DATABASES } from '#test/support/interop/tools.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PHONE = '13911110001';
const ID = '1234567890123456789';
/** 葉珅 in GBK. GB 2312 has neither character. */
const GBK = 'c87eab7c';
const at = (time: string): number => Date.parse(`2027-01-02T${time}+08:00`);
const DAY = { fromWallMs: at('00:00'), toWallMs: at('24:00') };
const env = { ...process.env, LD_LIBRARY_PATH: `${DATABASES}/usr/lib/${machine()}-linux-gnu` };
/** Neither server runs as root. */
const USER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;

const schema = (timeType: string, rawType: string, raw: string): string => `
CREATE TABLE patient (id BIGINT, 姓名 VARCHAR(20), raw_name ${rawType}, phone CHAR(20), home VARCHAR(20), born DATE, dead BOOLEAN);
INSERT INTO patient VALUES (${ID}, '测甲', ${raw}, '${PHONE}', '010-65123456', '1980-05-17', false), (2, '测乙', NULL, '13911110002', NULL, NULL, NULL);
CREATE VIEW v_patient AS SELECT * FROM patient;
CREATE TABLE visit (id INT, patient BIGINT, dept VARCHAR(9), visit_day DATE, half VARCHAR(9), left_at ${timeType}, fee DECIMAL(8,2), state VARCHAR(9));
INSERT INTO visit VALUES (1, ${ID}, '心内科', '2027-01-02', '上午', '2027-01-02 09:30:00', 37, '有效'), (2, ${ID}, '眼科', '2027-01-02', '夜间', NULL, 9, '有效'), (3, 2, '眼科', '2027-01-03', '上午', NULL, 9, '有效');
CREATE VIEW v_visit AS SELECT * FROM visit;
`;

/** Each row is a visit at 09:00 in Shanghai. `at` has a type with a zone, and `plain` one without. */
const zoned = (type: string, plain: string, setZone: (zone: string) => string): string => `
CREATE TABLE zoned (writer VARCHAR(9), at ${type} NULL, plain ${plain});
${setZone('east')}
INSERT INTO zoned VALUES ('east', '2027-01-02 09:00:00', '2027-01-02 09:00:00');
${setZone('utc')}
INSERT INTO zoned VALUES ('naive', '2027-01-02 09:00:00', '2027-01-02 09:00:00'), ('utc', '2027-01-02 01:00:00', '2027-01-02 01:00:00');
`;

type Files = ReturnType<typeof makeLoopbackCertificate>;

/** Each `prepare` returns the command line of its server. */
const SERVERS = {
  postgresql: {
    sleep: 'SELECT pg_sleep(50)',
    many: 'SELECT * FROM generate_series(1, 30000)',
    raw: 'raw_name',
    session: 'pg_backend_pid()',
    kill: (id: string) => `SELECT pg_terminate_backend(${id}, 5000) AS id`,
    prepare(folder: string, port: number, { certificate, key }: Files): readonly string[] {
      const versions = `${DATABASES}/usr/lib/postgresql`;
      const [bin, data] = [`${versions}/${readdirSync(versions)[0]}/bin`, `${folder}/data`];
      const options = { ...USER, env, cwd: folder };
      // PostgreSQL cannot store GBK. EUC_CN is its subset GB 2312.
      execFileSync(
        `${bin}/initdb`,
        [
          '-D',
          data,
          '-E',
          'EUC_CN',
          '--locale=C',
          '--auth-host=scram-sha-256',
          '--auth-local=peer',
          '--no-sync',
        ],
        options,
      );
      const run = (name: string, sql: string) =>
        execFileSync(`${bin}/postgres`, ['--single', '-F', '-D', data, '-c', 'exit_on_error=on', name], {
          ...options,
          stdio: 'pipe',
          input: execFileSync('iconv', ['-f', 'UTF-8', '-t', 'GB2312'], { input: sql }),
        });
      run('postgres', "CREATE DATABASE his\nCREATE ROLE reader LOGIN SUPERUSER PASSWORD 's3cret'\n");
      run(
        'his',
        `${schema('TIMESTAMP', 'BYTEA', `decode('${GBK}', 'hex')`)}CREATE FUNCTION wipe() RETURNS INT LANGUAGE sql AS 'DELETE FROM patient RETURNING 1'\n`,
      );
      run(
        'his',
        zoned('TIMESTAMPTZ', 'TIMESTAMP', (zone) => `SET timezone = '${zone === 'utc' ? 'UTC' : 'PRC'}';`),
      );
      const tls = ['--ssl=on', `--ssl-cert-file=${certificate}`, `--ssl-key-file=${key}`];
      return [
        `${bin}/postgres`,
        '-D',
        data,
        '-h',
        '127.0.0.1',
        '-p',
        String(port),
        '-k',
        folder,
        '--datestyle=SQL,DMY',
        '--timezone=UTC',
        ...tls,
      ];
    },
  },
  mysql: {
    sleep: 'SELECT SLEEP(50) FROM patient',
    many: 'SELECT * FROM seq_1_to_30000',
    raw: 'CAST(raw_name AS BINARY)',
    session: 'CONNECTION_ID()',
    kill: (id: string) => `KILL ${id}`,
    prepare(folder: string, port: number, { certificate, key }: Files): readonly string[] {
      const server = `${DATABASES}/usr/sbin/mariadbd`;
      const share = ['mysql', 'mariadb'].map((name) => `${DATABASES}/usr/share/${name}`).find(existsSync)!;
      const common = [
        '--no-defaults',
        `--basedir=${DATABASES}/usr`,
        `--datadir=${folder}/data`,
        `--lc-messages-dir=${share}`,
        '--innodb-log-file-size=8M',
      ];
      const tables = readFileSync(
        join(
          share,
          readdirSync(share).find((name) => name.endsWith('_system_tables.sql'))!,
        ),
        'utf8',
      );
      execFileSync(server, [...common, '--bootstrap'], {
        ...USER,
        env,
        stdio: 'pipe',
        input: `CREATE DATABASE mysql;\nUSE mysql;\n${tables}`,
      });
      const definer = 'CREATE DEFINER = reader';
      writeFileSync(
        `${folder}/init.sql`,
        `SET NAMES utf8mb4;\nGRANT ALL ON *.* TO reader IDENTIFIED BY 's3cret';\nCREATE DATABASE his CHARACTER SET gbk;\nUSE his;
${schema('DATETIME', 'VARCHAR(20)', "'葉珅'").replaceAll('CREATE VIEW', `${definer} VIEW`)}
${zoned('TIMESTAMP', 'DATETIME', (zone) => `SET time_zone = '${zone === 'utc' ? '+00:00' : '+08:00'}';`)}
CREATE TABLE western (id INT, name VARCHAR(20) CHARACTER SET latin1);
INSERT INTO western VALUES (1, X'b2e2bcd7'), (2, X'${GBK}'), (3, 'José Müller');
${definer} FUNCTION wipe() RETURNS INT BEGIN DELETE FROM patient; RETURN 1; END;\n`,
      );
      const network = [
        '--bind-address=127.0.0.1',
        `--port=${port}`,
        `--socket=${folder}/socket`,
        `--ssl-cert=${certificate}`,
        `--ssl-key=${key}`,
      ];
      return [
        server,
        ...common,
        ...network,
        '--character-set-server=gbk',
        '--default-time-zone=+00:00',
        '--skip-character-set-client-handshake',
        `--init-file=${folder}/init.sql`,
      ];
    },
  },
};

for (const engine of ['postgresql', 'mysql'] as const)
  spec(`SQL views in ${engine}`, { deadlineMs: 60_000 }, (it, before) => {
    const server = SERVERS[engine];
    let config: InterfaceOfKind<'sql'>;
    let caCertificate = '';
    const open = (operation: Partial<MappedOperation>, changes: Partial<typeof config> = {}) =>
      createMappedAdapter(
        { ...config, operations: [{ ...config.operations[0]!, ...operation }], ...changes },
        createContext(),
      );
    const find = (...settings: Parameters<typeof open>) =>
      open(...settings).findPatients!(PHONE, createExchange());
    /** Runs any statement. A search for a patient is switched off unless it has its key. */
    const run = (template: string, changes: Partial<typeof config> = {}) =>
      outcomeOf(open({ name: 'listSlots', template }, changes).listSlots!(DAY, createExchange()));

    before({ deadlineMs: 180_000 }, async (t) => {
      const [folder, port] = [mkdtempSync(join(tmpdir(), 'his-sql-')), await findFreePort()];
      t.defer(() => rmSync(folder, { recursive: true }));
      const files = makeLoopbackCertificate(folder);
      mkdirSync(`${folder}/data`);
      if (USER)
        for (const path of [folder, `${folder}/data`, files.key, files.certificate])
          chownSync(path, USER.uid, USER.gid);
      const [program, ...args] = server.prepare(folder, port, files);
      const child = spawn(program!, args, { ...USER, env, cwd: folder, stdio: 'ignore' });
      const exited = once(child, 'exit');
      t.defer(async () => {
        child.kill('SIGQUIT');
        await exited;
      });
      config = sqlConfig({ engine, host: '127.0.0.1', port }, { deadlineMs: 10_000 });
      caCertificate = readFileSync(files.certificate, 'utf8');
      const isUp = async () => {
        const outcome = await outcomeOf(open({}).test!(createExchange()));
        return outcome === 'ok' || notYet(outcome);
      };
      await waitFor('the server', isUp, { deadlineMs: 30_000, intervalMs: 500 });
    });

    it('give a card from Chinese columns, and from GBK bytes', async () => {
      const fields = { id: 'ID', name: '姓名', phones: 'phone, home', birthDate: 'born', deceased: 'dead' };
      assert.equal(await find({ fields }), [
        {
          id: ID,
          phones: [PHONE, '010-65123456'],
          name: '测甲',
          birthDate: '1980-05-17',
          isDeceased: false,
          deathDate: '',
        },
      ]);
      const template = `SELECT p.*, ${server.raw} AS bytes FROM v_patient p WHERE phone = {{phone}}`;
      for (const name of ['raw_name', 'bytes'])
        assert.is((await find({ template, fields: { ...fields, name } }))[0]?.name, '葉珅');
      assert.match(
        await outcomeOf(find({ fields: { ...fields, name: 'misspelt' } })),
        /findPatients.name .* is missing/,
      );
    });

    it('give the sessions, appointments and discharges of a day', async () => {
      const template = 'SELECT * FROM v_visit WHERE visit_day >= {{from}} AND visit_day < {{to}}';
      const fields = {
        id: 'id',
        start: 'visit_day',
        period: 'half',
        feeYuan: 'fee',
        patientId: 'patient',
        status: 'state',
      };
      const visits = {
        template,
        fields,
        translations: { period: '上午=08:00-12:00' },
        statuses: { booked: '有效', ended: '有效' },
      };
      const visit = {
        id: '1',
        startWallMs: at('08:00'),
        endWallMs: at('12:00'),
        isPeriod: true,
        feeYuan: 37,
      };
      const slots = open({
        ...visits,
        name: 'listSlots',
        template: `${template} AND dept = COALESCE({{departmentCode}}, dept)`,
      });
      for (const query of [DAY, { ...DAY, departmentCode: '心内科' }])
        assert.equal(await slots.listSlots!(query, createExchange()), [visit]);
      const booked = await open({ ...visits, name: 'pollAppointments' }).pollAppointments!(
        DAY,
        createExchange(),
      );
      assert.equal(
        [booked.flatMap((row) => row.read()?.[1] ?? []), booked.filter((row) => !row.read()).length],
        [[{ kind: 'appointment', patientId: ID, appointment: { ...visit, status: 'booked' } }], 1],
      );
      const stays = open({
        ...visits,
        name: 'pollEncounters',
        fields: { ...fields, class: "'住院'", end: 'left_at' },
      });
      assert.equal(
        (await stays.pollEncounters!(DAY, createExchange())).flatMap((row) => row.read() ?? [])[1],
        {
          kind: 'encounter',
          patientId: ID,
          encounter: {
            id: '1',
            status: 'ended',
            isInpatient: true,
            startWallMs: at('00:00'),
            endWallMs: at('09:30'),
          },
        },
      );
    });

    it('give 09:00 whichever zone the HIS writes in, or ask for that zone', async () => {
      const read = (writer: string, start: string, zones: object = {}) => {
        const template = `SELECT 1 AS id, z.* FROM zoned z WHERE writer = '${writer}' AND ${start} BETWEEN {{from}} AND {{to}}`;
        const operation = { name: 'listSlots', template, fields: { id: 'id', start }, statuses: {} } as const;
        const minute = { fromWallMs: at('09:00'), toWallMs: at('09:01') };
        return open(operation, { database: { ...config.database, ...zones } }).listSlots!(
          minute,
          createExchange(),
        );
      };
      const slots = [{ id: '1', startWallMs: at('09:00') }];
      if (engine === 'mysql')
        assert.match(await outcomeOf(read('east', 'at')), /"at" depends on .*choose the time zone/);
      else assert.equal(await read('east', 'at'), slots);
      assert.equal(await read('east', 'plain'), slots);
      assert.equal(await read('east', 'at', { sessionTimeZone: 'Asia/Shanghai' }), slots);
      assert.equal(await read('naive', 'at', { sessionTimeZone: 'UTC' }), slots);
      for (const column of ['at', 'plain'])
        assert.equal(await read('utc', column, { timeZone: 'UTC' }), slots);
    });

    if (engine === 'mysql')
      it('ask for the zone if an expression hides a TIMESTAMP, and not for one that is not mapped', async () => {
        const template = `SELECT 1 AS id, at, DATE_FORMAT(at, '%Y%m%d%H%i') AS hidden, plain FROM zoned WHERE writer = 'east'`;
        const slotsOf = (start: string) => open({ name: 'listSlots', template, fields: { id: 'id', start } });
        const hidden = slotsOf('hidden');
        for (const attempt of ['first', 'second'])
          assert.match(
            await outcomeOf(hidden.listSlots!(DAY, createExchange())),
            /"hidden" depends on/,
            attempt,
          );
        assert.equal(await slotsOf('plain').listSlots!(DAY, createExchange()), [
          { id: '1', startWallMs: at('09:00') },
        ]);
      });

    if (engine === 'mysql')
      it('give no GBK bytes of a latin1 column as Western letters', async () => {
        const read = async (name: string) => {
          const template = 'SELECT w.*, CAST(name AS BINARY) AS bytes FROM western w';
          const rows = await open({ name: 'pollPatients', template, fields: { id: 'id', name } })
            .pollPatients!(DAY, createExchange());
          return rows.map((row) => (JSON.parse(row.describe()) as (string[] | null)[])[1]?.[0]);
        };
        assert.equal(await read('name'), [undefined, undefined, 'José Müller']);
        assert.equal((await read('bytes')).slice(0, 2), ['测甲', '葉珅']);
      });

    it('log in once for many queries, each in a new transaction, and again if the server ends the session', async () => {
      const transport = createTransport(config, createContext());
      const ask = async (template: string, through = transport) => {
        const operation = { name: 'findPatients', template, fields: {}, statuses: {} } as const;
        return (await through.call(operation, {}, createExchange()))[0]?.texts('id')?.[0] ?? '';
      };
      const readSession = () => ask(`SELECT ${server.session} AS id FROM patient`);
      const first = await readSession();
      assert.equal([await readSession(), await readSession()], [first, first]);
      const other = createTransport(config, createContext());
      const unfinished =
        engine === 'mysql'
          ? `SELECT COUNT(*) AS id FROM information_schema.innodb_trx WHERE trx_mysql_thread_id = ${first}`
          : `SELECT COUNT(*) AS id FROM pg_stat_activity WHERE pid = ${first} AND state <> 'idle'`;
      assert.is(await ask(unfinished, other), '0');
      await ask(server.kill(first), other);
      assert.is.not(await readSession(), first);
    });

    it('bind a hostile value, and change nothing even through a function', async () => {
      for (const value of ["' OR '1'='1", "测\\' OR 1=1 -- ", '1; DELETE FROM patient'])
        assert.equal(await open({}).findPatients!(value, createExchange()), []);
      for (const template of ['SELECT wipe()', 'DELETE FROM patient'])
        assert.match(await run(template), /25006|READ_ONLY/);
      assert.match(await run('COMMIT; DELETE FROM patient'), /42601|PARSE_ERROR/);
      assert.is((await find({})).length, 1);
    });

    it('have the server end a slow query, refuse a huge result, and name the cause of a failure', async () => {
      assert.match(await run(server.sleep, { deadlineMs: 1000 }), /timed out \(/);
      assert.match(await run(server.many), /too large/);
      assert.match(await run('SELECT * FROM missing'), /does not exist/);
      assert.match(await outcomeOf(find({}, { secrets: { password: 'wrong' } })), /authentication failed/);
      assert.match(await outcomeOf(find({}, { secrets: {} })), /authentication failed/);
    });

    it('trust a private CA only if it is configured', async () => {
      const database = { ...config.database, isTls: true };
      assert.match(await outcomeOf(find({}, { database })), /SELF_SIGNED|SSL/);
      assert.is(await outcomeOf(find({}, { database, caCertificate })), 'ok');
    });
  });
