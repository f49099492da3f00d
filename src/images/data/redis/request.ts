import { readJson } from '../../../lib/json.ts';

/** The words of a command. Undefined: the client speaks another protocol, such as HTTP. */
export function argvOf(method: string, body: string): readonly string[] | undefined {
  if (body === '') return [method];
  const words = readJson(body);
  return Array.isArray(words) ? words.map(String) : undefined;
}
