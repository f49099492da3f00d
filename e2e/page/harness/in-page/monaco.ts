// Takes the place of Monaco, which needs layout, with a textarea. Browser tests cover its own features, such as vim and completion.

const disposable = (dispose: () => unknown = () => undefined) => ({ dispose });
const nothing = (): void => undefined;
const models = new Map<string, Model>();

class Model {
  readonly #listeners = new Set<() => void>();
  readonly #uri: string | undefined;
  #text: string;

  constructor(text: string, uri?: string) {
    this.#text = text;
    this.#uri = uri;
    if (uri !== undefined) models.set(uri, this);
  }

  getValue = (): string => this.#text;
  getLineCount = (): number => this.#text.split('\n').length;
  getLineMaxColumn = (): number => 1;
  getFullModelRange = nothing;
  setEOL = nothing;
  dispose = (): boolean => models.delete(this.#uri ?? '');

  setValue(text: string): void {
    this.#text = text;
    for (const listener of [...this.#listeners]) listener();
  }

  onDidChangeContent(listener: () => void) {
    this.#listeners.add(listener);
    return disposable(() => this.#listeners.delete(listener));
  }
}

interface Options {
  readonly ariaLabel?: string;
  readonly model?: Model;
}

function create(place: HTMLElement, options: Options) {
  const frame = place.appendChild(Object.assign(document.createElement('div'), { className: 'monaco-editor' }));
  const lines = frame.appendChild(Object.assign(document.createElement('pre'), { className: 'view-lines' }));
  const field = frame.appendChild(document.createElement('textarea'));
  let model: Model;
  let following = disposable();
  const show = (): void => {
    lines.textContent = model.getValue();
    if (field.value !== model.getValue()) field.value = model.getValue();
  };
  const code = {
    getModel: () => model,
    setModel(next: Model) {
      following.dispose();
      model = next;
      following = model.onDidChangeContent(show);
      show();
    },
    getValue: () => model.getValue(),
    setValue: (text: string) => model.setValue(text),
    executeEdits: (_source: string, [edit]: { text: string }[]) => model.setValue(edit?.text ?? ''),
    updateOptions: ({ ariaLabel }: Options) => ariaLabel && field.setAttribute('aria-label', ariaLabel),
    focus: () => field.focus(),
    hasTextFocus: () => document.activeElement === field,
    dispose: () => frame.remove(),
  };
  code.setModel(options.model ?? new Model(''));
  code.updateOptions(options);
  field.addEventListener('input', () => model.setValue(field.value));
  frame.addEventListener('click', code.focus);
  // The rest is about the cursor, scrolling and decorations.
  return new Proxy(code, { get: (own, name) => Reflect.get(own, name) ?? (() => disposable()) });
}

export const editor = {
  create,
  createModel: (text: string, _language: string, uri?: string) => new Model(text, uri),
  getModel: (uri: string) => models.get(uri),
  setModelMarkers: nothing,
  defineTheme: nothing,
  setTheme: nothing,
  EndOfLineSequence: {},
  ScrollType: {},
};
export const languages = { register: nothing, setMonarchTokensProvider: nothing };
export const Uri = { file: (path: string) => path };
export const KeyCode = {};
export const MarkerSeverity = {};
export const Range = Object;
export const configureMonacoYaml = () => ({ update: nothing });
export const VimMode = undefined;
