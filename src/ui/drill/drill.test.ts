import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readApplication } from '../../drill/application/read.ts';
import { imageYaml } from '../../cli/terminal/samples/image.ts';
import { seal } from '../../lib/sealed-text.ts';
import {
  filesWithCredentials,
  MAX_DRILL_LINK_BYTES,
  parseKeptDrills,
  sealDrill,
  unsealDrill,
} from './stored-manifests.ts';
import { SAMPLE_SHOP } from './sample-shop.ts';
import { pathChoices, pickedInput, withOwnImages, valuesChoices, withOnlyChart } from './sources.ts';
import { fromTabJson, toTabJson } from './tab-json.ts';
import { stripInWords } from './words.ts';

const fixture = (name: string): string => readFileSync(`src/ui/drill/fixtures/${name}`, 'utf8');

describe('stored manifests', () => {
  it('reads the first version of links and of kept manifests', () => {
    const input = { files: { 'app/web.yaml': 'kind: Service # café\n' }, paths: ['app'], only: ['zone'], seed: 7 };
    expect(unsealDrill(fixture('link-1.txt'))).toEqual(input);
    expect(parseKeptDrills(fixture('kept-1.json'))).toMatchObject([{ input }]);
    expect(parseKeptDrills('{')).toEqual([]);
  });

  it("stores a run's inputs once, however many cells show it", () => {
    const inputs = ['manifests'];
    const state = { cells: [{ inputs }, { inputs: ['other'] }, { inputs }], numbers: [[0], 1, null] };
    expect(toTabJson(state).match(/manifests/g)).toHaveLength(1);
    expect(fromTabJson(toTabJson(state))).toEqual(state);
  });

  it('keeps the Kubernetes version in a link', () => {
    const input = { ...SAMPLE_SHOP, kubernetesVersion: '1.36' } as const;
    expect(unsealDrill(sealDrill(input) ?? '')).toEqual(input);
  });

  it('makes only links that it can open', () => {
    expect(unsealDrill(sealDrill(SAMPLE_SHOP) ?? '')).toEqual(SAMPLE_SHOP);
    expect(sealDrill({ files: { a: 'é'.repeat(MAX_DRILL_LINK_BYTES / 2) } })).toBeUndefined();
  });

  it.each([
    [fixture('link-1.txt').slice(0, 40), 'is incomplete'],
    [seal('{}', { label: '2' }), 'a newer version'],
    [seal('{"files":{"a":1}}', { label: '1' }), 'contains no manifests'],
    ['shpo', 'There is no sample "shpo"'],
  ])('names the mistake of the link %s', (link, message) => expect(() => unsealDrill(link)).toThrow(message));

  it('finds the files that may hold passwords outside of Secrets', () => {
    const secret = { a: '# kind: Secret', b: 'DB_PASSWORD', 'db.tgz': '' };
    expect(filesWithCredentials({ ...SAMPLE_SHOP.files, ...secret })).toEqual(Object.keys(secret));
  });
});

describe('the files of a drill', () => {
  it("keeps a dropped folder's name for the patch, unless it is the repository", () => {
    const input = pickedInput(new Map([['k8s/a', '']]));
    expect(unsealDrill(sealDrill(input) ?? '')).toEqual({ files: { a: '' }, folder: 'k8s/' });
    expect(pickedInput(new Map([['shop/k8s/a', '']]), ['shop/.git'])).toEqual({ files: { 'k8s/a': '' } });
  });

  it('cuts only a folder that holds all files, and leaves out binary ones', () => {
    const paths = (files: Record<string, string>) => Object.keys(pickedInput(new Map(Object.entries(files))).files);
    expect(paths({ 'k8s/a': '', 'k8s/base/b': '', 'k8s/logo': '\0' })).toEqual(['a', 'base/b']);
    expect(paths({ 'base/a': '', 'prod/b': '' })).toEqual(['base/a', 'prod/b']);
  });

  it('keeps templates, so that the drill can name them', async () => {
    const picked = {
      ...SAMPLE_SHOP.files,
      'api.yaml.tpl': 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {{ name }}\n',
    };
    const files = pickedInput(new Map(Object.entries(picked))).files;
    expect((await readApplication({ files })).unjudged).toMatchObject([{ file: 'api.yaml.tpl' }]);
  });

  it('selects a lone chart, offers its values files, and keeps the choice in a link', () => {
    const files = {
      'shop/Chart.yaml': 'apiVersion: v2',
      'shop/charts/db.tgz': '\0\udc8b',
      'shop/templates/a.yaml': 'apiVersion: v1',
      'shop/values.yaml': '',
      'shop/prod.yaml': '',
    };
    const input = withOnlyChart({ files: pickedInput(new Map(Object.entries(files))).files });
    expect(input).toEqual({ files, paths: ['shop'] });
    expect(valuesChoices(input)).toEqual(['shop/prod.yaml']);
    expect(withOnlyChart({ files: { ...files, ...SAMPLE_SHOP.files } }).paths).toBeUndefined();
    const chosen = { ...input, helm: { values: ['shop/prod.yaml'], set: ['a=1'] } };
    expect(unsealDrill(sealDrill(chosen) ?? '')).toEqual(chosen);
  });

  it('offers folders and plain manifests as environments', () => {
    const paths = ['eu/kustomization.yaml', 'eu/patch.yaml', 'plain/a.yaml', 'b.yaml', 'README.md', 'drill.yaml'];
    const files = Object.fromEntries(paths.map((path) => [path, 'apiVersion: v1']));
    expect(pathChoices(files)).toEqual(['eu', 'plain', 'b.yaml', 'plain/a.yaml']);
  });

  it("takes the costs of the user's own image", async () => {
    const files = { 'shop.yaml': SAMPLE_SHOP.files['shop.yaml'] ?? '' };
    const own = imageYaml.replace('team/shop:1.0', 'shop:2.1').replace(/# (?=request:|login:)/g, '');
    const laptop = new Map(Object.entries({ 'own.yaml': own, 'image.yaml': imageYaml, 'bad.yaml': 'image: [' }));
    const all = withOwnImages(files, laptop);
    expect(filesWithCredentials(all)).toEqual([]);
    expect((await readApplication({ files: all })).workloads).toMatchObject([{ costsKnown: true }]);
  });

  it('drills an image with routes, using a stand-in that responds on every path', async () => {
    const own = `${imageYaml.replace('team/shop:1.0', 'shop:2.1')}routes: {/ready: ok}\ncounters: {hits: memory}\n`;
    const files = withOwnImages({ 'shop.yaml': SAMPLE_SHOP.files['shop.yaml'] ?? '' }, new Map([['own.yaml', own]]));
    expect(files['drill.yaml']).toContain('startup: 3s');
    expect(files['drill.yaml']).not.toContain('responses');
    expect((await readApplication({ files })).workloads).toHaveLength(1);
  });
});

describe('the words of a result', () => {
  it('tells a strip in words', () => {
    const bars = [0, 3, 1, 0].map((failed) => ({ served: 4 - failed, slow: 0, failed }));
    expect(stripInWords({ seconds: 40, bars })).toBe('Requests over 40 s: 12 served, 4 failed between 10 s and 30 s');
  });
});
