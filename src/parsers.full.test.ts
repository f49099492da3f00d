import { loadRegexps } from './lib/late-regexp.ts';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compile, PATCH_TYPES } from './api/cel/check.ts';
import { evaluate as evaluateCel } from './api/cel/evaluate.ts';
import { nextTime, parseSchedule, ScheduleError } from './api/cron-schedule.ts';
import { FieldSelectorError, parseFieldSelector } from './api/field-selector.ts';
import { applyJsonPatch } from './api/patch/json-patch.ts';
import { parseQuantity, QuantityError } from './api/quantity.ts';
import { parseSelector, SelectorError } from './api/selector.ts';
import { ApiError } from './api/status.ts';
import { parseTemplate, renderTemplate } from './cli/kubectl/go-template.ts';
import { TemplateError } from './cli/text/template/value.ts';
import { parseHelmignore } from './cli/helm/chart/helmignore.ts';
import { loadChart } from './cli/helm/chart/load.ts';
import { schemaErrors } from './cli/helm/chart/schema.ts';
import { satisfies } from './cli/helm/chart/semver.ts';
import { userValues } from './cli/helm/chart/set-values.ts';
import { valuesFromJson } from './cli/helm/chart/values.ts';
import { parseTyped, resolve as resolveAddress } from './cli/terminal/browser/address.ts';
import { CookieJar } from './cli/terminal/browser/cookies.ts';
import { splitCss } from './cli/terminal/browser/css.ts';
import { HtmlDocument } from './cli/terminal/browser/html.ts';
import { HelmError } from './cli/helm/errors.ts';
import { JsonPathError, parseJsonPath, renderJsonPath } from './lib/jsonpath.ts';
import { GoJsonError, parseGoJson } from './cli/text/go-json-parse.ts';
import { parsePlay, PlayError } from './course/experiment/stored-play.ts';
import { parseRecording, RecordingError } from './recording/recording.ts';
import { parseYaml as parseYamlBody } from './control-plane/kube-apiserver/yaml.ts';
import { parseClaim } from './observe/queries/expression.ts';
import { QueryError as ClaimError } from './observe/queries/value.ts';
import { HomeworkError } from './course/homework/fields.ts';
import { readRoster } from './course/homework/lms/roster.ts';
import { readSheet } from './course/homework/lms/sheet.ts';
import { parseExperiment } from './course/experiment/parse.ts';
import { parseLesson } from './course/parse.ts';
import { DurationError, parseDuration } from './lib/duration.ts';
import { Glob } from './lib/glob.ts';
import { LimitError } from './lib/limits.ts';
import { regexpOf } from './lib/regexp.ts';
import { LinkError } from './lib/sealed-text.ts';
import { parseToml, TomlError } from './lib/toml.ts';
import { UTC } from './lib/time-zone.ts';
import { readYaml, parseYaml, YamlError } from './lib/yaml/index.ts';
import { evaluate as evaluatePromql } from './images/monitoring/prometheus/promql/evaluate.ts';
import { parsePromql } from './images/monitoring/prometheus/promql/parse.ts';
import { QueryError } from './images/monitoring/prometheus/promql/values.ts';
import { AwkError } from './unix/commands/awk/lexer.ts';
import { parseAwk } from './unix/commands/awk/parser.ts';
import { evaluate as evaluateJq } from './unix/commands/jq/evaluate.ts';
import { parse as parseJq, SyntaxProblem } from './unix/commands/jq/parser.ts';
import { JqError } from './unix/commands/jq/values.ts';
import { parse as parseSed, ScriptError } from './unix/commands/sed-script.ts';
import { readCommandLine } from './unix/commands/usage/command-line.ts';
import { formatPrintf } from './unix/commands/text.ts';
import { ArithmeticError, evaluate as evaluateArithmetic } from './unix/shell/arithmetic.ts';
import { SyntaxError as ShellSyntaxError } from './unix/shell/ast.ts';
import { parseScript } from './unix/shell/parser.ts';
import { SqlError } from './images/data/sql/cursor.ts';
import { execute } from './images/data/sql/engine.ts';
import type { Store } from './images/data/sql/store.ts';
import { parseNetConfig } from './images/kubernetes/flannel/net-config.ts';
import { renderPhp } from './images/languages/php/php.ts';
import { Unsupported } from './images/languages/python/lexer.ts';
import { runPython } from './images/languages/python/python.ts';
import { KubeadmError } from './os/kubeadm/call.ts';
import { RELEASES } from './api/releases.ts';
import { parseClusterConfiguration } from './os/kubeadm/config-file.ts';
import { SECOND, type Program } from './sim/env.ts';
import { createSim } from './faults/sim.testing.ts';
import { readSnapshot, SnapshotError } from './snapshot/read.ts';
import { unsealDrill } from './ui/drill/stored-manifests.ts';
import { DEFAULT_OPTIONS, setOptions, VimError } from './ui/editor/vim/options.ts';
import { parsePattern } from './ui/editor/vim/patterns.ts';
import { parseLinkText, recordingInLink } from './ui/share/run-link.ts';
import { FileSystem } from './unix/file-system.ts';
import { callbackSink, EMPTY_SOURCE } from './unix/pipe.ts';
import { Task } from './unix/task.ts';
import { ParseError } from './images/monitoring/prometheus/promql/syntax-error.ts';

