import { expect, it } from 'vitest';
import { stopsServer } from '../../images/custom/stop-commands.ts';
import { shopFiles } from '../shop.testing.ts';
import { readApplication } from './read.ts';

const config =
  '{ apiVersion: v1, kind: ConfigMap, metadata: { name: site }, data: { conf: "fastcgi_pass 127.0.0.1:9000;" } }';
const ports = [{ containerPort: 9000 }];

it.each([
  ['an upstream flag', { args: ['--upstream', 'http://localhost:9000'] }, { name: 'app', ports }, 'app'],
  ['a mounted configuration', { volumeMounts: [{ name: 'site', mountPath: '/etc/site' }] }, { name: 'php' }, 'php'],
  ['a proxy image', { image: 'envoyproxy/envoy' }, { name: 'app', ports }, 'app'],
  ['an exporter beside a proxy', { image: 'nginx' }, { name: 'exporter', ports }, 'shop'],
  ['a database sidecar', { env: [{ name: 'DB', value: '127.0.0.1:9000' }] }, { name: 'db', ports }, 'shop'],
])('finds the application container with %s', async (_, container, sidecar, expected) => {
  const pod = { volumes: [{ name: 'site', configMap: { name: 'site' } }] };
  const files = shopFiles({ container, pod, sidecars: [{ image: 'example.com/other', ...sidecar }] });
  const { workloads } = await readApplication({ files: { ...files, 'site.yaml': `# A site\n${config}` } });
  expect(workloads[0]?.container).toBe(expected);
});

it('tells the commands that stop a server from those that do not', () => {
  const stopping = [
    '/usr/sbin/nginx -s quit',
    'apachectl graceful-stop',
    'redis-cli -p 6379 SHUTDOWN',
    'pkill node',
    'curl -X POST localhost:15000/quitquitquit',
  ];
  const others = [
    'nginx -s reload',
    'kill -0 1',
    'kill -s SIGUSR1 1',
    'echo stop',
    'touch /tmp/shutdown',
    'curl localhost/drain',
  ];
  expect([...stopping, ...others].filter(stopsServer)).toEqual(stopping);
});
