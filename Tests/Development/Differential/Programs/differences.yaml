# Cases whose output or exit code is wrong without a note, and why. The tests fail when one is missing here, or is fixed.
python/arguments: sys.argv starts with the interpreter.
python/argument-slice: sys.argv starts with the interpreter.
python/argument-loop: sys.argv starts with the interpreter, and enumerate ignores its start.
python/missing-argument: sys.argv starts with the interpreter.
python/floats: A number with an exponent gets a false SyntaxError.
python/number-formats: Format specifications are ignored.
python/percent-format: A precision in a % format is printed as text.
python/repeat: Repeating a list gets a false TypeError.
python/reversed-slice: A slice with a step gets a false SyntaxError.
python/escapes: Unicode escapes are not decoded.
python/tuples: A tuple prints as a list.
python/sets: A set literal gets a false SyntaxError.
python/truthiness: A chained comparison gets a false TypeError.
python/star-arguments: A ** parameter is not bound.
python/walrus: An assignment expression gets a false SyntaxError.
python/file-lines: A loop over a file does not read its lines.
python/missing-file: open does not fail for a missing file.
python/json-dumps: json.dumps does not escape non-ASCII characters.
python/json-loads: JSON keys are sorted, and indent is ignored.
python/elapsed-time: time.sleep takes no simulated time.
python/signal-handler: A lambda with a * parameter gets a false SyntaxError.
node/several-values: null is the same as undefined.
node/format-string: console.log does not apply a format string.
node/argument-destructuring: A skipped element in a pattern gets a false SyntaxError.
node/exit-code-property: Setting process.exitCode gets a false TypeError.
node/assign-constant: A constant can be assigned.
node/equality: The == operator does not convert types.
node/regular-expression: A regular expression literal gets a false SyntaxError.
node/json: JSON keys are sorted, and the indentation is ignored.
node/hoisting: A function cannot be called above its declaration.
node/block-scope: A block has no scope of its own.
node/timeout-order: setTimeout calls its function at once.
node/exit-after-timeout: setTimeout calls its function at once.
node/promise-order: A promise calls its function at once.
node/read-callback: fs.readFile throws instead of passing the error to its callback.
bash/required-variable: The exit code is that of dash.
bash/unset-variable: The exit code is that of dash.
bash/printf-general: printf treats %g and %e as %f.
coreutils/random-key: /dev/urandom is empty.
coreutils/random-password: /dev/urandom is empty.
coreutils/zeros: head does not stop reading /dev/zero.
jq/invalid-input: Invalid input exits with 2, and with 4 in Debian's jq 1.6.
curl/head-status: With -I, the headers go to standard output despite -o.
curl/head-to-file: With -I, the headers go to standard output despite -o.
curl/health-loop: With -I, the headers go to standard output despite -o.
curl/url-in-query: A URL in the query replaces the path.
curl/fragment: The fragment is sent.
curl/dot-segments: Dot segments are sent.
nginx/default-body-limit: An upload of 2 MB does not finish.
nginx/raised-body-limit: An upload of 2 MB does not finish.
nginx/temporary-paths: uwsgi_temp_path is rejected as an unknown directive.
