import {
  ApplicationRouter,
  noApplicationStatus,
  type Application,
} from '#appliance/sip-engine/control/application-router.js';
import { assert, spec } from '#test/support/spec.js';

const INVITE = { verb: 'invite' };

function app(id: string, tags: readonly string[] = [], routes: readonly string[] = ['invite']): Application {
  return { id, tags, hasRoute: (verb) => routes.includes(verb) };
}

function routerWith(...applications: Application[]): ApplicationRouter<Application> {
  const router = new ApplicationRouter();
  for (const one of applications) router.add(one);
  return router;
}

function turns(
  router: ApplicationRouter<Application>,
  count: number,
  wanted: { verb: string; tag?: string },
): string {
  return Array.from({ length: count }, () => router.findApplication(wanted)?.id ?? '-').join('');
}

spec('ApplicationRouter', (it) => {
  it('distributes new requests round-robin', () => {
    assert.is(turns(routerWith(app('a'), app('b'), app('c')), 7, INVITE), 'abcabca');
  });

  it('keeps a separate rotation per method, among the applications that route it', () => {
    const router = routerWith(app('a', [], ['invite', 'info']), app('b', [], ['info']), app('c'));
    assert.is(turns(router, 3, INVITE), 'aca');
    assert.is(turns(router, 3, { verb: 'info' }), 'aba');
    assert.is(turns(router, 1, { verb: 'bye' }), '-');
  });

  it('selects only applications that have the requested tag', () => {
    const router = routerWith(app('a', ['x']), app('b', ['x', 'y']), app('c', ['x'], []), app('d'));
    assert.is(turns(router, 3, { verb: 'invite', tag: 'x' }), 'aba');
    assert.is(turns(router, 2, { verb: 'invite', tag: 'y' }), 'bb');
    assert.is(turns(router, 1, { verb: 'invite', tag: 'z' }), '-');
  });

  it('rejects with 503 if no application is available, or 480 if none has the tag', () => {
    assert.is(noApplicationStatus(INVITE), 503);
    assert.is(noApplicationStatus({ verb: 'invite', tag: 'x' }), 480);
  });

  it('skips a removed application without disturbing the rotation', () => {
    const [a, b, c] = [app('a'), app('b'), app('c')];
    const router = routerWith(a, b, c);
    assert.is(turns(router, 1, INVITE), 'a');
    router.remove(a);
    assert.is(turns(router, 3, INVITE), 'bcb');
    router.add(app('d'));
    assert.is(turns(router, 4, INVITE), 'cdbc');
    router.remove(b);
    router.remove(b);
    assert.is(turns(router, 3, INVITE), 'dcd');
  });

  it('keeps the owner of a transaction until it is closed', () => {
    const a = app('a');
    const router = routerWith(a);
    router.openTransaction('t', a, INVITE);
    assert.is(router.findTransactionOwner('t'), a);
    router.closeTransaction('t');
    assert.is(router.findTransactionOwner('t'), undefined);
    assert.is(router.findTransactionOwner('never'), undefined);
  });

  it('lists the requests, transactions and dialogs of a removed application', () => {
    const [a, b] = [app('a', ['x']), app('b')];
    const router = routerWith(a, b);
    router.openTransaction('pending', a, INVITE);
    router.openTransaction('answered', a, INVITE);
    router.settleTransaction('answered');
    router.openTransaction('info', a);
    router.openTransaction('other', b, INVITE);
    router.bindDialog('d1', a);
    router.bindDialog('d2', b);
    assert.equal(router.remove(a), {
      pendingRequests: ['pending'],
      lostTransactions: ['answered', 'info'],
      orphanedDialogs: ['d1'],
    });
    assert.equal(router.orphansOf('x'), ['d1']);
    assert.is(router.findTransactionOwner('info'), undefined);
    assert.is(router.findTransactionOwner('other'), b);
    assert.equal(router.waitingRequests, ['pending']);
  });

  it('reassigns a pending INVITE to another application immediately', () => {
    const [a, b] = [app('a'), app('b')];
    const router = routerWith(a, b);
    router.openTransaction('t', a, INVITE);
    router.remove(a);
    assert.is(router.findSuccessor('t'), b);
    assert.is(router.findTransactionOwner('t'), b);
    assert.equal(router.waitingRequests, []);
    assert.is(router.findSuccessor('t'), undefined, 'the transaction already has an owner');
  });

  it('holds a pending INVITE until an application with its tag connects', () => {
    const a = app('a', ['x']);
    const router = routerWith(a, app('b'));
    router.openTransaction('t', a, { verb: 'invite', tag: 'x' });
    router.remove(a);
    assert.is(router.findSuccessor('t'), undefined);
    assert.equal(router.waitingRequests, ['t']);
    const again = app('c', ['x']);
    router.add(again);
    assert.is(router.findSuccessor('t'), again);
  });

  it('drops a waiting INVITE that is cancelled', () => {
    const a = app('a');
    const router = routerWith(a);
    router.openTransaction('t', a, INVITE);
    router.remove(a);
    router.settleTransaction('t');
    assert.equal(router.waitingRequests, []);
    router.add(app('b'));
    assert.is(router.findSuccessor('t'), undefined);
  });

  it('binds a dialog to its application, not to others with the same tag', () => {
    const [a, b] = [app('a', ['x']), app('b', ['x'])];
    const router = routerWith(a, b);
    router.bindDialog('d', b);
    assert.is(router.findDialogOwner('d'), b);
    assert.is(router.findDialogOwner('unknown'), undefined);
    router.releaseDialog('d');
    assert.is(router.findDialogOwner('d'), undefined);
  });

  it('assigns an orphaned dialog permanently to the next connection that has all of its tags', () => {
    const a = app('a', ['x', 'y']);
    const router = routerWith(a, app('b', ['x']), app('c'));
    router.bindDialog('d', a);
    router.remove(a);
    assert.is(router.findDialogOwner('d'), undefined);
    assert.equal(router.orphansOf('y'), ['d']);
    // An application that only makes outgoing calls has no routes, but must still get its dialogs back.
    const again = app('d', ['y', 'z', 'x'], []);
    router.add(again);
    router.add(app('e', ['x', 'y']));
    assert.is(router.findDialogOwner('d'), again);
    assert.is(router.findDialogOwner('d'), again);
    // The application received an in-dialog message before it listed the orphans, so the dialog must stay listed.
    assert.equal(router.orphansOf('y'), ['d']);
    assert.equal(router.findDialogTags('d'), ['x', 'y'], 'the original tags are kept');
    router.adoptDialog('d', again);
    assert.equal(router.orphansOf('y'), []);
    assert.equal(router.findDialogTags('d'), ['y', 'z', 'x'], 'adoption replaces the tags');
  });

  it('assigns dialogs of an untagged application to an untagged one that routes INVITE', () => {
    const a = app('a');
    const router = routerWith(a, app('b', ['x']), app('c', [], ['info']));
    router.bindDialog('d', a);
    router.remove(a);
    assert.is(router.findDialogOwner('d'), undefined);
    assert.equal(router.orphansOf(''), ['d']);
    const again = app('e');
    router.add(again);
    assert.is(router.findDialogOwner('d'), again);
  });

  it('spreads orphaned dialogs over applications with the same tags', () => {
    const router = routerWith(app('a', ['x']), app('b', ['x']));
    for (const id of ['1', '2', '3', '4']) router.restoreDialog(id, ['x']);
    const owners = ['1', '2', '3', '4'].map((id) => router.findDialogOwner(id)?.id);
    assert.equal(owners, ['a', 'b', 'a', 'b']);
  });

  it('restores a dialog from the partner node as an orphan with its original tags', () => {
    const router = routerWith();
    router.restoreDialog('d', ['x']);
    assert.equal(router.orphansOf('x'), ['d']);
    assert.equal(router.orphansOf(''), []);
    assert.equal(router.findDialogTags('d'), ['x']);
    assert.is(router.findDialogTags('unknown'), undefined);
  });

  it('lets an application adopt a known dialog only', () => {
    const [a, b] = [app('a', ['x']), app('b')];
    const router = routerWith(a, b);
    router.restoreDialog('d', ['x']);
    assert.is(router.adoptDialog('d', b), true);
    assert.is(router.findDialogOwner('d'), b);
    assert.equal(router.findDialogTags('d'), []);
    assert.is(router.adoptDialog('unknown', b), false);
    assert.is(router.findDialogOwner('unknown'), undefined);
  });

  it('keeps a dialog across successive applications', () => {
    const router = routerWith();
    router.restoreDialog('d', ['x']);
    for (const id of ['a', 'b', 'c']) {
      const one = app(id, ['x']);
      router.add(one);
      assert.is(router.findDialogOwner('d'), one);
      assert.equal(router.remove(one).orphanedDialogs, ['d']);
    }
  });

  it('orphans and reassigns 20,000 dialogs within the CPU budget', () => {
    const a = app('a', ['x']);
    const router = routerWith(a);
    for (let index = 0; index < 20_000; index += 1) router.bindDialog(`d${String(index)}`, a);
    const started = process.cpuUsage();
    assert.is(router.remove(a).orphanedDialogs.length, 20_000);
    router.add(app('b', ['x']));
    for (let index = 0; index < 20_000; index += 1) assert.ok(router.findDialogOwner(`d${String(index)}`));
    assert.ok(process.cpuUsage(started).user < 2_000_000);
  });

  it('lists applications in connection order', () => {
    const router = routerWith(app('b'), app('a'));
    assert.equal(
      router.applications.map(({ id }) => id),
      ['b', 'a'],
    );
  });
});
