// The lists of the manual come from the code. `UPDATE=1` rewrites them.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LATEST_VERSION, MINOR_VERSIONS } from '../../api/releases.ts';
import { SETTINGS as AUTOSCALER } from '../../addons/cluster-autoscaler/options.ts';
import { SETTINGS as COREDNS } from '../../addons/coredns/settings.ts';
import { SETTINGS as METRICS_SERVER } from '../../addons/metrics-server/metrics-server.ts';
import { MOST_DISKS } from '../../api/protocols/cloud.ts';
import {
  MAX_RATE,
  MAX_RETRIES,
  MAX_TIMEOUT,
  MAX_TOTAL_RATE,
  MAX_WAITING_VISITS,
  MOST_VISITORS,
} from '../../api/visitors.ts';
import * as browser from '../../cli/terminal/browser/limits.ts';
import { MAX_STEPS as TEMPLATE_STEPS } from '../../cli/text/template/limits.ts';
import { parseTable, type Settings } from '../../client/command-line/settings.ts';
import { MAX_INPUTS, parseRecording } from '../../recording/recording.ts';
import { MAX_STORY_ENTRIES } from '../../observe/story/writer.ts';
import { defaultTopology, limits } from '../../cluster/topology.ts';
import { SETTINGS as CLOUD_MANAGER } from '../../control-plane/cloud-controller-manager/run.ts';
import { SETTINGS as ETCD } from '../../control-plane/etcd/server/settings.ts';
import { SETTINGS as API_SERVER } from '../../control-plane/kube-apiserver/settings.ts';
import { SETTINGS as MANAGER } from '../../control-plane/kube-controller-manager/kube-controller-manager.ts';
import { SETTINGS as SCHEDULER } from '../../control-plane/kube-scheduler/kube-scheduler.ts';
import { checkLesson } from '../../course/check/check.ts';
import { GATEWAY_LIMITS, UNREAD_LIMIT } from '../../gateway/gateway-server.ts';
import { BODY_LIMIT } from '../../gateway/request-body.ts';
import { CATALOGUE } from '../../images/catalogue.ts';
import { MAX_TRIES } from '../../images/web/ingress-nginx/retries.ts';
import { MOST_DOCUMENTS } from '../../images/data/data-services/elasticsearch.ts';
import { MOST_POINTS } from '../../images/monitoring/prometheus/series.ts';
import { must } from '../../lib/assert.ts';
import { MAX_DEPTH, MAX_ITEMS, MAX_TEXT_LENGTH, MEBIBYTE } from '../../lib/limits.ts';
import { MAX_STEPS as BACKTRACK_STEPS } from '../../lib/regexp-backtrack.ts';
import { MAX_PATTERN_LENGTH } from '../../lib/regexp.ts';
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import { MAX_ALIASES, MAX_LENGTH as YAML_LENGTH } from '../../lib/yaml/index.ts';
import { SETTINGS as PROXY } from '../../node/kube-proxy/config.ts';
import { SETTINGS as KUBELET } from '../../node/kubelet/settings.ts';
import { MAX_THREADS } from '../../oci/custom-image.ts';
import { MAX_WAITING_REQUESTS } from '../../sim/net/request-queue.ts';
import { STAND_IN } from '../../oci/stand-in-notice.ts';
import { MINUTE } from '../../sim/env.ts';
import { acceptedBy, faults, offeredFaults } from '../../faults/index.ts';
import { FILE_LIMITS } from '../../ui/files/user-files.ts';
import { MAX_COLUMNS } from '../../ui/apps/columns.ts';
import { EXAMPLES } from '../../ui/examples/examples.ts';
import { EXPERIMENTS } from '../../ui/examples/experiments.ts';
import { anchorOf } from '../../lib/markdown.ts';
import { PAGES, SECTIONS } from '../../ui/help/pages.ts';
import * as clone from '../../ui/session/clone.ts';
import * as download from '../../ui/session/download.ts';
import { RECENT_RUNS } from '../../ui/session/disposable-runs.ts';
import { MAX_SKIP } from '../../ui/session/skip.ts';
import { MAX_RECORDING_MB } from '../../ui/share/open-shared.ts';
import { MAX_LINK_BYTES } from '../../ui/share/run-link.ts';
import { MAX_COMMANDS } from '../../observe/model/command-chains.ts';
import { MAX_STEPS as AWK_STEPS } from '../../unix/commands/awk/machine.ts';
import { MAX_WORKERS } from '../../unix/commands/http-load.ts';
import { MAX_STEPS as JQ_STEPS } from '../../unix/commands/jq/meter.ts';
import { MAX_FILES, MAX_PATH_DEPTH, MAX_STORED } from '../../unix/file-limits.ts';
import { OUTPUT_RATE } from '../../unix/paced-output.ts';
import { MAX_PROCESSES } from '../../unix/shell/forks.ts';
import { MAX_NESTING } from '../../unix/shell/interpreter.ts';
import { CKA, CKAD, curriculumList, KCNA } from './curricula.testing.ts';
import { lessonList } from './lesson-list.testing.ts';
import { ALL_FILES, code, DOCS, INDEX, matches, names, PAGE_FILES, readPage, table } from './pages.testing.ts';

