/**
 * What a service is given. A service holds a feature's rules and SQL, and runs in the process that calls it: in the panel for
 * a request, and in the business process for a job.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Client } from '#cluster/base/contract.js';
import type { Log } from '#cluster/base/log.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { OpenBusinessContract } from '#cluster/contracts/patient-access.js';
import type { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Store } from '#cluster/store/store.js';
import type { Directory } from './directory.js';

/** Every process has these, so a function that needs no more can run anywhere. */
export interface DataContext {
  readonly store: Store;
  readonly dataKey: DataKeyPort;
  /** The settings of features. A process has one, which remembers their latest versions and so exposes a replay. */
  readonly settingsVersions: ProvenSettings;
  /** The hospital's IANA time zone. */
  readonly timeZone: string;
  readonly clock: Clock;
  readonly log: Log;
}

interface Accounts {
  readonly accounts: readonly AccountRecord[];
  findAccount(accountId: string): AccountRecord | undefined;
  /** Returns the display name, or the ID of an unknown account. */
  nameOf(accountId: string): string;
}

/** Adds what the panel knows. The accounts are sealed with a key that the business process does not have. */
export interface ServiceContext extends DataContext {
  readonly accounts: Accounts;
  /** Returns the current departments, seats and agents. */
  readonly directory: () => Directory;
  /** Calls the business process, for what only it can do (cluster/contracts/panel-methods.ts). For patients, use `admit`. */
  readonly business: Client<OpenBusinessContract>;
  /**
   * For what a route cannot see, such as a refusal. A job of the business process adds `auditStatement` to its
   * transaction instead.
   */
  readonly audit: (
    accountId: string,
    action: string,
    subject: string,
    outcome: AuditEntry['outcome'],
    detail: AuditEntry['detail'],
  ) => void;
  /** Returns an ID that is unique in the site. */
  readonly nextId: () => string;
}

/** For a service that also needs the business process, if only to announce a change. */
export type BusinessClientContext = DataContext & Pick<ServiceContext, 'business'>;
