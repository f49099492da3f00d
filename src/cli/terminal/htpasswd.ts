import type { Command } from '../../unix/task.ts';

const SALT = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const USAGE = `Usage:
	htpasswd [-cimsD] passwordfile username
	htpasswd -b[cmsD] passwordfile username password

	htpasswd -n[ims] username
	htpasswd -nb[ms] username password
`;

/** Writes the users and passwords of a web server, as Apache's program does. */
export const htpasswd: Command = async (task) => {
  const words = task.argv.slice(1);
  const flags = words.filter((word) => /^-\w+$/.test(word)).join('');
  const [file, user, given] = flags.includes('n')
    ? [undefined, ...words.slice(1)]
    : words.filter((w) => !/^-\w/.test(w));
  if (user === undefined || (flags.includes('b') && given === undefined)) {
    await task.printError(USAGE);
    return 2;
  }
  const path = file === undefined ? undefined : task.path(file);
  const exists = path !== undefined && task.fs.kind(path) === 'file';
  if (path !== undefined && !exists && !flags.includes('c')) {
    await task.printError(`htpasswd: cannot modify file ${file}; use '-c' to create it\n`);
    return 1;
  }
  const ask = async (question: string): Promise<string> => {
    if (!flags.includes('i')) await task.printError(question);
    return ((await task.wait(task.stdin.readLine())) ?? '').replace(/\n$/, '');
  };
  const password = given ?? (await ask('New password: '));
  if (given === undefined && !flags.includes('i') && (await ask('Re-type new password: ')) !== password) {
    await task.printError('htpasswd: password verification error\n');
    return 3;
  }
  const { apr1, shaPassword } = await task.env.load(() => import('../../unix/passwords.ts'));
  const salt = Array.from({ length: 8 }, () => SALT[task.env.choices.stream('htpasswd').below(64)] ?? '').join('');
  const line = `${user}:${flags.includes('s') ? shaPassword(password) : apr1(password, salt)}\n`;
  if (path === undefined) {
    await task.print(`${line}\n`);
    return 0;
  }
  const others = exists && !flags.includes('c') ? task.fs.read(path).split(/(?<=\n)/) : [];
  const rest = others.filter((other) => !other.startsWith(`${user}:`));
  task.fs.write(path, [...rest, line].join(''));
  await task.printError(`${rest.length < others.length ? 'Updating' : 'Adding'} password for user ${user}\n`);
  return 0;
};