const MAX_WORDS = 34_000;

const count = (number: number): string => number.toLocaleString('en-US');
const mebibytes = (bytes: number): string => `${bytes / MEBIBYTE} MiB`;

const LIMITS = [
  ['Workers', count(limits.workers.most)],
  ['Cloud disks per machine', count(MOST_DISKS)],
  ['Repeating `visit` commands', count(MOST_VISITORS)],
  ['Visitor requests per second', `${MAX_RATE} per URL, ${MAX_TOTAL_RATE} in total`],
  ['Visitor requests in progress', count(MAX_WAITING_VISITS)],
  ['One visitor request', `${MAX_RETRIES} retries, ${MAX_TIMEOUT / 1000} s per attempt`],
  ['Queued requests per container', count(MAX_WAITING_REQUESTS)],
  ['Threads in `image.yaml`', count(MAX_THREADS)],
  ['String or file size', mebibytes(MAX_TEXT_LENGTH)],
  ['Items per list', count(MAX_ITEMS)],
  ['Levels of nested syntax', count(MAX_DEPTH)],
  ['Nested shell calls', count(MAX_NESTING)],
  ['Processes per container', count(MAX_PROCESSES)],
  ['Output to a terminal or log', `${OUTPUT_RATE / 1024} KiB per simulated second; faster programs wait`],
  ['Files per disk', `${count(MAX_FILES)} files, ${mebibytes(MAX_STORED)}`],
  ['Directories in a path', count(MAX_PATH_DEPTH)],
  ['YAML', `${mebibytes(YAML_LENGTH)}, ${count(MAX_ALIASES)} aliases`],
  ['Regular expression', `${count(MAX_PATTERN_LENGTH)} characters`],
  ['Back-references and look-around', `${count(BACKTRACK_STEPS)} steps`],
  ['Go template', `${count(TEMPLATE_STEPS)} steps`],
  ['jq', `${count(JQ_STEPS)} steps`],
  ['awk function', `${count(AWK_STEPS)} steps`],
  ['Concurrent requests in `hey` and `ab`', count(MAX_WORKERS)],
  ['ingress-nginx', `tries a request ${MAX_TRIES} times at most`],
  ['Elasticsearch', `keeps the newest ${count(MOST_DOCUMENTS)} documents per index`],
  ['Prometheus', `keeps the newest ${count(MOST_POINTS)} to ${count(2 * MOST_POINTS)} samples per series`],
  [
    'A page in the browser',
    `${mebibytes(browser.MAX_PAGE_SIZE)} with its images, ${count(browser.MAX_ELEMENTS)} elements, ${browser.MAX_NESTING} levels, ${browser.MAX_ATTRIBUTES} attributes per element`,
  ],
  [
    'One load in the browser',
    `${browser.MAX_REDIRECTS} redirects, ${browser.MAX_SUBRESOURCES} style sheets and images, ${count(browser.MAX_REFERENCES)} references to them`,
  ],
  [
    'The browser',
    `${browser.MAX_COOKIES} cookies of ${browser.MAX_COOKIE_SIZE / 1024} KiB, ${browser.MAX_HISTORY} pages of history, ${count(browser.MAX_URL_LENGTH)} characters per URL`,
  ],
  ['Download', `${download.MAX_MB} MB, ${download.TIMEOUT_SECONDS} s of real time`],
  ['`git clone`', `${clone.MAX_FILES} files of ${clone.MAX_FILE_MB} MB, ${clone.MAX_TOTAL_MB} MB in total`],
  ['Dropped files', FILE_LIMITS],
  ['Recording', `${count(MAX_INPUTS)} inputs; ${MAX_RECORDING_MB} MB as a dropped file`],
  [
    'Recording in a link',
    `Share makes links of up to ${count(MAX_LINK_LENGTH)} characters; the page opens up to ${MAX_LINK_BYTES / 1e6} MB before compression`,
  ],
  ["A recording's story", `the first ${count(MAX_STORY_ENTRIES)} commands and notices`],
  ['Autosaves', `the last ${RECENT_RUNS} runs, and all that hold your own work`],
  ['Skip the wait', `${MAX_SKIP / MINUTE} simulated minutes at a time`],
  ['Follow my command', `the last ${MAX_COMMANDS} commands`],
  ['Apps view', `${MAX_COLUMNS} machine columns`],
  ['Real clients', `${count(GATEWAY_LIMITS.connections)} connections, ${count(GATEWAY_LIMITS.open)} open requests`],
  ["A real client's request", `${mebibytes(BODY_LIMIT)} of body, ${mebibytes(UNREAD_LIMIT)} of unread response`],
];

