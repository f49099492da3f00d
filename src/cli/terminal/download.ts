import { unsupportedPluginOf, unsupportedPluginText } from '../../api/network-plugins.ts';
import { curl as ownCurl } from '../openssl/curl.ts';
import { wget as ownWget } from '../../unix/commands/wget.ts';
import { parseOptions, withLetters, type Options } from '../../unix/commands/options.ts';
import type { Command } from '../../unix/task.ts';
import type { Download, DownloadFailure } from '../kubectl/io.ts';
import { parseDownload } from './download-answers.ts';
import type { Session } from './laptop.ts';

/** Sites with files that tutorials use. The page can read them, because they allow it to all pages. */
const FILES =
  /^https?:\/\/(?:raw\.githubusercontent\.com|gist\.githubusercontent\.com|github\.com\/[^/]+\/[^/]+\/(?:raw|blob)|k8s\.io\/examples|kubernetes\.io\/examples)\//;

/** Browsers can't read the files of a GitHub release, but flannel keeps its manifest in the repository too. */
const FLANNEL_RELEASE =
  /^https:\/\/github\.com\/flannel-io\/flannel\/releases\/(?:latest\/download|download\/(v[\d.]+))\/kube-flannel\.yml$/;

function sourceUrl(url: string): string {
  const release = FLANNEL_RELEASE.exec(url);
  if (release === null) return url;
  return `https://raw.githubusercontent.com/flannel-io/flannel/${release[1] ?? 'master'}/Documentation/kube-flannel.yml`;
}

export const isDownloadable = (url: string): boolean => FILES.test(sourceUrl(url));

export async function download(session: Session, url: string): Promise<Download | DownloadFailure | undefined> {
  if (!isDownloadable(url)) {
    const plugin = unsupportedPluginOf(url);
    return plugin === undefined ? undefined : { failure: 'refused', text: unsupportedPluginText(plugin) };
  }
  const answer = await session.ask({ kind: 'download', url: sourceUrl(url) });
  return answer === undefined ? undefined : parseDownload(answer);
}

interface Tool {
  /** Reads all other addresses, which belong to the cluster's own network. */
  readonly other: Command;
  /** The name of the file to write. Undefined: the text goes to stdout. */
  readonly target: (args: readonly string[], name: string) => string | undefined;
  /** The error for a host without an address. */
  readonly lost: (host: string) => Failure;
  /** The error for a download that did not end, or did not start. */
  readonly failed: (failure: DownloadFailure) => Failure;
  /** The error for an answer with another status than 200. Undefined: the tool prints the answer's text. */
  readonly refused: (args: readonly string[], answer: Download) => Failure | undefined;
}

interface Failure {
  readonly code: number;
  readonly text: string;
}

/** `curl -LO URL` and `wget URL` for these files. */
const reader =
  (session: Session, { other, target, lost, failed, refused }: Tool): Command =>
  async (task) => {
    const args = task.argv.slice(1);
    const url = args.find(isDownloadable);
    if (url === undefined) return other(task);
    const answer = await task.wait(download(session, url));
    const { host, pathname } = new URL(url);
    const fail = async ({ code, text }: Failure): Promise<number> => {
      await task.printError(`${task.name}: ${text}\n`);
      return code;
    };
    if (answer === undefined) return fail(lost(host));
    if ('failure' in answer) return fail(failed(answer));
    const refusal = answer.status === 200 ? undefined : refused(args, answer);
    if (refusal !== undefined) return fail(refusal);
    const file = target(args, pathname.split('/').at(-1) ?? '');
    if (file === undefined) await task.print(answer.body);
    else task.fs.write(task.path(file), answer.body);
    return 0;
  };

const curlOptions = (args: readonly string[]): Options =>
  parseOptions(withLetters(args, { fail: 'f', output: 'o', 'remote-name': 'O' }), 'fgiIkLOsSv', 'AbcdeFHKmoTuwX');

export const curl = (session: Session): Command =>
  reader(session, {
    other: ownCurl,
    target(args, name) {
      const { flags, values } = curlOptions(args);
      return values.get('o') ?? (flags.has('O') ? name : undefined);
    },
    lost: (host) => ({ code: 6, text: `(6) Could not resolve host: ${host}` }),
    failed({ failure, text }) {
      const code = failure === 'timeout' ? 28 : failure === 'too-large' ? 63 : 7;
      return { code, text: `(${code}) ${text}` };
    },
    refused: (args, { status }) =>
      curlOptions(args).flags.has('f')
        ? { code: 22, text: `(22) The requested URL returned error: ${status}` }
        : undefined,
  });

export const wget = (session: Session): Command =>
  reader(session, {
    other: ownWget,
    target(args, name) {
      const { values } = parseOptions(withLetters(args, { 'output-document': 'O' }), 'cqSv', 'OPTtUY');
      const file = values.get('O') ?? name;
      return file === '-' ? undefined : file;
    },
    lost: (host) => ({ code: 1, text: `bad address '${host}'` }),
    failed: ({ text }) => ({ code: 1, text }),
    refused: (_, { statusText }) => ({ code: 1, text: `server returned error: HTTP/1.1 ${statusText}` }),
  });
