import type { Command } from './task.ts';

/** A command that is a program with a worker of its own. Its files are visible after its end. */
export const ownProgram =
  (program: string): Command =>
  async (task) => {
    const { env, fs, cwd } = task;
    const ended = env.deferred<number>();
    env.exec(
      {
        program,
        name: `${program}-${env.choices.stream(program).hex(6)}`,
        args: {
          argv: [...task.argv.slice(1)],
          cwd,
          version: task.context.version ?? '',
          rootfs: fs.upper,
          mounts: fs.mounts.map((mount) => ({ ...mount })),
        },
        ownWorker: true,
        withParent: true,
      },
      {
        output: (text, stream) => void (stream === 'stderr' ? task.printError(text) : task.print(text)),
        exit: ({ code }) => ended.resolve(code),
      },
    );
    const code = await task.wait(ended.promise);
    const visible = env.deferred<void>();
    env.disk.refresh(() => visible.resolve());
    await visible.promise;
    return code;
  };
