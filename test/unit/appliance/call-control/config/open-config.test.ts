import { readFile, writeFile } from 'node:fs/promises';
import { openBooks, type Books } from '../../../../../appliance/call-control/config/open-config.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { SignedFile } from '../../../../../cluster/store/config/signed-file.js';
import { checkQuestion } from '../../../../../firmware-config/validate/check-change.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { peopleOf } from '../../../../../firmware-config/derive/staff.js';
import { sealDocument } from '../../../../../firmware-config/load/sealed-config.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { FakeConfigurationDocuments } from '../../../../support/fakes/fake-configuration-documents.js';
import { assert, spec } from '../../../../support/spec.js';
import { makeFolder } from '../../../../support/store/make-folder.js';

const site = parseSite(exampleSite());
const given = parseExampleCalls(site);
const KINDS = ['routing', 'people', 'settings'] as const;
const CLOSED = 'complaints';
const OPENED = 'paediatrics';

function openAt(folder: string, documents: FakeConfigurationDocuments): Promise<Books> {
  return openBooks({
    given,
    site,
    folder,
    documents,
    onChange: () => undefined,
    clock: new FakeClock(),
    check: (question) => Promise.resolve(question).then(checkQuestion),
    past: { findCalls: () => Promise.resolve([]), findTriggers: () => Promise.resolve([]) },
    log: openLog({ name: 'test', level: 'silent' }),
  });
}

/** The hospital has closed a department and opened another: what belonged to the one belongs to the other. */
async function changeHouse(documents: FakeConfigurationDocuments): Promise<void> {
  const moved = (document: object): object =>
    JSON.parse(JSON.stringify(document).replaceAll(`"${CLOSED}"`, `"${OPENED}"`)) as object;
  for (const [kind, document] of [
    ['routing', given.routing],
    ['people', peopleOf(given.telephony)],
  ] as const) {
    const { version } = await documents.add(kind, sealDocument(kind, moved(document)), 'li');
    await documents.activate(kind, version, 'li');
  }
}

/** As the release before has sealed them. */
async function makeOlder(folder: string): Promise<void> {
  for (const kind of KINDS) {
    const file = await SignedFile.open(`${folder}/accepted-${kind}.json`, `${folder}/accepted-key.pem`);
    const kept = (await file.read()) as { readonly json: string } | undefined;
    if (kept === undefined) continue;
    const { document } = JSON.parse(kept.json) as { readonly document: object };
    await file.write({ ...kept, json: JSON.stringify({ seal: 'of another release', document }) });
  }
}

const goesBy = (books: Books): readonly boolean[] => [
  books.routing.status().document.departments.some(({ id }) => id === CLOSED),
  books.telephony.seats.some((seat) => seat.departments.includes(CLOSED)),
  books.telephony.seats.some((seat) => seat.departments.includes(OPENED)),
];
const CHANGED = [false, false, true];

async function look(books: Books): Promise<void> {
  for (const book of [books.people, books.settings, books.routing]) await book.accepted.look();
}

spec('what people have changed, none of which fits the set-up any more', (it, before) => {
  const documents = new FakeConfigurationDocuments();

  before(() => changeHouse(documents));

  it('counts at a node that comes with an empty disk', async (t) => {
    const books = await openAt(makeFolder(t), documents);
    assert.equal(goesBy(books), [true, true, false]);
    await look(books);
    assert.equal(goesBy(books), CHANGED);
    assert.equal(
      KINDS.map((kind) => books[kind].accepted.status().refused),
      [null, null, null],
    );
  });

  it('counts after an upgrade and without a store, as it was accepted last', async (t) => {
    const folder = makeFolder(t);
    await look(await openAt(folder, documents));
    await makeOlder(folder);
    const away = new FakeConfigurationDocuments();
    away.isAway = true;
    assert.equal(goesBy(await openAt(folder, away)), CHANGED);
    const path = `${folder}/accepted-people.json`;
    await writeFile(path, (await readFile(path, 'utf8')).slice(1));
    assert.equal(
      goesBy(await openAt(folder, away)),
      [true, true, false],
      'one that cannot be read takes the others along',
    );
  });
});
