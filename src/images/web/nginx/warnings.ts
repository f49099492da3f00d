// Finds the directives that change the answers of a real nginx, but not those of the model.
import { TABLES, type Directive } from './directives.ts';

const setOf = (names: string): ReadonlySet<string> => new Set(names.split(/\s+/));

/** Directives that only tune one of these are not listed: one warning for `gzip` covers `gzip_types`. */
const FEATURES =
  setOf(`acme_certificate add_after_body add_before_body add_trailer ancient_browser auth_delay auth_request autoindex_format
  client_max_body_size dav_methods disable_symlinks early_hints empty_gif expires fastcgi_cache fastcgi_catch_stderr fastcgi_hide_header
  fastcgi_intercept_errors fastcgi_split_path_info fastcgi_store flv geo geoip_city geoip_country geoip_org grpc_pass gunzip gzip gzip_static hash
  http2 image_filter internal ip_hash large_client_header_buffers least_conn least_time limit_conn limit_except limit_rate limit_req mail map max_headers max_ranges
  memcached_pass mirror modern_browser mp4 msie_refresh otel_trace perl perl_set post_action proxy_bind proxy_cache proxy_cookie_domain proxy_cookie_flags
  proxy_cookie_path proxy_limit_rate proxy_method proxy_next_upstream_tries proxy_pass_header proxy_redirect proxy_set_body proxy_ssl_certificate
  proxy_ssl_name proxy_ssl_verify proxy_store random random_index recursive_error_pages scgi_pass secure_link secure_link_secret
  server_name_in_redirect set_real_ip_from slice source_charset split_clients ssi ssl ssl_crl ssl_ocsp ssl_reject_handshake sticky stream sub_filter tunnel_pass
  userid uwsgi_pass valid_referers xslt_stylesheet`);

/** The model always behaves as with these values. */
const FIXED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    absolute_redirect: 'on',
    add_header_inherit: 'on',
    etag: 'on',
    merge_slashes: 'on',
    port_in_redirect: 'on',
    proxy_next_upstream: 'error timeout',
    proxy_pass_request_body: 'on',
    proxy_pass_request_headers: 'on',
    satisfy: 'all',
  }),
);

const OBEYED_IN_IF = setOf('break return rewrite set');

function missing({ name, words }: Directive, parent: string): string | undefined {
  const value = words.join(' ');
  if (parent === 'if' && !OBEYED_IN_IF.has(name)) return `"${name}" inside "if"`;
  if (parent === 'location' && name === 'location') return '"location" inside "location"';
  if ((FIXED.get(name) ?? value) !== value) return `"${name} ${value}"`;
  const isOn = (FEATURES.has(name) || name.startsWith('js_')) && value !== 'off' && value !== '0';
  return isOn ? `"${name}"` : undefined;
}

export function warningsOf(directives: readonly Directive[], parent = 'main'): readonly string[] {
  return directives.flatMap((directive) => {
    const { name, block = [], place } = directive;
    const what = missing(directive, parent);
    if (what !== undefined) return `Kubarium does not simulate ${what} and ignores it in ${place}`;
    return TABLES.has(name) ? [] : warningsOf(block, name);
  });
}