await loadRegexps();
const DATA = { a: [1, { b: 'x' }, [2, 3]], b: 'text' };
const YAML = '-·- ·: ·a·b: ·\n·  ·[·]·{·}·,·&x ·*x·<<: ·"·\'·|·? ·!!str ·#·---\n·1·~';
const RECORDING = '{"format":"kubarium/2","seed":1,"topology":{},"epoch":0,"inputs":[],"until":1,"hash":""}';
const RECORDING_FIELDS =
  '"choices":·{"a":·"story":·"view":·"title":·"moment":·"build":·"branch":·"otherBranches":·{"until":1,"commands":·,"notices":·{"id":"A","name":""·,"from":·[·]·{·}·{}·[]·,·1·"a"·null';

const runJsonPath = (text: string): string => renderJsonPath(parseJsonPath(text), DATA, { allowMissingKeys: true });
const runTemplate = (text: string): string => renderTemplate(parseTemplate(text), DATA);
const runPromql = (text: string): unknown => evaluatePromql(parsePromql(text), { select: () => [] }, 0);

function runCel(text: string): unknown {
  const compiled = compile(text, new Map([[PATCH_TYPES, { type: 'dyn' }]]), true);
  return 'problem' in compiled ? compiled.problem : evaluateCel(compiled, new Map());
}

const SQL =
  "1·0·2.5·a·b·'x'·'·NULL· ·(·)·,·*·/·%·-·||·=· NOT · AND · LIKE · IN (· IS ·SUM(·AVG(· FROM t · WHERE · ORDER BY · GROUP BY · LIMIT ";

const runSql =
  (standard: boolean) =>
  (text: string): void => {
    const store: Store = {
      databases: new Map([['db', new Map()]]),
      users: new Map(),
      standard,
      namesDatabases: !standard,
    };
    for (const sql of [
      'CREATE TABLE t (a int, b text)',
      "INSERT INTO t VALUES (1, 'x'), (NULL, NULL)",
      `SELECT ${text}`,
    ])
      execute(store, { now: 0, version: '', user: 'ann', database: 'db' }, sql);
  };

/** Runs a program in a process for a virtual second, and throws what it throws. */
const inProcess =
  (interpret: (task: Task, text: string) => Promise<unknown>) =>
  async (text: string): Promise<void> => {
    const errors: unknown[] = [];
    const program: Program = (env) => {
      const fs = new FileSystem(env.disk, '', new Map(), []);
      const sink = callbackSink(() => {});
      const task = new Task(
        { env, fs, hostname: 'box', commands: {}, tasks: new Map(), nextPid: 1 },
        { argv: ['program'], vars: new Map(), cwd: '/', stdin: EMPTY_SOURCE, stdout: sink, stderr: sink, tty: false },
      );
      env.spawn(async () => {
        await interpret(task, text).catch((error: unknown) => errors.push(error));
      });
    };
    await createSim({ hosts: [{ name: 'box', run: { program: {} } }], programs: { program } }).runFor(SECOND);
    if (errors.length > 0) throw errors[0];
  };

