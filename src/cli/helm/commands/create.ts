import type { Command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { writeFile } from '../repository/files.ts';
import { scaffold } from '../scaffold.ts';

export const create: Command = {
  name: 'create',
  short: 'create a new chart that runs nginx',
  usage: 'NAME',
  arity: [1, 1],
  unsupportedFlags: ['starter'],
  run(context) {
    const { task, args, out, err } = context;
    const folder = task.path(args[0] ?? '');
    const parent = task.path(`${folder}/..`);
    const name = folder.slice(folder.lastIndexOf('/') + 1);
    out(`Creating ${args[0]}\n`);
    if (!/^[\w.-]+$/.test(name))
      throw new HelmError('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
    if (task.fs.kind(parent) === undefined) throw new HelmError(`stat ${parent}: no such file or directory`);
    if (task.fs.isFile(folder)) throw new HelmError(`file ${folder} already exists and is not a directory`);
    for (const [file, text] of scaffold(name)) {
      const path = `${folder}/${file}`;
      if (task.fs.isFile(path)) err(`WARNING: File "${path}" already exists. Overwriting.\n`);
      writeFile(context, path, text);
    }
    task.fs.makeDirectory(`${folder}/charts`);
  },
};
