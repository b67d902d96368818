/**
 * Runs the demo HIS in the lab's `his` namespace.
 *
 * Arguments: the control socket, and DemoHisSettings as JSON. Writes one line to standard output once it listens.
 */
import { RealClock } from '../../../cluster/base/clock.js';
import { serveRpc } from '../../../cluster/base/local-rpc.js';
import { implement } from '../../../cluster/contracts/contract.js';
import { DemoHis, type DemoHisSettings } from './demo-his.js';
import { DEMO_HIS_CONTRACT } from './his-contract.js';

const [socket = '', settings = '{}'] = process.argv.slice(2);
const his = new DemoHis(JSON.parse(settings) as DemoHisSettings, new RealClock());
await his.setMode({ mode: 'up' });
await serveRpc(
  socket,
  implement(DEMO_HIS_CONTRACT, his, ({ field, expected }) => new Error(`${field}: expected ${expected}`)),
);
process.stdout.write('ready\n');
