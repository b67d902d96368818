/** Tests what the server gives a feature, and what the compiler refuses in one. */
import { fastify } from 'fastify';
import Type from 'typebox';
import { defineFeature, type Feature, type PartsOf } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { startFeatures } from '#web-admin/start-features.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

type Parts = PartsOf<['clock']>;
const route = routeWith<Parts, { readonly greeting: string }>();
const ENDPOINT = { summary: '', access: 'anyone' } as const;
const setUp = () => ({ greeting: 'hello' });

/** Serves the features to one logged-in account, and returns its ID. */
async function serve(...features: Feature[]) {
  const panel = await openPanel();
  const token = (await panel.logIn(['agent'])).replace(/^.*?=/, '');
  const session = await panel.identity.findSession(token);
  const server = fastify();
  server.addHook('onRequest', async (request) => {
    request.session = session;
  });
  startFeatures(server, features, panel.parts as Parameters<typeof startFeatures>[2]);
  const get = async (url: string): Promise<unknown> => (await server.inject({ url })).json();
  return { get, entries: panel.store.entries, accountId: session!.account.accountId };
}

spec('a feature', (it) => {
  it('receives only the parts that it declares, also when another feature calls it', async () => {
    const seen: Record<string, string[]> = {};
    const note = (where: string, parts: object): void => void (seen[where] = Object.keys(parts));
    const called = defineFeature(['clock'], {
      setUp(parts: Parts) {
        note('setUp', parts);
        return setUp();
      },
      routes: {
        'GET /own': route({
          ...ENDPOINT,
          response: Type.Object({ greeting: Type.String(), hasVaults: Type.Boolean() }),
          handle(given) {
            note('route', given.parts);
            return { greeting: given.greeting, hasVaults: 'vaults' in given };
          },
        }),
      },
      hooks: (parts) => ({ onAgentRemoved: async () => note('hook', parts) }),
      approvals: {
        restore: {
          requesters: [],
          category: 'other',
          approvers: [],
          summary: String,
          execute: async (parts, subject) => note(subject, parts),
        },
      },
    });
    const caller = defineFeature(['approvalActions', 'hooks', 'vaults'], {
      setUp({ approvalActions, hooks }) {
        void hooks[0]?.onAgentRemoved?.('7001');
        void approvalActions.get('restore')?.execute?.('approval', '', '');
      },
    });
    const { get } = await serve(caller, called);
    assert.equal(await get('/own'), { greeting: 'hello', hasVaults: false });
    assert.equal(seen, { hook: ['clock'], approval: ['clock'], setUp: ['clock'], route: ['clock'] });
  });

  it("audits in the account's name, and responds with done once the handler has succeeded", async () => {
    const routes = {
      'GET /succeeds': route({
        ...ENDPOINT,
        handle({ audit }) {
          audit('ticketCommented', 7);
        },
      }),
      'GET /fails': route({
        ...ENDPOINT,
        async handle({ audit }) {
          audit('ticketChanged', '8', { why: 'test' }, 'refused');
          throw new Error('refused');
        },
      }),
    };
    const { get, entries, accountId } = await serve(defineFeature(['clock'], { routes, setUp }));
    assert.equal(await get('/succeeds'), { done: true });
    assert.match(JSON.stringify(await get('/fails')), /"statusCode":500/);
    assert.equal(
      entries.map(({ actor, action, subject, outcome, detail }) => [actor, action, subject, outcome, detail]),
      [
        [accountId, 'ticketCommented', '7', 'done', {}],
        [accountId, 'ticketChanged', '8', 'refused', { why: 'test' }],
      ],
    );
  });
});

// The build fails if the compiler accepts any of these mistakes.
const routes = {
  // @ts-expect-error -- the feature has not declared the vaults
  'GET /part': route({ ...ENDPOINT, handle: (given) => void String(given.vaults) }),
  // @ts-expect-error -- a result needs a response schema
  'GET /result': route({ ...ENDPOINT, handle: () => ({ id: 'a' }) }),
  // @ts-expect-error -- the result differs from the schema
  'GET /shape': route({ ...ENDPOINT, response: Type.String(), handle: () => 1 }),
  // @ts-expect-error -- the action has no text
  'GET /action': route({ ...ENDPOINT, handle: ({ audit }) => audit('unknownAction') }),
};
// @ts-expect-error -- the routes need the clock
defineFeature(['log'], { routes, setUp });
// @ts-expect-error -- the routes need the state
defineFeature(['clock'], { routes });
