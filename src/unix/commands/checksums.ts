import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { textToBytes } from '../../lib/byte-text.ts';
import type { Command } from '../task.ts';
import { eachInput, readOperands } from './files.ts';
import { piecesOf } from './input.ts';

/** Prints the checksum of each file. `-c` compares files with a list of such lines. */
const checksum =
  (hash: { create(): { update(bytes: Uint8Array): unknown; digest(): Uint8Array } }): Command =>
  async (task) => {
    const sum = async (name: string): Promise<string> => {
      const state = hash.create();
      for await (const piece of piecesOf(task, name)) state.update(textToBytes(piece));
      return bytesToHex(state.digest());
    };
    const args = task.argv.slice(1);
    const operands = args.filter((arg) => !/^-\w/.test(arg));
    if (!args.includes('-c'))
      return eachInput(task, operands, async (name) => task.print(`${await sum(name)}  ${name}\n`));
    let wrong = 0;
    const code = await readOperands(task, operands, async (list) => {
      for (const line of list.split('\n')) {
        const [, expected, name] = /^([0-9a-f]+) [ *](.+)$/.exec(line) ?? [];
        if (name === undefined) continue;
        const right = task.fs.kind(task.path(name)) === 'file' && (await sum(name)) === expected;
        if (!right) wrong++;
        await task.print(`${name}: ${right ? 'OK' : 'FAILED'}\n`);
      }
    });
    if (wrong > 0) await task.printError(`${task.name}: WARNING: ${wrong} computed checksum(s) did NOT match\n`);
    return wrong > 0 ? 1 : code;
  };

export const md5sum = checksum(md5);
export const sha1sum = checksum(sha1);
export const sha256sum = checksum(sha256);
