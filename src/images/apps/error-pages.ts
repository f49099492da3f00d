// The pages of the image nginx-errors for the errors of other servers. Models images/custom-error-pages of ingress-nginx.
import type { Page, Visit } from './service.ts';

const FOLDER = '/www';
/** The image's own files. A volume hides them. */
const FILES: Readonly<Record<string, string>> = {
  '404.html': "<span>The page you're looking for could not be found.</span>\n",
  '404.json': '{ "message": "The page you\'re looking for could not be found" }\n',
  '4xx.html': '4xx html',
  '4xx.json': '4xx json',
  '500.html': '500 html',
  '500.json': '500 json',
  '5xx.html': '5xx html',
  '5xx.json': '5xx json',
};

export function errorPage({ task: { fs, path }, headers }: Visit): Page {
  const { 'x-code': code = '404', 'x-format': accepted = '' } = headers;
  // A browser accepts a list of types. It gets the default.
  const type = /^[^,;]+$/.test(accepted) ? accepted : 'text/html';
  const ending = type === 'application/json' ? 'json' : 'html';
  const isHidden = fs.mounts.some(({ containerPath }) => containerPath === FOLDER);
  const read = (name: string): string | undefined =>
    isHidden
      ? fs.kind(path(`${FOLDER}/${name}`)) === 'file'
        ? fs.read(path(`${FOLDER}/${name}`))
        : undefined
      : FILES[name];
  const text = read(`${code}.${ending}`) ?? read(`${code[0] ?? ''}xx.${ending}`) ?? '404 page not found\n';
  return { status: Number(code), type, text };
}