function parameters(): string {
  const { workers, controlPlanes, etcd, etcdMembers, zones } = defaultTopology;
  return table([
    ['Parameter', 'Values', 'Default'],
    ['`seed`', 'a whole number with up to nine digits', '1'],
    ['`version`', `${MINOR_VERSIONS.join(', ')}: the [Kubernetes version](versions.md)`, LATEST_VERSION],
    ['`controlPlanes`', limits.controlPlanes.join(', '), `${controlPlanes}`],
    ['`workers`', `${limits.workers.least} to ${limits.workers.most}`, `${workers}`],
    ['`etcd`', '`stacked`, or `external` for dedicated machines', code(etcd)],
    ['`etcdMembers`', `${limits.etcdMembers.join(', ')}, for external etcd`, `${etcdMembers}`],
    ['`zones`', limits.zones.join(', '), `${zones}`],
    ['`nodes`', '`light`: [nodes that run no containers](snapshots.md#light-nodes)', '`full`'],
    ['`cloud`', '`false`: Services get no load balancers', '`true`'],
    ['`bare`', '`true`: [machines without a cluster](kubeadm.md#create-a-cluster-with-kubeadm)', '`false`'],
    ['`empty`', '`true`: [only a laptop](local-clusters.md)', '`false`'],
    [
      '`placement`',
      '`workers`, `pool` (machines share Web Workers) or `in-thread`',
      '[automatic](performance.md#threads)',
    ],
    ['`example`', 'the name of an [example](curricula.md#the-examples)', ''],
    ['`experiment`', 'the name of an [experiment](experiments.md); combines with `seed`', ''],
    ['`play`', 'what you did in the experiment, from **Share**', ''],
    ['`mystery`', "the seed of an example's [mystery](faults.md#a-mystery)", ''],
    ['`tour`', '`architecture`: the [guided tour](cutaways.md#use-it-in-class)', ''],
    ['`inside`', 'the name of a [cutaway](cutaways.md)', ''],
    ['`lesson`', 'the name of a [lesson](curricula.md#the-course); combines only with `seed` and `placement`', ''],
    ['`build`', 'empty: opens [the builder](kubeadm.md#the-builder); combines with `version`', ''],
    ['`lesson-text`', 'the text of a [shared lesson](write-a-lesson.md)', ''],
    ['`assignment`, `homework`', "an [assignment](homework.md), or a student's work saved in this browser", ''],
    ['`exam`', '`ckad` or `cka`: a [practice exam](exam.md)', ''],
    ['`draw`', "a whole number that fixes an exam's tasks", 'random'],
    ['`attempt`', 'an assigned exam saved in this browser', ''],
    ['`drill`', 'opens a [drill](drills.md#in-the-page): empty, `shop`, or shared manifests', ''],
    ['`r`, `run`', 'a recording, which replaces all other parameters', ''],
  ]);
}

