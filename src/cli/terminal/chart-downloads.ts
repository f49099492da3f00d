import type { Downloads } from '../helm/repository/downloads.ts';
import { parseDownload } from './download-answers.ts';
import { download, isDownloadable } from './download.ts';
import type { Session } from './laptop.ts';

export const chartDownloads = (session: Session): Downloads => ({
  covers: isDownloadable,
  file: (url) => download(session, url),
  async source(repository, branch, part) {
    const answer = await session.ask({ kind: 'clone', repository, branch, part });
    return answer === undefined ? undefined : parseDownload(answer);
  },
});
