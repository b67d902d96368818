import { decideDispatchProblems } from '../../../../firmware-config/preflight/decide-dispatch-problems.js';
import { exampleSite } from '../../../../firmware-config/defaults/example-site.js';
import { homeOfSeat } from '../../../../firmware-config/derive/dispatch-settings.js';
import { parseSite } from '../../../../firmware-config/load/parse-site.js';
import { parseExampleCalls } from '../../../support/example-calls.js';
import { assert, spec } from '../../../support/spec.js';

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

spec('seats that one node dispatches alone', (it) => {
  it('are none in the demonstration hospital, nor when nobody says who dispatches them', () => {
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

  it('keep their node when another phone comes or goes, so that two documents agree on them', () => {
    const homes = ['8001', '8002', '8009', '8010'].map((extension) => homeOfSeat({ extension }, ['a', 'b']));
    assert.equal(homes, ['b', 'a', 'b', 'b']);
  });

  it('are named when they are all of a department, with what to write', () => {
    assert.equal(
      check((seat) => (isOf('complaints', seat) ? { dispatchNode: 'a' } : {})),
      [
        'telephony.seats[11].dispatchNode: every seat of "complaints" is dispatched by node a: cut off from it, callers at b wait for nobody. ' +
          'Write "dispatchNode": "b" there, or at another of these seats.',
      ],
    );
  });

  it('are named when they are all that take emergencies', () => {
    const problems = check(({ extension }) => ({ takesEmergencies: ['8001', '8003'].includes(extension) }));
    assert.is(problems.length, 1);
    assert.match(problems[0] ?? '', /^telephony\.seats\[2\].*takes emergencies of "emergency".*at b wait/);
  });

  it('are no fault where there is one seat, or one node', () => {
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
