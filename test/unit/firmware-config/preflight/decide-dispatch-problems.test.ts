import { decideDispatchProblems } from '#firmware-config/preflight/decide-dispatch-problems.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { dispatchNodeOfSeat } from '#firmware-config/derive/dispatch-settings.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const { telephony, routing } = parseExampleCalls(site);
type Seat = (typeof telephony.seats)[number];

function check(change: (seat: Seat) => Partial<Seat> | undefined, of = site): readonly string[] {
  const seats = telephony.seats.flatMap((seat) => {
    const changes = change(seat);
    return changes === undefined ? [] : [{ ...seat, ...changes }];
  });
  const problems = decideDispatchProblems(of, { telephony: { ...telephony, seats }, routing });
  return problems.map(({ path, problem, fix }) => `${path}: ${problem}. ${fix}`);
}

const isOf = (id: string, { departments }: Seat): boolean => departments.includes(id);

spec('one-sided seat dispatch', (it) => {
  it('is not reported for the demo hospital, nor without explicit dispatch nodes', () => {
    assert.equal(
      check(() => ({})),
      [],
    );
    const seats = telephony.seats.map((seat) => {
      const shared = { ...seat };
      delete shared.dispatchNode;
      return shared;
    });
    assert.equal(decideDispatchProblems(site, { telephony: { ...telephony, seats }, routing }), []);
  });

  it('assigns the default node by extension alone, so that differing configs agree', () => {
    const homeNodeIds = ['8001', '8002', '8009', '8010'].map((extension) =>
      dispatchNodeOfSeat({ extension }, ['a', 'b']),
    );
    assert.equal(homeNodeIds, ['b', 'a', 'b', 'b']);
  });

  it('is reported with a fix when one node has all seats of a department', () => {
    assert.equal(
      check((seat) => (isOf('complaints', seat) ? { dispatchNode: 'a' } : {})),
      [
        'telephony.seats[11].dispatchNode: every seat of "complaints" is dispatched by node a: during a partition, callers on node b have no agents. ' +
          'Set "dispatchNode": "b" on this seat or another of these seats.',
      ],
    );
  });

  it('is reported when one node has all emergency seats', () => {
    const problems = check(({ extension }) => ({ takesEmergencies: ['8001', '8003'].includes(extension) }));
    assert.is(problems.length, 1);
    assert.match(
      problems[0] ?? '',
      /^telephony\.seats\[2\].*takes emergency calls for "emergency".*on node b have no agents/,
    );
  });

  it('is not reported for a single seat or a single node', () => {
    assert.equal(
      check((seat) => (isOf('complaints', seat) && seat.extension === '8012' ? undefined : {})),
      [],
    );
    const alone = { ...site, nodes: site.nodes.filter(({ id }) => id !== 'b') };
    assert.equal(
      check(() => ({ dispatchNode: 'a' }), alone),
      [],
    );
  });
});
