/**
 * Converts OpenAI's Whisper weights into two ONNX graphs. They have the layout of sherpa-onnx, whose own exporter would need
 * PyTorch on the node.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Safetensors, type Tensor } from './safetensors.js';
import { TransformerGraph } from './transformer-graph.js';
import { WhisperVocabulary } from './whisper-vocabulary.js';

interface WhisperConfig {
  readonly model_type?: string;
  readonly d_model: number;
  readonly num_mel_bins: number;
  readonly encoder_layers: number;
  readonly decoder_layers: number;
  readonly encoder_attention_heads: number;
}

/** The first tokens of every transcript. The prompt makes the model expect Mandarin in simplified script. */
const START = '<|startofprev|>以下是普通话的句子。<|startoftranscript|><|zh|><|transcribe|>';
/** The runtime writes at most half as many tokens. */
const TOKENS_MAX = 128;
const FORBIDDEN = -1000;
/** Added to the logit of the last token. With a short window the model otherwise repeats itself instead of ending. */
const END_BIAS = 2.5;
/** The last half second of the silence after the speech is placed at the end of the 30 s window, which helps too. */
const TAIL_FRAMES = 25;
const WINDOW_FRAMES = 1500;

class WhisperGraph extends TransformerGraph {
  readonly #heads: number;

  constructor(weights: Safetensors, config: WhisperConfig) {
    super(weights, 'model.');
    this.#heads = config.encoder_attention_heads;
  }

  convolve(input: string, name: string, stride: number): string {
    const inputs = [input, this.weight(`${name}.weight`), this.weight(`${name}.bias`)];
    return this.node('com.microsoft:Gelu', [this.node('Conv', inputs, { pads: [1, 1], strides: [stride] })]);
  }

  /** Adds the output of an attention block to its input. */
  attend(
    input: string,
    name: string,
    keysAndValues: (normalised: string) => readonly string[],
    isCausal = false,
  ): string {
    const normalised = this.normalise(input, `${name}_layer_norm`);
    const attended = this.node(
      'com.microsoft:MultiHeadAttention',
      [this.linear(normalised, `${name}.q_proj`), ...keysAndValues(normalised)],
      { num_heads: this.#heads, unidirectional: Number(isCausal) },
    );
    return this.node('Add', [input, this.linear(attended, `${name}.out_proj`)]);
  }

  feedForward(input: string, layer: string): string {
    const hidden = this.linear(this.normalise(input, `${layer}.final_layer_norm`), `${layer}.fc1`);
    return this.node('Add', [input, this.linear(this.node('com.microsoft:Gelu', [hidden]), `${layer}.fc2`)]);
  }

  stack(layers: readonly string[]): string {
    const rows = layers.map((layer) => this.node('Unsqueeze', [layer, this.integers(0)]));
    return this.node('Concat', rows, { axis: 0 });
  }

  unstack(stacked: string, index: number): string {
    return this.node('Gather', [stacked, this.constant(BigInt64Array.of(BigInt(index)), [])]);
  }
}

function layerNames(part: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `${part}.layers.${String(index)}`);
}

/** @returns The keys and the values of the decoder's cross-attention. */
function buildEncoder(graph: WhisperGraph, config: WhisperConfig): readonly string[] {
  const first = graph.convolve(graph.input('mel', 'float'), 'encoder.conv1', 1);
  const frames = graph.node('Transpose', [graph.convolve(first, 'encoder.conv2', 2)], { perm: [0, 2, 1] });
  const table = graph.weight('encoder.embed_positions.weight');
  const head = graph.positions(table, frames, graph.integers(0), -TAIL_FRAMES);
  const tail = graph.node('Slice', [table, graph.integers(-TAIL_FRAMES), graph.integers(WINDOW_FRAMES)]);
  let state = graph.node('Add', [frames, graph.node('Concat', [head, tail], { axis: 0 })]);
  for (const layer of layerNames('encoder', config.encoder_layers)) {
    const project = (input: string): readonly string[] =>
      ['k', 'v'].map((kind) => graph.linear(input, `${layer}.self_attn.${kind}_proj`));
    state = graph.feedForward(graph.attend(state, `${layer}.self_attn`, project), layer);
  }
  const encoded = graph.normalise(state, 'encoder.layer_norm');
  const heads = config.encoder_attention_heads;
  const byHead = (input: string): string =>
    graph.node(
      'Transpose',
      [graph.node('Reshape', [input, graph.integers(1, -1, heads, config.d_model / heads)])],
      {
        perm: [0, 2, 1, 3],
      },
    );
  return ['k', 'v'].map((kind) =>
    graph.stack(
      layerNames('decoder', config.decoder_layers).map((layer) =>
        byHead(graph.linear(encoded, `${layer}.encoder_attn.${kind}_proj`)),
      ),
    ),
  );
}

