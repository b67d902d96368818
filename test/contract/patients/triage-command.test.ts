/**
 * `wardline triage` without a model. test/interop/triage-model.test.ts installs a real one.
 * @needs prompts
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { FakeClock } from '#cluster/base/clock.js';
import { TRAINING_SENTENCES } from '#cluster/rules/triage/model/training/index.js';
import { installTriageModel } from '#ops/triage/install-model.js';
import { readSentences } from '#ops/triage/sentence-file.js';
import { Tokeniser } from '#ops/triage/tokeniser.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

spec('wardline triage', { deadlineMs: 30_000 }, (it) => {
  it('scores a file without a site, and counts an unsure emergency as found', (t) => {
    const folder = makeFolder(t);
    const rows = [
      'label category text',
      'emergency a 我妈突然很难受',
      'emergency a 你好',
      'hard b 他昏迷了',
      'plain c 疼得受不了',
    ];
    writeFileSync(`${folder}/a.tsv`, `\ufeff${rows.join('\r\n').replaceAll(' ', '\t')}\r\n`);
    const args = [
      `${projectRoot}/artefacts/programs/wardline.js`,
      'triage',
      `${folder}/a.tsv`,
      '--json',
      '--rules-only',
    ];
    assert.equal(JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })), {
      recall: 0.5,
      sureRecall: 0,
      hardFalseAlarms: 1,
      plainFalseAlarms: 0,
      routineUnsure: 0.5,
      hasModel: false,
      sentences: 4,
      categories: [{ category: 'a', found: 1, total: 2 }],
    });
  });

  it('refuses a damaged sentence file with the reason', async (t) => {
    const file = `${makeFolder(t)}/a.tsv`;
    for (const [content, reason] of [
      ['', 'no sentences'],
      ['plain\ta\tb\nplain,a,b', 'line 2 does not have three columns'],
      ['urgent\ta\tb', 'line 1 has an unknown label'],
      [Buffer.of(0xff, 0xff), 'not valid'],
    ] as const) {
      writeFileSync(file, content);
      assert.match(await readSentences(file).then(() => 'accepted', String), reason);
    }
  });

  it('refuses a damaged model with the reason, and keeps the active one', async (t) => {
    const [source, target] = [makeFolder(t), makeFolder(t)];
    const settingFile = `${target}/model.json`;
    mkdirSync(`${target}/model-old`);
    writeFileSync(settingFile, 'old');
    writeFileSync(`${source}/model.safetensors`, 'garbage that is long enough');
    const options = { settingFile, hub: undefined, print: () => undefined, clock: new FakeClock() };
    for (const [name, content, reason] of [
      ['config.json', '{}', 'does not describe a BERT model'],
      ['config.json', '{"model_type":"bert"}', 'no valid header'],
      ['SHA256SUMS', `${'0'.repeat(64)}  config.json\n`, 'SHA-256 of config.json'],
    ] as const) {
      writeFileSync(`${source}/${name}`, content);
      assert.match(await installTriageModel(source, options).then(() => 'accepted', String), reason);
      assert.equal(
        [readFileSync(settingFile, 'utf8'), readdirSync(target)],
        ['old', ['model-old', 'model.json']],
      );
    }
  });

  it('tokenises by the best split rather than the longest piece', () => {
    const scores = { '<s>': 0, '</s>': 0, '<unk>': 0, '▁': -1, ab: -5, a: -1, bc: -1, c: -5 };
    assert.equal(new Tokeniser(Object.entries(scores)).encode(' abc  x'), [0, 3, 5, 6, 3, 2, 1]);
  });

  it('ships more than 1,000 different training sentences', () => {
    assert.ok(new Set(TRAINING_SENTENCES.map(({ text }) => text)).size > 1000);
  });
});
