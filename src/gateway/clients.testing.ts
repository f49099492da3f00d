import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { GodView } from '../observe/god-view.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { HttpsClient } from './https-client.testing.ts';
import { writeKubeconfig } from './kubeconfig.ts';
import { parseServeOptions } from './serve-options.ts';
import { startServing, type Serving } from './serving.ts';

const clients = join(import.meta.dirname, '..', '..', '.cache', 'clients');

/** The real kubectl, if `npm test` (scripts/test/real-clients.mjs) has unpacked it or $KUBECTL names one. */
export const realKubectl = [process.env['KUBECTL'] ?? '', join(clients, 'kubectl')].find((path) => existsSync(path));

/** Runs a line and adds its exit code to the output, so that one text contains everything to compare. */
const withCode = (line: string): string => `${line} 2>&1; echo "[exit $?]"`;

/** A client lives briefly and every core is busy, so garbage collection and idle threads only cost CPU. */
export const GO_SETTINGS = { GOGC: 'off', GOMAXPROCS: '1' };

const HEARTBEAT = /^\/registry\/(leases|masterleases)\//;
/** Longer than an image pull, during which nothing is written. */
const QUIET_TIME = 5 * SECOND;
const MAX_SETTLE_TIME = 60 * SECOND;

/**
 * The real kubectl's deadline runs on the wall clock. A short one could end before the first response, which gives another message.
 * The deadline falls between two of its polls, because a poll that it interrupts fails with another message.
 */
export const withLongDeadline = (text: string): string => text.replace(/--timeout=[1-9]s\b/, '--timeout=10400ms');

export interface Printed {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The unchanged stdout. */
  readonly bytes: Buffer;
}

/** A served cluster with a real kubectl and the laptop's terminal. */
export class Bench {
  readonly serving: Serving;
  readonly folder = mkdtempSync(join(tmpdir(), 'kubarium-gateway-'));
  readonly view = new GodView();
  readonly kubeconfig = join(this.folder, 'kubeconfig');
  readonly client: HttpsClient;
  #lastWrite: Micros = 0;

  constructor(serving: Serving) {
    this.serving = serving;
    this.client = new HttpsClient(serving.kubeconfig);
    writeKubeconfig(this.kubeconfig, serving.kubeconfig);
  }

  static async start(...flags: string[]): Promise<Bench> {
    const bench = new Bench(await startServing(parseServeOptions(flags)));
    await bench.serving.session.observe((batch) => bench.#see(batch));
    return bench;
  }

  /** Lets virtual time pass at full speed. The run then continues at its own speed. */
  async passTime(duration: Micros): Promise<void> {
    const { session } = this.serving;
    await session.runUntil((await session.status()).now + duration);
    await session.resume();
  }

  /** Lets virtual time pass until only heartbeats are written. A cluster that keeps writing gets `MAX_SETTLE_TIME`. */
  async settle(): Promise<void> {
    const now = async (): Promise<Micros> => (await this.serving.session.status()).now;
    const limit = (await now()) + MAX_SETTLE_TIME;
    while ((await now()) < Math.min(limit, this.#lastWrite + QUIET_TIME)) await this.passTime(SECOND);
  }

  #see(batch: readonly TraceEvent[]): void {
    this.view.fold(batch);
    for (const event of batch) {
      if (event.kind !== 'note' || event.note.type !== 'etcd.apply') continue;
      if (event.note.changes.some(({ key }) => !HEARTBEAT.test(key))) this.#lastWrite = event.at;
    }
  }

  #environment(): NodeJS.ProcessEnv {
    return { PATH: process.env['PATH'], HOME: this.folder, KUBECONFIG: this.kubeconfig, ...GO_SETTINGS };
  }

  /** Runs the real kubectl to its end. */
  kubectl(args: readonly string[], stdin?: string | Uint8Array, more: NodeJS.ProcessEnv = {}): Promise<Printed> {
    return new Promise((resolve) => {
      const options = {
        env: { ...this.#environment(), ...more },
        cwd: this.folder,
        timeout: 60_000,
        maxBuffer: 64 * 1024 * 1024,
        encoding: 'buffer',
      } as const;
      const child = execFile(realKubectl ?? '', args, options, (error, stdout, stderr) => {
        const code = error === null ? 0 : typeof error.code === 'number' ? error.code : 255;
        resolve({ code, stdout: stdout.toString(), stderr: stderr.toString(), bytes: stdout });
      });
      child.stdin?.end(stdin ?? '');
    });
  }

  /** Runs a line in bash with the real kubectl. Returns output, errors and exit code as one text. */
  shell(line: string): Promise<string> {
    const env = {
      PATH: `${dirname(realKubectl ?? '')}:/usr/bin:/bin`,
      HOME: this.folder,
      KUBECONFIG: this.kubeconfig,
      ...GO_SETTINGS,
    };
    return new Promise((resolve) => {
      const options = { env, cwd: this.folder, timeout: 100_000, maxBuffer: 16 * 1024 * 1024 };
      execFile('/bin/bash', ['-c', withCode(line)], options, (_error, stdout) => resolve(stdout)).stdin?.end();
    });
  }

  /** Runs the same line in the laptop's shell with its own kubectl. */
  laptop(line: string): Promise<string> {
    return this.type(withCode(line));
  }

  /** Starts a kubectl that keeps running (-w, port-forward) and collects its output. */
  start(
    args: readonly string[],
    more: NodeJS.ProcessEnv = {},
  ): { readonly child: ChildProcess; until(text: string | RegExp): Promise<string> } {
    const child = spawn(realKubectl ?? '', args, { env: { ...this.#environment(), ...more }, cwd: this.folder });
    let printed = '';
    const waiting = new Set<() => void>();
    const take = (data: Buffer): void => {
      printed += data.toString();
      for (const look of waiting) look();
    };
    child.stdout.on('data', take);
    child.stderr.on('data', take);
    return {
      child,
      until: (text) =>
        new Promise((resolve, reject) => {
          const look = (): void => {
            if (typeof text === 'string' ? !printed.includes(text) : !text.test(printed)) return;
            waiting.delete(look);
            resolve(printed);
          };
          waiting.add(look);
          child.once('exit', () => reject(new Error(`it ended, and printed only: ${printed}`)));
          look();
        }),
    };
  }

  /** Types a line into the laptop's terminal and returns the output. */
  async type(line: string, session = 1): Promise<string> {
    if (!this.view.sessions.has(session)) {
      await this.#send({ session, kind: 'open' });
      await this.#prompt(session);
    }
    this.view.sessions.set(session, { text: '', prompt: false });
    await this.#send({ session, kind: 'line', text: line });
    await this.#prompt(session);
    return this.view.sessions.get(session)?.text ?? '';
  }

  async #send(message: Readonly<Record<string, unknown>>): Promise<void> {
    await this.serving.session.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(message) });
  }

  /** Resolves when the prompt is back. Checks whenever the run reports events. */
  #prompt(session: number): Promise<void> {
    return new Promise((resolve) => {
      let observer: number | undefined;
      let done = false;
      const look = (): void => {
        if (done || this.view.sessions.get(session)?.prompt !== true) return;
        done = true;
        if (observer !== undefined) void this.serving.session.unobserve(observer);
        resolve();
      };
      void this.serving.session.observe(look).then((id) => {
        observer = id;
        look();
      });
    });
  }

  async stop(): Promise<void> {
    await this.serving.close();
    await this.serving.session.stop();
  }
}
