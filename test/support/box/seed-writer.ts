import type { StorePort } from '#cluster/store/store-port.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { requestStore } from './test-box.js';

/** Returns a port that writes to a lab site's store through node A, for a benchmark's seeds. It cannot read. */
export function openSeedWriter(box: Box): StorePort {
  return {
    execute: async (statements) => {
      const answer = await requestStore(box, 'a', {
        path: 'db/execute?transaction',
        body: statements,
        user: 'admin',
        seconds: 60,
      });
      if (!answer.startsWith('{"results":[{') || answer.includes('"error"')) throw new Error(answer);
    },
    query: () => Promise.reject(new Error('the seeds only write')),
  };
}
