/**
 * Runs one unreplicated Asterisk in a lab site: PJSIP, app_queue with `leastrecent`, media through the server, CDRs in a
 * CSV file, and MixMonitor for the recorded queue.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { NICENESS } from '#firmware-config/services/service-defaults.js';
import { withNiceness } from '#ops/tooling/lab/shell.js';
import { largeSeats } from '#test/support/box/large-hospital.js';
import { prepareAsterisk } from '#test/support/interop/asterisk.js';
import { LineProcess } from '#test/support/sip/line-process.js';
import { AGENTS, NUMBERS, SEATS, type Contender } from './contender.js';

/** The address of the lab's HIS host, which this benchmark does not otherwise use. */
const ADDRESS = '10.77.0.30';

function renderConfig(): Record<string, string> {
  const extensions = largeSeats(SEATS).map(({ extension }) => extension);
  const seatOf = (extension: string): string => `
    [${extension}](party)
    aors = ${extension}
    [${extension}]
    type = aor
    contact = sip:${extension}@${AGENTS.address}:${String(AGENTS.port)}`;
  return {
    modules: '[modules]\nautoload = yes',
    logger: '[logfiles]\nconsole => error',
    cdr: '[general]\nenable = yes\n[csv]\nusegmtime = yes',
    rtp: '[general]\nrtpstart = 10000\nrtpend = 20000',
    pjsip: `
      [udp]
      type = transport
      bind = ${ADDRESS}:5060
      [party](!)
      type = endpoint
      context = hospital
      allow = !all,alaw
      direct_media = no
      [trunk](party)
      [trunk]
      type = identify
      endpoint = trunk
      match = 10.77.0.20
      ${extensions.map(seatOf).join('')}`,
    queues: `
      [reception]
      strategy = leastrecent
      ringinuse = no
      autofill = yes
      ${extensions.map((extension) => `member => PJSIP/${extension}`).join('\n')}`,
    extensions: `
      [hospital]
      exten => ${NUMBERS.plain},1,Queue(reception,r)
      exten => ${NUMBERS.recorded},1,MixMonitor(\${UNIQUEID}.wav,b)
      same => n,Queue(reception,r)`,
  };
}

export class AsteriskServer implements Contender {
  readonly name = 'Asterisk';
  readonly noticeMs = 0;
  readonly recorderWarmUpMs = 0;
  readonly rampCallsPerSecond = 25;
  readonly addresses = [ADDRESS];
  readonly namespaces: readonly string[];
  readonly #folder = mkdtempSync(`${tmpdir()}/pbx-`);
  readonly #process: LineProcess;

  constructor(namespace: string) {
    this.namespaces = [namespace];
    const folder = this.#folder;
    for (const name of ['monitor', 'cdr-csv']) mkdirSync(`${folder}/${name}`);
    for (const [name, text] of Object.entries(renderConfig()))
      writeFileSync(`${folder}/${name}.conf`, `${text.replace(/^ +/gm, '')}\n`);
    const command = [...prepareAsterisk(folder), '-f', '-n'];
    // Asterisk gets the CPU priority of Wardline's call control.
    this.#process = new LineProcess({
      namespace,
      command: ['setsid', ...withNiceness(NICENESS.calls, command)],
    });
  }

  async waitUntilReady(): Promise<void> {
    await this.#process.line('Asterisk is ready', (line) => line.includes('Asterisk Ready'), 60_000);
  }

  readRecordedBytes(): Promise<number> {
    const folder = `${this.#folder}/monitor`;
    return Promise.resolve(
      readdirSync(folder).reduce((sum, name) => sum + statSync(`${folder}/${name}`).size, 0),
    );
  }

  async stop(): Promise<void> {
    await this.#process.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
