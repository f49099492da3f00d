import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { failWith, messageOf } from '../failure.ts';
import { TIMEOUT_FLAG } from '../release/flags.ts';
import { hooksFor, runHooks } from '../release/hooks.ts';
import { releaseText } from '../release/print.ts';
import type { StoredHook } from '../release/release.ts';
import { readRelease, saveRevision } from '../release/storage.ts';

export const test: Command = {
  name: 'test',
  short: "run a release's test hooks",
  usage: '[RELEASE]',
  arity: [1, 1],
  flags: [
    TIMEOUT_FLAG,
    { name: 'filter', type: 'slice', usage: 'select tests with name=NAME, or skip them with !name=NAME' },
    { name: 'logs', type: 'bool', usage: 'print the logs of the test Pods' },
  ],
  async run(context) {
    const { flags, out } = context;
    const release = await readRelease(context);
    const filters = flags.list('filter');
    const selectsAll = !filters.some((filter) => filter.startsWith('name='));
    const tests = hooksFor(release, 'test').filter(
      ({ name }) => (selectsAll || filters.includes(`name=${name}`)) && !filters.includes(`!name=${name}`),
    );
    const errors: string[] = [];
    await runHooks(context, release, 'test', tests, async () => {
      await saveRevision(context, release);
      out(releaseText(context, release, { values: flags.bool('debug'), hideNotes: true }));
      if (flags.bool('logs')) await printLogs(context, tests).catch((error) => errors.push(messageOf(error)));
    }).catch((error) => errors.unshift(messageOf(error)));
    if (errors.length > 0) throw new HelmError(errors.join('\n'));
  },
};

async function printLogs({ kube, namespace, out }: Context, tests: readonly StoredHook[]): Promise<void> {
  const { server } = kube();
  out('\n');
  for (const { name } of tests) {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/log`;
    const { body } = await server.call('GET', path).catch(failWith(`unable to get pod logs for ${name}`));
    out(`POD LOGS: ${name}\n${body}\n`);
  }
}
