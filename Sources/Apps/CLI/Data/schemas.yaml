# The source of `kubestep schema` and of docs/reference/fields.md. test_schemas.py compares it with the decoders.
# Run `make reference` after a change.
#
# A type is a JSON type, a name from `types`, MIN..MAX, [ITEM], or a mapping of fields, where ! marks a required one.
# $any lists alternatives, $enum lists values, $map has any keys, and $schema is JSON Schema as it is.
files: [lesson, world, scenario, questions, tasks, interview, practice, course, glossary, phrases, coverage, claims, assignment]
types:
  anything: {$schema: {}}
  word: {$schema: {type: [string, number, boolean]}}
  words: {$any: [word, [word]]}
  id: {$schema: {type: [string, integer], pattern: "^[a-z0-9-]+$"}}
  lines: {$any: [string, [string]]}
  text: {$any: [word, {$map: word}]}
  variable: {$schema: {type: string, pattern: "<.+>"}}
  amount: {$any: [0..1000000, variable]}
  format: {$enum: [1]}
  release: {$enum: ["1.32", "1.33", "1.34", "1.35", "1.36", 1.32, 1.33, 1.34, 1.35, 1.36]}
  scene: {$enum: [cluster, objects, packet, docker]}
  form: {$enum: [number, word, list, choice, choices, order, match]}
  base: {$enum: [default, single, kubeadm, minikube, gke, ha, cloud, canal, exam, docker, netlab-udp, netlab-vxlan, netlab-host-gw, netlab-bare]}
  change:
    $enum: [created, updated, scaled, labeled, adopted, released, terminating, finalized, deleted, rejected, available, phase,
      condition, address, measured, event, warning, bound, unschedulable, pulling, waiting, started, restarted, exited, killing,
      ready, evicted, completed, not-ready, back-off, probe-failed, tainted, untainted, cordoned, uncordoned, leader, fault,
      unreported, configured, leader-lost, endpoint-added, endpoint-removed, rule-added, rule-removed, pulled, pushed, built, tagged, packet,
      dropped, layer-built, layer-cached]

  machine: {name!: word, address: string, cpu: word, memory: word, pods: word, storage: word, labels: object,
    annotations: object, taints: [object], images: [string], staticPods: [object]}
  file: {$any: [string, {path!: string, text: string, from: string, executable: boolean}]}
  image: {name!: string, build: string, files: [file], as: string}
  world:
    base: {$any: [base, string]}
    nodes: {$any: [1..100, variable, [{$any: [word, machine]}]]}
    files: [file]
    objects: [{$any: [string, object]}]
    commands: lines
    prompt: string
    kubernetes: {$any: [release, variable]}
    cloud: boolean
    dns: boolean
    docker: lines
    images: {$any: [string, [{$any: [string, image]}]]}
    urls: {$map: {$any: [string, {text!: string}]}}
    age: 0..864000
    format: format
    name: string
    lines: lines
    seed: integer
    machines: [machine]
    cluster: {podCIDR: string, serviceCIDR: string, controlPlane: string, etcdMembers: integer, cloud: boolean, hostedDNS: boolean}
    clock: {age: 0..3600}
    network: {laboratory!: {$enum: [udp, vxlan, host-gw, bare]}}
  scenario: {images: [image], urls: {$map: {$any: [string, {text!: string}]}}}
  anyWorld: {$any: [base, string, world]}

  comparison: &comparison {path: string, matches: anything, unchanged: boolean, except: [string]}
  trafficRule: {selector: string, namespace: string, ports: words}
  traffic: &traffic {namespace: string, exactly: [trafficRule], atLeast: [trafficRule], atMost: [trafficRule]}
  check:
    $any:
    - {object: string, path: string, count: string, selector: string, namespace: string, owner: string, output: string,
      lines: string, typed: string, ran: lines, fetched: string, failed: boolean, not: [check], any: [check], equals: word, atLeast: amount, atMost: amount,
      contains: word, exists: boolean}
    - {<<: *comparison, object!: string}
    - {<<: *comparison, output!: string}
    - {<<: *comparison, objects!: string, namespace: string, selector: string}
    - {<<: *comparison, container!: string, name: word, init: word, every: boolean, file: string}
    - {<<: *comparison, backends!: string}
    - {<<: *comparison, quota!: word}
    - {<<: *comparison, request!: string, from: string, host: string}
    - {<<: *traffic, ingress!: string}
    - {<<: *traffic, egress!: string}
    - {permissions!: string, exactly: [string], atLeast: [string], atMost: [string], unchanged: boolean}
    - {rolledOut!: string, replicas: amount}
    - {serves!: string, contains: word, despite: {$enum: [rollout, node-loss]}}
    - {gone!: string, namespace: string, selector: string}
    - {happened!: [{created: string, changed: string, deleted: string, namespace: string, selector: string, matches: anything}]}
    - {routes!: string, host: string, under: lines, except: lines, matches!: anything}
    - {sourceRanges!: string, matches!: anything}
    - {grantsOnlyTo!: lines}
  event: {change: change, by: string, does: {$enum: [creates, changes, deletes]}, kind: string, name: string, path: string,
    becomes: word, note: string}
  answer: {$any: [words, {count: string, output: string, words: string, known: word, choices: [{id!: id, when!: [check]}]}]}
  expectations: &expectations {fails: lines, countsHeader: boolean}
  link: &link {lesson: id, step: id, study: {$any: [boolean, {lesson: id, step: id}]}}

  pause:
    id!: id
    event: event
    hop: string
    claims: [check]
    predict: {$any: [{next!: [event]}, {form!: form, answer!: answer}]}
    inspect: {command!: string, shows: word, to: event}
    scene: scene
    picture: lines
    details: [{$enum: [interfaces, ethernet, neighbors, routes]}]
  anyStep: &step {<<: *expectations, id!: id, world: anyWorld, before: lines, background: string, foreground: string,
    needs: [check], claims: [check], proves: [check], mark: lines, scene: scene, picture: lines, stage: lines}
  textStep: {<<: *step, kind!: {$enum: [text]}}
  walkStep: {<<: *step, kind!: {$enum: [walk]}, run!: lines, then: lines, pauses!: [pause], autostart: boolean, result: lines}
  questionStep: {<<: *step, kind!: {$enum: [predict, question]}, points: 0..20, form!: form, experiment: lines, answer!: answer,
    wrong: [word], diagnosis: boolean, result: lines}
  taskStep:
    <<: *step
    kind!: {$enum: [task]}
    points: 0..20
    checks: [{$any: [{goal!: text, when!: [check]}, check]}]
    verify: string
    incident: string
    waive: {$map: string}
    solution: lines
    others: [lines]
    hints: [{id!: id, when: [check], prompt: boolean, free: boolean}]
    attempts: [{lines!: lines, draws!: id}]
    diagnosis: boolean
    result: lines
  lesson:
    format!: format
    id!: id
    version!: 1..1000000
    title!: text
    summary: text
    primer: text
    minutes: 1..240
    parts: [{title!: text, start!: id, minutes!: 1..240}]
    needs: [id]
    scene: scene
    kubernetes: release
    hostedDNS: boolean
    guards: boolean
    unusedFiles: lines
    unsimulated: [text]
    world!: anyWorld
    steps!: [{$any: [textStep, walkStep, questionStep, taskStep]}]

  mark: {<<: *link, words!: text, when!: [check], points: 1..100, guard: boolean}
  solvable: &solvable {<<: [*link, *expectations], id!: id, vars: object, before: lines, solution: lines, others: [lines],
    attempts: [{lines!: lines, earns!: 0..99}], waive: {$map: string}}
  question:
    <<: *solvable
    ask!: text
    world: anyWorld
    form: form
    run: lines
    answer: answer
    synonyms: words
    wrong: [{$any: [word, object]}]
    choices: [{text: text, right: boolean, when: [check], run: lines, because: text, synonyms: lines}]
    reach: [check]
    items: [{text!: text, event: event, line: string, synonyms: lines}]
    listing: string
    pairs: [{left!: text, right!: text}]
    hints: [text]
    explain: text
    source: lines
    marks: [mark]
  importedQuestion: {id!: id, grading!: {$enum: [moodle]}, lesson: id, step: id, name: word, category: word, form: form, ask: text,
    explain: text, source: lines, answers: [{text!: word, weight: word, because: text}],
    choices: [{text!: text, right: boolean, weight: word, because: text}], pairs: [{left: text, right!: text}]}
  questions: {format!: format, lesson!: id, topic: id, onRequest: boolean, worlds: {$map: anyWorld}, questions!: [{$any: [question, importedQuestion]}]}

  fault: {<<: *solvable, replace: word, with: word, symptom: string, object: {$any: [string, "null"]}, field!: words, cause!: text,
    find!: [{command!: string, shows!: word}]}
  task: {<<: *solvable, world!: anyWorld, title!: text, label: text, weight!: 1..20, ask!: text, marks!: [mark], explain: text,
    full: boolean, faults: [fault], symptom: string, object: string}
  combinedTask: {id!: id, combines!: id, title!: text, ask: text, pairs!: [[id]], fails: lines}
  tasks: {format!: format, lesson!: id, topic: id, worlds: {$map: anyWorld}, tasks!: [{$any: [task, combinedTask]}]}

  interviewQuestion:
    <<: *link
    id!: id
    topics: lines
    claims: lines
    ask!: text
    answer!: text
    points!: [anything]
    next!: {ask!: text, answer!: text}
    show: {<<: *expectations, world!: anyWorld, words!: text, run!: lines}
    followUps: [{<<: *link, ask!: text, right!: text, wrong!: [text], explain: text}]
  interview: {format!: format, worlds: {$map: anyWorld}, questions!: [interviewQuestion]}

  domain: {id!: id, name!: text, weight!: 1..100, oneOf: lines, competencies!: [{name!: text, steps: lines, tasks: lines, unsimulated: text}]}
  practice: {format!: format, questions: lines, tasks: lines, interview: lines, kubernetes: release, hostedDNS: boolean, guards: boolean, guardSettings: boolean,
    topics: [{id!: id, name!: text, onRequest: boolean}], exams: [{id!: id, topics: lines, domains: [domain]}]}
  course: {format!: format, title!: text, kubernetes: release, hostedDNS: boolean, guards: boolean, unusedFiles: lines,
    lessons!: [{id!: id, folder!: id, title!: text, present: boolean, core: boolean, group: text}],
    tracks: [{id!: id, title!: text, lessons: lines, goal: string}]}
  glossary: {format!: format, terms!: [{id!: id, name!: text, meaning!: text, aliases: lines}]}
  phraseLists: {$map: {$map: words}}
  phrases: {format!: format, steps: phraseLists, questions: phraseLists, followUps: phraseLists}
  coverage: {format!: format, topics!: [{topic!: string, fact!: string, source!: lines, lesson!: id, step!: id}]}
  claims: {format!: format, claims!: [{id!: id, words!: string, english!: string, verdict!: {$enum: [right, outdated, wrong]},
    better!: text, source!: lines, lesson!: id, step!: id}]}

  assignment:
    format!: format
    id!: word
    title: text
    lesson: word
    quiz: {topics: words, count: 1..1000, folder: string}
    exam: {topics: words, tasks: 1..100, minutes: integer, folder: string}
    pass: word
    opens: string
    due: string
    closes: string
    solutions: string
    closed: string
    archived: string
    attempts: word
    latePenalty: word
    fullCredit: words
    docs: boolean
    accommodations: [{learner!: words, granted: string, extraMinutes: integer, minutes: integer, due: string, closes: string,
      attempts: integer, resume: integer}]
    decisions: [{learner!: word, accept: words, percent: word, excused: boolean, comment: word, basis: word}]

