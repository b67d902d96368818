/** How the hospital's own clips are scored, and what is refused. */
import { aLawWav } from '#cluster/rules/speech/a-law-wav.js';
import { exampleSpeechStatus } from '#test/support/panel/example-speech.js';
import { EMPTY_CONTROL, panelWith } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { scoreClip } from '#web-admin/features/patients/speech/model/score-clips.js';
import type { ClipTestView } from '#web-admin/features/patients/speech/schemas.js';

const routine = (text: string, ...keywords: string[]) => ({ text, keywords, verdict: 'routine' as const });
const PAIN = { text: '我胸痛', keywords: ['胸痛'], verdict: 'emergency' } as const;
const wavOf = (seconds: number): string => aLawWav(Buffer.alloc(8000 * seconds, 0xaa)).toString('base64');

spec('scoring a clip', (it) => {
  // Characters and errors; keywords said, found and false; emergencies said, found and false.
  const cases = [
    [
      'ignores punctuation and the form of a digit',
      routine('周三，三点。'),
      routine('周3 3点'),
      [4, 0, 0, 0, 0, 0, 0, 0],
    ],
    ['counts a missed emergency', PAIN, routine('我兄弟呀'), [3, 3, 1, 0, 0, 1, 0, 0]],
    ['counts silence as all errors', PAIN, routine(''), [3, 3, 1, 0, 0, 1, 0, 0]],
    ['counts a question as found', PAIN, { ...PAIN, verdict: 'unsure' }, [3, 0, 1, 1, 0, 1, 1, 0]],
    ['counts a false alarm', routine('我挂号', '挂号'), PAIN, [3, 2, 1, 0, 1, 0, 0, 1]],
    [
      'does not blame the model for a doubtful text',
      { ...PAIN, verdict: 'unsure' },
      PAIN,
      [3, 0, 1, 1, 0, 0, 0, 0],
    ],
  ] as const;
  for (const [name, said, heard, counts] of cases)
    it(name, () => {
      assert.equal(Object.values(scoreClip(said, heard)), counts);
    });
});

spec('testing a clip', (it) => {
  async function openSite() {
    const panel = await panelWith('calls', 'speech')({});
    const speech = { status: exampleSpeechStatus() };
    panel.answers.set('status', { ...(EMPTY_CONTROL['status'] as object), speech });
    panel.answers.set('testSpeech', { heard: '我兄痛', isEmergency: true, ms: 400 });
    panel.answers.set('testMeaning', { keywords: ['胸痛'], verdict: 'emergency' });
    panel.live.start();
    panel.live.stop();
    await panel.clock.advance(1);
    const headers = panel.headers(await panel.logIn(['operations']));
    const post = (payload: object) =>
      panel.server.inject({ method: 'POST', url: '/api/speech/test/clip', headers, payload });
    return { panel, post };
  }

  it('sends the audio of the longest clip to the node, and returns its score', async () => {
    const { panel, post } = await openSite();
    const [own] = (await post({ wav: wavOf(12), text: '我胸痛' })).json<ClipTestView[]>();
    const { audioMs, score } = own?.result ?? {};
    assert.equal([own?.model, audioMs, score?.characterErrors], [exampleSpeechStatus().model, 12_000, 1]);
    const { params } = panel.commands.find(({ method }) => method === 'testSpeech') ?? {};
    assert.equal(params, { audio: Buffer.alloc(96_000, 0xaa).toString('base64') });
  });

  it('names the field and the fix for a bad clip or text', async () => {
    const { panel, post } = await openSite();
    for (const [wav, text, problem] of [
      [wavOf(13), '你好', /"wav".*at most 12 seconds/],
      [btoa('RIFF and nothing else'), '你好', /"wav".*8 kHz, mono/],
      [wavOf(1), '。', /"text".*what is said/],
    ] as const)
      assert.match((await post({ wav, text })).body, problem);
    assert.not.ok(panel.commands.some(({ method }) => method === 'testSpeech'));
  });
});
