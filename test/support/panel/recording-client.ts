/**
 * Finds, requests, approves and downloads recordings through the API of a lab site that has the demo login. The
 * compliance officer listens, and the duty manager approves. Both sign with software keys.
 */
import { randomUUID } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { encodeALaw, findTone, SAMPLES, STEP_HZ } from '#cluster/base/tone.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { DemoRole } from '#appliance/business/base/model/roles.js';
import type {
  PlaybackView,
  RecordingView,
  RequestView,
} from '#web-admin/features/recording/recordings/schemas.js';
import type { Body } from '#web-admin/http/contract.js';
import { createApprover } from '../vault/test-approver.js';
import { notYet, waitFor } from '../wait.js';

type Host = Pick<Box, 'site' | 'stateFolder' | 'runIn'>;

const DEADLINE_MS = 120_000;
const WAV_HEADER_BYTES = 44;

/** Splits the panel's WAV file into its 8 kHz channels. */
export function channelsOf(wav: Buffer): { readonly caller: Int16Array; readonly callee: Int16Array } {
  const length = (wav.length - WAV_HEADER_BYTES) / 4;
  const channel = (offset: number): Int16Array =>
    Int16Array.from({ length }, (_, frame) => wav.readInt16LE(WAV_HEADER_BYTES + 4 * frame + offset));
  return { caller: channel(0), callee: channel(2) };
}

/** Returns the test tone of each 20 ms of a channel, or 0 for silence. */
export function tonesOf(samples: Int16Array): readonly number[] {
  return Array.from({ length: Math.floor(samples.length / SAMPLES) }, (_, frame) =>
    findTone(Uint8Array.from(samples.subarray(frame * SAMPLES, (frame + 1) * SAMPLES), encodeALaw), 'PCMA'),
  );
}

/** Opus is made for speech, and now and then lets a pure tone waver by one step. */
export function isTone(foundHz: number, hz: number): boolean {
  return Math.abs(foundHz - hz) <= STEP_HZ;
}

/** Speech has many dominant frequencies, whereas silence or a test tone has one. */
export function isSpeech(samples: Int16Array): boolean {
  return new Set(tonesOf(samples)).size >= 8;
}

/** Returns the tone that fills most of a channel. */
export function mainToneOf(samples: Int16Array): number | undefined {
  const tones = tonesOf(samples).filter((hz) => hz !== 0);
  return tones.toSorted((a, b) => a - b)[tones.length >> 1];
}

