/** What a worker thread can do. The code for a kind of interface is loaded when it is first needed. */
import { POLL_NAMES } from '#cluster/schema/his-catalogue.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import type {
  AdapterContext,
  Exchange,
  HisAdapter,
  Listed,
  PolledRow,
  WriteExchange,
} from '../his-adapter.js';
import type { FrameInput } from '../hl7/read-frame.js';
import { loadAdapter } from '../load-adapter.js';
import type { PushedInput } from '../mapped/pushed-message.js';
import type { SampleInput } from '../mapped/sample.js';
import { mapListed } from '../read-each.js';
import type { FileInput } from '../read-file.js';
import { checkSize, ROWS, SLOTS, SMALL } from './check-size.js';

interface Operation {
  readonly config: InterfaceConfig;
  /** A method of `HisAdapter`, and its parameters before the exchange. */
  readonly name: string;
  readonly parameters: readonly unknown[];
  readonly writeId: string | undefined;
  readonly author?: WriteExchange['author'];
}

const ADAPTERS_MAX = 32;
/** An adapter keeps its access token, and counts its connections to a database. */
const adapters = new Map<string, Promise<HisAdapter>>();

function adapterOf(config: InterfaceConfig, context: AdapterContext): Promise<HisAdapter> {
  const key = JSON.stringify([
    config,
    context.timeZone,
    context.connector.options.policy,
    'listHolders' in context,
  ]);
  const adapter = adapters.get(key) ?? loadAdapter(config, context);
  if (adapters.size >= ADAPTERS_MAX) adapters.clear();
  adapters.set(key, adapter);
  return adapter;
}

export const TASKS = {
  /** Loads the code, so that the first caller does not wait for it. */
  async prepare(config: InterfaceConfig, context: AdapterContext): Promise<void> {
    await adapterOf(config, context);
  },

  /** A poll returns the description of each row. */
  async operate(
    { config, name, parameters, writeId, author }: Operation,
    context: AdapterContext,
    exchange: Exchange,
  ) {
    const adapter = await adapterOf(config, context);
    const method = Reflect.get(adapter, name) as (...all: readonly unknown[]) => Promise<unknown>;
    const result = await method.call(
      adapter,
      ...parameters,
      writeId === undefined ? exchange : { ...exchange, writeId, author },
    );
    if (!POLL_NAMES.some((poll) => poll === name))
      return checkSize(result, name === 'listSlots' ? SLOTS : SMALL);
    return checkSize(
      mapListed(result as Listed<PolledRow>, (row) => row.describe()),
      ROWS,
    );
  },

  async readFrame(input: FrameInput, context: AdapterContext) {
    return checkSize((await import('../hl7/read-frame.js')).readFrame(input, context), SMALL);
  },

  async readPushed(input: PushedInput, context: AdapterContext) {
    return checkSize((await import('../mapped/pushed-message.js')).readPushed(input, context), SMALL);
  },

  async readFile(input: FileInput, context: AdapterContext) {
    return (await import('../read-file.js')).readFile(input, context);
  },

  async readSample(input: SampleInput, context: AdapterContext, exchange: Exchange) {
    return checkSize(await (await import('../mapped/sample.js')).readSample(input, context, exchange), SMALL);
  },
};
