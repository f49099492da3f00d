import { hasFeature } from '../../../api/features.ts';
import { Glob } from '../../../lib/glob.ts';
import { defaultApiVersions } from '../chart/capabilities.ts';
import type { Manifest, Rendered } from '../chart/chart.ts';
import { InvalidManifestError, manifestText } from '../chart/manifests.ts';
import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { failWith, messageOf } from '../failure.ts';
import { INSTALL_FLAGS, readDryRun, UNSUPPORTED_DEPLOY_FLAGS } from '../release/flags.ts';
import { adopt, releaseTargets } from '../release/objects.ts';
import { pendingRelease, renderPlan, type Plan } from '../release/prepare.ts';
import { writeFile } from '../repository/files.ts';
import { planInstall } from './install.ts';

type Document = Pick<Manifest, 'source' | 'text'>;

export const template: Command = {
  name: 'template',
  short: "print a chart's manifests without installing them",
  usage: '[NAME] [CHART]',
  arity: [1, Infinity],
  flags: [
    ...INSTALL_FLAGS,
    { name: 'api-versions', short: 'a', type: 'slice', usage: 'more API versions for .Capabilities.APIVersions' },
    { name: 'include-crds', type: 'bool', usage: 'also print the files in crds/' },
    { name: 'is-upgrade', type: 'bool', usage: 'render as for an upgrade' },
    { name: 'kube-version', type: 'string', usage: 'the version for .Capabilities.KubeVersion' },
    { name: 'output-dir', type: 'string', usage: 'write the manifests to files in this folder' },
    { name: 'release-name', type: 'bool', usage: "add the release's name to the --output-dir path" },
    { name: 'show-only', short: 's', type: 'array', usage: 'print only this template, as in templates/service.yaml' },
    { name: 'skip-tests', type: 'bool', usage: 'leave out the test hooks' },
    { name: 'validate', type: 'bool', deprecated: "use '--dry-run=server' instead" },
  ],
  unsupportedFlags: UNSUPPORTED_DEPLOY_FLAGS,
  async run(context) {
    const { flags, out } = context;
    const dryRun = flags.changed('dry-run') ? readDryRun(context) : 'client';
    if (dryRun === 'none')
      throw new HelmError(`invalid dry-run value ("${flags.string('dry-run')}"). Must be "server" or "client"`);
    const plan = await planInstall(context, flags.bool('validate') ? 'server' : dryRun, 'release-name');
    const rendered = await render(context, plan);
    if (plan.dryRun === 'server') {
      const release = pendingRelease(context, plan, rendered);
      const targets = await releaseTargets(context, release, 'release');
      if (!flags.bool('is-upgrade'))
        await adopt(context, release, targets).catch(failWith('unable to continue with install'));
    }
    const manifests = [...(flags.bool('include-crds') ? rendered.crds : []), ...rendered.manifests];
    const hooks = rendered.hooks.filter(
      ({ events }) => !flags.bool('no-hooks') && !(flags.bool('skip-tests') && events.includes('test')),
    );
    const all = [...manifests, ...hooks];
    const selected = flags.list('show-only').flatMap((pattern) => select(all, pattern));
    // For --show-only, Helm splits its whole output again, which trims every document but the last.
    const resplit = (document: Document): Document => {
      const keepsEnd = document === all.at(-1) && hasFeature(context.client, 'HelmKeepsTrailingSpace');
      const text = keepsEnd && hooks.length > 0 ? document.text : document.text.trimEnd();
      return { ...document, text: keepsEnd ? `${text}\n` : text };
    };
    if (flags.string('output-dir') !== '') writeDocuments(context, plan.name, selected.length > 0 ? selected : all);
    else if (selected.length > 0) out(manifestText(selected.map(resplit)));
    else out(`${manifestText(manifests).trim()}\n${manifestText(hooks)}`);
  },
};

async function render(context: Context, plan: Plan): Promise<Rendered> {
  const { flags } = context;
  const kubeVersion = flags.string('kube-version');
  const apiVersions = [...defaultApiVersions(context.client), ...flags.list('api-versions')];
  try {
    return await renderPlan(context, plan, kubeVersion === '' ? { apiVersions } : { apiVersions, kubeVersion });
  } catch (error) {
    const message = messageOf(error);
    const isBeforeRendering = /^(?:values don't meet|invalid kube version)/.test(message);
    if (isBeforeRendering) throw error;
    if (!flags.bool('debug')) throw new HelmError(`${message}\n\nUse --debug flag to render out invalid YAML`);
    if (error instanceof InvalidManifestError) context.out(`${error.output.trim()}\n`);
    throw error;
  }
}

function select(documents: readonly Document[], pattern: string): Document[] {
  const glob = new Glob(pattern, 'paths');
  const matches = documents.filter(({ source }) => glob.test(source.slice(source.indexOf('/') + 1)));
  if (matches.length === 0) throw new HelmError(`could not find template ${pattern} in chart`);
  return matches;
}

function writeDocuments(context: Context, name: string, documents: readonly Document[]): void {
  const { flags, out } = context;
  const folder = flags.string('output-dir') + (flags.bool('release-name') ? `/${name}` : '');
  for (const source of new Set(documents.map((document) => document.source))) {
    const group = documents.filter((document) => document.source === source);
    writeFile(context, `${folder}/${source}`, manifestText(group));
    out(`wrote ${folder}/${source}\n`.repeat(group.length));
  }
  out('\n');
}
