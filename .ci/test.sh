# shellcheck shell=sh
# The command `./faultline test`. The launcher sources this file, which uses its functions and variables.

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

# Sums up the reports of Surefire as "passed failed skipped".
count_tests() {
  find "$root" -path '*/target/surefire-reports/TEST-*.xml' -exec grep -h '<testsuite ' {} + 2>/dev/null |
    awk '
      function number(name) { return match($0, " " name "=\"[0-9]+\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) + 0 : 0 }
      { failed += number("failures") + number("errors"); skipped += number("skipped"); all += number("tests") }
      END { print all - failed - skipped + 0, failed + 0, skipped + 0 }'
}

# Prints "seconds class" for each test class that ran, the slowest first.
class_times() {
  find "$root" -path '*/target/surefire-reports/TEST-*.xml' -exec grep -h '<testsuite ' {} + 2>/dev/null |
    LC_ALL=C awk '
      function value(name) { return match($0, " " name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : "" }
      { class = value("name"); sub(/[$].*/, "", class); time = value("time"); gsub(/,/, "", time); seconds[class] += time }
      END { for (class in seconds) printf "%.2f %s\n", seconds[class], class }' |
    LC_ALL=C sort -rn
}

# Which tests were not run, and why.
what_was_skipped() {
  find "$root" -path '*/target/surefire-reports/TEST-*.xml' -exec cat {} + 2>/dev/null |
    awk '
      function value(name) { return match($0, " " name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : "" }
      /<testcase / { test = value("classname") "." value("name") }
      /<skipped/ {
        why = value("message")
        if (why == "" && match($0, /Assumption failed: .*/)) { why = substr($0, RSTART + 19, RLENGTH - 19) }
        print "Not run: " test ": " why
      }'
}

# The summaries of failed tests, and what else went wrong, from Maven's output.
what_failed() {
  awk '
    /^\[ERROR\] (Failures|Errors): *$/ { within = 1 }
    /^\[ERROR\] Tests run:/ { within = 0 }
    within || /^\[ERROR\] .*(\.java:|Failed to execute|format violations)/ || /^\[WARNING\] .*\.java:/ || /^\[ERROR\]     src/' "$log"
}

# Adds the test class $1, given as NAME or NAME#METHOD, to $classes, and its modules to $modules.
select_class() {
  case $1 in *[![:alnum:]_#]*) die 64 "'$1' is not the name of a test class; write it like TidyTest or TidyTest#projectFilesAreLoaded." ;; esac
  found=$(cd "$root" && find . \( -name target -o -name node_modules -o -name .git \) -prune \
    -o -path '*/src/test/java/*' -name "${1%%#*}.java" -print | sed 's:^[.]/::; s:/src/test/java/.*::' | sort -u)
  [ -n "$found" ] || die 64 "there is no test class '${1%%#*}'; name a file below a module's src/test/java, without .java."
  for module in $found; do modules=$modules${modules:+,}$module; done
  classes=$classes${classes:+,}$1
}

is_engine() {
  [ "$1" != custom ] || return 0
  case $1 in *[!a-z0-9]* | '') return 1 ;; esac
  [ -d "$root/sandboxes/engines/src/main/java/dev/faultline/engine/$1" ] && [ ! -f "$root/$1/pom.xml" ]
}

list_shards() {
  awk '/^[a-z]/ { for (i = 1; i <= $2; i++) print $1 ($2 > 1 ? "-" i : "") }' "$root/.ci/shards.txt"
}

# Prints "SHARD MODULE CLASS INDEX COUNT" for each class of each shard, which runs part INDEX of COUNT of its cases.
shard_classes() {
  (
    cd "$root"
    sed -n 's:.*<module>\(.*\)</module>.*:\1/src/test/java:p' pom.xml | sort -u | while read -r folder; do
      [ ! -d "$folder" ] || find "$folder" -name '*Test.java' -o -name '*Suite.java'
    done
  ) | LC_ALL=C sort | awk '
    NR == FNR { if (/^[a-z]/) { name[++rows] = $1; count[rows] = $2; by_case[rows] = $3 == "cases"; pattern[rows] = $5 }; next }
    {
      row = 1
      while (row < rows && $0 !~ pattern[row]) row++
      turn = seen[row]++ % count[row]
      sub("/src/test/java/", " ")
      for (i = 0; i < count[row]; i++) {
        shard = name[row] (count[row] > 1 ? "-" (i + 1) : "")
        if (by_case[row]) print shard, $0, i, count[row]
        else if (i == turn) print shard, $0, 0, 1
      }
    }' "$root/.ci/shards.txt" -
}

# Sets $modules, $patterns, $goal, $shard_index and $shard_count for $shard.
select_shard() {
  list_shards | grep -qxF -e "$shard" || die 64 "there is no shard '$shard'; the shards are: $(list_shards | tr '\n' ' ')"
  # shellcheck disable=SC2046 # four words for each class, to be split
  set -- $(shard_classes | sed -n "s/^$shard //p")
  [ $# -gt 0 ] || die 1 "the shard '$shard' has no test class; correct its row in .ci/shards.txt."
  goal=package shard_index=$3 shard_count=$4
  while [ $# -gt 0 ]; do
    case ,$modules, in *,"$1",*) ;; *) modules=$modules${modules:+,}$1 ;; esac
    case $2 in */PackageTest.java) goal=verify ;; esac
    patterns=$patterns$2,
    shift 4
  done
  patterns="$patterns!PackageTest"
  [ "$shard" != lint ] || lint=yes modules=
}

# Reads the arguments of `test` into $mode, $modules, $engines, $classes, $shard, $lint and $may_install.
parse_test_arguments() {
  mode=
  modules=
  engines=
  classes=
  names_modules=
  shard=
  lint=
  case ${CI:-} in '' | false | 0) in_ci= ;; *) in_ci=yes ;; esac
  may_install=$in_ci
  while [ $# -gt 0 ]; do
    argument=$1
    shift
    case $argument in
      --list-shards) list_shards; exit ;;
      --shard=*) set -- --shard "${argument#*=}" "$@" ;;
      --shard)
        if [ -n "$shard" ] || [ -z "${1:-}" ]; then die 64 "--shard takes one name; see ./faultline test --list-shards."; fi
        shard=$1
        shift ;;
      --lint) lint=yes ;;
      --install-packages) may_install=yes ;;
      --quick | --integration | --full | --update-counterexamples)
        [ "${mode:-$argument}" = "$argument" ] || die 64 "pass $mode or $argument, not both."
        mode=$argument ;;
      -*) die 64 "test has no option '$argument'; see ./faultline test --help." ;;
      [[:upper:]]*) select_class "$argument" ;;
      *)
        if is_engine "$argument"; then
          engines=$engines${engines:+,}$argument
        else
          [ -f "$root/$argument/pom.xml" ] || die 64 "there is no module or engine '$argument'; the modules are: $(sed -n 's:.*<module>\(.*\)</module>.*:\1:p' "$root/pom.xml" | tr '\n' ' ')"
          modules=$modules${modules:+,}$argument
          names_modules=yes
        fi ;;
    esac
  done
  [ -z "$engines" ] || [ -z "$names_modules" ] || die 64 "name engines or modules, and not both."
  [ -z "$classes" ] || [ -z "$names_modules$engines" ] || die 64 "name test classes without modules or engines."
  [ "$mode" != --quick ] || [ -z "$engines$classes" ] || die 64 "--quick takes modules only; run engines and classes without it."
  [ "$mode" != --update-counterexamples ] || [ -z "$modules" ] || die 64 "$mode takes engines only."
  [ -z "$shard" ] || [ "$mode$modules$engines" = --full ] || die 64 "--shard needs --full, and takes no modules, engines or classes."
}

