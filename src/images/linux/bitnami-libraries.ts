/** Functions for scripts that Bitnami's charts put beside its images. All files have all functions. */
const LIBRARY = `#!/bin/bash
log() { printf '%s %s\\n' "$(date +%T)" "$*" >&2; }
info() { log "INFO  ==> $*"; }
warn() { log "WARN  ==> $*"; }
error() { log "ERROR ==> $*"; }
debug() { if is_boolean_yes "\${BITNAMI_DEBUG:-no}"; then log "DEBUG ==> $*"; fi; }
is_boolean_yes() { case "\${1:-}" in 1|[yY]|[yY][eE][sS]|[tT][rR][uU][eE]) return 0;; esac; return 1; }
is_empty_value() { [ -z "\${1:-}" ]; }
is_int() { case "\${1:-}" in ''|*[!0-9-]*) return 1;; esac; }
is_dir_empty() { [ ! -d "$1" ] || [ -z "$(ls -A "$1")" ]; }
is_mounted_dir_empty() { is_dir_empty "$1"; }
ensure_dir_exists() { mkdir -p "$1"; }
am_i_root() { [ "$(id -u)" = 0 ]; }
get_machine_ip() { hostname -i; }
retry_while() {
  tries=0
  until eval "$1"; do
    tries=$((tries + 1))
    [ "$tries" -ge "\${2:-12}" ] && return 1
    sleep "\${3:-5}"
  done
}
get_sematic_version() { echo "$1" | cut -d. -f"$2"; }
replace_in_file() { sed -i -E "s|$2|$3|g" "$1"; }
remove_in_file() { sed -i -E "/$2/d" "$1"; }
`;

const NAMES =
  'libos liblog libvalidations libversion libfile libfs libnet libservice mongodb-env redis-env mysql-env mariadb-env postgresql-env rabbitmq-env kafka-env wordpress-env';

export const BITNAMI_FILES: Readonly<Record<string, string>> = Object.fromEntries(
  NAMES.split(' ').map((name) => [`/opt/bitnami/scripts/${name}.sh`, LIBRARY]),
);
