// Models Kubernetes' library of named formats: `format.dns1123Label().validate(name)`.
import { dns1035Label, dns1123Label, dns1123Subdomain, labelValue, qualifiedName } from '../../names.ts';
import { formatCheckOf } from '../../structural/formats.ts';
import { Opaque, optionalOf, type Functions } from '../values.ts';
import { urlProblem } from './url.ts';

export const FORMAT = 'kubernetes.NamedFormat';
type Check = (text: string) => readonly string[];

/** A prefix may end with a dash. */
const prefix =
  (check: Check): Check =>
  (text) =>
    check(text.length > 1 && text.endsWith('-') ? `${text.slice(0, -2)}a` : text);
const ofSchema =
  (name: string, problem: string): Check =>
  (text) =>
    formatCheckOf(name)?.(text) === true ? [] : [problem];

const CHECKS: Readonly<Record<string, Check>> = {
  dns1123Label,
  dns1123Subdomain,
  dns1035Label,
  qualifiedName,
  labelValue,
  dns1123LabelPrefix: prefix(dns1123Label),
  dns1123SubdomainPrefix: prefix(dns1123Subdomain),
  dns1035LabelPrefix: prefix(dns1035Label),
  uri: (text) => [urlProblem(text) ?? []].flat(),
  uuid: ofSchema('uuid', 'does not match the UUID format'),
  byte: ofSchema('byte', 'invalid base64'),
  date: ofSchema('date', 'invalid date'),
  datetime: ofSchema('datetime', 'invalid datetime'),
};

const FORMATS = new Map(Object.entries(CHECKS).map(([name, check]) => [name, new Opaque(FORMAT, check, name)]));

export const FORMAT_FUNCTIONS: Functions = {
  ...Object.fromEntries([...FORMATS].map(([name, format]) => [`format_${name}(): ${FORMAT}`, () => format])),
  [`format_named(string): optional<${FORMAT}>`]: (name: string) => optionalOf(FORMATS.get(name)),
  [`${FORMAT}.validate(string): optional<list<string>>`]: ({ data: check }: Opaque<Check>, text: string) => {
    const problems = check(text);
    return optionalOf(problems.length > 0 ? problems : undefined);
  },
};
