/** A record is a patient's only if it repeats a key that identifies that patient (ADR 154). */
import { decodeMessage } from '#appliance/business/base/hl7/charset.js';
import { listenMllp } from '#appliance/business/base/hl7/mllp-server.js';
import { saveReportRelease } from '#appliance/business/patients/access/index.js';
import { createLink } from '#appliance/business/patients/access/reports/report-links.js';
import { writeLine } from '#appliance/business/patients/assistant/model/lines.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { storedInterfaces } from '#appliance/business/patients/connectors/interfaces/stored-interfaces.js';
import { RealClock } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { AssistantContract } from '#cluster/contracts/assistant.js';
import type { Patient } from '#cluster/contracts/patient.js';
import type { REPORT_PAGE_CONTRACT } from '#cluster/contracts/report-page.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, clientOf, resetStore, skipCode } from '#test/support/business/business-node.js';
import { FakeHis } from '#test/support/business/fake-his.js';
import { BLOOD_COUNT, laboratoryRules } from '#test/support/business/released-reports.js';
import {
  CarelessHis,
  COMPARISONS,
  listMarks,
  markOf,
  SPELLINGS,
  type Key,
} from '#test/support/his/careless-his.js';
import { findFreePort } from '#test/support/free-port.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const MOTHER = { id: 'P1', name: '李芳', birthDate: '1990-03-07', idNumber: '110101199003070011' };
const NAMESAKE = { id: 'P11', name: '李芳', birthDate: '1980-05-17', idNumber: '110101198005171233' };
const NEWBORN = { id: 'P001', name: '赵敏之婴', birthDate: '2026-12-01' };
const FATHER = { id: 'P2', name: '陈刚', birthDate: '1949-12-31', idNumber: '11010519491231002X' };
const KNOWN: readonly Patient[] = [
  MOTHER,
  NAMESAKE,
  NEWBORN,
  FATHER,
  { id: 'P21', name: '赵敏之婴', birthDate: '2026-12-01' },
  { id: 'P3', name: '李芳之女', birthDate: '2026-12-02', idNumber: MOTHER.idNumber },
  { id: 'P4', name: '李芳', birthDate: '1990-03-07', idNumber: MOTHER.idNumber },
].map((patient, index) => ({ ...patient, phones: [`1380013800${String(index)}`] }));
/** The HIS has them, and the index does not. */
const UNKNOWN: readonly Patient[] = [
  { id: 'P22', name: '陈刚之子', idNumber: FATHER.idNumber },
  { id: 'P5', name: '孙悦之婴' },
];
const REGISTRY = {
  kind: 'hl7',
  id: 'his',
  name: 'HIS',
  uses: ['patients'],
  outbound: { host: 'his.example' },
};
const ROUNDS = 48;

let store: StorePort;

const numberOf = ({ id }: Patient): string => `+86${KNOWN.find((one) => one.id === id)!.phones![0]!}`;

async function serveHl7(t: TestContext, his: CarelessHis): Promise<number> {
  const port = await findFreePort();
  const server = await listenMllp({
    host: '127.0.0.1',
    port,
    allowedSources: ['127.0.0.1'],
    clock: new RealClock(),
    onProblem: () => undefined,
    onFrame: (frame) => {
      const request = decodeMessage(frame.bytes, 'gb18030');
      const header = ['MSH|^~\\&|LIS||||20270101||SQR^S25|1|P|2.5', `MSA|AA|${request.controlId}`, 'QAK||OK'];
      return Promise.resolve(
        Buffer.from([...header, ...his.listSegments(request.get('PID').get(3))].join('\r')),
      );
    },
  });
  t.defer(() => server.close());
  return port;
}

