import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { FAILURE_TEXTS, type FailureText } from '../failures/texts.ts';
import { FAILURE_NAMES, type DrillResult, type FailureName, type SourceLocation } from '../result.ts';
import { checksOf, type Check, type FileTest } from './checks.ts';

type FailureTexts = Partial<Record<FailureName, FailureText>>;

const SCHEMA = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

/** Accepted checks are left out, because GitHub ignores `suppressions` and would keep their alerts open. */
const LEVELS: Partial<Record<Check['status'], string>> = {
  failed: 'error',
  'not-judged': 'error',
  warning: 'warning',
  note: 'note',
};

const TITLES: Readonly<Record<Exclude<Check['rule'], FailureName>, string>> = {
  start: 'The drill has no verdict',
  unjudged: 'An object was not judged',
  'unused-accept': 'An accept entry is no longer needed',
  'pdb-no-match': 'A PodDisruptionBudget selects no Pods',
  'cronjob-labels': "A Job's Pods share a workload's labels",
  netpol: 'A NetworkPolicy blocks traffic',
  quorum: 'One failure can break a quorum',
  emptydir: 'A database has no persistent volume',
  'probe-port': 'A probe uses an undeclared port',
  grace: 'Shutdown outlasts the grace period',
  'hpa-replicas': 'An autoscaled workload sets replicas',
  'name-typo': 'A reference looks misspelled or is in the wrong namespace',
  'cloud-balancer': 'A cloud load balancer targets Pods directly',
  'bitnami-image': 'A Bitnami image has moved',
  'unknown-field': 'Kubernetes drops or rejects a field',
  'worker-downtime': 'A workload had no Ready Pod',
};

/** A result in SARIF 2.1.0, which code scanning shows beside the manifests' lines. */
export function sarifOf(result: DrillResult, strict = false, exists?: FileTest): string {
  return sarifOfChecks(checksOf(result, strict, exists));
}

/** `texts` replaces the descriptions of some failures. */
export function sarifOfChecks(all: readonly Check[], texts: FailureTexts = {}): string {
  const checks = all.filter(({ status }) => status in LEVELS);
  const rules = [...new Set(checks.map(({ rule }) => rule))].map((id) => ruleOf(id, texts));
  const obstacles = checks.filter(({ rule }) => rule === 'start');
  // Code scanning needs a location for each result.
  const results = checks.flatMap((check) => (check.location ? resultOf(check, check.location) : []));
  const run = {
    tool: { driver: { name: 'Kubarium', rules } },
    invocations: [
      {
        // GitHub refuses to process an unsuccessful run, so it would not show an obstacle that has a location.
        executionSuccessful: results.length === checks.length,
        toolExecutionNotifications: obstacles.map(({ text }) => ({ level: 'error', message: messageOf(text) })),
      },
    ],
    results,
  };
  return `${JSON.stringify({ $schema: SCHEMA, version: '2.1.0', runs: [run] }, undefined, 2)}\n`;
}

const isFailure = (rule: string): rule is FailureName => FAILURE_NAMES.some((name) => name === rule);

function ruleOf(id: Check['rule'], texts: FailureTexts): object {
  if (!isFailure(id)) return { id, shortDescription: { text: TITLES[id] } };
  const { title, action, rule } = texts[id] ?? FAILURE_TEXTS[id];
  return {
    id,
    shortDescription: { text: title },
    fullDescription: { text: `${action} The application survives if ${rule}.` },
  };
}

function resultOf({ rule, name, subject, status, text }: Check, { file, line }: SourceLocation): object {
  const uri = file.split('/').map(encodeURIComponent).join('/');
  return {
    ruleId: rule,
    level: LEVELS[status],
    message: messageOf(`${subject}${status === 'not-judged' ? ' was not judged' : ''}: ${text}`),
    locations: [{ physicalLocation: { artifactLocation: { uri }, region: { startLine: line } } }],
    // GitHub reads only this key. By default it hashes the line, which several workloads can share.
    partialFingerprints: {
      primaryLocationLineHash: `${bytesToHex(sha256(utf8ToBytes(`${name} ${subject}`))).slice(0, 16)}:1`,
    },
  };
}

/** In a SARIF message, brackets make links and braces make placeholders. */
const messageOf = (text: string) => ({ text: text.replace(/[\\[\]]/g, '\\$&').replace(/[{}]/g, '$&$&') });
