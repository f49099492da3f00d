// The text of /etc/nginx/nginx.conf. People read it to see what the controller has understood. Models nginx.tmpl.
import type { Location, Server } from './configuration.ts';
import type { Configuration } from './proxy.ts';
import { retryConditions } from './retries.ts';
import { backendProtocolOf, isOn, listOf } from './settings.ts';

const block = (head: string, lines: readonly string[]): readonly string[] => [
  `${head} {`,
  ...lines.map((line) => (line === '' ? '' : `\t${line}`)),
  '}',
];

export function nginxConf({ servers, settings, addHeaders, setHeaders }: Configuration): string {
  const quoted = (directive: string, headers: Readonly<Record<string, string>>): readonly string[] =>
    Object.entries(headers).map(([name, value]) => `${directive} ${name} "${value}";`);
  const http = [
    'lua_package_path "/etc/nginx/lua/?.lua;;";',
    '',
    'keepalive_timeout 75s;',
    'keepalive_requests 1000;',
    '',
    '# Custom headers for response',
    ...quoted('add_header', addHeaders),
    '',
    `server_tokens ${isOn(settings, 'server-tokens') ? 'on' : 'off'};`,
    ...(isOn(settings, 'server-tokens') ? [] : ['more_clear_headers Server;']),
    '',
    `log_format upstreaminfo ${isOn(settings, 'log-format-escape-json') ? 'escape=json ' : ''}'${settings['log-format-upstream'] ?? ''}';`,
    isOn(settings, 'disable-access-log') ? 'access_log off;' : 'access_log /var/log/nginx/access.log upstreaminfo;',
    'error_log /var/log/nginx/error.log notice;',
    '',
    ...block('upstream upstream_balancer', [
      'server 0.0.0.1; # placeholder',
      '',
      ...block('balancer_by_lua_block', ['balancer.balance()']),
      '',
      'keepalive 320;',
    ]),
    '',
    ...quoted('proxy_set_header', setHeaders),
    ...[...servers].flatMap(([name, server]) => serverBlock(name, server)),
  ];
  const main = [
    '# setup custom paths that do not require root access',
    'pid /tmp/nginx/nginx.pid;',
    '',
    'daemon off;',
    'worker_processes 4;',
    'worker_shutdown_timeout 240s ;',
    '',
    ...block('events', ['multi_accept on;', 'worker_connections 16384;', 'use epoll;']),
    '',
    ...block('http', http),
  ];
  return `${main.join('\n')}\n`;
}

function serverBlock(name: string, { locations, redirectTo, clients }: Server): readonly string[] {
  const isDefault = name === '_' ? 'default_server reuseport backlog=4096 ' : '';
  return [
    '',
    `## start server ${name}`,
    ...block('server', [
      `server_name ${name} ;`,
      '',
      `listen 80 ${isDefault};`,
      `listen 443 ${isDefault}ssl;`,
      '',
      'set $proxy_upstream_name "-";',
      '',
      ...block('ssl_certificate_by_lua_block', ['certificate.call()']),
      ...(clients === undefined ? [] : ['', ...clientLines(clients)]),
      ...(redirectTo === undefined ? [] : ['', `return 308 $scheme://${redirectTo}$request_uri;`]),
      ...locations.flatMap((location) => ['', ...locationBlock(location)]),
    ]),
    `## end server ${name}`,
  ];
}

function clientLines({ authorities, settings }: NonNullable<Server['clients']>): readonly string[] {
  if (authorities === undefined) return ['return 403;'];
  const file = (settings['auth-tls-secret'] ?? '').replace('/', '-');
  const page = settings['auth-tls-error-page'];
  return [
    `ssl_client_certificate                  /etc/ingress-controller/ssl/ca-${file}.pem;`,
    `ssl_verify_client                       ${settings['auth-tls-verify-client'] ?? 'on'};`,
    `ssl_verify_depth                        ${settings['auth-tls-verify-depth'] ?? '1'};`,
    ...(page === undefined ? [] : [`error_page 495 496 = ${page};`]),
  ];
}

const PASS: Readonly<Record<string, string>> = {
  AUTO_HTTP: 'proxy_pass $scheme://upstream_balancer;',
  FCGI: 'fastcgi_pass upstream_balancer;',
  GRPC: 'grpc_pass grpc://upstream_balancer;',
  GRPCS: 'grpc_pass grpcs://upstream_balancer;',
  HTTPS: 'proxy_pass https://upstream_balancer;',
};

function locationBlock(location: Location): readonly string[] {
  const { path, exact, pattern, settings, namespace, ingress, service, port, backend } = location;
  const head = pattern !== undefined ? `location ~* "^${path}"` : exact ? `location = ${path}` : `location ${path}`;
  const rewrite = settings['rewrite-target'];
  const ranges = listOf(settings['allowlist-source-range'] ?? settings['whitelist-source-range']);
  return block(head, [
    `set $namespace      "${namespace}";`,
    `set $ingress_name   "${ingress}";`,
    `set $service_name   "${service}";`,
    `set $service_port   "${port}";`,
    `set $location_path  "${path}";`,
    `set $proxy_upstream_name "${backend?.name ?? 'upstream-default-backend'}";`,
    '',
    ...(location.denied === undefined ? [] : [`# Location denied. Reason: ${location.denied}`, 'return 503;', '']),
    ...(ranges.length === 0 ? [] : [...ranges.map((range) => `allow ${range};`), 'deny all;', '']),
    ...(location.passwords === undefined
      ? []
      : [
          `auth_basic "${settings['auth-realm'] ?? ''}";`,
          `auth_basic_user_file /etc/ingress-controller/auth/${namespace}-${ingress}.passwd;`,
          '',
        ]),
    `client_max_body_size                    ${settings['proxy-body-size'] ?? ''};`,
    '',
    'proxy_set_header Host                   $best_http_host;',
    'proxy_set_header X-Request-ID           $req_id;',
    'proxy_set_header X-Real-IP              $remote_addr;',
    'proxy_set_header X-Forwarded-For        $remote_addr;',
    'proxy_set_header X-Forwarded-Host       $best_http_host;',
    'proxy_set_header X-Forwarded-Port       $pass_port;',
    'proxy_set_header X-Forwarded-Proto      $pass_access_scheme;',
    'proxy_set_header X-Forwarded-Scheme     $pass_access_scheme;',
    'proxy_set_header X-Scheme               $pass_access_scheme;',
    '',
    `proxy_connect_timeout                   ${settings['proxy-connect-timeout'] ?? ''}s;`,
    `proxy_read_timeout                      ${settings['proxy-read-timeout'] ?? ''}s;`,
    `proxy_next_upstream                     ${retryConditions(settings).join(' ')};`,
    `proxy_next_upstream_timeout             ${settings['proxy-next-upstream-timeout'] ?? '0'};`,
    `proxy_next_upstream_tries               ${settings['proxy-next-upstream-tries'] ?? ''};`,
    '',
    ...(settings['configuration-snippet'] ?? '').split('\n').filter((line) => line.trim() !== ''),
    ...(rewrite === undefined ? [] : [`rewrite "(?i)${path}" ${rewrite} break;`]),
    PASS[backendProtocolOf(settings)] ?? 'proxy_pass http://upstream_balancer;',
    '',
    'proxy_redirect                          off;',
  ]);
}
