import { useEffect, useMemo, useRef, type ReactNode, type RefObject } from 'react';
import { initialVersion } from '../session/use-release.ts';
import type { Files } from '../session/laptop-files.ts';
import { useRun } from '../session/use-run.ts';
import type { ChartFile } from './chart-file.ts';
import css from './editor.module.css';
import { createCode, monaco, TEMPLATE_LANGUAGE, type Code } from './monaco.ts';
import { usePreview } from './use-preview.ts';

interface Props {
  readonly file: ChartFile;
  readonly files: Files;
  readonly drafts: Files;
  /** The text in the editor, and the editor itself. */
  readonly source: string;
  readonly editor: RefObject<Code | undefined>;
}

const EXPLANATION =
  'What helm template prints, including your unsaved changes. It neither reads nor changes the cluster.';

export function ChartPreview({ file, files, drafts, source, editor }: Props): ReactNode {
  const now = Math.floor(useRun().options.epoch / 1_000);
  const version = initialVersion(useRun());
  const request = useMemo(
    () => ({ file, files: new Map([...files, ...drafts, [file.path, source]]), now, version }),
    [file, files, drafts, source, now, version],
  );
  const { text = '', error, line, isOutdated, isSlow } = usePreview(request);
  const place = useOutput(text);
  useEffect(() => {
    const model = editor.current?.getModel();
    if (!model || error === undefined || line === undefined) return undefined;
    const range = { startLineNumber: line, endLineNumber: line, startColumn: 1, endColumn: Number.MAX_SAFE_INTEGER };
    monaco.editor.setModelMarkers(model, 'helm', [{ ...range, message: error, severity: monaco.MarkerSeverity.Error }]);
    return () => monaco.editor.setModelMarkers(model, 'helm', []);
  }, [editor, error, line]);
  const values = file.role === 'overrides' ? file.path.slice(file.folder.length) : 'values.yaml';
  const isUnsaved = source !== files.get(file.path) || [...drafts.keys()].some((path) => path.startsWith(file.folder));
  return (
    <section className={css.preview} aria-label="chart preview" aria-busy={isSlow}>
      <header title={EXPLANATION}>
        {isSlow ? 'Rendering…' : `Preview with ${values}`}
        {isUnsaved && <b> · not saved</b>}
      </header>
      {error !== undefined && (
        <p className={css.error} role="status" translate="no" tabIndex={0}>
          {error}
        </p>
      )}
      <div ref={place} className={css.output} data-outdated={isOutdated || undefined} />
    </section>
  );
}

/** A read-only editor that scrolls to the first line that changed, and highlights it. */
function useOutput(text: string): RefObject<HTMLDivElement | null> {
  const place = useRef<HTMLDivElement>(null);
  const output = useRef<Code>(undefined);
  useEffect(() => {
    if (place.current === null) return undefined;
    const code = createCode(place.current, {
      language: TEMPLATE_LANGUAGE,
      ariaLabel: 'rendered manifest',
      readOnly: true,
      domReadOnly: true,
      lineNumbersMinChars: 3,
      folding: false,
      renderLineHighlight: 'none',
    });
    output.current = code;
    return () => code.dispose();
  }, []);
  useEffect(() => {
    const code = output.current;
    if (code === undefined) return;
    const before = code.getValue().split('\n');
    const changed = text.split('\n').findIndex((line, i) => line !== before[i]) + 1;
    const view = code.saveViewState();
    code.setValue(text);
    code.restoreViewState(view);
    if (before.length === 1 || changed === 0) return;
    const range = new monaco.Range(changed, 1, changed, 1);
    code.createDecorationsCollection([{ range, options: { isWholeLine: true, className: css.changed ?? null } }]);
    code.revealLineInCenterIfOutsideViewport(changed);
  }, [text]);
  return place;
}