async function openSite(t: TestContext) {
  await resetStore(store);
  const [registry, his] = [new FakeHis(), new CarelessHis([...KNOWN, ...UNKNOWN])];
  registry.patients = KNOWN;
  await his.listen(t);
  const node = new BusinessNode(t, store, (config, context) =>
    config.id === 'his' ? Promise.resolve(registry.createAdapter(true)) : createAdapter(config, context),
  );
  const save = (config: object) => node.panel('putInterface', { config, by: 'test' });
  await save({ ...REGISTRY, inbound: { isTls: false, sources: ['127.0.0.1'] } });
  await saveReportRelease(node.admin, { settings: laboratoryRules(), version: 0, by: 'test' });
  const readCard = async (patient: Patient, refresh: boolean) =>
    (await node.panel('patientCards', { number: numberOf(patient), refresh })).cards[0]!;
  for (const patient of KNOWN) await readCard(patient, true);

  let contacts = 0;
  const verify = async (patient: Patient, callId: string): Promise<void> => {
    const [number, digits] = [numberOf(patient), patient.birthDate!.replaceAll('-', '')];
    const claim = {
      callId,
      requestKey: 'key',
      number,
      callerNumber: number,
      proof: 'birthDate',
      digits,
    } as const;
    assert.is((await node.call('verifyIdentity', claim)).outcome, 'matched');
    await skipCode(store, callId);
  };
  const hear = async (patient: Patient, choice: 'report' | 'appointments'): Promise<string> => {
    const callId = `call-${String((contacts += 1))}`;
    await verify(patient, callId);
    const { lines } = await clientOf<AssistantContract>(node.business.callMethods)('assistantTurn', {
      callId,
      language: 'en',
      input: { kind: 'choice', choice },
      deadlineMs: 30_000,
    });
    return lines.map((one) => writeLine(one, 'en')).join('\n');
  };
  /** Returns the list, and the page of each report that it offers. */
  const browse = async (patient: Patient): Promise<string> => {
    const session = `session-${String((contacts += 1))}`;
    const link = { patientRef: (await readCard(patient, false)).ref, number: numberOf(patient) };
    const token = await createLink(node.admin, session, link);
    await verify(patient, `report-${sha256Of(`${token} ${session}`).slice(0, 32)}`);
    const open = async (fields: object): Promise<string> => {
      const body = new URLSearchParams({ session, ...fields }).toString();
      const client = clientOf<typeof REPORT_PAGE_CONTRACT>(node.business.publicMethods);
      return (await client('reportPage', { token, body, language: 'en' })).html;
    };
    const list = await open({});
    const refs = [...list.matchAll(/name="report" value="([^"]+)"/g)].map(([, report]) => report);
    return [list, ...(await Promise.all(refs.map((report) => open({ report }))))].join('');
  };
  const countRefused = async (kind: string): Promise<readonly string[]> =>
    (await node.panel('inputCounts', {})).counts.flatMap((one) => (one.kind === kind ? one.name : []));
  /** Stores a mapping as release 1.3 did, which accepted it without a key. */
  const inherit = async (keyed: object, keyless: object): Promise<void> => {
    await save(keyed);
    const operations = (keyless as { operations: object[] }).operations.map((one) => ({
      fields: {},
      statuses: {},
      ...one,
    }));
    await storedInterfaces.change(node.admin, 'test', (saved) => ({
      ...saved,
      settings: saved.settings.map((one) =>
        one.id === 'lis' ? ({ ...one, operations } as InterfaceConfig) : one,
      ),
    }));
    await node.tick();
  };
  return { node, his, registry, save, inherit, readCard, hear, browse, countRefused };
}

