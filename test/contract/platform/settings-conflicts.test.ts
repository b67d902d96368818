/** Two users save the same settings form, each through the panel of another node. */
/* oxlint-disable typescript/no-unsafe-assignment, typescript/no-unsafe-member-access, typescript/no-unsafe-return -- One table reads the responses of forty routes. */
import { EventEmitter, once } from 'node:events';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { CONTRACT } from '#test/support/panel/contract.js';
import {
  fillIn,
  openSettingsSite,
  SETTINGS_FORMS,
  type SettingsSite,
} from '#test/support/panel/settings-forms.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

type User = SettingsSite['a'];

/** A route may replace settings if it is a PUT or a PATCH, or if its path or its summary says so. */
const MAY_REPLACE =
  /^(PUT|PATCH) |^POST \S*(settings|\/activate|\/roll-back)\b|^POST \S+ (\w+ (and|or) )?(set|replace|change|edit|save|update|switch)\b/i;

/** These records and call control's configs have a check of their own, in this field. Their features test it. */
const CHECKED_ELSEWHERE: Readonly<Partial<Record<ContractKey, string>>> = {
  'PATCH /api/accounts/:accountId': 'revision',
  'PATCH /api/tickets/:ticketId': 'revision',
  'POST /api/articles/:articleId/versions': 'latestVersionId',
  'POST /api/devices/options': 'revision',
  'POST /api/flows/roll-back': 'insteadOf',
  'POST /api/flows/versions/:version/activate': 'insteadOf',
  'POST /api/programmes/:id': 'revision',
  'POST /api/phones/:id': 'revision',
  'POST /api/rosters/:week/fill': 'revision',
  'POST /api/routing/roll-back': 'insteadOf',
  'POST /api/routing/versions/:version/activate': 'insteadOf',
  'POST /api/settings/roll-back': 'insteadOf',
  'POST /api/settings/versions/:version/activate': 'insteadOf',
  'POST /api/staff/agents/:agentId': 'revision',
  'POST /api/staff/seats/:seatId': 'revision',
  'POST /api/trunks/:id': 'revision',
  'PUT /api/availability/:agentId': 'revision',
  'PUT /api/courses/:courseId': 'revision',
  'PUT /api/inbox/agents/:agentId': 'revision',
  'PUT /api/rosters/:week/agents/:agentId': 'revision',
};

const NOT_SETTINGS_FORMS: Readonly<Record<string, readonly ContractKey[]>> = {
  'It has two values, so a stale page asks for what the other user has already chosen.': [
    'PUT /api/crypto-profile',
    'PUT /api/go-live/theft-risk',
  ],
  "It is the user's own.": [
    'POST /api/calls/:callId/patients/:patientRef/notes',
    'POST /api/flows/draft',
    'POST /api/session/password',
    'PUT /api/calls/:callId/note-drafts/:draftId',
  ],
  'It adds a file or a version, which replaces nothing.': [
    'POST /api/risk/rules',
    'POST /api/settings/versions',
    'PUT /api/backup-uploads/:uploadId',
    'PUT /api/speech/pack/upload',
    'PUT /api/upgrade/package',
  ],
  'It is a command, whose input is not filled from what it replaces.': [
    'POST /api/accounts/enrolment-slips',
    'POST /api/config-file/import',
    'POST /api/consents/:id/resend',
    'POST /api/prompts/:language/:name',
    'PUT /api/calls/:callId/monitor',
    'PUT /api/prompts/:language/:name',
    'PUT /api/qualifications/agents/:agentId/overrides/:departmentId',
  ],
};

/** The host service accepts only a name that resolves to the site. The check is that of its other settings. */
const HOST_NAME_FORM = 'PUT /api/host-name';