# What each type is. The page has these sections, in this order.
summaries:
  lesson: The file `lesson.yaml`, which defines a lesson's world and steps.
  anyStep: The fields of every kind of step in a lesson.
  textStep: A step that the learner only reads.
  walkStep: A step that runs commands and stops simulated time at each of its pauses. It is not scored.
  pause: A place where a walk stops. It needs `event` or `hop`, and cannot have both `predict` and `inspect`.
  event: Something that happens in the simulation. It needs at least one field.
  questionStep: A step that asks the learner for an answer.
  answer: A correct answer. Give a fixed value, such as `80`, `b` or `[a, c]`, or a mapping with exactly one of these fields.
  taskStep: A step in which the learner runs any commands to reach a state that you describe.
  world: The simulated environment in which a lesson, question or task begins. File names are relative to the YAML file.
  file: A file in a world or in an image's build context. Give the name of a file to copy, or a mapping with these fields.
  image: A container image of your own, which every node and Docker engine can pull without a login.
  machine: A node of a world.
  scenario: The file `kubestep.yaml`, which supplies what a Killercoda or Katacoda scenario lacks.
  check: >-
    A condition on the world or on the learner's commands. It has exactly one subject, which is the field that says what to examine. The
    other fields are options or comparisons for that subject.
  trafficRule: >-
    The peers and ports of some connections, in an `ingress` or `egress` check. A rule with neither `selector` nor `namespace` means any
    peer.
  questions: A file of quiz questions, such as a lesson's `questions.yaml`.
  question: A quiz question.
  importedQuestion: A quiz question that is scored by Moodle's rules, as `--export yaml` writes it. It has no variables or world.
  phrases: The file `phrases.yaml`, which lists other wordings of the answers in its folder.
  tasks: A file of exam tasks.
  task: An exam task.
  mark: One of the scored parts of an exam task or a hands-on quiz question.
  fault: A small edit that breaks the application of an exam task.
  combinedTask: An exam task that applies two faults of another task together.
  interview: A file of interview questions.
  interviewQuestion: An open question with a sample answer and follow-ups.
  link: The fields of a study link, which names the lesson step that teaches an item.
  practice: The file `practice.yaml`, which lists a course's practice files and defines its exams.
  domain: A weighted subject area in the curriculum of an exam.
  course: The file `course.yaml`, which gives a folder of lessons a title and an order.
  glossary: The file `glossary.yaml`, which defines a course's terms.
  coverage: The file `coverage.yaml`, which lists the topics that a course must teach.
  claims: The file `claims.yaml`, which judges the statements of a source text.
  assignment: >-
    An assignment file. It needs exactly one of `lesson`, `quiz` and `exam`. Paths are relative to the file. Write a time as `YYYY-MM-DD`,
    optionally with a time of day and a UTC offset.
  id: Lowercase letters, digits and hyphens.
  text: >-
    A string, or a mapping from language tags to strings. In a Markdown text of a question or an exam task, a mapping with `plain` is shown
    literally.
  lines: One string or a list of strings. For commands, each string is one command line.
  word: A string, a number or a Boolean.
  words: One string, number or Boolean, or a list of them.
  amount: A whole number, or a variable that stands for one.
  variable: A string with a variable of a question or an exam task, such as `<copies>`.
  anything: Any YAML value.
  anyWorld: A world, or only the name of its base.
  base: The name of a built-in world.
  release: A Kubernetes release.
  change: A type of change in an event.
  scene: A view of the world in the browser.
  form: A kind of answer.
  phraseLists: For each question, a mapping from an answer to its other wordings.
  format: The version of the file format.

