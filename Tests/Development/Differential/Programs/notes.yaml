# By case: how its note begins. Every other case must match the real program.
python/argparse: '''argparse.ArgumentParser'' (Python)'
python/standard-error: '''sys.stdout.write'' (Python)'
python/assert: '''assert'' (Python)'
python/arithmetic: calculating with fractions (Python)
python/floats: the syntax at 'e3' (Python)
python/big-number: '''**'' (Python)'
python/number-formats: '''format'' (Python)'
python/percent-format: the format '%.' (Python)
python/repeat: '''*'' between ''list'' and ''int'' (Python)'
python/string-tests: '''isdigit'' of ''str'' (Python)'
python/reversed-slice: the syntax at ':' (Python)
python/aggregates: '''abs'' (Python)'
python/sets: the syntax at ',' (Python)
python/lambda: '''map'' (Python)'
python/class: '''class'' (Python)'
python/walrus: the syntax at ':=' (Python)
python/match: '''match'' (Python)'
python/types: '''type'' (Python)'
python/pathlib: '''pathlib.Path'' (Python)'
python/json-loads: indented JSON (Python)
python/logging: '''logging.info'' (Python)'
python/math: '''math.sqrt'' (Python)'
python/base64: '''base64.b64encode'' (Python)'
python/regular-expression: '''re.sub'' (Python)'
python/random-range: chained comparisons (Python)
python/end-of-input: '''input'' (Python)'
python/subprocess: '''subprocess.run'' (Python)'
python/signal-handler: the syntax at '*' (Python)
node/several-values: null apart from undefined (JavaScript)
node/exit-code-property: setting 'process.exitCode' (JavaScript)
node/standard-output: '''process.stdout.write'' (JavaScript)'
node/arithmetic: calculating with fractions (JavaScript)
node/math: calculating with fractions (JavaScript)
node/string-padding: '''padStart'' of ''string'' (JavaScript)'
node/regular-expression: regular expressions (JavaScript)
node/object-entries: '''Object.entries'' (JavaScript)'
node/json: indented JSON (JavaScript)
node/while-loop: '''do'' (JavaScript)'
node/switch: '''switch'' (JavaScript)'
node/class: '''class'' (JavaScript)'
node/map: '''Map'' (JavaScript)'
node/promise-order: the order of asynchronous calls (JavaScript)
node/async-sleep: '''Promise'' (JavaScript)'
node/read-callback: the order of asynchronous calls (JavaScript)
node/base64: '''Buffer.from'' (JavaScript)'
bash/indirection: bash ${!NAME}
bash/let: let
bash/associative-array: bash NAME=([KEY]=VALUE)
bash/mapfile: mapfile
bash/options: getopts
bash/printf-general: printf %g
bash/pipe-status: $PIPESTATUS
awk/group: awk for
awk/substitute: awk gsub
curl/url-range: curl http://127.0.0.1:8080/echo?n=[1-2]
curl/timeouts: curl --retry
