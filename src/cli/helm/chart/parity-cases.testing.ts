// Small charts that must give the same output or error as in real Helm.
export interface ParityCase {
  readonly files: Readonly<Record<string, string>>;
  /** Pairs of a flag and its value. */
  readonly flags?: readonly (readonly [string, string])[];
}

export const chartYaml = (name: string, rest = ''): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${rest}`;

const PRINT_VALUES = '# {{ .Chart.Name }} {{ .Template.BasePath }} {{ toJson .Values }}';
const template = (text: string, files = {}): ParityCase => ({ files: { 'templates/a.yaml': text, ...files } });
const metadata = (text: string): ParityCase => template('# {{ toJson .Chart }}', { 'Chart.yaml': text });
const set = (text: string): ParityCase => ({ ...template(PRINT_VALUES), flags: [['set', text]] });
const helpers = {
  'templates/_h.tpl':
    '{{ define "deep" }}\n{{ .Values.a.b }}{{ end }}{{ define "need" }}{{ required "a: needed" .Values.a }}{{ end }}',
};

const FAMILY = {
  'Chart.yaml': chartYaml(
    'app',
    `dependencies:
- {name: db, version: 1.x, condition: "missing,db.enabled", tags: [back], import-values: [data, {child: auth, parent: from.db}]}
- {name: db, version: 1.x, alias: cache, tags: [back, fast]}
- {name: lib, version: "*"}`,
  ),
  'values.yaml':
    'global: {g: app, m: {deep: {a: 1}}}\ndb: {auth: {user: null}}\nfrom: {db: {pass: own}}\nm: {k: 1, none: null}',
  'templates/a.yaml': `${PRINT_VALUES} {{ include "who" . }} {{ include "lib" . }} {{ keys .Subcharts | sortAlpha }}`,
  'templates/_h.tpl': '{{ define "who" }}app{{ end }}',
  'charts/db/Chart.yaml': chartYaml('db', 'dependencies: [{name: disk, version: 1.0.0, condition: disk.used}]'),
  'charts/db/values.yaml':
    'global: {g: db, own: 1, m: {deep: {b: 2}}}\nauth: {user: u, pass: p}\nexports: {data: {port: 1}}',
  'charts/db/templates/a.yaml': `{{ define "who" }}db{{ end }}${PRINT_VALUES} {{ include "who" . }}`,
  'charts/db/crds/a.yaml': 'kind: "{{ untouched }}"\n',
  'charts/db/charts/disk/Chart.yaml': chartYaml('disk'),
  'charts/db/charts/disk/templates/a.yaml': PRINT_VALUES,
  'charts/lib/Chart.yaml': chartYaml('lib', 'type: library'),
  'charts/lib/templates/_h.tpl': '{{ define "lib" }}lib{{ end }}',
  'charts/lib/templates/a.yaml': 'kind: Skipped',
  'charts/_old/Chart.yaml': 'skipped',
};

const VERSIONS =
  '0.0.0 0.0.3 0.2.5 1 v1.2 1.2.0-0 1.2.3-rc.2 1.2.3-rc.10 1.2.3-rc 1.2.3+b 1.2.9 1.3.0-gke.1 1.10.0 2.0.0';
const CONSTRAINTS = ['', '=', '!=', '>', '<', '>= ', '<=', '~', '^']
  .flatMap((operator) =>
    '* 0 0.0 0.0.0 0.0.3 0.2.1 1 1.x.x v1.2 1.2-0 1.2.3 1.2.3-rc.3'.split(' ').map((bound) => operator + bound),
  )
  .concat('1.2 - 1.3', '>=1, <2', '>=1.2-0 <2', '<1 || >=1.10');

/** A schema and a value. Helm reports list items in order, unlike the keys of a map. */
const SCHEMA_ROWS: readonly (readonly [unknown, unknown])[] = [
  [{ type: ['string', 'null', 'integer'] }, 1.5],
  [{ type: 'integer', multipleOf: 2 }, 4],
  [{ multipleOf: 0.1, format: 'email' }, 0.3],
  [{ enum: ['a', 1, null] }, 'b'],
  [{ const: "it's" }, 1],
  [{ maximum: 65535, exclusiveMinimum: 70000, multipleOf: 3 }, 70000],
  [{ minLength: 2, pattern: '^\\d+$' }, '😀'],
  [
    { required: ['a', 'constructor'], additionalProperties: false, patternProperties: { '^x': true } },
    { x1: 1, z: 1 },
  ],
  [{ properties: { 'a/b': false }, dependentRequired: { other: ['c'] } }, { 'a/b': 1 }],
  [{ dependencies: { a: ['b'] }, maxProperties: 0 }, { a: 1 }],
  [{ items: { $ref: '#/$defs/port' }, uniqueItems: true, maxItems: 1 }, [0, 0]],
  [{ contains: { type: 'string' } }, [1]],
  [{ anyOf: [{ type: 'string' }, { minimum: 2 }], allOf: [true, false], not: {} }, 1],
  [{ oneOf: [true, false, true] }, 1],
  [{ oneOf: [false] }, 1],
  [{ if: { const: 1 }, then: { minimum: 5 }, else: false }, 1],
  [
    { allOf: [{ properties: { a: true } }], unevaluatedProperties: false },
    { a: 1, b: 2 },
  ],
  [{ $ref: '#/$defs/port', type: 'string' }, 1],
];

function schemaCase($schema: string, keyword: string): ParityCase {
  const properties = { rows: { [keyword]: SCHEMA_ROWS.map(([schema]) => schema) } };
  return template('', {
    'values.schema.json': JSON.stringify({ $schema, properties, $defs: { port: { minimum: 1 } } }),
    'values.yaml': JSON.stringify({ rows: SCHEMA_ROWS.map(([, value]) => value) }),
  });
}

export const PARITY_CASES: Readonly<Record<string, ParityCase>> = {
  'built-in objects': template(
    '# {{ toJson . }} {{ .Capabilities.KubeVersion }} {{ .Capabilities.APIVersions.Has "v1" }} {{ .Values.AsMap }} {{ lookup "v1" "Pod" "" "" }}',
  ),
  'numbers and letter case in Chart.yaml': metadata(
    'Name: app\nversion: 1.0\nappVersion: 1.10\ndescription: |\n  a\n  b\nannotations: {a: true}\nmaintainers: [{url: u}]',
  ),
  'subcharts, aliases, globals and imports': { files: FAMILY },
  'a condition that overrides a tag': {
    files: FAMILY,
    flags: [['set', 'tags.back=false,db.enabled=true,db.disk.used=false']],
  },
  'nulls that delete defaults': {
    files: FAMILY,
    flags: [
      [
        'set',
        'tags.back=false,tags.fast=true,cache.auth.pass=null,m.k=null,m.none=null,m.new=null,from=null,global.g=null',
      ],
    ],
  },
  'requirements.yaml, BOM and CRLF': template('\ufeffkind: B\r\n---\r\nkind: A\r\nv: {{ toJson .Values }}\r\n', {
    'Chart.yaml': '\ufeffapiVersion: v1\r\nname: app\r\nversion: 1.0.0\r\n',
    'requirements.yaml': 'dependencies: [{name: db, version: 1.0.0, alias: store}]',
    'values.yaml': '\ufeffa: {b: 1}\r\n---\r\na:\r\n  c: |\r\n    text\r\n',
    'charts/db/Chart.yaml': chartYaml('db'),
  }),
  'every flag for values': {
    ...template('# {{ .Values }} {{ toJson .Values }}', { 'prod.yaml': 'big: 10000000\nl: [a, b]', text: 'hi' }),
    flags: [
      ['set-string', 's=1,t={1,true}'],
      ['set', 's=2,int=10000000,zero=007,f=1.5,b=TRUE,l[1].k=v,m[1][1]=-1,a\\.b=c\\,d,__proto__.x={},empty='],
      ['set-json', 'j={"a":[1,"\\",]"]},k[1]=2,none='],
      ['set-json', '{"j":{"b":1}}'],
      ['set-literal', 'lit.a=x,y=\\{'],
      ['set-file', 'file=text'],
      ['values', 'prod.yaml'],
    ],
  },
  '.Files and .helmignore': template(
    `{{ range list "**" "*" "c/*" "c/**.txt" "**/*.txt" "c/**/*" "c/*.{txt,ini}" "c/[!a]*" }}
