import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { waitForOutput } from './processes.ts';

export type ClassServer = Awaited<ReturnType<typeof startClassServer>>;

/** Starts `kubarium --class` on loopback. `own` is the teacher's address, and `link` lets a student in without the code. */
export async function startClassServer(name?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-class-'));
  const flags = `--port 0 --class --class-address 127.0.0.1 --class-port 0${name ? ` --class-name ${name}` : ''}`.split(
    ' ',
  );
  const server = spawn(process.execPath, ['scripts/start.mjs', ...flags, '--kubeconfig', join(folder, 'kubeconfig')]);
  const printed = await waitForOutput(server, /(Kubarium: [^]*read and alter its traffic)/);
  const [, own = '', address = '', code = '', link = ''] =
    /Kubarium: (\S+)[^]*open (\S+) and type the code (\w+)[^]*█[^]*link: (\S+)/.exec(printed) ?? [];
  const stop = (): void => {
    server.kill();
    rmSync(folder, { recursive: true, force: true });
  };
  return { own, address, code, link, stop };
}
