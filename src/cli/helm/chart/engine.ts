// The functions that depend on the chart or the cluster, and Helm's wording of template errors. Models pkg/engine.
import type { Parsed } from '../../text/template/nodes.ts';
import { quote } from '../../text/template/quote.ts';
import { TemplateSet } from '../../text/template/template.ts';
import { fail, fn, fromJson, TemplateError, type Functions, type Value } from '../../text/template/value.ts';
import { HelmError } from '../errors.ts';
import { chartFunctions } from '../functions/index.ts';
import type { RenderOptions } from './chart.ts';
import type { Warn } from './failures.ts';

const SET_NAME = 'gotpl';
/** Nested calls of tpl each repeat their text in an error. */
const MAX_QUOTED_LENGTH = 10_000;

export class Engine {
  readonly #templates: TemplateSet;
  readonly #parsed = new Map<string, Parsed>();
  /** What the chart passed to `fail` or `required`. */
  #failure: string | undefined;

  constructor({ client, seed, now, lookup, lint = false }: RenderOptions, warn: Warn) {
    const reject = (message: string, label: string): string => {
      if (lint) {
        warn(`${label} message=${quote(message)}`);
        return '';
      }
      this.#failure = message;
      return fail(message);
    };
    const functions: Functions = {
      ...chartFunctions({ seed, now, warn, client }),
      include: fn(['string', 'any'], (name, data) => this.#templates.execute(name, data)),
      tpl: fn(['string', 'any'], (text, data) => this.#tpl(text, data)),
      fail: fn(['string'], (message) => reject(message, 'level=INFO msg="funcMap fail"')),
      required: fn(['string', 'any'], (message, value) =>
        value === null || value === '' ? reject(message, 'level=WARN msg="missing required value"') : value,
      ),
      lookup: fn(['string', 'string', 'string', 'string'], (...query) => {
        try {
          return fromJson(lookup?.(...query) ?? {}, 'int64');
        } catch (error) {
          throw error instanceof HelmError ? new TemplateError(error.message) : error;
        }
      }),
    };
    this.#templates = new TemplateSet(SET_NAME, functions, 'zero');
  }

  add(name: string, text: string): void {
    reworded(
      () => this.#templates.add(name, text),
      (message) => new HelmError(`parse error at (${locationOf(message)}): ${message.split(': ').at(-1) ?? ''}`),
    );
  }

  render(name: string, data: Value): string {
    return reworded(
      () => withoutMissingValues(this.#templates.execute(name, data)),
      (message) => {
        const location = locationOf(message);
        if (this.#failure !== undefined) return new HelmError(`execution error at (${location}): ${this.#failure}`);
        // A limit that is exceeded inside tpl would otherwise name no file.
        return new HelmError(location.startsWith(`${SET_NAME}:`) ? `${name}: ${message}` : asTrace(message));
      },
    );
  }

  #tpl(text: string, data: Value): string {
    const wrap = (context: string) => (message: string) =>
      new TemplateError(`${context} ${quote(text.slice(0, MAX_QUOTED_LENGTH))}: ${message}`);
    const parsed =
      this.#parsed.get(text) ?? reworded(() => this.#templates.parse(SET_NAME, text), wrap('cannot parse template'));
    this.#parsed.set(text, parsed);
    return withoutMissingValues(
      reworded(() => this.#templates.executeParsed(parsed, data), wrap('error during tpl function execution for')),
    );
  }
}

const withoutMissingValues = (text: string): string => text.replaceAll('<no value>', '');

/** Go's errors start with `template: FILE:LINE: `. */
const locationOf = (message: string): string => message.split(': ')[1] ?? '';

function reworded<T>(action: () => T, reword: (message: string) => Error): T {
  try {
    return action();
  } catch (error) {
    throw error instanceof TemplateError ? reword(error.message) : error;
  }
}

/** Helm gives each `include` three lines, but leaves the message on one line if any other function failed. */
function asTrace(message: string): string {
  if (/>: error calling (?!include: template: )/.test(message)) return message;
  const frames = message.split(/(?<=error calling include:) (?=template: )/);
  return frames
    .filter((frame, index) => frame !== frames[index - 1])
    .map((frame) => frame.replace(/^template: (.*?): (executing .*?>:) /s, '$1\n  $2\n    '))
    .join('\n');
}
