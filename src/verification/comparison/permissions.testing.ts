// Generates Roles and bindings, then requests from their subjects: access reviews, reads, writes, grants and impersonation.
import type { Random } from '../../sim/env.ts';
import { create, pick, some, type ScenarioGenerator, type Step } from './steps.testing.ts';

type User = NonNullable<Step['user']>;

const RBAC_GROUP = 'rbac.authorization.k8s.io';
const RBAC = `/apis/${RBAC_GROUP}/v1`;
const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];
const URLS = ['/logs', '/logs/*', '/logs/a', '/log*', '/metrics', '*'];
const DIRECTORY_GROUP = 'CN=dev,OU=people';
/** Resources by API group, with the wildcards that do and don't work. */
const RESOURCES: Readonly<Record<string, readonly string[]>> = {
  '': ['configmaps', 'services', 'pods', 'pods/status', 'pods/log', 'pods/*', '*/status', 'Pods', 'namespaces', '*'],
  apps: ['deployments', 'deployments/scale', '*/scale', '*'],
  [RBAC_GROUP]: ['roles', 'clusterroles', 'rolebindings', 'clusterrolebindings', '*'],
};

class Scenario {
  readonly #random: Random;
  readonly #id: string;
  readonly #namespaces: readonly string[];
  readonly #roles: readonly string[];
  readonly #users: readonly User[];

