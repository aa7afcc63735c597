# shellcheck shell=sh
# The command `./faultline test`. The launcher sources this file, which uses its functions and variables.

# shellcheck source=.ci/prerequisites.sh
. "$root/.ci/prerequisites.sh"
# shellcheck source=.ci/reports.sh
. "$root/.ci/reports.sh"

# CI runs one of this many slices of the integration tier.
slice_count=3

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
    select_file "$1" "$2"
    shift 4
  done
  patterns="$patterns!PackageTest"
  [ "$shard" != lint ] || lint=yes modules=
}

# Adds the file $2 below src/test/java of the module $1 to $modules and $patterns.
select_file() {
  case ,$modules, in *,"$1",*) ;; *) modules=$modules${modules:+,}$1 ;; esac
  case $2 in */PackageTest.java) goal=verify ;; esac
  patterns=$patterns$2,
}

# Sets $slice from the files of the commit, so that neither a rerun nor a new message draws another slice.
select_slice_of_commit() {
  if tree=$(git -C "$root" rev-parse 'HEAD^{tree}' 2>/dev/null); then
    slice=$((0x$(printf '%.7s' "$tree") % slice_count + 1))
  else
    slice=
    say "note: Git names no commit here, so all slices run."
  fi
}

# Writes the files that differ from $base, or from where this branch left it, to $state/changed-files.
list_changed_files() {
  git -C "$root" rev-parse HEAD >/dev/null 2>&1 || die 69 "--changed needs Git and a clone with a commit; name a module or a class instead."
  [ -n "$base" ] || base=$(git -C "$root" rev-parse --abbrev-ref '@{upstream}' 2>/dev/null) || base=HEAD
  fork=$(git -C "$root" merge-base "$base" HEAD 2>/dev/null) ||
    die 64 "'$base' is no commit that shares history with HEAD; name one, as in --changed main or --changed HEAD~2."
  {
    git -C "$root" diff -z --name-only --no-renames --relative "$fork" --
    git -C "$root" ls-files -z --others --exclude-standard
  } >"$state/changed-files"
  [ -s "$state/changed-files" ] || die 64 "no file differs from $base, so no test ran; name an earlier commit, as in --changed HEAD~1."
  say "Changed since $base:"
  tr '\0' '\n' <"$state/changed-files" | awk 'NR <= 10 { print "  " $0 } END { if (NR > 10) print "  and " NR - 10 " more" }' >&2
}

# Compiles everything, and sets $modules, $patterns, $goal and $lessons from the class files.
select_changed() {
  say "Compiling, to find what that can affect …"
  maven -T2 ${lint:+-Plint} -DskipTests -Dfaultline.skipLessons package || return
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$root/testing/target/classes" \
    dev.faultline.testing.changed.ChangedTestsCommand "$root" "$state" >&2 || return
  goal=package
  lessons=$(cat "$state/changed-lessons")
  while read -r file; do
    select_file "${file%%/src/test/java/*}" "${file#*/src/test/java/}"
  done <"$state/changed-tests"
  patterns="$patterns!PackageTest"
}

# Makes $mvn record the cost of each step in $costs. The recorder is copied, because the build replaces its classes.
measure_build_steps() {
  maven -pl testing compile || return
  cp -R "$root/testing/target/classes" "$scratch/recorder"
  true >"$costs"
  measured_mvn=$mvn
  mvn=run_measured_mvn
}

run_measured_mvn() {
  exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$scratch/recorder" \
    dev.faultline.testing.cost.BuildStepCosts "$costs" "$measured_mvn" "$@"
}

# Reads the arguments of `test` into $mode, $modules, $engines, $classes, $shard, $slice, $base, $costs, $lint and $may_install.
parse_test_arguments() {
  mode=
  modules=
  engines=
  classes=
  names_modules=
  shard=
  slice=
  base=
  costs=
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
      --slice)
        case ${1:-} in [1-"$slice_count"] | commit) ;; *) die 64 "--slice takes a number from 1 to $slice_count, or 'commit', not '${1:-}'." ;; esac
        slice=$1
        shift ;;
      --costs)
        [ -r /proc/self/stat ] || die 69 "--costs needs Linux, whose /proc has the times of child processes."
        costs=$state/costs.txt ;;
      --lint) lint=yes ;;
      --install-packages) may_install=yes ;;
      --quick | --integration | --full | --changed | --update-counterexamples)
        [ "${mode:-$argument}" = "$argument" ] || die 64 "pass $mode or $argument, not both."
        mode=$argument
        case $mode,${1:--} in --changed,[!-]*) base=$1; shift ;; esac ;;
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
  [ -z "$slice" ] || [ "$mode$engines$classes" = --integration ] || die 64 "--slice needs --integration, and takes no engines or classes."
  [ "$mode" != --changed ] || [ -z "$modules$engines" ] || die 64 "--changed selects the tests itself; pass no modules, engines or classes."
}

