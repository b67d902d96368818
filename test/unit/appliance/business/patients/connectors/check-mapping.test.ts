/** What may be saved as a mapping, what it is capable of, and what its profile contains. */
import { checkMapping } from '#appliance/business/patients/connectors/mapped/check-mapping.js';
import { findStatementProblem } from '#appliance/business/patients/connectors/mapped/sql/check-statement.js';
import { capabilitiesOf, HIS_FEATURES, listMissing } from '#cluster/schema/his-capabilities.js';
import type { MappedConfig, MappedOperation } from '#cluster/schema/interfaces.js';
import { findProfile, writeProfile } from '#web-admin/features/patients/his/model/profile.js';
import { fhirConfig, httpConfig, soapConfig, sqlConfig } from '#test/support/business/web-adapters.js';
import { pushConfig } from '#test/support/his/pushed-messages.js';
import { fixInChinese } from '#test/support/panel/chinese-hints.js';
import { assert, spec } from '#test/support/spec.js';

const VIEWS = sqlConfig({ engine: 'oracle', host: 'his.example', port: 1521 });

function wrongFields(config: MappedConfig): string {
  const problems = checkMapping(config);
  assert.equal(
    problems.filter(({ fix }) => fixInChinese(fix) === undefined),
    [],
  );
  return problems.map(({ path }) => path.replace('operations[0].', '')).join();
}

spec('a mapping', (it) => {
  it('may have one SELECT in any of the dialects, and nothing that writes or locks', () => {
    for (const sql of [
      "SELECT 患者1id, update_time, TO_CHAR(t1.d, 'YYYY-MM-DD HH24:MI') d FROM his.v@link t1 WHERE s <> 'delete; it''s' AND d >= {{from:yyyy-MM-dd}}",
      "select top 10 [call], N'男' from dbo.v with (nolock) where fee > 1.5",
      'WITH a AS (SELECT `set`, "use"::text FROM v) SELECT * FROM a',
    ])
      assert.is(findStatementProblem(sql), undefined, sql);
    for (const sql of [
      'DELETE FROM v',
      'SELECT 1; SELECT 2',
      'SELECT 1 COMMIT DROP TABLE v',
      'SELECT 1eDELETE FROM v',
      'WITH d AS (DELETE FROM v RETURNING *) SELECT * FROM d',
      "SELECT * FROM v INTO OUTFILE 'x'",
      'SELECT * FROM v FOR UPDATE',
      'SELECT pg_advisory_lock(1)',
      'SELECT "pg_terminate_backend"(1)',
      "SELECT 1 AS [a'] DELETE FROM v SELECT 1 AS [']",
      "SELECT 1 /* ' */ DELETE FROM v /* ' */",
      "SELECT '\\'' INTO OUTFILE 'x' -- '",
      "SELECT * FROM v WHERE phone LIKE '%{{phone}}%'",
    ])
      assert.ok(findStatementProblem(sql), sql);
  });

  it('is refused with the wrong field and a fix in Chinese', () => {
    const find = VIEWS.operations[0]!;
    const sql = (change: Partial<MappedOperation>) =>
      wrongFields({ ...VIEWS, operations: [{ ...find, ...change }] });
    const json = (change: Partial<MappedOperation>) =>
      wrongFields(
        httpConfig('http://his', {
          operations: [{ ...find, itemsPath: '$', template: '["{{phone}}"]', ...change }],
        }),
      );
    assert.equal([sql({}), json({}), wrongFields(pushConfig(2580))], ['', '', '']);
    assert.is(sql({ template: 'SELECT * FROM v' }), 'template');
    assert.is(sql({ template: 'DELETE FROM v WHERE a = {{phone}}' }), 'template');
    assert.is(sql({ template: 'SELECT {{password}}, {{phone}}' }), 'template');
    assert.is(sql({ name: 'register', fields: {} }), 'name,uses');
    assert.is(
      sql({ translations: { phones: '1=2', sex: '1=男, 1=女' } }),
      'translations.phones,translations.sex',
    );
    assert.is(json({ template: '[{{phone}}]', path: '/../a', itemsPath: '$[' }), 'template,path,itemsPath');
    const push = pushConfig(2580, { reply: '<ok/>', secrets: { token: 'short' } });
    const operations = [{ ...push.operations[0]!, statuses: { booked: '1, 2', cancelled: '2' } }];
    assert.is(wrongFields({ ...push, operations }), 'reply,statuses.cancelled,secrets.token');
  });

  it('enables only the features whose needs it meets, alone or with another interface', () => {
    const featuresOf = (...configs: Parameters<typeof capabilitiesOf>[0][]) =>
      HIS_FEATURES.filter(
        (feature) => listMissing(feature, configs.flatMap(capabilitiesOf)).length === 0,
      ).join();
    const slots = {
      kind: 'sql',
      uses: ['slots'],
      operations: [{ name: 'listSlots' }, { name: 'findPatients' }],
    } as const;
    assert.is(featuresOf(VIEWS), 'screenPop');
    assert.equal(listMissing('booking', capabilitiesOf(slots)), [['book']]);
    assert.is(
      featuresOf(slots, {
        kind: 'soap',
        uses: ['booking'],
        operations: [{ name: 'book', template: '{{patientId}}' }],
      }),
      'booking',
    );
    assert.is(featuresOf(pushConfig(2580)), 'appointments,reminders,followUp');
    assert.is(featuresOf(fhirConfig('', { uses: ['encounters', 'appointments'] })), 'appointments,followUp');
    assert.is(
      featuresOf({ kind: 'hl7', inbound: {}, uses: ['callNotes'] }),
      'screenPop,appointments,reminders,followUp,reports,medication',
    );
  });

  it('is exported and imported without an address, an account or a secret', () => {
    const soap = soapConfig('https://his.example', { username: 'reader', secrets: { password: 's3cret' } });
    for (const config of [VIEWS, soap, pushConfig(2580)]) {
      assert.equal(findProfile(config.kind, writeProfile(config))?.['operations'], config.operations);
      for (const text of [
        writeProfile(config),
        JSON.stringify(findProfile(config.kind, JSON.stringify(config))),
      ])
        assert.not.match(text, /s3cret|reader|his\.example|127\.0/);
    }
    for (const text of ['', 'null', writeProfile(soap), '{"kind":"sql","operations":[{"name":"x"}]}'])
      assert.is(findProfile('sql', text), undefined);
  });
});
