import { describe, expect, it } from 'vitest';
import { packChart, unpackChart } from '../../cli/helm/chart/archive.ts';
import { list, str } from '../../cli/kubectl/object.ts';
import { base64ToText, textToBase64 } from '../../lib/base64.ts';
import { parseCertificate } from '../../lib/x509/issued-certificate.ts';
import { isKeyPair } from '../../lib/x509/key-pair.ts';
import { publicCertificate } from '../../lib/x509/public-authority.ts';
import { bareObject, deploymentWith, serviceWith, yamlStream } from '../application/manifests.testing.ts';
import { readApplication } from '../application/read.ts';
import { SHOP_CHART } from '../chart/chart.testing.ts';
import type { DrillInput } from '../result.ts';
import { CANARY, hasCanary } from './canary.testing.ts';
import { withoutSecrets } from './input.ts';

const ENCODED = textToBase64(CANARY);
const SHOP = yamlStream(deploymentWith('shop'), serviceWith('db', 5432));
const HEAD = 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: keys\n';
const secret = (fields: object, metadata = {}) => bareObject('v1', 'Secret', 'keys', fields, metadata);
const plain = (text: string): DrillInput => ({ files: { 'shop.yaml': SHOP, 'keys.yaml': text } });
const kustomized = (text: string, files = {}): DrillInput => ({
  files: { 'k/shop.yaml': SHOP, 'k/kustomization.yaml': `resources: [shop.yaml]\n${text}`, ...files },
});
const chartFiles = (body: string, values = '') => ({
  ...SHOP_CHART,
  'values.yaml': SHOP_CHART['values.yaml'] + values,
  'templates/keys.yaml': HEAD + body,
});
const FROM_VALUE = 'data:\n  a: {{ .Values.db.entry | b64enc }}\n';
const APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

const CASES: Record<string, DrillInput> = {
  data: plain(`${HEAD}data:\n  a: ${ENCODED} # was ${CANARY}\n`),
  'wrapped base64': plain(`${HEAD}data:\n  a: |\n    ${ENCODED.slice(0, 8)}\n    ${ENCODED.slice(8)}\n`),
  'a file with CRLF': plain(
    `${HEAD}stringData:\n  a: |\n    user: x\n    word: ${CANARY}\ntype: Opaque\n`.replaceAll('\n', '\r\n'),
  ),
  'folded and escaped text': plain(`${HEAD}stringData:\n  a: >-\n    x\n    ${CANARY}\n  b: 'it''s ${CANARY}'\n`),
  'a List in JSON': plain(
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [secret({ data: { a: ENCODED } })] }),
  ),
  'a SecretList': plain(
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'SecretList',
      items: [{ metadata: { name: 'a' }, data: { a: ENCODED } }],
    }),
  ),
  'an older value in an annotation': plain(
    yamlStream(
      secret({}, { annotations: { [APPLIED]: JSON.stringify(secret({ stringData: { a: `${CANARY}\n` } })) } }),
    ),
  ),
  'a copy in a ConfigMap': plain(
    yamlStream(
      secret({ data: { a: ENCODED } }),
      bareObject('v1', 'ConfigMap', 'c', { data: { a: `x\ny ${CANARY}\n` } }),
    ),
  ),
  'copies in a command and a custom resource': plain(
    yamlStream(
      secret({ data: { a: ENCODED } }),
      deploymentWith('api', { args: [`--key=${CANARY}`], livenessProbe: { exec: { command: ['ping', CANARY] } } }),
      bareObject('example.com/v1', 'Database', 'c', { spec: { login: CANARY } }),
    ),
  ),
  'plain text in a List': plain(
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [secret({ stringData: { a: CANARY } })] }),
  ),
  literals: kustomized(`secretGenerator:\n- name: keys\n  literals:\n  - a=${CANARY}\n`),
  'generator files': kustomized('secretGenerator:\n- { name: keys, envs: [keys], files: [b=b.txt] }\n', {
    'k/keys': `A=1${CANARY}\r\n`,
    'k/b.txt': `2${CANARY}\nmore\n`,
  }),
  'a patch': kustomized(
    `secretGenerator: [{ name: keys, literals: [a=b] }]\npatches:\n- target: { kind: Secret }\n  patch: |\n    - { op: replace, path: /data/a, value: ${ENCODED} }\n`,
  ),
  'files that the drill skips': kustomized('', {
    '.env': `A=${CANARY}\n`,
    'k/old.yaml': `${HEAD}stringData:\n  a: 2${CANARY}\n b: [`,
  }),
  'default values': { files: chartFiles(FROM_VALUE, `db:\n  entry: ${CANARY}\n`) },
  'encoded values': { files: chartFiles('data:\n  a: {{ .Values.entry }}\n', `entry: ${ENCODED}\n`) },
  'values files': {
    files: { ...chartFiles(FROM_VALUE), 'a.yaml': `db: { entry: 1${CANARY} }`, 'b.yaml': `db: { entry: 2${CANARY} }` },
    helm: { values: ['a.yaml'] },
  },
  overrides: { files: chartFiles(FROM_VALUE), helm: { set: [`scale=2,db.entry=${CANARY}`] } },
  'a literal in a template': { files: chartFiles(`stringData:\n  a: ${CANARY}\n  b: {{ .Release.Name }}\n`) },
  'a hashed password': {
    files: chartFiles('stringData:\n  a: {{ sha256sum .Values.password }}\n', `password: ${CANARY}\n`),
  },
  'a packed chart': {
    files: { 'a.tgz': packChart('shop', new Map(Object.entries(chartFiles(FROM_VALUE, `db: { entry: ${CANARY} }`)))) },
    paths: ['a.tgz'],
  },
};

