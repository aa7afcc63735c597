# shellcheck shell=sh
# Reads the results of a test run. test.sh sources this file.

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

# Sorts the file $costs, and prints its beginning.
show_costs() {
  LC_ALL=C sort -rn -o "$costs" "$costs"
  say "Processor and elapsed seconds, with child processes (all are in $costs):"
  head -n 20 "$costs" >&2
}