function settingsOf({ component, flags, fields }: Settings): string {
  const list = (text: string, prefix: string): string =>
    names(
      [...parseTable(text)]
        .map(([name, { values }]) => `${prefix}${name}${values === undefined ? '' : `=${values.join('|')}`}`)
        .sort(),
    );
  const file = fields === undefined ? [] : ['Configuration file fields:', list(fields, '')];
  return [`### ${component}`, list(flags, '--'), ...file].join('\n\n');
}

const standIns = CATALOGUE.filter(({ program }) => program === STAND_IN);
const simulated = CATALOGUE.filter(({ program }) => program !== STAND_IN);

const officialImages = (): string =>
  names(simulated.flatMap(({ repository }) => matches(repository, /^docker\.io\/library\/(.*)/g)).sort());

/** The README quotes the pages that give the methods. */
function figures(): string {
  const rows = matches(readPage('performance.md'), /^\| (.*)/gm).map((row) => row.split(/ *\| */));
  const cell = (start: string, column = 1): string => must(rows.find(([name]) => name?.startsWith(start))?.[column]);
  const specs = must(matches(readPage('limits.md'), /passes \*\*(.*?)\*\* specs/g)[0]);
  return [
    `- Kubarium passes ${specs} specs in the upstream [conformance suite](docs/limits.md#conformance).`,
    `- On [two cores](docs/performance.md#figures), six nodes are Ready ${cell('From opening')} after the page opens. At full speed, five idle minutes take ${cell('Five idle')}.`,
    `- The tab needs ${cell('After one minute')} of [memory](docs/performance.md#memory) after a minute, or ${cell('After one minute', 2)} in one thread. After a long skip, it can need ${cell('Back at')} or more.`,
  ].join('\n');
}

const LISTS: Readonly<Record<string, () => string>> = {
  cka: () => curriculumList(CKA),
  ckad: () => curriculumList(CKAD),
  examples: () => EXAMPLES.map(({ name, title }) => `- ${code(name)}: ${title}`).join('\n'),
  experiments: () => EXPERIMENTS.map(({ name, title }) => `- ${code(name)}: ${title}`).join('\n'),
  faults: () =>
    table([
      ['Fault', 'Name', 'Key', 'Target on the map', 'Effect'],
      ...faults.map(({ name, label, summary }) => {
        const offered = offeredFaults.find((fault) => fault.name === name);
        const onMap = offered === undefined ? ['', ''] : [code(offered.onMap.key.toUpperCase()), acceptedBy(offered)];
        return [label, code(name), ...onMap, summary];
      }),
    ]),
  figures,
  'image-counts': () =>
    `The registry has ${count(simulated.length)} repositories with a shell, a model or a component, and ${count(standIns.length)} with a stand-in.`,
  images: officialImages,
  kcna: () => curriculumList(KCNA),
  lessons: lessonList,
  limits: () => table([['Subject', 'Limit'], ...LIMITS]),
  parameters,
  settings: () =>
    [API_SERVER, MANAGER, SCHEDULER, CLOUD_MANAGER, ETCD, KUBELET, PROXY, COREDNS, METRICS_SERVER, AUTOSCALER]
      .map(settingsOf)
      .join('\n\n'),
};