const textsOf = ({ files, helm }: DrillInput) => [
  helm,
  Object.entries(files).map(([path, text]) => (path.endsWith('.tgz') ? [...unpackChart(text)] : text)),
];

/** The Secret as the cluster gets it. */
async function appliedValues(input: DrillInput): Promise<Record<string, string>> {
  const { data = {}, stringData } = (await readApplication(input)).applied.find(({ kind }) => kind === 'Secret') ?? {};
  const decoded = Object.entries(data as object).map(([key, text]) => [key, base64ToText(String(text))] as const);
  return { ...Object.fromEntries(decoded), ...(stringData as object) };
}

describe("a Secret's values", () => {
  it.each(Object.entries(CASES))('reach neither the cluster nor a link: %s', async (_, input) => {
    expect(hasCanary(textsOf(input)) || hasCanary(JSON.stringify(input).replace(/\\n +/g, ''))).toBe(true);
    const { files: _files, secrets: _secrets, objects: _objects, ...application } = await readApplication(input);
    const workloads = application.workloads.map(({ object: _object, ...workload }) => workload);
    expect(hasCanary({ ...application, workloads })).toBe(false);

    const shared = withoutSecrets(input).input;
    expect(hasCanary(textsOf(shared))).toBe(false);
    expect((await readApplication(shared)).applied.map(({ kind }) => kind)).toEqual(
      application.applied.map(({ kind }) => kind),
    );
    expect(shared.files['keys.yaml']?.split('\n').length).toBe(input.files['keys.yaml']?.split('\n').length);
    expect(withoutSecrets(shared).input).toEqual(shared);
  });

  it('stay out of error messages', async () => {
    const errors = [
      plain(`${HEAD}data:\n  a: a$${CANARY}\n`),
      kustomized(`secretGenerator:\n- name: keys\n  literals: [a=${CANARY}, b]\n`),
      { files: chartFiles('{{ fail .Values.password }}', `password: ${CANARY}\n`) },
    ].map((input) => readApplication(input).then(() => 'accepted', String));
    for (const error of await Promise.all(errors)) expect(error).toMatch(/^DrillInputError(?!.*Canary)/s);
  });

  it('stay equal, and keep what the manifests reveal anyway', async () => {
    const stringData = {
      word: CANARY,
      url: `postgres://shop:${CANARY}@db.default.svc:5432/ledger?ssl=true`,
      host: 'db',
      port: '5432',
    };
    const input = plain(
      yamlStream(secret({ stringData }), deploymentWith('db', { env: [{ name: 'A', value: CANARY }] })),
    );
    for (const given of [input, withoutSecrets(input).input]) {
      const { word = '', ...others } = await appliedValues(given);
      expect(others).toEqual({
        ...stringData,
        word: undefined,
        url: `postgres://shop:${word}@db.default.svc:5432/kubarium-redacted-2?ssl=true`,
      });
      const [container] = list((await readApplication(given)).applied.at(-2), 'spec', 'template', 'spec', 'containers');
      expect(str(container, 'env', 0, 'value')).toBe(word);
    }
  });

  it("don't break the settings that they happen to equal", async () => {
    const stringData = { host: '10.20.30.40', pull: 'IfNotPresent', region: 'eu-west-1', workers: '4' };
    const egress = [{ to: [{ ipBlock: { cidr: '10.20.30.40/32' } }] }];
    const files = {
      'a.yaml': yamlStream(
        secret({ stringData }),
        bareObject('networking.k8s.io/v1', 'NetworkPolicy', 'out', { spec: { podSelector: {}, egress } }),
        deploymentWith('shop', { imagePullPolicy: 'IfNotPresent' }, { nodeSelector: { region: 'eu-west-1' } }),
      ),
      'drill.yaml': 'format: kubarium-drill/1\nmachines:\n  workers: 4\n',
    };
    expect(withoutSecrets({ files }).input.files).toEqual(files);
    expect(JSON.stringify((await readApplication({ files })).applied)).not.toContain('redacted');
  });

  it('stay valid in typed Secrets', async () => {
    const { certificate, key } = publicCertificate(['shop.test'], 2e15);
    const login = { username: 'robot', password: CANARY, auth: textToBase64(`robot:${CANARY}`) };
    const config = JSON.stringify({ auths: { 'registry.test': login } });
    const input = plain(
      yamlStream(
        secret({ stringData: { key }, data: { crt: textToBase64(certificate), config: textToBase64(config) } }),
      ),
    );
    for (const given of [input, withoutSecrets(input).input]) {
      const values = await appliedValues(given);
      expect(values['key']).not.toBe(key);
      expect(isKeyPair(values['crt'] ?? '', values['key'] ?? '')).toBe(true);
      expect(parseCertificate(values['crt'] ?? '').alternativeNames.dnsNames).toEqual(['shop.test']);
      const field = (name: string) => str(JSON.parse(values['config'] ?? ''), 'auths', 'registry.test', name);
      expect(base64ToText(field('auth'))).toBe(`${field('username')}:${field('password')}`);
      expect(hasCanary(values)).toBe(false);
    }
  });

  it('leave the rest of a chart alone when they are common words', async () => {
    const input = { files: chartFiles('stringData:\n  a: {{ .Values.entry }}\n', 'entry: enabled\n') };
    const { files } = withoutSecrets(input).input;
    expect(files).toEqual({
      ...input.files,
      'values.yaml': `${SHOP_CHART['values.yaml']}entry: kubarium-redacted-1\n`,
    });
  });

  it('make a model a stand-in if they are its configuration', async () => {
    const nginx = deploymentWith(
      'shop',
      { image: 'nginx' },
      { volumes: [{ name: 'a', secret: { secretName: 'keys' } }] },
    );
    const isStandIn = async (a: string) =>
      (await readApplication({ files: { 'a.yaml': yamlStream(nginx, secret({ stringData: { a } })) } })).workloads[0]
        ?.standIn;
    expect([await isStandIn(CANARY), await isStandIn('server { listen 80; }')]).toEqual([false, true]);
  });
});