spec("a HIS's records", { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('cannot be mapped without a key, and the error names the field', async (t) => {
    const { his, save } = await openSite(t);
    for (const [keys, repeated, path] of [
      [['idNumber'], [], 'fields.patientId'],
      [['patientId'], ['patientName'], 'fields.patientId'],
      [['patientName'], ['patientId'], 'template'],
    ] as const) {
      const error = await save(his.configFor('soap', keys, repeated, ['listReports'])).catch(String);
      assert.match(JSON.stringify(error), `operations[1].${path}`);
    }
  });

  it('are not asked for with the empty ID number of a newborn, whose parent is offered an agent', async (t) => {
    const { his, save, browse, hear, countRefused } = await openSite(t);
    await save(his.configFor('soap', ['idNumber'], ['patientIdNumber', 'patientName'], ['listReports']));
    const page = await browse(NEWBORN);
    assert.equal([listMarks(page), his.asked], [[], []]);
    assert.match(page, /not available online.*an agent/);
    assert.match(await hear(NEWBORN, 'report'), 'agent');
    assert.equal(await countRefused('key'), ['listReports']);
    assert.match(await browse(NAMESAKE), `finding ${markOf(NAMESAKE)}`);
  });

  it("under a parent's ID number reach neither the child nor the parent", async (t) => {
    const { his, save, browse, hear, countRefused } = await openSite(t);
    await save(his.configFor('http', ['idNumber'], ['patientIdNumber', 'patientName'], ['listReports']));
    for (const patient of KNOWN.filter(({ idNumber }) => idNumber === MOTHER.idNumber))
      assert.equal([listMarks(await browse(patient)), his.asked], [[], []]);
    for (const text of [await browse(FATHER), await hear(FATHER, 'report')]) {
      assert.equal(listMarks(text), [markOf(FATHER)]);
      assert.match(text, /other reports that are not available online.*an agent/);
    }
    assert.equal(await countRefused('owner'), ['listReports']);
  });

  it('are switched off if release 1.3 has mapped them without a key', async (t) => {
    const { his, inherit, browse, readCard } = await openSite(t);
    await inherit(
      his.configFor('soap', ['idNumber'], ['patientId']),
      his.configFor('soap', ['idNumber'], []),
    );
    const [page, card] = [await browse(NEWBORN), await readCard(NEWBORN, true)];
    assert.equal([listMarks(page + JSON.stringify(card)), his.asked, card.isStale], [[], [], true]);
    assert.match(page, 'not available online');
  });

  it('that release 1.3 has stored from an answer are hidden until the HIS repeats them with their key', async (t) => {
    const { node, his, registry, save, readCard } = await openSite(t);
    const titles = async (refresh: boolean) =>
      (await readCard(MOTHER, refresh)).reports.map(({ title }) => title).toSorted();
    const [sink] = registry.sinks;
    const events = [{ kind: 'report', patientId: MOTHER.id, report: BLOOD_COUNT }] as const;
    await sink!.accept({ messageId: '1', type: 'ORU^R01', text: 'MSH|', events });
    await node.indexMessages();
    registry.reports = [MOTHER, NAMESAKE].map((one) => ({
      ...BLOOD_COUNT,
      id: markOf(one),
      title: markOf(one),
    }));
    await save({ ...REGISTRY, uses: ['patients', 'reports'] });
    assert.is((await titles(true)).length, 3);
    await store.execute([["UPDATE his_patients SET synced = replace(synced, 'Owned', '')"]], 5000);

    await save(REGISTRY);
    assert.equal([await titles(false), (await readCard(MOTHER, false)).isStale], [[BLOOD_COUNT.title], true]);
    await save(his.configFor('http', ['patientId'], ['patientId']));
    for (const refresh of [true, false])
      assert.equal(await titles(refresh), [markOf(MOTHER), BLOOD_COUNT.title]);
  });

  it(
    'never reach another patient, whatever the mapping, the keys and the answer',
    { deadlineMs: 240_000 },
    async (t) => {
      const { his, save, inherit, readCard, hear, browse } = await openSite(t);
      const { rng } = t;
      const outbound = { host: '127.0.0.1', port: await serveHl7(t, his), isTls: false };
      const some = <Item>(items: readonly Item[]): Item[] => items.filter(() => rng.fraction() < 0.6);
      const shownBy = new Set<string>();
      for (let round = 0; round < ROUNDS; round += 1) {
        const protocol = (['soap', 'http', 'fhir', 'soap', 'http', 'hl7'] as const)[round % 6]!;
        // The last rounds are orderly, to show that each protocol can deliver a record at all.
        const isOrderly = round >= ROUNDS - 6;
        const keys = isOrderly ? ['patientId' as const] : some<Key>(['patientId', 'idNumber', 'patientName']);
        const repeated = some(['patientId', 'patientIdNumber', 'patientName'] as const);
        const spellings = [
          'exact',
          ...(isOrderly ? [] : some(Object.keys(SPELLINGS))),
        ] as (keyof typeof SPELLINGS)[];
        his.comparison = isOrderly ? 'equal' : (rng.pick(Object.keys(COMPARISONS)) as typeof his.comparison);
        his.spell = () => rng.pick(spellings);
        const name = `round ${String(round)}`;
        if (protocol === 'hl7')
          await save({ ...REGISTRY, id: 'lis', name, uses: ['appointments'], outbound });
        else {
          const keyed = { ...his.configFor(protocol, ['patientId'], ['patientId']), name };
          const drawn = his.configFor(protocol, keys, repeated);
          await save(isOrderly ? keyed : { ...drawn, name }).catch(() => inherit(keyed, drawn));
        }
        for (const patient of [rng.pick(KNOWN), rng.pick(KNOWN)]) {
          const marks = listMarks(
            [
              JSON.stringify(await readCard(patient, true)),
              await browse(patient),
              await hear(patient, rng.pick(['report', 'appointments'] as const)),
            ].join(''),
          );
          const drawn = JSON.stringify({
            protocol,
            keys,
            repeated,
            spellings,
            comparison: his.comparison,
            patient,
          });
          assert.equal(
            marks.filter((mark) => mark !== markOf(patient)),
            [],
            drawn,
          );
          if (isOrderly && marks.length > 0 && !(await readCard(patient, true)).isStale)
            shownBy.add(protocol);
        }
      }
      assert.equal([...shownBy].toSorted(), ['fhir', 'hl7', 'http', 'soap']);
      // Reminders and other messages are written from the index.
      for (const patient of KNOWN)
        assert.equal(
          listMarks(JSON.stringify(await readCard(patient, false))).filter(
            (mark) => mark !== markOf(patient),
          ),
          [],
        );
      assert.not.ok(his.asked.some(({ patientId, idNumber }) => !patientId && !idNumber));
    },
  );
});
