import * as monaco from 'monaco-editor/editor';
import 'monaco-editor/features/register.all';
import 'monaco-editor/languages/definitions/javascript/register';
import 'monaco-editor/languages/definitions/yaml/register';
import { configureMonacoYaml, type MonacoYaml, type MonacoYamlOptions } from 'monaco-yaml';
import { TEXTS } from 'virtual:kubernetes-texts';
import type { KubernetesRelease } from '../../api/releases.ts';
import type { CustomResourceDefinition } from '../../api/types.gen.ts';
import { manifestSchema, withImageFiles } from './yaml-schema.ts';

export { monaco };

export type Code = ReturnType<typeof monaco.editor.create>;

/** YAML with Go template actions. It is only coloured, since a template isn't valid YAML until it is rendered. */
export const TEMPLATE_LANGUAGE = 'helm';

const TEMPLATE_TOKENS: monaco.languages.IMonarchLanguage['tokenizer'] = {
  root: [
    [/\{\{(?:- )?\/\*/, 'comment', '@comment'],
    [/\{\{/, 'keyword', '@action'],
    [/^\s*#[^{]*/, 'comment'],
    [/[\w./-]+(?=:(?:\s|$))/, 'type'],
    [/[\w./-]+/, ''],
  ],
  action: [
    [/\}\}/, 'keyword', '@pop'],
    [/"(?:[^"\\]|\\.)*"|./, 'keyword'],
  ],
  comment: [
    [/\*\/(?: -)?\}\}/, 'comment', '@pop'],
    [/./, 'comment'],
  ],
};

const startEditorWorker = () => new Worker(new URL('./editor-worker.ts', import.meta.url), { type: 'module' });
const startYamlWorker = () => new Worker(new URL('./yaml-worker.ts', import.meta.url), { type: 'module' });

let yaml: MonacoYaml | undefined;
/** The definitions that the schema has. */
let known: readonly CustomResourceDefinition[] = [];
let schemaRelease: KubernetesRelease | undefined;

/** Configures Monaco for manifests when an editor first opens. */
function setUpMonaco(): void {
  if (yaml !== undefined) return;
  globalThis.MonacoEnvironment = {
    getWorker: (_id, label) => (label === 'yaml' ? startYamlWorker() : startEditorWorker()),
  };
  monaco.languages.register({ id: TEMPLATE_LANGUAGE });
  monaco.languages.setMonarchTokensProvider(TEMPLATE_LANGUAGE, { tokenizer: TEMPLATE_TOKENS });
  const options: MonacoYamlOptions = {
    isKubernetes: true,
    hover: true,
    completion: true,
    validate: true,
    enableSchemaRequest: false,
    schemas: schemas(),
  };
  yaml = configureMonacoYaml(withWorkers() as unknown as typeof monaco, options);
}

/** Monaco's own rules apply only once a line has been coloured, so on a busy computer the indentation would vary. */
function indentOnEnter(code: Code): void {
  const action = code.addAction({
    id: 'kubarium.new-line',
    label: 'Start an indented line',
    keybindings: [monaco.KeyCode.Enter],
    precondition: `(editorLangId == yaml || editorLangId == ${TEMPLATE_LANGUAGE}) && !editorHasMultipleSelections`,
    keybindingContext: 'editorTextFocus && !suggestWidgetHasFocusedSuggestion',
    run() {
      const { startLineNumber = 1, startColumn = 1 } = code.getSelection() ?? {};
      const before =
        code
          .getModel()
          ?.getLineContent(startLineNumber)
          .slice(0, startColumn - 1) ?? '';
      // After `- name: web`, the next line starts below `name`.
      const keyColumn = /^ *(- (?=[\w./-]+:(\s|$)))?/.exec(before)?.[0].length ?? 0;
      code.pushUndoStop();
      code.trigger('indent', 'type', { text: `\n${' '.repeat(/:\s*$/.test(before) ? keyColumn + 2 : keyColumn)}` });
    },
  });
  code.onDidDispose(() => action.dispose());
}

/**
 * Monaco gives screen readers a hidden copy of the selection. If the browser reports that copy's selection late, Monaco takes it for the
 * user's. But the copy is only updated when the editor draws, and has an ellipsis in place of a long selection's middle.
 */
function keepSelection(code: Code): void {
  const guard = (event: Event): void => {
    if (!code.hasTextFocus()) return;
    code.render();
    const selection = getSelection();
    if (selection?.rangeCount && selection.getRangeAt(0).toString().includes('…')) event.stopImmediatePropagation();
  };
  addEventListener('selectionchange', guard, true);
  code.onDidDispose(() => removeEventListener('selectionchange', guard, true));
}

