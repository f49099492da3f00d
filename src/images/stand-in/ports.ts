import { ANY_PORT } from '../../sim/env.ts';
import type { Task } from '../../unix/task.ts';

/** Replaces `${NAME}` and `${NAME:-default}`. A default may contain variables itself. */
export function expandVariables({ vars }: Task, text: string): string {
  const once = (whole: string): string =>
    whole.replace(/\$\{([\w.]+)(?::-([^${}]*))?\}/g, (_, name: string, fallback = '') => vars.get(name) || fallback);
  return once(once(once(once(text))));
}

const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port < 65_536;

/** Options that most servers have: `--port=80`, `-p 80`, `--web.listen-address=:80`, `-Dserver.port=80`, `--bind 0.0.0.0:80`. */
const PORT_OPTION =
  /^(?:runserver|--?(?:D?(?:web|http|server|server\.http|listener)[.-])?(?:p|port|b|bind|a|addr|address|listen|listen-addr|listen-address|bind-addr|bind-address))(?:=(.+))?$/i;

function portOption({ argv }: Task): number | undefined {
  return argv
    .flatMap((word, i) => {
      const option = PORT_OPTION.exec(word);
      return option === null ? [] : Number((option[1] ?? argv[i + 1] ?? '').split(':').at(-1));
    })
    .find(isPort);
}

/** A port in the file that an option names, as Grafana's programs have it: `-config.file=/etc/loki/loki.yaml`. */
function portInFile({ argv, fs }: Task): number | undefined {
  const paths = argv.flatMap((word) => /^--?config(?:[.-]file)?=(.+)$/.exec(word)?.[1] ?? []);
  const texts = paths.filter((path) => fs.kind(path) === 'file').map((path) => fs.read(path));
  return [Number(/^[ \t]*http_listen_port: *(\d+)/m.exec(texts.join('\n'))?.[1])].find(isPort);
}

/** The ports of a list such as `${PORT:-8080} 9000`. An option of the command replaces the first. */
export function portsOf(task: Task, list: string): readonly number[] {
  const words = expandVariables(task, list).split(/[ ,]/);
  const known = [...new Set(words.map((word) => Number(word.split(':').at(-1))))].filter(isPort);
  const own = portOption(task) ?? portInFile(task);
  return own === undefined || known.includes(own) ? known : [own, ...known.slice(1)];
}

/** The documented default ports of servers. */
const DEFAULT_PORTS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    'apache2-foreground': 80,
    'httpd-foreground': 80,
    'php-fpm': 9000,
    daphne: 8000,
    flask: 5000,
    gunicorn: 8000,
    hypercorn: 8000,
    nginx: 80,
    runserver: 8000,
    streamlit: 8501,
    uvicorn: 8000,
  }),
);

/** The stand-in's ports: those of the image, or else those that the pod declares, or else any. It never reads a program's source. */
export function standInPorts(task: Task): readonly number[] {
  const { imagePorts = '${PORT}', podPorts = [], hostNetwork } = task.context.workload ?? {};
  if (imagePorts === '-' || imagePorts === 'ends') return [];
  const known = portsOf(task, imagePorts);
  if (known.length > 0) return known;
  if (podPorts.length > 0) return [...new Set(podPorts)];
  if (hostNetwork !== true) return [ANY_PORT];
  // The other ports belong to the machine.
  return [task.argv.flatMap((word) => DEFAULT_PORTS.get(word) ?? [])[0] ?? 8080];
}
