import type { Feature } from '#web-admin/feature.js';
import { CRYPTO_PROFILE_API } from './api.js';
import { messages } from './messages.js';
import { addCryptoProfileRoutes } from './routes.js';
import { profileErrors } from './errors.js';

export const cryptoProfile: Feature = {
  api: CRYPTO_PROFILE_API,
  setUp: addCryptoProfileRoutes,
  messages,
  errors: [profileErrors],
};
