import type { Command } from '../command.ts';
import { create } from './create.ts';
import { dependency } from './dependency.ts';
import { env } from './env.ts';
import { get } from './get.ts';
import { history } from './history.ts';
import { install } from './install.ts';
import { lint } from './lint.ts';
import { list } from './list.ts';
import { packageCommand } from './package.ts';
import { pull } from './pull.ts';
import { repo } from './repo.ts';
import { rollback } from './rollback.ts';
import { search } from './search.ts';
import { show } from './show.ts';
import { status } from './status.ts';
import { template } from './template.ts';
import { test } from './test.ts';
import { uninstall } from './uninstall.ts';
import { upgrade } from './upgrade.ts';
import { version } from './version.ts';

export const ROOT: Command = {
  name: 'helm',
  short: `Helm installs applications from charts and keeps a history of each release. Try this:

  helm repo add kubarium https://charts.kubarium.example
  helm install demo kubarium/web`,
  subcommands: [
    { name: 'completion', short: 'print a completion script; Tab already works in this terminal' },
    create,
    dependency,
    env,
    get,
    history,
    install,
    lint,
    list,
    packageCommand,
    { name: 'plugin', short: 'manage plugins' },
    pull,
    { name: 'push', short: 'upload a chart to a registry' },
    { name: 'registry', short: 'log in to a registry' },
    repo,
    rollback,
    search,
    show,
    status,
    template,
    test,
    uninstall,
    upgrade,
    { name: 'verify', short: "check a chart's signature" },
    version,
  ],
};