  constructor(random: Random, id: string) {
    this.#random = random;
    this.#id = id;
    this.#namespaces = [id, `${id}-other`];
    this.#roles = [`${id}-one`, `${id}-two`, `${id}-sum`];
    this.#users = [
      { name: `${id}-alice`, groups: [] },
      { name: `${id}-alice`, groups: [`${id}-dev`] },
      { name: `${id}-bob`, groups: [`${id}-dev`] },
      { name: `system:serviceaccount:${id}:robot`, groups: ['system:serviceaccounts', `system:serviceaccounts:${id}`] },
    ];
  }

  setup(): Step[] {
    const id = this.#id;
    const [one = '', two = '', sum = ''] = this.#roles;
    const part = (name: string): object => ({ name, labels: { [id]: this.#pick(['in', 'in', 'out']) } });
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { [id]: 'in' } }] };
    const bindings = [one, two, sum, `${id}-extra`].flatMap((name) => [
      create(`${RBAC}/namespaces/${id}/rolebindings`, name, this.#binding(true)),
      ...(this.#random.chance(1, 2) ? [create(`${RBAC}/clusterrolebindings`, name, this.#binding(false))] : []),
    ]);
    // The real server lists several missing roles in a random order, so only one binding may dangle.
    const dangling = {
      ...this.#binding(true),
      roleRef: { kind: this.#pick(['Role', 'ClusterRole']), name: 'missing' },
    };
    return [
      ...this.#namespaces.map((name) => create('/api/v1/namespaces', name)),
      create(`/api/v1/namespaces/${id}/configmaps`, one),
      ...[one, two].map((name) => create(`${RBAC}/clusterroles`, name, { metadata: part(name), ...this.#role(false) })),
      create(`${RBAC}/clusterroles`, sum, { aggregationRule, ...this.#role(false) }),
      ...this.#roles.map((name) => create(`${RBAC}/namespaces/${id}/roles`, name, this.#role(true))),
      ...bindings,
      ...(this.#random.chance(1, 4) ? [create(`${RBAC}/namespaces/${id}/rolebindings`, 'dangling', dangling)] : []),
    ];
  }

  request(): Step {
    const make = this.#pick([this.#review, this.#read, this.#write, this.#grant, this.#grant, this.#impersonation]);
    return { user: this.#pick(this.#users), ...make.call(this) };
  }

  #pick<T>(choices: readonly T[]): T {
    return pick(this.#random, choices);
  }

  #namespace(): string {
    return this.#random.chance(1, 8) ? this.#pick(this.#namespaces) : this.#id;
  }

  #name(): string {
    return this.#pick([...this.#roles, 'new']);
  }

  #identities(): string[] {
    return [`${this.#id}-bob`, `${this.#id}-dev`, 'robot', DIRECTORY_GROUP, 'system:unauthenticated', 'read'];
  }

  #role(isNamespaced: boolean, maxRules = 5): object {
    return { rules: Array.from({ length: 1 + this.#random.below(maxRules) }, () => this.#rule(isNamespaced)) };
  }

  #rule(isNamespaced: boolean): object {
    const random = this.#random;
    const names = (choices: readonly string[]): object =>
      random.chance(1, 3) ? { resourceNames: some(random, [...choices, '*'], 3) } : {};
    if (!isNamespaced && random.chance(1, 8))
      return { verbs: some(random, ['get', 'post', '*'], 2), nonResourceURLs: some(random, URLS, 2) };
    if (random.chance(1, 6)) {
      const resources = ['users', 'groups', 'serviceaccounts', 'uids', 'userextras', 'userextras/scopes'];
      const apiGroups = some(random, ['', '', 'authentication.k8s.io', '*'], 2);
      return { verbs: ['impersonate'], apiGroups, resources: some(random, resources, 6), ...names(this.#identities()) };
    }
    const group = this.#pick(['', '', 'apps', RBAC_GROUP, RBAC_GROUP]);
    const verbs = group === RBAC_GROUP ? ['create', 'update', 'patch', 'get', 'escalate', 'bind'] : VERBS;
    return {
      verbs: some(random, [...verbs, '*'], 4),
      apiGroups: [random.chance(1, 6) ? '*' : group],
      resources: some(random, RESOURCES[group] ?? [], 4),
      ...names([...this.#roles, 'new', this.#id]),
    };
  }

  /** Only a RoleBinding names groups that other scenarios' users are in. */
  #binding(isNamespaced: boolean): object {
    const id = this.#id;
    const shared = isNamespaced ? ['system:authenticated', 'system:unauthenticated', DIRECTORY_GROUP] : [];
    const subjects = [
      ...[`${id}-alice`, `${id}-bob`, `${id}-dev`, '*', `system:serviceaccount:${id}:robot`].map((name) => ({
        kind: 'User',
        name,
      })),
      ...[`${id}-dev`, `${id}-alice`, '*', `system:serviceaccounts:${id}`, ...shared].map((name) => ({
        kind: 'Group',
        name,
      })),
      { kind: 'ServiceAccount', name: 'robot', namespace: this.#pick(this.#namespaces) },
      { kind: 'ServiceAccount', name: this.#pick(['robot', 'other']), ...(!isNamespaced && { namespace: id }) },
    ];
    const name = this.#random.chance(1, 6) ? this.#pick(['view', 'edit', 'admin']) : this.#pick(this.#roles);
    const isRole = isNamespaced && this.#roles.includes(name) && this.#random.chance(1, 2);
    return { roleRef: { kind: isRole ? 'Role' : 'ClusterRole', name }, subjects: some(this.#random, subjects, 4) };
  }

  #review(): Step {
    const group = this.#pick(Object.keys(RESOURCES));
    const [resource, subresource] = this.#pick(RESOURCES[group] ?? []).split('/');
    const verb = this.#pick([...VERBS, 'bind', 'escalate', '*']);
    const [namespace, name] = [this.#pick([this.#namespace(), this.#id, '']), this.#pick([this.#name(), ''])];
    const spec = this.#random.chance(1, 6)
      ? { nonResourceAttributes: { verb: this.#pick(['get', 'post']), path: this.#pick([...URLS, '/logs/a/b']) } }
      : { resourceAttributes: { group, resource, subresource, verb, namespace, name } };
    const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
    return { method: 'POST', path, body: { spec }, fields: ['status.allowed', 'status.evaluationError'] };
  }

  #read(): Step {
    const [namespace, name] = [`namespaces/${this.#namespace()}`, this.#name()];
    const selector = this.#pick([`metadata.name=${name}`, `metadata.name==${name}`, `metadata.name!=${name}`]);
    const path = this.#pick([
      `/api/v1/${namespace}`,
      `/api/v1/${namespace}/status`,
      `/api/v1/${namespace}/configmaps`,
      `/api/v1/${namespace}/configmaps/${name}`,
      `/api/v1/${namespace}/configmaps/${name}?watch=true`,
      `/api/v1/${namespace}/configmaps?fieldSelector=${selector}`,
      `/api/v1/configmaps?fieldSelector=${selector}&limit=1`,
      `/api/v1/${namespace}/pods/${name}/${this.#pick(['status', 'log'])}`,
      `/apis/apps/v1/${namespace}/deployments/${name}/scale`,
      `${RBAC}/${namespace}/roles/${name}`,
      `${RBAC}/clusterroles/${this.#pick(this.#roles)}`,
    ]);
    return { method: 'GET', path };
  }

  #write(): Step {
    const collection = `/api/v1/namespaces/${this.#namespace()}`;
    if (this.#random.chance(1, 4)) {
      const target = this.#pick([`/${this.#name()}?`, '?', `?fieldSelector=metadata.name=${this.#name()}&`]);
      return { method: 'DELETE', path: `${collection}/configmaps${target}dryRun=All` };
    }
    // Unlike a ConfigMap, a Service can be created by a PUT.
    return this.#random.chance(1, 2)
      ? this.#save(`${collection}/configmaps`, { apiVersion: 'v1', kind: 'ConfigMap' }, { data: { a: 'b' } })
      : this.#save(`${collection}/services`, { apiVersion: 'v1', kind: 'Service' }, { spec: { clusterIP: 'None' } });
  }

  #grant(): Step {
    const kind = this.#pick(['Role', 'Role', 'RoleBinding', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding']);
    const isNamespaced = !kind.startsWith('Cluster');
    const collection = `${RBAC}${isNamespaced ? `/namespaces/${this.#id}` : ''}/${kind.toLowerCase()}s`;
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] };
    const content = kind.endsWith('Binding') ? this.#binding(isNamespaced) : this.#role(isNamespaced, 2);
    if (kind.endsWith('Binding') && this.#random.chance(1, 6))
      Object.assign(content, { roleRef: { kind: 'ClusterRole', name: 'missing' } });
    const isAggregated = kind === 'ClusterRole' && this.#random.chance(1, 4);
    const type = { apiVersion: `${RBAC_GROUP}/v1`, kind };
    return this.#save(collection, type, isAggregated ? { aggregationRule, rules: [] } : content);
  }

  /** Writes an object that may or may not exist, with a POST, a PUT, a patch or server-side apply. */
  #save(collection: string, type: object, content: object): Step {
    const name = this.#name();
    const body = { ...type, metadata: { name }, ...content };
    const path = `${collection}/${name}?dryRun=All`;
    const apply = { 'content-type': 'application/apply-patch+yaml' };
    const metadata = this.#pick([{ labels: { a: 'b' } }, { finalizers: ['example.com/keep'] }]);
    return this.#pick<Step>([
      { method: 'POST', path: `${collection}?dryRun=All`, body },
      { method: 'PUT', path, body },
      { method: 'PATCH', path, body: this.#pick([content, { metadata }]) },
      { method: 'PATCH', path: `${path}&fieldManager=test&force=true`, body, headers: apply },
    ]);
  }

  #impersonation(): Step {
    const random = this.#random;
    const names = [...this.#users.map(({ name }) => name), 'system:anonymous', 'system:serviceaccount:No_Namespace:x'];
    const groups = [`${this.#id}-dev`, DIRECTORY_GROUP, 'system:unauthenticated', 'system:authenticated'];
    const headers = {
      'impersonate-user': this.#pick(names),
      ...(random.chance(1, 2) && { 'impersonate-group': some(random, groups, 2) }),
      ...(random.chance(1, 6) && { 'impersonate-uid': 'read' }),
      ...(random.chance(1, 6) && { 'impersonate-extra-scopes': some(random, ['read', 'read,write'], 2) }),
    };
    const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
    const step = random.chance(1, 2) ? this.#read() : { method: 'POST', path, body: {}, fields: ['status.userInfo'] };
    return { ...step, headers, ...(random.chance(1, 2) && { user: undefined }) };
  }
}

export const permissionsScenario: ScenarioGenerator = (random, id) => {
  const scenario = new Scenario(random, id);
  return [...scenario.setup(), ...Array.from({ length: 60 }, () => scenario.request())];
};
