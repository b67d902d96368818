/**
 * Stands in for the hospital's model servers, so that the demo needs no download. It speaks their protocol but has no
 * model: commands come from the built-in rules, a note quotes the call, and the voice is the built-in one.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';
import { understand } from '#cluster/rules/assistant/model/understand.js';
import { findSpecialty } from '#cluster/rules/specialties/model/catalogue.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { DEMO_MODELS_PORT } from './his-contract.js';
import { CHECKOUT } from '../lab-programs.js';

const PROMPTS = `${CHECKOUT}artefacts/prompts`;

interface Request {
  readonly input?: string;
  readonly messages?: readonly { readonly content: string }[];
}

function quoteCall(instructions: string, transcript: string): object {
  const linesOf = (speaker: string): string[] =>
    transcript.split('\n').flatMap((line) => (line.startsWith(speaker) ? line.slice(speaker.length) : []));
  const label = instructions.includes('in English')
    ? '[Demo: quoted, not summarised] '
    : '【演示：仅摘录，未经模型归纳】';
  const [longest = ''] = linesOf('agent: ').toSorted((a, b) => b.length - a.length);
  return { request: label + linesOf('caller: ').join(' '), outcome: longest, followUp: '' };
}

function readCommand(instructions: string, text: string): object {
  const [today = ''] = /\d{4}-\d\d-\d\d/.exec(instructions) ?? [];
  const { intent, guidance, when } = understand(text, { today }, { readings: () => undefined });
  return { intent, departments: guidance.matches.map(({ code }) => findSpecialty(code)?.zh), ...when };
}

async function answer(incoming: IncomingMessage): Promise<Buffer | string> {
  const { input, messages = [] } = (await json(incoming)) as Request;
  if (input !== undefined) {
    const wav = (await Voice.load(PROMPTS)).speakValues([{ kind: 'text', text: input }], 'zh');
    if (wav === undefined) throw new Error('nothing to say');
    return wav;
  }
  const [instructions = '', text = ''] = messages.map(({ content }) => content);
  const reply = instructions.includes('transcript')
    ? quoteCall(instructions, text)
    : readCommand(instructions, text);
  return JSON.stringify({ choices: [{ message: { content: JSON.stringify(reply) } }] });
}

export async function serveDemoModels(host: string): Promise<void> {
  const server = createServer((incoming, response) => {
    answer(incoming).then(
      (body) => response.end(body),
      () => response.writeHead(400).end(),
    );
  });
  await once(server.listen(DEMO_MODELS_PORT, host), 'listening');
}
