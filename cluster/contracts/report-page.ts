/** The page on which a patient reads reports, for the public listener. */
import { method } from '../base/contract.js';
import { string, text } from '../base/params.js';

export const REPORT_PAGE_CONTRACT = {
  /** Serves `/r/<token>`. `body` is a URL-encoded form, and is empty for a GET request. */
  reportPage: method({ token: text(100), body: string, language: string }).returns<{
    readonly status: number;
    readonly html: string;
  }>(),
};
