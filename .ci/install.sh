# shellcheck shell=bash
# What the stages of .ci/run need beside JDK 25 and Maven 3.10. Each function finds or installs a program, or fails.
tools=${XDG_CACHE_HOME:-$HOME/.cache}/idempotent-ci

from_debian() {
  local root=()
  ((EUID == 0)) || root=(sudo -n)
  if ! { "${root[@]}" apt-get update && "${root[@]}" apt-get install -y --no-install-recommends "$@"; } >/dev/null; then
    echo "Install $1, and run this stage again." >&2
    return 1
  fi
}

# from_conda_forge PACKAGE VERSION VARIABLE
from_conda_forge() {
  if ! micromamba create --yes --quiet --prefix "$tools/$1" --override-channels --channel conda-forge "$1=$2"; then
    echo "Install micromamba, or install $1 $2 and set $3 to its path." >&2
    return 1
  fi
}

need_browser() {
  command -v chromium >/dev/null || from_debian chromium fonts-dejavu-core
}

# For the checks and tests of the browser client.
need_node() {
  node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null &&
    command -v npm >/dev/null && return
  [[ -x $tools/nodejs/bin/npm ]] || from_conda_forge nodejs 26 PATH || return
  PATH=$tools/nodejs/bin:$PATH
}

# The driver of Firefox comes from conda-forge, because Debian has none.
need_firefox_and_webkit() {
  command -v firefox >/dev/null || from_debian firefox-esr || return
  command -v WebKitWebDriver >/dev/null || from_debian webkit2gtk-driver || return
  { command -v xvfb-run && command -v xauth; } >/dev/null || from_debian xvfb xauth || return
  PATH=$PATH:$tools/geckodriver/bin
  command -v geckodriver >/dev/null || from_conda_forge geckodriver 0 PATH
}

# These packages start no service.
need_galera() {
  [[ -x /usr/sbin/mariadbd && -f /usr/lib/galera/libgalera_smm.so ]] || from_debian galera-4 mariadb-server-core
}

# The tests start a Prometheus of their own on loopback, and do not use the package's service.
need_prometheus() {
  { command -v prometheus && command -v promtool; } >/dev/null || from_debian prometheus
}

need_twemproxy() {
  [[ -x /usr/sbin/nutcracker ]] || from_debian nutcracker
}

need_mysql() {
  [[ -z ${MYSQLD:-} ]] || return 0
  MYSQLD=$tools/mysql-server/bin/mysqld
  [[ -x $MYSQLD ]] || from_conda_forge mysql-server 8.4 MYSQLD
}

# The tests start a broker of their own, and do not use the package's service.
need_rabbitmq() {
  [[ -x /usr/lib/rabbitmq/bin/rabbitmq-server ]] || from_debian rabbitmq-server
}

# For the MongoDB example, whose tests find mongod through the variable, and mongos beside it.
need_mongodb() {
  [[ -z ${MONGOD:-} ]] || return 0
  export MONGOD=$tools/mongodb/bin/mongod
  [[ -x $MONGOD ]] || from_conda_forge mongodb 8 MONGOD
}

need_release_tools() {
  local program
  for program in git gpg gpg-agent openssl perl unzip zip; do
    command -v "$program" >/dev/null || from_debian "$program" || return
  done
  command -v xmllint >/dev/null || from_debian libxml2-utils
}