# Translates the arguments into Maven's terms: $modules, $patterns (of test classes), $excluded_tags and $goal.
select_tests() {
  goal=verify
  patterns=
  case $mode in
    --quick) excluded_tags=slow,integration,full goal='test' ;;
    --integration) excluded_tags=full ;;
    --full) excluded_tags= ;;
    *) excluded_tags=integration,full ;;
  esac
  case $mode$shard$engines$classes in --integration | --full) lint=yes ;; esac
  if [ -n "$shard" ]; then
    select_shard
  elif [ "$mode" = --update-counterexamples ]; then
    modules=content patterns='EveryCounterexampleTest,EveryExerciseTest#shipped*+reference*' excluded_tags=full goal=package
  elif [ -n "$engines" ]; then
    [ -n "$mode" ] || excluded_tags=full
    modules=sandboxes/engines
    patterns=EveryEngineTest,$(printf '%s\n' "$engines" | sed 's:[^,][^,]*:dev/faultline/engine/&/**/*Test:g')
    case ,$engines, in *,custom,*) modules=content patterns="$patterns,Custom*Test,EveryCounterexampleTest,EveryExerciseTest" ;; esac
    [ "$mode" != --full ] || modules=content patterns="$patterns,EveryCounterexampleTest,EveryExerciseTest,dev/faultline/content/**/*Suite"
  elif [ -n "$classes" ]; then
    # PackageTest needs the jars, so backend/pom.xml runs it in a later phase.
    case ,$classes, in *,PackageTest[,#]*) ;; *) goal='test' ;; esac
    patterns="$classes,!PackageTest" excluded_tags=
  fi
}