function withLists(text: string): string {
  return text.replace(/<!-- generated: (\S+) -->[\s\S]*?<!-- end -->/g, (_, name: string) => {
    const list = LISTS[name];
    if (list === undefined) throw new Error(`there is no list "${name}"`);
    return `<!-- generated: ${name} -->\n\n${list()}\n\n<!-- end -->`;
  });
}

const source = (path: string): string => readFileSync(join(DOCS, '..', 'src', path), 'utf8');

describe('the manual', () => {
  it.each([...PAGE_FILES, '../README.md'])('%s has the lists of the code (UPDATE=1 rewrites them)', (file) => {
    const wanted = withLists(readPage(file));
    if (process.env['UPDATE'] !== undefined) writeFileSync(join(DOCS, file), wanted);
    expect(readPage(file)).toBe(wanted);
  });

  it(`has at most ${count(MAX_WORDS)} words`, () => {
    const words = PAGE_FILES.flatMap((file) => readPage(file).split(/\s+/)).filter((word) => /[a-z\d]/i.test(word));
    expect(words.length).toBeLessThanOrEqual(MAX_WORDS);
  });

  it('has every page in Help and in its index', () => {
    const inIndex = matches(readPage(INDEX), /^\| \[.*?\]\((.*?)\)/gm);
    expect(PAGES.map(({ file }) => file)).toEqual([...inIndex, '../CHANGELOG.md']);
    expect([...inIndex, INDEX].sort()).toEqual([...PAGE_FILES].sort());
  });

  it('groups the pages the same way in Help and in its index', () => {
    const inIndex = matches(readPage(INDEX), /^\| (?:\*\*|\[)([^*\]]+)/gm);
    const inHelp = SECTIONS.flatMap(({ heading, pages }) => [heading, ...pages.map(({ title }) => title)]);
    expect(inHelp).toEqual([...inIndex, 'Changelog']);
  });

  it('has its first pages in the README under their titles, with a link to the rest', () => {
    const readme = readPage('../README.md');
    const links = matches(readme, /^\| (\[.*?\))/gm);
    expect(links).not.toEqual([]);
    expect(PAGES.map(({ title, file }) => `[${title}](docs/${file})`)).toEqual(expect.arrayContaining(links));
    expect(readme).toContain(`](docs/${INDEX})`);
  });

  it.each(ALL_FILES)('%s links to pages, headings and pictures that exist', (file) => {
    const broken = matches(readPage(file), /\[[^\]]*\]\((?!https:)([^)]*)\)/g).filter((href) => {
      const [path = '', anchor] = href.split('#');
      const target = path === '' ? file : join(file, '..', path);
      if (!existsSync(join(DOCS, target))) return true;
      return anchor !== undefined && !matches(readPage(target), /^#+ (.*)/gm).some((text) => anchorOf(text) === anchor);
    });
    expect(broken).toEqual([]);
  });

  it('maps no competency to a lesson that does not exist', () => {
    expect(() => curriculumList({ Storage: [['Volumes', 'tour no-such-lesson']] })).toThrow('"no-such-lesson"');
  });

  it('names every parameter of the address', () => {
    const read = matches(source('ui/share/share-link.ts') + source('ui/frame/start.tsx'), /words\.get\('(\w+)'\)/g);
    expect(read).toContain('seed');
    expect(read.filter((name) => !parameters().includes(`| ${code(name)} `))).toEqual([]);
  });

  it('has a tutorial whose lesson passes its checks, and fails them with the suggested mistake', async () => {
    const tutorial = readPage('write-a-lesson.md');
    const lesson = matches(tutorial, /^````markdown\n(.*?)^````/gms).join('\n');
    const { mistakes, measured } = await checkLesson(lesson);
    expect(mistakes).toEqual([]);
    expect(measured.join('\n')).toContain('noticed = ');
    expect((await checkLesson(lesson.replace('within 70s', 'within 10s'))).mistakes).toHaveLength(1);
  });

  it('shows a valid recording', () => {
    const [json] = matches(readPage('design/links.md'), /```json\n([^`]*)```/g);
    expect(parseRecording(json).inputs).toHaveLength(1);
  });
});