/** @returns The logits, and the keys and the values of all tokens so far. */
function buildDecoder(
  graph: WhisperGraph,
  config: WhisperConfig,
  vocabulary: WhisperVocabulary,
  embeddings: Tensor,
): readonly string[] {
  const tokens = graph.input('tokens', 'int64');
  const caches = ['k', 'v'].map((kind) => ({
    kind,
    past: graph.input(`in_n_layer_self_${kind}_cache`, 'float'),
    layers: new Array<string>(),
  }));
  const audio = ['k', 'v'].map((kind) => graph.input(`n_layer_cross_${kind}`, 'float'));
  const offset = graph.input('offset', 'int64');
  const embedded = graph.node('Gather', [graph.constant(embeddings.data, embeddings.shape), tokens]);
  const positions = graph.positions(graph.weight('decoder.embed_positions.weight'), embedded, offset);
  let state = graph.node('Add', [embedded, positions]);
  for (const [index, layer] of layerNames('decoder', config.decoder_layers).entries()) {
    const extendCaches = (input: string): readonly string[] =>
      caches.map(({ kind, past, layers }) => {
        const used = graph.node('Slice', [
          graph.unstack(past, index),
          graph.integers(0),
          offset,
          graph.integers(1),
        ]);
        const added = graph.linear(input, `${layer}.self_attn.${kind}_proj`);
        const extended = graph.node('Concat', [used, added], { axis: 1 });
        layers.push(extended);
        return extended;
      });
    state = graph.attend(state, `${layer}.self_attn`, extendCaches, true);
    state = graph.attend(state, `${layer}.encoder_attn`, () => audio.map((all) => graph.unstack(all, index)));
    state = graph.feedForward(state, layer);
  }
  const logits = graph.multiply(graph.normalise(state, 'decoder.layer_norm'), embeddings);
  const mask = Float32Array.from(vocabulary.tokens, ({ isOutput }) => (isOutput ? 0 : FORBIDDEN));
  mask.set([END_BIAS], vocabulary.encode('<|endoftext|>')[0]);
  return [
    graph.node('Add', [logits, graph.constant(mask)]),
    ...caches.map(({ layers }) => graph.stack(layers)),
  ];
}

/**
 * Writes encoder.onnx, decoder.onnx and tokens.txt.
 * @param source A folder with config.json, tokenizer.json and model.safetensors.
 * @throws Error with the reason if that is not a multilingual Whisper model.
 */
export async function convertWhisper(source: string, target: string): Promise<void> {
  const config = JSON.parse(await readFile(join(source, 'config.json'), 'utf8')) as WhisperConfig;
  if (config.model_type !== 'whisper') throw new Error('config.json does not describe a Whisper model');
  const weights = new Safetensors(join(source, 'model.safetensors'));
  const vocabulary = new WhisperVocabulary(join(source, 'tokenizer.json'));
  const idOf = (token: string): string => vocabulary.encode(token).join();
  const encoder = new WhisperGraph(weights, config);
  await encoder.write(join(target, 'encoder.onnx'), buildEncoder(encoder, config), {
    model_type: 'whisper',
    n_mels: config.num_mel_bins,
    n_text_layer: config.decoder_layers,
    n_text_ctx: TOKENS_MAX,
    n_text_state: config.d_model,
    n_vocab: vocabulary.tokens.length,
    sot: idOf('<|startoftranscript|>'),
    eot: idOf('<|endoftext|>'),
    blank_id: idOf(' '),
    translate: idOf('<|translate|>'),
    transcribe: idOf('<|transcribe|>'),
    no_timestamps: idOf('<|notimestamps|>'),
    no_speech: idOf('<|nocaptions|>'),
    // The runtime then takes the first tokens as they are, which lets them include the prompt.
    is_multilingual: 0,
    sot_sequence: idOf(START),
  });
  const decoder = new WhisperGraph(weights, config);
  const embeddings = weights.getRows(
    'model.decoder.embed_tokens.weight',
    vocabulary.tokens.map(({ sourceId }) => sourceId),
  );
  const outputs = buildDecoder(decoder, config, vocabulary, embeddings);
  await decoder.write(join(target, 'decoder.onnx'), outputs);
  await writeFile(join(target, 'tokens.txt'), vocabulary.format());
}
