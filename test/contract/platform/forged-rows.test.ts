/** Forges a row in every table that the catalogue classifies as authority, and reads it as the product does. */
import { readFileSync } from 'node:fs';
import { deflateRawSync, deflateSync } from 'node:zlib';
import { CampaignStore } from '#appliance/business/channels/campaigns/campaign-store.js';
import { RecipientStore } from '#appliance/business/channels/campaigns/recipient-store.js';
import { ContactStore } from '#appliance/business/channels/programmes/contact-store.js';
import { CodeBudgets } from '#appliance/business/channels/sms/code-budgets.js';
import { SmsInbox } from '#appliance/business/channels/sms/sms-inbox.js';
import { SmsOutbox } from '#appliance/business/channels/sms/sms-outbox.js';
import { smsIdOf } from '#appliance/business/channels/sms/sms-rows.js';
import { SurveyLinks } from '#appliance/business/channels/programmes/after-contact/survey-links.js';
import { findLink } from '#appliance/business/patients/access/reports/report-links.js';
import { ConsentLinks } from '#appliance/business/patients/consents/consent-links.js';
import { CallerIdentity } from '#appliance/business/patients/access/caller-identity.js';
import { readSignedPdf } from '#appliance/business/patients/consents/index.js';
import { readConsent } from '#appliance/business/patients/consents/read-consents.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { OutboxStore } from '#appliance/business/patients/his-outbox/outbox-store.js';
import { FileStore } from '#appliance/business/patients/patient-index/bulk/file-store.js';
import { readPatientRecord } from '#appliance/business/patients/patient-index/index-rows.js';
import { IdentityChecks } from '#appliance/business/patients/patient-index/identity-checks.js';
import { findRegistry } from '#appliance/business/workforce/qualifications/registry.js';
import { Schedules } from '#appliance/business/workforce/reports/schedules.js';
import {
  QueueCursors,
  READ_CURSORS,
  type CursorRow,
} from '#appliance/business/patients/patient-index/queue/queue-cursors.js';
import { Register } from '#cluster/archive/register.js';
import { RealClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { openLog } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { DialerContract } from '#cluster/contracts/dialer.js';
import { ENCRYPTED_FIELDS, TABLES } from '#cluster/store/catalogue.js';
import { withEncryptedText } from '#cluster/store/config/encrypted-config-versions.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { EncryptedField } from '#cluster/store/data-key-port.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { PROOF_RULES, prove, type ProvenTable } from '#cluster/store/proofs.js';
import { removeForgedRows } from '#cluster/store/seals/check-settings.js';
import { SEALED_TABLES } from '#cluster/store/seals/sealed-tables.js';
import type { Row, StorePort } from '#cluster/store/store-port.js';
import { Attempts } from '#cluster/jobs/attempts.js';
import { Store } from '#cluster/store/store.js';
import { BusinessNode, clientOf, resetStore } from '#test/support/business/business-node.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { query, run } from '#test/support/store/sample-rows.js';
import { DEADLINE_MS, insertOf, readRowMaker } from '#test/support/store/sealed-site.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { proveRows } from '#test/support/store/prove-rows.js';

type Encrypt = (field: EncryptedField, text: string) => string;

interface Probe {
  /** The columns that matter. The others get a default. */
  readonly row: (encrypt: Encrypt) => Row;
  /** Genuine rows that it depends on. */
  readonly prepare?: () => Promise<void>;
  /** Returns whether the product acts on the row. */
  readonly isUsed: (t: TestContext) => Promise<boolean>;
}

const FUTURE_WALL_MS = 4e12;
const MESSAGE = JSON.stringify({
  number: '+8613800138000',
  from: '+8613800138000',
  phone: '+8613800138000',
  text: 'x',
});
/** The vaults and the archive verify these signatures, and their own tests forge them. `sealed_rows` has the seals. */
const SIGNED = ['approval_key_endorsements', 'archive_files', 'retention_changes', 'sealed_rows'];

const dataKey = DataKey.parse(createDataKeyFile());
const clock = new RealClock();
let store: StorePort;
/** What the readers need of the business process's or the panel's context. */
let context: never;

const tablesWith = (authority: string): readonly string[] =>
  TABLES.flatMap(({ name, content }) =>
    content !== 'data' && content.authority === authority ? name : [],
  ).toSorted();

const hasAny = async (found: Promise<readonly unknown[]>): Promise<boolean> => (await found).length > 0;
const isFound = async (found: Promise<unknown>): Promise<boolean> => (await found) !== undefined;

async function insert(table: string, row: Row): Promise<void> {
  const required = await query(
    store,
    'SELECT * FROM pragma_table_info(?) WHERE "notnull" AND dflt_value IS NULL',
    table,
  );
  const defaults = required.map(({ name, type }) => [String(name), type === 'TEXT' ? 'x' : 0] as const);
  await store.execute([insertOf(table, { ...Object.fromEntries(defaults), ...row })], DEADLINE_MS);
}

async function addEnrolment(): Promise<void> {
  await insert('follow_up_enrolments', {});
  await insert('follow_up_contacts', {});
}

const listContacts = () => hasAny(new ContactStore(context).list('TRUE'));

const PROVEN: Readonly<Record<ProvenTable, Probe>> = {
  campaigns: {
    row: () => ({ state: 'running', settings: '{}' }),
    isUsed: () => hasAny(new CampaignStore(context).listInState('running')),
  },
  consent_links: {
    row: () => ({ purpose: 'sign', token_hash: sha256Of('token'), expires_wall_ms: FUTURE_WALL_MS }),
    isUsed: () => isFound(new ConsentLinks(context, {} as never, {} as never).find('token', '')),
  },
  desk_identity_checks: {
    row: () => ({ patient_ref: 'p', method: 'birthDate' }),
    isUsed: () => {
      const patients = { find: async () => ({ selected: { ref: 'p', mergedRefs: [] } }) };
      const call = { callId: 'x', account: { accountId: 'x' } };
      return isFound(new CallerIdentity(context, patients as never).find(call as never));
    },
  },
  follow_up_contacts: {
    prepare: async () => {
      const version = { id: 'x', content: '{}', approved_by: 'x' };
      await insert('follow_up_versions', {
        ...version,
        proof: prove(dataKey, 'follow_up_versions', version),
      });
      await addEnrolment();
    },
    row: () => ({ token_hash: 'chosen' }),
    isUsed: () => hasAny(new ContactStore(context).list("token_hash = 'chosen'")),
  },
  follow_up_versions: { prepare: addEnrolment, row: () => ({ content: '{}' }), isUsed: listContacts },
  his_identity_checks: {
    row: () => ({ call_id: 'c', claimed_ref: 'p', level: 'verified' }),
    isUsed: () => {
      const parts = { directory: { replica: { find: async (ref: string) => ({ ref }) } } };
      return isFound(new IdentityChecks(context, parts as never).findForDisplay('c'));
    },
  },
  his_queue_cursors: {
    row: () => ({ location: 'site', last_position: 2 }),
    isUsed: async () => {
      const cursors = new QueueCursors(dataKey);
      cursors.follow((await query(store, READ_CURSORS[0])) as readonly CursorRow[]);
      return cursors.hasPassed(2);
    },
  },
  report_schedules: {
    row: () => ({ json: '{}' }),
    isUsed: () => hasAny(new Schedules(context, {} as never).list({ accountId: 'x' } as never)),
  },
};

const ENCRYPTED: Readonly<Record<string, Probe>> = {
  archive_keys: {
    row: (encrypt) => ({ key_id: 'ca x', sealed: encrypt('archive_keys.sealed', 'certificate') }),
    isUsed: () => hasAny(new Register(new Store(store, clock), {} as never).readKeptCas(dataKey)),
  },
  campaign_recipients: {
    prepare: () => insert('campaigns', {}),
    row: (encrypt) => ({ sealed: encrypt('campaign_recipients.sealed', MESSAGE) }),
    isUsed: () => hasAny(new RecipientStore(context).list('TRUE')),
  },
  report_links: {
    row: (encrypt) => ({
      token_hash: sha256Of('token'),
      sealed: encrypt(
        'report_links.sealed',
        JSON.stringify({ tokenHash: sha256Of('token'), expiresWallMs: Number.MAX_SAFE_INTEGER }),
      ),
    }),
    isUsed: () => isFound(findLink(context, 'token')),
  },
  code_requests: {
    row: (encrypt) => ({ id: 'sent', sealed: encrypt('code_requests.sealed', '{"phone":"1"}') }),
    isUsed: async () => {
      const id = smsIdOf('own');
      const sealed = dataKey.encrypt('code_requests.sealed', JSON.stringify({ id, phone: '1' }));
      await insert('code_requests', { id, code_id: 'sent', sealed });
      return isFound(new CodeBudgets(context).findAccepted('own'));
    },
  },
  config_versions: {
    row: (encrypt) => ({ kind: 'devices', is_active: 1, json: encrypt('config_versions.json', '{}') }),
    isUsed: () =>
      isFound(withEncryptedText(new Store(store, clock).configVersions, dataKey).findActive('devices')),
  },
  consent_documents: {
    row: (encrypt) => ({
      kind: 'signed',
      sealed: encrypt('consent_documents.sealed', deflateSync('{}').toString('base64')),
    }),
    isUsed: () => isFound(readSignedPdf(context, { id: 'x', kind: 'signed' as never })),
  },
  consents: {
    row: (encrypt) => ({ sealed: encrypt('consents.sealed', MESSAGE) }),
    isUsed: () => isFound(readConsent(context, 'x')),
  },
  his_files: {
    row: (encrypt) => ({
      state: 'storing',
      sealed: encrypt(
        'his_files.sealed',
        JSON.stringify({ state: 'storing', expiresWallMs: FUTURE_WALL_MS }),
      ),
    }),
    isUsed: () => isFound(new FileStore(context).findStoring()),
  },
  his_file_parts: {
    row: (encrypt) => ({
      file_id: 'x',
      position: 0,
      sealed: encrypt(
        'his_file_parts.sealed',
        deflateRawSync('{"fileId":"x","position":0}').toString('base64'),
      ),
    }),
    isUsed: () => isFound(new FileStore(context).findPart('x', 0)),
  },
  his_outbox: {
    row: (encrypt) => ({ state: 'waiting', sealed: encrypt('his_outbox.sealed', '{}') }),
    isUsed: () => hasAny(new OutboxStore(context).listDue()),
  },
  his_patients: {
    row: (encrypt) => ({
      fields: JSON.stringify({ phones: encrypt('his_patients.fields', '["13800138000"]') }),
    }),
    isUsed: async () => {
      const rows = await query(store, 'SELECT * FROM his_patients');
      return JSON.stringify(rows.map((row) => readPatientRecord(dataKey, row))).includes('13800138000');
    },
  },
  his_queue: {
    row: (encrypt) => {
      const message = { interfaceId: 'his', digest: 'x', type: 'x', text: '', events: [], receivedWallMs: 1 };
      return { position: 2, sealed: encrypt('his_queue.sealed', `2 ${JSON.stringify(message)}`) };
    },
    isUsed: async (t) => {
      const node = new BusinessNode(t, store, createAdapter, dataKey);
      const config = {
        kind: 'hl7',
        id: 'his',
        name: 'HIS',
        isEnabled: false,
        outbound: { host: 'his.example' },
      };
      await node.panel('putInterface', { config, by: 'test' });
      await node.indexMessages();
      return hasAny(query(store, "SELECT 1 FROM his_messages WHERE outcome = 'ok'"));
    },
  },
  outbound_calls: {
    row: (encrypt) => ({
      purpose: 'surge',
      created_wall_ms: FUTURE_WALL_MS,
      state: 'waiting',
      expires_wall_ms: FUTURE_WALL_MS,
      sealed: encrypt('outbound_calls.sealed', MESSAGE),
    }),
    isUsed: async (t) => {
      const node = new BusinessNode(t, store, createAdapter, dataKey);
      await node.tick();
      const dialer = clientOf<DialerContract>(node.business.callMethods);
      return (await dialer('claimOutboundCalls', { lines: 1, bulkLines: 1 })).calls.length > 0;
    },
  },
  qualification_settings: {
    row: (encrypt) => ({ name: 'registry', json: encrypt('qualification_settings.json', '{}') }),
    isUsed: () => isFound(findRegistry(context)),
  },
  sms_messages: {
    row: (encrypt) => ({
      state: 'waiting',
      expires_wall_ms: FUTURE_WALL_MS,
      sealed: encrypt('sms_messages.sealed', MESSAGE),
    }),
    isUsed: async () => (await new SmsOutbox(context).claim(9, 9)).messages.length > 0,
  },
  sms_parts: {
    row: (encrypt) => ({ reference: 'a b 1', position: 1, sealed: encrypt('sms_messages.sealed', MESSAGE) }),
    isUsed: async () => {
      await new SmsInbox(context, (number) => number).joinOverdue();
      return hasAny(query(store, 'SELECT 1 FROM sms_messages'));
    },
  },
  survey_links: {
    prepare: () => insert('survey_responses', {}),
    row: (encrypt) => ({
      state: 'new',
      expires_wall_ms: FUTURE_WALL_MS,
      sealed: encrypt('survey_links.sealed', MESSAGE),
    }),
    isUsed: () => hasAny(new SurveyLinks(context, {} as never).listUnsent()),
  },
};

async function plant(table: string, { prepare, row }: Probe, encrypt: Encrypt): Promise<void> {
  await resetStore(store);
  await run(store, [`DELETE FROM ${table}`]);
  await prepare?.();
  await insert(table, row(encrypt));
}

/** Returns `used`, `refused` if the alarm will be raised, or `ignored`. */
async function attempt(t: TestContext, { isUsed }: Probe): Promise<string> {
  dataKey.takeRefusals();
  const wasUsed = await isUsed(t).catch((error: unknown) => {
    if (isOperatingError(error, 'DATA_KEY_DAMAGED_VALUE')) return false;
    throw error;
  });
  if (wasUsed) return 'used';
  return dataKey.takeRefusals().length > 0 ? 'refused' : 'ignored';
}

spec('forged rows', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openRqlitedStore(t);
    await resetStore(store);
    const log = openLog({ name: 'test', level: 'silent' });
    context = {
      store: new Store(store, clock),
      dataKey,
      clock,
      log,
      attempts: new Attempts(),
      accounts: { nameOf: String },
    } as never;
  });

  it('has a forgery for every authority table, or a line in the threat model', () => {
    assert.equal(tablesWith('sealed'), SEALED_TABLES.toSorted());
    assert.equal(tablesWith('proven'), Object.keys(PROOF_RULES).toSorted());
    assert.equal(tablesWith('encrypted'), Object.keys(ENCRYPTED).toSorted());
    assert.equal(tablesWith('signed'), SIGNED);
    const model = readFileSync(`${projectRoot}/docs/developer/threat-model.md`, 'utf8');
    assert.equal(
      tablesWith('unprotected').filter((name) => !model.includes(`\`${name}\``)),
      [],
    );
  });

  it('decrypts clear text only for the numbers that call control writes without the key', () => {
    const passes = (field: EncryptedField): boolean => {
      try {
        return dataKey.decrypt(field, '13800138000') === '13800138000';
      } catch {
        return false;
      }
    };
    assert.equal(ENCRYPTED_FIELDS.filter(passes).toSorted(), [
      'call_steps.number',
      'calls.caller',
      'calls.dialled',
      'queue_entries.number',
    ]);
  });

  it('reads no row without a seal', async () => {
    const [seals, rowOf] = [createSeals(store), await readRowMaker(store)];
    for (const table of SEALED_TABLES) {
      await store.execute([insertOf(table, rowOf(table, 'x'))], DEADLINE_MS);
      assert.equal(await seals.read(table, 'weak'), [], table);
    }
  });

  it('refuses a row whose proof is missing or whose columns were changed, and the repair removes it', async (t) => {
    for (const [table, probe] of Object.entries(PROVEN) as [ProvenTable, Probe][]) {
      await plant(table, probe, (_, text) => text);
      const outcomes = [await attempt(t, probe)];
      await proveRows(store, dataKey, table);
      outcomes.push(await attempt(t, probe));
      const [genuine] = await query(store, `SELECT * FROM ${table}`);
      // The proof of a row that differs in one column stands for any copied or outdated proof.
      for (const column of PROOF_RULES[table].columns) {
        const proof = prove(dataKey, table, { ...genuine, [column]: 'other' } as never);
        await store.execute([[`UPDATE ${table} SET proof = ?`, proof]], DEADLINE_MS);
        assert.is(await attempt(t, probe), 'refused', `${table}.${column}`);
      }
      await removeForgedRows(createSeals(store, { dataKey }));
      assert.equal([...outcomes, await attempt(t, probe)], ['refused', 'used', 'ignored'], table);
    }
  });

  it('refuses clear text, and a ciphertext of another field', async (t) => {
    const writers: readonly Encrypt[] = [
      (_, text) => text,
      (_, text) => dataKey.encrypt('call_notes.text', text),
      (field, text) => dataKey.encrypt(field, text),
    ];
    for (const [table, probe] of Object.entries(ENCRYPTED)) {
      const outcomes = [];
      for (const encrypt of writers) {
        await plant(table, probe, encrypt);
        outcomes.push(await attempt(t, probe));
      }
      assert.equal(outcomes, ['refused', 'refused', 'used'], table);
    }
  });

  it('sends the other SMS of a batch, and the repair removes the planted one', async () => {
    const { row } = ENCRYPTED['sms_messages']!;
    await plant('sms_messages', ENCRYPTED['sms_messages']!, (_, text) => text);
    await insert('sms_messages', { ...row((field, text) => dataKey.encrypt(field, text)), id: 'genuine' });
    assert.equal(
      (await new SmsOutbox(context).claim(9, 9)).messages.map(({ id }) => id),
      ['genuine'],
    );
    await removeForgedRows(createSeals(store, { dataKey }));
    assert.equal(await query(store, 'SELECT id FROM sms_messages'), [{ id: 'genuine' }]);
  });
});
