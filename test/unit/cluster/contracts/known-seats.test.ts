import { describeSeats } from '#cluster/contracts/known-seats.js';
import { assert, spec } from '#test/support/spec.js';

spec('the seats of a snapshot', (it) => {
  it('are omitted only for a reader that has the same ones', () => {
    const [ready, ringing] = [{ state: 'ready' }, { state: 'ringing' }];
    const { seats, seatsRevision } = describeSeats([ready], undefined);
    assert.equal(seats, [ready]);
    assert.equal(describeSeats([{ ...ready }], seatsRevision), { seats: [], seatsRevision });
    assert.equal(describeSeats([ringing], seatsRevision).seats, [ringing]);
    assert.is.not(describeSeats([], seatsRevision).seatsRevision, seatsRevision);
  });
});