# Has Maven build and run the selected tests.
run_selected_tests() {
  set -- -T2 --fail-at-end -Dmaven.test.failure.ignore=true "-Dfaultline.tmp=$scratch" "-DexcludedGroups=$excluded_tags"
  [ -z "$lint" ] || set -- "$@" -Plint
  [ -z "$shard" ] || set -- "$@" "-Dfaultline.shardIndex=$shard_index" "-Dfaultline.shardCount=$shard_count"
  [ -z "$modules" ] || set -- "$@" -pl "$modules" -am
  [ -z "$engines" ] || set -- "$@" "-Dfaultline.engines=$engines"
  [ -z "$patterns" ] || set -- "$@" "-Dtest=$patterns" -Dsurefire.failIfNoSpecifiedTests=false
  case $mode in
    --full) set -- "$@" -Dfaultline.tier=4 -Dfaultline.full=true -Dkills=100 ;;
    --update-counterexamples) set -- "$@" -Dfaultline.updateCounterexamples=true ;;
  esac
  maven "$@" "$goal"
}

run_tests() {
  parse_test_arguments "$@"
  select_tests
  find_jdk
  find_maven
  # One test builds a learner's project with the mvn on the path.
  [ "$(command -v mvn || :)" = "$mvn" ] || PATH=${mvn%/*}:$PATH
  mkdir -p "$state"
  not_run=
  case ,${modules:-backend} in *backend* | *bench*) [ "$mode" = --quick ] || prepare_browser ;; esac
  lock_build
  case $mode,$classes in --full,* | *FirefoxJourneyTest*) prepare_firefox ;; esac
  case $mode,$classes in --integration,* | --full,* | *AlertRulesTest*) prepare_promtool ;; esac
  case $mode,$classes in --integration,* | --full,* | *RedisPyTest*) prepare_redis_py ;; esac
  case $mode,$classes in --integration,* | --full,* | *RealStoresTest*) prepare_mariadb ;; esac
  case ,${modules:-frontend} in *frontend* | *backend* | *bench*) prepare_frontend ;; esac
  make_scratch
  chmod 755 "$scratch" # Some tests look at what they leave there as other users.
  TMPDIR=$scratch
  export TMPDIR
  stamp=$(sources_hash)
  # Only a run that packages every module leaves an application that other commands can use.
  if [ -z "$modules" ] && [ "$goal" = verify ]; then installs=yes; else installs=; fi
  [ -z "$installs" ] || is_built || rm -rf "$installed"
  find "$root" -path '*/target/surefire-reports/*.xml' -exec rm -f {} +
  say "Testing ${shard:-${engines:-${classes:-${modules:-all modules}}}}${mode:+ ($mode)} …"
  code=0
  run_selected_tests || code=$?
  if [ "$code" -ne 0 ]; then
    say "faultline: the build failed. Maven's errors (the full output is in $log):"
  fi
  # Goes on after a failed build, since the count is what this ends with.
  what_failed | head -n 150 >&2
  [ "$code" -ne 0 ] || [ -z "$installs" ] || printf '%s\n' "$stamp" >"$installed/stamp"
  unlock_build

  # shellcheck disable=SC2046 # three numbers, to be split
  set -- $(count_tests)
  [ -z "$not_run" ] || say "Not run: $not_run."
  what_was_skipped | awk -v told="$not_run" '!(told && /no Chromium/)' >&2
  [ -z "$excluded_tags" ] || say "Tests with these tags were not selected: $excluded_tags (see ./faultline test --help)."
  [ -n "$lint" ] || say "Error Prone, NullAway and the formatting check did not run; --lint adds them."
  class_times | awk 'NR == 1 { print "Slowest classes:" } NR <= 10 { printf "%9s s  %s\n", $1, $2 }' >&2
  failed=$2
  [ "$code" -eq 0 ] || { failed=$((failed + 1)); say "The build itself counts as a failure."; }
  printf '%s passed, %s failed, %s skipped\n' "$1" "$failed" "$3"
  [ "$failed" -eq 0 ] && [ "$1" -gt 0 ]
}
