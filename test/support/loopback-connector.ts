/** The outbound connector of tests whose peers listen on 127.0.0.1. It never asks a name server. */
import { Connector } from '#cluster/outbound/connector.js';

export const connector = new Connector({
  policy: { siteAddresses: [], exceptions: [{ address: '127.0.0.1' }] },
  resolve: async (name) => {
    if (name === 'localhost') return ['127.0.0.1'];
    throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), { code: 'ENOTFOUND' });
  },
});

/** For a client whose behaviour depends on a provider's host name. Every name leads to 127.0.0.1. */
export const everyNameConnector = new Connector({
  policy: { siteAddresses: [], exceptions: [{ address: '127.0.0.1' }] },
  resolve: () => Promise.resolve(['127.0.0.1']),
});