/** Every method throws an error with the response body if the panel reports a failure. */
export class RecordingClient {
  readonly #box: Host;
  readonly #url: string;
  readonly #id = randomUUID();
  readonly #keys = {
    complianceOfficer: createApprover('demo-complianceOfficer'),
    dutyManager: createApprover('demo-dutyManager'),
  };

  private constructor(box: Host, address: string) {
    this.#box = box;
    this.#url = `https://${address.includes(':') ? address : `${address}:8443`}/api`;
  }

  /** Logs in without enrolling an approval key, which needs a quorum. */
  static async logIn(
    box: Host,
    address: string,
    roles: readonly DemoRole[] = ['complianceOfficer', 'dutyManager'],
  ): Promise<RecordingClient> {
    const client = new RecordingClient(box, address);
    for (const role of roles) await client.call(role, 'session/demo', { role });
    return client;
  }

  /** @param address The address or service address of any node, with an optional port. */
  static async open(box: Host, address: string): Promise<RecordingClient> {
    const client = await RecordingClient.logIn(box, address);
    for (const role of ['complianceOfficer', 'dutyManager'] as const) {
      const key = client.#keys[role].credential.publicKey;
      await client.call(role, 'approval-keys', { kind: 'browserKey', key, label: 'test' });
    }
    return client;
  }

  /** Sends a POST, or a GET if there is no body. Log a further role in with `session/demo`. */
  async call<T>(role: DemoRole, path: string, body?: object, method = 'POST'): Promise<T> {
    const data = [
      '-X',
      method,
      '-H',
      'Content-Type: application/json',
      '--data-binary',
      JSON.stringify(body),
    ];
    const response = await this.#send(role, path, body === undefined ? [] : data);
    return JSON.parse(response.body.toString()) as T;
  }

  /** Sends a GET, or a POST if there is a body. */
  async download(role: DemoRole, path: string, body?: object): Promise<Buffer> {
    return (await this.#send(role, path, body === undefined ? [] : ['--json', JSON.stringify(body)])).body;
  }

  search(filter: Partial<Body<'POST /api/recordings/search'>> = {}): Promise<readonly RecordingView[]> {
    return this.call('complianceOfficer', 'recordings/search', { limit: 500, ...filter });
  }

  /** Waits until the recording of a caller is on every node. @returns The call ID. */
  untilReplicated(number: string): Promise<string> {
    return waitFor(
      `the recording of ${number} is on every node`,
      async () => {
        const [found] = await this.search({ number });
        return found?.copies.length === this.#box.site.nodes.length ? found.callId : notYet(found);
      },
      { deadlineMs: 30_000, intervalMs: 300 },
    );
  }

  /** Requests one recording (`callId`) or a time range (`from`, `to`). */
  async request(scope: Partial<Body<'POST /api/recording-requests'>>): Promise<RequestView> {
    const body = { reason: 'test', caseNumber: 'T-1', ...scope };
    return this.#sign('complianceOfficer', await this.call('complianceOfficer', 'recording-requests', body));
  }

  /** Like `request`, and approves the request. */
  async grant(scope: Partial<Body<'POST /api/recording-requests'>>): Promise<RequestView> {
    return this.approve(await this.request(scope));
  }

  approve(request: RequestView): Promise<RequestView> {
    return this.#sign('dutyManager', request);
  }

  /** Requests and approves a standing grant that lets the supervisor play a department's voicemail. */
  async grantVoicemail(department: string): Promise<void> {
    const body = { listenerIds: ['demo-supervisor'] };
    const request = await this.call<RequestView>(
      'complianceOfficer',
      `voicemail-grants/${department}/requests`,
      body,
    );
    await this.approve(await this.#sign('complianceOfficer', request));
  }

  /** Opens a recording that has been granted. */
  openPlayback(callId: string): Promise<PlaybackView> {
    return this.call('complianceOfficer', `recordings/${callId}/playbacks`, { action: 'play' });
  }

  /**
   * Downloads the WAV file, or a byte range of it such as `44-32043`.
   * @returns Also curl's time from the start of the connection to the last byte.
   */
  readAudio({ playbackId }: PlaybackView, range?: string): Promise<{ body: Buffer; tookMs: number }> {
    return this.#send(
      'complianceOfficer',
      `playbacks/${playbackId}/audio`,
      range === undefined ? [] : ['-r', range],
    );
  }

  /** Requests, approves, opens and downloads one recording. */
  async listen(callId: string): Promise<PlaybackView & ReturnType<typeof channelsOf>> {
    await this.grant({ callId });
    const playback = await this.openPlayback(callId);
    const { body } = await this.readAudio(playback);
    // Reading the audio may have found corrupt segments.
    const after = await this.call<PlaybackView>('complianceOfficer', `playbacks/${playback.playbackId}`);
    return { ...after, ...channelsOf(body) };
  }

  #sign(role: 'complianceOfficer' | 'dutyManager', { requestId, grant }: RequestView): Promise<RequestView> {
    const body = {
      decision: role === 'dutyManager' ? 'approve' : 'sign',
      approval: this.#keys[role].sign(grant),
    };
    return this.call(role, `recording-requests/${requestId}/decision`, body);
  }

  async #send(
    role: DemoRole,
    path: string,
    more: readonly string[],
  ): Promise<{ body: Buffer; tookMs: number }> {
    const cookies = `${this.#box.stateFolder}/cookies-${this.#id}-${role}`;
    const output = `${this.#box.stateFolder}/response-${randomUUID()}`;
    // Only a login writes the cookie file, so that requests can run concurrently.
    const session = [
      path === 'session/demo' ? '-c' : '-b',
      cookies,
      '-H',
      'X-Wardline: 1',
      '-H',
      'X-Wardline-Revision: *',
    ];
    const curl = ['curl', '-sSk', '-o', output, '-w', '%{http_code} %{time_total}', ...session, ...more];
    try {
      const printed = await this.#box.runIn('his', [...curl, `${this.#url}/${path}`], DEADLINE_MS);
      const [status = 0, seconds = 0] = printed.split(' ').map(Number);
      const body = await readFile(output);
      if (status >= 300) throw new Error(`${path} answered ${String(status)}: ${body.toString()}`);
      return { body, tookMs: seconds * 1000 };
    } finally {
      await rm(output, { force: true });
    }
  }
}
