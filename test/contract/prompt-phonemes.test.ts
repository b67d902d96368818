/** Checks how the installed espeak-ng pronounces the built-in Chinese prompts. */
import { execFileSync } from 'node:child_process';
import { allPrompts, VOICES } from '../../firmware-config/speech/model/prompt-catalogue.js';
import { assert, spec } from '../support/spec.js';

/** @returns One entry per syllable in espeak-ng's phoneme notation, where the digits are the tone contour. */
function syllablesOf(text: string): string[] {
  const phonemes = execFileSync('espeak-ng', ['-v', VOICES.zh, '-x', '-q', text], { encoding: 'utf8' });
  return phonemes.replaceAll(/['_|]/g, '').trim().split(/\s+/);
}

spec('the Chinese prompts', (it) => {
  it('pronounce the emergency instruction in Mandarin', () => {
    // rú guǒ shì jí zhèng qǐng àn yī
    assert.is(
      syllablesOf('如果是急症请按一').join(' '),
      'z.u35 kuo21 s.i.51 tS;i35 ts.@51N tS;hi21N a51n ji55',
    );
  });

  it('have one Mandarin syllable per character and never switch to English', () => {
    for (const [id, { zh }] of Object.entries(allPrompts())) {
      const syllables = syllablesOf(zh);
      assert.not.match(syllables.join(' '), '(en)', id);
      assert.is(syllables.length, zh.match(/\p{Script=Han}/gu)?.length, id);
    }
  });
});
