// The user's saved work as files. The class's bar uses this too, so it needs no open run.
import { zipSync } from 'fflate';
import { useEffect, useState, type ReactNode } from 'react';
import { parseInput, SETUP_SESSION } from '../../cli/terminal/messages.ts';
import { textToBytes } from '../../lib/byte-text.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { isToolState, visibleFiles, type Files } from '../session/laptop-files.ts';
import { messageOf } from '../session/messages.ts';
import { parseSavedRun, type SavedRun } from '../session/saved-run.ts';
import { listSavedRuns, unsaved, useWrites } from '../session/saved-runs.ts';
import type { EarlierWork } from '../session/work.ts';
import { download, saveRun, timeOf } from '../base/save-file.ts';

export interface SavedRuns {
  /** The newest run comes first. Undefined: the page still reads them. */
  readonly runs?: readonly SavedRun[];
  /** The reason why the stored runs are missing. */
  readonly problem?: string;
}

/** It reads the runs again after each autosave, so a download has the latest work. */
export function useSavedRuns(): SavedRuns {
  const [found, setFound] = useState<SavedRuns>({});
  const writes = useWrites();
  useEffect(() => {
    const withUnsaved = (stored: readonly SavedRun[]): SavedRun[] => [
      ...[...unsaved.values()].reverse().flatMap((one) => parseSavedRun(one) ?? []),
      ...stored.filter(({ id }) => !unsaved.has(id)),
    ];
    listSavedRuns().then(
      (stored) => setFound({ runs: withUnsaved(stored) }),
      (error: unknown) => setFound({ runs: withUnsaved([]), problem: messageOf(error) }),
    );
  }, [writes]);
  return found;
}

export function RunSummary({ saved }: { readonly saved: SavedRun }): ReactNode {
  const { recording, origin } = saved;
  const title = (typeof recording === 'string' ? undefined : recording.title) ?? origin?.title;
  return (
    <span>
      {title !== undefined && <b translate="no">{`${title} · `}</b>}
      <RunFacts saved={saved} />
    </span>
  );
}

function RunFacts({ saved }: { readonly saved: SavedRun }): ReactNode {
  const { savedAt, recording } = saved;
  const time = timeOf(savedAt);
  const { size } = ownFiles(saved);
  const files = `${size} ${size === 1 ? 'file' : 'files'}`;
  if (typeof recording === 'string') return <span>{`${time} · ${files} · the run cannot be replayed`}</span>;
  const typed = (text: string): string | undefined => {
    const input = parseInput(text);
    return input?.kind === 'line' && input.session < SETUP_SESSION ? input.text : undefined;
  };
  const last = recording.inputs.findLast((input) => input.kind === 'text' && typed(input.text));
  const command = last?.kind === 'text' ? typed(last.text)?.slice(0, 60) : undefined;
  return (
    <span>
      {`${time} · ${duration(recording.until)} long · ${files}${command === undefined ? '' : ' · last command: '}`}
      <span translate="no">{command}</span>
    </span>
  );
}

/** `look`: the class of the buttons. */
export function RunDownloads({
  saved,
  look,
}: {
  readonly saved: SavedRun;
  readonly look: string | undefined;
}): ReactNode {
  return (
    <>
      {typeof saved.recording !== 'string' && (
        <button type="button" className={look} onClick={() => saveRun(saved.savedAt, saved.recording)}>
          Download the run
        </button>
      )}
      {ownFiles(saved).size > 0 && (
        <button type="button" className={look} onClick={() => downloadFiles(saved)}>
          Download files
        </button>
      )}
    </>
  );
}

/** The files that the user made or changed. A draft has a name of its own if its file exists, too. */
export function ownFiles({ files, drafts }: EarlierWork): Files {
  const all = new Map([...visibleFiles(files)].filter(([path]) => !isToolState(path)));
  for (const [path, text] of drafts) all.set(all.has(path) ? `${path}.draft` : path.replace(/^\/+/, ''), text);
  return all;
}

export function downloadFiles(work: EarlierWork): void {
  const entries = [...ownFiles(work)].map(([path, text]) => [path, textToBytes(text)] as const);
  download('kubarium-files.zip', new Uint8Array(zipSync(Object.fromEntries(entries))), 'application/zip');
}
