// pip, and the parts that npm shares. Kubarium has neither their registries nor their packages, so it never reports an installation.
import type { Command, Task } from '../../unix/task.ts';
import { notRun } from '../stand-in/program.ts';

/** Builds and scripts of pods continue after these well-known packages, so that a stand-in can replace their server. */
const PYPI =
  'aiohttp boto3 bottle celery django fastapi flask flask-cors flask-sqlalchemy gunicorn httpx jinja2 kafka-python kubernetes mysql-connector-python numpy pandas pika pip prometheus-client psutil psycopg2 psycopg2-binary pydantic pymongo pymysql python-dotenv pyyaml redis requests setuptools sqlalchemy streamlit tornado uvicorn waitress werkzeug wheel';

export async function skipInstallation(task: Task, names: readonly string[], known: string): Promise<number> {
  task.context.onNotExecuted?.(`Kubarium does not run "${task.name}"`);
  const unknown = names.filter((name) => !known.split(' ').includes(name));
  const text =
    unknown.length === 0
      ? 'This stand-in installs nothing.'
      : `This stand-in installs nothing, and it cannot tell whether these packages exist: ${unknown.join(', ')}`;
  await task.printError(`Kubarium does not run ${task.name}. ${text}\n`);
  return unknown.length === 0 ? 0 : 1;
}

const textOf = (task: Task, path: string): string | undefined =>
  task.fs.kind(task.path(path)) === 'file' ? task.fs.read(task.path(path)) : undefined;

/** The words of a command without its options. `withValue`: options that take the next word. */
export const operandsOf = ({ argv }: Task, withValue: RegExp): readonly string[] =>
  argv.slice(1).filter((word, i) => !word.startsWith('-') && !withValue.test(argv[i] ?? ''));

export const pip: Command = async (task) => {
  const [action, ...words] = operandsOf(task, /^(?:-t|--target|-i|--index-url|--prefix)$/);
  if (action !== 'install' || words.length === 0) return notRun(task);
  const lines = words.flatMap((word) => textOf(task, word)?.split('\n') ?? word).map((line) => line.trim());
  const names = lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => (/^[\w.-]+/.exec(line)?.[0] ?? line).toLowerCase().replaceAll('_', '-'));
  return skipInstallation(task, names, PYPI);
};
