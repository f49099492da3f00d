// Takes the place of one container in a drill. Its description comes from the manifest and the drill file.
import type { ImageContent } from '../../oci/catalogue.ts';
import { DEFINITION_FILE, type CustomImage } from '../../oci/custom-image.ts';
import { noticeOf, STAND_IN_ENTRYPOINT } from '../../oci/stand-in-notice.ts';
import type { Command } from '../../unix/task.ts';
import { GRPC_HEALTH, type Visit } from '../apps/service.ts';
import { untilSignalled } from '../common/server.ts';
import { SHELL_TOOLS } from '../stand-in/program.ts';
import { describedAnswer, serveAsDescribed } from './program.ts';
import { stopsServer } from './stop-commands.ts';

/** The calls of `*` are for visitors. A probe depends on other services only if its own path has calls. */
function answer({ responses, calls }: CustomImage, visit: Visit) {
  const isProbe = visit.headers['user-agent']?.startsWith('kube-') === true;
  return describedAnswer({ responses, calls: { [visit.path]: isProbe ? [] : (calls['*'] ?? []), ...calls } }, visit);
}

const serve: Command = async (task) => {
  const image: CustomImage = JSON.parse(task.fs.read(DEFINITION_FILE));
  await task.printError(`${noticeOf(image.ports)}\n`);
  if (image.ports.length === 0) return untilSignalled(task);
  return serveAsDescribed(task, image, { routes: { ...GRPC_HEALTH, '*': (visit) => answer(image, visit) } });
};

/** Unknown programs succeed, so that a hook such as `drain && sleep 10` takes its time. No image has one named `sleep 10`. */
const unknownProgram: Command = async ({ argv }) => (/\s/.test(argv[0] ?? '') ? 127 : 0);

/** The stand-in has neither the name nor the pid file of the real server. */
const orStop =
  (command: Command): Command =>
  async (task) => {
    if (/\s/.test(task.argv[0] ?? '') || !stopsServer(task.argv.join(' '))) return command(task);
    for (const other of task.context.tasks.values()) if (other.argv[0] === STAND_IN_ENTRYPOINT) other.signal('TERM');
    return 0;
  };

const stoppers = ['*', 'kill', 'pkill', 'killall', 'curl', 'wget'].map((name) => [
  name,
  orStop(SHELL_TOOLS[name] ?? unknownProgram),
]);

export const content: ImageContent = {
  commands: { ...SHELL_TOOLS, ...Object.fromEntries(stoppers), [STAND_IN_ENTRYPOINT]: serve },
};