# {{ . }}:{{ range $path, $_ := $.Files.Glob . }} {{ $path }}{{ end }}{{ end }}
# {{ .Files.Lines "c/a.txt" }} {{ .Files.Get "none" }} {{ .Files.GetBytes "top.txt" }}
{{ (.Files.Glob "c/*").AsConfig }}
{{ (.Files.Glob "top*").AsSecrets }}`,
    {
      '.helmignore': '# note\r\n*.bak\r\nci/\n/b.ini',
      'top.txt': 'é',
      'c/a.txt': '1\n2\n',
      'c/b.ini': 'b',
      'c/d/e.txt': '',
      'c/x.bak': '',
      'ci/a': '',
      'b.ini': '',
      'templates/.swp': '{{',
    },
  ),
  'the order of manifests and hooks': template(
    [
      'kind: Z',
      'kind: Pod',
      'kind: A',
      '# comment',
      '',
      'kind: Secret',
      ...['test-success', 'Pre-Install, post-delete', 'crd-install'].map(
        (hook) => `kind: Job\nmetadata: {annotations: {helm.sh/hook: "${hook}", weight: 1}}`,
      ),
    ].join('\n---\n'),
    { 'templates/b.yaml': '---kind: Pod', 'templates/NOTES.txt': 'not: yaml: at all' },
  ),
  'tpl, and values that another template sets': template(
    '# {{ tpl `{{ define "x" }}{{ .Values.a }}{{ end }}{{ include "x" . }}{{ .Values.no }}` . | quote }}',
    { 'templates/b.yaml': '{{ $_ := set .Values "a" 1 }}' },
  ),
  'version constraints': template(
    '{{ range $c := .Values.constraints }}# {{ $c }}:{{ range $.Values.versions }}{{ if semverCompare $c . }} {{ . }}{{ end }}{{ end }}\n{{ end }}',
    { 'values.yaml': JSON.stringify({ constraints: CONSTRAINTS, versions: VERSIONS.split(' ') }) },
  ),
  'a schema of draft 2020': schemaCase('https://json-schema.org/draft/2020-12/schema', 'prefixItems'),
  'a schema of draft 7': schemaCase('http://json-schema.org/draft-07/schema#', 'items'),
  'a parse error': template('\n{{ nope }}'),
  'an error inside include': template('{{ include "deep" . }}', helpers),
  'an error inside tpl': template('{{ tpl `{{ include "deep" . }}` . }}', helpers),
  'a missing template': template('{{ include "nope" . }}'),
  'a required value': template('\n  {{ include "need" . }}', helpers),
  'invalid YAML': template('a: 1\n b: 2'),
  'a name that is a map': template('metadata: {name: {a: b}}'),
  'values that are a list': template('', { 'values.yaml': '- a' }),
  'an invalid version': metadata('name: app\nversion: latest'),
  'a field of the wrong type': metadata(chartYaml('app', 'dependencies: [{name: a, tags: b}]')),
  'a missing dependency': metadata(chartYaml('app', 'dependencies: [{name: absent}]')),
  'an incompatible kubeVersion': metadata(chartYaml('app', 'kubeVersion: <1.30')),
  '--set without a value': set('a=1,b'),
  '--set below a number': set('a=1,a.b=2'),
  '--set with a huge index': set('a[99999999]=1'),
};