type Language = readonly [
  name: string,
  run: (text: string) => unknown,
  errors: readonly (abstract new (...args: never[]) => Error)[],
  tokens: string,
];

/** `·` separates the tokens. */
const LANGUAGES: readonly Language[] = [
  [
    'shell',
    parseScript,
    [ShellSyntaxError],
    'a· ·;·\n·|·&&·(·)·{ ·}·$(·${a:-·$((·`·"·\'·\\·<<E·>·if ·then ·fi·for ·do ·done·case ·in ·[[ ·]]·! ·f() ·a=·&',
  ],
  [
    'HTML',
    (text) => new HtmlDocument(text).text,
    [],
    '<·>·</·/>·<p·<svg>·<style>·</style>·<title>·<form>·<img src=· style=·"·=· ·a·&·&lt;·<!--·url(·<!doctype',
  ],
  ['CSS', splitCss, [], '@import ·@font-face·url(·)·"·\'·\\·a·0·;·{·}·/*·<· ·\n'],
  [
    "the browser's address",
    (text) => resolveAddress(text, parseTyped(`a.test/${text}`)),
    [],
    'http:·/·//·\\·..·a·:·1·@·%·%41·?·#· ·[·]·ü·\ud800',
  ],
  [
    'Set-Cookie',
    (text) => new CookieJar().store(text, { secure: false, host: 'a.test', port: 80, path: '/' }, 0),
    [],
    'a·=·;·, ·%·; Domain=·; Path=·; Max-Age=·; Expires=·99·-Jan-· 99:99:99·.',
  ],
  ['TOML', parseToml, [TomlError], 'a·.· = ·\n·[·]·[[·{·}·,·"·\'·"""·\\·#·1·true'],
  [
    'net-conf.json',
    (text) => parseNetConfig(`{${text}}`),
    [],
    '"Network":·"Backend":·{"Type":·}·,·"10.0.0.0/8"·1·null·[]',
  ],
  [
    'arithmetic',
    (text) => evaluateArithmetic(text, { get: () => '1', set: () => {} }),
    [ArithmeticError],
    '1·09·0x·a·(·)·+·-·*·/·%·<<·=·?·:·,·!·~·++· ',
  ],
  ['printf', (text) => formatPrintf(text, ['1', 'a']), [], '%·s·d·f·z·.·0·9·999·-·\\·x'],
  ['sed', (text) => parseSed(text, true), [ScriptError], 's·y·/·a·[·]·\\·(·)·{·}·;·1·,·$·!·b·:·\n·g·*'],
  ['options', (text) => readCommandLine('crictl', text.split(' ')), [], '-·--· ·=·ps·exec·a·q·o·name·no-·1'],
  [
    'awk',
    parseAwk,
    [AwkError],
    'BEGIN·{·}·(·)·[·]·a·1·"·/·$·+·-·!·^·=·?·:·;·,·~·print ·if ·else ·while ·for ·do ·in ·function ·f(·getline ·\n',
  ],
  [
    'jq',
    (text) => [...evaluateJq(parseJq(text), DATA, {})],
    [SyntaxProblem, JqError],
    '.·.a·..·[·]·{·}·(·)·|·,·:·"·"\\(·"a"·1·-·*·+·//·?·=·|=·if ·then ·end· as $x|·$x·try ·implode·tojson·todate·@uri·test(·path(',
  ],
  [
    'regular expression',
    (text) => regexpOf(text)?.replace('aab ab', () => ''),
    [],
    'a·b·.·(·)·(?:·(?=·(?<!·(?i)·[·]·^·$·|·*·+·?·{2}·{·\\·\\1·\\b·\\p·-',
  ],
  [
    'gradebook',
    (text) => readRoster(readSheet(Buffer.from(text), [])),
    [HomeworkError],
    'Student,ID,·a (1)·\nPoints Possible·\nP1,·sep=·,·;·"·\n·\r·1·ä',
  ],
  [
    'vim options',
    (text) => setOptions({ ...DEFAULT_OPTIONS }, text),
    [VimError],
    'ts·sw·nu·no·inv·=·2·0·?·!·&· ·"·all',
  ],
  ['vim pattern', (text) => parsePattern(text, DEFAULT_OPTIONS), [VimError], 'a·\\·(·)·[·]·{·}·-·,·1·*·$·^·|·<·c'],
  ['glob', (text) => new Glob(text, 'paths').test('aab/ab'), [], 'a·b·*·**/·?·[·]·!·-·\\·/'],
  ['YAML of kubectl', parseYaml, [YamlError], YAML],
  ['YAML of the API server', parseYamlBody, [], YAML],
  ['YAML of components', readYaml, [YamlError], YAML],
  [
    "kubeadm's configuration",
    (text) =>
      parseClusterConfiguration(
        `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n${text}`,
        RELEASES['1.36'],
      ),
    [KubeadmError, YamlError, DurationError],
    'apiServer: ·\n  extraArgs: ·\n  certSANs: ·networking: ·\n  podSubnet: ·kubernetesVersion: ·kind: ·\n·---\n·[·]·{}·1·a·/·~',
  ],
  ['JSON', parseGoJson, [GoJsonError], '[·]·{·}·"a"·"·:·,·1·-·e·\\·u·null· '],
  [
    'JSONPath',
    runJsonPath,
    [JsonPathError],
    '{·}·{.a·.·..·a·[·]·*·[*]·[?(·)]·@·==·1·:·,·\'·"·{range .a[*]}·{end}·\\· ',
  ],
  [
    'Go template',
    runTemplate,
    [TemplateError],
    '{{·}}·{{- ·.·.a·$· ·(·)·|·"·"%9d"·`·printf ·index ·len ·{{if .}}·{{range .a}}·{{else}}·{{end}}·$x:=·1·\\',
  ],
  [
    'CEL',
    runCel,
    [],
    '(·)·[·]·{·}·1·1.5·"a"·"·\\U·true·x·.·,·:·?·!·-·+·/·==·&&· in ·.all(x,·.matches(·size(·quantity(·dyn(·Object{·JSONPatch{op:',
  ],
  [
    'PromQL',
    runPromql,
    [ParseError, QueryError],
    'up·1·(·)·{·}·[·]·5m·:·a=~·"a"·"·,·+·-·^· and ·sum·by·rate(·vector(·topk(· offset · ',
  ],
  [
    'cron',
    (text) => nextTime(parseSchedule(text), 0, UTC),
    [ScheduleError],
    '*·* ·* * * * ·1·31 2 ·0· ·/·-·,·mon·@every ·@daily·TZ=·1h·99999999999999999999',
  ],
  ['PostgreSQL', runSql(true), [SqlError], SQL],
  ['MySQL', runSql(false), [SqlError], SQL],
  [
    'Python',
    inProcess(runPython),
    [Unsupported],
    'a·a=·1·-1·0·"a"·f"{·"·(·)·[·]·{·}·:·,·.·+·-·*·**·/·%·\n·\n ·not · and ·if · else ·while ·for a in ·def f():·print(·range(·int(',
  ],
  [
    'PHP',
    inProcess((task, text) => renderPhp(task, `<?php ${text}`)),
    [Unsupported],
    '$a·$a=·1·0·"a"·"$a·"·(·)·[·]·{·}·;·,·.·+·-·!·/·%·?·:·??·=>·echo ·if(1)·else ·while(1)·function f()·f(·str_repeat(·?>·<?php ',
  ],
  ['recording', (text) => parseRecording(`${RECORDING.slice(0, -1)},${text}}`), [RecordingError], RECORDING_FIELDS],
  [
    'play of an experiment',
    (text) => parsePlay(`{"format":"kubarium-experiment/1","seed":1,"epoch":1,"duration":9,"moves":[],${text}}`),
    [PlayError, RecordingError],
    '"source":{"kind":"runs","question":"","view":"apps","score":"failed","from":0,"sides":·"moves":[{"after":1,"kind":·"input","input":·"action"·"pod":·"moment":·[{},{}]·{·}·[·]·,·1·-1·null',
  ],
  [
    'lines of a link',
    (text) => parseLinkText(`${RECORDING}\n${text}`, 'old'),
    [RecordingError],
    '1 ·-z ·\n· ·f·l1 ·t·j·c0 ·n·s·a·"·\\·{·}·[·{"kind":"signal"}·zzzzzzzzzzzzzz',
  ],
  [
    'links',
    (text) => recordingInLink(new URLSearchParams(text)),
    [LinkError, RecordingError],
    'r=·run=·&·.·a·AAAA·-_·%·=· ·0123abcd·q64FAA',
  ],
  [
    'snapshots',
    (text) => readSnapshot({ text }),
    [SnapshotError],
    '{·}·[·]·"·,·:·\n·- ·---\n·items:\n·kind: List\n·"items":[·{"kind":"Node","apiVersion":"v1","metadata":{"name":"a"}}·==== START logs for ',
  ],
  ['links of drills', unsealDrill, [LinkError], '1·2·.·a·AAAA·-_· ·0123abcd·q64FAA'],
  [
    'query',
    parseClaim,
    [ClaimError],
    'pods· ·not ·count ·only a · and · or · = · has ·1·/· -l ·--where · .a·[·"·{{·{{a}}·stale ',
  ],
  [
    'lesson',
    (text) => parseLesson(`---\ntitle: a\n---\n${text}`),
    [],
    'a·\n·## ·```·\n```\n·\n```until\n·\n```setup\n·\n```predict when\n·\n```recording\n·\n```vary\n·wait ·suspect ·let · within 1s·- ·say: ·answer: ·{{a}}·> ·[·](·*·<·\\\n',
  ],
  [
    'experiment',
    (text) => parseExperiment(`---\ntitle: a\nkind: experiment\n---\n${text}`),
    [],
    'a·\n·\n```\n·\n```variant a\n·\n```action a\n·\n```conclusion\n·change pod/a ·remove ·machines ·if ·A.failed· > ·2 * ·.·[·]·: ·{·#·\\\n',
  ],
  ['--set', (text) => userValues({ set: [text] }, String), [HelmError], 'a·a=·a.·=·.·,·[0]·[·]·{·}·\\·-1·65536·null'],
  ['--set-json', (text) => userValues({ setJson: [text] }, String), [HelmError], 'a=·a[1]=·,·[·]·{·}·"a":·"·\\·1· '],
  ['version constraint', (text) => satisfies('1.2.3', text), [], '1·0·.·x·v·-·+· - · ·,·||·>=·!=·~·^'],
  ['.helmignore', (text) => parseHelmignore(text)('a/b', true), [HelmError], 'a·/·*·?·[·]·!·#·\\·\n'],
  [
    'Chart.yaml',
    (text) => loadChart(new Map([['Chart.yaml', `name: a\nversion: 1\n${text}`]])),
    [HelmError],
    '\ndependencies:·\nmaintainers:·\n- ·\n- name: a·\n  alias: ·\n  import-values: ·[~]·[{}]·[·1· ',
  ],
  [
    'values.schema.json',
    (text) => schemaErrors(`{${text}"title":""}`, valuesFromJson(DATA), () => {}),
    [],
    '"$ref":"#",·"$ref":"#/title",·"type":·"not":·"anyOf":·"required":·"properties":·{"a":{"items":false}},·[{}],·null,·{·},',
  ],
  ['label selector', parseSelector, [SelectorError], 'a·=·!=·!· in · notin ·(·)·,·>·1·/· '],
  ['field selector', parseFieldSelector, [FieldSelectorError], 'a·=·==·!=·,·\\·.'],
  ['quantity', parseQuantity, [QuantityError], '1·999999999·.·-·+·e·E·Ki·m·0'],
  ['duration', parseDuration, [DurationError], '1·999999999·.·-·h·ms·ns·0· '],
];

