/** Converts a BERT sentence encoder into an eight-bit ONNX graph from token IDs to their mean embedding. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Safetensors } from '../speech/safetensors.js';
import { quantise, TransformerGraph } from '../speech/transformer-graph.js';
import type { Pieces } from './tokeniser.js';

interface BertConfig {
  readonly model_type?: string;
  readonly num_hidden_layers: number;
  readonly num_attention_heads: number;
}

/** Dropping the pieces of other scripts halves the memory. */
const WANTED_PIECE = /^[▁!-~、\p{Script=Han}]+$/u;

function embedTokens(graph: TransformerGraph, weights: Safetensors, sourceIds: readonly number[]): string {
  const table = weights.getRows('embeddings.word_embeddings.weight', sourceIds);
  const { integers, scales } = quantise(table);
  const tokens = graph.input('tokens', 'int64');
  const columns = graph.node('Gather', [graph.constant(integers, table.shape.toReversed()), tokens], {
    axis: 1,
  });
  const scaled = graph.node('Mul', [
    graph.node('Cast', [columns], { to: 1 }),
    graph.node('Gather', [graph.constant(scales), tokens]),
  ]);
  const words = graph.node('Transpose', [scaled], { perm: [1, 2, 0] });
  const positions = graph.positions(
    graph.weight('embeddings.position_embeddings.weight'),
    words,
    graph.integers(0),
  );
  const type = graph.node('Gather', [
    graph.weight('embeddings.token_type_embeddings.weight'),
    graph.integers(0),
  ]);
  return graph.normalise(graph.node('Sum', [words, positions, type]), 'embeddings.LayerNorm');
}

function addLayer(graph: TransformerGraph, input: string, layer: string, heads: number): string {
  const addOutput = (residual: string, value: string, name: string): string =>
    graph.normalise(graph.node('Add', [residual, graph.linear(value, `${name}.dense`)]), `${name}.LayerNorm`);
  const projections = ['query', 'key', 'value'].map((kind) =>
    graph.linear(input, `${layer}.attention.self.${kind}`),
  );
  const attention = graph.node('com.microsoft:MultiHeadAttention', projections, { num_heads: heads });
  const attended = addOutput(input, attention, `${layer}.attention.output`);
  const hidden = graph.node('com.microsoft:Gelu', [graph.linear(attended, `${layer}.intermediate.dense`)]);
  return addOutput(attended, hidden, `${layer}.output`);
}

/**
 * Writes encoder.onnx and pieces.json.
 * @param source A folder with config.json, tokenizer.json and model.safetensors.
 * @throws Error with the reason if that is not a BERT model with a unigram tokeniser.
 */
export async function convertEncoder(source: string, target: string): Promise<void> {
  const config = JSON.parse(await readFile(join(source, 'config.json'), 'utf8')) as BertConfig;
  if (config.model_type !== 'bert') throw new Error('config.json does not describe a BERT model');
  const weights = new Safetensors(join(source, 'model.safetensors'));
  const { model } = JSON.parse(await readFile(join(source, 'tokenizer.json'), 'utf8')) as {
    readonly model?: { readonly type: string; readonly vocab: Pieces };
  };
  if (model?.type !== 'Unigram') throw new Error('tokenizer.json does not describe a unigram tokeniser');
  const sourceIds = model.vocab.flatMap(([piece], id) =>
    WANTED_PIECE.test(piece) && piece === piece.toLowerCase() ? id : [],
  );
  const graph = new TransformerGraph(weights, '');
  let state = embedTokens(graph, weights, sourceIds);
  for (let index = 0; index < config.num_hidden_layers; index += 1)
    state = addLayer(graph, state, `encoder.layer.${String(index)}`, config.num_attention_heads);
  const mean = graph.node('ReduceMean', [state], { axes: [1] });
  await graph.write(join(target, 'encoder.onnx'), [graph.node('LpNormalization', [mean])]);
  await writeFile(join(target, 'pieces.json'), JSON.stringify(sourceIds.map((id) => model.vocab[id])));
}