spec('two users of one settings form', { deadlineMs: 60_000 }, (it, before) => {
  let site: SettingsSite;
  before({ deadlineMs: 60_000 }, async (t) => {
    site = await openSettingsSite(t, await openTestStore(t));
  });

  it('are tested for every route that may replace settings', () => {
    const routes = Object.entries<Endpoint>(CONTRACT);
    const known = [
      HOST_NAME_FORM,
      ...Object.keys({ ...SETTINGS_FORMS, ...CHECKED_ELSEWHERE }),
      ...Object.values(NOT_SETTINGS_FORMS).flat(),
    ];
    const found = routes.filter(
      ([key, route]) => 'revision' in route || MAY_REPLACE.test(`${key} ${route.summary}`),
    );
    assert.equal(found.map(([key]) => key).toSorted(), known.toSorted());
    for (const [key, field] of Object.entries(CHECKED_ELSEWHERE)) {
      const { body, query } = CONTRACT[key as ContractKey];
      assert.match(JSON.stringify([body, query]), `"${field}":`, key);
    }
  });

  for (const [route, setUp] of Object.entries(SETTINGS_FORMS))
    it(`the second is told, and overwrites nothing: ${route}`, async (t) => {
      const form = typeof setUp === 'function' ? await setUp(t, site) : setUp;
      const fillInBoth = async (mark: number) =>
        [await fillIn(site.a, route, form, mark), await fillIn(site.b, route, form, mark + 1)] as const;
      /** The host services exchange their settings only here, so a save never relies on that. */
      const settle = async (): Promise<void> => {
        await site.settle();
        for (const { panel } of [site.a, site.b]) {
          panel.clock.jumpWall(1);
          await panel.vaults.refresh();
        }
      };

      const first = await fillInBoth(1);
      const outcomes = await Promise.all(first.map(({ submit }) => submit()));
      assert.equal(outcomes.toSorted(), ['saved', 'told'], 'the very first save, by both at once');
      await settle();
      const winner = outcomes.indexOf('saved') + 1;
      assert.equal([await first[0].readMark(), await first[1].readMark()], [winner, winner]);

      const second = await fillInBoth(3);
      const secondOutcomes = await Promise.all(second.map(({ submit }) => submit()));
      assert.equal(secondOutcomes.toSorted(), ['saved', 'told'], 'saved settings, by both at once');
      await settle();
      assert.is(await second[0].readMark(), secondOutcomes.indexOf('saved') + 3);

      const [stale, quick] = await fillInBoth(5);
      assert.equal([await quick.submit(), await stale.submit()], ['saved', 'told'], 'a stale form');
      await settle();
      assert.equal([await quick.readMark(), await stale.readMark()], [6, 6]);

      const reloaded = await fillIn(site.a, route, form, 7);
      assert.is(await reloaded.submit(), 'saved', 'the reloaded form, on the node whose clock is behind');
      await settle();
      assert.is(await reloaded.readMark(), 7);
    });

  it('a save without a revision is refused with status 428, and changes nothing', async () => {
    const { panel, send } = site.a;
    const { revision, targets } = await send('GET', 'ticket-settings');
    const headers = { 'x-wardline': '1', cookie: await panel.logIn(['operations', 'dutyManager']) };
    const duties = { departments: [], skills: [], takesEmergencies: true };
    for (const [method, url, payload] of [
      [
        'PUT',
        '/api/ticket-settings',
        { targets: (targets as object[]).map((one) => ({ ...one, responseMinutes: 7 })) },
      ],
      ['POST', '/api/staff/seats/8001', duties],
    ] as const) {
      const response = await panel.server.inject({ method, url, headers, payload });
      assert.equal(
        [response.statusCode, response.json().error.code],
        [428, 'PANEL_REVISION_REQUIRED'],
        response.body,
      );
    }
    assert.is((await send('GET', 'ticket-settings')).revision, revision);
  });

  it('the second is told about a host name that the other node has saved', async () => {
    const { a, hosts } = site;
    const { rollout } = await a.send('GET', 'certificates');
    const headers = { 'x-wardline-revision': rollout.revisions.hostName };
    const save = async () => (await a.send('PUT', 'host-name', { hostName: 'localhost' }, headers)).error;
    assert.is((await save()).fields[0].path, 'hostName');
    await hosts.b.change('hostName', null);
    assert.is((await save()).code, 'PANEL_CONFLICT');
  });

  it('a panel that has died during a save blocks the form for two minutes', async (t) => {
    const { a, b, hosts } = site;
    const host = new EventEmitter();
    t.defer(() => host.emit('answer'));
    hosts.overrides.set('a settingRevision', () => {
      host.emit('asked');
      return once(host, 'answer');
    });
    const headers = {
      'x-wardline-revision': (await b.send('GET', 'certificates')).rollout.revisions.hostName,
    };
    const save = ({ send }: User) => send('PUT', 'host-name', { hostName: 'localhost' }, headers);
    await Promise.race([save(a), once(host, 'asked')]);
    assert.is((await save(b)).error.code, 'PANEL_CONFLICT');
    b.panel.clock.jumpWall(2 * MINUTE_MS);
    assert.is((await save(b)).error.fields[0].path, 'hostName');
  });
});
