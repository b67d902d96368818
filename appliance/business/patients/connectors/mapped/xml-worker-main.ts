/** Reads one long XML list in a worker thread, and posts the mapped values of its records. */
import { parentPort, workerData } from 'node:worker_threads';
import { HisError, TooLargeError } from '../his-adapter.js';
import { EXAMINED_MAX } from './transport.js';
import type { CopiedItem, ListAnswer } from './xml-list.js';
import { readXmlResponse, type XmlResponse } from './xml-response.js';

/** Allows 400,000 tags: about 12,000 records of 15 elements. */
const SCALE = 20;

function answer(response: XmlResponse): ListAnswer {
  const mapped = Object.values(response.operation.fields);
  try {
    const items = readXmlResponse(response, SCALE).map((item, index): CopiedItem => {
      const paths = index < EXAMINED_MAX ? [...new Set(item.paths())] : [];
      return { paths, texts: new Map([...mapped, ...paths].map((path) => [path, item.texts(path)])) };
    });
    return { items };
  } catch (error) {
    if (!(error instanceof HisError)) throw error;
    return { failure: error.failure, message: error.message, isTooLarge: error instanceof TooLargeError };
  }
}

parentPort?.postMessage(answer(workerData as XmlResponse));
