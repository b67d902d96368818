import { AcceptancePrompt } from '#appliance/call-control/calls/acceptance-prompt.js';
import { FakeClock } from '#cluster/base/clock.js';
import { cases } from '#test/support/cases.js';

const SDP =
  'v=0\r\no=- 1 1 IN IP4 10.0.0.1\r\ns=-\r\nc=IN IP4 10.0.0.1\r\nt=0 0\r\nm=audio 4000 RTP/AVP 8\r\n';

cases(
  'an outside party who has answered an emergency',
  async (given: { key?: string; afterMs?: number; hangsUp?: true; isMediaDown?: true }) => {
    const clock = new FakeClock();
    const played: string[] = [];
    const prompt = new AcceptancePrompt(
      {} as never,
      {
        media: {
          answerAlone: () => (given.isMediaDown ? Promise.reject(new Error('down')) : Promise.resolve()),
          openAlone: () => Promise.resolve(SDP),
          play: (_leg: object, _others: object, { file }: { file: string }) => {
            played.push(file);
            return Promise.resolve({ lengthMs: 8000 });
          },
        },
        prompts: { spoken: (name: string) => [name] },
        clock,
        log: { warn: () => undefined },
      } as never,
    );
    const asked = prompt.ask(SDP);
    clock.schedule(given.afterMs ?? 500, () => {
      if (given.hangsUp) prompt.stop();
      else if (given.key !== undefined) prompt.onKey(given.key);
    });
    const ended = asked.then((isAccepted) => [isAccepted, clock.monotonicMs()]);
    await clock.advance(60_000);
    return [...(await ended), played.filter((file) => file === 'emergencyAccept').length];
  },
  [
    ['accepts it with 1', { key: '1' }, [true, 500, 1]],
    ['has 20 s for that, and hears the prompt again', { key: '1', afterMs: 19_999 }, [true, 19_999, 3]],
    ['is too late afterwards', { key: '1', afterMs: 20_001 }, [false, 20_000, 3]],
    ['does not accept it with another key', { key: '2' }, [false, 20_000, 3]],
    ['does not accept it as a mailbox', {}, [false, 20_000, 3]],
    ['does not accept it by hanging up', { hangsUp: true }, [false, 500, 1]],
    ['does not accept it because the prompt fails', { isMediaDown: true }, [false, 20_000, 0]],
  ],
);