describe.each(LANGUAGES)('the parser for %s', (_name, run, errors, tokens) => {
  const token = fc.constantFrom(...tokens.split('·'));
  const short = (maxLength: number) => fc.array(token, { maxLength }).map((parts) => parts.join(''));
  const check = async (text: string): Promise<void> => {
    try {
      await run(text);
    } catch (error) {
      if (![LimitError, ...errors].some((type) => error instanceof type)) throw error;
    }
  };

  it('ends, and throws only its own errors @sweep', async () => {
    await fc.assert(fc.asyncProperty(fc.oneof(short(4), short(12), fc.string({ unit: 'binary' })), check), {
      seed: 1,
      numRuns: 600,
    });
  });

  it('does so for deep nesting and long chains', async () => {
    const long = fc
      .tuple(short(2), token, short(1), token)
      .map(([start, open, inner, close]) => start + open.repeat(4_000) + inner + close.repeat(4_000));
    await fc.assert(fc.asyncProperty(long, check), { seed: 1, numRuns: 20, endOnFailure: true });
  });
});

describe('short input with a huge result', () => {
  const bomb = [
    'a0: &a0 [x]',
    ...Array.from({ length: 9 }, (_, n) => `a${n + 1}: &a${n + 1} [${Array(9).fill(`*a${n}`).join()}]`),
  ].join('\n');

  it('is refused by every reader of YAML', () => {
    const problem = 'yaml: document contains excessive aliasing';
    expect(() => parseYaml(bomb)).toThrow(new YamlError(problem));
    expect(() => readYaml(bomb)).toThrow(problem);
    expect(parseYamlBody(bomb).problem).toBe(problem);
    expect(parseYamlBody('a: &a [*a]').problem).toBe("yaml: anchor 'a' value contains itself");
  });

  it('may use an anchor many times', () => {
    const text = `a: &a {b: 1}\nc: [${Array(200).fill('*a').join()}]`;
    const value = { a: { b: 1 }, c: Array(200).fill({ b: 1 }) };
    expect([parseYaml(text), readYaml(text), parseYamlBody(text).value]).toEqual([value, value, value]);
  });

  it.each<[name: string, run: () => unknown]>([
    ['Go template', () => runTemplate(`${'{{range $.a}}'.repeat(30)}x${'{{end}}'.repeat(30)}`)],
    ['printf of a Go template', () => runTemplate(`{{printf "${'%999999[1]d'.repeat(40)}" 1}}`)],
    ['JSONPath', () => runJsonPath(`${'{range $}{.b}'.repeat(40)}`)],
    ['PromQL', () => runPromql('max_over_time(max_over_time(vector(1)[10h:1s])[10h:1s])')],
  ])('ends at a limit: %s', (_name, run) => {
    expect(run).toThrow("Kubarium's limit of");
  });

  it.each([
    `${'[1,2,3,4].all(x,'.repeat(20)}true${')'.repeat(20)}`,
    `cel.bind(x,"a",${'cel.bind(x,x+x,'.repeat(40)}x==""${')'.repeat(41)}`,
  ])('ends at the cost limit of CEL: %#', (text) => {
    expect(runCel(text)).toMatchObject({ error: 'operation cancelled: actual cost limit exceeded' });
  });

  it('is refused as a JSON patch', () => {
    const copies = Array.from({ length: 40 }, (_, n) => ({ op: 'copy', from: '', path: `/k${n}` }));
    expect(() => applyJsonPatch({ a: 'text' }, copies)).toThrow(ApiError);
  });
});
