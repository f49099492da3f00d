import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { skipOnWindows } from '../lib/posix.testing.ts';
import { parseRecording } from '../recording/recording.ts';
import { HttpsClient } from './https-client.testing.ts';
import { listenLocally } from './listen.ts';
import { parseServeOptions } from './serve-options.ts';
import { startServing } from './serving.ts';

const RUN = ['scripts/kubarium.mjs', 'serve'];
const SMALL = ['--control-planes', '1', '--workers', '1'];
const folder = mkdtempSync(join(tmpdir(), 'kubarium-serve-'));

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

class Serve {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  #stdout = '';
  #stderr = '';

  constructor(...flags: readonly string[]) {
    const child = spawn(process.execPath, [...RUN, ...flags]);
    child.stdout.on('data', (data: Buffer) => (this.#stdout += data.toString()));
    child.stderr.on('data', (data: Buffer) => (this.#stderr += data.toString()));
    this.child = child;
    this.ended = new Promise((resolve) =>
      child.once('close', (code) => resolve({ code, stdout: this.#stdout, stderr: this.#stderr })),
    );
  }

  /** Resolves when the process has printed the text on stdout or stderr. */
  async said(text: string): Promise<string> {
    while (!`${this.#stdout}${this.#stderr}`.includes(text)) {
      await new Promise<void>((resolve, reject) => {
        const seen = (): void => resolve();
        this.child.stdout?.once('data', seen);
        this.child.stderr?.once('data', seen);
        this.child.once('exit', () => reject(new Error(`it ended: ${this.#stderr}`)));
      });
    }
    return this.#stdout;
  }
}

describe('kubarium serve', () => {
  it('prints a JSON line when the cluster is ready, ends cleanly on SIGTERM and saves its recording', async (context) => {
    skipOnWindows(context, 'file modes and SIGTERM');
    const [kubeconfig, recording] = [join(folder, 'kubeconfig'), join(folder, 'run.kubarium.json')];
    const flags = ['--kubeconfig', kubeconfig, '--recording', recording, '--speed', 'max'];
    const serve = new Serve(...SMALL, ...flags);
    const stdout = await serve.said('"ready"');
    const ready = JSON.parse(stdout);
    expect(ready).toEqual({
      ready: true,
      server: expect.stringMatching(/^https:\/\/127\.0\.0\.1:\d+$/),
      kubeconfig,
    });
    expect(statSync(kubeconfig).mode & 0o777).toBe(0o600);
    expect(readFileSync(kubeconfig, 'utf8')).toContain(`server: ${ready.server}\n`);
    const client = new HttpsClient(readFileSync(kubeconfig, 'utf8'));
    const headers = { authorization: 'Basic abcdef' };
    expect((await client.json('/api/v1/nodes', { headers })).items).toHaveLength(2);
    const watch = await client.fetch('/api/v1/pods?watch=1');
    serve.child.kill('SIGTERM');
    await expect(watch.text()).rejects.toThrow();
    const ended = await serve.ended;
    expect({ code: ended.code, lines: ended.stdout.trim().split('\n').length }).toEqual({ code: 0, lines: 1 });
    const saved = readFileSync(recording, 'utf8');
    expect(parseRecording(saved).inputs.length).toBeGreaterThan(1);
    expect(parseRecording(saved).story?.until).toBeGreaterThan(0);
    expect(saved).not.toContain('abcdef');
  });

  it('ends at once during the boot', async (context) => {
    skipOnWindows(context, 'SIGTERM');
    const serve = new Serve('--workers', '30', '--kubeconfig', join(folder, 'early'));
    await serve.said('booting');
    serve.child.kill('SIGTERM');
    expect(await serve.ended).toMatchObject({ code: 0, stdout: '' });
  });
});

describe('npm run serve', () => {
  it('reports a port in use before it boots the cluster', async () => {
    const other = createServer();
    const port = await listenLocally(other, 0);
    const { argv } = process;
    onTestFinished(() => {
      process.argv = argv;
      vi.restoreAllMocks();
      other.close();
    });
    process.argv = ['node', 'serve.ts', ...SMALL, '--port', String(port), '--kubeconfig', join(folder, 'unused')];
    const stdout = vi.spyOn(console, 'log').mockReturnValue();
    const stderr = vi.spyOn(console, 'error').mockReturnValue();
    // The command's signal handlers must not outlive the test.
    vi.spyOn(process, 'on').mockReturnThis();
    vi.spyOn(process, 'exit').mockImplementation((code) => {
      throw new Error(`exit ${code}`);
    });
    await expect(import('../bin/serve.ts')).rejects.toThrow('exit 1');
    expect(stdout).not.toHaveBeenCalled();
    expect(stderr).toHaveBeenLastCalledWith(`port ${port} is in use: choose another with --port`);
  });
});

describe('the clock at speed 1', () => {
  it("catches up with the computer's clock after the run lost time", async () => {
    const serving = await startServing(parseServeOptions(['--control-planes', '1', '--workers', '0']));
    const { epoch } = await serving.session.export();
    // The run sees a computer that was busy or asleep for two minutes.
    const later = Date.now() + 120_000;
    const clock = vi.spyOn(Date, 'now').mockReturnValue(later);
    const clusterTime = async (): Promise<number> => (epoch + (await serving.session.status()).now) / 1_000;
    try {
      await expect.poll(clusterTime, { timeout: 60_000 }).toBeGreaterThanOrEqual(later);
    } finally {
      clock.mockRestore();
      await serving.close();
      await serving.session.stop();
    }
  }, 120_000);
});

describe('the command line', () => {
  it('has defaults for all options', () => {
    expect(parseServeOptions([])).toMatchObject({
      topology: { version: '1.36', controlPlanes: 3, workers: 3, door: true },
      seed: 1,
      speed: 1,
      port: 0,
      kubeconfig: undefined,
    });
    expect(parseServeOptions([]).topology.secret).not.toBe(parseServeOptions([]).topology.secret);
    expect(parseServeOptions(['--speed', 'max', '--seed=7'])).toMatchObject({ speed: Infinity, seed: 7 });
  });

  it.each([
    [['--bogus'], 'unknown argument --bogus\nusage: npm run serve -- '],
    [['serve'], 'unknown argument serve\nusage: '],
    [['--port'], '--port needs a value\nusage: '],
    [['--port', '70000'], '--port must be a whole number up to 65535: got 70000'],
    [['--seed', '-1'], '--seed must be a whole number up to 4294967295: got -1'],
    [['--workers', 'many'], '--workers must be a whole number up to 5000: got many'],
    [['--kubernetes-version', '1.34'], '--kubernetes-version must be 1.35 or 1.36: got "1.34"'],
    [['--control-planes', '2'], 'controlPlanes must be one of 1, 3, 5, 7: got 2'],
    [['--cloud', 'yes'], '--cloud must be true or false: got yes'],
    [['--speed', '0'], '--speed must be a positive number or max: got 0'],
    [['--snapshot', 'a.json', '--zones', '2'], '--snapshot cannot be combined with --zones'],
  ])('%j: %s', (words, message) => {
    expect(() => parseServeOptions(words)).toThrow(message);
  });
});
