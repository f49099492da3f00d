import { TemplateSet } from '../text/template/template.ts';
import { TemplateError, type Value } from '../text/template/value.ts';
import { renderInputs } from './chart-flags.ts';
import type { Context } from './command.ts';
import { HelmError } from './errors.ts';
import { chartFunctions } from './functions/index.ts';

/** Executes the value of a flag as a Go template. */
export function expandFlag(context: Context, flag: string, data: Value): string {
  const templates = new TemplateSet(flag, chartFunctions(renderInputs(context)));
  try {
    templates.add(flag, context.flags.string(flag));
    return templates.execute(flag, data);
  } catch (error) {
    throw error instanceof TemplateError ? new HelmError(error.message) : error;
  }
}