function schemas(): NonNullable<MonacoYamlOptions['schemas']> {
  return [
    {
      uri: 'inmemory://kubarium/manifest.json',
      fileMatch: ['**/*.yaml'],
      schema: withImageFiles(manifestSchema(known, TEXTS, schemaRelease)),
    },
  ];
}

/** Gives all editors the custom kinds of the displayed moment. */
export function setCustomKinds(definitions: readonly CustomResourceDefinition[]): void {
  if (definitions.length === known.length && definitions.every((one, i) => one === known[i])) return;
  known = definitions;
  void yaml?.update({ schemas: schemas() });
}

/** Gives all editors the built-in kinds and fields of a release. The editor that opened or got the focus last decides. */
export function followRelease(code: Code | undefined, release: KubernetesRelease): () => void {
  setSchemaRelease(release);
  const listener = code?.onDidFocusEditorText(() => setSchemaRelease(release));
  return () => listener?.dispose();
}

function setSchemaRelease(release: KubernetesRelease): void {
  if (release === schemaRelease) return;
  schemaRelease = release;
  void yaml?.update({ schemas: schemas() });
}

interface WorkerOptions {
  readonly createData?: unknown;
}

/** Monaco expects a Worker here, but monaco-yaml passes its source. */
function withWorkers(): object {
  return {
    ...monaco,
    editor: {
      ...monaco.editor,
      createWebWorker: (options: WorkerOptions): unknown => {
        const worker = startYamlWorker();
        worker.postMessage('ignore');
        worker.postMessage(options.createData);
        return monaco.editor.createWebWorker({ worker });
      },
    },
  };
}

/** An editor for manifests. */
export function createCode(element: HTMLElement, options?: monaco.editor.IStandaloneEditorConstructionOptions): Code {
  setUpMonaco();
  defineThemes(element);
  element.translate = false;
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
  const code = monaco.editor.create(element, {
    automaticLayout: true,
    minimap: { enabled: false },
    fontFamily: '"Fira Mono", ui-monospace, monospace',
    fontSize: rem * 0.75,
    lineHeight: 1.35,
    scrollBeyondLastLine: false,
    tabSize: 2,
    insertSpaces: true,
    detectIndentation: false,
    // Enter ends the line, unless people have chosen a suggestion or asked for the list.
    suggest: { selectionMode: 'never' },
    quickSuggestions: { other: true, comments: false, strings: true },
    fixedOverflowWidgets: true,
    stickyScroll: { enabled: false },
    padding: { top: 4 },
    ariaLabel: 'manifest',
    // A page can't detect a screen reader, and without this Monaco gives it no text.
    accessibilitySupport: 'on',
    ...options,
  });
  indentOnEnter(code);
  keepSelection(code);
  return code;
}

/** Creates two themes from the tokens. */
export function defineThemes(element: Element): void {
  const style = getComputedStyle(element);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const dark = document.documentElement.dataset['theme'] === 'dark';
  const rule = (name: string, colour: string): { token: string; foreground: string } => ({
    token: name,
    foreground: token(colour).replace('#', ''),
  });
  monaco.editor.defineTheme('kubarium', {
    base: dark ? 'vs-dark' : 'vs',
    inherit: true,
    rules: [
      rule('type', 'api-edge'),
      rule('string', 'ink'),
      rule('string.yaml', 'ink'),
      rule('string.js', 'api-edge'),
      rule('number', 'raft-edge'),
      rule('keyword', 'raft-edge'),
      rule('comment', 'ink-3'),
    ],
    colors: {
      'editor.background': token('term-ground'),
      'editor.foreground': token('ink'),
      'editorLineNumber.foreground': token('ink-3'),
      'editorCursor.foreground': token('accent'),
      'editorCursor.background': token('term-ground'),
      'editor.selectionBackground': `${token('accent')}33`,
      'editor.lineHighlightBackground': token('sunken'),
      'editor.lineHighlightBorder': token('sunken'),
      'editorWidget.background': token('raised'),
      'editorSuggestWidget.background': token('raised'),
      'editorSuggestWidget.selectedBackground': token('accent-wash'),
      'editorSuggestWidget.selectedForeground': token('ink'),
      focusBorder: token('accent'),
    },
  });
  monaco.editor.setTheme('kubarium');
}
