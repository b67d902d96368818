import { readFile, writeFile } from 'node:fs/promises';
import { openConfig, type RuntimeConfig } from '../../../../../appliance/call-control/config/open-config.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { SignedFile } from '../../../../../cluster/store/config/signed-file.js';
import { checkConfigChange } from '../../../../../firmware-config/validate/check-change.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { peopleOf } from '../../../../../firmware-config/derive/staff.js';
import { sealConfig } from '../../../../../firmware-config/load/sealed-config.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { FakeConfigVersions } from '../../../../support/fakes/fake-configuration-documents.js';
import { assert, spec } from '../../../../support/spec.js';
import { makeFolder } from '../../../../support/store/make-folder.js';

const site = parseSite(exampleSite());
const given = parseExampleCalls(site);
const KINDS = ['routing', 'people', 'settings'] as const;
const CLOSED = 'complaints';
const OPENED = 'paediatrics';

function openAt(folder: string, documents: FakeConfigVersions): Promise<RuntimeConfig> {
  return openConfig({
    given,
    site,
    folder,
    documents,
    onChange: () => undefined,
    clock: new FakeClock(),
    check: (question) => Promise.resolve(question).then(checkConfigChange),
    past: { findCalls: () => Promise.resolve([]), findTriggers: () => Promise.resolve([]) },
    log: openLog({ name: 'test', level: 'silent' }),
  });
}

/** Replaces one department with another in both the routing and the staff configuration. */
async function replaceDepartment(documents: FakeConfigVersions): Promise<void> {
  const moved = (document: object): object =>
    JSON.parse(JSON.stringify(document).replaceAll(`"${CLOSED}"`, `"${OPENED}"`)) as object;
  for (const [kind, document] of [
    ['routing', given.routing],
    ['people', peopleOf(given.telephony)],
  ] as const) {
    const { version } = await documents.add(kind, sealConfig(kind, moved(document)), 'li');
    await documents.activate(kind, version, 'li');
  }
}

/** Makes the saved documents look as if the previous release had sealed them. */
async function makeOlder(folder: string): Promise<void> {
  for (const kind of KINDS) {
    const file = await SignedFile.open(`${folder}/accepted-${kind}.json`, `${folder}/accepted-key.pem`);
    const kept = (await file.read()) as { readonly json: string } | undefined;
    if (kept === undefined) continue;
    const { document } = JSON.parse(kept.json) as { readonly document: object };
    await file.write({ ...kept, json: JSON.stringify({ seal: 'of another release', document }) });
  }
}

const describeActiveConfig = (books: RuntimeConfig): readonly boolean[] => [
  books.routing.status().document.departments.some(({ id }) => id === CLOSED),
  books.telephony.seats.some((seat) => seat.departments.includes(CLOSED)),
  books.telephony.seats.some((seat) => seat.departments.includes(OPENED)),
];
const CHANGED = [false, false, true];

async function pollAll(books: RuntimeConfig): Promise<void> {
  for (const book of [books.people, books.settings, books.routing]) await book.accepted.poll();
}

spec('configuration changes that are individually incompatible with the initial setup', (it, before) => {
  const documents = new FakeConfigVersions();

  before(() => replaceDepartment(documents));

  it('are accepted together by a node with an empty disk', async (t) => {
    const books = await openAt(makeFolder(t), documents);
    assert.equal(describeActiveConfig(books), [true, true, false]);
    await pollAll(books);
    assert.equal(describeActiveConfig(books), CHANGED);
    assert.equal(
      KINDS.map((kind) => books[kind].accepted.status().refused),
      [null, null, null],
    );
  });

  it('are restored from disk after an upgrade without the store', async (t) => {
    const folder = makeFolder(t);
    await pollAll(await openAt(folder, documents));
    await makeOlder(folder);
    const away = new FakeConfigVersions();
    away.isAway = true;
    assert.equal(describeActiveConfig(await openAt(folder, away)), CHANGED);
    const path = `${folder}/accepted-people.json`;
    await writeFile(path, (await readFile(path, 'utf8')).slice(1));
    assert.equal(
      describeActiveConfig(await openAt(folder, away)),
      [true, true, false],
      'one unreadable file makes all documents fall back',
    );
  });
});
