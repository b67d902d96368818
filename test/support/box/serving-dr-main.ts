/** Stands in for node d of the lab site and responds as a promoted DR site. */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { serveDrQueries } from '#cluster/site-role/dr-query.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { getNode } from '#firmware-config/derive/site-nodes.js';
import { makeNodeLinkKey } from '#firmware-config/secrets/telephony-secrets.js';
import { parseExampleCalls } from '../example-calls.js';

const site = parseSite(exampleSite());
const siteKey = makeNodeLinkKey(parseExampleCalls(site).telephony);
const [clock, log] = [new RealClock(), openLog({ name: 'dr', level: 'warn' })];
serveDrQueries({ own: getNode(site, 'd'), port: site.ports.nodeLink, siteKey, clock, log }, () => ({
  ...FIRST_EPOCH,
  phase: 'serving',
  wallMs: clock.wallMs(),
  isStoreReady: false,
}));