# What each field means, by type. A dot joins the name of a nested field to its parent's.
descriptions:
  lesson:
    format: &formatField The version of the file format.
    id: The ID under which progress and transcripts are saved.
    version: The lesson's version, which grade reports show. Increase it when the steps change.
    title: The lesson's title.
    summary: One sentence about the lesson for the course page.
    primer: >-
      An introduction in Markdown, which the `basics` command shows. If the learner has not completed the lessons in `needs`, the tutor
      offers the primer instead of naming them.
    minutes: The lesson's estimated duration. Required unless the lesson has `parts`.
    parts: Instead of `minutes`, the runs of steps that a learner completes in one sitting each.
    parts.title: The part's title.
    parts.start: The ID of the part's first step. The first part starts at the lesson's first step, and the others follow in order.
    parts.minutes: The part's estimated duration.
    needs: The IDs of prerequisite lessons, which the tutor recommends.
    scene: The default scene of the lesson's steps in the browser.
    kubernetes: The default Kubernetes release of the lesson's worlds.
    hostedDNS: &hostedDNS "Worlds without CoreDNS get a DNS server at 10.96.0.10, which has no Pods or Service in the cluster. `false` leaves them without DNS."
    guards: &guards >-
      `true` turns on the shared guards, which reject a solution that does not last, grants too much or breaks something else.
    unusedFiles: &unusedFiles Files that nothing loads and that `kubestep check` must not warn about. `*` is a wildcard.
    unsimulated: What the lesson's first page lists as not simulated.
    world: The world in which the lesson begins.
    steps: The steps, in order. A lesson needs at least one.
  expectations: &expectationFields
    fails: &fails Command lines that are meant to fail, so that `kubestep check` does not report them. `*` matches any text.
    countsHeader: &countsHeader "`true` if a count is meant to include a table's header, so that `kubestep check` does not warn about it."
  anyStep: &stepFields
    <<: *expectationFields
    id: An ID that is unique in the lesson.
    world: A new world for this step and the following ones. `fresh` rebuilds the lesson's world.
    before: Hidden commands that run before the step. The learner cannot undo them.
    background: >-
      A shell script that runs after `before`, in a new shell that the learner does not see. If it takes more than 5 simulated minutes, it
      keeps running while the learner works.
    foreground: >-
      A shell script that runs after `background`, for up to 5 simulated minutes. It runs in the learner's shell, which keeps the working
      directory, variables, aliases and functions that it sets. The last 40 lines of output are shown.
    needs: Checks that must hold when the step starts. If one fails, the tutor rebuilds the cluster from the solutions of earlier steps.
    claims: Checks for facts that the step's text states. The tutor treats them like `needs`.
    proves: Checks that `kubestep check` verifies at the end of the step or, in a walk without `explain`, at the last pause.
    mark: The tutor highlights output lines that contain any of these strings.
    scene: The scene that the browser shows during the step.
    picture: What the step's picture shows, as arguments of the `picture` command.
    stage: >-
      The background that the browser draws around the pictures, as arguments of the `picture` command. It applies until the next `stage` or
      the end of the part.
  textStep:
    <<: *stepFields
    kind: The kind of step.
  walkStep:
    <<: *stepFields
    kind: The kind of step.
    run: The commands that the walk runs. The pauses begin during the last command.
    then: Further commands, through which the pauses continue. Not allowed if `run` ends with `trace`.
    pauses: The places where time stops, in order. A walk needs at least one.
    autostart: "`true` starts the walk without waiting for Enter."
    result: &result The picture to show once the step is done, or `text` if the outcome appears only in command output.
  pause:
    id: An ID that is unique in the walk.
    event: The event to stop at. The walk stops at the first match after the previous pause.
    hop: >-
      Instead of `event`, the packet hop to stop at, if the walk's last command is `trace FROM TO`. Give words from a row of `trace --list
      FROM TO`, such as `node1/cbr0 in ICMP`, with `*` as a wildcard.
    claims: Checks that hold at the pause.
    predict: Asks the learner for a prediction. Give either `next`, or `form` and `answer`.
    predict.next: An event for each of 2 to 8 choices. The event that happens first is correct.
    predict.form: "The kind of answer to the prediction: `number`, `choice` or `choices`."
    predict.answer: The correct prediction, which is evaluated at the next pause or at the walk's end.
    inspect: Asks the learner to run a command.
    inspect.command: The command to ask for. Without `shows`, the tutor accepts any command that uses the same program.
    inspect.shows: The tutor accepts any command whose output contains this text.
    inspect.to: "With `command: rewind`, an event with `change`. The learner's first `rewind` goes to its latest match."
    scene: The scene to show at this pause instead of the step's.
    picture: The picture to show at this pause instead of the step's.
    details: "What a terminal draws besides the hosts and the IP packet. Allowed only with `hop` and without `picture`. Default: all."
  event:
    change: The type of change, such as `created` or `evicted`. You can combine it only with `by`, `kind` and `name`.
    by: The component that acts, such as `kube-scheduler` or `kubelet@node-1`. With `change`, `kubelet` matches every kubelet.
    does: What the component does to the object.
    kind: The object's kind.
    name: >-
      The object's name, with `*` as a wildcard. For Docker, it names the container, the image or the layer's instruction. For endpoints and
      rules, it names the Service.
    path: The path of a field that changes, without filters or wildcards.
    becomes: The new value of the field at `path`, or `-` if the field is removed.
    note: Part of the component's English description of the event.
  questionStep:
    <<: *stepFields
    kind: >-
      A `predict` step asks what some commands will do and then runs them. It is not scored. A `question` step is scored and allows three
      tries.
    points: "The points for a `question` step. Default: 1."
    form: "The kind of answer: `number`, `word`, `list`, `choice` (one letter) or `choices` (several)."
    experiment: Commands that run after the learner answers. Required in a `predict` step.
    answer: The correct answer, or how to compute it after the experiment.
    wrong: Common wrong answers. Each needs a subsection `wrong ANSWER` in the step's text.
    diagnosis: &diagnosis >-
      `true` if the learner must find the cause of a problem. The commands `why`, `trace`, `hint` and `done` then withhold the cause until
      the step is over, and `why` suggests the read-only commands from the step's free hints.
    result: *result
  answer:
    count: The answer is the number of this command's output lines, without the header of `trace --list`.
    output: The answer is this command's output.
    words: The answer is the words of this command's output, in any order.
    known: The answer is this fixed value.
    choices: For the forms `choice` and `choices`, the answer is the choices whose checks hold.
    choices.id: The choice's letter.
    choices.when: The checks that make the choice correct.
  taskStep:
    <<: *stepFields
    kind: The kind of step.
    points: "The points for solving the task. Default: 4."
    checks: >-
      The state to reach, as goals or plain checks. For a plain check, kubestep generates the goal's statement. Required unless the task has
      `verify` or `incident`.
    checks.goal: A one-line statement for the checklist that `done` shows.
    checks.when: The checks that must hold to meet the goal.
    verify: >-
      Instead of `checks`, a shell script that runs in a new shell when the learner types `done`, for up to 5 simulated minutes. If it exits
      with 0, the task is solved, the script's changes stay, and `undo` cannot go back past that point. Otherwise its changes are discarded,
      and its last 15 lines of output are shown. The task cannot have `others` or `attempts`.
    incident: >-
      Instead of `checks`, `solution` and `hints`, the URL of an application to break with a fault from
      [`incidents.yaml`](lesson-files.md#incidents). The learner must bring the same responses back.
    waive: &waive The variations and shared guards that do not apply to the task, each with your reason.
    solution: >-
      Commands that solve the task, which the tutor also shows as the last hint. A line that only edits a file, with `sed -i` or `echo …
      >>`, is shown as the resulting file. Required unless the task has `verify` or `incident`.
    others: &others Other solutions for `kubestep check` to try. The shared guards allow whatever these solutions do.
    hints: The task's hints.
    hints.id: The hint's ID. The subsection `hint ID` of the step's text holds its wording.
    hints.when: Checks that detect the mistake that the hint addresses. A hint without them is general.
    hints.prompt: "`true` shows the hint without the learner asking, if it is the first such hint whose checks hold."
    hints.free: "`true` shows the hint first and at no cost, which suits a command template."
    attempts: Wrong attempts and shortcuts for `kubestep check` to try.
    attempts.lines: &attemptLines The attempt's commands.
    attempts.draws: The ID of the hint that the attempt must trigger.
    diagnosis: *diagnosis
    result: *result
  world:
    base: >-
      The world to build on: a built-in world, a world file or a `lesson.yaml`. Bases can nest four deep. You cannot combine it with
      `machines`, `cluster`, `clock` or `network`. Default: a three-node cluster.
    nodes: >-
      A node count, or a list of up to 200 names or machines. Each node takes the role of the base's machine in the same position, with the
      control plane first. A control plane without workers loses its taint.
    files: The files that the learner finds at the prompt.
    objects: The manifests to create, inline or by file name.
    commands: Hidden setup commands.
    prompt: "The machine that has the learner's prompt and files. Default: the workstation."
    kubernetes: >-
      The Kubernetes release. Default: the release in `lesson.yaml` or `practice.yaml`, or else in `course.yaml`, or else 1.32. A world with
      `machines` does not inherit a release.
    cloud: &cloud "`true` gives LoadBalancer Services addresses, starting at 203.0.113.10."
    dns: "`true` runs CoreDNS, and `false` leaves the cluster without DNS. `false` is an error if the base runs CoreDNS."
    docker: The names of up to 100 machines with Docker, which are nodes or hosts outside the cluster.
    images: >-
      Up to 20 images of your own, and the names of images to preload on every node. If you list names, nodes no longer get the standard
      preloaded images, but keep any that the base lists.
    urls: >-
      Maps HTTP or HTTPS URLs, without a port, to the file or folder that the simulated internet serves there. `git clone` takes a folder's
      URL as a repository.
    urls.text: &urlText The contents to serve at the URL, instead of a file's.
    age: "The cluster's age in seconds. Default: the base's age, or else 60."
    format: *formatField
    name: Another name for `base`. In a world with `machines`, it is only a label.
    lines: Another name for `commands`. Use only one of the two.
    seed: The sandbox's random seed.
    machines: Instead of `base`, the cluster's 1 to 5,000 nodes, in the format that `kubestep worlds NAME` prints.
    cluster: The cluster's settings, in a world with `machines`.
    cluster.podCIDR: "The range of Pod addresses, from which each node takes a /24. Default: 10.244.0.0/16."
    cluster.serviceCIDR: "The range of Service addresses. Default: 10.96.0.0/12."
    cluster.controlPlane: The machine whose static Pods run the control plane.
    cluster.etcdMembers: "The number of etcd members: 1, 3, 5 or 7."
    cluster.cloud: *cloud
    cluster.hostedDNS: "`true` provides a DNS server at 10.96.0.10, which has no Pods or Service in the cluster. It is the default without `controlPlane`."
    clock: The simulated clock, in a world with `machines`.
    clock.age: "The cluster's age in seconds. Default: 10."
    network: Builds the flannel lab instead of a cluster. The lab ignores `machines`, `docker` and `objects`.
    network.laboratory: The lab's flannel backend, or `bare` for its two machines without pods.
  file:
    path: Where the file appears, relative to the home directory or the build context.
    text: The file's contents. Required unless the file has `from`.
    from: Instead of `text`, the name of the file to copy.
    executable: "`true` makes the file executable."
  image:
    name: The image's name and tag.
    build: The folder with the image's Dockerfile, or `.` for the world's own folder. A file that starts with `#!` is executable.
    files: Instead of `build`, the files of the build context.
    as: Instead of a build, the name of a known image that also runs under the new name.
  machine:
    name: The node's name.
    address: The node's IPv4 address. All nodes must share a /24 network.
    cpu: "The node's CPU capacity. Default: 4."
    memory: "The node's memory capacity. Default: 8Gi."
    pods: "The number of Pods that the node can run. Default: 110."
    storage: "The node's storage capacity. Default: 100Gi."
    labels: The labels of the Node object.
    annotations: The annotations of the Node object.
    taints: The taints of the Node object.
    images: The images that are already on the node.
    staticPods: Pod manifests for `/etc/kubernetes/manifests`.
  scenario:
    images: The images that the scenario needs. Each is built from a folder, or runs as an image that kubestep already knows.
    urls: Maps URLs to the files and folders that kubestep serves in place of the scenario's downloads and Git repositories.
    urls.text: *urlText
  check:
    object: >-
      Examines the object `[NAMESPACE:]KIND/NAME`. The default comparison is `exists: true`. For `matches`, percentages and named ports
      become numbers, an `In` selector with one value becomes a label, containers have their effective settings, and a Secret has its
      decoded `stringData`.
    count: Examines the number of objects of this kind. Terminating objects do not count.
    output: >-
      Examines the standard output and standard error of this command, which runs in a copy of the world. Only `contains` also searches
      warnings. `matches` examines standard output as a tree if it is JSON, and otherwise the output as text.
    lines: Examines the number of nonblank output lines of this command.
    typed: Holds if the learner's last command fits this pattern, with `*` as a wildcard and `k` read as `kubectl`.
    ran: Holds if some command in the learner's `history` fits all of these patterns.
    fetched: >-
      Holds if a kubectl command in this step got at least one object from `RESOURCE[/NAME[/SUBRESOURCE]][?labelSelector=SELECTOR]`, however
      the command was written.
    failed: Holds if the learner's last command failed (`true`) or succeeded (`false`).
    not: Holds if at least one of these checks fails.
    any: Holds if at least one of these checks holds.
    objects: Examines the list of objects of this kind. `path` applies to each object.
    container: >-
      Examines a container of this pod or workload, with its effective `commandLine`, `flags`, `env`, `securityContext`, `mounts`,
      `resources` and probe ports. By default, one matching container is enough.
    backends: Examines the ready endpoints of `svc/NAME`, each with `pod`, `workload`, `labels`, `address` and `ports`.
    quota: Examines the lowest limits among this namespace's unscoped quotas. `count/pods` is read as `pods`, and `cpu` as `requests.cpu`.
    request: >-
      Examines the result of a request to a URL or `HOST:PORT`, which has `connected`, `status` and `body`. By default, the request must
      connect, and a URL must return 200.
    ingress: Holds if NetworkPolicies allow `exactly`, `atLeast` or `atMost` the listed traffic to the pods with this label selector.
    egress: Holds if NetworkPolicies allow `exactly`, `atLeast` or `atMost` the listed traffic from the pods with this label selector.
    permissions: >-
      Examines the permissions of `user/NAME`, `group/NAME` or `NAMESPACE:sa/NAME`, with `exactly`, `atLeast`, `atMost` or `unchanged`.
      Write each rule as `VERBS RESOURCES [named NAMES] [in NAMESPACE]`.
    rolledOut: Holds if all pods of this workload are updated and ready.
    serves: Holds if all of 12 requests for this URL succeed, whichever objects serve them. With `contains`, each response must have that text.
    despite: >-
      With `serves`, what the application must also survive in a copy of the world. With `rollout`, no request may fail while its workloads
      restart. With `node-loss`, none may fail a minute after any one of its nodes is unplugged.
    gone: Holds if objects of this kind matched at the start of the task, and all of them are deleted.
    happened: Holds if these API writes happened in this order. Each has one of `created`, `changed` and `deleted`.
    happened.created: The object that must be created, as `[NAMESPACE:]KIND[/NAME]`.
    happened.changed: The object that must be changed, as `[NAMESPACE:]KIND[/NAME]`.
    happened.deleted: The object that must be deleted, as `[NAMESPACE:]KIND[/NAME]`.
    happened.namespace: "The written object's namespace, or `*` for any. Default: `default`."
    happened.selector: A label selector that the written object must match.
    happened.matches: A pattern that the written object must match. With `changed`, it must match after the write and not before.
    routes: >-
      Holds if the HTTP response of this address or `gateway/NAME` fits the pattern in `matches` for every path. A response has the same
      fields as in a `request` check.
    sourceRanges: >-
      Holds if the client addresses that the load balancer of `svc/NAME` allows, as the shortest list of CIDR blocks, fit the pattern in
      `matches`.
    grantsOnlyTo: Holds if only these have gained permissions since the task began, among the users, groups and ServiceAccounts in bindings.
    equals: The value that an `object`, `count`, `output` or `lines` check must find.
    contains: Text that the value of an `object`, `count`, `output`, `lines` or `serves` check must contain.
    exists: Whether the object or the field must be present (`true`) or absent (`false`).
    atLeast: The lower bound of a number. With `ingress`, `egress` or `permissions`, the rules that must all be allowed.
    atMost: The upper bound of a number. With `ingress`, `egress` or `permissions`, the rules beyond which nothing may be allowed.
    exactly: With `ingress`, `egress` or `permissions`, the rules that must all be allowed, and beyond which nothing may be allowed.
    matches: >-
      A pattern that the subject must match. It lists only what you require, so the subject can have further fields and list elements.
    unchanged: "`true` if the subject must be as it was at the start of the task. The check fails if the subject did not exist then."
    path: A JSONPath that selects part of the subject. With a filter, a wildcard, a slice or `..`, it selects a list.
    except: With `unchanged`, the field paths to skip. With `routes`, the URL path prefixes to skip.
    namespace: "With `count`, `objects`, `gone`, `ingress` or `egress`, the namespace to look in, or `*` for all. Default: `default`."
    selector: With `count`, `objects` or `gone`, a label selector for the objects.
    owner: With `count`, the owner that the objects must have, such as `rs/web`, or `none`.
    name: With `container`, the name of the container to examine.
    init: With `container`, `true` examines init containers, and `any` examines both kinds.
    every: With `container`, `true` requires all containers to match.
    file: With `container`, examines the mount that provides this path.
    from: With `request`, the pod, workload or node that sends the request.
    host: With `request` or `routes`, the `Host` header to send.
    under: With `routes`, the URL path prefixes to cover.
    replicas: With `rolledOut`, the number of pods that the workload must have.
  trafficRule:
    selector: A label selector for the peer pods.
    namespace: The namespace of the peer pods.
    ports: "The ports, such as `80` or `53/UDP`. Default: all."
  link: &linkFields
    lesson: >-
      The lesson that teaches the item. Default: the lesson of the enclosing task, question or file. An item's own `lesson` also sets its
      topics.
    step: >-
      The step that teaches the item, to which kubestep refers a learner who misses it. A mark without a link uses that of its fault or
      task, and a follow-up uses that of its question. A quiz question's `step` also sets its topics.
    study: &study >-
      A study link that overrides `lesson` and `step` without changing which items a seed or an assignment selects. `false` means that no
      step teaches the item.
    study.lesson: &studyLesson "The lesson to link to. Default: the item's lesson."
    study.step: &studyStep The step to link to.
  questions:
    format: *formatField
    lesson: The ID of the lesson that the file's questions belong to.
    topic: An exam topic, which only a file of exam tasks needs.
    onRequest: >-
      `true` if a quiz draws the file's questions only when it names them or their lesson, or when they are due for review. Adding the
      file then changes no seeded quiz and no assignment.
    worlds: &worlds Shared worlds, keyed by the names that this file uses in `world`.
    questions: The quiz questions.
  question:
    <<: [*linkFields, *expectationFields]
    id: &courseID An ID that is unique in the course.
    ask: &ask The question, in Markdown.
    form: The kind of answer, which determines the question's other fields. Omit it for a hands-on task, which has `marks`.
    vars: &vars The variables, which you use as `<name>`. Each is a list of values, of which the seed picks one, or an expression.
    world: &namedWorld The world, inline or by its name in the file's `worlds`.
    before: &before Hidden commands to run in the world first.
    run: Commands that run after the learner answers.
    answer: The correct answer, or how to compute it. Required for the forms `number`, `word` and `list`.
    synonyms: Other accepted answers, for the forms `number`, `word` and `list`.
    wrong: >-
      Likely wrong answers, for the forms `number`, `word` and `list`. Each is a value, or a mapping with the `answer` and its explanation
      in `because`.
    choices: The 2 to 8 choices. Required for the forms `choice` and `choices`.
    choices.text: "The choice, in Markdown. Default: the choice's `run` commands."
    choices.right: "`true` if the choice is correct."
    choices.when: Checks that make the choice correct if they hold.
    choices.run: >-
      Commands that make the choice correct if the question's `reach` checks hold afterward. If one choice has `run`, all need it.
    choices.because: &because The explanation for a learner who gives this answer.
    choices.synonyms: Other wordings that a learner can type for the choice.
    reach: The checks that must hold after the `run` commands of a correct choice.
    items: >-
      The 3 to 8 items, in the correct order. Required for the form `order`. To have the order verified, give every item an `event` or a
      `line`.
    items.text: The item, in Markdown.
    items.event: The event whose time verifies the item's position.
    items.line: Words from the output line of the question's `listing` that verifies the item's position.
    items.synonyms: Other wordings that a learner can type for the item.
    listing: The command that prints the `line` of each item, in the correct order.
    pairs: The 3 to 8 pairs to match. Required for the form `match`.
    pairs.left: The text to find a match for.
    pairs.right: &pairRight The matching text.
    hints: The hints, in Markdown.
    explain: &explain The explanation to show after the answer, in Markdown.
    source: &source References for an answer that the simulator does not compute.
    marks: The scored parts of a hands-on task.
    solution: Commands that earn full credit. Required for a hands-on task.
    others: *others
    attempts: &attempts Cheats and partial solutions for `kubestep check` to try.
    attempts.lines: *attemptLines
    attempts.earns: &earns The score that the attempt must get, in percent.
    waive: *waive
  importedQuestion:
    id: *courseID
    grading: Selects Moodle's scoring rules.
    lesson: "The lesson that teaches the question. Default: the file's lesson."
    step: The step that teaches the question.
    name: "The question's title in Moodle. Default: its ID."
    category: The question's category in Moodle.
    form: The kind of answer, which every question needs. It cannot be `list`.
    ask: >-
      The question's text, which every question needs. Give a Markdown string, or a mapping with one of the keys `plain`, `markdown`, `html`
      and `moodle`.
    explain: The explanation to show after the answer, in the same formats as `ask`.
    source: *source
    answers: The answers, for the forms `word` and `number`.
    answers.text: The pattern of a word, or the range of a number.
    answers.weight: "The answer's credit, from -100 to 100 percent. Default: 100."
    answers.because: *because
    choices: The choices, for the forms `choice` and `choices`.
    choices.text: The choice's text.
    choices.right: Instead of `weight`, `true` if the choice is correct.
    choices.weight: The choice's credit, from -100 to 100 percent.
    choices.because: *because
    pairs: The pairs, for the form `match`.
    pairs.left: The text to find a match for. A pair without it is a distractor.
    pairs.right: *pairRight
  phrases:
    format: *formatField
    steps: The phrases for the lesson's steps, keyed by `STEP` or `STEP/PAUSE`.
    questions: The phrases for quiz questions, keyed by ID. They can use the question's variables.
    followUps: The phrases for interview follow-ups, keyed by `QUESTION/NUMBER`, counting from 1.
  tasks:
    format: *formatField
    lesson: The ID of the lesson that the file's tasks belong to.
    topic: "The exam topic of the file's tasks. Default: the lesson's ID."
    worlds: *worlds
    tasks: The exam tasks.
  task:
    <<: [*linkFields, *expectationFields]
    id: *courseID
    title: The task's name in the report. It can reveal the fault if you give the task a `label`.
    label: The task's name during the exam. In a task with `full` or `faults`, it defaults to `title`.
    ask: What the learner must do, in Markdown.
    weight: The task's points.
    full: "`true` for a full-size task, which has several deliverables. Exams favor such tasks."
    vars: *vars
    world: *namedWorld
    before: *before
    marks: The task's scored parts. At least one must not have `guard`.
    solution: Commands that earn full credit. Required unless the task has `faults`.
    others: *others
    attempts: *attempts
    attempts.lines: *attemptLines
    attempts.earns: *earns
    waive: *waive
    explain: An explanation in Markdown for a learner who misses a mark.
    faults: The faults, of which the seed picks one.
    symptom: The default `symptom` of the task's faults.
    object: The default `object` of the task's faults.
  mark:
    <<: *linkFields
    words: What the mark requires, in Markdown, as the report shows it.
    when: The checks that must hold. A mark needs at least one.
    points: "The mark's relative share of the task's points. Default: 1."
    guard: "`true` for a mark that holds at the start and cannot have `points`. If the mark fails, the whole task fails."
  fault:
    id: An ID that is unique among tasks and faults. Commands and assignments accept it in place of a task ID.
    replace: The text to replace, which must occur exactly once in the task's own `world` and `before`. Variables are filled in afterward.
    with: The text that takes the place of `replace`.
    symptom: The command that shows the problem. Required unless the task has a `symptom`.
    object: The argument for `why`, such as `service/web -n dev`. `null` removes the task's default.
    field: Texts that `why` must include in the cause and fix that it reports, ignoring case. `|` separates alternatives.
    cause: The cause in Markdown, as the report explains it.
    find: The real commands that reveal the cause, for the report.
    find.command: A command that reveals the cause.
    find.shows: Text that the command prints after the `symptom` command has run.
    solution: Commands that repair the fault, which every fault needs. The task's own `solution`, if any, follows them.
    vars: Variables that extend or override the task's.
    before: Hidden commands that run after the task's `before`.
    others: Other solutions for `kubestep check` to try, in addition to the task's.
    attempts: Cheats and partial solutions for `kubestep check` to try, in addition to the task's.
    attempts.lines: *attemptLines
    attempts.earns: *earns
    waive: The variations and shared guards that do not apply, in addition to the task's, each with your reason.
    fails: Command lines that are meant to fail, in addition to the task's. `*` matches any text.
    countsHeader: *countsHeader
    lesson: "The lesson that teaches the fault. Default: the task's."
    step: "The step that teaches the fault. Default: the task's."
    study: *study
    study.lesson: *studyLesson
    study.step: *studyStep
  combinedTask:
    id: The task's ID. The learner sees it, so do not reveal the faults in it.
    combines: The ID of a task with `faults`, whose application, weight and marks this task reuses.
    title: The task's name. The learner sees it, so do not reveal the faults in it.
    ask: Replaces the text of the task named in `combines`.
    pairs: >-
      Pairs of fault IDs, of which the seed picks one. Begin each pair with the fault that shows first. The two faults must not define the
      same variable.
    fails: >-
      Commands that are meant to fail, in addition to those of the task named in `combines`. List any command of the first repair that fails
      because of the second fault.
  interview:
    format: *formatField
    worlds: *worlds
    questions: The interview questions.
  interviewQuestion:
    <<: *linkFields
    id: *courseID
    topics: A list of the IDs of the topics by which the question can be selected.
    claims: A list of the IDs of related claims in `claims.yaml`.
    ask: *ask
    answer: A sample answer, in Markdown.
    points: The key points of a good answer, in Markdown. A point's `keywords` are ignored.
    next: An open follow-up that is not scored.
    next.ask: &followUp The follow-up question, in Markdown.
    next.answer: A sample answer to the follow-up, in Markdown.
    show: A demonstration of the answer.
    show.world: *namedWorld
    show.words: The text that tells the learner where to look, in Markdown.
    show.run: The demonstration's commands.
    show.fails: *fails
    show.countsHeader: *countsHeader
    followUps: Multiple-choice follow-ups. The seed shuffles their choices.
    followUps.ask: *followUp
    followUps.right: The correct choice, in Markdown.
    followUps.wrong: The 1 to 7 wrong choices, in Markdown.
    followUps.explain: *explain
    followUps.lesson: "The lesson that teaches the follow-up. Default: the question's."
    followUps.step: "The step that teaches the follow-up. Default: the question's."
    followUps.study: *study
    followUps.study.lesson: *studyLesson
    followUps.study.step: *studyStep
  practice:
    format: *formatField
    questions: "The files of quiz questions. Default: each lesson's `questions.yaml`."
    tasks: The files of exam tasks.
    interview: The files of interview questions.
    kubernetes: The default Kubernetes release for the worlds of questions and tasks.
    hostedDNS: *hostedDNS
    guards: *guards
    guardSettings: >-
      `true` makes the `health` guard of exam tasks also protect containers' images, a node's `unschedulable` and a Service's `type`, and
      require a replica of CoreDNS.
    topics: "The exam topics. Default: the topics that the task files name."
    topics.id: The topic's ID.
    topics.name: The topic's name.
    topics.onRequest: "`true` if the topic's tasks appear only in an exam that names the topic, a task or a fault."
    exams: The named exams. Each has either `topics` or `domains`.
    exams.id: The exam's ID.
    exams.topics: The IDs of the topics to draw tasks from. Repeat a topic to give it more tasks.
    exams.domains: The weighted subject areas to draw tasks from.
  domain:
    id: An ID that is unique in the exam.
    name: The domain's name in the curriculum.
    weight: The domain's share of the exam. The weights of an exam add up to 100.
    oneOf: Task IDs. An exam with three or more tasks from this domain includes one of these.
    competencies: The domain's skills. Each needs `tasks`, `unsimulated` or both, and at least one needs `tasks`.
    competencies.name: The skill's name, as one string.
    competencies.steps: The steps that teach the skill, as `LESSON/STEP`.
    competencies.tasks: The IDs of the tasks that test the skill. A task belongs to at most one domain of an exam.
    competencies.unsimulated: What the simulator lacks to test the skill, as one string.
  course:
    format: *formatField
    title: The course's title.
    kubernetes: The default Kubernetes release of the course's worlds.
    hostedDNS: *hostedDNS
    guards: *guards
    unusedFiles: *unusedFiles
    lessons: The lessons, in order.
    lessons.id: The `id` from the lesson's `lesson.yaml`.
    lessons.folder: The lesson's folder. A folder named `05-selectors` gives its lesson the number 5.
    lessons.title: The title to show in lists.
    lessons.present: "`true` if the lesson is available. Default: `false`, for a planned lesson."
    lessons.core: "`true` lists the lesson in the core track. Its prerequisites must all be earlier core lessons."
    lessons.group: For a lesson outside the core track, the heading under which the course page lists it.
    tracks: Alternative sequences of the lessons. The first track is the default.
    tracks.id: The track's ID.
    tracks.title: The track's title.
    tracks.lessons: "The IDs of the track's lessons, each after its prerequisites. Default: the core lessons."
    tracks.goal: "What the track prepares for: `interview`, or `exam` for the exam in `practice.yaml` that has the track's ID."
  glossary:
    format: *formatField
    terms: The glossary's terms.
    terms.id: The term's ID.
    terms.name: The term as learners see it.
    terms.meaning: The term's definition.
    terms.aliases: Other names to search by.
  coverage:
    format: *formatField
    topics: The topics. `kubestep check` verifies that the step of each one exists.
    topics.topic: The topic's name.
    topics.fact: The fact that the course must teach.
    topics.source: References for the fact.
    topics.lesson: The lesson that teaches the topic.
    topics.step: The step that teaches the topic.
  claims:
    format: *formatField
    claims: The statements of the source text, one sentence each.
    claims.id: The ID by which interview questions name the claim.
    claims.words: The original sentence.
    claims.english: The sentence's English translation.
    claims.verdict: Your judgment of the sentence.
    claims.better: A corrected or fuller statement.
    claims.source: References for the verdict.
    claims.lesson: The lesson that demonstrates the claim.
    claims.step: The step that demonstrates the claim.
  assignment:
    format: *formatField
    id: >-
      The assignment's ID, up to 100 characters. This ID and the student's ID seed the selection of questions or tasks. Practice history has
      no effect.
    title: The assignment's title.
    lesson: "The lesson to assign: a lesson ID, or the path of your own folder or zip, such as `./scaling`."
    quiz: The quiz to assign.
    quiz.topics: "The topics to draw questions from, as for `kubestep quiz`. Default: all."
    quiz.count: "The number of questions. Default: 10."
    quiz.folder: Your own lesson or course to draw questions from. `--lessons` overrides this field.
    exam: The exam to assign.
    exam.topics: The topics to draw tasks from, as for `kubestep exam`.
    exam.tasks: "The number of tasks. Default: 16."
    exam.minutes: "The time limit, from 1 to 1,440 minutes. Default: 7 minutes for each task."
    exam.folder: Your own lesson or course to draw tasks from. `--lessons` overrides this field.
    pass: "The whole percentage that a student needs to pass. Default: 66 for an exam, and otherwise 60."
    opens: When students can start. It means the start of the stated day or minute.
    due: The deadline, after which work is late. It means the end of the stated day or minute.
    closes: When work ends. It means the end of the stated day or minute.
    solutions: >-
      When a class server releases the solutions. It means the start of the stated day or minute. Default: when the assignment has closed
      for everyone. If neither this field nor `closes` is set, solutions are not withheld.
    closed: >-
      When you closed the assignment for everyone, including students who had an extension. Remove this field to reopen the assignment.
    archived: >-
      When you archived the assignment. An archived assignment is closed, and is hidden from students who have no work or grade in it.
    attempts: "The number of attempts per student, from 1 to 100. Default: unlimited for a lesson, and otherwise 1."
    latePenalty: >-
      The percentage, from 0 to 100, to take off the score for each started day after the deadline. Without it, the grade of late work is
      held.
    fullCredit: The IDs of faulty steps, questions or tasks. Every attempt that includes one gets its points.
    docs: >-
      `true` lets students copy examples with the `docs` command. The teacher's page sets this field for new assignments. Default: `false`.
    accommodations: More time or attempts for some students.
    accommodations.learner: The ID of the student who gets the accommodation, or a list of IDs.
    accommodations.granted: >-
      When you granted the accommodation. An extension granted after the assignment's `closed` time still applies. Required with `resume`.
    accommodations.extraMinutes: >-
      For an exam, 1 to 1,440 minutes to add to the student's time limit, `due` and `closes`. The minutes of several accommodations add up.
    accommodations.minutes: The student's exam time limit, from 1 to 1,440 minutes, before `extraMinutes` is added. It moves no deadline.
    accommodations.due: A later deadline for the student. If it is after `closes`, then `closes` moves to the same time.
    accommodations.closes: A later closing time for the student.
    accommodations.attempts: The student's total number of attempts, from 1 to 100. It moves no deadline.
    accommodations.resume: >-
      Reopens the student's exam, with the work so far, until this many minutes (1 to 1,440) after `granted`. The time limit is rounded up
      to whole minutes. Work in this period counts as on time.
    decisions: Your decisions about individual students' grades. Each needs `accept`, `percent`, `excused` or `comment`.
    decisions.learner: The ID of the student whose grade you are deciding. It must match exactly one student.
    decisions.accept: The flags that you accept, so that they no longer hold the grade. Accepting `late` waives the late penalty.
    decisions.percent: A percentage that replaces the student's grade, even if the work is missing.
    decisions.excused: >-
      `true` excuses the student, so the assignment counts toward neither their total nor their maximum. You cannot combine it with
      `percent`.
    decisions.comment: A comment that the student sees, up to 1,000 characters.
    decisions.basis: >-
      Identifies the student's work and deadline when you decided. `grade` and the teacher's page write it. If either changes, or you reopen the
      assignment, the grade is held with the flag `outdated-decision`. A new attempt that earns no more points does not count as a change.