# Translates the arguments into Maven's terms: $modules, $patterns (of test classes), $excluded_tags and $goal.
# The goal is at least `package`: otherwise the class path has folders in place of jars, and Maven recompiles every module.
select_tests() {
  goal=verify
  patterns=
  lessons=
  case $mode in
    --quick) excluded_tags=slow,integration,full goal=package ;;
    --integration | --changed) excluded_tags=full ;;
    --full) excluded_tags= ;;
    *) excluded_tags=integration,full ;;
  esac
  case $mode$shard$engines$classes in --integration | --full) lint=yes ;; esac
  [ "$slice" != commit ] || select_slice_of_commit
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
    case ,$classes, in *,PackageTest[,#]*) ;; *) goal=package ;; esac
    patterns="$classes,!PackageTest" excluded_tags=
  fi
}

# Has Maven build and run the selected tests.
run_selected_tests() {
  [ "$mode" != --changed ] || select_changed || return
  if [ -n "$costs" ]; then
    measure_build_steps || return
    set -- "-Dfaultline.costs=$costs"
  else
    set -- -T2
  fi
  [ "$goal" = verify ] || set -- "$@" -Dfaultline.skipLessons
  set -- "$@" --fail-at-end -Dmaven.test.failure.ignore=true "-Dfaultline.tmp=$scratch" "-DexcludedGroups=$excluded_tags"
  [ -z "$lint" ] || [ "$mode" = --changed ] || set -- "$@" -Plint
  [ -z "$slice" ] || set -- "$@" "-Dfaultline.sliceIndex=$((slice - 1))" "-Dfaultline.sliceCount=$slice_count"
  [ -z "$lessons" ] || set -- "$@" "-Dexercise=$lessons"
  [ -z "$shard" ] || set -- "$@" "-Dfaultline.shardIndex=$shard_index" "-Dfaultline.shardCount=$shard_count"
  [ -z "$modules" ] || set -- "$@" -pl "$modules" -am
  [ -z "$engines" ] || set -- "$@" "-Dfaultline.engines=$engines"
  [ -z "$patterns" ] || set -- "$@" "-Dtest=$patterns" -Dsurefire.failIfNoSpecifiedTests=false
  case $mode in
    --full) set -- "$@" -Dfaultline.tier=4 -Dfaultline.full=true ;;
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
  [ "$mode" != --changed ] || list_changed_files
  not_run=
  case ,${modules:-backend} in *backend* | *bench*) [ "$mode" = --quick ] || prepare_browser ;; esac
  lock_build
  case $mode,$classes in --full,* | *FirefoxJourneyTest*) prepare_firefox ;; esac
  case $mode,$classes in --integration,* | --changed,* | --full,* | *AlertRulesTest*) prepare_promtool ;; esac
  case $mode,$classes in --integration,* | --changed,* | --full,* | *RedisPyTest*) prepare_redis_py ;; esac
  case $mode,$classes in --integration,* | --changed,* | --full,* | *RealStoresTest*) prepare_mariadb ;; esac
  case ,${modules:-frontend} in *frontend* | *backend* | *bench*) prepare_frontend ;; esac
  make_scratch
  chmod 755 "$scratch" # Some tests look at what they leave there as other users.
  TMPDIR=$scratch
  export TMPDIR
  stamp=$(sources_hash)
  # Only a run that packages every module leaves an application that other commands can use.
  if [ -z "$modules" ] && [ "$goal" = verify ] && [ "$mode" != --changed ]; then installs=yes; else installs=; fi
  [ -z "$installs" ] || is_built || rm -rf "$installed"
  find "$root" -path '*/target/surefire-reports/*.xml' -exec rm -f {} +
  [ "$mode" = --changed ] || say "Testing ${shard:-${engines:-${classes:-${modules:-all modules}}}}${mode:+ ($mode${slice:+ --slice $slice})} …"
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
  [ -z "$slice" ] || say "Of the integration tier, only slice $slice of $slice_count ran. To repeat it: ./faultline test --integration --slice $slice"
  [ -n "$lint" ] || say "Error Prone, NullAway and the formatting check did not run; --lint adds them."
  class_times | awk 'NR == 1 { print "Slowest classes:" } NR <= 10 { printf "%9s s  %s\n", $1, $2 }' >&2
  [ ! -s "$costs" ] || show_costs
  failed=$2
  [ "$code" -eq 0 ] || { failed=$((failed + 1)); say "The build itself counts as a failure."; }
  printf '%s passed, %s failed, %s skipped\n' "$1" "$failed" "$3"
  [ "$failed" -eq 0 ] && [ "$1" -gt 0 ]
}
