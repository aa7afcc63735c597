# shellcheck shell=sh
# Finds or installs the programs that tests need. test.sh sources this file.

has_chinese_fonts() {
  ! command -v fc-list >/dev/null || [ -n "$(fc-list :lang=zh 2>/dev/null | head -n 1)" ]
}

# Installs Debian packages, if the caller allowed it and this user can.
install_packages() {
  [ -n "$may_install" ] || return 1
  if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    say "note: cannot install $*: that needs root and apt-get."
    return 1
  fi
  say "Installing $* for the tests …"
  DEBIAN_FRONTEND=noninteractive
  export DEBIAN_FRONTEND
  { apt-get install -y -q "$@" || { apt-get update -q && apt-get install -y -q "$@"; }; } >"$state/apt.log" 2>&1 </dev/null ||
    { say "note: installing $* failed; see $state/apt.log"; return 1; }
}

prepare_browser() {
  missing=
  [ -n "${FAULTLINE_CHROMIUM:-}" ] || command -v chromium-headless-shell >/dev/null ||
    install_packages chromium-headless-shell || :
  find_chromium || missing=chromium
  has_chinese_fonts || missing="$missing fonts-noto-cjk"
  # shellcheck disable=SC2086 # names of packages, to be split
  [ -z "$missing" ] || install_packages $missing || :
  PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD=1
  export PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD
  if ! find_chromium; then
    not_run="the browser tests, because Chromium was not found. Install it (Debian: apt-get install chromium-headless-shell fonts-noto-cjk, or as root ./faultline test --install-packages), or set FAULTLINE_CHROMIUM to its path"
    if [ -n "$in_ci" ]; then say "note: CI is set, so this run fails $not_run."
    else say "note: this run skips $not_run."; fi
  fi
  has_chinese_fonts || say "note: no Chinese fonts (Debian: fonts-noto-cjk); the browser tests see boxes."
}

prepare_firefox() {
  if [ -n "${FAULTLINE_FIREFOX:-}" ] || command -v firefox-esr >/dev/null || command -v firefox >/dev/null; then return 0; fi
  # Stale package lists may offer a Firefox that is too old for Playwright.
  [ -z "$may_install" ] || apt-get update -q >/dev/null 2>&1 </dev/null || :
  install_packages firefox-esr || :
}

# Unpacks promtool from the system's package. Installing that would also start a Prometheus server.
prepare_promtool() {
  PATH=$PATH:$state/promtool/usr/bin
  if [ -z "$may_install" ] || command -v promtool >/dev/null || ! command -v apt-get >/dev/null; then return 0; fi
  say "Unpacking promtool for the tests of the alert rules …"
  mkdir -p "$state/promtool"
  (cd "$state/promtool" && { download_promtool || { apt-get update -q && download_promtool; }; } && dpkg-deb -x ./*.deb .) \
    >"$state/promtool.log" 2>&1 </dev/null || say "note: that failed; see $state/promtool.log"
}

download_promtool() { apt-get download -q promtool || apt-get download -q prometheus; }

# Debian's package serves only the system's Python, which may not be the first on the path.
prepare_redis_py() {
  python3 -c 'from redis import Redis' 2>/dev/null || /usr/bin/python3 -c 'from redis import Redis' 2>/dev/null || install_packages python3-redis || :
}

# This package has only the server's program, and starts no service. With Docker, the test uses a container.
prepare_mariadb() {
  command -v mariadbd >/dev/null || [ -x /usr/sbin/mariadbd ] || docker info >/dev/null 2>&1 || install_packages mariadb-server-core || :
}

# Installs the frontend's locked npm packages if they are missing or stale. Without them the frontend's
# tests skip themselves, or fail in CI.
prepare_frontend() {
  command -v npm >/dev/null || return 0
  npm_stamp=$root/frontend/node_modules/.faultline-stamp
  npm_wanted=$({ uname -sm; cat "$root/frontend/package.json" "$root/frontend/package-lock.json"; } | cksum)
  [ "$(cat "$npm_stamp" 2>/dev/null || :)" != "$npm_wanted" ] || return 0
  say "Installing the frontend's npm packages …"
  if run_child npm ci --prefix "$root/frontend" --include=dev --include=optional --ignore-scripts --no-audit --no-fund \
    >"$state/npm.log" 2>&1 </dev/null; then
    printf '%s\n' "$npm_wanted" >"$npm_stamp"
  else
    rm -rf "$root/frontend/node_modules" # No test may run with stale packages.
    say "note: npm ci failed; see $state/npm.log"
  fi
}
